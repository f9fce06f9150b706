// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/lab/guests/guestpark.h"
#include "backends/lab/shell/httpmessage.h"

namespace castello::lab {

/// One request to the API server of a machine, after it is known who asks; `park` outlives the
/// answer. As answerKubernetes, but watches and logs that are followed go on (HttpResponse::more)
/// until their time is over or the machine goes down. A watch from before the last removal of such
/// an object is answered as etcd does after compacting: `410 Expired`. Source: Kubernetes API
/// concepts, “Efficient detection of changes”.
[[nodiscard]] HttpResponse serveKubernetes(const HttpRequest &request, GuestPark &park, int vmid);

} // namespace castello::lab
