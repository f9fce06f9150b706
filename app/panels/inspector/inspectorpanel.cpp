// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/panels/inspector/inspectorpanel.h"

#include "app/panels/inspector/deployedfields.h"
#include "app/panels/inspector/extensionsdialog.h"
#include "app/panels/inspector/factbox.h"
#include "app/panels/inspector/fieldrow.h"
#include "app/panels/inspector/findingbox.h"
#include "app/panels/inspector/helpbox.h"
#include "app/panels/inspector/inspectoredits.h"
#include "app/panels/inspector/nowbox.h"
#include "app/panels/inspector/yamlblockdialog.h"
#include "app/panels/inspector/yamltab.h"
#include "app/panels/living/eventspanel.h"
#include "app/panels/living/logspanel.h"
#include "app/panels/preview/previewsource.h"
#include "app/panels/problems/quickfix.h"
#include "app/panels/review/deployoutlook.h"
#include "app/panels/shippedschema.h"
#include "app/providers/providerpage.h"
#include "app/widgets/focus.h"
#include "app/widgets/itemmarks.h"
#include "app/widgets/lazypanel.h"
#include "app/widgets/paneltabs.h"
#include "app/widgets/parts.h"
#include "app/widgets/style/icons.h"
#include "backends/engine/upkeep/publishedversions.h"
#include "model/generate/flux/imageupdates.h"
#include "qml/theme/theme.h"
#include "qml/workspace/itemedits.h"

#include <QApplication>
#include <QCoreApplication>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QScrollArea>
#include <QScrollBar>
#include <QTabBar>
#include <QVBoxLayout>

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

constexpr int kNarrow = 480; ///< below this width labels stand above their fields
constexpr int kLow = 380; ///< below this height the form gets the room of the help

} // namespace

InspectorPanel::InspectorPanel(Workspace *workspace, QWidget *parent)
    : QWidget(parent)
    , m_workspace(workspace)
    , m_deployed(new DeployedFields(workspace, this))
{
    makeFrame();
    connect(&workspace->session, &DocumentSession::documentChanged, this, &InspectorPanel::refresh);
    connect(&workspace->selection, &Selection::changed, this, &InspectorPanel::refresh);
    for (const auto signal :
        {&LiveState::worldChanged, &LiveState::planChanged, &LiveState::troublesChanged}) {
        connect(&workspace->live, signal, this, &InspectorPanel::showFacts);
    }
    connect(&workspace->monitor, &CastleMonitor::subjectChanged, this, [this] {
        showFacts();
        orderTab();
    });
    connect(&workspace->live, &LiveState::planChanged, this, &InspectorPanel::showFindings);
    connect(&workspace->live, &LiveState::worldChanged, this, &InspectorPanel::showActions);
    connect(&workspace->live, &LiveState::worldChanged, this, &InspectorPanel::showPendingEdits);
    connect(m_deployed, &DeployedFields::changed, this, &InspectorPanel::showPendingEdits);
    connect(&workspace->run, &RunController::offersChanged, this, &InspectorPanel::showFacts);
    connect(&workspace->access, &SiteAccess::placeChanged, this, &InspectorPanel::showActions);
    connect(&workspace->live, &LiveState::itemChanged, this, [this](const QString &path) {
        if (m_workspace->selection.current() == path) {
            showFacts();
        }
    });

    refresh();
}

InspectorPanel::~InspectorPanel()
{
    // A field that loses the keyboard by its end tells what stands in it: to nobody any more.
    for (FieldRow *row : std::as_const(m_rows)) {
        row->disconnect(this);
    }
}

QSize InspectorPanel::sizeHint() const
{
    return {300, 480};
}

void InspectorPanel::editName()
{
    const auto row = std::ranges::find_if(m_rows, [](const FieldRow *candidate) {
        return candidate->field().use == FormField::Use::Name
            || candidate->field().id == u"hostname";
    });
    if (row == m_rows.cend()) {
        editFirst();
        return;
    }
    focusRow(*row);
}

