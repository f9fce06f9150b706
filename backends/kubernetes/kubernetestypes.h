// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/net/ipaddress.h"

#include <QList>
#include <QString>
#include <QStringList>
#include <QUuid>

namespace castello {

/// A machine as the Kubernetes API knows it.
struct KubernetesNode
{
    QString name;
    bool isReady = false;
    bool isUnschedulable = false; ///< cordoned
    QList<IpAddress> addresses; ///< InternalIP
    QStringList roles; ///< `control-plane`; workers have none
    QString kubeletVersion; ///< `v1.36.2`
    QUuid systemUuid; ///< the SMBIOS UUID of its machine; null where the kubelet does not tell it
    bool isCordonedByUs = false; ///< KubernetesClient::cordon did it, no person
    QUuid labelledAs {}; ///< kMachineLabel; null = it has none
    QString osImage {}; ///< `Talos (v1.13.9)`
    QString upgradeMark {}; ///< see KubernetesClient::markUpgrade
    friend bool operator==(const KubernetesNode &, const KubernetesNode &) = default;
};

struct KubernetesPod
{
    QString space; ///< its namespace
    QString name;
    QString uid;
    bool isDaemon = false; ///< belongs to a DaemonSet, which would start it again at once
    bool isMirror = false; ///< shows a static pod, which only its machine can stop
    bool isEnding = false; ///< was asked to end
    bool isBare = false; ///< has no controller, which would start it elsewhere
    bool isInstanceManager = false; ///< Longhorn's: serves the volumes and replicas of its machine
    friend bool operator==(const KubernetesPod &, const KubernetesPod &) = default;
};

/// Which pods leave a machine that is drained.
enum class DrainScope {
    All, ///< the machine goes away, and those without a controller are lost with it
    /// Those without a controller stay, and come back with the machine; so does an instance manager
    /// that only has a replica for which no other will ever stand in.
    WhatMovesOn,
};

/// How far draining is.
struct DrainProgress
{
    int remaining = 0; ///< pods that still have to leave
    QString blockedPod; ///< `namespace/name` of one that may not leave now; empty when none
    QString reason; ///< the API's own words for that
    friend bool operator==(const DrainProgress &, const DrainProgress &) = default;
};

} // namespace castello
