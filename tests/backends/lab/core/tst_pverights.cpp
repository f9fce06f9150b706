// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/lab/core/access.h"

#include <QTest>

namespace tst_pverights {

using namespace castello;
using namespace castello::lab;
using namespace Qt::StringLiterals;

/// What somebody may do where, as rights are inherited.
class TestPveRights : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void init();
    void reachesBelow();
    void nearestCountsAlone();
    void doesNotReachBelow();
    void groupsCountBehindTheUser();
    void groupsCountBelowWhatEnds();
    void noAccessWins();
    void poolsEndAtTheirMembers();
    void tokensStayWithinTheirUser();
    void grantsAddUp();
    void expires();

private:
    [[nodiscard]] QStringList at(
        const QString &who, const QString &path, const QString &pool = {}) const
    {
        return m_access->at(Identity::parse(who), path, pool).keys();
    }

    std::unique_ptr<Access> m_access;
};

void TestPveRights::init()
{
    m_access = std::make_unique<Access>();
    m_access->users[u"alice@pve"_s] = {};
    m_access->roles.set(u"Look"_s, {u"VM.Audit"_s});
    m_access->roles.set(u"Start"_s, {u"VM.PowerMgmt"_s});
}

void TestPveRights::reachesBelow()
{
    m_access->acl[u"/vms"_s][u"alice@pve"_s][u"Look"_s] = true;
    QCOMPARE(at(u"alice@pve"_s, u"/vms/100"_s), QStringList {u"VM.Audit"_s});
    QVERIFY(at(u"alice@pve"_s, u"/"_s).isEmpty());
    QVERIFY(at(u"alice@pve"_s, u"/storage"_s).isEmpty());
}

void TestPveRights::nearestCountsAlone()
{
    m_access->acl[u"/"_s][u"alice@pve"_s][u"Look"_s] = true;
    m_access->acl[u"/vms/100"_s][u"alice@pve"_s][u"Start"_s] = true;
    QCOMPARE(at(u"alice@pve"_s, u"/vms/100"_s), QStringList {u"VM.PowerMgmt"_s});
    QCOMPARE(at(u"alice@pve"_s, u"/vms/101"_s), QStringList {u"VM.Audit"_s});
}

void TestPveRights::doesNotReachBelow()
{
    m_access->acl[u"/vms"_s][u"alice@pve"_s][u"Look"_s] = false;
    QCOMPARE(at(u"alice@pve"_s, u"/vms"_s), QStringList {u"VM.Audit"_s});
    QVERIFY(at(u"alice@pve"_s, u"/vms/100"_s).isEmpty());
}

void TestPveRights::groupsCountBehindTheUser()
{
    m_access->users[u"alice@pve"_s].groups = {u"ops"_s};
    m_access->acl[u"/vms"_s][u"@ops"_s][u"Start"_s] = true;
    QCOMPARE(at(u"alice@pve"_s, u"/vms"_s), QStringList {u"VM.PowerMgmt"_s});
    m_access->acl[u"/vms"_s][u"alice@pve"_s][u"Look"_s] = true;
    QCOMPARE(at(u"alice@pve"_s, u"/vms"_s), QStringList {u"VM.Audit"_s});
}

void TestPveRights::groupsCountBelowWhatEnds()
{
    m_access->users[u"alice@pve"_s].groups = {u"ops"_s};
    m_access->acl[u"/vms"_s][u"@ops"_s][u"Start"_s] = true;
    m_access->acl[u"/vms"_s][u"alice@pve"_s][u"Look"_s] = false;
    QCOMPARE(at(u"alice@pve"_s, u"/vms"_s), QStringList {u"VM.Audit"_s});
    QCOMPARE(at(u"alice@pve"_s, u"/vms/100"_s), QStringList {u"VM.PowerMgmt"_s});
}

void TestPveRights::noAccessWins()
{
    m_access->acl[u"/vms"_s][u"alice@pve"_s] = {{u"Look"_s, true}, {u"NoAccess"_s, true}};
    QVERIFY(at(u"alice@pve"_s, u"/vms/100"_s).isEmpty());
    m_access->acl[u"/pool/x"_s][u"alice@pve"_s][u"Look"_s] = true;
    QVERIFY(at(u"alice@pve"_s, u"/vms/100"_s, u"/pool/x"_s).isEmpty());
}

void TestPveRights::poolsEndAtTheirMembers()
{
    m_access->acl[u"/pool/x"_s][u"alice@pve"_s][u"Look"_s] = true;
    const auto rights = m_access->at({u"alice@pve"_s, {}}, u"/vms/100"_s, u"/pool/x"_s);
    QCOMPARE(rights, (Access::Privileges {{u"VM.Audit"_s, false}}));
}

void TestPveRights::tokensStayWithinTheirUser()
{
    m_access->addToken({u"alice@pve"_s, u"t"_s}, Secret("x"));
    m_access->acl[u"/vms"_s][u"alice@pve"_s][u"Look"_s] = true;
    QVERIFY(at(u"alice@pve!t"_s, u"/vms/100"_s).isEmpty());
    m_access->acl[u"/vms"_s][u"alice@pve!t"_s] = {{u"Look"_s, true}, {u"Start"_s, true}};
    QCOMPARE(at(u"alice@pve!t"_s, u"/vms/100"_s), QStringList {u"VM.Audit"_s});
    m_access->acl.clear();
    m_access->acl[u"/"_s][u"alice@pve"_s][u"Start"_s] = true;
    m_access->users[u"alice@pve"_s].tokens[u"t"_s].isSeparated = false;
    QCOMPARE(at(u"alice@pve!t"_s, u"/vms/100"_s), QStringList {u"VM.PowerMgmt"_s});
}

void TestPveRights::grantsAddUp()
{
    m_access->grant({u"alice@pve"_s, {}}, u"/vms"_s, {u"VM.Audit"_s});
    m_access->grant({u"alice@pve"_s, {}}, u"/vms"_s, {u"VM.PowerMgmt"_s});
    QCOMPARE(at(u"alice@pve"_s, u"/vms/1"_s), (QStringList {u"VM.Audit"_s, u"VM.PowerMgmt"_s}));
    m_access->withhold(u"/vms"_s, u"VM.Audit"_s);
    QCOMPARE(at(u"alice@pve"_s, u"/vms/1"_s), QStringList {u"VM.PowerMgmt"_s});
    m_access->forget(u"alice@pve"_s);
    QVERIFY(at(u"alice@pve"_s, u"/vms/1"_s).isEmpty());
}

void TestPveRights::expires()
{
    m_access->addToken({u"alice@pve"_s, u"t"_s}, Secret("x"));
    m_access->users[u"alice@pve"_s].tokens[u"t"_s].expire = 100;
    QVERIFY(m_access->authenticate(u"alice@pve!t=x"_s, 99).has_value());
    QVERIFY(!m_access->authenticate(u"alice@pve!t=x"_s, 100).has_value());
    QVERIFY(!m_access->authenticate(u"alice@pve!t=y"_s, 99).has_value());
    m_access->users[u"alice@pve"_s].isEnabled = false;
    QVERIFY(!m_access->authenticate(u"alice@pve!t=x"_s, 99).has_value());
    QVERIFY(!m_access->isActive(u"nobody@pve"_s, 0));
}

QTEST_GUILESS_MAIN(TestPveRights)

} // namespace tst_pverights

#include "tst_pverights.moc"
