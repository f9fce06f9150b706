// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "tests/backends/lab/replay/between.h"
#include "tests/support/shared.h"
#include "tests/support/sourcetree.h"

#include <QTest>

#include <algorithm>

namespace tst_pvereplay {

using namespace castello;
using namespace castello::test;
using namespace Qt::StringLiterals;

/// Sends what a real Proxmox VE server was sent, in order, to the lab's core and compares what both
/// answered: status, reason phrase, headers, and the body's keys, types and texts.
class TestPveReplay : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void everyExchange_data();
    void everyExchange();
    void theLabHoldsNoRecordedBody();

private:
    QList<Recording> m_recordings;
};

namespace {

/// How an endpoint did.
struct Tally
{
    int matching = 0;
    int all = 0;
};

/// First what the lab does not support, by name, with the reason.
void printObstacles(const QList<Recording> &recordings)
{
    qInfo("Not supported by the lab:");
    for (const Recording &recording : recordings) {
        if (const QString reason = obstacle(recording.number); !reason.isEmpty()) {
            qInfo("  %s (%03d %s): %s",
                qPrintable(recording.endpoint()),
                recording.number,
                qPrintable(recording.name),
                qPrintable(reason));
        }
    }
}

/// Without what a string literal adds.
QByteArray bare(QByteArray text)
{
    text.removeIf([](char c) { return c == '\\' || c == '"' || c == ' ' || c == '\n'; });
    return text;
}

void print(const QMap<QString, Tally> &endpoints)
{
    Tally sum;
    for (const auto &[endpoint, tally] : endpoints.asKeyValueRange()) {
        sum.matching += tally.matching;
        sum.all += tally.all;
        if (tally.matching < tally.all) {
            qInfo("%4d of %4d  %s", tally.matching, tally.all, qPrintable(endpoint));
        }
    }
    qInfo("%4d of %4d exchanges match (%.1f %%)",
        sum.matching,
        sum.all,
        100.0 * sum.matching / sum.all);
}

/// What is sent one after the other, in groups that are free in their order: readers that nothing
/// changes between.
QList<QList<Recording>> groups(const QList<Recording> &recordings)
{
    QList<QList<Recording>> groups;
    bool isOpen = false;
    for (const Recording &recording : recordings) {
        const bool isFree = recording.method == "GET" && !recording.target.contains("/tasks/");
        if (isFree && isOpen) {
            groups.last() << recording;
        } else {
            groups << QList<Recording> {recording};
        }
        isOpen = isFree;
    }
    return groups;
}

} // namespace

void TestPveReplay::initTestCase()
{
    CASTELLO_NEED_SHARED(path, "pve/transcripts");
    m_recordings = readRecordings(QDir(path));
    QVERIFY(m_recordings.size() > 700);
    printObstacles(m_recordings);
}

void TestPveReplay::everyExchange_data()
{
    QTest::addColumn<bool>("isRetold");
    QTest::newRow("as recorded") << false;
    QTest::newRow("with other VMIDs, names and order") << true;
}

void TestPveReplay::everyExchange()
{
    QFETCH(bool, isRetold);
    ReplayStage stage(isRetold ? Wording::another() : Wording());
    QMap<QString, Tally> endpoints;
    QStringList surprises;
    const auto play = [&](const Recording &recording) {
        Tally &tally = endpoints[recording.endpoint()];
        tally.all++;
        const QString excuse = obstacle(recording.number);
        if (excuse.startsWith(u"the server")) {
            return; // of the program's sockets, not of its core
        }
        const QStringList found = stage.compare(recording, stage.replay(recording));
        if (found.isEmpty()) {
            tally.matching++;
        }
        if (found.isEmpty() != excuse.isEmpty()) {
            surprises << u"%1 %2: %3"_s.arg(recording.number)
                             .arg(recording.name,
                                 found.isEmpty() ? u"matches by now; take it off the list"_s
                                                 : found.join(u"\n        "_s));
        }
    };
    for (QList<Recording> group : groups(m_recordings)) {
        if (isRetold) {
            for (const Recording &recording : std::as_const(group)) {
                happenBefore(recording.number, stage);
            }
            std::ranges::reverse(group);
        }
        for (const Recording &recording : std::as_const(group)) {
            if (!isRetold) {
                happenBefore(recording.number, stage);
            }
            play(recording);
        }
    }
    print(endpoints);
    for (const QString &surprise : std::as_const(surprises)) {
        qWarning("%s", qPrintable(surprise));
    }
    QVERIFY2(surprises.isEmpty(),
        qPrintable(u"%1 exchanges differ from what is expected of them"_s.arg(surprises.size())));
}

/// Nor a longer part of one: what it answers, it computes.
void TestPveReplay::theLabHoldsNoRecordedBody()
{
    constexpr qsizetype kPart = 120; ///< longer than any one message of the server
    QByteArray lab;
    for (const QString &file : sourceFiles({u"backends/lab"_s}, {u"*"_s})) {
        lab += bare(linesOf(file).join(u'\n').toUtf8());
    }
    QVERIFY(lab.size() > 100'000);
    int parts = 0;
    for (const Recording &recording : std::as_const(m_recordings)) {
        const QByteArray body = bare(recording.answerBody);
        for (qsizetype at = 0; at + kPart <= body.size(); at += kPart) {
            const QByteArray part = body.sliced(at, kPart);
            QVERIFY2(!lab.contains(part),
                qPrintable(recording.name + u": "_s + QString::fromUtf8(part)));
            ++parts;
        }
    }
    QVERIFY(parts > 500);
}

QTEST_GUILESS_MAIN(TestPveReplay)

} // namespace tst_pvereplay

#include "tst_pvereplay.moc"
