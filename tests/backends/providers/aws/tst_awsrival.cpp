// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
//
// Somebody makes and deletes things with the castle's names while it is deployed and destroyed, and
// answers get lost. CASTELLO_INTERLEAVINGS says how often, each with a seed of its own.
#include "backends/providers/aws/claimtags.h"
#include "tests/backends/providers/aws/awsstage.h"

#include <QTest>

namespace tst_awsrival {

using namespace castello;
using namespace castello::test;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

using namespace lab::ec2;

/// Acts between any two of our requests.
class Rival
{
public:
    Rival(Region &region, quint32 seed)
        : m_region(region)
        , m_random(seed)
        , m_calm(20 << m_random.bounded(6))

    { }

    QSet<QString> things; ///< ids, of those that it has now

    void act()
    {
        switch (m_random.bounded(m_calm)) {
        case 0:
            imitate(m_region.vpcs, u"vpc-"_s, Vpc {{}, parsed<Cidr>(u"192.168.1.0/24"_s)});
            break;
        case 1:
            imitate(m_region.gateways, u"igw-"_s, Gateway {});
            break;
        case 2:
            imitate(m_region.groups,
                u"sg-"_s,
                lab::ec2::Group {{}, u"vpc-theirs"_s, u"tazlab-cloud-machines"_s});
            break;
        case 3:
            imitate(m_region.volumes, u"vol-"_s, Volume {{}, {}, {}, Mebibytes::fromGibibytes(32)});
            break;
        case 4:
            imitate(m_region.instances, u"i-"_s, stoppedInstance());
            break;
        case 5:
            takeName(m_region.balancers, u"loadbalancer/net"_s, kName);
            break;
        case 6:
            takeName(m_region.targetGroups, u"targetgroup"_s, kName + "-6443"_L1);
            break;
        case 7:
        case 8:
        case 9:
        case 10:
        case 11:
        case 12:
        case 13:
        case 14:
            if (!things.isEmpty()) {
                QStringList ids = things.values();
                ids.sort();
                remove(ids.at(m_random.bounded(ids.size())));
            }
            break;
        default:
            break;
        }
    }

    void remove(const QString &id)
    {
        const auto removed = m_region.vpcs.remove(id) + m_region.gateways.remove(id)
            + m_region.groups.remove(id) + m_region.volumes.remove(id)
            + m_region.instances.remove(id) + m_region.balancers.remove(id)
            + m_region.targetGroups.remove(id);
        QCOMPARE(removed, 1);
        things.remove(id);
    }

private:
    static constexpr QLatin1StringView kName {"tazlab-cloud-0b5c1c7e"};

    /// Our names, and no id or that of another castle.
    Tags tags()
    {
        Tags tags {{u"Name"_s, u"tazlab-cloud"_s}};
        if (m_random.bounded(2) == 0 && !m_region.everything().isEmpty()) {
            const auto all = m_region.everything().values();
            tags = all.at(m_random.bounded(all.size()))->tags;
            tags[aws::kCastleTag] = u"0b5c1c7e-0000-4000-8000-000000000000"_s;
        }
        return tags;
    }

    static Instance stoppedInstance()
    {
        Instance instance;
        instance.type = u"t3.medium"_s;
        instance.zone = u"eu-central-1a"_s;
        instance.state = Instance::State::Stopped;
        return instance;
    }

    template <class T>
    void imitate(QMap<QString, T> &kind, const QString &prefix, T thing)
    {
        static_cast<Thing &>(thing) = m_region.newThing(prefix, tags());
        kind.insert(thing.id, thing);
        things.insert(thing.id);
    }

    /// With our settings, where it can know them: AWS then answers our Create… with this one.
    template <class T>
    void takeName(QMap<QString, T> &kind, const QString &resource, const QString &name)
    {
        if (std::ranges::contains(kind, name, &T::name)) {
            return;
        }
        T thing;
        thing.name = name;
        if constexpr (std::same_as<T, Balancer>) {
            thing.subnets = m_region.subnets.keys();
            const auto group = std::ranges::find_if(m_region.groups,
                [](const lab::ec2::Group &it) { return it.name.contains(u"balancer"); });
            thing.group = group == m_region.groups.end() ? QString() : group->id;
        } else {
            thing.port = 6443;
        }
        thing.vpc = m_region.subnets.isEmpty() ? QString() : m_region.subnets.first().vpc;
        imitate(kind,
            u"arn:aws:elasticloadbalancing:eu-central-1:%1:%2/%3/"_s.arg(
                m_region.account, resource, name),
            thing);
    }

