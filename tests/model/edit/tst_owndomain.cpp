// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/edit/owndomain.h"

#include <QTest>

namespace tst_owndomain {

using namespace castello;
using namespace Qt::StringLiterals;

Castle withHost(const QString &host)
{
    Castle castle;
    castle.apps[u"blog"_s].host = host;
    return castle;
}

class TestOwnDomain : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void replacesOnlyAnExampleDomain_data()
    {
        QTest::addColumn<QString>("host");
        QTest::addColumn<QString>("domain");
        QTest::addColumn<QString>("expected");
        QTest::newRow("subdomain") << "blog.example.org" << "tazlab.net" << "blog.tazlab.net";
        QTest::newRow("apex") << "example.com" << "tazlab.net" << "tazlab.net";
        QTest::newRow("top level") << "a.b.example" << "tazlab.net" << "a.b.tazlab.net";
        QTest::newRow("twice") << "example.example.net" << "tazlab.net" << "example.tazlab.net";
        QTest::newRow("capitals") << "blog.Example.ORG" << "tazlab.net" << "blog.tazlab.net";
        QTest::newRow("as typed") << "a.example.org" << " Città.IT " << "a.xn--citt-3na.it";
        QTest::newRow("own name") << "myexample.org" << "tazlab.net" << "myexample.org";
        QTest::newRow("not published") << "" << "tazlab.net" << "";
    }
    void replacesOnlyAnExampleDomain()
    {
        QFETCH(const QString, host);
        QFETCH(const QString, domain);
        QTEST(withOwnDomain(withHost(host), domain).value().apps.first().host, "expected");
    }

    void findsTheHostsOfComponents()
    {
        Castle castle = withHost(u"www.example.org"_s);
        castle.components.monitoring = Monitoring {u"grafana.example.org"_s};
        castle.components.gatewayApi = GatewayApi {{u"api.example.com"_s, u"shop.mine.net"_s}};
        QCOMPARE(exampleHostsOf(castle).join(u' '),
            u"api.example.com grafana.example.org www.example.org"_s);
        const Castle moved = withOwnDomain(castle, u"tazlab.net"_s).value();
        QCOMPARE(exampleHostsOf(moved), QStringList());
        QCOMPARE(moved.components.gatewayApi->hosts.join(u' '), u"api.tazlab.net shop.mine.net"_s);
    }

    void refusesWhatIsNoDomainOfTheUser()
    {
        const QStringList texts
            = u"|lan|example.org|https://a.net|a.net/b|a b.net|10.0.0.1|me@a.net"_s.split(u'|');
        for (const QString &text : texts) {
            QVERIFY2(!withOwnDomain(withHost(u"a.example.org"_s), text), qPrintable(text));
        }
    }
};

QTEST_GUILESS_MAIN(TestOwnDomain)

} // namespace tst_owndomain

#include "tst_owndomain.moc"
