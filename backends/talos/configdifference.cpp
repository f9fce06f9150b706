// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/talos/configdifference.h"

#include <QRegularExpression>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

/// The keys of changed lines. A changed item of a list counts as a change of the list.
QStringList changedKeys(const QString &difference)
{
    static const QRegularExpression form(u"\\A([+ -])( *)(- )?(?:([A-Za-z][\\w./-]*):(?= |$))?"_s);
    QStringList changed;
    QList<std::pair<qsizetype, QString>> around; // indentation and key, from the outside in
    for (const QString &line : difference.split(u'\n')) {
        const auto match = form.match(line);
        if (!match.hasMatch() || line.startsWith("---"_L1) || line.startsWith("+++"_L1)) {
            around.clear(); // another part of the document
            continue;
        }
        const bool isChanged = match.captured(1) != u" ";
        const bool isItem = match.hasCaptured(3);
        const qsizetype indentation = match.capturedLength(2);
        const QString key = match.captured(4);
        // A list may stand as far to the left as its key.
        around.removeIf([&](const auto &outer) {
            return isItem ? outer.first > indentation : outer.first >= indentation;
        });
        if (isChanged && !key.isEmpty()) {
            changed.append(key);
        } else if (isChanged && isItem && !around.isEmpty()) {
            changed.append(around.last().second);
        }
        if (!key.isEmpty()) {
            around.append({isItem ? indentation + 2 : indentation, key});
        }
    }
    changed.removeDuplicates();
    return changed;
}

} // namespace

ConfigDifference readConfigDifference(const QString &details)
{
    constexpr auto kMark = "Config diff:"_L1;
    const qsizetype begin = details.indexOf(kMark);
    if (begin < 0) {
        return {};
    }
    const QString difference = details.sliced(begin + kMark.size()).trimmed();
    if (difference == "No changes."_L1) {
        return {true, {}};
    }
    return {false, changedKeys(difference)};
}

Async<AppliedConfig> withRestartAsAnswer(Async<AppliedConfig> asked)
{
    auto answer = co_await std::move(asked);
    if (!answer && answer.error().detail.contains("can't be applied in immediate mode"_L1)) {
        answer = AppliedConfig {
            AppliedConfig::Mode::Reboot, {}, false, changedKeys(answer.error().detail)};
    }
    // Talos takes these at once, yet containerd reads logins, and machined the isolation, only at
    // their start.
    // Source: v1.13.9 CanApplyImmediate; v1.14.0-rc.1 sandboxd.Enabled.
    // The same holds for the proxy of running services, and for the interface of flannel.
    for (const QStringView key : {u"username",
             u"password",
             u"workloadIsolation",
             u"https_proxy",
             u"no_proxy",
             u"flannel.alpha.coreos.com/node-public-ip"}) {
        if (answer && answer->changedSettings.contains(key)) {
            answer->mode = AppliedConfig::Mode::Reboot;
        }
    }
    co_return answer;
}

} // namespace castello
