// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "qml/theme/glyphimage.h"

#include <QBuffer>
#include <QFile>
#include <QImageReader>

namespace castello {

using namespace Qt::StringLiterals;

QByteArray glyphSource(const QString &name, const QColor &color)
{
    QFile file(u":/icons/"_s + name + u".svg"_s);
    const bool isThere = file.open(QIODevice::ReadOnly);
    Q_ASSERT(isThere);
    return file.readAll().replace("currentColor", color.name().toLatin1());
}

QImage glyphImage(const QString &name, const QColor &color, const QSize &size)
{
    QByteArray source = glyphSource(name, color);
    QBuffer buffer(&source);
    QImageReader reader(&buffer, "svg");
    reader.setScaledSize(size);
    return reader.read();
}

} // namespace castello
