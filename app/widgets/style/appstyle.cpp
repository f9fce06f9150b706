// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/widgets/style/appstyle.h"

#include "app/widgets/style/icons.h"
#include "qml/diagram/drawing/diagramcolors.h"
#include "qml/theme/theme.h"

#include <QAbstractButton>
#include <QApplication>
#include <QFile>
#include <QHeaderView>
#include <QKeyEvent>
#include <QLabel>
#include <QProxyStyle>
#include <QTreeView>

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

/// Where the desktop has no file dialog, Qt's own cuts its sizes, types and dates.
void fitFileColumns(const QObject *dialog)
{
    if (const auto *files = dialog->findChild<QTreeView *>(u"treeView"_s)) {
        files->header()->setStretchLastSection(false);
        files->header()->setSectionResizeMode(QHeaderView::ResizeToContents);
        files->header()->setSectionResizeMode(0, QHeaderView::Stretch);
    }
}

/// What a style sheet cannot say.
class CalmStyle : public QProxyStyle
{
public:
    CalmStyle()
        : QProxyStyle(u"Fusion"_s)
    { }

    void polish(QWidget *widget) override
    {
        QProxyStyle::polish(widget);
        // Labels, also in tooltips and message boxes, show text from castles and clusters.
        if (auto *label = qobject_cast<QLabel *>(widget);
            label && label->textFormat() == Qt::AutoText) {
            label->setTextFormat(Qt::PlainText);
        }
        if (widget->inherits("QPushButton") || widget->inherits("QToolButton")
            || widget->inherits("QFileDialog")) {
            widget->installEventFilter(this);
        }
    }
    using QProxyStyle::polish;

    bool eventFilter(QObject *watched, QEvent *event) override
    {
        if (event->type() == QEvent::Show && watched->inherits("QFileDialog")) {
            fitFileColumns(watched);
        }
        // Enter presses the button that has the focus, whether or not it is a dialog's default.
        auto *button = qobject_cast<QAbstractButton *>(watched);
        if (button != nullptr && event->type() == QEvent::KeyPress) {
            const auto *press = static_cast<QKeyEvent *>(event);
            if ((press->key() == Qt::Key_Return || press->key() == Qt::Key_Enter)
                && (press->modifiers() & ~Qt::KeypadModifier) == Qt::NoModifier) {
                button->click();
                return true;
            }
        }
        return QProxyStyle::eventFilter(watched, event);
    }

    int pixelMetric(
        PixelMetric metric, const QStyleOption *option, const QWidget *widget) const override
    {
        switch (metric) {

        case PM_DefaultFrameWidth:
            return 0;

        case PM_SmallIconSize:
        case PM_ButtonIconSize:
            return 16;
        default:
            return QProxyStyle::pixelMetric(metric, option, widget);
        }
    }

    /// Every menu bar asks for this icon, and Qt's own would load all image format plugins.
    QIcon standardIcon(
        StandardPixmap name, const QStyleOption *option, const QWidget *widget) const override
    {
        return name == SP_ToolBarHorizontalExtensionButton
            ? icon(u"more"_s)
            : QProxyStyle::standardIcon(name, option, widget);
    }

    int styleHint(StyleHint hint,
        const QStyleOption *option,
        const QWidget *widget,
        QStyleHintReturn *data) const override
    {
        switch (hint) {
        case SH_DialogButtonBox_ButtonsHaveIcons:
        case SH_EtchDisabledText:
            return 0;
        default:
            return QProxyStyle::styleHint(hint, option, widget, data);
        }
    }
};

/// What the words of the style sheet stand for.
QList<std::pair<QString, QString>> vocabulary()
{
    const Theme &theme = *Theme::instance();
    const Palette &palette = theme.palette();
    QList<std::pair<QString, QString>> words {
        {u"@window"_s, palette.window.name()},
        {u"@surface"_s, palette.surface.name()},
        {u"@raised"_s, palette.raised.name()},
        {u"@border"_s, palette.border.name()},
        {u"@borderStrong"_s, palette.borderStrong.name()},
        {u"@text"_s, palette.text.name()},
        {u"@textMuted"_s, palette.textMuted.name()},
        {u"@accent"_s, palette.accent.name()},
        {u"@onAccent"_s, palette.onAccent.name()},
        {u"@accentSoft"_s, palette.accentSoft.name()},
        {u"@accentText"_s, palette.accentText.name()},
        {u"@canvas"_s, palette.canvas.name()},
        {u"@ok"_s, palette.ok.name()},
        {u"@warning"_s, palette.warning.name()},
        {u"@pending"_s, palette.pending.name()},
        {u"@pendingSoft"_s, DiagramColors(theme.isDark()).tint(CanvasLook::Hue::Violet).name()},
        {u"@chosen"_s, (theme.isDark() ? palette.border : palette.surface).name()},
        {u"@large"_s, QString::number(theme.textSize() + 2)},
        {u"@huge"_s, QString::number(theme.textSize() * 3 / 2)},
        {u"@error"_s, palette.error.name()},
        {u"@added"_s, palette.added.name()},
        {u"@removed"_s, palette.removed.name()},
        {u"@caution"_s, palette.caution.name()},
        {u"@small"_s, QString::number(theme.smallTextSize())},
        {u"@radius"_s, QString::number(theme.radius())},
        {u"@wideRadius"_s, QString::number(theme.wideRadius())},
        {u"@scheme"_s, theme.isDark() ? u"dark"_s : u"light"_s},
    };
    // Longer words first: @textMuted before @text.
    std::ranges::sort(words, std::greater(), [](const auto &word) { return word.first.size(); });
    return words;
}

QString styleSheet()
{
    QFile file(u":/style/castello.qss"_s);
    const bool isThere = file.open(QIODevice::ReadOnly);
    Q_ASSERT(isThere);
    QString sheet = QString::fromUtf8(file.readAll());
    for (const auto &[word, value] : vocabulary()) {
        sheet.replace(word, value);
    }
    return sheet;
}

} // namespace

void applyStyle(QApplication &application)
{
    QApplication::setStyle(new CalmStyle);
    const auto follow = [&application] {
        QApplication::setPalette(Theme::instance()->palette().toWidgets());
        application.setStyleSheet(styleSheet());
    };
    QObject::connect(Theme::instance(), &Theme::changed, &application, follow);
    follow();
}

void setRole(QWidget *widget, const QString &role)
{
    if (widget->property("role") != role) {
        widget->setProperty("role", role);
        widget->style()->unpolish(widget);
        widget->style()->polish(widget);
    }
}

} // namespace castello
