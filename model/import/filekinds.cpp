// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/import/filekinds.h"

#include "model/import/talos/configparts.h"

#include <QRegularExpression>

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

bool endsAs(const QString &name, std::initializer_list<QLatin1StringView> endings)
{
    return std::ranges::any_of(endings,
        [&name](QLatin1StringView ending) { return name.endsWith(ending, Qt::CaseInsensitive); });
}

bool isTerraformName(const QString &name)
{
    return endsAs(name, {".tf"_L1, ".tofu"_L1, ".tfvars"_L1, ".tfvars.json"_L1});
}

bool isTemplateName(const QString &name)
{
    return endsAs(name, {".j2"_L1, ".jinja"_L1, ".tpl"_L1, ".tftpl"_L1, ".tmpl"_L1, ".gotmpl"_L1});
}

bool isTerraformState(const QByteArray &text)
{
    return text.trimmed().startsWith('{')
        && (text.contains("\"terraform_version\"") || text.contains("\"encrypted_data\""));
}

bool isTalosPart(const ForeignValue &document)
{
    return document[u"machine"].value.isMapping() || document[u"cluster"].value.isMapping()
        || (document[u"apiVersion"].text() == u"v1alpha1" && document[u"kind"].isSaid())
        || wrappedText(document).isSaid();
}

FileKind kindOfYaml(const QList<ForeignValue> &documents)
{
    const ForeignValue first = documents.value(0);
    const ForeignValue machine = first[u"nodes"].items().value(0);
    return first[u"contexts"].value.isMapping() ? FileKind::Talosconfig
        : first[u"clusterEndpoint"].isSaid()
            && (first[u"clusterName"].isSaid() || machine[u"host"].isSaid())
        ? FileKind::Topf
        : first[u"nodes"].value.isSequence()
            && (first[u"clusterName"].isSaid() || machine[u"hostname"].isSaid())
        ? FileKind::Talhelper
        : first[u"certs"].isSaid() && first[u"trustdinfo"].isSaid() ? FileKind::Secrets
        : first[u"customization"].isSaid()                          ? FileKind::Schematic
        : first[u"apiVersion"].text() == u"castello/v1"             ? FileKind::Other
        : std::ranges::any_of(documents, isTalosPart)               ? FileKind::MachineConfig
                                                                    : FileKind::Other;
}

SortedFile asTemplate(const QString &name)
{
    return {name,
        FileKind::Template,
        {},
        ImportText::tr("templates cannot be imported; render the template and import the output")};
}

/// What is broken of other files is of no concern.
bool looksLikeInput(const QString &name, const QByteArray &text)
{
    static const QRegularExpression key(uR"(^\W{0,3}(?:machine|nodes|clusterName|contexts)\b)"_s,
        QRegularExpression::MultilineOption);
    return baseNameOf(name).startsWith("talconfig"_L1, Qt::CaseInsensitive)
        || key.match(QString::fromLatin1(text)).hasMatch();
}

} // namespace

bool mayBeImported(const QString &name)
{
    return isTerraformName(name) || isTemplateName(name) || !baseNameOf(name).contains(u'.')
        || endsAs(name, {".yaml"_L1, ".yml"_L1, ".json"_L1, ".tfstate"_L1});
}

QString noInputRemark()
{
    return ImportText::tr("not a kind of file that Castello imports");
}

SortedFile sortFile(const QString &name, const QByteArray &text)
{
    if (text.trimmed().isEmpty()) {
        return {name, FileKind::Other, {}, ImportText::tr("empty file")};
    }
    if (isTerraformName(name)) {
        return {name,
            FileKind::Terraform,
            {},
            ImportText::tr("not part of the Terraform project that defines the VMs")};
    }
    if (endsAs(name, {".tf.json"_L1, ".tofu.json"_L1})) {
        return {name,
            FileKind::Template,
            {},
            ImportText::tr(
                "Terraform JSON syntax is not supported; import the state file instead")};
    }
    if (isTemplateName(name)) {
        return asTemplate(name);
    }
    if (endsAs(name,
            {"makefile"_L1,
                "justfile"_L1,
                "dockerfile"_L1,
                "containerfile"_L1,
                ".mk"_L1,
                ".just"_L1,
                ".sh"_L1,
                ".md"_L1,
                ".backup"_L1,
                ".bak"_L1,
                ".orig"_L1,
                ".example"_L1,
                "~"_L1})) {
        return {name, FileKind::Other, {}, noInputRemark()};
    }
    if (isTerraformState(text)) {
        return {name, FileKind::TerraformState};
    }
    const auto documents = ForeignFiles::parse(name, text);
    if (!documents) {
        if (text.contains("{{") || text.contains("{%") || text.contains("#{")) {
            return mayBeImported(name) && name.contains(u'.')
                ? asTemplate(name)
                : SortedFile {name, FileKind::Other, {}, noInputRemark()};
        }
        const bool isMeant = looksLikeInput(name, text);
        return {name,
            isMeant ? FileKind::Broken : FileKind::Other,
            {},
            isMeant || endsAs(name, {".yaml"_L1, ".yml"_L1}) ? documents.error().message
                                                             : noInputRemark()};
    }
    return {name, kindOfYaml(*documents), *documents, noInputRemark()};
}

} // namespace castello
