// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/generate/flux/manifestfolder.h"

#include <QTest>

namespace tst_manifestfolder {

using namespace castello;
using namespace Qt::StringLiterals;

/// Folders of a repository as Flux reads them.
class TestManifestFolder : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void reads_data();
    void reads();
};

namespace {

using Files = QMap<QString, QByteArray>;

/// A manifest of one object that has its name only.
QByteArray named(const char *name)
{
    return QByteArray("metadata: {name: ") + name + "}\n";
}

} // namespace

void TestManifestFolder::reads_data()
{
    QTest::addColumn<Files>("files");
    QTest::addColumn<QString>("folder");
    QTest::addColumn<QString>("expected"); // names, or what the error says
    const QByteArray both = named("a") + "---\n" + named("b");
    QTest::newRow("every file") << Files {{u"apps/a.yaml"_s, both},
        {u"apps/b/c.yml"_s, named("c")},
        {u"apps/.hidden.yaml"_s, named("d")},
        {u"apps/README.md"_s, "# Ours\n"},
        {u"appstore/e.yaml"_s, named("e")}}
                                << u"apps"_s << u"a b c"_s;
    const Files listed {{u"apps/kustomization.yml"_s, "resources: [b.yaml, ../base]\n"},
        {u"apps/a.yaml"_s, named("a")},
        {u"apps/b.yaml"_s, named("b")},
        {u"base/Kustomization"_s, "resources: [c.yaml]\n"},
        {u"base/c.yaml"_s, named("c")}};
    QTest::newRow("what is listed") << listed << u"./apps/"_s << u"b c"_s;
    QTest::newRow("the repository itself")
        << Files {{u"a.yaml"_s, named("a")}, {u".github/workflow.yaml"_s, named("b")}} << u"./"_s
        << u"a"_s;
    QTest::newRow("itself") << Files {{u"a/kustomization.yaml"_s, "resources: [.]\n"}} << u"a"_s
                            << u"a: leads back to itself"_s;
    QTest::newRow("each other") << Files {{u"a/kustomization.yaml"_s, "resources: [../b]\n"},
        {u"b/kustomization.yaml"_s, "resources: [../a]\n"}}
                                << u"a"_s << u"a: leads back to itself"_s;
    QTest::newRow("patches") << Files {{u"a/kustomization.yaml"_s, "patches: []\n"}} << u"a"_s
                             << u"a/kustomization.yaml: \"patches\" is not known here"_s;
    QTest::newRow("nothing") << Files {{u"ab/a.yaml"_s, named("a")}} << u"a"_s
                             << u"kustomization path not found: a"_s;
    QTest::newRow("encrypted") << Files {{u"a/a.yaml"_s, "sops: {}\n"}} << u"a"_s
                               << u"a/a.yaml: no key"_s;
}

void TestManifestFolder::reads()
{
    QFETCH(const Files, files);
    QFETCH(const QString, folder);
    const auto objects = objectsOfFolder(
        files, folder, [](const QByteArray &) -> std::expected<YamlValue, QString> {
            return std::unexpected(u"no key"_s);
        });
    QStringList names;
    for (const QJsonObject &object : objects.value_or(QList<QJsonObject>())) {
        names.append(object["metadata"_L1]["name"_L1].toString());
    }
    QTEST(objects ? names.join(u' ') : objects.error(), "expected");
}

QTEST_GUILESS_MAIN(TestManifestFolder)

} // namespace tst_manifestfolder

#include "tst_manifestfolder.moc"
