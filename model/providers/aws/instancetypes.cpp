// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/providers/aws/instancetypes.h"

#include "model/base/text.h"
#include "model/providers/aws/awslayout.h"
#include "model/providers/porting.h"

#include <QLocale>
#include <QRegularExpression>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

// Dollars, on demand in us-east-1. Source: AWS's price list of 2026-07-20.
constexpr double kSmallAmd64 = 0.0208; ///< an hour; each larger size costs twice as much
constexpr double kSmallArm64 = 0.0168;
constexpr double kBalancerPrice = 0.0225;
constexpr double kAddressPrice = 0.005;
constexpr double kGibibytePrice = 0.08; ///< a month, gp3

/// Upwards.
QList<KnownType> typesOf(Architecture architecture)
{
    const bool isArm = architecture == Architecture::Arm64;
    QList<KnownType> types;
    int factor = 1;
    for (const QString &size : {u"small"_s, u"medium"_s, u"large"_s, u"xlarge"_s, u"2xlarge"_s}) {
        types.append({(isArm ? u"t4g."_s : u"t3."_s) + size,
            std::max(2, factor / 2),
            Mebibytes::fromGibibytes(2 * factor),
            (isArm ? kSmallArm64 : kSmallAmd64) * factor});
        factor *= 2;
    }
    return types;
}

} // namespace

std::optional<KnownType> knownType(const QString &name)
{
    const QList<KnownType> types = typesOf(architectureOf(name));
    const auto found = std::ranges::find(types, name, &KnownType::name);
    return found == types.cend() ? std::nullopt : std::optional(*found);
}

QString instanceTypeOf(const AwsSettings &settings, const Hardware &machine)
{
    if (!machine.aws.instanceType.isEmpty()) {
        return machine.aws.instanceType;
    }
    for (const KnownType &type : typesOf(settings.architecture)) {
        if (type.cores >= machine.cores && type.memory >= machine.memory) {
            return type.name;
        }
    }
    return {};
}

Architecture architectureOf(const QString &instanceType)
{
    static const QRegularExpression graviton(u"\\A([a-z]+[0-9]+g|a1\\.)"_s);
    return graviton.match(instanceType).hasMatch() ? Architecture::Arm64 : Architecture::Amd64;
}

QString toString(Architecture architecture)
{
    return architecture == Architecture::Arm64 ? u"arm64"_s : u"amd64"_s;
}

QString AwsCost::toText() const
{
    const QString sum = Text::tr("about $%1 an hour, $%2 a month, without traffic: prices on "
                                 "demand in us-east-1 of July 2026; Europe is about 15% dearer")
                            .arg(QLocale().toString(dollarsPerHour, 'f', 2),
                                QLocale().toString(dollarsPerHour * kHoursAMonth, 'f', 0));
    return unpriced.isEmpty() ? sum
                              : Text::tr("%1. On top comes %2, whose price Castello does not know")
                                    .arg(sum, unpriced.join(", "_L1));
}

AwsCost costOf(const Castle &replica)
{
    AwsCost cost {kBalancerPrice + kAddressPrice * double(zonesOf(replica).size())};
    for (const Machine &machine : machinesOf(replica)) {
        const QString type = instanceTypeOf(awsOf(replica), machine);
        if (const auto known = knownType(type)) {
            cost.dollarsPerHour += known->dollarsPerHour;
        } else if (!type.isEmpty() && !cost.unpriced.contains(type)) {
            cost.unpriced.append(type);
        }
        cost.dollarsPerHour += kAddressPrice;
        for (const Mebibytes disk : volumeSizesOf(machine)) {
            cost.dollarsPerHour += double(disk.count) / 1024 * kGibibytePrice / kHoursAMonth;
        }
    }
    return cost;
}

} // namespace castello
