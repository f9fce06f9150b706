// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
//
// Lines between items, and items on the clipboard.

#include "model/castle/machine.h"
#include "model/document/castledocument.h"
#include "model/document/clipboard.h"
#include "model/edit/links.h"
#include "model/edit/newcastle.h"
#include "model/edit/rename.h"
#include "tests/support/castlebuilder.h"
#include "tests/support/says.h"

#include <QTest>

namespace tst_links {

using namespace castello;
using namespace castello::test;
using namespace Qt::StringLiterals;

namespace {

const QString kWiki = u"apps.wiki"_s;
const QString kTraefik = u"components.traefik"_s;
const QString kLonghorn = u"components.longhorn"_s;

Castle changed(const Castle &castle, const DocumentChange &change)
{
    CastleDocument document = CastleDocument::fromText(castleText(castle));
    std::ignore = document.change(change).value();
    return document.castle().value();
}

Castle withWiki()
{
    Castle castle = CastleBuilder().allComponents().castle();
    castle.apps[u"wiki"_s].image = u"wiki:1"_s;
    return changed(castle, {});
}

QStringList errorsOf(const Castle &castle)
{
    QStringList errors;
    const CastleDocument document = CastleDocument::fromText(castleText(castle));
    for (const Diagnostic &finding : document.diagnostics()) {
        if (finding.severity == Severity::Error) {
            errors.append(finding.summary);
        }
    }
    return errors;
}

} // namespace

class TestLinks : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void aLineIsOneSettingThatRemovingTakesBack_data()
    {
        QTest::addColumn<QString>("from");
        QTest::addColumn<QString>("to");
        QTest::addColumn<QString>("setting");
        QTest::newRow("route") << kTraefik << kWiki << u"apps.wiki.host"_s;
        QTest::newRow("route, backwards") << kWiki << kTraefik << u"apps.wiki.host"_s;
        QTest::newRow("volume") << kWiki << kLonghorn << u"apps.wiki.volumes.data"_s;
    }

    void aLineIsOneSettingThatRemovingTakesBack()
    {
        QFETCH(const QString, from);
        QFETCH(const QString, to);
        QFETCH(const QString, setting);
        const Castle before = withWiki();
        const Link link = linkBetween(before, from, to).value();
        const Castle linked
            = changed(before, addLink(before, link, {u"wiki.example.org"_s}).value().change);
        QVERIFY(linked != before);
        QCOMPARE(linkKindAt(setting), link.kind);
        QVERIFY(changed(linked, removeItems(linked, {setting}).value()) == before);
    }

    void aSecondNetworkConnectsWithoutAnError()
    {
        const Castle first = withWiki();
        const Addition added = addFromPalette(first, PaletteKind::Network).value();
        const Castle two = changed(first, added.change);
        const Link link
            = linkBetween(two, added.path, u"groups.worker.machines.worker-2"_s).value();
        const Castle linked = changed(two, addLink(two, link).value().change);
        QCOMPARE(linked.groups[1].addresses.size(), 2);
        QCOMPARE(errorsOf(linked), QStringList());
        QCOMPARE(changed(linked, removeItems(linked, {u"groups.worker.addresses.lan2"_s}).value())
                     .groups,
            two.groups);
    }

    void aRefusedLineSaysWhy()
    {
        Castle castle = withWiki();
        CASTELLO_SAYS(
            linkBetween(castle, kTraefik, kLonghorn).error().message, u"routes a host name");
        CASTELLO_SAYS(
            linkBetween(castle, u"groups.worker"_s, u"networks.lan"_s).error().message, u"already");
        const Link route = linkBetween(castle, kTraefik, kWiki).value();
        CASTELLO_SAYS(
            addLink(castle, route, {u"https://wiki/"_s}).error().message, u"not a valid host name");
        castle.apps[u"zine"_s] = {u"zine:1"_s, u"www.example.org"_s};
        CASTELLO_SAYS(
            addLink(castle, route, {u"www.example.org"_s}).error().message, u"already routes");
        CASTELLO_SAYS(
            linkBetween(castle, kTraefik, u"apps.zine"_s).error().message, u"www.example.org");
    }

    void replicasGetASharedVolume()
    {
        Castle castle = withWiki();
        castle.apps[u"wiki"_s].replicas = 2;
        const Link link = linkBetween(castle, kWiki, kLonghorn).value();
        QCOMPARE(errorsOf(changed(castle, addLink(castle, link).value().change)), QStringList());
    }

    void pastesIntoAnotherCastleWithWhatTheItemsNeed()
    {
        Castle source = withWiki();
        source.apps[u"wiki"_s].host = u"wiki.example.org"_s;
        source.apps[u"wiki"_s].volumes[u"data"_s] = {Mebibytes {512}, u"/data"_s};
        const QByteArray yaml
            = copyItems(source, {kWiki, u"groups.worker.machines.worker-2"_s}).value();
        QVERIFY(yaml.startsWith("apps:\n  wiki:\n"));

        const Castle empty = CastleDocument::fromText(newCastleText(u"other"_s)).castle().value();
        const Castle target = changed(empty, addSmallCluster(empty).value());
        const Additions pasted = pasteItems(target, yaml).value();
        QCOMPARE(pasted.paths, (QStringList {u"groups.worker2"_s, kWiki}));
        const Castle after = changed(target, pasted.change);
        QVERIFY(after.apps == source.apps);
        QCOMPARE(after.groups.last().count, 1);
        QCOMPARE(errorsOf(after), QStringList());
    }

    void pastesBesideTheOriginals()
    {
        const Castle castle = withWiki();
        const Castle after = changed(castle, pasteItems(castle, castleText(castle)).value().change);
        QCOMPARE(after.apps.keys(), (QStringList {u"wiki"_s, u"wiki2"_s}));
        QCOMPARE(after.groups.last().addresses.keys(), QStringList {u"lan2"_s});
        QCOMPARE(after.groups.size(), 3);
    }

    void refusesOtherText_data()
    {
        QTest::addColumn<QByteArray>("text");
        for (const char *text : {"",
                 "hello",
                 "[",
                 "apps: 3",
                 "apps: {a: {imagee: b}}",
                 "components: {longhorn: {}}",
                 "apps: {a: {image: 'a:1', env: {password: hunter2}}}"}) {
            QTest::addRow("'%s'", text) << QByteArray(text);
        }
    }

    void refusesOtherText()
    {
        QFETCH(const QByteArray, text);
        const auto pasted = pasteItems(withWiki(), text);
        QVERIFY(!pasted && !pasted.error().message.contains(u"hunter2"));
    }

    void aRenamedMachineKeepsItsIdentity()
    {
        const Castle castle = withWiki();
        const QString path = u"groups.worker.machines.worker-3"_s;
        const Machine renamed
            = machinesOf(changed(castle, renameItem(castle, path, u"oak"_s).value().change)).last();
        QCOMPARE(renamed.name, u"oak"_s);
        QVERIFY(renamed.id == machinesOf(castle).last().id);
        QVERIFY(!renameItem(castle, path, u"worker-1"_s));
    }
};

QTEST_GUILESS_MAIN(TestLinks)

} // namespace tst_links

#include "tst_links.moc"
