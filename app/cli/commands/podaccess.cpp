// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
// castello shell and forward.
#include "backends/engine/health/podaccess.h"

#include "app/cli/commands.h"
#include "app/cli/inputreader.h"
#include "app/cli/opencastle.h"
#include "app/cli/terminal.h"
#include "model/base/text.h"

#include <QTimer>

using namespace Qt::StringLiterals;

namespace castello::cli {

namespace {

/// False when it could not be written.
bool passOutput(quint8 channel, const QByteArray &bytes)
{
    if (channel != ExecChannel::Output && channel != ExecChannel::ErrorOutput) {
        return true;
    }
    std::FILE *stream = channel == ExecChannel::Output ? stdout : stderr;
    const auto size = size_t(bytes.size());
    return std::fwrite(bytes.constData(), 1, size, stream) == size && std::fflush(stream) == 0;
}

void passInput(ChannelSocket *channels)
{
    auto *input = new InputReader(channels);
    const auto goOn = [channels, input] {
        if (channels->hasRoom()) {
            input->readMore();
        }
    };
    QObject::connect(
        input, &InputReader::read, channels, [channels, goOn](const QByteArray &bytes) {
            if (bytes.isEmpty()) {
                channels->send(ExecChannel::End, QByteArray(1, ExecChannel::Input));
            } else {
                channels->send(ExecChannel::Input, bytes);
                goOn();
            }
        });
    QObject::connect(channels, &ChannelSocket::roomMade, input, goOn);
    goOn();
}

/// Asked for, because not every system tells when it changes.
void passTerminalSize(ChannelSocket *channels)
{
    auto tell = [channels, told = QSize()]() mutable {
        if (const QSize size = terminalSize(); std::exchange(told, size) != size) {
            channels->send(ExecChannel::Resize,
                u"{\"Width\":%1,\"Height\":%2}"_s.arg(size.width()).arg(size.height()).toLatin1());
        }
    };
    tell();
    auto *timer = new QTimer(channels);
    timer->callOnTimeout(channels, tell);
    timer->start(std::chrono::milliseconds(250));
}

Result<ForwardOrder> forwardOrderOf(const Arguments &arguments)
{
    const QString ports = arguments.positional.value(2);
    const QStringList parts = ports.split(u':');
    const ForwardOrder order {arguments.positional.at(1),
        parts.last().toUShort(),
        parts.size() == 2 ? parts.first().toUShort() : quint16(0)};
    if (!ports.isEmpty() && (order.port == 0 || (parts.size() > 1 && order.localPort == 0))) {
        return failure(ErrorCode::InvalidInput,
            Text::tr("“%1” is not a valid port; use a form such as 8080, or 9000:8080 to also "
                     "choose the local port")
                .arg(ports));
    }
    return order;
}

} // namespace

Async<int> shell(Arguments arguments, const Console *console, std::stop_token stop)
{
    CASTELLO_CO_TRY(site, openLivingCastle(arguments, console, stop));
    const QStringList command
        = arguments.positional.size() > 2 ? arguments.positional.sliced(2) : QStringList {u"sh"_s};
    const bool hasTerminal = isInteractive() && terminalSize().isValid();
    std::optional<RawTerminal> terminal;
    bool isOutputLost = false;
    const std::function<void(const LogSource &, ChannelSocket *)> use
        = [&](const LogSource &container, ChannelSocket *channels) {
              if (hasTerminal) {
                  console->note(Text::tr("Connected to %1; changes that you make in the container "
                                         "are lost when the pod is deleted.")
                          .arg(container.toString()));
                  passTerminalSize(channels);
              }
              terminal.emplace(hasTerminal);
              QObject::connect(channels,
                  &ChannelSocket::received,
                  channels,
                  [&isOutputLost, channels](quint8 channel, const QByteArray &bytes) {
                      if (!isOutputLost && !passOutput(channel, bytes)) {
                          isOutputLost = true;
                          channels->close();
                      }
                  });
              passInput(channels);
          };
    const auto code
        = co_await runInPod(site, arguments.positional.at(1), command, hasTerminal, use, stop);
    terminal.reset();
    co_return isOutputLost ? failure(ErrorCode::Unexpected,
                                 Text::tr("the command's output could not be written, and is "
                                          "incomplete; is the disk full?"))
                           : code;
}

Async<int> forward(Arguments arguments, const Console *console, std::stop_token stop)
{
    const auto wanted = forwardOrderOf(arguments);
    if (!wanted) {
        co_return std::unexpected(wanted.error());
    }
    CASTELLO_CO_TRY(site, openLivingCastle(arguments, console, stop));
    ForwardListener listener;
    listener.onListening = [console](const ForwardOrder &order) {
        console->print(Text::tr("127.0.0.1:%1 forwards to port %2 of %3, for every user of this "
                                "computer, until Ctrl+C.")
                .arg(order.localPort)
                .arg(order.port)
                .arg(order.name));
        console->printJson(
            {{u"name"_s, order.name}, {u"port"_s, order.port}, {u"localPort"_s, order.localPort}});
    };
    listener.onTrouble = [console](const Error &error) { console->note(error.toString()); };
    const auto ended = co_await forwardPort(site, *wanted, listener, stop);
    co_return ended || ended.error().code == ErrorCode::Cancelled ? Result<int>(0)
                                                                  : std::unexpected(ended.error());
}

} // namespace castello::cli
