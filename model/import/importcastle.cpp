// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/import/importcastle.h"

#include "model/edit/newcastle.h"
#include "model/import/assembly/assembling.h"
#include "model/import/filekinds.h"
#include "model/import/talos/configfacts.h"
#include "model/import/talos/configparts.h"
#include "model/import/talos/livingcluster.h"
#include "model/import/talos/machineconfigs.h"
#include "model/import/talos/talhelper.h"
#include "model/import/talos/topf.h"
#include "model/import/terraform/ownproject.h"
#include "model/import/terraform/terraform.h"

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

class Importer
{
public:
    explicit Importer(const ImportSources &sources)
        : m_sources(sources)
        , m_files(sources, m_found.report)
    {
        for (const ImportNote &note : sources.notes) {
            note.reason == noInputRemark() ? m_found.report.add(note)
                                           : m_found.report.addObstacle(note);
        }
        for (const QString &name : m_files.named()) {
            m_sorted.append(sortFile(name, m_files.text(name).value_or(QByteArray())));
        }
    }

    Result<ImportedCastle> run()
    {
        for (const QString &name : m_files.named()) {
            if (isOwnTofuVariables(name, m_files.text(name).value_or(QByteArray()))) {
                return readOwnProject(name);
            }
        }
        readLivingCluster(m_sources.living, m_found);
        const auto read = readStates()
                              .and_then([this] { return readToolConfig(); })
                              .and_then([this] { return readTerraformSources(); })
                              .and_then([this] { return requireUnbroken(); });
        if (!read) {
            return std::unexpected(read.error());
        }
        readMachineConfigs(
            ofKind(FileKind::MachineConfig), ofKind(FileKind::Talosconfig), m_files, m_found);
        tellOfTheRest();
        if (m_hasNodeList) {
            m_found.dropUnmatchedVms();
        }
        if (m_found.machines().isEmpty()) {
            return noMachine();
        }
        if (m_found.machines().size() > kMostImportedMachines) {
            return tooManyMachines();
        }
        for (const FoundMachine &machine : m_found.machines()) {
            if (machine.config.size() > kMostConfigParts) {
                return failure(ErrorCode::InvalidInput,
                    ImportText::tr(
                        "%1: a machine has more than %2 documents and patches; import fewer")
                        .arg(machine.place.toString())
                        .arg(kMostConfigParts));
            }
        }
        const Castle castle = assembleCastle(m_found, m_sources.addedCertificateNames);
        const QByteArray text = castleText(castle);
        if (text.size() > kLargestImportedFile) {
            return failure(ErrorCode::InvalidInput,
                ImportText::tr(
                    "The castle would be larger than %1 MiB; import without the largest patches")
                    .arg(kLargestImportedFile >> 20));
        }
        return ImportedCastle {
            text, m_found.report.notes(), ofKind(FileKind::Talosconfig).value(0).name};
    }

private:
    /// That nobody has seen to yet.
    [[nodiscard]] QList<SortedFile> ofKind(FileKind kind) const
    {
        QList<SortedFile> files = m_sorted;
        files.removeIf([&](const SortedFile &file) {
            return file.kind != kind
                || (kind != FileKind::Talosconfig && m_files.isSettled(file.name));
        });
        return files;
    }

    Result<ImportedCastle> readOwnProject(const QString &name)
    {
        return readOwnTofuProject(name, m_files).transform([&name](const Castle &castle) {
            const ImportNote read {ImportNote::Kind::Read, {name}, castle.name};
            const ImportNote rest {ImportNote::Kind::Assumed,
                {name},
                u"components, gitops, secrets"_s,
                ImportText::tr("an OpenTofu project does not contain these settings; its README.md "
                               "lists everything that you must add")};
            return ImportedCastle {castleText(castle), {read, rest}, {}};
        });
    }

    Result<void> readStates()
    {
        QStringList withVms;
        for (const SortedFile &file : ofKind(FileKind::TerraformState)) {
            const auto hasVms = readTerraformState(file.name, m_files, m_found);
            if (!hasVms) {
                return std::unexpected(hasVms.error());
            }
            withVms += *hasVms ? QStringList {file.name} : QStringList();
        }
        m_state = withVms.value(0);
        return withVms.size() > 1 ? Result<void>(severalClusters(withVms)) : Result<void>();
    }

