// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/git/gitaccess.h"

#include "backends/async/pool.h"
#include "backends/git/gitobjects_p.h"
#include "backends/git/gitwire_p.h"
#include "model/base/text.h"

namespace castello {

using namespace git;

namespace {

Result<QByteArray> readHostKeyNow(const QString &url)
{
    prepareLibrary();
    QByteArray key;
    git_remote_connect_options options = GIT_REMOTE_CONNECT_OPTIONS_INIT;
    options.callbacks.payload = &key;
    options.callbacks.certificate_check
        = [](git_cert *certificate, int, const char *, void *found) {
              const auto *host = reinterpret_cast<const git_cert_hostkey *>(certificate);
              if (certificate->cert_type == GIT_CERT_HOSTKEY_LIBSSH2
                  && (host->type & GIT_CERT_SSH_RAW) != 0) {
                  *static_cast<QByteArray *>(found)
                      = QByteArray(host->hostkey, qsizetype(host->hostkey_len));
              }
              return int(GIT_EUSER); // ends the connection before the login
          };
    RemotePtr connection;
    if (git_remote_create_detached(connection.fill(), url.toUtf8().constData()) == 0) {
        (void)callRemote("host-key", {}, [&] {
            return git_remote_connect_ext(connection.get(), GIT_DIRECTION_FETCH, &options);
        });
    }
    if (key.isEmpty()) {
        return failure(ErrorCode::Unreachable,
            Text::tr("%1 cannot be reached; check the address and this computer's network")
                .arg(url),
            lastWords());
    }
    return key;
}

} // namespace

Async<void> testGitAccess(GitRemote remote, GitAccess access, std::stop_token stop)
{
    const git_direction direction
        = access == GitAccess::Write ? GIT_DIRECTION_PUSH : GIT_DIRECTION_FETCH;
    const auto tip = co_await runInPool([=] { return askTip(remote, stop, direction); }, stop);
    co_return tip.transform([](const auto &) { });
}

Async<QByteArray> readHostKey(QString url, std::stop_token stop)
{
    auto key = co_await runInPool([url] { return readHostKeyNow(url); }, stop);
    co_return key;
}

} // namespace castello
