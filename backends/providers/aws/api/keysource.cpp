// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/providers/aws/api/keysource.h"

#include "backends/providers/aws/api/keyprocess.h"
#include "backends/providers/credentials.h"
#include "model/base/shellword.h"
#include "model/base/text.h"

#include <QDir>
#include <QFile>

namespace castello::aws {

using namespace Qt::StringLiterals;

namespace {

constexpr auto kProfilePrefix = "profile:"_L1;
constexpr std::chrono::minutes kProgramPatience {2}; ///< it may ask for a finger or a passphrase
constexpr qint64 kLongestProfileFile = 4 << 20;

Async<AccessKeys> alreadyKnown(Result<AccessKeys> keys)
{
    co_return keys;
}

Result<AccessKeys> keysOfEnvironment(const QProcessEnvironment &environment)
{
    const AccessKeys keys {environment.value(u"AWS_ACCESS_KEY_ID"_s).toUtf8(),
        Secret(environment.value(u"AWS_SECRET_ACCESS_KEY"_s).toUtf8()),
        Secret(environment.value(u"AWS_SESSION_TOKEN"_s).toUtf8())};
    if (!keys.isPlausible()) {
        return failure(ErrorCode::InvalidInput,
            Text::tr("AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY do not contain a valid pair of "
                     "AWS keys; set both, or neither."));
    }
    return keys;
}

/// A file that is not there is empty.
Result<Secret> readProfileFile(
    const QProcessEnvironment &environment, const QString &variable, const QString &usualName)
{
    QString path = environment.value(variable, u"~/.aws/"_s + usualName);
    if (path.startsWith("~/"_L1)) {
        path.replace(0, 1, environment.value(u"HOME"_s, QDir::homePath()));
    }
    QFile file(path);
    if (!file.exists()) {
        return Secret();
    }
    if (!file.open(QIODevice::ReadOnly | QIODevice::Unbuffered)) {
        return failure(ErrorCode::PermissionDenied,
            Text::tr("%1 cannot be read; check the file's owner and permissions.").arg(path),
            file.errorString());
    }
    return Secret(file.read(std::min(file.size(), kLongestProfileFile)));
}

/// For another program: without Castello's own secrets, and with no way to a metadata address.
QProcessEnvironment handedOn(QProcessEnvironment environment)
{
    for (const QString &name : environment.keys()) {
        if (name.startsWith("CASTELLO_"_L1) || name.startsWith("SOPS_AGE_"_L1)
            || name.startsWith("AWS_CONTAINER_"_L1)) {
            environment.remove(name);
        }
    }
    environment.insert(u"AWS_EC2_METADATA_DISABLED"_s, u"true"_s);
    return environment;
}

QString loginAdvice(NeedsAwsCli::Login login, const QString &profile)
{
    const QString word = localShellWord(profile);
    switch (login) {
    case NeedsAwsCli::Login::SingleSignOn:
        return Text::tr("Sign in to AWS with: %1").arg(u"aws sso login --profile "_s + word);
    case NeedsAwsCli::Login::Console:
        return Text::tr("Sign in to AWS with: %1").arg(u"aws login --profile "_s + word);
    case NeedsAwsCli::Login::Mfa:
        return Text::tr("The profile needs an MFA code, which Castello cannot ask for. Enter it in "
                        "a terminal, and the AWS CLI keeps the session: %1")
            .arg(u"aws sts get-caller-identity --profile "_s + word);
    case NeedsAwsCli::Login::Other:
        break;
    }
    return Text::tr("To see why the AWS CLI failed, run: %1")
        .arg(u"aws sts get-caller-identity --profile "_s + word);
}

Async<AccessKeys> askAwsCli(QString profile,
    NeedsAwsCli::Login login,
    QProcessEnvironment environment,
    std::stop_token stop)
{
    const KeyCommand command {
        {u"aws"_s, u"configure"_s, u"export-credentials"_s, u"--profile="_s + profile}};
    auto keys = co_await runKeyCommand(command, environment, kProgramPatience, stop);
    if (!keys && keys.error().code == ErrorCode::NotFound) {
        keys.error().message
            = Text::tr("The AWS profile “%1” does not contain keys; install version 2 of the AWS "
                       "CLI, which Castello uses to get them.")
                  .arg(profile);
    } else if (!keys
        && (keys.error().code == ErrorCode::PermissionDenied
            || keys.error().code == ErrorCode::Timeout)) {
        keys.error().message = Text::tr("The AWS CLI returned no keys for the profile “%1”. %2")
                                   .arg(profile, loginAdvice(login, profile));
    }
    co_return keys;
}

Async<AccessKeys> keysOfProfile(
    const QString &name, const QProcessEnvironment &environment, const std::stop_token &stop)
{
    const auto own
        = readProfileFile(environment, u"AWS_SHARED_CREDENTIALS_FILE"_s, u"credentials"_s);
    const auto config = readProfileFile(environment, u"AWS_CONFIG_FILE"_s, u"config"_s);
    if (!own || !config) {
        return alreadyKnown(std::unexpected(own ? config.error() : own.error()));
    }
    const auto profile = findProfile({*own, *config}, name);
    if (!profile) {
        return alreadyKnown(std::unexpected(profile.error()));
    }
    if (const auto *keys = std::get_if<AccessKeys>(&*profile)) {
        return alreadyKnown(*keys);
    }
    if (const auto *command = std::get_if<KeyCommand>(&*profile)) {
        return runKeyCommand(*command, handedOn(environment), kProgramPatience, stop);
    }
    return askAwsCli(name, std::get<NeedsAwsCli>(*profile).login, handedOn(environment), stop);
}

Async<AccessKeys> keysOfStore(std::shared_ptr<KeyStore> store, QString entry)
{
    CASTELLO_CO_TRY(login, findLogin(store, entry, keysServer()));
    co_return keysFromText(login.credentials).transform_error([&entry](Error error) {
        return std::move(error).within(entry);
    });
}

} // namespace

KeySource fixedKeys(AccessKeys keys)
{
    return [keys = std::move(keys)](const std::stop_token &) { return alreadyKnown(keys); };
}

QUrl keysServer()
{
    return QUrl(u"https://amazonaws.com:443"_s);
}

bool namesStoreEntry(const QString &credentials)
{
    return !credentials.isEmpty() && !credentials.startsWith(kProfilePrefix);
}

KeySource keysNamed(
    QString credentials, std::shared_ptr<KeyStore> store, QProcessEnvironment environment)
{
    return [=](const std::stop_token &stop) {
        if (namesStoreEntry(credentials)) {
            return keysOfStore(store, credentials);
        }
        if (!credentials.isEmpty()) {
            return keysOfProfile(credentials.mid(kProfilePrefix.size()), environment, stop);
        }
        if (!environment.value(u"AWS_ACCESS_KEY_ID"_s).isEmpty()) {
            return alreadyKnown(keysOfEnvironment(environment));
        }
        // In the order of version 2 of the AWS CLI.
        QStringList profiles {environment.value(u"AWS_PROFILE"_s),
            environment.value(u"AWS_DEFAULT_PROFILE"_s),
            u"default"_s};
        profiles.removeAll(QString());
        return keysOfProfile(profiles.first(), environment, stop);
    };
}

} // namespace castello::aws