void InspectorPanel::editFieldAt(const QString &path)
{
    const auto row = std::ranges::find_if(m_rows, [&path](const FieldRow *candidate) {
        const FormField &field = candidate->field();
        return field.use == FormField::Use::Value
            && (path + u'.').startsWith(field.target.paths.value(0) + u'.');
    });
    if (row != m_rows.cend()) {
        focusRow(*row);
    }
}

void InspectorPanel::focusRow(FieldRow *row)
{
    m_tabs->setCurrent(m_settings);
    m_fold->setChecked(m_fold->isChecked() || m_advancedBox->isAncestorOf(row));
    row->input()->setFocus(Qt::ShortcutFocusReason);
    if (auto *line = qobject_cast<QLineEdit *>(row->input())) {
        const int length = int(line->text().size());
        line->setSelection(length, -length); // backwards, so that the start stays in view
    }
}

void InspectorPanel::editFirst()
{
    m_tabs->setCurrent(m_settings);
    if (!m_rows.isEmpty()) { // else Remove would get the keyboard, and the next Enter
        m_rows.first()->input()->setFocus(Qt::TabFocusReason);
    }
}

void InspectorPanel::setCommands(std::function<QList<QAction *>()> commands)
{
    m_commands = std::move(commands);
}

QWidget *InspectorPanel::makeAdvanced(QWidget *parent)
{
    m_fold = new QPushButton(tr("Advanced"), parent);
    m_fold->setObjectName(u"inspectorAdvanced"_s);
    m_fold->setProperty("role", u"link"_s);
    m_fold->setCheckable(true);
    connect(m_fold, &QPushButton::toggled, this, &InspectorPanel::showAdvanced);
    auto *advanced = new QWidget(parent);
    m_advancedBox = new QWidget(advanced);
    m_factBox = new FactBox(advanced);
    for (QWidget *box : {advanced, m_advancedBox}) {
        auto *column = new QVBoxLayout(box);
        column->setContentsMargins({});
        column->setSpacing(Theme::instance()->gap());
    }
    advanced->layout()->addWidget(m_advancedBox);
    advanced->layout()->addWidget(m_factBox);
    return advanced;
}

void InspectorPanel::showAdvanced()
{
    const bool hasAny
        = !m_factBox->isHidden() || std::ranges::any_of(m_form.sections, &FormSection::isAdvanced);
    m_fold->setVisible(hasAny);
    m_fold->setIcon(
        icon(m_fold->isChecked() ? u"chevron-down"_s : u"chevron-right"_s, IconTint::Accent));
    m_advanced->setVisible(hasAny && m_fold->isChecked());
}