    Region &m_region;
    QRandomGenerator m_random;
    int m_calm; ///< the higher, the rarer it acts
};

/// What of the castle's is there and costs money.
qsizetype costly(const Region &region, const QSet<QString> &foreign)
{
    QStringList ids = region.balancers.keys() + region.volumes.keys();
    for (const Instance &instance : region.instances) {
        ids += instance.state == Instance::State::Terminated ? QStringList()
                                                             : QStringList {instance.id};
    }
    return std::ranges::count_if(
        ids, [&foreign](const QString &id) { return !foreign.contains(id); });
}

} // namespace

class TestAwsRival : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    /// In rows, as Qt Test ends one that takes too long.
    void nothingForeignIsTouchedAndNothingIsLeftUnsaid_data()
    {
        constexpr int kInRow = 1000;
        QTest::addColumn<int>("first");
        QTest::addColumn<int>("count");
        const int begin = qEnvironmentVariableIntValue("CASTELLO_FIRST_SEED");
        const int end = begin
            + (qEnvironmentVariableIsSet("CASTELLO_INTERLEAVINGS")
                    ? qEnvironmentVariableIntValue("CASTELLO_INTERLEAVINGS")
                    : 50);
        for (int first = begin; first < end; first += kInRow) {
            QTest::addRow("from seed %d", first) << first << std::min(kInRow, end - first);
        }
    }

    void nothingForeignIsTouchedAndNothingIsLeftUnsaid()
    {
        QFETCH(const int, first);
        QFETCH(const int, count);
        int launches = 0;
        int hindered = 0;
        for (int seed = first; seed < first + count; ++seed) {
            AwsStage stage(CastleBuilder().controlPlanes(1).workers(0).withoutLonghorn());
            stage.region.guests = nullptr;
            stage.region.habits.balancerCardsStay = 10s;
            stage.region.habits.provisioning = 10s;
            stage.region.habits.transition = 5s;
            Rival rival(stage.region, quint32(seed));
            QRandomGenerator random {quint32(seed)};
            std::stop_source stop;
            QStringList touched;
            bool isRivalThere = true;
            stage.fate = [&](const QString &call) {
                if (!call.startsWith(u"AWS ")
                    || random.bounded(400) == 0) { // Talos is not the subject
                    stage.universe.scheduler.after({}, [stop]() mutable { stop.request_stop(); });
                }
                if (isRivalThere) {
                    rival.act();
                }
                return isRivalThere && random.bounded(50) == 0 ? Fate::AnswerLost : Fate::Answered;
            };
            stage.toAws = [&](const QString &action, const QByteArray &form) {
                const QString text = QUrl::fromPercentEncoding(form);
                for (const QString &id : std::as_const(rival.things)) {
                    touched += !action.startsWith(u"Describe") && text.contains(id)
                        ? QStringList {text.left(200)}
                        : QStringList();
                }
            };
            const QString told = u"CASTELLO_FIRST_SEED=%1 ./dev test tst_awsrival: "_s.arg(seed);
            std::ignore = stage.run(Plan::Purpose::Deploy, stop.get_token());
            launches += int(std::ranges::any_of(stage.region.instances,
                [](const Instance &it) { return !it.clientToken.isEmpty(); }));
            if (failureOf(stage, Plan::Purpose::Destroy).isEmpty()) {
                stage.universe.scheduler.advance(1min);
                QVERIFY2(costly(stage.region, rival.things) == 0,
                    qPrintable(told + QDebug::toString(stage.inventory())));
            } else {
                ++hindered;
            }
            QCOMPARE(told + touched.join(u'\n'), told);
            isRivalThere = false;
            for (const QString &id : rival.things.values()) {
                rival.remove(id);
            }
            if (!stage.inventory().isEmpty()) {
                QCOMPARE(told + failureOf(stage, Plan::Purpose::Destroy), told);
            }
            QVERIFY2(stage.inventory().isEmpty(),
                qPrintable(told + QDebug::toString(stage.inventory())));
        }
        qInfo() << count << "interleavings," << launches << "came to a launch," << hindered
                << "destroys said that they failed";
        QVERIFY(launches > count / 10);
    }
};

QTEST_GUILESS_MAIN(TestAwsRival)

} // namespace tst_awsrival

#include "tst_awsrival.moc"
