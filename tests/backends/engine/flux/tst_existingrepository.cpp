// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
//
// A deploy into a repository that already has Flux's usual layout.

#include "tests/backends/engine/castlestage.h"
#include "tests/backends/engine/told.h"
#include "tests/backends/git/person.h"
#include "tests/support/says.h"

#include <QTest>

namespace tst_existingrepository {

using namespace castello;
using namespace castello::test;
using namespace Qt::StringLiterals;

namespace {

QByteArray kustomization(const QByteArray &name, const QByteArray &path)
{
    return "apiVersion: kustomize.toolkit.fluxcd.io/v1\nkind: Kustomization\nmetadata: {name: "
        + name + ", namespace: flux-system}\nspec: {interval: 1h, path: ./" + path
        + ", prune: true, sourceRef: {kind: GitRepository, name: flux-system}}\n";
}

struct UsedRepository : CastleStage
{
    explicit UsedRepository(QMap<QString, QByteArray> more = {})
        : CastleStage(smallCastle())
    {
        castle.gitops = smallCastle().gitops;
        for (const QByteArray path : {"infrastructure/controllers", "apps/production"}) {
            const QString folder = QString::fromUtf8(path);
            more[folder + u"/kustomization.yaml"_s] = "resources: [ns.yaml]\n";
            more[folder + u"/ns.yaml"_s] = "{apiVersion: v1, kind: Namespace, metadata: {name: "
                + path.split('/').last() + "}}\n";
        }
        more[u"clusters/tazlab/infrastructure.yaml"_s]
            = kustomization("infra-controllers", "infrastructure/controllers");
        more[u"clusters/tazlab/apps.yaml"_s] = kustomization("apps", "apps/production");
        Person(open()->workloads->remote.url).change(more);
    }

    [[nodiscard]] bool hasNamespace(const QString &name)
    {
        return universe.guests.machine(400)->disk().cluster->objects.find(
                   {u"v1"_s, u"Namespace"_s, {}, name})
            != nullptr;
    }
};

} // namespace

class TestExistingRepository : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void installsTheComponentsBesideTheUsersOwn()
    {
        UsedRepository stage;
        QCOMPARE(deployFailure(stage), QString());
        QVERIFY(stage.hasNamespace(u"longhorn-system"_s));
        QVERIFY(stage.hasNamespace(u"controllers"_s));
        QVERIFY(stage.hasNamespace(u"production"_s));
        QCOMPARE(planOf(stage).steps, {});
    }

    void reportsComponentsThatFluxDoesNotApply()
    {
        UsedRepository stage({{u"clusters/tazlab/kustomization.yaml"_s,
            "resources: [flux-system, apps.yaml, infrastructure.yaml]\n"}});
        CASTELLO_SAYS(deployFailure(stage), u"Flux did not apply the Kustomization infra-longhorn");
        QVERIFY(!stage.hasNamespace(u"longhorn-system"_s));
        // Nothing is left to push now, and the castle is still incomplete.
        CASTELLO_SAYS(deployFailure(stage), u"Flux did not apply the Kustomization infra-longhorn");
    }
};

QTEST_GUILESS_MAIN(TestExistingRepository)

} // namespace tst_existingrepository

#include "tst_existingrepository.moc"
