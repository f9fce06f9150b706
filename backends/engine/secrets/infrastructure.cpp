// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/secrets/infrastructure.h"

#include "backends/engine/core/site.h"
#include "backends/engine/secrets/fluxkeys.h"
#include "backends/engine/secrets/sitesecrets.h"
#include "model/base/text.h"
#include "model/providers/clouddeployment.h"
#include "model/providers/porting.h"
#include "model/volumes/volumelist.h"

#include <QDir>
#include <QFileInfo>

namespace castello {

using namespace Qt::StringLiterals;

QStringList filesToKeep(const Site &site)
{
    QStringList files = fluxKeyFiles(site.castle);
    for (const QString &file : {QString(kCertificatesFile),
             ownFile(site.castle, kVolumeListFile),
             ownFile(site.castle, kDeploymentFile)}) {
        if (QFileInfo::exists(QDir(site.filesFolder).filePath(file))) {
            files.append(file);
        }
    }
    const QString bundle = QDir(site.filesFolder).relativeFilePath(bundlePath(site));
    if (QDir::isRelativePath(bundle)
        && !bundle.startsWith("../"_L1)) { // else it is somebody else's affair
        files.prepend(bundle);
    }
    if (!site.castleFile.isEmpty()) {
        files.prepend(site.castleFile);
    }
    return files;
}

Async<QString> describeKeeping(SitePointer site, std::stop_token stop)
{
    Result<KeptFiles> kept;
    if (site->infrastructureTrouble) {
        kept = std::unexpected(*site->infrastructureTrouble);
    } else {
        kept = co_await compareWithKept(*site->infrastructure, filesToKeep(*site), stop);
    }
    if (!kept && kept.error().code == ErrorCode::Cancelled) {
        co_return std::unexpected(kept.error());
    }
    if (!kept) {
        co_return Text::tr("the castle's files cannot be stored in Git: %1")
            .arg(kept.error().toString());
    }
    QStringList names;
    for (const FileChange &change : kept->changes) {
        names.append(change.path);
    }
    if (kept->commits > 0) {
        names.append(Text::tr("%n Git commit(s) of yours", nullptr, kept->commits));
    }
    co_return names.isEmpty() ? QString()
                              : Text::tr("changes to be pushed to %1: %2")
                                    .arg(site->infrastructureName, names.join(", "_L1));
}

Async<void> keepInfrastructure(SitePointer site, std::stop_token stop)
{
    if (site->infrastructureTrouble) {
        co_return std::unexpected(*site->infrastructureTrouble);
    }
    CASTELLO_CO_CHECK(keepFiles(*site->infrastructure,
        filesToKeep(*site),
        u"Update the infrastructure files of %1\n"_s.arg(site->castle.name),
        site->now(),
        stop));
    co_return {};
}

} // namespace castello
