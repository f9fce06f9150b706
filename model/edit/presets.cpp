// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/edit/presets.h"

#include "model/base/text.h"
#include "model/castle/secretreferences.h"

namespace castello {

using namespace Qt::StringLiterals;

// Source: siderolabs/extensions v1.13, drm/ and nvidia-gpu/.
void equipWithGpu(Group &group, PaletteKind kind)
{
    group.pciDevices = {u"gpu"_s};
    if (kind == PaletteKind::NvidiaGpuWorker) {
        group.extensions = {
            u"siderolabs/nonfree-kmod-nvidia-lts"_s, u"siderolabs/nvidia-container-toolkit-lts"_s};
        group.kernelModules = {u"nvidia"_s, u"nvidia_uvm"_s, u"nvidia_drm"_s, u"nvidia_modeset"_s};
    } else {
        group.kernelModules = {kind == PaletteKind::IntelGpuWorker ? u"i915"_s : u"amdgpu"_s};
        group.extensions = {u"siderolabs/"_s + group.kernelModules.first()};
    }
}

Result<void> addTailscale(Castle &castle, Group *group)
{
    const QString extension = u"siderolabs/tailscale"_s;

    if (castle.cluster.extensions.contains(extension)
        || (group != nullptr && group->extensions.contains(extension))) {
        return failure(ErrorCode::Conflict, Text::tr("These machines already have Tailscale"));
    }
    const YamlValue config = YamlValue::mapping({
        {u"apiVersion"_s, u"v1alpha1"_s},
        {u"kind"_s, u"ExtensionServiceConfig"_s},
        {u"name"_s, u"tailscale"_s},
        {u"environment"_s,
            YamlValue::sequence(
                {QString(u"TS_AUTHKEY="_s + secretReference(u"patch-tailscale"_s))})},
    });
    (group != nullptr ? group->extensions : castle.cluster.extensions).append(extension);
    (group != nullptr ? group->patches : castle.cluster.patches).append(TalosPatch {{config}});
    return {};
}

} // namespace castello
