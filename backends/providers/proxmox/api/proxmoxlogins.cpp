// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/providers/proxmox/api/proxmoxlogins.h"

#include "backends/http/formencoding.h"
#include "backends/providers/proxmox/api/proxmoxerror.h"
#include "model/base/text.h"

#include <QCoroTimer>
#include <QJsonDocument>
#include <QJsonObject>
#include <QTimer>
#include <QUrl>

#include <algorithm>
#include <list>
#include <optional>

namespace castello {

using namespace std::chrono_literals;
using namespace Qt::StringLiterals;

namespace {

constexpr auto kRenewal = 90min; ///< of a ticket that lives for two hours
constexpr auto kLifetime = 115min; ///< with a little to spare
constexpr auto kLongestLogin = 10min; ///< a person may look for their telephone

/// One server and person, with the password that was given: another one must be tried itself.
struct Session
{
    SocketAddress server;
    ProxmoxCredentials person;
    std::optional<ProxmoxTicket> ticket;
    bool isLoggingIn = false;
    int logins = 0; ///< that have ended
    std::optional<Error> failure; ///< of the last one
    QList<QTimer *> waiting; ///< of those who want the ticket that is being fetched
};

bool hasOnlyPlainLetters(QByteArrayView text)
{
    return std::ranges::all_of(text, [](char c) { return quint8(c) > 0x20 && c != 0x7f; });
}

/// USER@REALM: no colon, no slash, no blank. Source: pve-access-control, PVE::Auth::Plugin.
bool isUser(QByteArrayView text)
{
    const qsizetype at = text.lastIndexOf('@');
    const QByteArrayView realm = text.sliced(at + 1);
    return at > 0 && !realm.isEmpty() && !realm.contains('!') && !text.contains('/')
        && hasOnlyPlainLetters(text);
}

// USER@REALM!ID=SECRET; the server cuts at a semicolon and splits at the last `=`.
bool isToken(QByteArrayView token)
{
    const qsizetype at = token.indexOf('@');
    const qsizetype bang = token.indexOf('!', at + 1);
    const qsizetype equals = token.indexOf('=', bang + 1);
    const bool hasParts = at > 0 && bang > at + 1 && equals > bang + 1 && equals + 1 < token.size();
    return hasParts && hasOnlyPlainLetters(token)
        && std::ranges::all_of(token, [](char c) { return quint8(c) < 0x7f && c != ';'; });
}

Error refused(const QString &server, const QString &words)
{
    return {ErrorCode::PermissionDenied,
        Text::tr("%1 refused the login; check user name, realm (root@pam, name@pve) and "
                 "password, and the code if one was asked for.")
            .arg(server),
        words,
        {}};
}

/// `data` of the answer to a login. Repeating one does no harm: a lost answer is no more than that.
Async<QJsonObject> post(std::shared_ptr<const HttpTransport> http,
    FormParameters parameters,
    std::chrono::milliseconds deadline,
    std::stop_token stop)
{
    HttpRequest request {"POST",
        "/api2/json/access/ticket",
        {{"Content-Type", "application/x-www-form-urlencoded"}},
        {},
        encodeForm(parameters)};
    const auto response = co_await http->send(std::move(request), deadline, std::move(stop));
    const QString server = http->endpoint().host;
    if (!response) {
        Error error = response.error();
        if (error.code == ErrorCode::UnknownOutcome) {
            error.code = ErrorCode::Unreachable;
            error.message
                = Text::tr("%1 did not respond to the login request; try again.").arg(server);
        }
        co_return std::unexpected(error);
    }
    if (response->status == 401) {
        co_return std::unexpected(refused(server, response->reason));
    }
    if (response->status != 200) {
        co_return std::unexpected(explainProxmoxAnswer(*response, server, true));
    }
    co_return QJsonDocument::fromJson(response->body).object()["data"_L1].toObject();
}

/// What the second factor may be, from `PVE:!tfa!{…}:…`, whose JSON is percent-encoded.
QJsonObject factorsOf(const QString &ticket)
{
    const QString challenge = ticket.section(u':', 1, 1);
    if (!challenge.startsWith("!tfa!"_L1)) {
        return {};
    }
    const QByteArray json = QByteArray::fromPercentEncoding(challenge.sliced(5).toUtf8());
    return QJsonDocument::fromJson(json).object();
}

bool canBeTyped(const QJsonObject &factors)
{
    const QJsonValue recovery = factors["recovery"_L1];
    return factors.isEmpty() || factors["totp"_L1].toBool() || factors["totp"_L1].toInt() == 1
        || (!recovery.isUndefined() && !recovery.isNull());
}

/// Six digits are an app's; anything else is a recovery key.
QString answerTo(const Secret &code)
{
    const QString text = QString::fromUtf8(code.reveal().toByteArray()).simplified().remove(u' ');
    const bool isDigits = text.size() <= 8
        && std::ranges::all_of(text, [](QChar c) { return c >= u'0' && c <= u'9'; });
    return (isDigits ? u"totp:"_s : u"recovery:"_s) + text;
}

Async<QJsonObject> answerChallenge(std::shared_ptr<const HttpTransport> http,
    AskCode ask,
    QString user,
    QString challenge,
    std::chrono::milliseconds deadline,
    std::stop_token stop)
{
    const QString server = http->endpoint().host;
    if (!canBeTyped(factorsOf(challenge))) {
        co_return failure(ErrorCode::PermissionDenied,
            Text::tr("The second factor of %1 works only in a browser; create an API token and use "
                     "it instead.")
                .arg(user));
    }
    if (!ask) {
        co_return failure(ErrorCode::PermissionDenied,
            Text::tr("%1 requires a two-factor code for %2, but Castello cannot prompt for it in "
                     "an unattended operation. Use an API token, or start the operation yourself.")
                .arg(server, user));
    }
    CASTELLO_CO_TRY(code, ask(user, server, stop));
    const FormParameters parameters {
        {u"username"_s, user}, {u"password"_s, answerTo(code)}, {u"tfa-challenge"_s, challenge}};
    co_return co_await post(http, parameters, deadline, stop);
}

} // namespace

struct ProxmoxLogins::Book
{
    std::shared_ptr<const Clock> clock;
    std::list<Session> sessions; ///< none is ever taken out: references stay good

