// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/lab/core/ec2/action.h"

#include <QRegularExpression>

namespace castello::lab::ec2 {

using namespace Qt::StringLiterals;

namespace {

/// A filter's value has wildcards, and a backslash takes the next character literally.
bool fitsPattern(const QString &text, const QString &pattern)
{
    QString expression;
    for (qsizetype i = 0; i < pattern.size(); ++i) {
        if (pattern[i] == u'*' || pattern[i] == u'?') {
            expression += pattern[i] == u'*' ? u".*"_s : u"."_s;
        } else {
            i += pattern[i] == u'\\' ? 1 : 0;
            expression += QRegularExpression::escape(pattern.mid(i, 1));
        }
    }
    return expression == QRegularExpression::escape(pattern)
        ? text == pattern
        : text.contains(QRegularExpression(QRegularExpression::anchoredPattern(expression)));
}

bool passesFilter(const Item &item, const Form &filter, const Listing &listing)
{
    const QString name = filter.text("Name");
    const bool isTag = name.startsWith("tag:"_L1);
    if (isTag && !item.tags.contains(name.mid(4))) {
        return false;
    }
    const QString fact
        = isTag ? item.tags[name.mid(4)] : item.facts.value(listing.filters.indexOf(name));
    return std::ranges::any_of(
        filter.list("Value"), [&fact](const QString &value) { return fitsPattern(fact, value); });
}

std::optional<Refusal> objectionTo(
    const Form &form, const Listing &listing, const QList<Item> &items)
{
    for (const Form &filter : form.each("Filter")) {
        const QString name = filter.text("Name");
        if (!name.startsWith("tag:"_L1) && !listing.filters.contains(name)) {
            return Refusal {u"InvalidParameterValue"_s, u"The filter '%1' is invalid"_s.arg(name)};
        }
    }
    for (const QString &id : form.list(listing.idParameter)) {
        if (form.has("MaxResults")) {
            return Refusal {
                u"InvalidParameterCombination"_s, u"Ids cannot be used with maxResults"_s};
        }
        if (std::ranges::find(items, id, &Item::id) == items.end()) {
            return refuse(listing.notFound, u"The ID '%1' does not exist"_s.arg(id)).error();
        }
    }
    const int most = form.text("MaxResults").toInt();
    if (form.has("MaxResults") && (most < 5 || most > 1000)) {
        return Refusal {u"InvalidParameterValue"_s, u"maxResults must be from 5 to 1000"_s};
    }
    return std::nullopt;
}

} // namespace

std::unexpected<Refusal> refuse(const char *code, QString message, int status)
{
    return std::unexpected(Refusal {QString::fromLatin1(code), std::move(message), status});
}

std::unexpected<Refusal> stillInUse(const QString &id)
{
    return refuse("DependencyViolation", u"'%1' has dependencies and cannot be deleted."_s.arg(id));
}

QString done()
{
    return u"<return>true</return>"_s;
}

Form Form::parse(const QByteArray &body)
{
    const auto decoded = [](QByteArray text) {
        return QString::fromUtf8(QByteArray::fromPercentEncoding(text.replace('+', ' ')));
    };
    Form form;
    for (const QByteArray &pair : body.split('&')) {
        if (const qsizetype equals = pair.indexOf('='); equals > 0) {
            form.values.insert(decoded(pair.first(equals)), decoded(pair.sliced(equals + 1)));
        }
    }
    return form;
}

QString Form::text(const char *name) const
{
    return values.value(QString::fromLatin1(name));
}

bool Form::has(const char *name) const
{
    return values.contains(QString::fromLatin1(name));
}

QList<Form> Form::each(const char *name) const
{
    for (QList<Form> all;;) {
        const QString head = u"%1.%2."_s.arg(QLatin1StringView(name)).arg(all.size() + 1);
        Form part;
        for (auto at = values.lowerBound(head); at != values.end() && at.key().startsWith(head);
            ++at) {
            part.values.insert(at.key().sliced(head.size()), at.value());
        }
        if (part.values.isEmpty()) {
            return all;
        }
        all.append(part);
    }
}

QStringList Form::list(const char *name) const
{
    for (QStringList all;;) {
        const auto found = values.find(u"%1.%2"_s.arg(QLatin1StringView(name)).arg(all.size() + 1));
        if (found == values.end()) {
            return all;
        }
        all.append(*found);
    }
}

Tags Form::pairs(const char *name) const
{
    Tags all;
    for (const Form &pair : each(name)) {
        all.insert(pair.text("Key"), pair.text("Value"));
    }
    return all;
}

Tags Form::tagsFor(const char *resourceType) const
{
    for (const Form &specification : each("TagSpecification")) {
        if (specification.text("ResourceType") == QLatin1StringView(resourceType)) {
            return specification.pairs("Tag");
        }
    }
    return {};
}

QString element(const char *name, const QString &inner)
{
    return u"<%1>%2</%1>"_s.arg(QLatin1StringView(name), inner);
}

QString fields(std::initializer_list<std::pair<const char *, QString>> texts)
{
    QString xml;
    for (const auto &[name, text] : texts) {
        xml += text.isEmpty() ? QString() : element(name, text.toHtmlEscaped());
    }
    return xml;
}

QString tagSet(const Tags &tags)
{
    QString xml;
    for (const auto &[key, value] : tags.asKeyValueRange()) {
        xml += element("item", fields({{"key", key}, {"value", value}}));
    }
    return element("tagSet", xml);
}

QString members(const char *name, const QMap<QString, QString> &pairs)
{
    QString xml;
    for (const auto &[key, value] : pairs.asKeyValueRange()) {
        xml += element("member", fields({{"Key", key}, {"Value", value}}));
    }
    return element(name, xml);
}

Reply listItems(
    const Region &region, const Form &form, const Listing &listing, const QList<Item> &items)
{
    if (const auto objection = objectionTo(form, listing, items)) {
        return std::unexpected(*objection);
    }
    const QStringList ids = form.list(listing.idParameter);
    const QList<Form> filters = form.each("Filter");
    const QString first = form.text("NextToken");
    int room = std::min(
        region.habits.longestPage, form.has("MaxResults") ? form.text("MaxResults").toInt() : 1000);
    QString xml;
    for (const Item &item : items) {
        const auto passes = [&](const Form &filter) { return passesFilter(item, filter, listing); };
        if (item.id < first || !(ids.isEmpty() || ids.contains(item.id))
            || !std::ranges::all_of(filters, passes)) {
            continue;
        }
        if (room-- == 0) {
            return element(listing.set, xml) + fields({{"nextToken", item.id}});
        }
        xml += element("item", item.xml);
    }
    return element(listing.set, xml);
}

} // namespace castello::lab::ec2
