// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/etcd/recoverystate.h"

#include "backends/engine/core/site.h"
#include "model/system/files.h"

#include <QCoreApplication>
#include <QDir>
#include <QJsonDocument>
#include <QJsonObject>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

QString pathOf(const Site &site)
{
    return QDir(site.stateFolder).filePath(u"recovery.json"_s);
}

} // namespace

std::optional<RecoveryState> readRecoveryState(const Site &site)
{
    QFile file(pathOf(site));
    if (!file.open(QIODevice::ReadOnly)) {
        return std::nullopt;
    }
    const QJsonObject json = QJsonDocument::fromJson(file.readAll()).object();
    RecoveryState state {json[u"snapshot"_s].toString(), {}};
    const auto machine = QUuid::fromString(json[u"machine"_s].toString());
    if (!machine.isNull()) {
        state.machine = MachineId {machine};
    }
    return state.snapshot.isEmpty() ? std::nullopt : std::optional(state);
}

Result<void> writeRecoveryState(const Site &site, const RecoveryState &state)
{
    QJsonObject json {{u"snapshot"_s, state.snapshot}};
    if (state.machine) {
        json[u"machine"_s] = state.machine->toString();
    }
    QDir().mkpath(site.stateFolder);
    if (const auto written = replaceFile(pathOf(site), QJsonDocument(json).toJson()); !written) {
        return writeFailure(written.error(),
            ErrorCode::PermissionDenied,
            QCoreApplication::translate("castello::Recovery",
                "%1 cannot be written, so the recovery was not started; free up disk space, or "
                "make the folder writable")
                .arg(QDir::toNativeSeparators(pathOf(site))));
    }
    return {};
}

void forgetRecoveryState(const Site &site)
{
    QFile::remove(pathOf(site));
}

} // namespace castello
