// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>

#include <map>
#include <memory>

namespace castello::lab {

struct TalosCluster;
struct ClusterIdentity;

/// What etcd databases hold that left their machine: the Kubernetes of then. Their bytes say only
/// which of them it is, so that a lab that was emptied knows none of before.
class EtcdArchive
{
public:
    EtcdArchive();
    ~EtcdArchive();

    /// The database as it is now, long enough to come in many pieces.
    [[nodiscard]] QByteArray keep(const TalosCluster &cluster);
    /// Null for what is no database of this lab.
    [[nodiscard]] const TalosCluster *find(const QByteArray &database) const;
    [[nodiscard]] const TalosCluster *latestOf(const ClusterIdentity &identity) const;

private:
    std::map<QByteArray, std::unique_ptr<const TalosCluster>> m_kept; ///< by first page
    int m_count = 0;
};

} // namespace castello::lab
