// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/window/commands/websitecommands.h"

#include "app/run/enginejobs.h"
#include "app/widgets/differenceview.h"
#include "app/widgets/formdialog.h"
#include "app/window/actionregistry.h"
#include "backends/engine/core/filewriter.h"
#include "backends/engine/operations/renewal.h"
#include "model/document/realpath.h"
#include "model/edit/itempath.h"
#include "model/generate/site/generatesites.h"

#include <QAction>
#include <QCheckBox>
#include <QComboBox>
#include <QDir>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

/// A generated file that differs from the one in the site's folder.
struct SiteFileChange
{
    QString path; ///< in the folder
    std::optional<QByteArray> before;
    QByteArray after;
    QCheckBox *isWanted = nullptr;
};

QList<SiteFileChange> siteFileChanges(const Castle &castle, const QString &app, const QDir &folder)
{
    QList<SiteFileChange> changes;
    for (const GeneratedFile &file : generateSites(castle)) {
        const QString path = file.path.section(u'/', 1);
        if (file.path.startsWith(app + u'/')) {
            changes.append({path, readIfThere(folder.filePath(path)), file.content});
        }
    }
    changes.removeIf([](const SiteFileChange &change) { return change.before == change.after; });
    return changes;
}

/// Returns the error as a sentence, or nothing. All files are checked before one is written.
QString writeSiteFiles(const QDir &folder, QList<SiteFileChange> changes)
{
    changes.removeIf([](const SiteFileChange &change) { return !change.isWanted->isChecked(); });
    if (changes.isEmpty()) {
        return WebsiteCommands::tr("Select at least one file.");
    }
    for (const SiteFileChange &change : std::as_const(changes)) {
        if (const auto inside = requireInside(folder.path(), folder.filePath(change.path));
            !inside) {
            return inside.error().toString();
        }
        if (const auto now = readIfThere(folder.filePath(change.path));
            now != change.before && now != change.after) {
            return WebsiteCommands::tr(
                "%1 has changed since this dialog opened. Cancel, and start again.")
                .arg(change.path);
        }
    }
    for (const SiteFileChange &change : std::as_const(changes)) {
        if (const auto written = writeWhole(folder.filePath(change.path), change.after); !written) {
            return written.error().toString();
        }
    }
    return {};
}

Async<QString> renewAt(SiteRequest request, std::stop_token stop)
{
    CASTELLO_CO_TRY(site, openLivingSite(request, stop));
    co_return co_await renewCertificates(site, {}, stop);
}

} // namespace

WebsiteCommands::WebsiteCommands(const Context &context)
    : JobCommands(context, u"websiteMessage"_s)
{
    addAtSite(u"cluster.renew"_s,
        tr("Retry failed certificates"),
        tr("Asks cert-manager to order each certificate again whose last attempt failed"),
        [this](const SiteRequest &site) {
            change(tr("Asking cert-manager…"),
                [site](const Say &, const std::stop_token &stop) { return renewAt(site, stop); });
        });
    QAction *write = m_actions->add(u"file.siteFiles"_s, tr("Write the Hugo site's files…"));
    describe(write,
        tr("Writes the Containerfile, the nginx configuration and the workflow into the site's "
           "folder"));
    connect(write, &QAction::triggered, this, &WebsiteCommands::askForFolder);
    const auto follow = [this, write] {
        setObstacle(write, siteName().isEmpty() ? tr("Add a Hugo blog first") : QString());
    };
    connect(&m_workspace->session, &DocumentSession::documentChanged, this, follow);
    follow();
}

QString WebsiteCommands::siteName() const
{
    const QMap<QString, App> apps = m_workspace->session.castle().apps;
    QStringList names = apps.keys();
    names.removeIf([&apps](const QString &name) { return apps[name].follow.isEmpty(); });
    const auto selected = std::ranges::find(names, m_workspace->selection.current(), appPath);
    return selected == names.end() ? names.value(0) : *selected;
}

void WebsiteCommands::askForFolder()
{
    const QString app = siteName();
    askForPath(m_parent,
        tr("Choose the folder of the Hugo site “%1”").arg(app),
        PathKind::Folder,
        QDir::homePath(),
        [this, app](const QString &folder) { review(app, folder); });
}

void WebsiteCommands::review(const QString &app, const QString &folder)
{
    const QString shown = QDir::toNativeSeparators(folder);
    QList<SiteFileChange> changes = siteFileChanges(m_workspace->session.castle(), app, folder);
    if (changes.isEmpty()) {
        succeed(tr("The files in %1 are up to date.").arg(shown));
        return;
    }
    const bool isSite
        = !QDir(folder).entryList({u"hugo.*"_s, u"config.*"_s, u"config"_s}).isEmpty();
    auto *dialog = new FormDialog(m_parent,
        u"siteFilesDialog"_s,
        tr("Build files for the Hugo site “%1”").arg(app),
        (isSite ? tr("These files are written into %1.")
                : tr("%1 does not look like a Hugo site: it has no hugo.toml or other "
                     "configuration. These files are written into it if you continue."))
            .arg(shown),
        tr("Write the site's files"));
    QStringList paths;
    for (SiteFileChange &change : changes) {
        change.isWanted
            = new QCheckBox((change.before ? tr("Replace the file %1") : tr("Create the file %1"))
                    .arg(change.path));
        change.isWanted->setObjectName(u"siteFile."_s + change.path);
        change.isWanted->setChecked(true);
        dialog->addWidget(change.isWanted);
        paths.append(change.path);
    }
    QComboBox *choice
        = dialog->addChoice(u"siteFileShown"_s, tr("Show changes in the file"), paths);
    auto *view = new DifferenceView;
    view->setObjectName(u"siteFileDifference"_s);
    view->setAccessibleName(tr("Changes to the selected file"));
    view->setMinimumSize(680, 260);
    dialog->addWidget(view);
    const auto show = [view, changes](int index) {
        view->compare(changes.at(index).before.value_or(QByteArray()), changes.at(index).after);
    };
    const auto replaced = std::ranges::find_if(
        changes, [](const SiteFileChange &it) { return it.before.has_value(); });
    choice->setCurrentIndex(replaced == changes.end() ? 0 : int(replaced - changes.begin()));
    show(choice->currentIndex());
    connect(choice, &QComboBox::currentIndexChanged, view, show);
    dialog->setCheck([folder, changes] { return writeSiteFiles(folder, changes); });
    connect(dialog, &QDialog::accepted, this, [this, shown, isSite] {
        succeed((isSite ? tr("The files are in %1. Commit and push them to publish the site.")
                        : tr("The files are in %1. Create the site there with “hugo new site "
                             "--force .”, then commit and push the folder."))
                .arg(shown));
    });
    dialog->open();
}

} // namespace castello
