// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/document/castledocument.h"
#include "model/edit/newcastle.h"
#include "model/edit/operators.h"
#include "model/providers/proxmox/newprovider.h"
#include "model/providers/proxmox/proxmoxkind.h"
#include "tests/support/sample.h"

#include <QTest>

namespace tst_newprovider {

using namespace castello;
using namespace Qt::StringLiterals;

namespace {

ProxmoxSettings found()
{
    ProxmoxSettings provider;
    provider.url = u"https://10.0.0.5:8006"_s;
    provider.authority = QString::fromLatin1(QByteArray("\x30\x82", 2).append(200, 'x').toBase64());
    provider.credentials = u"proxmox"_s;
    provider.pool = u"lab"_s;
    provider.diskStorage = u"tank"_s;
    provider.imageStorage = u"local"_s;
    provider.bridges = {{u"lan"_s, u"vmbr7"_s}};
    provider.hosts = {u"pve1"_s, u"pve2"_s};
    return provider;
}

} // namespace

class TestImporting : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void intoAnEmptyCastle();
    void overTheOneOfThatName();
    void hostsThatAreInUseStay();
    void theSameAgainChangesNothing();
    void refuses_data();
    void refuses();
    void namesCredentials();
};

void TestImporting::intoAnEmptyCastle()
{
    CastleDocument document = CastleDocument::fromText(newCastleText(u"mine"_s));
    QCOMPARE(usualProviderName(*document.castle()), u"home"_s);
    const auto addition = importProvider(*document.castle(), u"home"_s, found());
    QVERIFY(addition);
    QCOMPARE(addition->path, u"providers.home"_s);
    QVERIFY(addition->change.name.contains("home"_L1));
    QVERIFY(document.change(addition->change));
    QCOMPARE(
        document.castle()->providers, (QMap<QString, ProviderSettings> {{u"home"_s, found()}}));
    QVERIFY(document.text().contains("  home:\n    type: proxmox\n"));
    for (const Diagnostic &finding : document.diagnostics()) {
        QVERIFY2(!finding.rule.startsWith("provider"_L1), qPrintable(finding.summary));
    }
}

void TestImporting::overTheOneOfThatName()
{
    CastleDocument document = CastleDocument::fromText(test::sampleCastleText());
    ProxmoxSettings provider = found();
    provider.hosts = {u"pve"_s};
    QVERIFY(document.change(importProvider(*document.castle(), u"home"_s, provider)->change));
    QCOMPARE(document.castle()->providers.value(u"home"_s), ProviderSettings(provider));
    QVERIFY(!hasErrors(document.diagnostics()));
}

void TestImporting::hostsThatAreInUseStay()
{
    CastleDocument document = CastleDocument::fromText(test::sampleCastleText());
    QVERIFY(document.change(importProvider(*document.castle(), u"home"_s, found())->change));
    QCOMPARE(proxmoxOf(document.castle()->providers.value(u"home"_s)).hosts,
        (QStringList {u"pve1"_s, u"pve2"_s, u"pve"_s}));
}

void TestImporting::theSameAgainChangesNothing()
{
    CastleDocument document = CastleDocument::fromText(newCastleText(u"mine"_s));
    QVERIFY(document.change(importProvider(*document.castle(), u"home"_s, found())->change));
    const auto again = importProvider(*document.castle(), u"home"_s, found());
    QVERIFY(again);
    QVERIFY(again->change.edits.isEmpty());
}

void TestImporting::refuses_data()
{
    QTest::addColumn<QString>("key");
    QTest::addColumn<ProxmoxSettings>("provider");
    QTest::newRow("a name with a slash") << u"a/b"_s << found();
    QTest::newRow("no name") << QString() << found();
    ProxmoxSettings provider = found();
    provider.hosts.clear();
    QTest::newRow("no host") << u"home"_s << provider;
    provider = found();
    provider.pool.clear();
    QTest::newRow("no pool") << u"home"_s << provider;
    provider = found();
    provider.imageStorage.clear();
    QTest::newRow("no image storage") << u"home"_s << provider;
}

void TestImporting::refuses()
{
    QFETCH(QString, key);
    QFETCH(ProxmoxSettings, provider);
    const CastleDocument document = CastleDocument::fromText(test::sampleCastleText());
    const auto refused = importProvider(*document.castle(), key, provider);
    QVERIFY(!refused);
    QCOMPARE(refused.error().code, ErrorCode::InvalidInput);
}

void TestImporting::namesCredentials()
{
    Castle castle;
    QCOMPARE(credentialsName(castle, u"home"_s), u"proxmox"_s);
    proxmoxOf(castle.providers[u"home"_s]).credentials = u"proxmox"_s;
    QCOMPARE(credentialsName(castle, u"home"_s), u"proxmox"_s);
    QCOMPARE(credentialsName(castle, u"office"_s), u"proxmox-office"_s);
    proxmoxOf(castle.providers[u"office"_s]).credentials = u"boss"_s;
    QCOMPARE(credentialsName(castle, u"office"_s), u"boss"_s);
}

QTEST_GUILESS_MAIN(TestImporting)

} // namespace tst_newprovider

#include "tst_newprovider.moc"
