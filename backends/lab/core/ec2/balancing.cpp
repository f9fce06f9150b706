// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/lab/core/ec2/balancing.h"

#include <QRegularExpression>

namespace castello::lab::ec2 {

using namespace Qt::StringLiterals;

Thing newElbThing(Region &region, const QString &path, const Form &form)
{
    return region.newThing(
        u"arn:aws:elasticloadbalancing:%1:%2:%3/"_s.arg(region.name, region.account, path),
        form.pairs("Tags.member"));
}

Granted<Tags> checkedTags(const Form &form)
{
    static const QRegularExpression allowed(uR"(\A[\p{L}\p{Z}\p{N}_.:/=+\-@]*\z)"_s);
    const Tags tags = form.pairs("Tags.member");
    for (const auto &[key, value] : tags.asKeyValueRange()) {
        if (key.size() > 128 || value.size() > 256 || !QString(key + value).contains(allowed)) {
            return refuse("ValidationError", u"The tag '%1' is not valid"_s.arg(key));
        }
    }
    return tags;
}

Granted<QString> checkedName(const Form &form)
{
    static const QRegularExpression allowed(uR"(\A(?!-)[A-Za-z0-9-]{1,32}(?<!-)\z)"_s);
    CASTELLO_EC2_TRY(tags, checkedTags(form));
    if (!form.text("Name").contains(allowed)) {
        return refuse("ValidationError", u"The name '%1' is not valid"_s.arg(form.text("Name")));
    }
    return form.text("Name");
}

Reply modifyAttributes(QMap<QString, QString> &attributes, const Form &form)
{
    QMap<QString, QString> after = attributes;
    after.insert(form.pairs("Attributes.member"));
    if (after.size() != attributes.size()) {
        return refuse("ValidationError", u"An attribute key is not recognized"_s);
    }
    attributes = after;
    return members("Attributes", attributes);
}

} // namespace castello::lab::ec2
