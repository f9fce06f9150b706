// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/providers/proxmox/failures.h"

#include <QCoreApplication>

namespace castello {

std::span<const FailureSignature> proxmoxFailures()
{
    static const std::vector<FailureSignature> known {
        {{StepKind::StartVm},
            "KVM virtuali[sz]ation configured, but not available",
            QT_TRANSLATE_NOOP(
                "castello::Diagnosis", "The host's processor does not offer virtualisation."),
            QT_TRANSLATE_NOOP("castello::Diagnosis",
                "Switch on VT-x or AMD-V in the host's firmware; of a host that is a VM itself, "
                "allow "
                "nested virtualisation.")},
        {{StepKind::StartVm},
            "[Cc]annot allocate memory|cannot set up guest memory",
            QT_TRANSLATE_NOOP(
                "castello::Diagnosis", "The host has not enough free memory for this VM."),
            QT_TRANSLATE_NOOP("castello::Diagnosis",
                "Stop something there, or give the machine less memory or another host.")},
        {{StepKind::EnsureImage},
            "unable to resolve host|[Nn]ame resolution|download failed: exit code 4",
            QT_TRANSLATE_NOOP(
                "castello::Diagnosis", "The host does not reach the internet, or has no DNS."),
            QT_TRANSLATE_NOOP("castello::Diagnosis",
                "Fix that, or set “imageTransfer: upload”: then this computer fetches the "
                "image.")},
        {{StepKind::EnsureImage},
            "download failed: exit code 5|certificate",
            QT_TRANSLATE_NOOP("castello::Diagnosis",
                "Something between the host and the internet shows a certificate of its own."),
            QT_TRANSLATE_NOOP("castello::Diagnosis",
                "Have the host trust that authority, or set “imageTransfer: upload”.")},
    };
    return known;
}

} // namespace castello
