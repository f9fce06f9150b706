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
                "The machine's network is not complete: no gateway or no DNS server answers."),
            QT_TRANSLATE_NOOP("castello::Diagnosis",
                "Compare gateway and DNS of its network in the castle with what is there.")},
        {{},
            R"(\[Talos: ([^\]]*, )?time\b)",
            QT_TRANSLATE_NOOP("castello::Diagnosis",
                "The machine cannot sync its clock, so it cannot join the cluster."),
            QT_TRANSLATE_NOOP("castello::Diagnosis",
                "Let it reach a time server (UDP 123; since Talos v1.14 also TCP 4460), or name "
                "one of yours under “ntp” of its "
                "network.")},
        // What the layer below says: trouble.h.
        {{},
            R"(\nVM \[(stopped|gone)\])",
            QT_TRANSLATE_NOOP("castello::Diagnosis", "The VM does not run."),
            QT_TRANSLATE_NOOP("castello::Diagnosis",
                "Somebody switched it off, or its host ran out of memory; deploy again to start "
                "it.")},
        {{},
            R"(\n\S+ \[(ErrImagePull|ImagePullBackOff|\w+\]: .*failed to pull))",
            QT_TRANSLATE_NOOP("castello::Diagnosis", "An image cannot be pulled."),
            QT_TRANSLATE_NOOP("castello::Diagnosis",
                "Let the machine reach the registry that is named, or check its mirror "
                "(cluster.registryMirrors) with authority and login (sources).")},
        {{},
            R"(\n\S+ \[(CrashLoopBackOff|\w*Error|OOMKilled|Failed|\w+\]: Error running))",
            QT_TRANSLATE_NOOP(
                "castello::Diagnosis", "A service or container fails on the machine."),
            QT_TRANSLATE_NOOP("castello::Diagnosis",
                "Its last messages are shown; check the castle's patches, sysctls and memory "
                "first.")},
        {{},
            R"(\n(\S+ \[ContainerCreating|kubelet \[Preparing))",
            QT_TRANSLATE_NOOP(
                "castello::Diagnosis", "Images are still being pulled, or containers made."),
            QT_TRANSLATE_NOOP("castello::Diagnosis",
                "Run again to wait on; a mirror nearby (cluster.registryMirrors) makes it "
                "quicker.")},
        {{StepKind::AwaitKubernetes, StepKind::FetchKubeconfig},
            R"(\n\S+ \[\w+\])",
            QT_TRANSLATE_NOOP("castello::Diagnosis", "No control plane is up yet."),
            QT_TRANSLATE_NOOP("castello::Diagnosis",
                "What each part waits for is shown; “talosctl logs” and “talosctl dmesg” say "
                "more.")},

        {{},
            R"(\[Talos: ([^\]]*, )?services: [^\]]*\bext-)",
            QT_TRANSLATE_NOOP(
                "castello::Diagnosis", "The service of a system extension does not start."),
            QT_TRANSLATE_NOOP("castello::Diagnosis",
                "Open the VM's console: Talos names the service and what it lacks.")},
        {{StepKind::AwaitEtcdMember, StepKind::Bootstrap},
            R"(\[Talos: ([^\]]*, )?services\b)",
            QT_TRANSLATE_NOOP("castello::Diagnosis",
                "etcd does not start: its image cannot be fetched, or the control planes do not "
                "reach "
                "each other."),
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
                "The network of the pods does not start: the images of the CNI cannot be fetched, "
                "or "
                "none is installed."),
            QT_TRANSLATE_NOOP("castello::Diagnosis",
                "Let the machine reach the internet (ghcr.io); where “cni: none” is set, install "
                "yours.")},
        // Longhorn on Talos: talos#9134, extensions#463, talos#11940.
        {{StepKind::AwaitReady},
            R"(\[Talos: ext-iscsid\])",
            QT_TRANSLATE_NOOP("castello::Diagnosis",
                "The machine's image lacks the system extension iscsi-tools, which Longhorn "
                "needs."),
            QT_TRANSLATE_NOOP("castello::Diagnosis",
                "Destroy the machine and deploy again: it is made from the castle's own image.")},
        {{StepKind::AwaitReady},
            R"(\[Talos: u-[^\]]*\])",
            QT_TRANSLATE_NOOP("castello::Diagnosis", "No disk of the machine fits the volume."),
            QT_TRANSLATE_NOOP("castello::Diagnosis",
                "See that the VM has the data disk, with the size that the castle "
                "says.")},
        // Waits that nobody says anything about. talos#5823, #7202, #8371: a processor that is too
        // old.
        {{StepKind::AwaitMaintenance},
            "",
            QT_TRANSLATE_NOOP("castello::Diagnosis",
                "The VM is running, but Talos does not answer at its planned address."),
            QT_TRANSLATE_NOOP("castello::Diagnosis",
                "Open the VM's console. If Talos shows no address or a different one, its network "
                "or VLAN is wrong. If it keeps rebooting, the CPU type is too old.")},
        {{StepKind::AwaitTalos},
            "",
            QT_TRANSLATE_NOOP("castello::Diagnosis",
                "The machine took its config and did not come back with it."),
            QT_TRANSLATE_NOOP("castello::Diagnosis",
                "Open the VM's console: Talos says there what it waits for. A worker "
                "waits "
                "for the first control plane.")},
        {{StepKind::AwaitKubernetes},
            "([0-9A-F]{2}:){31}", // the fingerprint of a certificate
            QT_TRANSLATE_NOOP("castello::Diagnosis",
                "The endpoint leads to a server that shows a certificate for another name."),
            QT_TRANSLATE_NOOP("castello::Diagnosis",
                "See that its name leads to this castle's control planes, and that each of them "
                "runs.")},
        {{StepKind::AwaitKubernetes},
            "",
            QT_TRANSLATE_NOOP("castello::Diagnosis",
                "The control planes run, and the endpoint's address does not answer from here."),
            QT_TRANSLATE_NOOP("castello::Diagnosis",
                "The virtual address must lie in the control planes' network, and this computer "
                "must "
                "have a way there.")},
        {{StepKind::CordonAndDrain},
            "",
            QT_TRANSLATE_NOOP("castello::Diagnosis",
                "Pods cannot be evicted: it would violate a PodDisruptionBudget."),
            QT_TRANSLATE_NOOP("castello::Diagnosis",
                "Add a machine first, or relax the budget of the pod that is named.")},
        {{StepKind::ShutDownVm},
            "",
            QT_TRANSLATE_NOOP("castello::Diagnosis",
                "The machine does not shut down: something is still being unmounted."),
            QT_TRANSLATE_NOOP(
                "castello::Diagnosis", "Look at its console; run again when it has ended.")},
        {{StepKind::InstallFlux, StepKind::ConnectFlux, StepKind::AwaitFlux},
            "",
            QT_TRANSLATE_NOOP("castello::Diagnosis", "Flux did not reconcile in time."),
            QT_TRANSLATE_NOOP("castello::Diagnosis",
                "The step's last message is from Flux. Often something external is missing: an "
                "image, a DNS name that points to the castle, a free address.")},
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
                "Correct the image where it is written, in the castle or in Git, or push it to the "
                "registry.")},
        {{},
            R"(\[(ErrImagePull|ImagePullBackOff)\].*(access denied|[Uu]nauthorized|403 Forbidden))",
            QT_TRANSLATE_NOOP("castello::Diagnosis",
                "The registry refuses the image: it is private, or its name is wrong."),
            QT_TRANSLATE_NOOP("castello::Diagnosis",
                "Check the name; a private image needs a login (sources) or an imagePullSecret.")},
        {{},
            R"(\[OOMKilled)",
            QT_TRANSLATE_NOOP(
                "castello::Diagnosis", "The container was killed because it ran out of memory."),
            QT_TRANSLATE_NOOP(
                "castello::Diagnosis", "Raise its memory limit, or give the machine more memory.")},
        {{},
            R"(\[CreateContainerConfigError)",
            QT_TRANSLATE_NOOP("castello::Diagnosis",
                "The container needs a Secret or ConfigMap that is not there, or may not run as "
                "its user."),
            QT_TRANSLATE_NOOP(
                "castello::Diagnosis", "Add what the message names to the workloads repository.")},
        {{},
            R"(\[(CrashLoopBackOff|Error|StartError|RunContainerError|CreateContainerError)\])",
            QT_TRANSLATE_NOOP("castello::Diagnosis", "The container exits right after it starts."),
            QT_TRANSLATE_NOOP("castello::Diagnosis",
                "Fix its settings or its image. The log of its previous run says why it exits"),
            Suggestion::PreviousLogs},
        {{},
            R"(\[Unschedulable\].*PersistentVolumeClaim)",
            QT_TRANSLATE_NOOP(
                "castello::Diagnosis", "The pod waits for a volume that nobody provides."),
            QT_TRANSLATE_NOOP("castello::Diagnosis",
                "See that the claim names a storage class that exists, and that Longhorn is "
                "healthy.")},
        {{},
            R"(\[Unschedulable)",
            QT_TRANSLATE_NOOP("castello::Diagnosis",
                "No machine has room for the pod, or those that have are cordoned or tainted."),
            QT_TRANSLATE_NOOP(
                "castello::Diagnosis", "Lower its requests, uncordon a machine, or add a worker.")},
        {{},
            R"(violates PodSecurity)",
            QT_TRANSLATE_NOOP(
                "castello::Diagnosis", "Pod Security forbids these pods in their namespace."),
            QT_TRANSLATE_NOOP("castello::Diagnosis",
                "Let them ask for less, or make the namespace privileged (privileged: true in a "
                "chart).")},
        {{},
            R"(\[AuthenticationFailed|\[GitOperationFailed\].*(authenticat|knownhosts))",
            QT_TRANSLATE_NOOP("castello::Diagnosis",
                "The Git server refuses the cluster's key, or shows another key of its own."),
            QT_TRANSLATE_NOOP("castello::Diagnosis",
                "Register the cluster's deploy key at the repository, then deploy. This command "
                "prints the key"),
            Suggestion::DeployKey},
        {{},
            R"(\[GitOperationFailed)",
            QT_TRANSLATE_NOOP("castello::Diagnosis",
                "The cluster does not reach the Git repository or its branch."),
            QT_TRANSLATE_NOOP("castello::Diagnosis",
                "See that the Git server is up, and that the machines' DNS and gateway lead "
                "there.")},
        {{},
            R"(\[(BuildFailed|ArtifactFailed|ReconciliationFailed))",
            QT_TRANSLATE_NOOP("castello::Diagnosis", "What is in Git cannot be applied."),
            QT_TRANSLATE_NOOP("castello::Diagnosis",
                "Fix the file that the message names, or revert the last commit. This command "
                "checks the repository"),
            Suggestion::FluxDoctor},
        {{},
            R"(\[(HealthCheckFailed|InstallFailed|UpgradeFailed|RollbackSucceeded|RetriesExceeded))",
            QT_TRANSLATE_NOOP(
                "castello::Diagnosis", "What Flux applied did not become ready in time."),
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
    if (step.kind == StepKind::AwaitFlux && known != all.end() && known->steps.isEmpty()) {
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
