// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/secretinput.h"

#include "app/cli/interrupt.h"
#include "app/cli/terminal.h"
#include "model/system/environment.h"

#include <QCoreApplication>

#include <cstdio>

namespace castello::cli {

Result<Secret> readSecretLine(const QString &prompt)
{
    QByteArray line;
    constexpr qsizetype kLongest = 16384;
    line.reserve(kLongest); // never grown, so that no copy is left behind
    const TypingCanEnd typingCanEnd;
    HiddenInput input;
    if (input.isTerminal()) {
        std::fputs((prompt + QStringLiteral(" ")).toUtf8().constData(), stderr);
        std::fflush(stderr);
    }
    const auto goesOn
        = [&line] { return line.startsWith("-----BEGIN") && !line.contains("-----END"); };
    for (int c = input.readByte(); c != EOF && (c != '\n' || goesOn()) && line.size() < kLongest;
        c = input.readByte()) {
        line.append(char(c));
    }
    if (line.endsWith('\r')) {
        line.chop(1);
    }
    if (line.isEmpty()) {
        return failure(ErrorCode::InvalidInput,
            QCoreApplication::translate(
                "castello::cli", "no secret was typed; nothing was stored"));
    }
    return Secret(std::move(line));
}

Async<Secret> askCode(QString user, QString server, std::stop_token)
{
    co_return readSecretLine(QCoreApplication::translate("castello::cli",
        "%1 asks for the second factor of %2: six digits, or a recovery key (not shown):")
            .arg(server, user));
}

Result<Secret> readPassphrase(PassphraseKeyStore::Purpose purpose)
{
    if (qEnvironmentVariableIsSet("CASTELLO_PASSPHRASE")) {
        Secret passphrase(environmentBytes("CASTELLO_PASSPHRASE"));
        qunsetenv("CASTELLO_PASSPHRASE"); // children need not know it
        return passphrase;
    }
    auto passphrase = readSecretLine(
        QCoreApplication::translate("castello::cli", "Passphrase of the key file:"));
    if (!passphrase || purpose == PassphraseKeyStore::Purpose::OpenFile) {
        return passphrase;
    }
    const auto again = readSecretLine(QCoreApplication::translate(
        "castello::cli", "Repeat the passphrase for the new key file:"));
    if (!again || *again != *passphrase) {
        return failure(ErrorCode::InvalidInput,
            QCoreApplication::translate(
                "castello::cli", "the two passphrases differ; nothing was stored"));
    }
    return passphrase;
}

} // namespace castello::cli
