// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/lab/guests/mishaps.h"

#include <algorithm>

namespace castello::lab {

using namespace Qt::StringLiterals;

const QMap<QString, Mishap> &Mishaps::names()
{
    static const QMap<QString, Mishap> all {{u"full-disk"_s, Mishap::FullDisk},
        {u"full-longhorn-disk"_s, Mishap::FullLonghornDisk},
        {u"lost-replicas"_s, Mishap::LostReplicas},
        {u"missing-image"_s, Mishap::MissingImage},
        {u"crashing-image"_s, Mishap::CrashingImage},
        {u"failing-website"_s, Mishap::FailingWebsite},
        {u"noisy-log"_s, Mishap::NoisyLog},
        {u"silent-agent"_s, Mishap::SilentAgent},
        {u"git-away"_s, Mishap::GitAway},
        {u"read-only-key"_s, Mishap::ReadOnlyKey},
        {u"private-image"_s, Mishap::PrivateImage},
        {u"acme-away"_s, Mishap::AcmeAway},
        {u"no-loopback"_s, Mishap::NoLoopback},
        {u"closed-port"_s, Mishap::ClosedPort},
        {u"registry-away"_s, Mishap::RegistryAway},
        {u"failing-release"_s, Mishap::FailingRelease},
        {u"panicking-release"_s, Mishap::PanickingRelease},
        {u"failing-mount"_s, Mishap::FailingMount},
        {u"stuck-rebuild"_s, Mishap::StuckRebuild},
        {u"backup-target-away"_s, Mishap::BackupTargetAway},
        {u"backup-target-full"_s, Mishap::BackupTargetFull},
        {u"backup-target-slow"_s, Mishap::BackupTargetSlow},
        {u"isolated-host"_s, Mishap::IsolatedHost},
        {u"expired-certificate"_s, Mishap::ExpiredCertificate}};
    return all;
}

bool Mishaps::hits(Mishap mishap, const QString &name) const
{
    const bool isOfImage = mishap == Mishap::MissingImage || mishap == Mishap::CrashingImage
        || mishap == Mishap::NoisyLog;
    return std::ranges::any_of(m_subjects[mishap], [&](const QString &subject) {
        return subject.isEmpty() || (isOfImage ? name.contains(subject) : name == subject);
    });
}

} // namespace castello::lab
