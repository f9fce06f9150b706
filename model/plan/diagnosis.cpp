// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/plan/diagnosis.h"

#include "model/providers/providerkind.h"

#include <QCoreApplication>
#include <QRegularExpression>

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

// The first that fits counts: those with words come before those without.
const QList<FailureSignature> &signatures()
{
    static const QList<FailureSignature> known {
        // What Talos says. talos#6493, #13458: no time, no certificates, no etcd.
        {{},
            R"(\[Talos: ([^\]]*, )?network\b)",
            QT_TRANSLATE_NOOP("castello::Diagnosis",
                "The machine's network is not ready: the gateway or the DNS server does not "
                "respond."),
            QT_TRANSLATE_NOOP("castello::Diagnosis",
                "Check that the gateway and DNS servers in the castle file match the machine's "
                "real network.")},
        {{},
            R"(\[Talos: ([^\]]*, )?time\b)",
            QT_TRANSLATE_NOOP("castello::Diagnosis",
                "The machine cannot sync its clock, so it cannot join the cluster."),
            QT_TRANSLATE_NOOP("castello::Diagnosis",
                "Allow the machine to reach a time server (UDP 123; since Talos v1.14 also TCP "
                "4460), or set your own server under “ntp” of its network.")},
        // What the layer below says: trouble.h.
        {{},
            R"(\nVM \[(stopped|gone)\])",
            QT_TRANSLATE_NOOP("castello::Diagnosis", "The VM is not running."),
            QT_TRANSLATE_NOOP("castello::Diagnosis",
                "The VM was powered off, or its host ran out of memory; deploy again to start "
                "it.")},
        {{},
            R"(\n\S+ \[(ErrImagePull|ImagePullBackOff|\w+\]: .*failed to pull))",
            QT_TRANSLATE_NOOP("castello::Diagnosis", "An image cannot be pulled."),
            QT_TRANSLATE_NOOP("castello::Diagnosis",
                "Allow the machine to reach the registry named in the message, or check the "
                "registry's mirror (cluster.registryMirrors) and its CA and credentials "
                "(sources).")},
        {{},
            R"(\n\S+ \[(CrashLoopBackOff|\w*Error|OOMKilled|Failed|\w+\]: Error running))",
            QT_TRANSLATE_NOOP(
                "castello::Diagnosis", "A service or container fails on the machine."),
            QT_TRANSLATE_NOOP("castello::Diagnosis",
                "The last messages of the failing service or container are shown; check the "
                "castle's patches, sysctls and memory first.")},
        {{},
            R"(\n(\S+ \[ContainerCreating|kubelet \[Preparing))",
            QT_TRANSLATE_NOOP("castello::Diagnosis",
                "Images are still being pulled, or containers are still being created."),
            QT_TRANSLATE_NOOP("castello::Diagnosis",
                "Run the operation again to keep waiting; a local registry mirror "
                "(cluster.registryMirrors) speeds up pulls.")},
        {{StepKind::AwaitKubernetes, StepKind::FetchKubeconfig},
            R"(\n\S+ \[\w+\])",
            QT_TRANSLATE_NOOP("castello::Diagnosis", "No control plane is up yet."),
            QT_TRANSLATE_NOOP("castello::Diagnosis",
                "The messages show what each component is waiting for; use “talosctl logs” and "
                "“talosctl dmesg” for details.")},

        {{},
            R"(\[Talos: ([^\]]*, )?services: [^\]]*\bext-)",
            QT_TRANSLATE_NOOP(
                "castello::Diagnosis", "The service of a system extension does not start."),
            QT_TRANSLATE_NOOP("castello::Diagnosis",
                "Open the VM's console: Talos shows the service and what it is missing.")},
        {{StepKind::AwaitEtcdMember, StepKind::Bootstrap},
            R"(\[Talos: ([^\]]*, )?services\b)",
            QT_TRANSLATE_NOOP("castello::Diagnosis",
                "etcd does not start: its image cannot be pulled, or the control planes cannot "
                "reach each other."),
            QT_TRANSLATE_NOOP("castello::Diagnosis",
                "Let the machines reach the internet (registry.k8s.io) and each other (TCP 2379 "
                "and "
                "2380).")},
        {{StepKind::AwaitReady, StepKind::AwaitKubernetes, StepKind::FetchKubeconfig},
            R"(\[Talos: ([^\]]*, )?(services|staticPods)\b)",
            QT_TRANSLATE_NOOP("castello::Diagnosis",
                "Kubernetes does not start on the machine; often its images cannot be fetched."),
            QT_TRANSLATE_NOOP("castello::Diagnosis",
                "Let the machine reach the internet (registry.k8s.io, ghcr.io), or give it a "
                "mirror (cluster.registryMirrors).")},
        {{StepKind::AwaitReady},
            R"(\[Talos: ([^\]]*, )?nodeReady\b)",
            QT_TRANSLATE_NOOP("castello::Diagnosis",
                "The pod network does not start: the CNI images cannot be pulled, or no CNI is "
                "installed."),
            QT_TRANSLATE_NOOP("castello::Diagnosis",
                "Let the machine reach the internet (ghcr.io); if “cni: none” is set, install your "
                "own CNI.")},
        // Longhorn on Talos: talos#9134, extensions#463, talos#11940.
        {{StepKind::AwaitReady},
            R"(\[Talos: ext-iscsid\])",
            QT_TRANSLATE_NOOP("castello::Diagnosis",
                "The machine's image lacks the system extension iscsi-tools, which Longhorn "
                "needs."),
            QT_TRANSLATE_NOOP("castello::Diagnosis",
                "Destroy the machine and deploy again: it is then recreated from the castle's own "
                "image.")},
        {{StepKind::AwaitReady},
            R"(\[Talos: u-[^\]]*\])",
            QT_TRANSLATE_NOOP("castello::Diagnosis", "No disk of the machine fits the volume."),
            QT_TRANSLATE_NOOP("castello::Diagnosis",
                "Check that the VM has the data disk, with the size set in the castle file.")},
        // Waits that nobody says anything about. talos#5823, #7202, #8371: a processor that is too
        // old.
        {{StepKind::AwaitMaintenance},
            "",
            QT_TRANSLATE_NOOP("castello::Diagnosis",
                "The VM is running, but Talos does not respond at its planned address."),
            QT_TRANSLATE_NOOP("castello::Diagnosis",
                "Open the VM's console. If Talos shows no address or a different one, its network "
                "or VLAN is wrong. If it keeps rebooting, the CPU type is too old.")},
        {{StepKind::AwaitTalos},
            "",
            QT_TRANSLATE_NOOP("castello::Diagnosis",
                "The machine accepted its config, but has not responded since."),
            QT_TRANSLATE_NOOP("castello::Diagnosis",
                "Open the VM's console: Talos shows what it is waiting for. A worker waits for the "
                "first control plane.")},
        {{StepKind::AwaitKubernetes},
            "([0-9A-F]{2}:){31}", // the fingerprint of a certificate
            QT_TRANSLATE_NOOP("castello::Diagnosis",
                "The server at the API endpoint presents a certificate for a different name."),
            QT_TRANSLATE_NOOP("castello::Diagnosis",
                "Check that the endpoint's DNS name points to this cluster's control planes, and "
                "that all of them are running.")},
        {{StepKind::AwaitKubernetes},
            "",
            QT_TRANSLATE_NOOP("castello::Diagnosis",
                "The control planes are running, but the API endpoint is unreachable from this "
                "computer."),
            QT_TRANSLATE_NOOP("castello::Diagnosis",
                "The virtual IP (VIP) must be in the control planes' network, and this computer "
                "must have a route to that network.")},
        {{StepKind::CordonAndDrain},
            "instance-manager",
            QT_TRANSLATE_NOOP("castello::Diagnosis",
                "Longhorn protects a volume whose data depends on this machine."),
            QT_TRANSLATE_NOOP("castello::Diagnosis",
                "Deploy again when each volume has a healthy replica on another machine. Do not "
                "change Longhorn's PodDisruptionBudget.")},
        {{StepKind::CordonAndDrain},
            "",
            QT_TRANSLATE_NOOP("castello::Diagnosis",
                "Pods cannot be evicted: it would violate a PodDisruptionBudget."),
            QT_TRANSLATE_NOOP("castello::Diagnosis",
                "Add a machine first, or relax the PodDisruptionBudget of the pod named in the "
                "message.")},
        {{StepKind::ShutDownVm},
            "",
            QT_TRANSLATE_NOOP("castello::Diagnosis",
                "The machine does not shut down: something is still being unmounted."),
            QT_TRANSLATE_NOOP("castello::Diagnosis",
                "Check the VM's console, and run the operation again when the shutdown has "
                "finished.")},
        {{StepKind::InstallFlux, StepKind::ConnectFlux, StepKind::AwaitFlux},
            "",
            QT_TRANSLATE_NOOP("castello::Diagnosis", "Flux did not reconcile in time."),
            QT_TRANSLATE_NOOP("castello::Diagnosis",
                "The step's last message is from Flux. Often something external is missing: an "
                "image, a DNS name that points to the cluster, or a free IP address.")},
    };
    return known;
}

