// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/lab/guests/kubernetescluster.h"
#include "backends/lab/shell/httpmessage.h"

namespace castello::lab {

/// `exec` and `portforward` of a pod, over WebSocket only. What is in the pod is made up: a `sh`
/// that knows `echo`, `hostname` and `exit`, a `cat`, and one page on its port. Source: RFC 6455;
/// k8s.io/kubelet 0.34 pkg/cri/streaming; the messages of containerd 2.
[[nodiscard]] HttpResponse answerPodStream(const HttpRequest &request, const Pod &pod);

} // namespace castello::lab
