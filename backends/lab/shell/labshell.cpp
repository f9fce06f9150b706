// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/lab/shell/labshell.h"

#include "backends/lab/client/labpaths.h"
#include "backends/lab/core/faults/faultreader.h"
#include "backends/lab/core/operations/outage.h"
#include "backends/lab/core/operations/vmclone.h"
#include "backends/lab/guests/flux/fluxrelease.h"
#include "backends/secrets/age/agekeys.h"
#include "backends/secrets/keystores/keystore.h"

#include <QCoreApplication>
#include <QDateTime>
#include <QJsonDocument>
#include <QTimeZone>
#include <QUrl>
#include <QUuid>

namespace castello::lab {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

constexpr auto kStep = 10ms; ///< between two looks at the computer's clock

QByteArray freshSecret()
{
    return QUuid::createUuid().toString(QUuid::WithoutBraces).toLatin1();
}

QJsonObject failed(const QString &text)
{
    return {{u"error"_s, text}};
}

QJsonObject done(const QString &error = {})
{
    return error.isEmpty() ? QJsonObject() : failed(error);
}

QString addressOf(const Vm &vm)
{
    return PropertyString::parse(vm.config.value(u"ipconfig0"_s))
        .values.value(u"ip"_s)
        .section(u'/', 0, 0);
}

QString textOf(Scheduler::Time time)
{
    return QDateTime::fromMSecsSinceEpoch(time.time_since_epoch().count(), QTimeZone::UTC)
        .toString(Qt::ISODateWithMs);
}

/// VMIDs in any pool, also of VMs that are gone: there should be none of those.
QJsonArray poolMembers(const World &world)
{
    QJsonArray members;
    for (const Pool &pool : world.pools) {
        for (const int vmid : pool.vmids) {
            members << vmid;
        }
    }
    return members;
}

/// How often each fault of the scenario came.
QJsonArray faultCounts(const FaultScript &script)
{
    QJsonArray counts;
    for (const int times : script.cameTrue()) {
        counts << times;
    }
    return counts;
}

} // namespace

LabShell::LabShell(double speed, PveRelease release, QString repositories)
    : m_speed(speed)
    , m_release(std::move(release))
    , m_repositories(std::move(repositories))
    , m_tokenSecret(freshSecret())
    , m_password(freshSecret())
    , m_proxy([this](const QString &host, quint16 port) {
        m_lastRequest.start();
        return portFor(host, port);
    })
{
    m_timer.setInterval(kStep);
    connect(&m_timer, &QTimer::timeout, this, &LabShell::advance);
}

LabShell::~LabShell() = default;

Result<void> LabShell::start()
{
    makeUniverse();
    auto servers = LabServers::start(
        [this](const ApiRequest &request, const ApiResponder &respond) { serve(request, respond); },
        [this](const ApiRequest &request, const ApiResponder &respond) {
            m_lastRequest.start();
            respond(request.path.startsWith("/flux/") ? serveFluxRelease(request)
                                                      : m_universe->factory.handle(request));
        },
        [this](const HttpRequest &request, const HttpResponder &respond) {
            m_lastRequest.start();
            respond(m_universe->cloud.serve(request, m_speed));
        });
    if (!servers) {
        return std::unexpected(servers.error());
    }
    if (!m_proxy.listen(QHostAddress::LocalHost)) {
        return failure(ErrorCode::Unexpected,
            QCoreApplication::translate(
                "castello::Lab", "The lab cannot open a port on this computer."));
    }
    m_servers = std::move(*servers);
    showCertificates();
    m_lastRequest.start();
    m_lastAdvance.start();
    m_timer.start();
    return {};
}

std::chrono::milliseconds LabShell::idleTime() const
{
    return m_lastRequest.durationElapsed() / 1ms * 1ms;
}

void LabShell::showCertificates()
{
    m_universe->world.fingerprint = m_servers->fingerprint();
    m_universe->world.certificates = m_servers->certificates();
}