void InspectorPanel::makeFrame()
{
    m_icon = new IconView(36);
    m_title = newParagraph({}, u"heading"_s);
    m_title->setObjectName(u"inspectorTitle"_s);
    m_kind = newParagraph({}, u"muted"_s);
    m_toCastle = newButton(u"inspectCastle"_s, tr("‹ Castle"), u"link"_s);
    m_toCastle->setToolTip(tr("Shows the settings of the whole castle, such as its versions"));
    connect(m_toCastle, &QPushButton::clicked, this, [this] { m_workspace->selection.select({}); });
    QBoxLayout *header
        = newRow({m_icon, {newColumn({m_title, m_kind}, 0), 1}, m_toCastle}, 12, {16, 14, 16, 6});
    m_notice = new QLabel(this);
    m_notice->setObjectName(u"inspectorNotice"_s);
    m_notice->setProperty("role", u"muted"_s);
    m_notice->setWordWrap(true);
    m_notice->setContentsMargins(12, 0, 12, 8);

    auto *content = new QWidget;
    // As wide as the panel, whatever is in it: a long word is cut short then, not every field.
    content->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    auto *column = new QVBoxLayout(content);
    column->setContentsMargins(16, 8, 16, 12);
    column->setSpacing(Theme::instance()->wideGap());
    m_findingBox = new FindingBox(content);
    m_formBox = new QWidget(content);
    auto *form = new QVBoxLayout(m_formBox);
    form->setContentsMargins(0, 0, 0, 0);
    form->setSpacing(Theme::instance()->gap());

    m_advanced = makeAdvanced(content);
    m_editYaml = newButton(u"editYamlBlock"_s, QString());
    connect(m_editYaml, &QPushButton::clicked, this, [this] {
        openYamlBlock(&m_workspace->session, m_workspace->selection.current(), this);
    });
    m_showConfig = newButton(u"showTalosConfig"_s, tr("Show the Talos config"));
    column->addWidget(m_findingBox);
    column->addWidget(m_showConfig);
    column->addWidget(m_formBox);
    m_chartValues = newParagraph({}, u"note"_s);
    m_chartValues->setObjectName(u"chartValues"_s);
    column->addLayout(newColumn({newRow({m_editYaml, nullptr}), m_chartValues}, 4));
    column->addWidget(m_fold, 0, Qt::AlignLeft);
    column->addWidget(m_advanced);

    m_duplicate = new QPushButton(tr("D&uplicate"), content);
    m_duplicate->setObjectName(u"duplicateItem"_s);
    m_remove = new QPushButton(tr("Re&move"), content);
    m_remove->setObjectName(u"removeItem"_s);
    m_remove->setProperty("role", u"danger"_s);
    m_open = new QPushButton(providerPageText(*m_workspace, {}), content);
    m_open->setObjectName(u"openProviderPage"_s);
    for (QPushButton *button : {m_duplicate, m_remove, m_open}) {
        button->setMinimumWidth(64);
    }
    auto *buttons = new QHBoxLayout;
    buttons->addWidget(m_duplicate);
    buttons->addWidget(m_remove);
    buttons->addStretch(1);
    column->addWidget(m_open, 0, Qt::AlignLeft);
    column->addLayout(buttons);
    column->addStretch(1);
    connect(m_open, &QPushButton::clicked, this, [this] {
        openProviderPage(*m_workspace, selectedPaths().value(0), this);
    });
    connect(m_duplicate, &QPushButton::clicked, this, [this] {
        duplicateItem(m_workspace, selectedPaths().value(0));
    });
    connect(m_remove, &QPushButton::clicked, this, [this] {
        removeSelection(&m_workspace->session, &m_workspace->selection);
    });
    connect(m_findingBox, &FindingBox::fixRequested, this, [this](const DocumentChange &fix) {
        applyQuickFix(m_workspace, fix, this);
    });

    m_scroll = newScrollArea(content);
    m_scroll->setObjectName(u"inspectorForm"_s);
    m_help = new HelpBox(this);
    connect(qApp, &QApplication::focusChanged, m_help, [this](QWidget *, const QWidget *now) {
        if (now != nullptr && now->window() == window() && !isAncestorOf(now)) {
            m_help->hide();
        }
    });
    m_settings = newFrame({}, newColumn({{m_scroll, 1}, newRow({m_help}, 0, {12, 4, 12, 8})}, 0));
    m_tabs = new PanelTabs(u"inspectorPages"_s, tr("Inspector"));
    auto *outlook = new DeployOutlook(m_workspace, m_tabs->findChild<QTabBar *>());
    setLayout(newColumn({header, m_notice, {m_tabs, 1}, outlook}, 0));
    addTabs();
}

void InspectorPanel::addTabs()
{
    const auto addLazy
        = [this](const QString &name, const QString &title, const LazyPanel::Maker &maker) {
              m_tabs->add(new LazyPanel(name, title, maker), title);
          };
    auto *source = new PreviewSource(m_workspace, this);
    source->trackEdits();
    m_now = new NowBox;
    m_tabs->add(m_settings, tr("Settings"));
    addLazy(u"itemYaml"_s, u"YAML"_s, [this, source] {
        auto *tab = new YamlTab(source, &m_workspace->selection);
        connect(tab, &YamlTab::codeWanted, this, &InspectorPanel::codeWanted);
        return tab;
    });
    connect(m_showConfig, &QPushButton::clicked, this, [this] {
        auto *yaml = findChild<QWidget *>(u"itemYaml"_s);
        m_tabs->setCurrent(yaml);
        focusInto(yaml);
    });
    m_tabs->add(newScrollArea(m_now), tr("Live"));
    addLazy(u"itemLogs"_s, tr("Logs"), [this] {
        return (new LogsPanel(m_workspace))->narrowedToSelection();
    });
    addLazy(u"itemEvents"_s, tr("Events"), [this] {
        return (new EventsPanel(m_workspace))->narrowedToSelection();
    });
}

