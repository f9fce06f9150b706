// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/lab/guests/flux/gitsource.h"
#include "backends/lab/guests/mishaps.h"
#include "backends/lab/guests/objects/objectstore.h"

namespace castello::lab {

/// What Flux's image controllers react to outside the cluster.
struct ImageWorld
{
    const GitSource *git; ///< may be null
    const QStringList &images;
    const Mishaps &mishaps;
    Scheduler::Time now;
};

/// Scans images, selects the newest tag by a numerical policy, and commits it into the marked
/// lines. It does not wait for intervals. Source: the conditions and messages of
/// image-reflector-controller and image-automation-controller 1.2.4; the registry's and the Git
/// server's words are GitHub's.
class ImageControllers
{
public:
    void tick(ObjectStore &objects, const ImageWorld &world);

private:
    void update(ObjectStore &objects, const QJsonObject &automation, const ImageWorld &world);

    QString m_updated; ///< the revision and images of the last update that needs no repeating
};

} // namespace castello::lab
