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
                "Enable VT-x or AMD-V in the host's firmware. If the host is itself a VM, enable "
                "nested virtualisation.")},
        {{StepKind::StartVm},
            "[Cc]annot allocate memory|cannot set up guest memory",
            QT_TRANSLATE_NOOP(
                "castello::Diagnosis", "The host does not have enough free memory for this VM."),
            QT_TRANSLATE_NOOP("castello::Diagnosis",
                "Stop other workloads on the host, give the machine less memory, or place it on "
                "another host.")},
        {{StepKind::EnsureImage},
            "unable to resolve host|[Nn]ame resolution|download failed: exit code 4",
            QT_TRANSLATE_NOOP("castello::Diagnosis",
                "The host cannot reach the internet, or cannot resolve DNS names."),
            QT_TRANSLATE_NOOP("castello::Diagnosis",
                "Fix the host's network, or set “imageTransfer: upload” so that this computer "
                "downloads the image.")},
        {{StepKind::EnsureImage},
            "download failed: exit code 5|certificate",
            QT_TRANSLATE_NOOP("castello::Diagnosis",
                "A proxy or firewall between the host and the internet presents its own "
                "certificate."),
            QT_TRANSLATE_NOOP("castello::Diagnosis",
                "Make the host trust the CA of that certificate, or set “imageTransfer: upload”.")},
    };
    return known;
}

} // namespace castello
