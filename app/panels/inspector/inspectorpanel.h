// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/panels/inspector/inspectorform.h"
#include "app/workspace.h"

#include <QWidget>

class QLabel;
class QPushButton;
class QScrollArea;
class QVBoxLayout;

namespace castello {

class DeployedFields;
class FactBox;
class FieldRow;
class FindingBox;
class HelpBox;
class IconView;
class NowBox;
class PanelTabs;

/// The selected item, in the tabs Settings, YAML, Live, Logs and Events.
class InspectorPanel : public QWidget
{
    Q_OBJECT
public:
    /// `workspace` must outlive it.
    explicit InspectorPanel(Workspace *workspace, QWidget *parent = nullptr);
    ~InspectorPanel() override;

    [[nodiscard]] QSize sizeHint() const override;
    /// Gives the keyboard to the name of the item, to type over; to the first field when the item
    /// has none.
    void editName();
    /// Gives the keyboard to the first field.
    void editFirst();
    /// Focuses the field for this dotted path of the castle file, if the form has one.
    void editFieldAt(const QString &path);
    /// Asked for what can be done with the monitor's subject.
    void setCommands(std::function<QList<QAction *>()> commands);

Q_SIGNALS:
    void codeWanted();
    void siteFilesWanted();

protected:
    void resizeEvent(QResizeEvent *event) override;

private:
    void makeFrame();
    void addTabs();
    void refresh();
    void buildForm();
    void addSection(const FormSection &section);
    void addSiteFilesButton();
    void showHeader();
    void showPendingEdits();
    void showFindings();
    void showFacts();
    void showActions();
    void showAdvanced();
    QWidget *makeAdvanced(QWidget *parent);
    void shapeRows();
    void focusRow(FieldRow *row);
    void showRow(FieldRow *row);
    void orderTab();
    void edit(FieldRow *row, const QString &text);
    void reset(FieldRow *row);
    /// The selected items that can be taken out.
    [[nodiscard]] QStringList selectedPaths() const;

    Workspace *m_workspace;
    DeployedFields *m_deployed;
    InspectorForm m_form;
    QStringList m_paths; ///< of the items that the form shows
    QList<FieldRow *> m_rows;

    IconView *m_icon = nullptr;
    PanelTabs *m_tabs = nullptr;
    QWidget *m_settings = nullptr;
    QPushButton *m_toCastle = nullptr;
    QPushButton *m_editYaml = nullptr;
    QPushButton *m_showConfig = nullptr;
    QLabel *m_chartValues = nullptr;
    QLabel *m_title = nullptr;
    QLabel *m_kind = nullptr;
    QLabel *m_notice = nullptr;
    QScrollArea *m_scroll = nullptr;
    FindingBox *m_findingBox = nullptr;
    QWidget *m_formBox = nullptr;
    NowBox *m_now = nullptr;
    QPushButton *m_fold = nullptr; ///< of what is advanced
    QWidget *m_advanced = nullptr;
    QWidget *m_advancedBox = nullptr; ///< its fields
    std::function<QList<QAction *>()> m_commands = [] { return QList<QAction *>(); };
    FactBox *m_factBox = nullptr;
    QPushButton *m_open = nullptr; ///< in the provider's web interface
    QPushButton *m_duplicate = nullptr;
    QPushButton *m_remove = nullptr;
    HelpBox *m_help = nullptr;
};

} // namespace castello
