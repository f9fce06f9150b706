// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/lab/guests/face/podstreams.h"

#include "backends/lab/guests/face/kubernetesapi.h"

#include <QCryptographicHash>
#include <QJsonArray>
#include <QJsonDocument>
#include <QtEndian>
#include <QUrlQuery>

using namespace Qt::StringLiterals;

namespace castello::lab {

namespace {

/// Told of each message of the client, by channel.
using OnChannel = std::function<HttpTalk(quint8 channel, const QByteArray &bytes)>;

QByteArray serverFrame(quint8 opcode, const QByteArray &payload)
{
    const qsizetype size = payload.size();
    const int lengthBytes = size < 126 ? 0 : size <= 0xffff ? 2 : 8;
    QByteArray head(1, char(0x80 | opcode));
    head += char(lengthBytes == 0 ? size : lengthBytes == 2 ? 126 : 127);
    for (int byte = lengthBytes - 1; byte >= 0; --byte) {
        head += char(size >> (8 * byte));
    }
    return head + payload;
}

QByteArray onChannel(char channel, const QByteArray &bytes)
{
    return serverFrame(2, channel + bytes);
}

HttpTalk lastWords(const QByteArray &frames)
{
    return {frames + serverFrame(8, "\x03\xe8"), true}; // 1000, without which kubectl fails
}

/// Reads a client's frames. The rest of a message that comes in several belongs to the same
/// channel.
struct ClientFrames
{
    OnChannel tell;
    QByteArray rest {};
    quint8 channel = 0;

    HttpTalk operator()(const QByteArray &bytes)
    {
        HttpTalk said;
        for (rest += bytes; rest.size() >= 2 && !said.isLast;) {
            const int shortLength = rest.at(1) & 0x7f;
            const int maskAt = shortLength == 127 ? 10 : shortLength == 126 ? 4 : 2;
            if (rest.size() < maskAt) {
                break;
            }
            const quint64 length = maskAt == 2 ? quint64(shortLength)
                : maskAt == 4                  ? qFromBigEndian<quint16>(rest.constData() + 2)
                                               : qFromBigEndian<quint64>(rest.constData() + 2);
            if ((rest.at(1) & 0x80) == 0 || length > 32 << 20) {
                return lastWords(said.bytes);
            }
            if (rest.size() < maskAt + 4 + qsizetype(length)) {
                break;
            }
            QByteArray payload = rest.sliced(maskAt + 4, qsizetype(length));
            for (qsizetype at = 0; at < payload.size(); ++at) {
                payload[at] = char(payload.at(at) ^ rest.at(maskAt + at % 4));
            }
            const HttpTalk more = answer(rest.at(0) & 0xf, payload);
            said = {said.bytes + more.bytes, more.isLast};
            rest.remove(0, maskAt + 4 + payload.size());
        }
        return said;
    }

    HttpTalk answer(int opcode, const QByteArray &payload)
    {
        if (opcode == 8 || opcode == 9) {
            return opcode == 8 ? lastWords({}) : HttpTalk {serverFrame(10, payload)};
        }
        if (opcode > 2 || payload.isEmpty()) {
            return {};
        }
        channel = opcode == 0 ? channel : quint8(payload.front());
        return tell(channel, payload.sliced(opcode == 0 ? 0 : 1));
    }
};

HttpTalk endOfCommand(const QByteArray &frames, int code, const QString &failure = {})
{
    QJsonObject status {
        {u"metadata"_s, QJsonObject()}, {u"status"_s, code == 0 ? u"Success"_s : u"Failure"_s}};
    if (!failure.isEmpty()) {
        status[u"reason"] = u"InternalError"_s;
        status[u"message"]
            = u"Internal error occurred: error executing command in container: "_s + failure;
    } else if (code != 0) {
        status[u"reason"] = u"NonZeroExitCode"_s;
        status[u"message"]
            = u"command terminated with non-zero exit code: exit status %1"_s.arg(code);
        status[u"details"] = QJsonObject {{u"causes"_s,
            QJsonArray {QJsonObject {
                {u"reason"_s, u"ExitCode"_s}, {u"message"_s, QString::number(code)}}}}};
    }
    return lastWords(frames + onChannel(3, QJsonDocument(status).toJson(QJsonDocument::Compact)));
}

struct MadeUpShell
{
    QByteArray pod;
    bool hasTerminal = false;
    bool isCat = false;
    QByteArray line {};

    [[nodiscard]] QByteArray print(QByteArray text, char channel = 1) const
    {
        return hasTerminal ? onChannel(1, text.replace("\n", "\r\n")) : onChannel(channel, text);
    }
    [[nodiscard]] QByteArray prompt() const { return print(hasTerminal ? "/ $ " : ""); }

