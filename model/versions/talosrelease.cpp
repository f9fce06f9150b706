// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/versions/talosrelease.h"

#include "model/versions/catalogue.h"

#include <QRegularExpression>

namespace castello {

using namespace Qt::StringLiterals;

std::optional<int> minorVersion(QStringView version)
{
    static const QRegularExpression form(
        uR"(\Av1\.(0|[1-9]\d{0,2})(?:\.(?:0|[1-9]\d*)(?:-[\w.]+)?)?\z)"_s);
    const QRegularExpressionMatch match = form.matchView(version);
    return match.hasMatch() ? std::optional(match.capturedView(1).toInt()) : std::nullopt;
}

std::optional<KubernetesRange> kubernetesOf(int talosMinor)
{
    return catalogue(Product::Talos)
        .findRelease(u"v1.%1"_s.arg(talosMinor))
        .transform([](const Release &release) { return release.kubernetes; });
}

} // namespace castello
