// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/providers/aws/api/permissions.h"
#include "tests/backends/providers/aws/api/awslife.h"
#include "tests/conformance/moto/motoserver.h"
#include "tests/support/says.h"

#include <QTest>

namespace tst_moto {

using namespace castello;
using namespace castello::aws;
using namespace castello::test;
using namespace Qt::StringLiterals;

/// Our client against moto, which checks its signatures and rights.
class TestMoto : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void initTestCase()
    {
        if (MotoServer::program().isEmpty()) {
            QSKIP("needs moto_server on the PATH: pip install 'moto[server]'");
        }
        const auto started = m_moto.start();
        QVERIFY2(started, started ? "" : qPrintable(started.error().toString()));
        // This test also makes calls that no deploy makes. moto names a permission after the
        // service in the signature.
        const QStringList others
            = u"ec2:Describe* ec2:GetConsoleOutput ec2:ModifyVpcAttribute tagging:GetResources "
              "elasticloadbalancing:DeleteListener elasticloadbalancing:DeregisterTargets "
              "elasticloadbalancing:DescribeLoadBalancerAttributes"_s.split(u' ');
        m_builder = m_moto.addUser(u"builder"_s, neededPermissions() + others);
        m_onlooker = m_moto.addUser(u"onlooker"_s, {u"ec2:Describe*"_s});
        m_moto.checkRights();
    }

    void aWrongSignatureIsRefused()
    {
        const AccessKeys wrong {m_builder.id, Secret("wrong")};
        const AccessKeys nobodys {"AKIAFALSEEXAMPLE0000", m_builder.secret};
        for (const AccessKeys &keys : {wrong, nobodys}) {
            const auto ofEc2 = await(vpcs(m_moto.client(keys), {}, {}));
            const auto ofElb = await(balancers(m_moto.client(keys), {}));
            QVERIFY(!ofEc2 && !ofElb);
            QCOMPARE(causeOf(ofEc2.error()), Cause::BadKeys);
            QCOMPARE(causeOf(ofElb.error()), Cause::BadKeys);
        }
    }

    void aMissingRightIsNamed()
    {
        const Client client = m_moto.client(m_onlooker);
        QVERIFY(await(vpcs(client, {}, {})));
        const auto refused = await(createGateway(client, {}, {}));
        QCOMPARE(codeOf(refused), ErrorCode::PermissionDenied);
        CASTELLO_SAYS(refused.error().message, u"ec2:CreateInternetGateway");
        CASTELLO_SAYS(refused.error().detail, u"request id");
    }

    void aNetworkAndItsMachinesLiveTheirLife()
    {
        const Client client = m_moto.client(m_builder);
        const Tags foreign {{u"castello:castle"_s, u"another"_s}, {u"Name"_s, u"Schloß <&> +"_s}};
        const auto strangers = await(createVpc(client, *Cidr::parse(u"10.0.0.0/16"), foreign, {}));
        QVERIFY2(strangers, strangers ? "" : qPrintable(strangers.error().toString()));

        AwsLife life(client,
            std::make_shared<SystemClock>(20),
            MotoServer::kImageOwner,
            MotoServer::kImageName);
        for (const auto stage : AwsLife::kStages) {
            const auto lived = await((life.*stage)());
            QVERIFY2(lived, lived ? "" : qPrintable(lived.error().toString()));
        }
        QCOMPARE(await(vpcsById(client, {strangers->id}, {})).value().at(0).tags, foreign);
    }

private:
    MotoServer m_moto;
    AccessKeys m_builder;
    AccessKeys m_onlooker;
};

QTEST_GUILESS_MAIN(TestMoto)

} // namespace tst_moto

#include "tst_moto.moc"