/// Of what people run on a cluster; these go before the others where no step waits.
/// Source: the messages of kubelet, kube-scheduler and the API server 1.34, containerd 2 and
/// Flux 2.9.
const QList<FailureSignature> &workloadSignatures()
{
    static const QList<FailureSignature> known {
        {{},
            R"(\[InvalidImageName|\[(ErrImagePull|ImagePullBackOff)\].*(not found|NotFound|manifest unknown))",
            QT_TRANSLATE_NOOP(
                "castello::Diagnosis", "The registry has no image of this name and tag."),
            QT_TRANSLATE_NOOP("castello::Diagnosis",
                "Correct the image name in the castle file or in Git, or push the image to the "
                "registry.")},
        {{},
            R"(\[(ErrImagePull|ImagePullBackOff)\].*(access denied|[Uu]nauthorized|403 Forbidden))",
            QT_TRANSLATE_NOOP("castello::Diagnosis",
                "The registry refuses the image: it is private, or its name is wrong."),
            QT_TRANSLATE_NOOP("castello::Diagnosis",
                "Check the image name; a private image needs a registry login (“sources” in the "
                "castle file) or an imagePullSecret.")},
        {{},
            R"(\[OOMKilled)",
            QT_TRANSLATE_NOOP(
                "castello::Diagnosis", "The container was killed because it ran out of memory."),
            QT_TRANSLATE_NOOP("castello::Diagnosis",
                "Raise the container's memory limit, or give the machine more memory.")},
        {{},
            R"(\[CreateContainerConfigError)",
            QT_TRANSLATE_NOOP("castello::Diagnosis",
                "The container needs a Secret or ConfigMap that does not exist, or is not allowed "
                "to run as its configured user."),
            QT_TRANSLATE_NOOP("castello::Diagnosis",
                "Add the object named in the message to the workloads repository.")},
        {{},
            R"(\[(CrashLoopBackOff|Error|StartError|RunContainerError|CreateContainerError)\])",
            QT_TRANSLATE_NOOP("castello::Diagnosis", "The container exits right after it starts."),
            QT_TRANSLATE_NOOP("castello::Diagnosis",
                "Fix the container's settings or image. The log of its previous run says why it "
                "exits"),
            Suggestion::PreviousLogs},
        {{},
            R"(\[Failed(Mount|AttachVolume|MapVolume)\])",
            QT_TRANSLATE_NOOP(
                "castello::Diagnosis", "A volume of the pod cannot be attached or mounted."),
            QT_TRANSLATE_NOOP("castello::Diagnosis",
                "The message names the volume. Check that it exists, that Longhorn is healthy, and "
                "the kernel log of the pod's machine.")},
        {{},
            R"(\[OutOf(cpu|memory)\])",
            QT_TRANSLATE_NOOP("castello::Diagnosis",
                "The machine has too few cores or too little memory for the pods that must run on "
                "it."),
            QT_TRANSLATE_NOOP("castello::Diagnosis",
                "Give the machine's group more cores or memory, and deploy.")},
        {{},
            R"(\[Unschedulable\].*PersistentVolumeClaim)",
            QT_TRANSLATE_NOOP("castello::Diagnosis",
                "The pod is waiting for a volume that has not been provisioned."),
            QT_TRANSLATE_NOOP("castello::Diagnosis",
                "Check that the PVC uses a storage class that exists, and that Longhorn is "
                "healthy.")},
        {{},
            R"(\[Unschedulable)",
            QT_TRANSLATE_NOOP("castello::Diagnosis",
                "No node has enough free resources for the pod, or the nodes that do are cordoned "
                "or tainted."),
            QT_TRANSLATE_NOOP("castello::Diagnosis",
                "Lower the pod's resource requests, uncordon a node, or add a worker.")},
        {{},
            R"(violates PodSecurity)",
            QT_TRANSLATE_NOOP(
                "castello::Diagnosis", "Pod Security forbids these pods in their namespace."),
            QT_TRANSLATE_NOOP("castello::Diagnosis",
                "Reduce the privileges that the pods request, or make the namespace privileged "
                "(privileged: true in a chart).")},
        {{},
            R"(\[AuthenticationFailed|\[GitOperationFailed\].*(authenticat|knownhosts))",
            QT_TRANSLATE_NOOP("castello::Diagnosis",
                "The Git server rejects the cluster's deploy key, or presents an unexpected host "
                "key."),
            QT_TRANSLATE_NOOP("castello::Diagnosis",
                "Register the cluster's deploy key at the repository, then deploy. This command "
                "prints the key"),
            Suggestion::DeployKey},
        {{},
            R"(\[GitOperationFailed)",
            QT_TRANSLATE_NOOP("castello::Diagnosis",
                "The cluster cannot reach the Git repository or its branch."),
            QT_TRANSLATE_NOOP("castello::Diagnosis",
                "Check that the Git server is up, and that the machines can reach it with their "
                "DNS and gateway settings.")},
        {{},
            R"(\[(BuildFailed|ArtifactFailed|ReconciliationFailed))",
            QT_TRANSLATE_NOOP("castello::Diagnosis", "The manifests in Git cannot be applied."),
            QT_TRANSLATE_NOOP("castello::Diagnosis",
                "Fix the file that the message names, or revert the last commit. This command "
                "checks the repository"),
            Suggestion::FluxDoctor},
        {{},
            R"(\[(HealthCheckFailed|InstallFailed|UpgradeFailed|RollbackSucceeded|RetriesExceeded))",
            QT_TRANSLATE_NOOP("castello::Diagnosis",
                "The resources that Flux applied did not become ready in time."),
            QT_TRANSLATE_NOOP(
                "castello::Diagnosis", "Fix the workload that the message names, then reconcile"),
            Suggestion::FluxReconcile},
    };
    return known;
}

