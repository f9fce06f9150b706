// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/edit/castlewriter.h"
#include "model/edit/newcastle.h"
#include "model/generate/flux/generateflux.h"
#include "tests/backends/engine/hardware/smallcluster.h"
#include "tests/backends/git/person.h"
#include "tests/support/homelabs.h"

#include <QJsonDocument>
#include <QObject>
#include <QRegularExpression>
#include <QTest>

namespace tst_homelabs {

using namespace castello;
using namespace Qt::StringLiterals;
using namespace castello::test;

QList<GeneratedFile> outcomeOf(CastleStage &stage)
{
    QList<GeneratedFile> files = generateFlux(stage.castle).value();
    const ClusterPointer cluster = stage.plan(Plan::Purpose::Deploy)->value().cluster;
    for (const Machine &machine : std::as_const(cluster->machines)) {
        files.append(cluster->machineConfig(machine).value());
    }
    files.append({u"lab"_s, stage.state().join(u'\n').toUtf8()});
    files.append(
        {u"image"_s, stage.universe.guests.machine(401)->image().extensions.join(u' ').toUtf8()});
    return files;
}

class TestHomeLabs : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void deploysAsTheReporterWanted_data()
    {
        const YamlValue reports = homeLabReports();
        QTest::addColumn<YamlValue>("report");
        for (const YamlValue::Entry &report : reports.entries()) {
            QTest::newRow(qPrintable(report.key)) << report.value;
        }
    }

    void deploysAsTheReporterWanted()
    {
        QFETCH(const YamlValue, report);
        const CastleDocument document = homeLab(*report.find(u"set"));
        QVERIFY2(!hasErrors(document.diagnostics()),
            qPrintable(document.diagnostics().value(0).summary));
        QVERIFY(
            CastleDocument::fromText(castleText(*document.castle())).castle() == document.castle());
        CastleStage stage(*document.castle());
        stage.castle = *document.castle();
        QCOMPARE(deployCompletely(stage), QString());
        const QList<GeneratedFile> files = outcomeOf(stage);
        for (const QStringView expectation : {u"has", u"lacks"}) {
            const YamlValue *patterns = report.find(expectation);
            for (const YamlValue::Entry &pattern :
                patterns ? patterns->entries() : QList<YamlValue::Entry>()) {
                const auto file = std::ranges::find_if(files,
                    [&pattern](const GeneratedFile &it) { return it.path.endsWith(pattern.key); });
                QVERIFY2(file != files.end(), qPrintable(pattern.key));
                const QRegularExpression form(
                    pattern.value.text(), QRegularExpression::DotMatchesEverythingOption);
                QVERIFY2(QString::fromUtf8(file->content).contains(form) == (expectation == u"has"),
                    qPrintable(pattern.key + u": "_s + form.pattern()));
            }
        }
    }

    void chartLoginsReachGitOnlyEncrypted()
    {
        LivingStage stage(
            *homeLab(*homeLabReports().find(u"fluxcd/flux2 2915, charts behind a login", u"set"))
                .castle());
        QVERIFY(stage.wait(stage.keys->write(u"registry-charts"_s, Secret("anna:CAN:ARY"))));
        CASTELLO_SAYS(notesOf(planOf(stage)), u"“registry-charts” is written to Git");
        QCOMPARE(deployCompletely(stage), QString());
        const auto value = [&stage](const QString &chart, QStringView key) {
            const auto *secret
                = stage.cluster().objects.find({u"v1"_s, u"Secret"_s, chart, chart + u"-login"_s});
            return secret ? QByteArray::fromBase64((*secret)[u"data"][key].toString().toLatin1())
                          : QByteArray();
        };
        QCOMPARE(value(u"wiki"_s, u"password"), "CAN:ARY");
        QVERIFY(value(u"shop"_s, u".dockerconfigjson").contains("\"registry.shed.test\""));
        const QByteArray history
            = Person(stage.open()->workloads->remote.url).run({u"log"_s, u"--all"_s, u"-p"_s});
        QVERIFY(history.contains("password: ENC[")
            && !history.contains(QByteArray("CAN:ARY").toBase64()));

        stage.castle.charts[u"wiki"_s].repository = u"https://elsewhere.test"_s;
        CASTELLO_SAYS(deployFailure(stage), u"elsewhere.test");
    }

    void fluxGetsANewProxyWithoutWaitingForGit()
    {
        LivingStage stage(*homeLab({}).castle());
        stage.castle.cluster.proxy = u"http://proxy.shed.test:3128"_s;
        QCOMPARE(subjectsOf(planOf(stage), StepKind::InstallFlux).size(), 1);
        QCOMPARE(deployCompletely(stage), QString());
        const auto *controller = stage.cluster().objects.find(
            {u"apps/v1"_s, u"Deployment"_s, u"flux-system"_s, u"source-controller"_s});
        QVERIFY(QJsonDocument(*controller).toJson().contains("HTTPS_PROXY"));
    }
};

QTEST_GUILESS_MAIN(TestHomeLabs)

} // namespace tst_homelabs

#include "tst_homelabs.moc"
