// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/lab/core/ec2/region.h"

#include <QJsonObject>

#include <algorithm>
#include <expected>

/// What the handlers of actions are made of.

namespace castello::lab::ec2 {

struct Refusal
{
    QString code;
    QString message {};
    int status = 400;
};

template <class T>
using Granted = std::expected<T, Refusal>;

[[nodiscard]] std::unexpected<Refusal> refuse(const char *code, QString message, int status = 400);

/// Leaves the function with the refusal, or names the value.
#define CASTELLO_EC2_TRY(name, ...)                                                                \
    const auto name##Granted = __VA_ARGS__;                                                        \
    if (!name##Granted) {                                                                          \
        return std::unexpected(name##Granted.error());                                             \
    }                                                                                              \
    [[maybe_unused]] const auto &name = *name##Granted

/// The parameters of a request, or those below one name.
struct Form
{
    QMap<QString, QString> values;
    QJsonObject json {}; ///< of the services that take no form

    [[nodiscard]] static Form parse(const QByteArray &body);
    [[nodiscard]] QString text(const char *name) const;
    [[nodiscard]] bool has(const char *name) const;
    /// What stands below `name.1`, `name.2`, …
    [[nodiscard]] QList<Form> each(const char *name) const;
    /// `name.1`, `name.2`, …
    [[nodiscard]] QStringList list(const char *name) const;
    /// `name.1.Key`, `name.1.Value`, …
    [[nodiscard]] Tags pairs(const char *name) const;
    /// Of the TagSpecification for this kind of thing.
    [[nodiscard]] Tags tagsFor(const char *resourceType) const;
};

/// What stands inside the answer's outer element; of a JSON service, the body.
using Reply = Granted<QString>;

struct Action
{
    const char *service; ///< as in signatures
    const char *name;
    Reply (*handle)(Region &region, const Form &form);
};

[[nodiscard]] QList<Action> accountActions();
[[nodiscard]] QList<Action> networkActions();
[[nodiscard]] QList<Action> groupActions();
[[nodiscard]] QList<Action> instanceActions();
[[nodiscard]] QList<Action> balancerActions();
[[nodiscard]] QList<Action> targetActions();

/// `<name>inner</name>`
[[nodiscard]] QString element(const char *name, const QString &inner);
/// An element for each text that is not empty, escaped.
[[nodiscard]] QString fields(std::initializer_list<std::pair<const char *, QString>> texts);
/// EC2's `tagSet`.
[[nodiscard]] QString tagSet(const Tags &tags);
/// ELB's list of keys and values.
[[nodiscard]] QString members(const char *name, const QMap<QString, QString> &pairs);

/// The thing, if calls know it by now.
template <class T>
[[nodiscard]] Granted<T *> find(
    const Region &region, QMap<QString, T> &things, const QString &id, const char *notFound)
{
    const auto found = things.find(id);
    if (found == things.end() || !region.knows(*found)) {
        return refuse(notFound, QStringLiteral("The ID '%1' does not exist").arg(id));
    }
    return &*found;
}

/// Whether any of them, known to calls or not, has this value.
template <class T>
[[nodiscard]] bool anyHas(const QMap<QString, T> &things, QString T::*member, const QString &value)
{
    return std::ranges::find(things, value, member) != things.end();
}

/// One thing in the answer to an EC2 Describe….
struct Item
{
    QString id;
    Tags tags;
    QStringList facts; ///< its values for the listing's filters, in their order
    QString xml;
};

struct Listing
{
    const char *set; ///< the element that holds the items
    QStringList filters; ///< besides `tag:KEY`
    const char *idParameter = "";
    const char *notFound = "";
};

/// Ids, filters and pages. The items are in the order of their ids.
[[nodiscard]] Reply listItems(
    const Region &region, const Form &form, const Listing &listing, const QList<Item> &items);

template <class T>
[[nodiscard]] Reply describe(const Region &region,
    const Form &form,
    const Listing &listing,
    const QMap<QString, T> &things,
    Item (*itemOf)(const Region &, const T &))
{
    QList<Item> items;
    for (const T &thing : things) {
        if (region.knows(thing)) {
            items.append(itemOf(region, thing));
        }
    }
    return listItems(region, form, listing, items);
}

inline constexpr auto kNoVpc = "InvalidVpcID.NotFound";
inline constexpr auto kNoSubnet = "InvalidSubnetID.NotFound";
inline constexpr auto kNoGateway = "InvalidInternetGatewayID.NotFound";
inline constexpr auto kNoRouteTable = "InvalidRouteTableID.NotFound";
inline constexpr auto kNoGroup = "InvalidGroup.NotFound";
inline constexpr auto kNoInstance = "InvalidInstanceID.NotFound";
inline constexpr auto kNoBalancer = "LoadBalancerNotFound";
inline constexpr auto kNoTargetGroup = "TargetGroupNotFound";

[[nodiscard]] std::unexpected<Refusal> stillInUse(const QString &id);
/// EC2's answer to a change that has nothing to tell.
[[nodiscard]] QString done();

} // namespace castello::lab::ec2
