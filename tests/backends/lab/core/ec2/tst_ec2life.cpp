// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/lab/core/ec2/traffic.h"
#include "tests/backends/lab/core/ec2/ec2bench.h"

#include <QRandomGenerator>
#include <QTest>

namespace tst_ec2life {

using namespace castello;
using namespace castello::aws;
using namespace castello::test;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

struct Guests : lab::ec2::InstanceListener
{
    void poweredOn(const lab::ec2::Instance &it) override
    {
        told[it.id] << u"on as "_s + it.type;
        userData = it.userData;
    }
    void poweredOff(const lab::ec2::Instance &it) override { told[it.id] << u"off"_s; }
    void terminated(const lab::ec2::Instance &it) override { told[it.id] << u"gone"_s; }
    [[nodiscard]] bool listensOn(const lab::ec2::Instance &, int) const override { return isUp; }

    QMap<QString, QStringList> told;
    QByteArray userData;
    bool isUp = true;
};

} // namespace

class TestEc2Life : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void leavesNothing_data()
    {
        QTest::addColumn<int>("inconsistency");
        QTest::addColumn<int>("longestPage");
        QTest::newRow("consistent at once") << 0 << 1000;
        QTest::newRow("as usual") << 8 << 1000;
        QTest::newRow("slow, and one thing a page") << 150 << 1;
    }

    void leavesNothing()
    {
        QFETCH(const int, inconsistency);
        QFETCH(const int, longestPage);
        Ec2Bench bench;
        bench.region.habits.inconsistency = std::chrono::seconds(inconsistency);
        bench.region.habits.longestPage = longestPage;
        QCOMPARE(bench.liveThrough(&AwsLife::removeNetwork), QString());
        bench.scheduler.advance(1h);
        QCOMPARE(bench.region.everything().keys(), QStringList());
    }

    /// What the client mends by itself: every other request at most, so that attempts suffice.
    void bearsABadWire()
    {
        for (quint32 seed = 0; seed < 20; ++seed) {
            Ec2Bench bench;
            QRandomGenerator chance(seed);
            int mishaps = 0;
            bool wasBad = false;
            bench.wire->fate = [&](const HttpRequest &request) {
                const bool mayBeLost = request.body->startsWith("Action=Describe")
                    || request.body->contains("&ClientToken=");
                wasBad = !wasBad && chance.bounded(2) == 0;
                mishaps += wasBad ? 1 : 0;
                const Fate loss = chance.bounded(2) == 0 ? Fate::AnswerLost : Fate::RequestLost;
                return wasBad ? (mayBeLost ? loss : Fate::NeverSent) : Fate::Answered;
            };
            QCOMPARE(bench.liveThrough(&AwsLife::removeNetwork), QString());
            QCOMPARE(bench.region.everything().size(), 2); // the terminated instances
            QVERIFY(mishaps > 20);
        }
    }

    void guestsHearOfTheirInstances()
    {
        Guests guests;
        Ec2Bench bench;
        bench.region.guests = &guests;
        QCOMPARE(bench.liveThrough(&AwsLife::removeNetwork), QString());
        QCOMPARE(guests.told.value(bench.life.machines.last().text).join(u", "),
            u"on as t3.small, off, on as t3.medium, off, gone"_s);
        QCOMPARE(Secret(guests.userData), bench.life.launch(1).userData);
    }

    void trafficTakesRoutesRulesAndHealth()
    {
        Guests guests;
        Ec2Bench bench;
        bench.region.guests = &guests;
        QCOMPARE(bench.liveThrough(&AwsLife::launchMachines), QString());
        const AwsLife &life = bench.life;
        const Instance first = bench.call(instancesById, life.machines)->first();
        const auto reaches = [&](const QString &from, const QString &host, int port) {
            return lab::ec2::reach(bench.region, *IpAddress::parse(from), host, port)
                == lab::ec2::Destination {first.id.text, port};
        };
        const QString person = u"198.51.100.7"_s;
        const QString direct = first.publicAddress->toString();
        QVERIFY(reaches(person, direct, 50000));
        QVERIFY(!reaches(u"203.0.113.1"_s, direct, 50000));
        QVERIFY(!reaches(person, direct, 6443));

        QVERIFY(!reaches(person, life.balancer.dnsName, 6443));
        QVERIFY(bench.call(allowIngress,
            life.balancerGroup,
            QList {IngressRule::tcp(6443, *Cidr::parse(u"0.0.0.0/0"))}));
        QVERIFY(reaches(person, life.balancer.dnsName, 6443));
        guests.isUp = false;
        QVERIFY(!reaches(person, life.balancer.dnsName, 6443));
        guests.isUp = true;
        QVERIFY(bench.call(
            revokeIngress, life.machineGroup, QList {IngressRule::tcp(6443, life.balancerGroup)}));
        QCOMPARE(bench.call(targetHealth, life.targetGroup)->first().state, TargetState::Unhealthy);

        bench.region.routeTables.first().gateways.clear();
        QVERIFY(!reaches(person, direct, 50000));
    }
};

QTEST_GUILESS_MAIN(TestEc2Life)

} // namespace tst_ec2life

#include "tst_ec2life.moc"
