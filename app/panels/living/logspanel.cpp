// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/panels/living/logspanel.h"

#include "app/panels/living/logview.h"
#include "app/widgets/confirmation.h"
#include "app/widgets/elidedlabel.h"
#include "app/widgets/focus.h"
#include "app/widgets/spokenlabel.h"
#include "app/workspace.h"
#include "model/system/files.h"

#include <QCheckBox>
#include <QComboBox>
#include <QFileDialog>
#include <QHideEvent>
#include <QLineEdit>
#include <QMessageBox>
#include <QPushButton>

namespace castello {

using namespace Qt::StringLiterals;

LogsPanel::LogsPanel(Workspace *workspace, QWidget *parent)
    : LivingPanel(workspace,
          tr("The logs of kernels, Talos services and pods are shown here as they are written."),
          parent)
    , m_choice(new QComboBox)
    , m_previous(new QCheckBox(tr("Previous")))
    , m_pause(new QPushButton)
    , m_view(new LogView)
    , m_state(new ElidedLabel)
    , m_job(&workspace->run)
{
    m_choice->setObjectName(u"logSource"_s);
    m_choice->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    m_previous->setObjectName(u"logPrevious"_s);
    m_previous->setToolTip(tr("Shows the container's log from before its last crash"));
    m_pause->setObjectName(u"logPause"_s);
    m_view->setObjectName(u"logText"_s);
    m_view->setAccessibleName(tr("Log"));
    m_view->setInFront(isInFront());
    m_state->setObjectName(u"logState"_s);
    m_state->setTextFormat(Qt::PlainText);
    m_state->setProperty("role", u"muted"_s);
    m_state->setMargin(4);
    auto *save = new QPushButton(tr("Save…"));
    save->setObjectName(u"logSave"_s);
    QLineEdit *search = makeSearch(u"logFilter"_s, tr("Show only lines with this text"));
    search->setMaximumWidth(130);
    fill({m_choice, makeScopeBox(), m_previous, search, m_pause, save}, {m_view, m_state});
    setSpokenLabel(m_choice, tr("Source of the log"));

    connect(m_choice, &QComboBox::activated, this, [this](int index) {
        m_wanted = m_sources.at(index);
        if (!m_job.isOn()) {
            stopReading(); // so that one which has ended is asked for again
        }
        followMonitor();
    });
    connect(m_previous, &QCheckBox::clicked, this, &LogsPanel::read);
    connect(search, &QLineEdit::textChanged, m_view, &LogView::setFilter);
    connect(
        m_pause, &QPushButton::clicked, this, [this] { m_view->setPaused(!m_view->isPaused()); });
    connect(save, &QPushButton::clicked, this, &LogsPanel::askWhereToSave);
    connect(m_view, &LogView::pauseChanged, this, &LogsPanel::showState);
    connect(this, &LivingPanel::frontChanged, this, [this] {
        m_view->setInFront(isInFront());
        followMonitor();
    });
    connect(this, &LivingPanel::scopeChanged, this, [this] {
        if (!scope().isEmpty()) {
            m_wanted.reset();
        }
        outdateList();
    });
    connect(&monitor(), &CastleMonitor::subjectChanged, this, [this] {
        if (const auto item = monitor().subject(); item && !item->logs.isEmpty()) {
            m_wanted = item->logs.first();
            outdateList();
        }
    });
    connect(&monitor(), &CastleMonitor::changed, this, &LogsPanel::followMonitor);
    const HealthModel *health = monitor().health();
    const auto outdate = [this] { m_isListOld = true; };
    connect(health, &HealthModel::modelReset, this, outdate);
    connect(health, &HealthModel::rowsInserted, this, outdate);
    connect(health, &HealthModel::rowsRemoved, this, outdate);
    connect(health, &HealthModel::dataChanged, this, [this, health](const QModelIndex &index) {
        m_isListOld |= std::ranges::any_of(health->items().at(index.row()).logs,
            [this](const LogSource &log) { return !m_known.contains(log.toString()); });
    });
    followMonitor();
    showState();
}

void LogsPanel::hideEvent(QHideEvent *event)
{
    if (!event->spontaneous()) {
        stopReading();
    }
    LivingPanel::hideEvent(event);
}

void LogsPanel::outdateList()
{
    m_isListOld = true;
    followMonitor();
}

void LogsPanel::followMonitor()
{
    if (monitor().health()->rowCount() == 0) {
        m_wanted.reset();
        stopReading();
    } else if (isInFront()) {
        if (std::exchange(m_isListOld, false)) {
            listSources();
        }
        if (m_wanted != m_read) {
            m_previous->setChecked(false);
            read();
        }
    }
}

// One that is being read stays, even when its pod has gone.
void LogsPanel::listSources()
{
    QList<HealthItem> items = monitor().health()->items();
    std::ranges::sort(items, comesBefore);
    if (const auto subject = monitor().subject();
        !m_wanted && subject && !subject->logs.isEmpty()) {
        m_wanted = subject->logs.first();
    }
    QMap<QString, LogSource> listed;
    m_known.clear();
    for (const HealthItem &item : std::as_const(items)) {
        for (const LogSource &log : item.logs) {
            m_known.insert(log.toString());
            if (concerns(item.items, scope())) {
                listed.insert(log.toString(), log);
                m_wanted = m_wanted.value_or(log);
            }
        }
    }
    if (m_wanted) {
        listed.insert(m_wanted->toString(), *m_wanted);
    }
    if (const QList<LogSource> sources = listed.values(); sources != m_sources) {
        m_sources = sources;
        m_choice->clear();
        for (const LogSource &log : std::as_const(m_sources)) {
            m_choice->addItem(log.kind == LogSource::Kind::Kernel
                    ? tr("%1 (kernel log)").arg(log.machine)
                    : log.toString());
        }
    }
    m_choice->setCurrentIndex(m_wanted ? int(m_sources.indexOf(*m_wanted)) : -1);
}

void LogsPanel::read()
{
    constexpr int kTail = 1000;
    stopReading();
    m_read = m_wanted;
    m_remark = m_read ? tr("Waiting for the log…") : QString();
    showState();
    if (!m_read) {
        return;
    }
    const auto remark = [this](const QString &text) {
        if (std::exchange(m_remark, text) != text) {
            showState();
        }
    };
    LogListener listener;
    listener.onLines = [this, remark](const QStringList &lines) {
        m_view->add(lines);
        remark({});
    };
    listener.onBreak = [remark](const std::optional<Error> &why) {
        remark(
            why ? tr("The log was interrupted; reconnecting: %1").arg(why->toString()) : QString());
    };
    monitor().startLog(m_job,
        {*m_read, kTail, true, m_previous->isChecked()},
        listener,
        [remark](const Result<void> &end) {
            remark(end ? tr("The log ends here.") : end.error().toString());
        });
}

void LogsPanel::stopReading()
{
    m_job.abandon();
    m_read.reset();
    m_view->forget();
}

void LogsPanel::showState()
{
    const QString text = !m_wanted ? tr("The selected item has no log.")
        : m_view->isPaused() && m_remark.isEmpty()
        ? tr("Paused; %n new line(s) waiting.",
              nullptr,
              int(std::min<qint64>(m_view->waitingLines(), LogView::kMostLines)))
        : m_remark;
    m_state->setText(text);
    m_state->setToolTip(text);
    m_pause->setText(m_view->isPaused() ? tr("Follow") : tr("Pause"));
    setShown(m_previous, m_wanted && m_wanted->kind == LogSource::Kind::Container, m_choice);
}

void LogsPanel::askWhereToSave()
{
    auto *dialog = new QFileDialog(this, tr("Save the log"));
    dialog->setObjectName(u"logDialog"_s);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setAcceptMode(QFileDialog::AcceptSave);
    dialog->setDirectory(QDir::home()); // not beside the castle, which lies in Git
    dialog->selectFile(m_read.value_or(LogSource()).toString().replace(u'/', u'-') + u".log"_s);
    connect(dialog,
        &QFileDialog::fileSelected,
        this,
        [this, text = m_view->keptText()](const QString &path) { save(path, text); });
    dialog->open();
}

void LogsPanel::save(const QString &path, const QString &text)
{
    // Logs may hold secrets.
    if (const auto written = replaceFile(path, text.toUtf8() + '\n', Readers::Owner); !written) {
        QMessageBox *box = makeQuestion(
            this, u"logNotSaved"_s, tr("The log was not saved"), written.error().toString());
        box->addButton(QMessageBox::Close);
        box->open();
    }
}

LivingPanel *LogsPanel::narrowedToSelection()
{
    m_view->setLineWrapMode(QPlainTextEdit::WidgetWidth);
    return LivingPanel::narrowedToSelection();
}

} // namespace castello
