// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/panels/inspector/findingcard.h"

#include "app/widgets/style/icons.h"
#include "qml/theme/theme.h"

#include <QGridLayout>
#include <QLabel>
#include <QPushButton>
#include <QStyleOptionButton>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

QLabel *makeText(const QString &text, const QString &role, QWidget *parent)
{
    auto *label = new QLabel(text, parent);
    label->setProperty("role", role);
    label->setWordWrap(true);
    label->setTextFormat(Qt::PlainText);
    label->setTextInteractionFlags(Qt::TextSelectableByMouse);
    return label;
}

/// Cuts its text at the end where there is no room, whatever frame the style puts around it.
class FixButton : public QPushButton
{
public:
    FixButton(const QString &text, QWidget *parent)
        : QPushButton(text, parent)
    {
        QSizePolicy policy(QSizePolicy::Preferred, QSizePolicy::Preferred);
        policy.setHeightForWidth(true);
        setSizePolicy(policy);
    }

    [[nodiscard]] int heightForWidth(int width) const override
    {
        return sizeFor(linesFor(width).join(u'\n')).height();
    }

    [[nodiscard]] QSize sizeHint() const override { return sizeFor(text()); }

    [[nodiscard]] QSize minimumSizeHint() const override
    {
        constexpr int kMinimumWidth = 64;
        return {kMinimumWidth, sizeHint().height()};
    }

protected:
    void initStyleOption(QStyleOptionButton *option) const override
    {
        QPushButton::initStyleOption(option);
        option->text = linesFor(width()).join(u'\n');
    }

private:
    [[nodiscard]] QSize sizeFor(const QString &label) const
    {
        ensurePolished();
        QStyleOptionButton option;
        QPushButton::initStyleOption(&option);
        return style()->sizeFromContents(
            QStyle::CT_PushButton, &option, fontMetrics().size(Qt::TextShowMnemonic, label), this);
    }

    [[nodiscard]] QStringList linesFor(int width) const
    {
        const QFontMetrics metrics = fontMetrics();
        const int room = width - (sizeHint().width() - metrics.horizontalAdvance(text()));
        QStringList lines;
        for (const QString &word : text().split(u' ')) {
            if (lines.isEmpty() || metrics.horizontalAdvance(lines.last() + u' ' + word) > room) {
                lines.append(metrics.elidedText(word, Qt::ElideMiddle, room));
            } else {
                lines.last() += u' ' + word;
            }
        }
        return lines;
    }
};

} // namespace

FindingCard::FindingCard(const Diagnostic &finding, QWidget *parent)
    : QFrame(parent)
{
    setProperty("role", u"help"_s);
    const bool isError = finding.severity == Severity::Error;
    const QString word = isError ? tr("Error") : tr("Warning");
    setAccessibleName(u"%1: %2"_s.arg(word, finding.summary));
    auto *sign = new QLabel(this);
    sign->setPixmap(
        icon(isError ? u"error"_s : u"warning"_s, isError ? IconTint::Error : IconTint::Warning)
            .pixmap(16));
    sign->setAccessibleName(word);
    sign->setAlignment(Qt::AlignTop);
    auto *grid = new QGridLayout(this);
    grid->setContentsMargins(8, 8, 8, 8);
    grid->setHorizontalSpacing(Theme::instance()->gap());
    grid->setVerticalSpacing(Theme::instance()->smallGap());
    grid->setColumnStretch(1, 1);
    grid->addWidget(sign, 0, 0);
    grid->addWidget(makeText(finding.summary, {}, this), 0, 1);
    if (!finding.detail.isEmpty()) {
        grid->addWidget(makeText(finding.detail, u"note"_s, this), 1, 1);
    }
    if (finding.fix) {
        const QString name = finding.fix->name;
        auto *button = new FixButton(name, this);
        button->setObjectName(u"fix."_s + finding.rule);
        button->setAccessibleName(name);
        button->setToolTip(name);
        grid->addWidget(button, 2, 1, Qt::AlignLeft);
        connect(button, &QPushButton::clicked, this, [this, fix = *finding.fix] {
            Q_EMIT fixRequested(fix);
        });
    }
}

} // namespace castello
