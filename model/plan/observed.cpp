// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/plan/observed.h"

#include <QCryptographicHash>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QRegularExpression>

#include <algorithm>
#include <ranges>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

// The description can be written by anybody with rights at the provider, so what we take from it is
// checked as any other input: these names end up in messages and in calls to Kubernetes.
bool isDnsLabel(const QString &text)
{
    static const QRegularExpression pattern(u"\\A[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?\\z"_s);
    return pattern.match(text).hasMatch();
}

bool isDigestOrEmpty(const QString &text)
{
    static const QRegularExpression pattern(u"\\A([0-9a-f]{64})?\\z"_s);
    return pattern.match(text).hasMatch();
}

QString canonical(const QUuid &uuid)
{
    return uuid.toString(QUuid::WithoutBraces);
}

/// Null unless the text is a UUID as we write it.
QUuid readUuid(const QJsonValue &value)
{
    const auto uuid = QUuid::fromString(value.toString());
    return canonical(uuid) == value.toString() ? uuid : QUuid();
}

QString toText(const QDateTime &time)
{
    return time.toUTC().toString(Qt::ISODate);
}

/// Invalid unless the text is a time as we write it.
QDateTime readTime(const QJsonValue &value)
{
    const auto time = QDateTime::fromString(value.toString(), Qt::ISODate);
    return time.isValid() && toText(time) == value.toString() ? time : QDateTime();
}

QJsonObject toJson(const Lease &lease)
{
    return {
        {u"holder"_s, canonical(lease.holder)},
        {u"who"_s, lease.who},
        {u"since"_s, toText(lease.since)},
        {u"until"_s, toText(lease.until)},
    };
}

/// Nothing unless it is one as we write it.
std::optional<Lease> readLease(const QJsonObject &fields)
{
    static const QRegularExpression name(u"\\A[^\\p{C}]{1,200}\\z"_s);
    const Lease lease {readUuid(fields.value("holder"_L1)),
        fields.value("who"_L1).toString(),
        readTime(fields.value("since"_L1)),
        readTime(fields.value("until"_L1))};
    const bool isReadable = !lease.holder.isNull() && name.match(lease.who).hasMatch()
        && lease.since.isValid() && lease.until.isValid();
    return isReadable && toJson(lease) == fields ? std::optional(lease) : std::nullopt;
}

} // namespace

bool OwnershipClaim::hasConfig() const
{
    return !configDigest.isEmpty() && configDigest != unknownConfigDigest();
}

QString configDigestOf(QByteArrayView config)
{
    return QString::fromLatin1(
        QCryptographicHash::hash(config, QCryptographicHash::Sha256).toHex());
}

QString unknownConfigDigest()
{
    return QString(64, u'0');
}

QString ownershipTag(const QUuid &castle)
{
    return u"castello-"_s + canonical(castle).left(8);
}

QString writeOwnershipClaim(const OwnershipClaim &claim)
{
    QJsonObject fields {
        {u"castle"_s, canonical(claim.castle)},
        {u"name"_s, claim.castleName},
        {u"machine"_s, canonical(claim.machine)},
        {u"machineName"_s, claim.machineName},
        {u"config"_s, claim.configDigest},
    };
    if (claim.clone) {
        fields.insert(u"clone"_s, canonical(*claim.clone));
    }
    if (claim.lease) {
        fields.insert(u"lease"_s, toJson(*claim.lease));
    }
    if (claim.bornAt) {
        fields.insert(u"born"_s, toText(*claim.bornAt));
    }
    if (claim.managesImage) {
        fields.insert(u"image"_s, true);
    }
    if (claim.hasSecureBoot) {
        fields.insert(u"secureBoot"_s, true);
    }
    if (!claim.devices.isEmpty()) {
        fields.insert(u"devices"_s, QJsonArray::fromStringList(claim.devices));
    }
    const QJsonObject line {{u"castello"_s, fields}};
    return QString::fromUtf8(QJsonDocument(line).toJson(QJsonDocument::Compact));
}

static std::optional<OwnershipClaim> readClaimLine(const QString &line)
{
    const QJsonObject object = QJsonDocument::fromJson(line.trimmed().toUtf8()).object();
    QJsonObject fields = object.value("castello"_L1).toObject();
    const QJsonValue clone = fields.take("clone"_L1);
    const QJsonValue lease = fields.take("lease"_L1);
    const QJsonValue born = fields.take("born"_L1);
    const QJsonValue image = fields.take("image"_L1);
    const QJsonValue secureBoot = fields.take("secureBoot"_L1);
    const QJsonValue devices = fields.take("devices"_L1);
    static const QStringList keys {
        u"castle"_s, u"config"_s, u"machine"_s, u"machineName"_s, u"name"_s};
    if (object.size() != 1 || fields.keys() != keys) {
        return std::nullopt;
    }
    OwnershipClaim claim {readUuid(fields.value("castle"_L1)),
        fields.value("name"_L1).toString(),
        readUuid(fields.value("machine"_L1)),
        fields.value("machineName"_L1).toString(),
        fields.value("config"_L1).toString(u"not text"_s),
        {}};
    claim.managesImage = image.toBool();
    claim.hasSecureBoot = secureBoot.toBool();
    claim.devices = devices.toVariant().toStringList();
    if (!clone.isUndefined()) {
        claim.clone = readUuid(clone);
    }
    if (!lease.isUndefined()) {
        claim.lease = readLease(lease.toObject());
    }
    if (!born.isUndefined()) {
        claim.bornAt = readTime(born);
    }
    if (claim.castle.isNull() || claim.machine.isNull() || !isDnsLabel(claim.castleName)
        || !isDnsLabel(claim.machineName) || !isDigestOrEmpty(claim.configDigest)
        || (claim.clone && claim.clone->isNull()) || (!lease.isUndefined() && !claim.lease)
        || (claim.bornAt && !claim.bornAt->isValid())) {
        return std::nullopt;
    }
    return claim;
}

std::optional<OwnershipClaim> readOwnershipClaim(const QString &description)
{
    const QStringList lines = description.split(u'\n');
    for (const QString &line : lines | std::views::reverse) {
        if (auto claim = readClaimLine(line)) {
            return claim;
        }
    }
    return std::nullopt;
}

QString withOwnershipClaim(const QString &description, const OwnershipClaim &claim)
{
    QStringList lines = description.split(u'\n');
    const bool hadClaim
        = lines.removeIf([](const QString &line) { return readClaimLine(line).has_value(); }) > 0;
    if (!lines.isEmpty() && lines.last().isEmpty() && (!hadClaim || description.endsWith(u'\n'))) {
        lines.removeLast();
    }
    return (lines << writeOwnershipClaim(claim)).join(u'\n');
}

QDateTime oldestCreation(const QList<ObservedVm> &vms)
{
    QList<QDateTime> times; // an invalid time sorts first
    for (const ObservedVm &vm : vms) {
        times.append(vm.claim ? vm.claim->bornAt.value_or(QDateTime()) : QDateTime());
    }
    return times.isEmpty() ? QDateTime() : std::ranges::min(times);
}

void ObservedVm::describe(const QString &text)
{
    description = text;
    claim = readOwnershipClaim(text);
}

QStringList machineTags(const QUuid &castle, MachineRole role)
{
    return {
        ownershipTag(castle), role == MachineRole::ControlPlane ? u"controlplane"_s : u"worker"_s};
}

} // namespace castello
