// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QLineEdit>
#include <QSpinBox>

namespace castello {

/// A spin box that can be empty. Its minimum, one below the smallest number, stands for that.
class OptionalSpinBox : public QSpinBox
{
public:
    OptionalSpinBox(int smallest, int largest, QWidget *parent)
        : QSpinBox(parent)
    {
        setRange(smallest - 1, largest);
        setKeyboardTracking(false);
    }

    /// `placeholder` is shown while it is empty.
    void setNumber(std::optional<int> number, const QString &placeholder)
    {
        setValue(number.value_or(minimum()));
        lineEdit()->setPlaceholderText(placeholder);
    }

    void stepBy(int steps) override { QSpinBox::stepBy(std::max(steps, minimum() + 1 - value())); }

protected:
    [[nodiscard]] StepEnabled stepEnabled() const override
    {
        return value() <= minimum() + 1 ? QSpinBox::stepEnabled() & ~StepDownEnabled
                                        : QSpinBox::stepEnabled();
    }

    [[nodiscard]] QString textFromValue(int value) const override
    {
        return value == minimum() ? QString() : QSpinBox::textFromValue(value);
    }

    [[nodiscard]] int valueFromText(const QString &text) const override
    {
        return text.isEmpty() ? minimum() : QSpinBox::valueFromText(text);
    }

    QValidator::State validate(QString &text, int &position) const override
    {
        if (text.isEmpty()) {
            return QValidator::Acceptable;
        }
        const QValidator::State state = QSpinBox::validate(text, position);
        return state == QValidator::Acceptable && text.toInt() == minimum()
            ? QValidator::Intermediate
            : state;
    }
};

} // namespace castello
