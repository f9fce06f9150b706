// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/lab/core/pve/parameters.h"
#include "backends/providers/proxmox/api/vmwire.h"
#include "tests/backends/providers/proxmox/api/proxmoxfake.h"
#include "tests/backends/providers/proxmox/api/vmspecs.h"
#include "tests/support/await.h"
#include "tests/support/property.h"

#include <QTest>

namespace tst_requestencoding {

using namespace castello;
using namespace castello::test;
using namespace Qt::StringLiterals;

/// Every string that a call carries arrives as it was given, whatever is in it: judged by the lab's
/// reading of queries and forms, which falls into the same traps as the real server's.
class TestRequestEncoding : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void everyCharacterArrives_data();
    void everyCharacterArrives();
    void anyTextArrives_data();
    void anyTextArrives();
    void aPasswordArrives();

private:
    void addCalls();
};

namespace {

/// What shall arrive: the path in its pieces, and the parameters.
struct Meaning
{
    QStringList path;
    lab::Parameters parameters;
};

/// Sends one text in every place that takes one; tells what shall arrive.
using Call = std::function<Meaning(const ProxmoxClient &, const QString &text)>;

QStringList vmPath(const QString &host, const QStringList &rest)
{
    return QStringList {u"nodes"_s, host, u"qemu"_s, u"420"_s} + rest;
}

template <class T>
void finish(Async<T> task)
{
    (void)await(std::move(task)); // what came of it is for others to test
}

/// Reads a request as the server does.
Meaning understand(const ReceivedRequest &request)
{
    const QByteArray path = request.target.split('?').first();
    Meaning meaning;
    for (const QByteArray &piece : path.split('/').sliced(3)) { // after /api2/json
        meaning.path.append(QUrl::fromPercentEncoding(piece));
    }
    const qsizetype query = request.target.indexOf('?');
    meaning.parameters
        = lab::decodeForm(query < 0 ? request.body : request.target.sliced(query + 1));
    return meaning;
}

QString everyCharacter()
{
    QString text;
    for (char16_t c = 1; c < 0x250; ++c) {
        text.append(c);
    }
    return text + u"€\u2028😀"_s;
}

/// Sends the text and says what arrived otherwise; empty = all as it was given.
QString difference(const Call &call, const QString &text)
{
    ScriptedServer server(
        [](const ReceivedRequest &) { return data('"' + kTaskText.toLatin1() + '"'); });
    const Meaning given = call(clientOf(server), text);
    QList<ReceivedRequest> requests = server.requests();
    const bool isChange = !requests.isEmpty() && requests.last().method != "GET";
    if (isChange) { // what was looked at for it is a call of its own
        requests.removeIf([](const ReceivedRequest &request) { return request.method == "GET"; });
    }
    if (requests.size() != 1) {
        return u"%1 requests"_s.arg(requests.size());
    }
    const Meaning arrived = understand(requests.first());
    if (arrived.path != given.path) {
        return u"path "_s + arrived.path.join(u'|');
    }
    for (const auto &[name, value] : given.parameters.asKeyValueRange()) {
        if (arrived.parameters.value(name) != value) {
            return u"%1: %2"_s.arg(name, arrived.parameters.value(name));
        }
    }
    return arrived.parameters.size() == given.parameters.size() ? QString() : u"more than given"_s;
}

lab::Parameters parametersOf(const FormParameters &form)
{
    lab::Parameters parameters;
    for (const auto &[name, value] : form) {
        parameters.insert(name, value);
    }
    return parameters;
}

Meaning create(const ProxmoxClient &client, const QString &text)
{
    VmSpec spec = workerSpec();
    for (QString *member : {&spec.host.host,
             &spec.name,
             &spec.pool,
             &spec.description,
             &spec.diskStorage,
             &spec.image,
             &spec.cards[0].bridge}) {
        *member = text;
    }
    finish(client.createVm(spec, {}));
    return {{u"nodes"_s, text, u"qemu"_s}, parametersOf(createParameters(spec))};
}

Meaning cloneTemplate(const ProxmoxClient &client, const QString &text)
{
    CloneSpec spec;
    spec.isLinked = false;
    spec.templateVmid = 420;
    for (QString *member :
        {&spec.host.host, &spec.name, &spec.pool, &spec.description, &spec.diskStorage}) {
        *member = text;
    }
    finish(client.cloneVm(spec, {}));
    return {vmPath(text, {u"clone"_s}), parametersOf(cloneParameters(spec))};
}

Meaning configureClone(const ProxmoxClient &client, const QString &text)
{
    VmSpec spec = workerSpec();
    for (QString *member : {&spec.host.host,
             &spec.name,
             &spec.description,
             &spec.diskStorage,
             &spec.cards[0].bridge}) {
        *member = text;
    }
    ObservedVm bare;
    bare.digest = text;
    const QStringList tags {text, u"b"_s};
    finish(client.configureClone(spec, tags, bare, {}));
    Meaning given {
        vmPath(text, {u"config"_s}), parametersOf(cloneConfigParameters(spec, tags, bare))};
    given.parameters.insert(u"digest"_s, text);
    return given;
}

/// A question about a host: what follows its name, and the query.
template <class Ask>
Call aboutHost(Ask ask, const QStringList &rest, const lab::Parameters &query = {})
{
    return [=](const ProxmoxClient &client, const QString &text) {
        finish(std::invoke(ask, client, HostRef {u"home"_s, text}, std::stop_token()));
        return Meaning {QStringList {u"nodes"_s, text} + rest, query};
    };
}

} // namespace