void InspectorPanel::refresh()
{
    const DocumentSession &session = m_workspace->session;
    InspectorForm form
        = formOf(session.castle(), shippedSchema(session.castle()), m_workspace->selection.paths());
    const bool isOther = form != m_form;
    m_form = std::move(form);
    if (isOther) {
        buildForm();
    }
    if (const QStringList paths = m_workspace->selection.paths();
        std::exchange(m_paths, paths) != paths) {
        m_scroll->verticalScrollBar()->setValue(0);
    }
    showHeader();
    m_notice->setVisible(!session.document().value());
    m_notice->setText(
        tr("The castle file cannot be parsed. Fix it in Code, then continue editing here."));
    for (FieldRow *row : std::as_const(m_rows)) {
        row->showValue(session.document().value());
    }
    showPendingEdits();
    showFindings();
    showFacts();
    showActions();
    orderTab();
    if (isOther) { // else new rows are drawn once in the room of the old ones
        for (const FieldRow *row : std::as_const(m_rows)) {
            if (row->isVisible()) {
                row->layout()->activate();
            }
        }
        m_formBox->layout()->activate();
        m_scroll->widget()->layout()->activate();
        QCoreApplication::sendPostedEvents(m_scroll->viewport(), QEvent::LayoutRequest);
    }
}

/// Findings and fields come and go, and whatever comes stands last in the order of the window.
void InspectorPanel::orderTab()
{
    QList<QWidget *> parts = m_findingBox->findChildren<QWidget *>(Qt::FindDirectChildrenOnly);
    chainTab(m_tabs->findChild<QTabBar *>(),
        parts
            + QList<QWidget *> {m_showConfig,
                m_formBox,
                m_editYaml,
                m_fold,
                m_advancedBox,
                m_open,
                m_duplicate,
                m_remove});
}

/// Rebuilds the rows and gives the focus back to the field of the same name.
void InspectorPanel::buildForm()
{
    const QWidget *focus = focusWidget();
    const QString focused = focus && m_scroll->isAncestorOf(focus) && focus->hasFocus()
        ? focus->objectName()
        : QString();
    if (!focused.isEmpty()
        && (m_formBox->isAncestorOf(focus) || m_advancedBox->isAncestorOf(focus))) {
        m_tabs->findChild<QTabBar *>()->setFocus(); // or Remove gets the focus, and the next Enter
    }
    for (QWidget *part : m_formBox->findChildren<QWidget *>(Qt::FindDirectChildrenOnly)
            + m_advancedBox->findChildren<QWidget *>(Qt::FindDirectChildrenOnly)) {
        part->hide();
        part->deleteLater(); // it may be what asks: its value was typed
    }
    m_rows.clear();
    if (itemKindAt(m_workspace->selection.current()) == ItemKind::App) {
        addSiteFilesButton();
    }
    for (const FormSection &section : std::as_const(m_form.sections)) {
        addSection(section);
    }
    shapeRows();
    m_help->hide(); // until a field has the keyboard
    const auto again = std::ranges::find_if(m_rows, [&](const FieldRow *row) {
        return !focused.isEmpty() && row->input()->objectName() == focused;
    });
    if (again != m_rows.cend()) {
        (*again)->input()->setFocus();
    }
}

