// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/talos/configdifference.h"

#include <QTest>

namespace tst_configdifference {

using namespace castello;
using namespace Qt::StringLiterals;

class TestConfigDifference : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void reads_data();
    void reads();
};

void TestConfigDifference::reads_data()
{
    QTest::addColumn<QString>("details");
    QTest::addColumn<bool>("isNone");
    QTest::addColumn<QStringList>("keys");
    const QString head
        = u"Dry run summary:\nApplied configuration without a reboot (skipped in dry-run).\n"_s;
    QTest::newRow("the same") << head + u"Config diff:\n\nNo changes."_s << true << QStringList();
    QTest::newRow("keys, and no values")
        << head
            + u"Config diff:\n\n--- a\n+++ b\n@@ -3,4 +3,5 @@\n machine:\n     type: worker\n"
              "-    token: aaaaaa.bbbbbbbbbbbbbbbb\n+    token: cccccc.dddddddddddddddd\n"
              "+    sysctls:\n+        net.core.somaxconn: \"65535\"\n-        - 10.0.0.1\n"
              "+        - address: 10.0.0.2/24\n"_s
        << false << QStringList {u"token"_s, u"sysctls"_s, u"net.core.somaxconn"_s, u"address"_s};
    QTest::newRow("an item of a list")
        << head
            + u"Config diff:\n\n--- a\n+++ b\n@@ -30,6 +30,7 @@\n         dnsDomain: "
              u"cluster.local\n"
              "         podSubnets:\n             - 10.244.0.0/16\n+            - fd00:2::/56\n"
              "         serviceSubnets:\n-        - 10.96.0.0/12\n+        - 10.97.0.0/16\n"
              "@@ -80,3 +81,3 @@\n-            - one\n+            - two\n"_s
        << false << QStringList {u"podSubnets"_s, u"serviceSubnets"_s};
    QTest::newRow("an empty line before one that is the same")
        << head + u"Config diff:\n\n+\n machine:\n"_s << false << QStringList();
    QTest::newRow("in maintenance")
        << u"Applied configuration without a reboot"_s << false << QStringList();
    QTest::newRow("silence") << QString() << false << QStringList();
}

void TestConfigDifference::reads()
{
    QFETCH(QString, details);
    const ConfigDifference read = readConfigDifference(details);
    QTEST(read.isNone, "isNone");
    QTEST(read.keys, "keys");
}

QTEST_GUILESS_MAIN(TestConfigDifference)

} // namespace tst_configdifference

#include "tst_configdifference.moc"
