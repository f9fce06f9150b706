// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/secrets/keystores/sopsidentities.h"

#include "model/system/environment.h"

#include <QDir>
#include <QFile>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

QString settingsFolderOfSops()
{
#if defined(Q_OS_WIN)
    return qEnvironmentVariable("APPDATA");
#else
#if defined(Q_OS_MACOS)
    const QString usual = QDir::homePath() + u"/Library/Application Support"_s;
#else
    const QString usual = QDir::homePath() + u"/.config"_s;
#endif
    const QString named = qEnvironmentVariable("XDG_CONFIG_HOME");
    return named.isEmpty() ? usual : named;
#endif
}

} // namespace

QList<AgeIdentity> identitiesOfSops()
{
    constexpr qint64 kLongestKeyFile = qint64(1) << 20;
    QList<Secret> texts {Secret(environmentBytes("SOPS_AGE_KEY"))};
    for (const QString &path : {qEnvironmentVariable("SOPS_AGE_KEY_FILE"),
             QString(settingsFolderOfSops() + u"/sops/age/keys.txt"_s)}) {
        if (QFile file(path); !path.isEmpty() && file.open(QIODevice::ReadOnly)) {
            texts.append(Secret(file.read(kLongestKeyFile)));
        }
    }
    QList<AgeIdentity> identities;
    for (const Secret &text : std::as_const(texts)) {
        identities += AgeIdentity::parseFile(text).value_or(QList<AgeIdentity>());
    }
    return identities;
}

} // namespace castello
