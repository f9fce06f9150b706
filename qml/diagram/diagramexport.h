// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/base/error.h"
#include "qml/diagram/scene.h"
#include "qml/workspace/canvaslayout.h"

#include <QImage>

/// The diagram of a castle as a picture. It shows the castle file, and no live state.
namespace castello {

enum class PictureFormat { Svg, Png, Pdf };

struct Diagram
{
    Castle castle;
    CanvasLayout layout {};
    QString cloud {}; ///< the provider to draw it for; empty = where its groups say
    bool isDark = false;
    bool hidesAddresses = false;
    CanvasLook::Flows flows = CanvasLook::kAllFlows;
};

/// By the suffix. Errors: InvalidInput.
[[nodiscard]] Result<PictureFormat> pictureFormatOf(const QString &file);

/// The same diagram gives the same bytes on every computer. Needs no QGuiApplication.
[[nodiscard]] QByteArray diagramSvg(const Diagram &diagram);
/// With `scale` pixels per scene unit; fewer if that would take too much memory.
[[nodiscard]] QImage diagramImage(const Diagram &diagram, double scale = 2);

/// Writes the whole file or nothing. Errors: InvalidInput (unknown suffix),
/// PermissionDenied.
[[nodiscard]] Result<void> writeDiagram(const Diagram &diagram, const QString &file);

} // namespace castello