void TestRequestEncoding::addCalls()
{
    QTest::addColumn<Call>("call");
    const auto row = [](const char *name, const Call &call) { QTest::newRow(name) << call; };
    row("createVm", create);
    row("cloneVm", cloneTemplate);
    row("configureClone", configureClone);
    row("storages", aboutHost(&ProxmoxClient::storages, {u"storage"_s}, {{u"enabled"_s, u"1"_s}}));
    row("bridges",
        aboutHost(&ProxmoxClient::bridges, {u"network"_s}, {{u"type"_s, u"any_bridge"_s}}));
    row("processorFlags", aboutHost(&ProxmoxClient::processorFlags, {u"status"_s}));
    row("authority", aboutHost(&ProxmoxClient::authority, {u"certificates"_s, u"info"_s}));
    row("readTemplate", [](const ProxmoxClient &client, const QString &text) {
        finish(client.readTemplate({u"home"_s, text}, 420, {}));
        return Meaning {vmPath(text, {u"config"_s}), {}};
    });
    row("findImage", [](const ProxmoxClient &client, const QString &text) {
        finish(client.findImage({u"home"_s, text}, text, text, {}));
        return Meaning {
            {u"nodes"_s, text, u"storage"_s, text, u"content"_s}, {{u"content"_s, u"import"_s}}};
    });
    row("setTags", [](const ProxmoxClient &client, const QString &text) {
        finish(client.setTags({u"home"_s, text}, 420, {text, u"b"_s}, text, {}));
        return Meaning {
            vmPath(text, {u"config"_s}), {{u"tags"_s, text + u";b"_s}, {u"digest"_s, text}}};
    });
    row("changeVm", [](const ProxmoxClient &client, const QString &text) {
        VmSpec spec;
        spec.host = {u"home"_s, text};
        spec.vmid = 420;
        spec.cards = {VmCard {{}, u"vmbr0"_s, {}, {}, 24, {}}};
        ObservedVm vm;
        vm.cores = spec.cores;
        vm.address = IpAddress::parse(u"0.0.0.0"_s).value();
        vm.digest = text;
        finish(client.changeVm(spec, {}, vm, {}));
        const QString card = u"virtio=%1,bridge=vmbr0"_s.arg(spec.cards.first().mac.toString());
        return Meaning {vmPath(text, {u"config"_s}), {{u"net0"_s, card}, {u"digest"_s, text}}};
    });
    row("ejectIso", [](const ProxmoxClient &client, const QString &text) {
        finish(client.ejectIso({u"home"_s, text}, 420, text, {}));
        return Meaning {
            vmPath(text, {u"config"_s}), {{u"ide0"_s, u"none,media=cdrom"_s}, {u"digest"_s, text}}};
    });
    row("setDescription", [](const ProxmoxClient &client, const QString &text) {
        finish(client.setDescription({u"home"_s, text}, 420, text, text, {}));
        return Meaning {
            vmPath(text, {u"config"_s}), {{u"description"_s, text}, {u"digest"_s, text}}};
    });
    row("resizeDisk", [](const ProxmoxClient &client, const QString &text) {
        const auto size = Mebibytes::fromGibibytes(40);
        finish(client.resizeDisk({u"home"_s, text}, 420, text, size, text, {}));
        return Meaning {vmPath(text, {u"resize"_s}),
            {{u"disk"_s, text}, {u"size"_s, u"40G"_s}, {u"digest"_s, text}}};
    });
    row("removeVolume", [](const ProxmoxClient &client, const QString &text) {
        const QString volume = u"local:"_s + text;
        finish(client.removeVolume({u"home"_s, text}, volume, {}));
        return Meaning {{u"nodes"_s, text, u"storage"_s, u"local"_s, u"content"_s, volume}, {}};
    });
    row("images", [](const ProxmoxClient &client, const QString &text) {
        finish(client.images({u"home"_s, text}, text, ImagePath::Import, {}));
        return Meaning {
            {u"nodes"_s, text, u"storage"_s, text, u"content"_s}, {{u"content"_s, u"import"_s}}};
    });
    row("startVm", [](const ProxmoxClient &client, const QString &text) {
        finish(client.startVm({u"home"_s, text}, 420, {}));
        return Meaning {vmPath(text, {u"status"_s, u"start"_s}), {}};
    });
    row("stopVm", [](const ProxmoxClient &client, const QString &text) {
        finish(client.stopVm({u"home"_s, text}, 420, ProxmoxClient::Stop::Plain, {}));
        return Meaning {vmPath(text, {u"status"_s, u"stop"_s}), {}};
    });
    row("destroyVm", [](const ProxmoxClient &client, const QString &text) {
        finish(client.destroyVm({u"home"_s, text}, 420, {}));
        return Meaning {vmPath(text, {}), {{u"purge"_s, u"1"_s}}};
    });
    row("downloadImage", [](const ProxmoxClient &client, const QString &text) {
        QUrl url(u"https://factory.example/image"_s);
        url.setPath(u'/' + text, QUrl::DecodedMode);
        finish(client.downloadImage({u"home"_s, text}, text, url, text, {}));
        return Meaning {{u"nodes"_s, text, u"storage"_s, text, u"download-url"_s},
            {{u"content"_s, u"import"_s},
                {u"filename"_s, text},
                {u"url"_s, url.toString(QUrl::FullyEncoded)}}};
    });
    row("volumesOf", [](const ProxmoxClient &client, const QString &text) {
        finish(client.volumesOf({u"home"_s, text}, text, 420, {}));
        return Meaning {
            {u"nodes"_s, text, u"storage"_s, text, u"content"_s}, {{u"vmid"_s, u"420"_s}}};
    });
}