void InspectorPanel::addSiteFilesButton()
{
    QPushButton *button = newButton(u"inspectorSiteFiles"_s, tr("Write the Hugo site's files…"));
    QLabel *note = newParagraph(
        tr("A placeholder image runs until the site's first image is published."), u"note"_s);
    QWidget *part = newFrame({}, newColumn({button, note}, 4));
    m_formBox->layout()->addWidget(part);
    connect(button, &QPushButton::clicked, this, &InspectorPanel::siteFilesWanted);
    // The form is not rebuilt while its fields stay the same.
    const auto follow = [this, part, note] {
        const App app
            = m_workspace->session.castle().apps.value(keyOf(m_workspace->selection.current()));
        part->setVisible(!app.follow.isEmpty());
        note->setVisible(firstImage(app) != app.image);
    };
    connect(&m_workspace->session, &DocumentSession::documentChanged, button, follow);
    connect(&m_workspace->selection, &Selection::changed, button, follow);
    follow();
}

void InspectorPanel::addSection(const FormSection &section)
{
    QWidget *box = section.isAdvanced ? m_advancedBox : m_formBox;
    QLayout *layout = box->layout();
    if (!section.title.isEmpty()) {
        auto *title = new QLabel(section.title, box);
        title->setProperty("role", u"section"_s);
        layout->addWidget(title);
    }
    for (const FormField &field : section.fields) {
        auto *row = new FieldRow(field, box);
        layout->addWidget(row);
        if (box->isVisible()) { // showing also applies the style, which hidden rows do not need yet
            row->setVisible(true); // else a turn of the event loop later, without the focus
        }
        m_rows.append(row);
        connect(
            row, &FieldRow::committed, this, [this, row](const QString &text) { edit(row, text); });
        connect(row, &FieldRow::listRequested, this, [this, row] {
            (new ExtensionsDialog(m_workspace, row->field(), this))->open();
        });
        connect(row, &FieldRow::resetRequested, this, [this, row] { reset(row); });
        connect(row, &FieldRow::revertRequested, this, [this, row](const DocumentChange &change) {
            row->showError(m_workspace->session.change(change).error_or(Error()).message);
        });
        connect(row, &FieldRow::focused, this, [this, row] {
            m_help->explain(row->field().target.field);
            m_help->setVisible(height() >= kLow);
            showRow(row);
        });
    }
}

void InspectorPanel::showPendingEdits()
{
    QList<FormField> fields;
    std::ranges::transform(m_rows, std::back_inserter(fields), &FieldRow::field);
    const QList<std::optional<FieldEdit>> edits = m_deployed->editsOf(fields);
    for (qsizetype i = 0; i < edits.size(); ++i) {
        m_rows.at(i)->showPendingEdit(edits.at(i));
    }
}

void InspectorPanel::showHeader()
{
    m_icon->setIcon(itemTile(m_form.icon));
    m_title->setToolTip(m_form.description);
    m_title->setText(m_form.title);
    m_kind->setText(m_form.kind == m_form.title ? QString() : m_form.kind);
    m_kind->setHidden(m_kind->text().isEmpty());
    setShown(m_toCastle, !m_workspace->selection.paths().isEmpty(), m_scroll);
}

/// Those of the item and of what is inside it that cannot be selected; the castle's own are those
/// of no other item.
void InspectorPanel::showFindings()
{
    const QStringList paths = m_workspace->selection.paths();
    QList<Diagnostic> findings;
    for (const Diagnostic &finding : m_workspace->problems()) {
        const QString item = itemOf(finding.subject);
        if (paths.isEmpty() ? item.isEmpty() : paths.contains(item)) {
            findings.append(finding);
        }
    }
    m_findingBox->setFindings(findings);
}

