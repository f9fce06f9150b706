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
// For each vCPU and hour above the baseline; t3 and t4g start in unlimited mode. Source: EC2 user
// guide, "Unlimited mode for burstable performance instances".
constexpr double kCreditAmd64 = 0.05;
constexpr double kCreditArm64 = 0.04;

/// Upwards.
QList<KnownType> typesOf(Architecture architecture)
{
    const bool isArm = architecture == Architecture::Arm64;
    QList<KnownType> types;
    int factor = 1;
    for (const auto &[size, baseline] : {std::pair(u"small"_s, 0.2),
             {u"medium"_s, 0.2},
             {u"large"_s, 0.3},
             {u"xlarge"_s, 0.4},
             {u"2xlarge"_s, 0.4}}) {
        const int cores = std::max(2, factor / 2);
        types.append({(isArm ? u"t4g."_s : u"t3."_s) + size,
            cores,
            Mebibytes::fromGibibytes(2 * factor),
            (isArm ? kSmallArm64 : kSmallAmd64) * factor,
            (isArm ? kCreditArm64 : kCreditAmd64) * cores * (1 - baseline)});
        factor *= 2;
    }
    return types;
}

double balancerPrice(const Castle &replica)
{
    return kBalancerPrice + kAddressPrice * double(zonesOf(replica).size());
}

void addRunningInstance(AwsCost &cost, const QString &type)
{
    if (const auto known = knownType(type)) {
        cost.dollarsPerHour += known->dollarsPerHour;
        cost.creditsPerHour += known->creditsPerHour;
    } else if (!type.isEmpty() && !cost.unpriced.contains(type)) {
        cost.unpriced.append(type);
    }
    cost.dollarsPerHour += kAddressPrice;
}

void addDisks(AwsCost &cost, const QList<Mebibytes> &disks)
{
    for (const Mebibytes disk : disks) {
        cost.dollarsPerHour += double(disk.count) / 1024 * kGibibytePrice / kHoursAMonth;
    }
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
    QString sum = Text::tr("about $%1 an hour, $%2 a month, excluding traffic (on-demand prices in "
                           "us-east-1, July 2026; Europe costs about 15% more)")
                      .arg(QLocale().toString(dollarsPerHour, 'f', 2),
                          QLocale().toString(dollarsPerHour * kHoursAMonth, 'f', 0));
    if (creditsPerHour > 0) {
        sum = Text::tr("%1. Under full CPU load, CPU credits add up to $%2 a month")
                  .arg(sum, QLocale().toString(creditsPerHour * kHoursAMonth, 'f', 0));
    }
    return unpriced.isEmpty()
        ? sum
        : Text::tr("%1. This cost estimate excludes %2, whose price Castello does not know")
              .arg(sum, unpriced.join(", "_L1));
}

AwsCost costOf(const Castle &replica)
{
    AwsCost cost {balancerPrice(replica)};
    for (const Machine &machine : machinesOf(replica)) {
        addRunningInstance(cost, instanceTypeOf(awsOf(replica), machine));
        addDisks(cost, volumeSizesOf(machine));
    }
    return cost;
}

AwsCost costOf(const Castle &replica, const QList<ObservedVm> &vms, bool hasBalancer)
{
    AwsCost cost {hasBalancer ? balancerPrice(replica) : 0};
    for (const ObservedVm &vm : vms) {
        if (vm.isRunning) {
            addRunningInstance(cost, vm.aws.instanceType);
        }
        addDisks(cost, vm.disks.values());
    }
    return cost;
}

} // namespace castello
