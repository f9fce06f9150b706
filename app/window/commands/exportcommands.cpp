// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/window/commands/exportcommands.h"

#include "app/widgets/formdialog.h"
#include "backends/archive/targz.h"
#include "backends/engine/core/site.h"
#include "backends/engine/flux/workloads.h"
#include "backends/engine/report/bugreport.h"
#include "backends/engine/secrets/exports.h"
#include "model/base/text.h"
#include "model/doctor/fluxdoctor.h"
#include "model/document/realpath.h"
#include "model/generate/flux/generateflux.h"
#include "model/providers/porting.h"
#include "model/system/files.h"

#include <QDialog>
#include <QDir>
#include <QFileInfo>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

Async<QString> generateFiles(SiteRequest request, QString parent, std::stop_token stop)
{
    const QString folder = QDir(parent).filePath(
        ownFile(request.castle, request.target.isLab() ? u"generated-lab"_s : u"generated"_s));
    if (const auto inside = requireInside(parent, folder); !inside) { // it may be a link in a clone
        co_return std::unexpected(inside.error());
    }
    CASTELLO_CO_TRY(site, openSite(request, Reach::Files, stop));
    CASTELLO_CO_TRY(found, writeRepositories(site, folder, stop));
    QStringList lines {(request.target.isLab()
            ? Text::tr(
                  "The generated files are in %1. Their secrets are those of the simulated lab.")
            : Text::tr(
                  "The generated files are in %1. Those with secrets are encrypted with SOPS."))
            .arg(QDir::toNativeSeparators(folder))};
    if (!found.leftAlone.isEmpty()) {
        lines << Text::tr("These files were changed by hand and were not replaced: %1.")
                     .arg(found.leftAlone.join(u", "));
    }
    if (!found.outdated.isEmpty()) {
        lines << Text::tr("Castello no longer generates these files, and did not delete them: %1.")
                     .arg(found.outdated.join(u", "));
    }
    co_return (lines + found.remarks).join(u' ');
}

Async<QString> writeTalosconfig(SiteRequest request, QString path, std::stop_token stop)
{
    CASTELLO_CO_TRY(site, openLivingSite(request, stop, Reach::Files));
    const QStringList roles {u"os:admin"_s};
    CASTELLO_CO_TRY(file, clientTalosconfig(site, roles, std::chrono::days(365), stop));
    co_return saveExport(site->stateFolder, path, file.content).transform([&path] {
        return Text::tr(
            "The talosconfig is in %1. Only you can read it, and it is valid for a year.")
            .arg(QDir::toNativeSeparators(path));
    });
}

Async<BugReport> collectReport(Castle castle, Result<SiteRequest> request, std::stop_token stop)
{
    Result<SitePointer> site = std::unexpected(request.error_or(Error()));
    if (request) {
        site = co_await openLivingSite(*request, stop);
    }
    co_return co_await collectBugReport(castle, site, stop);
}

Async<FluxExamination> examineWorkloads(SiteRequest request, std::stop_token stop)
{
    CASTELLO_CO_TRY(site, openLivingSite(request, stop));
    if (!site->workloads) {
        co_return failure(ErrorCode::InvalidInput,
            Text::tr("The castle has no workloads repository. Add Flux from the palette."));
    }
    CASTELLO_CO_TRY(files, fetchWorkloads(site, stop));
    if (files.branch.isEmpty()) {
        co_return failure(
            ErrorCode::NotFound, Text::tr("The workloads repository is empty. Deploy first."));
    }
    co_return examineFlux(files.branch, clusterFolder(site->castle));
}

} // namespace

ExportCommands::ExportCommands(const Context &context)
    : JobCommands(context, u"exportMessage"_s)
{
    m_actions->add(u"file.generate"_s,
        tr("Save all files…"),
        tr("Writes the Talos configs and Flux manifests, with their secrets encrypted"),
        this,
        [this] { saveAllFiles(); });
    addAtSite(u"castle.talosconfig"_s,
        tr("Save the talosconfig…"),
        tr("Writes the secret file that talosctl needs to reach the machines"),
        [this](const SiteRequest &site) { saveTalosconfig(site); });
    m_actions->add(u"help.report"_s,
        tr("Create a bug report…"),
        tr("Collects the log and the cluster's state without secrets, and shows them before "
           "saving"),
        this,
        [this] { createReport(); });
    addAtSite(u"flux.doctor"_s,
        tr("Check the Flux repository…"),
        tr("Finds what would fail or be slow if a new cluster started from the workloads "
           "repository"),
        [this](const SiteRequest &site) { examineRepository(site); });
}

