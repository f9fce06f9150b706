// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/providers/proxmox/proxmoxkeys.h"

#include "model/base/text.h"
#include "model/castle/providerkeys.h"

#include <QRegularExpression>

namespace castello::grammar {

using namespace Qt::StringLiterals;

template <>
inline constexpr auto kNames<ImagePath> = std::to_array<Name<ImagePath>>({
    {u"auto", ImagePath::Auto},
    {u"import", ImagePath::Import},
    {u"iso", ImagePath::Iso},
});

template <>
inline constexpr auto kNames<ImageTransfer> = std::to_array<Name<ImageTransfer>>({
    {u"auto", ImageTransfer::Auto},
    {u"download", ImageTransfer::Download},
    {u"upload", ImageTransfer::Upload},
});

static bool read(const Cursor &cursor, VmidRange &target)
{
    static const QRegularExpression form(
        QStringLiteral(R"(\A([1-9][0-9]{0,8})(?:-([1-9][0-9]{0,8}))?\z)"));
    const std::optional<QString> text = cursor.expectScalar();
    if (!text) {
        return false;
    }
    const QRegularExpressionMatch match = form.match(*text);
    const int first = match.captured(1).toInt();
    const int last = match.hasCaptured(2) ? match.captured(2).toInt() : first;
    if (!match.hasMatch() || last < first) {
        cursor.report(QStringLiteral("bad-value"),
            Text::tr("“%1” is not a range of VMIDs; write the first and the last, for example "
                     "420-499")
                .arg(*text));
        return false;
    }
    target = {first, last};
    return true;
}

static void write(const LeafWriter &writer, const VmidRange &range)
{
    writer.value(u"%1-%2"_s.arg(range.first).arg(range.last));
}

namespace {

struct NameOrVmid
{
    static bool readInto(const Cursor &cursor, QString &target)
    {
        if (cursor.value().kind() != YamlValue::Kind::Integer) {
            return read(cursor, target);
        }
        int vmid = 0;
        const bool isGood = readInteger(cursor, 100, 999'999'999, vmid);
        target = isGood ? QString::number(vmid) : QString();
        return isGood;
    }
};

constexpr auto kStorageKeys = std::to_array<Field<ProviderSettings>>({
    required<&ProxmoxSettings::diskStorage>(u"disks"),
    required<&ProxmoxSettings::imageStorage>(u"images"),
});

constexpr auto kSettingsKeys = std::to_array<Field<ProviderSettings>>({
    required<&ProxmoxSettings::url>(u"url"),
    optional<&ProxmoxSettings::fingerprint>(u"fingerprint"),
    optional<&ProxmoxSettings::authority>(u"authority"),
    required<&ProxmoxSettings::credentials>(u"credentials"),
    required<&ProxmoxSettings::pool>(u"pool"),
    nested<ProviderSettings, kStorageKeys>(u"storage"),
    required<&ProxmoxSettings::bridges>(u"bridges"),
    optional<&ProxmoxSettings::hosts>(u"hosts"),
    optional<&ProxmoxSettings::templateVm>(u"template", NameOrVmid()),
    optional<&ProxmoxSettings::linkedClone>(u"linkedClone"),
    optional<&ProxmoxSettings::image>(u"image"),
    optional<&ProxmoxSettings::imageTransfer>(u"imageTransfer"),
});

constexpr auto kGroupKeys = std::to_array<GroupKey>({
    {u"addresses", optional<&Group::proxmox, &ProxmoxOptions::vmids>(u"vmids")},
    {u"cores", optional<&Group::proxmox, &ProxmoxOptions::cpuType>(u"cpuType")},
    {u"systemDisk", optional<&Group::proxmox, &ProxmoxOptions::storage>(u"storage")},
});

} // namespace

const ProviderKeys &proxmoxKeys()
{
    static constexpr ProviderKeys kKeys {kSettingsKeys, kGroupKeys};
    return kKeys;
}

} // namespace castello::grammar
