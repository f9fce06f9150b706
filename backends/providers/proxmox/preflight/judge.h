// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/providers/proxmox/preflight/providerview.h"
#include "backends/providers/proxmox/preflight/rights.h"

/// What the rules of the preflight share. To add a rule: a function here, called by judgeProvider.

namespace castello::preflighting {

/// What is judged, and where findings go.
struct Judge
{
    QString key; ///< of the provider
    const ProxmoxSettings &provider;
    QList<Machine> machines; ///< to be created here
    const ProviderView &view;
    QStringList hosts; ///< that are used
    ProxmoxCapabilities server;
    VnetZones zones;
    QList<RequiredRight> required; ///< rights
    QList<Diagnostic> findings {};
    bool isAboutExistingVms = false; ///< which need no image

    /// `subject` is a path below the provider: `.storage`.
    void add(Severity severity,
        const QString &rule,
        const QString &subject,
        const QString &summary,
        const QString &remedy);
    void error(
        const QString &rule, const QString &subject, const QString &summary, const QString &remedy)
    {
        add(Severity::Error, rule, subject, summary, remedy);
    }
    /// What the token may not see is not missing: the rights are a finding of their own.
    [[nodiscard]] bool may(const QString &path, const QString &privilege) const
    {
        return isGranted(view.permissions, path, privilege);
    }
    [[nodiscard]] QList<Machine> machinesOn(const QString &host) const;
};

// hostrules.cpp
void judgeRelease(Judge &judge);
void judgeClock(Judge &judge);
void judgePool(Judge &judge);
void judgeHosts(Judge &judge);
void judgeBridges(Judge &judge);
// rightsrules.cpp
void judgeRights(Judge &judge);
void judgeTags(Judge &judge, const QUuid &castle);
/// A finding for each path at which some of the privileges are missing.
void requireRights(Judge &judge, const QList<RequiredRight> &rights);
// capacityrules.cpp
void judgeProcessors(Judge &judge);
void judgeMemory(Judge &judge);
void judgeStorages(Judge &judge);
/// A finding when the storage does not take that type of content.
void requireContent(Judge &judge, const ProxmoxStorage &storage, const QString &content);
// devicerules.cpp
void judgeDevices(Judge &judge);

// imagerules.cpp
/// Which kind of image the host's machines get, and whether the image storage takes that kind.
void judgeImages(Judge &judge, const QString &host, const ProxmoxStorage &images);
// templaterules.cpp
void judgeTemplates(Judge &judge);

} // namespace castello::preflighting
