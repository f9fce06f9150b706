// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/savedplan.h"

#include "model/base/text.h"
#include "model/plan/planjson.h"
#include "model/system/files.h"

#include <QCryptographicHash>
#include <QFile>
#include <QJsonDocument>
#include <QJsonObject>

namespace castello::cli {

using namespace Qt::StringLiterals;

namespace {

/// What a plan is only good for.
QJsonObject purposeOf(const CastleDocument &document, const Arguments &arguments)
{
    const QByteArray digest
        = QCryptographicHash::hash(document.text(), QCryptographicHash::Sha256).toHex();
    const QString place = arguments.target.isLab() ? u"lab"_s : u"providers"_s;
    return {{u"castle"_s, QString::fromLatin1(digest)},
        {u"place"_s,
            arguments.target.provider.isEmpty() ? place
                                                : place + u'/' + arguments.target.provider}};
}

} // namespace

Result<void> savePlan(const QString &path,
    const Plan &plan,
    const CastleDocument &document,
    const Arguments &arguments)
{
    const QJsonObject saved {{u"for"_s, purposeOf(document, arguments)},
        {u"plan"_s, QJsonDocument::fromJson(planToJson(plan)).object()}};
    if (const auto written = replaceFile(path, QJsonDocument(saved).toJson()); !written) {
        return writeFailure(written.error(),
            ErrorCode::InvalidInput,
            Text::tr("the plan cannot be written to %1 (%2); choose another path")
                .arg(path, written.error().detail));
    }
    return {};
}

Result<Plan> readSavedPlan(
    const QString &path, const CastleDocument &document, const Arguments &arguments)
{
    QFile file(path);
    if (!file.open(QIODevice::ReadOnly)) {
        return failure(ErrorCode::NotFound,
            Text::tr("the plan %1 cannot be read (%2); the plan command writes it with --out")
                .arg(path, file.errorString()));
    }
    const QJsonObject saved = QJsonDocument::fromJson(file.readAll()).object();
    auto plan = planFromJson(QJsonDocument(saved.value("plan"_L1).toObject()).toJson());
    if (!plan) {
        return std::unexpected(std::move(plan).error().within(path));
    }
    if (saved.value("for"_L1).toObject() != purposeOf(document, arguments)) {
        return failure(ErrorCode::Conflict,
            Text::tr("the plan %1 was created for another castle file, another version of this "
                     "file, or another target (the lab or your providers); nothing was done. "
                     "Create the plan again")
                .arg(path));
    }
    return plan;
}

} // namespace castello::cli
