// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/castle/shortforms.h"

#include "model/base/text.h"
#include "model/castle/corrections.h"
#include "model/castle/fields.h"

namespace castello::grammar {

using namespace Qt::StringLiterals;

template <>
inline constexpr auto kNames<DiskFormat> = std::to_array<Name<DiskFormat>>({
    {u"xfs", DiskFormat::Xfs},
    {u"none", DiskFormat::None},
});

struct LongDisk : DiskOptions
{
    Mebibytes size {};
};

constexpr auto kDiskFields = std::to_array<Field<LongDisk>>({
    required<&LongDisk::size>(u"size"),
    optional<&DiskOptions::storage>(u"storage"),
    optional<&DiskOptions::format>(u"format"),
});

bool readDataDisks(const Cursor &cursor, Group &group)
{
    bool isGood = cursor.expectMapping();
    for (const YamlValue::Entry &entry : cursor.value().entries()) {
        const Cursor at = cursor.child(entry);
        LongDisk disk;
        isGood = (entry.value.isMapping() ? readFields<LongDisk>(at, kDiskFields, disk)
                                          : read(at, disk.size))
            && isGood;
        group.dataDisks.insert(entry.key, disk.size);
        if (const DiskOptions &options = disk; options != DiskOptions()) {
            group.diskOptions.insert(entry.key, options);
        }
    }
    return isGood;
}

void writeDataDisks(const LeafWriter &writer, const Group &group)
{
    for (const auto &[name, size] : group.dataDisks.asKeyValueRange()) {
        if (!group.diskOptions.contains(name)) {
            write(writer.inside(name), size);
            continue;
        }
        // One leaf in both forms, so that an edit can replace either by the other.
        QList<Leaf> members;
        writeFields<LongDisk>(
            LeafWriter(members), kDiskFields, {group.diskOptions.value(name), size});
        QStringList parts;
        for (const Leaf &member : std::as_const(members)) {
            parts.append(member.path.last() + u": "_s + member.yaml);
        }
        writer.inside(name).value(u'{' + parts.join(u", ") + u'}');
    }
}

void outlineDataDisks(Outline &sections, const QString &path)
{
    outlineFields<LongDisk>(sections, path + u".*"_s, kDiskFields);
}

bool readPool(const Cursor &cursor, MetalLb &balancer)
{
    if (!cursor.value().isSequence()) {
        return read(cursor, balancer.pool);
    }
    QList<AddressRange> ranges;
    if (!read(cursor, ranges)) {
        return false;
    }
    const auto isIpv6 = [](const AddressRange &range) {
        return range.first().family() == IpAddress::Family::Ipv6;
    };
    std::ranges::sort(ranges, {}, isIpv6);
    if (ranges.size() == 2 && std::ranges::count_if(ranges, isIpv6) == 1) {
        balancer.ipv6Pool = ranges.takeLast();
    }
    if (ranges.size() != 1) {
        cursor.report(u"bad-value"_s,
            Text::tr("The load balancer pool must be one address range, or one IPv4 range and one "
                     "IPv6 range"));
        return false;
    }
    balancer.pool = ranges.first();
    return true;
}

void writePool(const LeafWriter &writer, const MetalLb &balancer)
{
    balancer.ipv6Pool ? write(writer, balancer.ranges()) : write(writer, balancer.pool);
}

} // namespace castello::grammar
