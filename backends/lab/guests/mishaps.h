// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QMap>
#include <QStringList>

namespace castello::lab {

/// What goes wrong in a cluster that runs.
enum class Mishap {
    FullDisk, ///< the system disk of a machine
    FullLonghornDisk, ///< of a machine
    LostReplicas, ///< all of a claim, `NAMESPACE/NAME`
    MissingImage, ///< that no registry has
    CrashingImage,
    FailingWebsite, ///< of a host name: its pods are ready, and answer with status 500
    NoisyLog, ///< of an image or a service: 500 lines a second
    SilentAgent, ///< the QEMU guest agent of a machine
    GitAway,
    ReadOnlyKey, ///< Flux may not push
    PrivateImage, ///< its registry lists tags only with a login
    AcmeAway, ///< Let's Encrypt cannot be reached
    NoLoopback, ///< the cluster cannot reach a host name of its own
    ClosedPort, ///< Let's Encrypt cannot reach a host name
    ExpiredCertificate, ///< `NAMESPACE/NAME`
    RegistryAway, ///< for what a machine is asked to pull
    FailingRelease, ///< of Talos: its machined fails, and takes the machine back to the other slot
    PanickingRelease, ///< of Talos: its kernel does, and the machine starts again for ever
    StuckRebuild, ///< a volume that is degraded stays so
    BackupTargetAway,
    BackupTargetFull,
    BackupTargetSlow, ///< a twentieth of its speed
    FailingMount, ///< of a PVC, `NAMESPACE/NAME`: its volume attaches, and the kubelet cannot mount
                  ///< it
    IsolatedHost, ///< its machines run and write on, and nobody reaches them
};

/// Those that are on.
class Mishaps
{
public:
    /// By which people call them: `full-disk`.
    [[nodiscard]] static const QMap<QString, Mishap> &names();

    /// An empty subject is all of its kind; of an image, a part of its name is enough.
    void add(Mishap mishap, const QString &subject = {}) { m_subjects[mishap].append(subject); }
    void end(Mishap mishap, const QString &subject) { m_subjects[mishap].removeOne(subject); }
    [[nodiscard]] bool hits(Mishap mishap, const QString &name = {}) const;
    friend bool operator==(const Mishaps &, const Mishaps &) = default;

private:
    QMap<Mishap, QStringList> m_subjects;
};

} // namespace castello::lab
