// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QJsonObject>
#include <QMap>

#include <chrono>
#include <functional>
#include <memory>

namespace castello::lab {

class Universe;

/// The failures that drills have caused in one universe and that are not repaired yet.
class Drills
{
public:
    /// `universe` must outlive it.
    explicit Drills(Universe *universe);

    /// `{vms, kind, target, seconds}`: causes a failure among a castle's VMs, and repairs it after
    /// that time. Returns what is wrong with the request.
    [[nodiscard]] QString begin(const QJsonObject &request);
    /// Repairs the failure of this host or machine now, if there is one.
    void end(const QString &target);

private:
    using Repair = std::function<void()>;

    void repairAfter(std::chrono::seconds duration, const QString &target, Repair repair);

    Universe *m_universe;
    QMap<QString, std::shared_ptr<Repair>> m_repairs; ///< by target
};

/// `{vms, namespaces}`, those of applications: how many of everything are up, by what runs and not
/// by what Kubernetes believes.
[[nodiscard]] QJsonObject vitalsOf(Universe &universe, const QJsonObject &request);

} // namespace castello::lab