void InspectorPanel::showFacts()
{
    const QStringList paths = m_workspace->selection.paths();
    const bool isOne = paths.size() <= 1;
    const QStringList published = paths.value(0).isEmpty()
        ? publishedVersions(m_workspace->access.journalFolder())
        : QStringList();
    QList<InspectorFact> now = isOne
        ? factsOf(m_workspace->session.castle(), m_workspace->live, paths.value(0), published)
        : QList<InspectorFact>();
    QList<InspectorFact> advanced = now;
    now.removeIf([](const InspectorFact &fact) { return fact.isAdvanced; });
    advanced.removeIf([](const InspectorFact &fact) { return !fact.isAdvanced; });
    const CastleMonitor &monitor = m_workspace->monitor;
    if (const auto trouble = isOne ? monitor.troubleOf(paths.value(0)) : std::nullopt) {
        now.prepend({tr("Health"),
            u"%1: %2"_s.arg(trouble->name,
                trouble->diagnosis.cause.isEmpty() ? trouble->reason : trouble->diagnosis.cause)});
    }
    m_now->tell(now, isOne && monitor.isSubjectSelected() ? m_commands() : QList<QAction *>());
    m_factBox->setFacts(advanced);
    showAdvanced();
}

void InspectorPanel::showActions()
{
    const QStringList paths = selectedPaths();
    const bool canAct = m_workspace->session.isReadable();
    const auto kind = itemKindAt(paths.value(0)).value_or(ItemKind::Castle);
    const bool canBeMany = kind == ItemKind::Group || kind == ItemKind::Network
        || kind == ItemKind::Host || kind == ItemKind::App || kind == ItemKind::Chart;
    const auto page = providerPage(*m_workspace, paths.value(0));
    m_open->setVisible(paths.size() == 1 && (kind == ItemKind::Machine || kind == ItemKind::Host));
    m_open->setText(providerPageText(*m_workspace, paths.value(0)));
    m_open->setEnabled(page.has_value());
    m_open->setToolTip(page ? tr("Opens this item in the provider's web interface, in your browser")
                            : page.error().message);
    m_duplicate->setVisible(paths.size() == 1 && canBeMany);
    QWidget *heir = m_tabs->findChild<QTabBar *>();
    setShown(m_remove, !paths.isEmpty(), heir);
    setShown(m_showConfig, paths.size() == 1 && kind == ItemKind::Machine, heir);
    m_editYaml->setText(yamlBlockCommand(paths.value(0)));
    setShown(m_editYaml, paths.size() <= 1 && !m_editYaml->text().isEmpty(), heir);
    m_chartValues->setText(chartValuesText(m_workspace->session.castle(), paths.value(0)));
    m_chartValues->setVisible(paths.size() == 1 && kind == ItemKind::Chart);
    m_editYaml->setEnabled(canAct);
    m_duplicate->setEnabled(canAct);
    m_remove->setEnabled(canAct);
    m_remove->setToolTip(tr("Removes %1 from the castle; can be undone").arg(m_form.title));
    m_duplicate->setToolTip(tr("Duplicates %1").arg(m_form.title));
}

QStringList InspectorPanel::selectedPaths() const
{
    QStringList paths = m_workspace->selection.paths();
    paths.removeAll(QString());
    return paths;
}

void InspectorPanel::edit(FieldRow *row, const QString &text)
{
    const auto changed = editField(m_workspace, row->field(), text);
    if (changed && !*changed) {
        row->restore();
        return;
    }
    row->showError(changed ? QString() : changed.error().message);
}

void InspectorPanel::reset(FieldRow *row)
{
    const auto changed = resetField(m_workspace, row->field());
    row->showError(changed ? QString() : changed.error().message);
}

void InspectorPanel::shapeRows()
{
    const auto shape = width() < kNarrow ? FieldRow::Shape::Narrow : FieldRow::Shape::Wide;
    for (FieldRow *row : std::as_const(m_rows)) {
        row->setShape(shape);
    }
}

void InspectorPanel::resizeEvent(QResizeEvent *event)
{
    QWidget::resizeEvent(event);
    shapeRows();
    for (FieldRow *row : std::as_const(m_rows)) {
        if (row->isAncestorOf(QApplication::focusWidget())) {
            showRow(row);
        }
    }
}

void InspectorPanel::showRow(FieldRow *row)
{
    m_settings->layout()->activate();
    m_scroll->ensureWidgetVisible(row, 0, Theme::instance()->gap());
}

} // namespace castello
