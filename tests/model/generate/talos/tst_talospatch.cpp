// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/generate/talos/talospatch.h"
#include "model/yaml/yamlemitter.h"
#include "model/yaml/yamlreader.h"
#include "tests/support/files.h"
#include "tests/support/shared.h"

#include <QDir>
#include <QTest>

namespace tst_talospatch {

using namespace castello;
using namespace Qt::StringLiterals;

class TestTalosPatch : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void equalsTalos_data();
    void equalsTalos();
    void changes_data();
    void changes();
    void tellsWhatItSets();
};

namespace {

QList<YamlValue> documentsOf(const QByteArray &text)
{
    return readYamlDocuments(text).value_or(QList<YamlValue>());
}

/// Talos writes its own order, members that say nothing, and URLs with a slash at their end.
YamlValue normalForm(const YamlValue &value)
{
    if (value.isSequence()) {
        YamlValue items = YamlValue::sequence();
        for (const YamlValue &item : value.items()) {
            items.append(normalForm(item));
        }
        return items;
    }
    if (!value.isMapping()) {
        const bool isUrl = value.text().startsWith(u"https://") && value.text().endsWith(u'/');
        return isUrl ? YamlValue(value.text().chopped(1)) : value;
    }
    QMap<QString, YamlValue> members;
    for (const YamlValue::Entry &entry : value.entries()) {
        const YamlValue member = normalForm(entry.value);
        const bool isNothing = member.isScalar()
            ? member.text().isEmpty()
            : member.items().isEmpty() && member.entries().isEmpty();
        if (!isNothing) {
            members.insert(entry.key, member);
        }
    }
    YamlValue mapping = YamlValue::mapping();
    for (const auto &[key, member] : members.asKeyValueRange()) {
        mapping.insert(key, member);
    }
    return mapping;
}

QByteArray textOf(const QList<YamlValue> &documents)
{
    QByteArray text;
    for (const YamlValue &document : documents) {
        text += "---\n" + emitYaml(normalForm(document));
    }
    return text;
}

} // namespace

void TestTalosPatch::equalsTalos_data()
{
    QTest::addColumn<QString>("base");
    QTest::addColumn<QStringList>("patches");
    QTest::addColumn<QString>("expected");
    for (const int number : {1, 3, 4, 5, 6}) { // the second one is a config laid over a patch
        const QString folder = u"strategic/%1/"_s.arg(number, 3, 10, QChar(u'0'));
        QTest::addRow("strategic %d", number)
            << folder + u"left.yaml"_s << QStringList {folder + u"right.yaml"_s}
            << folder + u"expected.yaml"_s;
    }
    const auto row = [](const QString &folder, const QStringList &patches, const QString &base) {
        QStringList paths;
        for (const QString &patch : patches) {
            paths.append(u"configpatcher/%1/%2.yaml"_s.arg(folder, patch));
        }
        QTest::newRow(qPrintable(folder)) << u"configpatcher/%1/%2.yaml"_s.arg(
            folder, base) << paths << u"configpatcher/%1/expected.yaml"_s.arg(folder);
    };
    row(u"auditpolicy"_s, {u"patch1"_s}, u"config"_s);
    row(u"multidoc"_s, {u"strategic1"_s, u"strategic2"_s, u"strategic3"_s}, u"config"_s);
    row(u"patchdelete"_s, {u"strategic1"_s}, u"config"_s);
    row(u"patchlink"_s, {u"patch"_s}, u"base"_s);
    row(u"patchmixed"_s, {u"patch"_s}, u"base"_s);
}

void TestTalosPatch::equalsTalos()
{
    CASTELLO_NEED_SHARED(folder, "talos/examples");
    QFETCH(QString, base);
    QFETCH(QStringList, patches);
    QFETCH(QString, expected);
    const auto read
        = [&folder](const QString &path) { return test::contentOf(folder + u'/' + path); };
    QList<YamlValue> documents = documentsOf(read(base));
    QVERIFY(!documents.isEmpty());
    for (const QString &patch : std::as_const(patches)) {
        documents = patchedDocuments(documents, documentsOf(read(patch)));
    }
    const QList<YamlValue> wanted = documentsOf(read(expected));
    QCOMPARE(documents.size(), wanted.size());
    for (qsizetype i = 0; i < wanted.size(); ++i) {
        QCOMPARE(textOf({documents.at(i)}).split('\n'), textOf({wanted.at(i)}).split('\n'));
    }
}

void TestTalosPatch::changes_data()
{
    QTest::addColumn<QByteArray>("base");
    QTest::addColumn<QByteArray>("patch");
    QTest::addColumn<QByteArray>("expected");
    const auto row = [](const char *name, QByteArray base, QByteArray patch, QByteArray expected) {
        QTest::newRow(name) << base << patch << expected;
    };
    row("a member of a mapping", "a: {b: 1, c: 2}", "a: {c: 3}", "a: {b: 1, c: 3}");
    row("a list gets longer", "a: [1]", "a: [2]", "a: [1, 2]");
    row("an empty text changes nothing", "a: b", "a: ''", "a: b");
    row("false is said", "a: true", "a: false", "a: false");
    row("subnets are replaced", "podSubnets: [a]", "podSubnets: [b]", "podSubnets: [b]");
    row("a text becomes zero", "a: '1'", "a: 0", "a: 0");
    row("the audit policy is replaced",
        "kind: KubeAuditPolicyConfig\nconfiguration: {rules: [1]}",
        "kind: KubeAuditPolicyConfig\nconfiguration: {rules: [2]}",
        "kind: KubeAuditPolicyConfig\nconfiguration: {rules: [2]}");
    row("a member is taken away", "a: 1\nb: 2", "a: {$patch: delete}", "b: 2");
    row("what is not there cannot be taken away", "b: 2", "a: {$patch: delete}", "b: 2");
    row("items are taken away by their members",
        "a: [{n: 1, m: 1}, {n: 2}]",
        "a: [{n: 1, $patch: delete}]",
        "a: [{n: 2}]");
    row("a document is added",
        "a: 1",
        "kind: K\nname: n\nb: 1",
        "a: 1\n---\nkind: K\nname: n\nb: 1");
    row("the document of its name is changed",
        "kind: K\nname: m\n---\nkind: K\nname: n",
        "kind: K\nname: n\nb: 1",
        "kind: K\nname: m\n---\nkind: K\nname: n\nb: 1");
}

void TestTalosPatch::changes()
{
    QFETCH(QByteArray, base);
    QFETCH(QByteArray, patch);
    QFETCH(QByteArray, expected);
    QCOMPARE(textOf(patchedDocuments(documentsOf(base), documentsOf(patch))),
        textOf(documentsOf(expected)));
}

void TestTalosPatch::tellsWhatItSets()
{
    QCOMPARE(
        patchedPaths(documentsOf("machine: {sysctls: {vm.max_map_count: '1'}, certSANs: [a, b]}\n"
                                 "cluster: {proxy: {$patch: delete}}\n"
                                 "---\napiVersion: v1alpha1\nkind: WatchdogTimerConfig\n"
                                 "device: /dev/watchdog0\n")),
        (QStringList {u"machine.sysctls.\"vm.max_map_count\""_s,
            u"machine.certSANs"_s,
            u"cluster.proxy"_s,
            u"WatchdogTimerConfig.device"_s}));
}

QTEST_GUILESS_MAIN(TestTalosPatch)

} // namespace tst_talospatch

#include "tst_talospatch.moc"
