// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0

#include "model/document/castledocument.h"
#include "qml/diagram/diagramexport.h"
#include "qml/diagram/layout/metrics.h"
#include "qml/diagram/scenebuilder.h"
#include "tests/qml/diagram/scenefaults.h"
#include "tests/support/files.h"
#include "tests/support/places.h"

#include <QBuffer>
#include <QImageReader>
#include <QRegularExpression>
#include <QTemporaryDir>
#include <QTest>
#include <QXmlStreamReader>

namespace tst_diagramexport {

using namespace castello;
using namespace castello::test;
using namespace Qt::StringLiterals;

namespace {

CastleDocument exampleDocument(const QString &name)
{
    return CastleDocument::open(sourcePath(u"resources/samples/%1.castle.yaml"_s.arg(name)))
        .value();
}

Diagram homeLab()
{
    return {*exampleDocument(u"homelab"_s).castle()};
}

/// Empty if it is not well-formed.
QStringList textsOf(const QByteArray &svg)
{
    QXmlStreamReader reader(svg);
    QStringList texts;
    while (!reader.atEnd()) {
        if (reader.readNext() == QXmlStreamReader::StartElement && reader.name() == u"text") {
            texts.append(reader.readElementText());
        }
    }
    return reader.hasError() ? QStringList() : texts;
}

} // namespace

class TestDiagramExport : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void aNarrowHostHasRoomForItsDetailAndItsBars()
    {
        const Scene scene = buildScene({homeLab().castle, {}, LiveState(), {}});
        const CanvasItem *host = scene.find(u"providers.home.hosts.pve3"_s);
        QCOMPARE_GE(host->area.width(),
            kTextInset + textWidth(host->detail, kDetailText) + kMeterWidth + kMarkRoom);
    }

    void examplesAreValidAndTidy_data()
    {
        QTest::addColumn<QString>("name");
        for (const char *name : {"single", "blog", "homelab", "hybrid"}) {
            QTest::newRow(name) << QString::fromLatin1(name);
        }
    }

    void examplesAreValidAndTidy()
    {
        QFETCH(const QString, name);
        const CastleDocument document = exampleDocument(name);
        for (const Diagnostic &finding : document.diagnostics()) {
            QVERIFY2(finding.severity == Severity::Hint, qPrintable(finding.summary));
        }
        const Scene scene = buildScene({*document.castle(), {}, LiveState(), {}});
        QCOMPARE(firstFault(scene), QString());
        for (const SceneLine &line : scene.lines) {
            QVERIFY2(line.label.isEmpty() || !line.labelArea.isNull(), qPrintable(line.label));
        }
    }

    void theReadmeShowsTheCurrentDiagram()
    {
        // Its plural forms come from the translation, which this program does not load.
        static const QRegularExpression countedTexts(uR"([0-9] (pod|replica|host|day))"_s);
        QStringList published = textsOf(contentOf(sourcePath(u"docs/images/homelab.svg"_s)));
        QStringList current = textsOf(diagramSvg(homeLab()));
        for (QStringList *texts : {&published, &current}) {
            texts->removeIf([](const QString &it) { return it.contains(countedTexts); });
        }
        QCOMPARE(published, current);
    }

    void textStaysText()
    {
        Diagram diagram = homeLab();
        diagram.layout.notes[u"notes.1"_s] = {u"<b>&\"\x01"_s};
        diagram.castle.groups[0].hosts[0].host = u"</text><script>"_s;
        const QStringList texts = textsOf(diagramSvg(diagram));
        for (const QString &text : {u"<b>&\"\uFFFD"_s,
                 u"</text><script>"_s,
                 u"worker-5"_s,
                 u"blog.example.org"_s,
                 u"VLAN 20 · 10.20.0.0/24"_s}) {
            QVERIFY2(texts.contains(text), qPrintable(text));
        }
    }

    void aViewerDrawsTheSvgLikeThePng()
    {
        QByteArray svg = diagramSvg(homeLab());
        QBuffer buffer(&svg);
        const QImage viewed = QImageReader(&buffer, "svg").read();
        const QImage painted = diagramImage(homeLab(), 1);
        QCOMPARE(viewed.size(), painted.size());
        int different = 0;
        for (int y = 0; y < viewed.height(); ++y) {
            for (int x = 0; x < viewed.width(); ++x) {
                different += std::abs(qGray(viewed.pixel(x, y)) - qGray(painted.pixel(x, y))) > 100
                    ? 1
                    : 0;
            }
        }
        QCOMPARE_LT(different, viewed.width() * viewed.height() / 40); // the letters differ
    }

    void hidesAddressesAndNames_data()
    {
        QTest::addColumn<QString>("example");
        QTest::addColumn<QString>("cloud");
        QTest::newRow("Proxmox") << u"homelab"_s << QString();
        QTest::newRow("AWS") << u"hybrid"_s << u"cloud"_s;
    }

    void hidesAddressesAndNames()
    {
        QFETCH(const QString, example);
        QFETCH(const QString, cloud);
        static const QRegularExpression privateText(
            uR"(192\.168|10\.20|example\.org|pve\d|nas\.lan|-infra|-backups|oak)"_s);
        Diagram diagram {.castle = *exampleDocument(example).castle(), .cloud = cloud};
        diagram.castle.groups[1].overrides[1].hostname = u"oak"_s;
        QVERIFY(QString::fromUtf8(diagramSvg(diagram)).contains(privateText));
        diagram.hidesAddresses = true;
        QCOMPARE(privateText.match(QString::fromUtf8(diagramSvg(diagram))).captured(), QString());
    }

    void hiddenLinesAreLeftOut()
    {
        Diagram diagram = homeLab();
        diagram.flows.setFlag(CanvasLook::Flow::Traffic, false);
        const QStringList texts = textsOf(diagramSvg(diagram));
        QVERIFY(!texts.contains(u"blog.example.org"_s) && texts.contains(u"/storage"_s));
    }

    void writesEachFormatOrSaysWhyNot()
    {
        const QTemporaryDir folder;
        for (const auto &[name, start] :
            {std::pair("a.svg", "<svg"), {"a.PNG", "\x89PNG"}, {"a.pdf", "%PDF"}}) {
            const QString file = folder.filePath(QString::fromLatin1(name));
            QVERIFY(writeDiagram(homeLab(), file));
            QVERIFY(contentOf(file).startsWith(start));
        }
        QCOMPARE(writeDiagram(homeLab(), folder.filePath(u"a.jpg"_s)).error().code,
            ErrorCode::InvalidInput);
        QCOMPARE(writeDiagram(homeLab(), folder.filePath(u"no/a.svg"_s)).error().code,
            ErrorCode::PermissionDenied);
    }
};

QTEST_MAIN(TestDiagramExport)

} // namespace tst_diagramexport

#include "tst_diagramexport.moc"
