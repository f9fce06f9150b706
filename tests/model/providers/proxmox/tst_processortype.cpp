// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/providers/proxmox/processortype.h"

#include <QTest>

namespace tst_processortype {

using namespace castello;
using namespace Qt::StringLiterals;

class TestProcessorType : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void hasOneWriting_data();
    void hasOneWriting();
    void leavesFlagsToWhoSetThem();
};

void TestProcessorType::hasOneWriting_data()
{
    QTest::addColumn<QString>("written");
    QTest::addColumn<QString>("canonical");
    const auto row = [](const char *name, const char *written, const char *canonical) {
        QTest::newRow(name) << QString::fromLatin1(written) << QString::fromLatin1(canonical);
    };
    row("none", "", "");
    row("a type", "host", "host");
    row("with its key", "cputype=host", "host");
    row("with a flag", "host,flags=+aes", "host,flags=+aes");
    row("flags in any order", "host,flags=+pcid;+aes;+pcid", "host,flags=+aes;+pcid");
    row("the type last", "flags=+aes,cputype=host", "host,flags=+aes");
    row("no flags after all", "host,flags=", "host");
    row("blanks", "host, flags=+aes", "host,flags=+aes");
    row("more than flags",
        "x86-64-v3,phys-bits=host,flags=-pcid,hidden=1",
        "x86-64-v3,flags=-pcid,hidden=1,phys-bits=host");
}

void TestProcessorType::hasOneWriting()
{
    QFETCH(QString, written);
    QTEST(canonicalProcessor(written), "canonical");
}

void TestProcessorType::leavesFlagsToWhoSetThem()
{
    using namespace Qt::StringLiterals;
    QVERIFY(isProcessorAsked(u"host,hidden=1,flags=+pcid"_s, u"host"_s));
    QVERIFY(isProcessorAsked(u"cputype=host,flags=+aes"_s, u"host,flags=+aes"_s));
    QVERIFY(!isProcessorAsked(u"host"_s, u"host,flags=+aes"_s));
    QVERIFY(!isProcessorAsked(u"kvm64,flags=+aes"_s, u"host"_s));
}

QTEST_GUILESS_MAIN(TestProcessorType)

} // namespace tst_processortype

#include "tst_processortype.moc"
