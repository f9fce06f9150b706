// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QList>
#include <QObject>
#include <QString>
#include <QtQml/qqmlregistration.h>

namespace castello {

/// A castle of resources/samples that the empty canvas offers.
struct Example
{
    Q_GADGET
    QML_VALUE_TYPE(example)
    Q_PROPERTY(QString name MEMBER name CONSTANT)
    Q_PROPERTY(QString title MEMBER title CONSTANT)
    Q_PROPERTY(QString note MEMBER note CONSTANT)
public:
    QString name;
    QString title; ///< translated
    QString note; ///< translated
    QString cloud {}; ///< the target that its picture shows
};

inline constexpr QLatin1StringView kFirstExample("homelab"); ///< opened at the first start

[[nodiscard]] QList<Example> examples();
/// The resource that has its text.
[[nodiscard]] QString exampleFile(const QString &name);

} // namespace castello
