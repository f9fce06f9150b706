// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/document/castledocument.h"
#include "model/generate/talos/machineconfig.h"
#include "model/import/importcastle.h"
#include "tests/support/castlebuilder.h"
#include "tests/support/fakesecrets.h"
#include "tests/support/files.h"
#include "tests/support/sample.h"
#include "tests/support/says.h"

#include <QTemporaryDir>
#include <QTest>

namespace tst_newdocuments {

using namespace castello;
using namespace castello::test;
using namespace Qt::StringLiterals;

/// What Talos's newer documents say in the place of old fields.
class TestNewDocuments : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void controlPlanesKeepTheirWorkloads()
    {
        Castle castle = CastleBuilder().castle();
        castle.versions = {u"v1.14.0"_s, u"v1.14"_s, u"v1.36.2"_s, {}, {}};
        for (const bool runsThem : {false, true}) {
            castle.cluster.workloadsOnControlPlanes = runsThem;
            QList<ForeignFile> files;
            for (const Machine &machine : machinesOf(castle)) {
                files.append({machine.name,
                    generateMachineConfig(
                        castle, machine, *TalosContract::find(u"v1.14"), fakeSecrets())
                        ->content});
            }
            QCOMPARE(CastleDocument::fromText(importCastle({.files = files}).value().text)
                         .castle()
                         ->cluster.workloadsOnControlPlanes,
                runsThem);
        }
    }

    void noOldCardSurvives()
    {
        const QByteArray text = importCastle(
            {.files = {{u"talconfig.yaml"_s,
                 "clusterName: a\nendpoint: https://10.1.1.9:6443\nnodes:\n"
                 "- hostname: a\n  ipAddress: 10.1.1.10\n  controlPlane: true\n  patches:\n"
                 "  - {kind: LinkAliasConfig, name: uplink, selector: {match: 'true'}}\n"
                 "  - {kind: LinkConfig, name: uplink, addresses: [{address: 10.1.1.10/24}]}\n"
                 "  - {kind: Layer2VIPConfig, name: 10.1.1.9, link: uplink}\n"}}})
                                    .value()
                                    .text;
        QVERIFY(!text.contains("uplink"));
        CASTELLO_SAYS(QString::fromUtf8(text), u"vip: 10.1.1.9");
        CASTELLO_SAYS(QString::fromUtf8(text), u"10.1.1.0/24");
    }

    void anOldFieldIsNamedByFileAndLine()
    {
        const QTemporaryDir folder;
        const auto told = [&folder](const QByteArray &patch) {
            QString all;
            if (writeFile(folder.filePath(u"p.yaml"_s), patch)) {
                const auto document = CastleDocument::fromText(
                    sampleCastleText().replace("cni: flannel", "patches: ['@p.yaml']"),
                    folder.filePath(u"a.castle.yaml"_s));
                for (const Diagnostic &finding : document.diagnostics()) {
                    all += finding.summary;
                }
            }
            return all;
        };
        const QByteArray old = "machine:\n  network:\n    hostname: a\n";
        QCOMPARE(told(old).count(u"p.yaml:3: Talos rejects the field machine.network.hostname "
                                 u"together with the document HostnameConfig"),
            1);
        QVERIFY(!told(old + "---\napiVersion: v1alpha1\nkind: HostnameConfig\n$patch: delete\n")
                .contains(u"rejects"));
    }
};

QTEST_GUILESS_MAIN(TestNewDocuments)

} // namespace tst_newdocuments

#include "tst_newdocuments.moc"
