// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/lab/guests/etcdarchive.h"

#include "backends/lab/guests/taloscluster.h"

namespace castello::lab {

namespace {

constexpr qsizetype kPage = 4096; ///< bbolt's, so that the size is a multiple of it
constexpr qsizetype kSize = 128 * kPage; ///< a new cluster has four times as much
constexpr size_t kMost = 100;

bool isSame(const TalosCluster &a, const TalosCluster &b)
{
    return a.identity == b.identity
        && a.kubernetes.resourceVersion() == b.kubernetes.resourceVersion()
        && a.objects.resourceVersion() == b.objects.resourceVersion();
}

QByteArray databaseOf(const QByteArray &page)
{
    return page + QByteArray(kSize - kPage, '\0');
}

} // namespace

EtcdArchive::EtcdArchive() = default;
EtcdArchive::~EtcdArchive() = default;

QByteArray EtcdArchive::keep(const TalosCluster &cluster)
{
    // Whoever only asks whether there is one takes no place.
    if (!m_kept.empty() && isSame(*m_kept.rbegin()->second, cluster)) {
        return databaseOf(m_kept.rbegin()->first);
    }
    // In the order of their making, which is also that of their names.
    QByteArray page
        = "etcd of the lab, number " + QByteArray::number(++m_count).rightJustified(9, '0');
    page.resize(kPage, '\0');
    if (m_kept.size() == kMost) {
        m_kept.erase(m_kept.begin());
    }
    m_kept.emplace(page, std::make_unique<const TalosCluster>(cluster));
    return databaseOf(page);
}

const TalosCluster *EtcdArchive::find(const QByteArray &database) const
{
    const auto found = m_kept.find(database.first(std::min(kPage, database.size())));
    return found == m_kept.end() ? nullptr : found->second.get();
}

const TalosCluster *EtcdArchive::latestOf(const ClusterIdentity &identity) const
{
    const auto found = std::find_if(m_kept.rbegin(), m_kept.rend(), [&identity](const auto &entry) {
        return entry.second->identity == identity;
    });
    return found == m_kept.rend() ? nullptr : found->second.get();
}

} // namespace castello::lab