void TestRequestEncoding::everyCharacterArrives_data()
{
    addCalls();
}

void TestRequestEncoding::everyCharacterArrives()
{
    QFETCH(Call, call);
    QCOMPARE(difference(call, everyCharacter()), QString());
}

void TestRequestEncoding::anyTextArrives_data()
{
    addCalls();
}

void TestRequestEncoding::anyTextArrives()
{
    QFETCH(Call, call);
    // Short ones of what the server gives a meaning to, where order and repetition matter.
    const QString special = u"&;=+%/?#,\\\"'<> \n\r\t%2F%00é"_s;
    QVERIFY(test::holds("what is given arrives", [&] {
        const auto picks = *rc::gen::nonEmpty(
            rc::gen::container<std::vector<int>>(rc::gen::inRange(0, int(special.size()))));
        QString text;
        for (const int pick : picks) {
            text.append(special.at(pick));
        }
        const QString found = difference(call, text);
        if (!found.isEmpty()) {
            RC_FAIL(found.toStdString());
        }
    }));
}

/// Between quotes: blanks at the ends belong to the way in which it is kept.
void TestRequestEncoding::aPasswordArrives()
{
    const QString password = u'\'' + everyCharacter() + u"&;=+%2F'"_s;
    ScriptedServer server(
        [](const ReceivedRequest &) { return answer("401 Authentication failed!"); });
    ProxmoxConnection connection = connectionTo(server);
    connection.credentials = Secret("ops@pve:" + password.toUtf8());
    finish(clientOf(connection).release({}));
    QCOMPARE(server.requests().size(), 1);
    const Meaning arrived = understand(server.requests().first());
    QCOMPARE(arrived.path, (QStringList {u"access"_s, u"ticket"_s}));
    QCOMPARE(arrived.parameters,
        (lab::Parameters {{u"username"_s, u"ops@pve"_s}, {u"password"_s, password}}));
}

QTEST_GUILESS_MAIN(TestRequestEncoding)

} // namespace tst_requestencoding

#include "tst_requestencoding.moc"
