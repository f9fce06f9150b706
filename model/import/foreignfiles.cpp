// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/import/foreignfiles.h"

#include "model/yaml/yamlreader.h"

#include <QRegularExpression>
#include <QStringDecoder>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

/// Out of the folder, or to what is hidden in it.
bool leadsOut(const QString &name)
{
    return name.startsWith(u'.') || name.contains("/."_L1) || name.startsWith(u'/')
        || name.startsWith(u'~') || name.contains(u':') || name.contains(u'\\');
}

/// The file's tree, with its lines, in which each ciphertext is what `clear` has there.
YamlValue withClearTexts(const YamlValue &file, const YamlValue &clear, bool marks)
{
    YamlValue made = file;
    if (file.isSequence()) {
        made = YamlValue::sequence();
        for (const YamlValue &item : file.items()) {
            // SOPS keeps a comment of a list as an item.
            if (!item.text().endsWith("type:comment]"_L1)) {
                made.append(withClearTexts(item, clear.items().value(made.items().size()), marks));
            }
        }
    } else if (file.isMapping()) {
        made = YamlValue::mapping();
        for (const YamlValue::Entry &entry : file.entries()) {
            const YamlValue *other = clear.find(entry.key);
            made.appendEntry({entry.key,
                withClearTexts(entry.value, other != nullptr ? *other : YamlValue(), marks),
                entry.keyPosition});
        }
    } else if (file.text().startsWith("ENC["_L1)) {
        made = marks ? YamlValue(QString(kWasEncrypted + clear.text())) : clear;
    }
    made.setPosition(file.position());
    return made;
}

} // namespace

QByteArray withPlainEncoding(const QByteArray &text)
{
    QByteArray plain = text;
    if (const auto encoding = QStringConverter::encodingForData(text)) {
        plain = QString(QStringDecoder(*encoding)(text)).toUtf8();
    }
    return plain.contains('\r') ? plain.replace("\r\n", "\n").replace('\r', '\n') : plain;
}

ForeignFiles::ForeignFiles(const ImportSources &sources, ImportReport &report)
    : m_sources(sources)
    , m_report(report)
{
    for (const ForeignFile &file : sources.files) {
        const QString name = pathFrom({}, file.name);
        m_named.insert(name, withPlainEncoding(file.text));
        m_namedIn[folderOf(name)].append(name);
    }
}

QStringList ForeignFiles::filesIn(const QString &folder) const
{
    QStringList names = m_namedIn.value(folder);
    if (m_sources.listBeside && !leadsOut(folder)) {
        names += m_sources.listBeside(folder);
    }
    names.sort();
    names.removeDuplicates();
    return names;
}

std::optional<QByteArray> ForeignFiles::text(const QString &name)
{
    if (m_named.contains(name)) {
        return m_named.value(name);
    }
    if (m_sources.readBeside && !leadsOut(name) && !m_beside.contains(name)) {
        m_beside.insert(name, m_sources.readBeside(name).transform(withPlainEncoding));
    }
    return m_beside.value(name);
}

Result<QList<ForeignValue>> ForeignFiles::parse(const QString &name, const QByteArray &text)
{
    const auto documents = readYamlDocuments(text, YamlDialect::OfOthers);
    if (!documents) {
        // What looks like a tag or an alias may be a password without quotes.
        static const QRegularExpression quoted(uR"((?<=“!)[^”]*|(?<=not defined):.*)"_s);
        return failure(ErrorCode::InvalidInput,
            ImportText::tr("line %1: %2")
                .arg(documents.error().position.line)
                .arg(QString(documents.error().message).remove(quoted)));
    }
    QList<ForeignValue> values;
    for (const YamlValue &document : *documents) {
        if (!document.isNull()) {
            values.append({document, {name, document.position().line}});
        }
    }
    return values;
}

QList<ForeignValue> ForeignFiles::opened(const QString &name, QList<ForeignValue> documents)
{
    if (documents.isEmpty() || !documents.first()[u"sops.mac"].isSaid()) {
        return documents;
    }
    for (ForeignValue &document : documents) {
        document.value.remove(u"sops");
    }
    const Result<QList<YamlValue>> clear = m_sources.decrypt
        ? m_sources.decrypt(text(name).value_or(QByteArray()))
        : failure(ErrorCode::PermissionDenied, ImportText::tr("no age key is available"));
    if (clear) {
        // A machine config that is encrypted all over does not tell what in it is secret.
        const bool isAllOver = documents.first()[u"version"].text().startsWith("ENC["_L1)
            && documents.first()[u"machine.type"].isSaid();
        for (qsizetype i = 0; i < documents.size(); ++i) {
            documents[i].value = withClearTexts(documents.at(i).value, clear->value(i), !isAllOver);
        }
    } else {
        m_report.addObstacle({ImportNote::Kind::LeftOut,
            {name},
            u"sops"_s,
            ImportText::tr("only the unencrypted values of this file were read: %1")
                .arg(clear.error().message)});
    }
    return documents;
}

void ForeignFiles::passBy(const QString &name, const QString &reason)
{
    settle(name);
    m_report.passBy(name, reason);
}

} // namespace castello
