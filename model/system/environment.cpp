// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/system/environment.h"

#include <QDir>
#include <QStandardPaths>

using namespace Qt::StringLiterals;

namespace castello {

QString userFolder(UserFolder kind)
{
    const QString home = qEnvironmentVariable("CASTELLO_HOME");
    const auto choose = [&home](QStandardPaths::StandardLocation usual, const QString &name) {
        return home.isEmpty() ? QStandardPaths::writableLocation(usual) + u"/castello"_s
                              : QDir(home).absoluteFilePath(name);
    };
    switch (kind) {
    case UserFolder::Config:
        return choose(QStandardPaths::GenericConfigLocation, u"config"_s);
    case UserFolder::State:
        return choose(QStandardPaths::GenericStateLocation, u"state"_s);
    case UserFolder::Cache:
        break;
    }
    return choose(QStandardPaths::GenericCacheLocation, u"cache"_s);
}

QByteArray environmentBytes(const char *name)
{
#ifdef Q_OS_WIN
    return qEnvironmentVariable(name).toUtf8();
#else
    return qgetenv(name);
#endif
}

} // namespace castello
