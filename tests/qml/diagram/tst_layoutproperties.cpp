// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
//
// The layout of random castles. To repeat one, name its row: staysTidy:SEED.

#include "model/castle/machine.h"
#include "model/providers/porting.h"
#include "qml/diagram/scenebuilder.h"
#include "tests/qml/diagram/scenefaults.h"
#include "tests/support/castlebuilder.h"

#include <QRandomGenerator>
#include <QTest>

namespace tst_layoutproperties {

using namespace castello;
using namespace castello::test;
using namespace Qt::StringLiterals;

namespace {

class RandomCastle
{
public:
    explicit RandomCastle(quint32 seed)
        : m_random(seed)
    { }

    int between(int least, int most) { return m_random.bounded(least, most + 1); }

    Castle castle()
    {
        CastleBuilder builder;
        builder.allComponents().extras();
        Castle castle = between(0, 4) == 0 ? builder.withCloud().castle() : builder.castle();
        const int networks = between(1, 4);
        for (int i = 1; i < networks; ++i) {
            castle.networks[name(i)] = castle.networks[u"lan"_s];
        }
        addGroups(castle);
        Components &has = castle.components;
        dropSome(has.longhorn,
            has.metallb,
            has.traefik,
            has.certManager,
            has.metricsServer,
            has.alerts,
            has.monitoring,
            has.gatewayApi,
            castle.gitops.infrastructure);
        has.backups = has.longhorn && between(0, 1) == 1
            ? std::optional(Backups {u"s3://%1@eu/"_s.arg(name(0))})
            : std::nullopt;
        for (int i = between(0, 25); i > 0; --i) {
            App &app = castle.apps[name(i)];
            app.host = between(0, 2) > 0 ? name(i) + u".example.org"_s : QString();
            for (int volume = between(-2, 3); volume > 0; --volume) {
                app.volumes[name(volume)]
                    = {Mebibytes::fromGibibytes(between(1, 500)), u'/' + name(volume)};
            }
        }
        return castle;
    }

    /// Cards, hosts and networks in random places, with notes and a frame among them.
    CanvasLayout layout(const Scene &scene)
    {
        const QRect area = scene.bounds().toRect();
        const auto anywhere = [&] {
            return QPoint(between(area.left() - 300, area.right()),
                between(area.top() - 300, area.bottom() / 2));
        };
        CanvasLayout layout;
        for (int i = between(1, 8); i > 0; --i) {
            const CanvasItem &item = scene.items.at(between(0, int(scene.items.size()) - 1));
            layout.positions[item.key] = anywhere();
        }
        for (int i = between(0, 3); i > 0; --i) {
            const QString path = u"notes.%1"_s.arg(i);
            layout.notes[path] = {name(i) + u' ' + name(i), i == 3 ? QSizeF(300, 200) : QSizeF()};
            layout.positions[path] = anywhere();
        }
        return layout;
    }

private:
    QString name(int number)
    {
        QString text;
        for (int length = between(0, 5) == 0 ? between(30, 58) : between(1, 10); length > 0;
            --length) {
            text += QChar(u'a' + between(0, 25));
        }
        return text + QString::number(number);
    }

    void dropSome(auto &...components)
    {
        ((between(0, 3) == 0 ? components.reset() : void()), ...);
    }

    void addGroups(Castle &castle)
    {
        QList<HostRef> hosts;
        for (int i = between(1, 8); i > 0; --i) {
            hosts.append({u"home"_s, name(i)});
        }
        const Group worker = castle.groups.takeLast();
        castle.groups += QList<Group>(between(0, 4), worker);
        int left = between(1, 60);
        for (Group &group : castle.groups) {
            group.id = group.key = name(int(&group - castle.groups.data()));
            group.count = std::min(left, between(1, group.role == MachineRole::Worker ? 24 : 5));
            left -= group.count;
            group.hosts = between(0, 1) == 0 ? hosts : hosts.mid(between(0, int(hosts.size()) - 1));
            for (const QString &network : castle.networks.keys()) {
                if (between(0, 2) > 0) {
                    group.addresses[network] = worker.addresses.first();
                }
            }
            group.addresses[u"lan"_s] = worker.addresses.first();
        }
    }

    QRandomGenerator m_random;
};

/// From the model alone.
QStringList expectedLines(const Castle &castle)
{
    const Components &has = castle.components;
    const QString traefik = u"components.traefik"_s;
    const QString longhorn = u"components.longhorn"_s;
    const QString flux = u"versions.flux"_s;
    QStringList lines;
    const auto add = [&lines](bool exists, const QString &from, const QString &to) {
        if (exists) {
            lines.append(from + u" > "_s + to);
        }
    };
    add(has.traefik.has_value(),
        u"outside.visitors"_s,
        has.metallb ? u"components.metallb"_s : traefik);
    add(has.traefik && has.metallb, u"components.metallb"_s, traefik);
    add(has.traefik && has.gatewayApi, traefik, u"components.gatewayApi"_s);
    add(has.traefik && has.certManager, u"components.certManager"_s, traefik);
    add(has.certManager.has_value(), u"components.certManager"_s, u"outside.letsEncrypt"_s);
    add(true, u"gitops.workloads"_s, flux);
    add(has.alerts.has_value(), flux, u"components.alerts"_s);
    add(has.backups.has_value(), longhorn, u"components.backups"_s);
    add(has.monitoring.has_value(), flux, u"components.monitoring"_s);
    add(has.monitoring && has.longhorn, u"components.monitoring"_s, longhorn);
    add(has.monitoring && has.traefik && !has.monitoring->host.isEmpty(),
        traefik,
        u"components.monitoring"_s);
    for (const QString &chart : castle.charts.keys()) {
        add(true, flux, chartPath(chart));
    }
    for (const auto &[name, app] : castle.apps.asKeyValueRange()) {
        add(true, flux, appPath(name));
        add(has.traefik && !app.host.isEmpty(), traefik, appPath(name));
        for (qsizetype i = 0; i < app.volumes.size(); ++i) {
            add(has.longhorn.has_value(), appPath(name), longhorn);
        }
    }
    for (const Machine &machine : machinesOf(castle)) {
        for (const MachineInterface &card : machine.interfaces) {
            add(true, machinePath(machine), networkPath(card.network));
        }
    }
    lines.sort();
    return lines;
}

} // namespace

class TestLayoutProperties : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void staysTidy_data()
    {
        QTest::addColumn<quint32>("seed");
        for (quint32 seed = 1; seed <= 1000; ++seed) {
            QTest::addRow("%u", seed) << seed;
        }
    }

    void staysTidy()
    {
        QFETCH(const quint32, seed);
        RandomCastle random(seed);
        const Castle castle = random.castle();
        LiveState live;
        live.setCloud(cloudsOf(castle).value(random.between(0, 1)));
        const Scene automatic = buildScene({castle, {}, live, {}});
        QCOMPARE(firstFault(automatic), QString());
        for (const SceneLine &line : automatic.lines) {
            QVERIFY2(line.path.section(u'.', -1) != u"host" || !line.labelArea.isNull(),
                qPrintable(line.path));
        }
        if (live.cloud().isEmpty()) {
            QCOMPARE(linesOf(automatic), expectedLines(castle));
        }

        const Scene arranged = buildScene({castle, random.layout(automatic), live, {}});
        QCOMPARE(firstFault(arranged), QString());
        QCOMPARE(linesOf(arranged), linesOf(automatic));
    }
};

QTEST_GUILESS_MAIN(TestLayoutProperties)

} // namespace tst_layoutproperties

#include "tst_layoutproperties.moc"
