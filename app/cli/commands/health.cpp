// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
// castello health, events, logs and top.
#include "app/cli/commands.h"
#include "app/cli/opencastle.h"
#include "app/cli/showhealth.h"
#include "backends/engine/health/healthwatch.h"
#include "backends/engine/health/logreader.h"
#include "model/base/text.h"

#include <QJsonArray>

namespace castello::cli {

using namespace Qt::StringLiterals;

namespace {

constexpr int kUsualTail = 100;

using OnNews = std::function<void(const HealthNews &)>;

/// Whoever follows ends it with Ctrl+C, which is no failure.
Result<int> endOfFollowing(const Result<void> &outcome)
{
    return outcome || outcome.error().code == ErrorCode::Cancelled
        ? Result<int>(0)
        : std::unexpected(outcome.error());
}

/// `first` is told of one whole look and gives the exit code; with --follow, `later` of all after
/// it.
Async<int> lookInside(Arguments arguments,
    const Console *console,
    std::function<Result<int>(const HealthNews &)> first,
    OnNews later,
    std::stop_token stop)
{
    CASTELLO_CO_TRY(site, openLivingCastle(arguments, console, stop));
    CASTELLO_CO_TRY(lookout, inspect(site, stop));
    CASTELLO_CO_TRY(news, firstNews(lookout, stop));
    if (news.recordsTrouble) {
        console->note(Text::tr("warning: %1").arg(news.recordsTrouble->toString()));
    }
    const Result<int> code = first(news);
    if (!code || !arguments.follows || news.report.items.isEmpty()) {
        co_return code;
    }
    co_return endOfFollowing(
        co_await watchHealth(lookout, std::make_shared<WatchPace>(), later, stop));
}

/// By a workload's name, one of its pods.
Result<UsageSeries> findUsage(
    const QList<UsageSeries> &usage, const QString &name, const CommandScope &scope)
{
    for (const bool isExact : {true, false}) {
        for (const UsageSeries &series : usage) {
            if (isExact ? series.name == name || series.id() == name
                        : series.id().contains(u'/' + name + u'-')) {
                return series;
            }
        }
    }
    return failureWithRemedy(ErrorCode::NotFound,
        Text::tr("No usage data was found for “%1”").arg(name),
        {Text::tr("To list all machines and pods that have resource usage data, run"),
            SuggestedCommand {Suggestion::TopOfAll, scope}});
}

} // namespace

Async<int> health(Arguments arguments, const Console *console, std::stop_token stop)
{
    const auto states = std::make_shared<QHash<QString, HealthState>>();
    const auto show = [=](const HealthNews &news, bool isFirst) {
        QList<HealthItem> items = news.changes.changed;
        items.removeIf([&](const HealthItem &item) {
            const HealthState before = states->value(item.id(), HealthState::Healthy);
            states->insert(item.id(), item.state);
            const bool isAlwaysShown = arguments.isAll || !item.caption.isEmpty();
            return before == item.state && !(isFirst && isAlwaysShown);
        });
        bool hasTroubleGone = false;
        for (const QString &id : news.changes.gone) {
            hasTroubleGone |= states->take(id) != HealthState::Healthy;
        }
        if (isFirst || hasTroubleGone || !items.isEmpty() || news.report.items.isEmpty()) {
            const QString time = news.report.time.toLocalTime().toString(u"HH:mm:ss "_s);
            console->print(isFirst ? news.summary : time + news.summary);
            showHealthItems(*console, items, news.report.time);
            QJsonObject json = toJson(news.report);
            for (const OtherDeployment &other : news.elsewhere) {
                console->print(other.toText());
            }
            if (isFirst) {
                json.insert(u"elsewhere"_s, toJson(news.elsewhere));
            }
            console->printJson(json);
        }
        return news.report.items.isEmpty() || news.report.needsAttention() ? 2 : 0;
    };
    return lookInside(
        arguments,
        console,
        [show](const HealthNews &news) { return show(news, true); },
        [show](const HealthNews &news) { show(news, false); },
        std::move(stop));
}

Async<int> events(Arguments arguments, const Console *console, std::stop_token stop)
{
    const auto show
        = [console, name = arguments.positional.value(1)](const HealthNews &news, qsizetype tail) {
              QList<CastleEvent> wanted = news.events;
              wanted.removeIf(
                  [&name](const CastleEvent &event) { return !event.subject.contains(name); });
              showEvents(*console, tail < 0 ? wanted : wanted.last(std::min(tail, wanted.size())));
              return !wanted.isEmpty();
          };
    const auto first = [=](const HealthNews &news) {
        if (!show(news, arguments.tail.value_or(kUsualTail))) {
            console->note(Text::tr("No matching events in the last week."));
        }
        return 0;
    };
    return lookInside(
        arguments,
        console,
        first,
        [show](const HealthNews &news) { show(news, -1); },
        std::move(stop));
}

Async<int> top(Arguments arguments, const Console *console, std::stop_token stop)
{
    const auto shownUntil = std::make_shared<qint64>(0);
    const auto show
        = [=, name = arguments.positional.value(1)](const HealthNews &news) -> Result<int> {
        if (!news.usage) {
            return 0;
        }
        QList<UsageSeries> current = news.usage->values();
        current.removeIf([&news](const UsageSeries &it) {
            return !news.measuredAt.isValid()
                || it.points.last().time < news.measuredAt.toSecsSinceEpoch();
        });
        if (current.isEmpty() && name.isEmpty()) {
            return failure(ErrorCode::Unreachable,
                Text::tr("No kubelet reports resource usage.") + u' ' + news.summary);
        }
        if (name.isEmpty()) {
            showUsage(*console, current, arguments.isAll);
            return 0;
        }
        return findUsage(current + news.usage->values(), name, arguments.scope())
            .transform([&](const UsageSeries &series) {
                showUsageOverTime(
                    *console, series, std::exchange(*shownUntil, series.points.last().time));
                return 0;
            });
    };
    return lookInside(
        arguments,
        console,
        show,
        [show](const HealthNews &news) { (void)show(news); },
        std::move(stop));
}

Async<int> logs(Arguments arguments, const Console *console, std::stop_token stop)
{
    CASTELLO_CO_TRY(site, openLivingCastle(arguments, console, stop));
    CASTELLO_CO_TRY(lookout, inspect(site, stop));
    const auto source = findLog(lookout->seen, arguments.positional.at(1));
    if (!source) {
        co_return std::unexpected(source.error());
    }
    if (arguments.isPrevious && !hasPreviousRun(*source)) {
        co_return failure(ErrorCode::InvalidInput,
            Text::tr("only containers have logs of a previous run; the logs of a machine are lost "
                     "when it restarts"));
    }
    const QString name = source->toString();
    if (name != arguments.positional.at(1)) {
        console->note(Text::tr("The log of %1:").arg(name));
    }
    LogListener listener;
    listener.onLines = [console, name](const QStringList &lines) {
        for (const QString &line : lines) {
            console->print(line);
            console->printJson({{u"source"_s, name}, {u"line"_s, line}});
        }
    };
    listener.onBreak = [console](const std::optional<Error> &why) {
        console->note(why
                ? Text::tr("The log was interrupted; reconnecting: %1").arg(why->toString())
                : Text::tr("The log stream resumed."));
    };
    const LogOrder order {
        *source, arguments.tail.value_or(kUsualTail), arguments.follows, arguments.isPrevious};
    const Result<void> read = co_await readLog(lookout, order, listener, stop);
    co_return arguments.follows ? endOfFollowing(read) : read.transform([] { return 0; });
}

} // namespace castello::cli