void ExportCommands::saveAllFiles()
{
    const auto site = m_workspace->access.request();
    if (!site) {
        fail(site.error());
        return;
    }
    askForPath(m_parent,
        tr("Choose where to create the folder of generated files"),
        PathKind::Folder,
        site->file.isEmpty() ? QDir::homePath() : QFileInfo(site->file).absolutePath(),
        [this, site](const QString &folder) {
            perform(
                tr("Writing the generated files…"), [=](const Say &, const std::stop_token &stop) {
                    return generateFiles(*site, folder, stop);
                });
        });
}

void ExportCommands::saveTalosconfig(const SiteRequest &site)
{
    askForPath(m_parent,
        tr("Save the talosconfig"),
        PathKind::NewFile,
        QDir::home().filePath(site.castle.name + u".talosconfig"_s),
        [this, site](const QString &path) {
            perform(
                tr("Writing the generated files…"), [=](const Say &, const std::stop_token &stop) {
                    return writeTalosconfig(site, path, stop);
                });
        });
}

void ExportCommands::createReport()
{
    const Castle castle = m_workspace->session.castle();
    const auto site = m_workspace->access.livingSite();
    const auto save = [this, castle](const BugReport &files) {
        askForPath(m_parent,
            tr("Bug report"),
            PathKind::NewFile,
            QDir::home().filePath(castle.name + u"-report.tar.gz"_s),
            [this, files](const QString &path) {
                const auto written = replaceFile(path, tarGzOf(files), Readers::Owner);
                written
                    ? succeed(
                          Text::tr("Saved the report to %1.").arg(QDir::toNativeSeparators(path)))
                    : fail(written.error());
            });
    };
    start<BugReport>(
        tr("Collecting the bug report…"),
        [=](const Say &, const std::stop_token &stop) { return collectReport(castle, site, stop); },
        [this, save](const BugReport &files) {
            auto *dialog = new FormDialog(m_parent,
                u"reportDialog"_s,
                tr("Bug report"),
                tr("This is the whole bug report. Secrets were removed; the names and addresses of "
                   "your machines and servers were not. Castello does not send it anywhere."),
                tr("Save the report…"));
            QByteArray text;
            for (const auto &[name, content] : files.asKeyValueRange()) {
                text += "==> " + name + '\n' + content + '\n';
            }
            dialog->addText(QString::fromUtf8(text));
            connect(dialog, &QDialog::accepted, this, [save, files] { save(files); });
            dialog->open();
        });
}

void ExportCommands::examineRepository(const SiteRequest &site)
{
    start<FluxExamination>(
        tr("Reading the workloads repository…"),
        [=](const Say &, const std::stop_token &stop) { return examineWorkloads(site, stop); },
        [this](const FluxExamination &found) {
            QStringList lines;
            for (const FluxFinding &finding : found.findings) {
                lines << formatDiagnostic(finding.diagnostic, finding.file);
            }
            if (!found.unread.isEmpty()) {
                lines << Text::tr("Kustomizations that were not checked (they use another source, "
                                  "or their path contains a variable): %1")
                             .arg(found.unread.join(u", "));
            }
            auto *dialog = new FormDialog(m_parent,
                u"doctorDialog"_s,
                tr("%n finding(s) in %1", nullptr, int(found.findings.size())).arg(found.folder),
                tr("Objects checked in the workloads repository: %1, %2.")
                    .arg(Text::tr("%n Kustomization(s)", nullptr, found.kustomizations),
                        Text::tr("%n HelmRelease(s)", nullptr, found.releases)));
            if (!lines.isEmpty()) {
                dialog->addText(lines.join(u"\n\n"));
            }
            dialog->open();
        });
}

} // namespace castello
