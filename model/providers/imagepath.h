// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

namespace castello {

/// How machines come by their system disk where no template is named.
enum class ImagePath {
    Auto, ///< imported where the image storage takes disk images, else installed from the ISO
    Import, ///< the disk is a copy of the image
    Iso, ///< an empty disk, onto which Talos installs itself from the ISO
};

} // namespace castello