void LabShell::makeUniverse()
{
    const auto now
        = std::chrono::floor<std::chrono::milliseconds>(std::chrono::system_clock::now());
    m_face.reset(); // before the universe that it shows
    m_universe = std::make_unique<Universe>(now, m_repositories);
    m_universe->world.release = m_release;
    m_drills = std::make_unique<Drills>(m_universe.get());
    m_face = std::make_unique<GuestFace>(m_universe->guests, m_universe->wires);
    m_universe->world.access.addToken(labToken(), m_tokenSecret);
    m_universe->world.access.addToken(labTofuToken(), m_tokenSecret);
    m_universe->world.access.users[labUser().user].password = m_password;
    m_universe->cloud.api.logins[Cloud::kKeyId.latin1()] = {m_password.reveal().toByteArray()};
    m_universe->world.tickets = Tickets(freshSecret());
    if (m_servers) {
        showCertificates();
    }
    m_castles.clear();
    m_tally = {};
    m_behind = {};
    m_universe->world.faults = FaultScript(m_faults);
}

void LabShell::setFaults(const QList<FaultRule> &rules)
{
    m_faults = rules;
    m_universe->world.faults = FaultScript(m_faults);
}

void LabShell::advance()
{
    const std::chrono::milliseconds elapsed(
        qint64(double(m_lastAdvance.nsecsElapsed()) / 1e6 * m_speed));
    m_lastAdvance.start();
    m_idleClients.elapse(elapsed);
    // A lab that cannot keep up falls behind, skips nothing, and still answers.
    const auto due = elapsed + (m_behind > 0ms ? m_behind : m_idleClients.skip());
    m_behind = m_universe->scheduler.advanceWhile(
        due, [this] { return m_lastAdvance.durationElapsed() < 250ms; });
}

void LabShell::reportIdle(
    IdleClients::Client client, const QJsonObject &request, const Answer &answer)
{
    m_idleClients.report(client,
        std::chrono::milliseconds(request[u"milliseconds"_s].toInt()),
        [answer](std::chrono::milliseconds skipped) {
            answer({{u"skipped"_s, qint64(skipped.count())}});
        });
    advance();
}

void LabShell::serve(const ApiRequest &request, const ApiResponder &respond)
{
    m_lastRequest.start();
    const QString line = QString::fromLatin1(request.method + ' ' + request.path);
    m_tally.begin(request.method, request.path);
    m_universe->api.handle(
        request, [this, line, path = request.path, respond](const ApiResponse &answer) {
            m_tally.end(path);
            Q_EMIT noticed(answer.isLost
                    ? line + u" (fault: not answered)"_s
                    : u"%1 %2 %3"_s.arg(
                          line, QString::number(answer.status), QString::fromUtf8(answer.reason)));
            respond(answer);
        });
}

const QMap<QString, LabShell::Control> &LabShell::controls()
{
    static const QMap<QString, Control> table {
        {u"status"_s, &LabShell::status},
        {u"resolve"_s, &LabShell::resolve},
        {u"credentials"_s, &LabShell::credentials},
        {u"furnish"_s, &LabShell::furnishWorld},
        {u"addVm"_s, &LabShell::addVm},
        {u"addUser"_s, &LabShell::addPerson},
        {u"withhold"_s, &LabShell::withhold},
        {u"scenario"_s, &LabShell::setScenario},
        {u"trouble"_s, &LabShell::addTrouble},
        {u"mishap"_s, &LabShell::addMishap},
        {u"aws"_s, &LabShell::setAwsHabit},
        {u"push"_s, &LabShell::pushImage},
        {u"outage"_s, &LabShell::beginOutage},
        {u"drill"_s, &LabShell::drill},
        {u"endDrill"_s, &LabShell::endDrill},
        {u"vitals"_s, &LabShell::vitals},
        {u"secretRead"_s, &LabShell::secretRead},
        {u"secretWrite"_s, &LabShell::secretWrite},
        {u"secretRemove"_s, &LabShell::secretRemove},
        {u"speed"_s, &LabShell::setSpeed},
        {u"reset"_s, &LabShell::reset},
        {u"stop"_s, &LabShell::stop},
    };
    return table;
}

