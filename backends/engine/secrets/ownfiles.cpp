// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0

#include "backends/engine/secrets/ownfiles.h"

#include "backends/engine/core/filewriter.h"
#include "backends/engine/core/site.h"
#include "backends/engine/secrets/fluxkeys.h"
#include "backends/engine/secrets/sitesecrets.h"
#include "model/base/text.h"
#include "model/document/castledocument.h"
#include "model/document/realpath.h"
#include "model/providers/porting.h"
#include "model/volumes/volumelist.h"

#include <QCryptographicHash>
#include <QDir>

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

constexpr QLatin1StringView kBundleRecord("/bundle.sha256");

QByteArray fingerprintOfBundle(const Site &site)
{
    return QCryptographicHash::hash(
        site.access().bundle.kubernetes.certificate, QCryptographicHash::Sha256)
        .toHex();
}

bool isRecordedIn(const QString &stateFolder, const Site &site)
{
    return readIfThere(stateFolder + kBundleRecord) == fingerprintOfBundle(site);
}

/// Whether another castle file in the same folder names the same bundle.
bool isNamedByNeighbour(const Site &site)
{
    const QDir folder(site.filesFolder);
    const QString bundle = QFileInfo(bundlePath(site)).canonicalFilePath();
    return std::ranges::any_of(
        folder.entryList({u"*.castle.yaml"_s}, QDir::Files), [&](const QString &name) {
            const auto document = CastleDocument::open(folder.filePath(name));
            return document && document->castle() && document->castle()->id
                && document->castle()->id != site.castle.id
                && QFileInfo(folder.filePath(document->castle()->secrets.bundle))
                       .canonicalFilePath()
                == bundle;
        });
}

} // namespace

Result<void> requireOwnFiles(const Site &site)
{
    QStringList paths = fluxKeyFiles(site.castle);
    paths << kCertificatesFile << ownFile(site.castle, kVolumeListFile)
          << encryptedPath(ownFile(site.castle, kKubeconfigFile));
    for (const QString &path : std::as_const(paths)) {
        if (auto inside = requireInside(site.filesFolder, QDir(site.filesFolder).filePath(path));
            !inside) {
            return inside;
        }
    }
    return requireInside(castleBoundary(site.filesFolder), bundlePath(site));
}

void rememberOwnBundle(const Site &site)
{
    if (!isRecordedIn(site.stateFolder, site)) { // without it, only more is refused
        (void)writeWhole(site.stateFolder + kBundleRecord, fingerprintOfBundle(site));
    }
}

Result<void> requireOwnBundle(const Site &site)
{
    if (isRecordedIn(site.stateFolder, site)) {
        return {};
    }
    const QFileInfoList castles
        = QFileInfo(site.stateFolder).dir().entryInfoList(QDir::Dirs | QDir::NoDotAndDotDot);
    const auto isOwner = [&site](const QFileInfo &it) { return isRecordedIn(it.filePath(), site); };
    if (isInside(site.filesFolder, bundlePath(site)) && std::ranges::none_of(castles, isOwner)
        && !isNamedByNeighbour(site)) {
        return {};
    }
    return failureWithRemedy(ErrorCode::InvalidInput,
        Text::tr("the secrets in %1 may belong to another castle, so they are not encrypted for "
                 "the operators of this one. If you did not write this castle, do not trust it")
            .arg(QDir::toNativeSeparators(bundlePath(site))),
        {Text::tr("If the secrets belong to this castle, change their recipients with sops, or run "
                  "this command while the cluster is up"),
            site.suggest(Suggestion::Status)});
}

} // namespace castello
