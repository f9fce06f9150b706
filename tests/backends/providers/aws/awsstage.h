// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "tests/backends/engine/castlestage.h"
#include "tests/backends/engine/moment.h"
#include "tests/support/castlebuilder.h"

namespace castello::test {

/// What a person is told of a run that is not complete; empty when it is.
inline QString failureOf(Stage &stage, Plan::Purpose purpose = Plan::Purpose::Deploy)
{
    const auto outcome = stage.run(purpose);
    if (!outcome || !*outcome) {
        return outcome ? outcome->error().toString() : QStringLiteral("it waits for ever");
    }
    return (*outcome)->isComplete()
        ? QString()
        : QStringLiteral("not complete: ") + (*outcome)->words.join(u'\n');
}

inline CastleBuilder small()
{
    return CastleBuilder().controlPlanes(1).workers(1).withoutLonghorn();
}

inline QString findingsOf(Stage &stage)
{
    const auto planned = runInVirtualTime(
        stage.universe.scheduler, planAndCheck(stage.open(), Plan::Purpose::Deploy, {}))
                             .value();
    QStringList lines;
    for (const Diagnostic &finding : planned.value().findings) {
        lines << finding.summary << finding.detail;
    }
    return lines.join(u'\n');
}

inline QString notesOf(Stage &stage, Plan::Purpose purpose = Plan::Purpose::Deploy)
{
    return stage.plan(purpose).value().value().plan.noteTexts().join(u'\n');
}

inline bool isAtRest(Stage &stage, Plan::Purpose purpose = Plan::Purpose::Deploy)
{
    return stage.plan(purpose).value().value().plan.isEmpty();
}

/// Deploy, 3 → 4 workers, more memory, 4 → 3, destroy.
inline const QList<Chapter> &wholeLife()
{
    using namespace Qt::StringLiterals;
    static const QList<Chapter> all {
        {u"deploy"_s, [](Castle &) {}},
        {u"grow"_s, [](Castle &castle) { castle.groups[1].count = 4; }},
        {u"change"_s,
            [](Castle &castle) { castle.groups[0].memory = Mebibytes::fromGibibytes(8); }},
        {u"shrink"_s, [](Castle &castle) { castle.groups[1].count = 3; }},
        {u"destroy"_s, [](Castle &) {}, Plan::Purpose::Destroy},
    };
    return all;
}

/// A castle's replica at the lab's AWS.
class AwsStage : public CastleStage
{
public:
    explicit AwsStage(CastleBuilder builder = {})
        : CastleStage(builder.withCloud().castle())
    {
        cloud = QStringLiteral("cloud");
    }

    lab::ec2::Region &region = universe.cloud.region;

    [[nodiscard]] AwsSettings &settings() { return std::get<AwsSettings>(castle.providers[cloud]); }

    /// How many there are of each kind of thing, and of each type of running instance.
    [[nodiscard]] QMap<QString, int> inventory()
    {
        QMap<QString, int> counts;
        for (const QJsonValue entry : universe.cloud.things()) {
            const QString id = entry.toString();
            const auto instance = region.instances.constFind(id);
            ++counts[instance != region.instances.cend()
                        && instance->state == lab::ec2::Instance::State::Running
                    ? instance->type
                    : id.startsWith(u"arn:") ? id.section(u':', 5).section(u'/', 0, 0)
                                             : id.section(u'-', 0, 0)];
        }
        return counts;
    }
};

} // namespace castello::test
