// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
//
// Seeded edits of a deployed castle, as the window makes them. A plan may recreate or delete a
// machine, or leave a volume behind, only if an edit asked for that.

#include "model/document/allfixes.h"
#include "model/edit/rename.h"
#include "tests/backends/engine/health/livingstage.h"
#include "tests/support/gesturing.h"
#include "tests/support/sample.h"

#include <QRandomGenerator>
#include <QTest>

namespace tst_windowedits {

using namespace castello;
using namespace castello::test;
using namespace Qt::StringLiterals;

namespace {

constexpr int kSeeds = 25;
constexpr int kEdits = 6;

/// The sample with an application, and without a spare address in any group.
QByteArray deployedText()
{
    CastleDocument document = CastleDocument::fromText(sampleCastleText());
    const QList<std::pair<QString, QString>> values {
        {u"groups.controlplane.addresses.lan"_s, u"192.168.1.151-192.168.1.153"_s},
        {u"groups.worker.addresses.lan"_s, u"192.168.1.154-192.168.1.156"_s},
        {u"apps"_s,
            u"{wiki: {image: 'wiki:1', volumes: {data: {size: 1GiB, mountPath: /data}}}}"_s},
    };
    for (const auto &[path, yaml] : values) {
        (void)document.set(path, yaml).value();
    }
    return document.text();
}

class Editor
{
public:
    Editor(int seed, const QByteArray &text)
        : document(text)
        , m_random(quint32(seed))
        , m_deployed(machinesOf(document.castle()))
    { }

    void edit()
    {
        if (document.hasSteps() && m_random.bounded(6) == 0) {
            log << u"undo"_s;
            QVERIFY(document.undo());
        } else if (const auto change = randomChange(); change && !change->edits.isEmpty()) {
            log << change->name;
            QVERIFY(document.change(*change));
        }
    }

    GestureDocument document;
    QStringList log;
    QSet<QString> shrunk; ///< the IDs of groups whose counter was lowered

private:
    template <class T>
    T anyOf(const QList<T> &list)
    {
        return list.at(m_random.bounded(list.size()));
    }

    Result<DocumentChange> randomChange()
    {
        const Castle &castle = document.castle();
        const Group group = anyOf(castle.groups);
        const QString path = groupPath(group.key);
        const QString name = u"name%1"_s.arg(m_random.bounded(1000));
        const auto changeOf = [](const Addition &addition) { return addition.change; };
        switch (m_random.bounded(8)) {
        case 0:
        case 1:
            return setGroupCount(castle, path, group.count + m_random.bounded(1, 3));
        case 2:
            shrunk.insert(group.id);
            return setGroupCount(castle, path, group.count - 1);
        case 3: // typed into the editor, which leaves a problem for the quick fixes
            return DocumentChange {
                u"type a count"_s, {{path + u".count"_s, QString::number(group.count + 2)}}};
        case 4:
            return allFixes(CastleDocument::fromText(document.text()), m_deployed)
                .value_or(DocumentChange());
        case 5:
            return addFromPalette(castle,
                PaletteKind(m_random.bounded(int(PaletteKind::Tailscale))),
                anyOf<QString>(
                    {{}, hostPath(anyOf(castle.hosts())), networkPath(castle.networks.firstKey())}))
                .transform(changeOf);
        case 6:
            return renameItem(castle, path, name).transform(changeOf);
        default:
            return renameItem(castle, u"apps."_s + anyOf(castle.apps.keys()), name)
                .transform(changeOf);
        }
    }

    QRandomGenerator m_random;
    QList<Machine> m_deployed;
};

/// Empty if every deployed machine that the editor did not remove keeps what it has.
QString harmToMachines(const Castle &deployed, const Editor &editor)
{
    const QList<Machine> wanted = machinesOf(editor.document.castle());
    for (const Machine &before : machinesOf(deployed)) {
        const auto now = std::ranges::find(wanted, before.id, &Machine::id);
        if (now == wanted.end() ? !editor.shrunk.contains(deployed.findGroup(before.groupKey)->id)
                                : now->address() != before.address()) {
            return before.name + u" is removed or renumbered"_s;
        }
    }
    return {};
}

} // namespace

class TestWindowEdits : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void keepWhatRuns()
    {
        const QByteArray text = deployedText();
        const Castle deployed = GestureDocument(text).castle();
        LivingStage stage(deployed);
        int plans = 0;
        for (int seed = 1; seed <= kSeeds; ++seed) {
            Editor editor(seed, text);
            for (int i = 0; i < kEdits; ++i) {
                editor.edit();
                const QString story = u"seed %1: %2"_s.arg(seed).arg(editor.log.join(u"; "));
                const QString harm = harmToMachines(deployed, editor);
                QVERIFY2(harm.isEmpty(), qPrintable(harm + u" after "_s + story));
                if (i % 2 == 0 || hasErrors(editor.document.diagnostics())) {
                    continue;
                }
                stage.castle = editor.document.castle();
                const auto planned = stage.plan(Plan::Purpose::Deploy).value();
                if (!planned) {
                    continue; // a refusal changes nothing
                }
                ++plans;
                const Plan &plan = planned->plan;
                QVERIFY2(
                    !std::ranges::contains(plan.machines, Action::Replace, &MachineChange::action),
                    qPrintable(story));
                QVERIFY2(
                    plan.summary().destroy == 0 || !editor.shrunk.isEmpty(), qPrintable(story));
                const bool isRenamed = !stage.castle.apps.contains(u"wiki"_s);
                const bool namesVolume
                    = std::ranges::contains(plan.volumes, u"wiki/data"_s, &VolumeChange::name);
                QVERIFY2(namesVolume == isRenamed || !editor.shrunk.isEmpty(), qPrintable(story));
                QVERIFY2(!isRenamed || namesVolume, qPrintable(story));
            }
        }
        QCOMPARE_GE(plans, kSeeds);
    }
};

QTEST_GUILESS_MAIN(TestWindowEdits)

} // namespace tst_windowedits

#include "tst_windowedits.moc"
