// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/engine/volumes/volumeaccess.h"

namespace castello {

/// The list beside the castle; an empty one when there is none. Errors: InvalidInput, naming file
/// and line; PermissionDenied.
[[nodiscard]] Result<VolumeList> loadVolumeList(const Site &site);
/// Errors: as writeWhole.
[[nodiscard]] Result<void> saveVolumeList(const Site &site, const VolumeList &list);
/// Commits and pushes the list alone, if the castle has an infrastructure repository. Errors: as
/// keepFiles.
[[nodiscard]] Async<void> commitVolumeList(SitePointer site, std::stop_token stop);
/// Whether the castle has, or had, another cluster with the same claims and the same backup target:
/// a replica in a cloud, or its original.
[[nodiscard]] bool sharesBackupTarget(const Site &site);

/// Two clusters with one Longhorn volume would mix its backups. Errors: Conflict, when a volume
/// that is to be restored lives in another cluster of the castle.
[[nodiscard]] Result<void> requireOwnVolumes(const Site &site, const ObservedVolumes &seen);

/// Whether a destroy has written it, and no deploy since.
[[nodiscard]] bool isListClosed(const Site &site);

/// The cluster's volumes, and the list as it is right after. Errors: as above, and of the API.
[[nodiscard]] Async<ObservedVolumes> lookAtVolumes(VolumeAccess access);

/// For a plan: asks once, and a cluster that does not answer is no error. Errors: as
/// loadVolumeList, where the castle has backups; Cancelled.
[[nodiscard]] Async<void> observeVolumes(
    ClusterPointer cluster, ObservedWorld *world, std::stop_token stop);

/// Brings claims that came or went into the list, so that a cluster that is lost can rise too.
/// False when it had them, or a destroy has closed it. Asks once. Errors: as lookAtVolumes and
/// saveVolumeList.
[[nodiscard]] Async<bool> refreshVolumeList(ClusterPointer cluster, std::stop_token stop);

/// The list of another cluster of the castle that has volumes and was not destroyed, as a path
/// below the castle's folder; empty = there is none.
[[nodiscard]] QString livingListElsewhere(const Site &site);

} // namespace castello