    [[nodiscard]] HttpTalk run(const QByteArray &command) const
    {
        const QByteArray word = command.split(' ').first();
        const QByteArray rest = command.mid(word.size() + 1);
        if (word == "exit") {
            return endOfCommand({}, rest.toInt());
        }
        if (word == "echo" || word == "hostname") {
            return {print((word == "echo" ? rest : pod) + '\n')};
        }
        return {word.isEmpty()
                ? QByteArray()
                : print("sh: " + word + ": not found; the lab knows echo, hostname and exit\n", 2)};
    }

    HttpTalk operator()(quint8 channel, const QByteArray &bytes)
    {
        if (channel != 0) {
            return channel == 255 ? endOfCommand({}, 0) : HttpTalk();
        }
        if (isCat) {
            return {print(bytes)};
        }
        HttpTalk said;
        for (const char byte : bytes) {
            const bool isEnter = byte == '\n' || byte == '\r';
            said.bytes += hasTerminal ? print(QByteArray(1, isEnter ? '\n' : byte)) : QByteArray();
            if (!isEnter && byte != '\x04') {
                line += byte;
                continue;
            }
            const HttpTalk more = run(isEnter ? std::exchange(line, {}).simplified() : "exit");
            if (more.isLast) {
                return {said.bytes + more.bytes, true};
            }
            said.bytes += more.bytes + prompt();
        }
        return said;
    }
};

/// What the server says first, and how it goes on.
using PodTalk = std::pair<HttpTalk, OnChannel>;

PodTalk beginExec(const QUrlQuery &query, const Pod &pod)
{
    const QStringList command = query.allQueryItemValues(u"command"_s, QUrl::FullyDecoded);
    const QString program = command.value(0);
    const MadeUpShell shell {
        pod.name.toUtf8(), query.queryItemValue(u"tty"_s) == u"true", program == u"cat"};
    if (program == u"sh" || shell.isCat) {
        return {{shell.prompt()}, shell};
    }
    if (program == u"echo" || program == u"hostname") {
        return {endOfCommand(shell.run(command.join(u' ').toUtf8()).bytes, 0), {}};
    }
    return {endOfCommand({}, 1, u"exec: \"%1\": executable file not found in $PATH"_s.arg(program)),
        {}};
}

PodTalk beginForward(const QUrlQuery &query, const Pod &pod)
{
    const int port = query.queryItemValue(u"ports"_s).toInt();
    const QByteArray number = QByteArray(1, char(port)) + char(port >> 8);
    const QByteArray greeting = onChannel(0, number) + onChannel(1, number);
    if (port != pod.port) {
        const QString refusal
            = u"error forwarding port %1 to pod %2, uid : dial tcp4 127.0.0.1:%1: connect: connection refused"_s
                  .arg(QString::number(port), pod.name);
        return {lastWords(greeting + onChannel(1, refusal.toUtf8())), {}};
    }
    const QByteArray page
        = "HTTP/1.1 200 OK\r\nContent-Type: text/plain; charset=utf-8\r\nConnection: close\r\n\r\n"
        + pod.name.toUtf8() + " of Castello's lab answers in place of " + pod.image.toUtf8() + '\n';
    return {{greeting}, [page, request = QByteArray()](quint8, const QByteArray &bytes) mutable {
                return request.append(bytes).contains("\r\n\r\n") ? lastWords(onChannel(0, page))
                                                                  : HttpTalk();
            }};
}

} // namespace

HttpResponse answerPodStream(const HttpRequest &request, const Pod &pod)
{
    const bool isExec = request.path().endsWith("/exec");
    const QByteArray protocol = isExec ? "v5.channel.k8s.io" : "v4.channel.k8s.io";
    if (request.header("Upgrade").toLower() != "websocket"
        || !request.header("Sec-WebSocket-Protocol").contains(protocol)) {
        return kubernetesStatus(400, u"BadRequest"_s, u"Upgrade request required"_s);
    }
    if (pod.kubernetesNode.isEmpty() || pod.failure != Pod::Failure::None) {
        return kubernetesStatus(
            500, u"InternalError"_s, u"container not found (\"%1\")"_s.arg(pod.container));
    }
    const QUrlQuery query(QString::fromLatin1(request.query()).replace(u'+', u"%20"_s));
    const auto [first, then] = isExec ? beginExec(query, pod) : beginForward(query, pod);
    const QByteArray salted
        = request.header("Sec-WebSocket-Key") + "258EAFA5-E914-47DA-95CA-C5AB0DC85B11";
    HttpResponse response {101,
        "Switching Protocols",
        {{"Upgrade", "websocket"},
            {"Connection", "Upgrade"},
            {"Sec-WebSocket-Protocol", protocol},
            {"Sec-WebSocket-Accept",
                QCryptographicHash::hash(salted, QCryptographicHash::Sha1).toBase64()}},
        first.bytes};
    response.talk = ClientFrames {then};
    if (first.isLast) {
        response.talk = [](const QByteArray &) { return HttpTalk {{}, true}; };
    }
    return response;
}

} // namespace castello::lab