void LabShell::handle(const QJsonObject &request, Answer answer)
{
    m_lastRequest.start();
    const QString name = request[u"request"_s].toString();
    if (name == u"cloneVm") {
        cloneByHand(request, answer);
        return;
    }
    const Control control = controls().value(name);
    answer(control != nullptr ? (this->*control)(request)
                              : failed(u"The lab does not know the request \"%1\"."_s.arg(name)));
}

QJsonObject LabShell::status(const QJsonObject &)
{
    QJsonArray vms = m_universe->cloud.instances();
    for (const auto &[vmid, vm] : m_universe->world.vms) {
        vms << QJsonObject {{u"vmid"_s, vmid},
            {u"name"_s, vm.name()},
            {u"host"_s, vm.host},
            {u"running"_s, vm.isRunning},
            {u"since"_s, textOf(vm.powerChanged)},
            {u"lock"_s, vm.lock},
            {u"tags"_s, vm.config.value(u"tags"_s)},
            {u"pool"_s, m_universe->world.poolOf(vmid)},
            {u"address"_s, addressOf(vm)}};
    }
    QJsonArray volumes;
    for (const QString &host : m_universe->world.hosts.keys()) {
        for (const Storage *storage : m_universe->world.storagesOf(host)) {
            for (const QString &volume : storage->volumes.keys()) {
                volumes << u"%1/%2:%3"_s.arg(host, storage->name, volume);
            }
        }
    }
    return {{u"version"_s, QStringLiteral(CASTELLO_VERSION)},
        {u"speed"_s, m_speed},
        {u"release"_s, m_release.name()},
        {u"time"_s, textOf(m_universe->scheduler.now())},
        {u"url"_s, m_servers->apiUrl()},
        {u"fingerprint"_s, m_servers->fingerprint()},
        {u"factoryUrl"_s, m_servers->factoryUrl()},
        {u"vms"_s, vms},
        {u"poolMembers"_s, poolMembers(m_universe->world)},
        {u"volumes"_s, volumes},
        {u"aws"_s, m_universe->cloud.things()},

        {u"castles"_s, QJsonArray::fromStringList(m_castles)},
        {u"requests"_s, m_tally.toJson()},
        {u"faults"_s, faultCounts(m_universe->world.faults)},
        {u"bootstraps"_s, m_universe->guests.bootstrapCount()}};
}

QList<IpAddress> LabShell::addressesOf(const QString &host) const
{
    QList<IpAddress> addresses;
    if (const auto address = IpAddress::parse(host)) {
        addresses.append(*address);
    }
    // Names and load balancers lead to whoever says that they are his.
    for (const auto &[vmid, machine] : m_universe->guests.machines()) {
        const auto &config = machine->disk().config;
        if (machine->isApiServerUp() && config && !machine->hardware().publicAddress
            && QUrl(config->endpoint).host() == host) {
            addresses.append(*machine->address());
        }
    }
    return addresses;
}

std::optional<quint16> LabShell::portFor(const QString &host, quint16 port) const
{
    const bool isOwn = host == u"127.0.0.1" || host == u"localhost";
    if (isOwn && (port == m_servers->apiPort() || port == m_servers->factoryPort())) {
        return port;
    }
    if (const auto behind = m_universe->cloud.route(host, port)) {
        return m_universe->wires.find(behind->first, behind->second);
    }
    if (port == 443 && host.endsWith(".amazonaws.com"_L1)) {
        return m_servers->cloudPort();
    }
    if (m_universe->cloud.has(host)) {
        return std::nullopt; // it is not let in
    }
    for (const IpAddress &address : addressesOf(host)) {

        if (const auto found = m_universe->wires.find(address, port)) {
            return found;
        }
    }
    return std::nullopt;
}

QJsonObject LabShell::resolve(const QJsonObject &request)
{
    const QString host = request[u"host"_s].toString();
    const auto port = quint16(request[u"port"_s].toInt());
    const auto found = portFor(host, port);
    return found ? QJsonObject {{u"port"_s, *found}}
                 : failed(u"No server in the lab listens at %1, port %2."_s.arg(host).arg(port));
}