    Session &sessionOf(const SocketAddress &server, const ProxmoxCredentials &person)
    {
        const auto found = std::ranges::find_if(sessions, [&](const Session &session) {
            return session.server == server && session.person.name == person.name
                && session.person.secret == person.secret;
        });
        return found != sessions.end() ? *found : sessions.emplace_back(server, person);
    }
    /// The login has ended: everybody who waits for it has its result.
    static void finish(Session &session, const Result<ProxmoxTicket> &result)
    {
        session.isLoggingIn = false;
        ++session.logins;
        session.failure.reset();
        if (result) {
            session.ticket = *result;
        } else {
            session.failure = result.error();
        }
        for (QTimer *timer : std::exchange(session.waiting, {})) {
            timer->start(0);
        }
    }

    static Async<ProxmoxTicket> logIn(std::shared_ptr<Book> book,
        AskCode ask,
        std::shared_ptr<const HttpTransport> http,
        ProxmoxCredentials credentials,
        std::chrono::milliseconds deadline,
        std::stop_token stop);
    static Async<ProxmoxTicket> take(std::shared_ptr<Book> book,
        AskCode ask,
        std::shared_ptr<const HttpTransport> http,
        ProxmoxCredentials credentials,
        std::chrono::milliseconds deadline,
        std::stop_token stop);
};

Result<ProxmoxCredentials> ProxmoxCredentials::parse(const Secret &text)
{
    const QByteArrayView whole = text.reveal().trimmed();
    const qsizetype colon = whole.indexOf(':');
    if (colon > 0 && colon + 1 < whole.size() && isUser(whole.first(colon))) {
        return ProxmoxCredentials {Kind::Password,
            QString::fromUtf8(whole.first(colon)),
            Secret(whole.sliced(colon + 1).toByteArray())};
    }
    if (isToken(whole)) {
        return ProxmoxCredentials {Kind::Token,
            QString::fromLatin1(whole.first(whole.lastIndexOf('='))),
            Secret(whole.toByteArray())};
    }
    return failure(ErrorCode::InvalidInput,
        Text::tr("The Proxmox credentials are incomplete; enter a token as USER@REALM!ID=SECRET, "
                 "for example castello@pve!app=…, or a user and password as USER@REALM:PASSWORD."));
}

ProxmoxLogins::ProxmoxLogins()
    : ProxmoxLogins(AskCode())
{ }

ProxmoxLogins::ProxmoxLogins(AskCode ask)
    : ProxmoxLogins(std::move(ask), std::make_shared<SystemClock>())
{ }

ProxmoxLogins::ProxmoxLogins(AskCode ask, std::shared_ptr<const Clock> clock)
    : m_book(std::make_shared<Book>(std::move(clock), std::list<Session>()))
    , m_ask(std::move(ask))
{ }

ProxmoxLogins::ProxmoxLogins(const ProviderLogins &person)
    : m_book(person.sessions<ProxmoxLogins>().m_book)
    , m_ask(person.asker())
{ }

void ProxmoxLogins::forget(const SocketAddress &server, const ProxmoxCredentials &person) const
{
    m_book->sessionOf(server, person).ticket.reset();
}

// With the ticket that there is, if the server still takes it; else with the password, and the
// second factor if there is one.
Async<ProxmoxTicket> ProxmoxLogins::Book::logIn(std::shared_ptr<Book> book,
    AskCode ask,
    std::shared_ptr<const HttpTransport> http,
    ProxmoxCredentials credentials,
    std::chrono::milliseconds deadline,
    std::stop_token stop)
{
    const auto old = book->sessionOf(http->endpoint(), credentials).ticket;
    const auto now = book->clock->now();
    FormParameters parameters {{u"username"_s, credentials.name}, {u"password"_s, {}}};
    Result<QJsonObject> answer = std::unexpected(Error {});
    if (old) {
        parameters[1].second = QString::fromUtf8(old->cookie.reveal().toByteArray());
        answer = co_await post(http, parameters, deadline, stop);
    }
    if (old && !answer && answer.error().code != ErrorCode::PermissionDenied
        && now - old->issued < kLifetime) {
        co_return *old; // nobody could be asked now, and it is still good for a while
    }
    if (!old || (!answer && answer.error().code == ErrorCode::PermissionDenied)) {
        parameters[1].second = QString::fromUtf8(credentials.secret.reveal().toByteArray());
        answer = co_await post(http, parameters, deadline, stop);
    }
    if (answer && (*answer)["NeedTFA"_L1].toInt() == 1) {
        const QString challenge = (*answer)["ticket"_L1].toString();
        answer = co_await answerChallenge(http, ask, credentials.name, challenge, deadline, stop);
    }
    if (!answer) {
        co_return std::unexpected(answer.error());
    }
    const ProxmoxTicket ticket {Secret((*answer)["ticket"_L1].toString().toUtf8()),
        Secret((*answer)["CSRFPreventionToken"_L1].toString().toUtf8()),
        now};
    if (ticket.cookie.isEmpty() || ticket.csrf.isEmpty()) {
        co_return failure(ErrorCode::Unexpected,
            Text::tr("%1 does not respond like a Proxmox server; check the address and the port.")
                .arg(http->endpoint().host));
    }
    co_return ticket;
}

Async<ProxmoxTicket> ProxmoxLogins::Book::take(std::shared_ptr<Book> book,
    AskCode ask,
    std::shared_ptr<const HttpTransport> http,
    ProxmoxCredentials credentials,
    std::chrono::milliseconds deadline,
    std::stop_token stop)
{
    Session &current = book->sessionOf(http->endpoint(), credentials);
    if (current.ticket && book->clock->now() - current.ticket->issued < kRenewal) {
        co_return ProxmoxTicket(*current.ticket); // QCoro would move it out of the book
    }
    if (!current.isLoggingIn) {
        current.isLoggingIn = true;
        const auto ticket = co_await logIn(book, ask, http, credentials, deadline, stop);
        finish(current, ticket);
        co_return ticket;
    }
    const int before = current.logins;
    QTimer turn;
    turn.setSingleShot(true);
    turn.start(kLongestLogin);
    current.waiting.append(&turn);
    {
        const std::stop_callback wake(stop, [&turn] { turn.start(0); });
        co_await turn;
    }
    current.waiting.removeAll(&turn);
    // A copy: QCoro moves out of whatever is returned by name.
    const Session session = current;
    if (stop.stop_requested()) {
        co_return failure(ErrorCode::Cancelled,
            Text::tr("The login to %1 was cancelled.").arg(http->endpoint().host));
    }
    if (session.logins != before && session.ticket && !session.failure) {
        co_return *session.ticket;
    }
    co_return std::unexpected(session.failure.value_or(Error {ErrorCode::Timeout,
        Text::tr("The login to %1 took too long; try again.").arg(http->endpoint().host),
        {},
        {}}));
}

Async<ProxmoxTicket> ProxmoxLogins::ticket(std::shared_ptr<const HttpTransport> http,
    ProxmoxCredentials credentials,
    std::chrono::milliseconds deadline,
    std::stop_token stop) const
{
    return Book::take(
        m_book, m_ask, std::move(http), std::move(credentials), deadline, std::move(stop));
}

} // namespace castello
