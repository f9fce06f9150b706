// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QWidget>

#include <functional>

namespace castello {

/// Creates its content when it is first shown, so that a panel that nobody opens costs neither
/// start-up time nor memory.
class LazyPanel : public QWidget
{
    Q_OBJECT
public:
    using Maker = std::function<QWidget *()>;

    LazyPanel(const QString &name, const QString &title, Maker maker);

    /// Creates the content if that has not happened.
    QWidget *content();
    [[nodiscard]] bool isMade() const { return m_content != nullptr; }
    /// While it is held, being shown does not create the content.
    void setHeld(bool isHeld);

protected:
    void showEvent(QShowEvent *event) override;

private:
    Maker m_maker;
    QWidget *m_content = nullptr;
    bool m_isHeld = false;
};

} // namespace castello