bool fits(const FailureSignature &signature, const Step &step, const Error &error)
{
    const bool isItsStep = signature.steps.isEmpty() || signature.steps.contains(step.kind);
    if (!isItsStep) {
        return false;
    }
    const QString words = QString::fromLatin1(signature.words);
    return words.isEmpty() ? error.code == ErrorCode::Timeout
                           : QRegularExpression(words).match(error.detail).hasMatch();
}

QString translated(const char *text)
{
    return QCoreApplication::translate("castello::Diagnosis", text);
}

Diagnosis diagnosisOf(const FailureSignature &signature, const CommandScope &scope)
{
    const auto inScope = [&scope](Suggestion kind) { return SuggestedCommand {kind, scope}; };
    return {translated(signature.cause),
        {translated(signature.remedy), signature.command.transform(inScope)}};
}

} // namespace

std::optional<Diagnosis> diagnose(const Step &step, const Error &error, const CommandScope &scope)
{
    QList<FailureSignature> all;
    for (const ProviderKind *kind : providerKinds()) {
        if (kind->failures != nullptr) {
            std::ranges::copy(kind->failures(), std::back_inserter(all));
        }
    }
    all += signatures();
    const auto known = std::ranges::find_if(
        all, [&](const FailureSignature &signature) { return fits(signature, step, error); });
    const bool awaitsPods = step.kind == StepKind::AwaitFlux
        || step.kind == StepKind::AwaitBackupTarget || step.kind == StepKind::RestoreVolume;
    if (awaitsPods && (known == all.end() || known->steps.isEmpty())) {
        for (const FailureSignature &signature :
            workloadSignatures()) { // it is a pod of Flux's that fails, not Talos
            if (fits(signature, step, error)) {
                return diagnosisOf(signature, scope);
            }
        }
    }
    if (known != all.end()) {
        return diagnosisOf(*known, scope);
    }
    if ((error.code != ErrorCode::Timeout && error.code != ErrorCode::Unexpected)
        || !step.version.isEmpty() || !error.remedy.text.isEmpty()) {
        return std::nullopt; // its message says what to do
    }
    return Diagnosis {
        translated(QT_TRANSLATE_NOOP("castello::Diagnosis", "The cause is not known.")),
        translated(QT_TRANSLATE_NOOP(
            "castello::Diagnosis", "Check the step's messages and the VM's console."))};
}

std::optional<Diagnosis> diagnose(const Trouble &trouble)
{
    const Error said {ErrorCode::Unexpected, {}, u'\n' + trouble.toString(), {}};
    for (const FailureSignature &signature : workloadSignatures() + signatures()) {
        if (signature.steps.isEmpty() && fits(signature, {}, said)) {
            return diagnosisOf(signature, {});
        }
    }
    return std::nullopt;
}

QString withTalosWords(const QString &condition, const QStringList &unmetConditions)
{
    return unmetConditions.isEmpty()
        ? condition
        : condition + u' ' + kTalosWords + unmetConditions.join(", "_L1) + u']';
}

} // namespace castello
