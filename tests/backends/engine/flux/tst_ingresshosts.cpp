// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/flux/fluxstate.h"
#include "backends/engine/flux/ingresshosts.h"

#include <QTest>

namespace tst_ingresshosts {

using namespace castello;
using namespace Qt::StringLiterals;

namespace {

QByteArray ruleTo(const QByteArray &service,
    const QByteArray &port = "{number: 80}",
    const QByteArray &host = "shop.lan")
{
    return "{host: '" + host + "', http: {paths: [{path: /cart, backend: {service: {name: "
        + service + ", port: " + port + "}}}]}}";
}

QMap<QString, IngressHost> hostsOf(const QByteArray &metadata, const QByteArray &spec)
{
    const QByteArray ports = "spec: {ports: [{name: http, port: 80}]}}\n---\n";
    const auto sliceOf = [](const QByteArray &space,
                             const QByteArray &name,
                             const QByteArray &conditions) -> QByteArray {
        return "{metadata: {namespace: " + space + ", labels: {kubernetes.io/service-name: " + name
            + "}}, endpoints: [{conditions: " + conditions + "}]}\n---\n";
    };
    return ingressHosts(
        objectsIn("{metadata: {namespace: shop, " + metadata + "}, spec: {" + spec + "}}").value(),
        objectsIn("{metadata: {namespace: shop, name: well}, " + ports
            + "{metadata: {namespace: shop, name: ill}, " + ports
            + "{metadata: {namespace: shop, name: far}, spec: {type: ExternalName}}")
            .value(),
        objectsIn(sliceOf("shop", "well", "{}") + sliceOf("shop", "ill", "{ready: false}")
            + sliceOf("other", "ill", "{ready: true}"))
            .value());
}

} // namespace

class TestIngressHosts : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void tellsWhyAHostLeadsToNoPod_data()
    {
        QTest::addColumn<QByteArray>("rules");
        QTest::addColumn<QString>("fault");
        const QString unready = u"the Service shop/ill has no ready endpoint"_s;
        QTest::newRow("a port by its number") << ruleTo("well") << QString();
        QTest::newRow("a port by its name") << ruleTo("well", "{name: http}") << QString();
        QTest::newRow("an external name")
            << ruleTo("far")
            << u"the Service shop/far is of type ExternalName, which Traefik refuses without allowExternalNameServices"_s;
        QTest::newRow("no Service") << ruleTo("typo") << u"there is no Service shop/typo"_s;
        QTest::newRow("no such port") << ruleTo("well",
            "{number: 8080}") << u"the Service shop/well lacks the port that the Ingress names"_s;
        QTest::newRow("ready in another namespace only") << ruleTo("ill") << unready;
        QTest::newRow("between paths that work")
            << QByteArray(ruleTo("well") + ',' + ruleTo("ill") + ',' + ruleTo("well")) << unready;
    }

    void tellsWhyAHostLeadsToNoPod()
    {
        QFETCH(const QByteArray, rules);
        QFETCH(const QString, fault);
        const auto hosts = hostsOf("name: shop", "rules: [" + rules + "]");
        QCOMPARE(hosts.keys(), QStringList {u"shop.lan"_s});
        QCOMPARE(hosts.first().path, u"/cart"_s);
        QCOMPARE(hosts.first().fault, fault);
    }

    void leavesOutWhatIsNotAnApplicationOfTraefiks()
    {
        const QByteArray rules = "rules: [" + ruleTo("typo") + "]";
        QVERIFY(hostsOf("name: shop", "ingressClassName: nginx, " + rules).isEmpty());
        QVERIFY(hostsOf("annotations: {kubernetes.io/ingress.class: nginx}", rules).isEmpty());
        QVERIFY(hostsOf("labels: {acme.cert-manager.io/http01-solver: 'true'}", rules).isEmpty());
        QVERIFY(hostsOf("name: shop", "rules: [" + ruleTo("typo", "{}", "*.lan") + "]").isEmpty());
    }
};

QTEST_GUILESS_MAIN(TestIngressHosts)

} // namespace tst_ingresshosts

#include "tst_ingresshosts.moc"
