// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/lab/guests/kubernetescluster.h"
#include "backends/lab/shell/httpmessage.h"

#include <QUrlQuery>

/// What an API server passes on to a kubelet. Source: the messages of kubelet 1.34;
/// k8s.io/kubelet pkg/apis/stats/v1alpha1.
namespace castello::lab {

/// Of an answer with a log, and as a query: the number of the line that comes next.
inline constexpr QByteArrayView kNextLogLine = "Lab-Next-Line";

[[nodiscard]] HttpResponse answerPodLog(
    const KubernetesCluster &cluster, const Pod &pod, const QUrlQuery &query, Scheduler::Time now);

/// The figures are made up, and follow from name and time.
[[nodiscard]] HttpResponse answerStatsSummary(
    const KubernetesCluster &cluster, const KubernetesNode &machine, Scheduler::Time now);

} // namespace castello::lab
