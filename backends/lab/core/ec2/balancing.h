// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/lab/core/ec2/action.h"

/// What ELB's actions have in common.

namespace castello::lab::ec2 {

inline constexpr auto kElb = "elasticloadbalancing";

/// A thing whose id is an ARN with `path` after the account, and with the form's tags.
[[nodiscard]] Thing newElbThing(Region &region, const QString &path, const Form &form);

/// The form's `Name`, if it and the form's tags are as ELB wants them.
[[nodiscard]] Granted<QString> checkedName(const Form &form);
[[nodiscard]] Granted<Tags> checkedTags(const Form &form);

/// Sets those of the form; all must be known.
[[nodiscard]] Reply modifyAttributes(QMap<QString, QString> &attributes, const Form &form);

/// A page of the things that the form names by ARN or by name, or of all.
template <class T>
[[nodiscard]] Reply describeNamed(const Region &region,
    const Form &form,
    const Listing &listing,
    const QMap<QString, T> &things,
    QString (*xmlOf)(const Region &, const T &))
{
    QStringList wanted = form.list(listing.idParameter) + form.list("Names.member");
    const bool wantsAll = wanted.isEmpty();
    int room = region.habits.longestPage;
    QString xml;
    for (auto at = things.lowerBound(form.text("Marker")); at != things.end(); ++at) {
        if (wantsAll && room-- == 0) {
            return element(listing.set, xml) + fields({{"NextMarker", at->id}});
        }
        if (region.knows(*at)
            && (wantsAll || wanted.removeAll(at->id) + wanted.removeAll(at->name) > 0)) {
            xml += element("member", xmlOf(region, *at));
        }
    }
    if (!wanted.isEmpty()) {
        return refuse(listing.notFound, QStringLiteral("'%1' not found").arg(wanted.first()));
    }
    return element(listing.set, xml);
}

} // namespace castello::lab::ec2