QJsonObject LabShell::credentials(const QJsonObject &)
{
    const QString token = labToken().toString() + u'=' + QString::fromUtf8(m_tokenSecret.reveal());
    return {{u"url"_s, m_servers->apiUrl()},
        {u"fingerprint"_s, m_servers->fingerprint()},
        {u"authority"_s, QString::fromLatin1(m_servers->authority())},
        {u"token"_s, token},
        {u"tofuToken"_s, QString(labTofuToken().toString() + u'=' + token.section(u'=', 1))},
        {u"proxyUrl"_s, u"http://127.0.0.1:%1"_s.arg(m_proxy.serverPort())},
        {u"awsKeyId"_s, Cloud::kKeyId},
        {u"user"_s, labUser().user},

        {u"password"_s, QString::fromUtf8(m_password.reveal())},
        {u"factoryUrl"_s, m_servers->factoryUrl()}};
}

QJsonObject LabShell::furnishWorld(const QJsonObject &request)
{
    const QString castle = request[u"castle"_s].toString();
    if (!castle.isEmpty() && !m_castles.contains(castle)) {
        m_castles << castle;
    }
    for (const QJsonValue remote : request[u"repositories"_s].toArray()) {
        if (const QString error = m_universe->git.addRepository(remote.toString());
            !error.isEmpty()) {
            return failed(error);
        }
    }
    QStringList &extensions = m_universe->factory.furtherExtensions;
    extensions += request[u"extensions"].toVariant().toStringList();
    extensions.removeDuplicates();
    const QJsonObject aws = request[u"aws"].toObject();
    return done(
        !aws.isEmpty() ? m_universe->cloud.furnish(aws) : furnish(m_universe->world, request));
}

QJsonObject LabShell::addVm(const QJsonObject &request)
{
    return done(addForeignVm(m_universe->world, request));
}

QJsonObject LabShell::addPerson(const QJsonObject &request)
{
    return done(addUser(m_universe->world, request));
}

/// `{path, privilege}`: for tests of what an administrator forgot.
QJsonObject LabShell::withhold(const QJsonObject &request)
{
    m_universe->world.access.withhold(
        request[u"path"_s].toString(), request[u"privilege"_s].toString());
    return {};
}

/// `{scenario: {faults: […]}}`, as a file of it holds.
QJsonObject LabShell::setScenario(const QJsonObject &request)
{
    const QByteArray text = QJsonDocument(request[u"scenario"_s].toObject()).toJson();
    const auto rules = readScenario(text, u"scenario"_s);
    if (!rules) {
        return failed(rules.error().join(u'\n'));
    }
    setFaults(*rules);
    return {};
}

/// `{machine, part, state, words}`: see GuestTrouble.
QJsonObject LabShell::addTrouble(const QJsonObject &request)
{
    m_universe->guests.troubles.append({request[u"machine"].toString(),
        request[u"part"].toString(),
        request[u"state"].toString(),
        request[u"words"].toString(),
        request[u"log"].toString()});
    return {};
}

/// `{kind, subject}`: see Mishaps; the kind `none` ends them all.
QJsonObject LabShell::addMishap(const QJsonObject &request)
{
    const QString kind = request[u"kind"].toString();
    if (kind == u"none") {
        m_universe->guests.mishaps = {};
    } else if (Mishaps::names().contains(kind)) {
        m_universe->guests.mishaps.add(Mishaps::names()[kind], request[u"subject"].toString());
    } else {
        return failed(u"Unknown fault. Use \"none\" to end all faults, or one of: %1."_s.arg(
            Mishaps::names().keys().join(u", "_s)));
    }
    return {};
}

/// `{image}`
QJsonObject LabShell::pushImage(const QJsonObject &request)
{
    const QString image = request[u"image"].toString();
    if (!image.section(u'/', -1).contains(u':')) {
        return failed(u"Name an image with its tag: ghcr.io/you/blog:main-1a2b3c4-1800000000."_s);
    }
    m_universe->guests.containerImages.append(image);
    return {};
}