    Result<void> readToolConfig()
    {
        const QList<SortedFile> configs = ofKind(FileKind::Talhelper) + ofKind(FileKind::Topf);
        if (configs.size() > 1) {
            QStringList names;
            std::ranges::transform(configs, std::back_inserter(names), &SortedFile::name);
            return severalClusters(names);
        }
        if (configs.isEmpty()) {
            return {};
        }
        const SortedFile &config = configs.first();
        m_files.settle(config.name);
        m_hasNodeList = true;
        if (config.documents.first()[u"nodes"].value.items().size() > kMostImportedMachines) {
            return tooManyMachines();
        }
        if (config.kind == FileKind::Talhelper) {
            return readTalhelperConfig(config.name, m_files, m_found);
        }
        readTopfConfig(config, m_files, m_found);
        return {};
    }

    Result<void> readTerraformSources()
    {
        QStringList names;
        for (const SortedFile &file : ofKind(FileKind::Terraform)) {
            if (m_state.isEmpty()) {
                names.append(file.name);
            } else {
                m_files.passBy(file.name,
                    ImportText::tr("this file is not needed, because the Terraform state file %1 "
                                   "has all values")
                        .arg(m_state));
            }
        }
        return readTerraformProject(names, m_files, m_found);
    }

    /// A machine's file must not be missing in silence.
    [[nodiscard]] Result<void> requireUnbroken() const
    {
        const QList<SortedFile> broken = ofKind(FileKind::Broken);
        if (broken.isEmpty()) {
            return {};
        }
        return failure(ErrorCode::InvalidInput,
            ImportText::tr("%1 cannot be imported: %2")
                .arg(broken.first().name, broken.first().remark));
    }

    void tellOfTheRest()
    {
        for (const SortedFile &file : std::as_const(m_sorted)) {
            if (file.kind == FileKind::Secrets) {
                tellOfSecrets({file.name}, m_found);
            } else if (m_files.isSettled(file.name)) {
                continue;
            } else if (file.kind == FileKind::Schematic) {
                takeSchematic(file.documents.first(), m_found.image, m_found);
            } else if (file.remark == noInputRemark() || file.kind == FileKind::Terraform) {
                m_found.report.passBy(file.name, file.remark);
            } else {
                m_found.report.addObstacle(
                    {ImportNote::Kind::PassedBy, {file.name}, {}, file.remark});
            }
        }
    }

    [[nodiscard]] std::unexpected<Error> noMachine() const
    {
        constexpr qsizetype kMostReasons = 20;
        QString message = m_found.report.obstacles().isEmpty()
            ? ImportText::tr("No machines were found in these files. Specify Talos machine "
                             "configs, a talconfig.yaml or topf.yaml, or a Terraform project or "
                             "state with Proxmox VE VMs")
            : ImportText::tr("No machine could be read:");
        QList<ImportNote> obstacles = m_found.report.obstacles();
        if (std::ranges::contains(obstacles, ImportNote::Kind::LeftOut, &ImportNote::kind)) {
            obstacles.removeIf([](const ImportNote &note) {
                return note.kind == ImportNote::Kind::PassedBy
                    && !note.place.source.contains(".tfvars"_L1);
            });
        }
        for (const ImportNote &note : obstacles.mid(0, kMostReasons)) {
            message += u"\n  "_s + note.toString();
        }
        return failure(ErrorCode::InvalidInput, message);
    }

    const ImportSources &m_sources;
    FoundCluster m_found;
    ForeignFiles m_files;
    QList<SortedFile> m_sorted;
    QString m_state;
    bool m_hasNodeList = false;
};

} // namespace

Secret controlPlaneConfigIn(const Secret &text)
{
    const QByteArray plain = withPlainEncoding(text.reveal().toByteArray());
    const SortedFile file = sortFile({}, plain);
    if (file.kind == FileKind::TerraformState) {
        return Secret(controlPlaneConfigOfState(plain));
    }
    const ForeignValue first = file.documents.value(0);
    const ForeignValue spec = first.value.isScalar() ? first : wrappedText(first);
    return Secret(spec.text().isEmpty() ? plain : spec.text().toUtf8());
}

Result<ImportedCastle> importCastle(const ImportSources &sources)
{
    return Importer(sources).run();
}

} // namespace castello