/// `{habit, value}`: see Cloud::setHabit.
QJsonObject LabShell::setAwsHabit(const QJsonObject &request)
{
    return done(
        m_universe->cloud.setHabit(request[u"habit"].toString(), request[u"value"].toString()));
}

/// `{host, seconds}`: see loseHost.
QJsonObject LabShell::beginOutage(const QJsonObject &request)
{
    const QString host = request[u"host"_s].toString();
    if (!m_universe->world.hosts.contains(host)) {
        return failed(u"The lab has no host \"%1\"; it has: %2."_s.arg(
            host, m_universe->world.hosts.keys().join(u", "_s)));
    }
    loseHost(m_universe->world, host, std::chrono::seconds(request[u"seconds"_s].toInt()));
    return {};
}

QJsonObject LabShell::drill(const QJsonObject &request)
{
    return done(m_drills->begin(request));
}

QJsonObject LabShell::endDrill(const QJsonObject &request)
{
    m_drills->end(request[u"target"].toString());
    return {};
}

QJsonObject LabShell::vitals(const QJsonObject &request)
{
    return vitalsOf(*m_universe, request);
}

QJsonObject LabShell::secretRead(const QJsonObject &request)
{
    const QString name = request[u"name"_s].toString();
    // Created here, so that two clients that start together get the same identity.
    if ((name == kOperatorIdentityName || name == kLabClusterIdentityName)
        && !m_secrets.contains(name)) {
        if (const auto identity = AgeIdentity::create()) {
            m_secrets.insert(name, identity->toText());
        }
    }
    const auto found = m_secrets.constFind(name);
    if (found == m_secrets.constEnd()) {
        return {{u"missing"_s, true}};
    }
    return {{u"value"_s, QString::fromLatin1(found->reveal().toByteArray().toBase64())}};
}

QJsonObject LabShell::secretWrite(const QJsonObject &request)
{
    m_secrets[request[u"name"_s].toString()]
        = Secret(QByteArray::fromBase64(request[u"value"_s].toString().toLatin1()));
    return {};
}

QJsonObject LabShell::secretRemove(const QJsonObject &request)
{
    m_secrets.remove(request[u"name"_s].toString());
    return {};
}

QJsonObject LabShell::setSpeed(const QJsonObject &request)
{
    const double speed = request[u"factor"_s].toDouble();
    if (!(speed > 0 && speed <= 1000)) {
        return failed(u"The speed must be between 0 and 1000."_s);
    }
    advance();
    m_speed = speed;
    return {};
}

/// `{release: "8.3"}`: of which the new world's servers are; without it, as before.
QJsonObject LabShell::reset(const QJsonObject &request)
{
    const auto release = PveRelease::named(request[u"release"_s].toString(m_release.name()));
    if (!release) {
        return failed(
            u"The lab can simulate these releases: %1."_s.arg(PveRelease::names().join(u", "_s)));
    }
    m_release = *release;
    m_secrets.clear();
    m_servers->dropConnections();
    makeUniverse();
    Q_EMIT wasReset();
    return {};
}

QJsonObject LabShell::stop(const QJsonObject &)
{
    QMetaObject::invokeMethod(this, &LabShell::stopRequested, Qt::QueuedConnection);
    return {};
}

void LabShell::cloneByHand(const QJsonObject &request, const Answer &answer)
{
    World &world = m_universe->world;
    const int source = request[u"source"_s].toInt();
    const auto vm = world.vms.find(source);
    if (vm == world.vms.end()) {
        answer(failed(u"cloneVm: there is no VM %1"_s.arg(source)));
        return;
    }
    const CloneRequest clone {
        request[u"newid"_s].toInt(), request[u"name"_s].toString(), {}, world.poolOf(source), {}};
    Task &task = world.tasks.create(
        vm->second.host, u"qmclone"_s, QString::number(source), {u"root@pam"_s, {}});
    world.workshop.start(cloneVm(&world, &task, vm->second.host, source, clone),
        [answer](const QString &error) { answer(done(error)); });
}

} // namespace castello::lab
