// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/providers/aws/api/calls_p.h"
#include "model/base/text.h"

#include <QRegularExpression>

namespace castello::aws {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype kMostPages = 1000;

QString numbered(const QString &name, qsizetype index)
{
    return name + u'.' + QString::number(index + 1);
}

} // namespace

Form::Form(Service service, const char *action)
    : m_call {service, QString::fromLatin1(action)}
{ }

Form &Form::add(const QString &name, const QString &value)
{
    m_call.parameters.append({name, value});
    return *this;
}

Form &Form::add(const char *name, const QString &value)
{
    return add(QString::fromLatin1(name), value);
}

Form &Form::add(const char *name, const char *value)
{
    return add(name, QString::fromLatin1(value));
}

Form &Form::addList(const char *name, const QStringList &values)
{
    m_namesNothing |= values.isEmpty();
    for (qsizetype i = 0; i < values.size(); ++i) {
        add(numbered(QString::fromLatin1(name), i), values.at(i));
    }
    return *this;
}

Form &Form::addPairs(const QString &name, const FormParameters &pairs)
{
    for (qsizetype i = 0; i < pairs.size(); ++i) {
        add(numbered(name, i) + ".Key"_L1, pairs.at(i).first);
        add(numbered(name, i) + ".Value"_L1, pairs.at(i).second);
    }
    return *this;
}

Form &Form::addTags(const QString &name, const Tags &tags)
{
    return addPairs(name, FormParameters(tags.keyValueBegin(), tags.keyValueEnd()));
}

Form &Form::addTagsFor(const QStringList &resourceTypes, const Tags &tags)
{
    for (qsizetype i = 0; i < resourceTypes.size() && !tags.isEmpty(); ++i) {
        const QString name = numbered(u"TagSpecification"_s, i);
        add(name + ".ResourceType"_L1, resourceTypes.at(i));
        addTags(name + ".Tag"_L1, tags);
    }
    return *this;
}

Form &Form::addSelection(const Selection &selection)
{
    static const QRegularExpression special(uR"(([\\*?]))"_s);
    for (qsizetype i = 0; i < selection.filters.size(); ++i) {
        Filter filter = selection.filters.at(i);
        const QString name = numbered(u"Filter"_s, i);
        add(name + ".Name"_L1, filter.name);
        addList(
            qPrintable(name + ".Value"_L1), filter.values.replaceInStrings(special, uR"(\\1)"_s));
    }
    return selection.pageSize > 0 ? add("MaxResults", QString::number(selection.pageSize)) : *this;
}

Async<void> perform(Client client, Form form, std::stop_token stop, QStringList asGood)
{
    if (form.namesNothing()) {
        co_return {};
    }
    const auto answer = co_await client.ask(form.call(), stop);
    if (!answer && !asGood.contains(awsCodeOf(answer.error()))) {
        co_return std::unexpected(answer.error());
    }
    co_return {};
}

Async<std::vector<XmlElement>> readPages(
    Client client, Form form, ListPlace place, std::stop_token stop)
{
    const bool isEc2 = form.call().service == Service::Ec2;
    const QString action = form.call().action;
    std::vector<XmlElement> all;
    PageTrail trail;
    for (Form page = form; !form.namesNothing();) {
        CASTELLO_CO_TRY(answer, client.ask(page.call(), stop));
        for (const XmlElement &thing : answer.xml.list(place.list)) {
            if (thing.text(place.key).isEmpty()) {
                co_return incompleteAnswer(action, QString::fromLatin1(place.key));
            }
            all.push_back(thing);
        }
        const QString token = answer.xml.text(isEc2 ? "nextToken" : "NextMarker");
        if (token.isEmpty()) {
            break;
        }
        if (const auto followed = trail.follow(token, action); !followed) {
            co_return std::unexpected(followed.error());
        }
        page = form;
        page.add(isEc2 ? "NextToken" : "Marker", token);
    }
    co_return all;
}

Async<XmlElement> readMade(
    Client client, Form form, const char *path, const char *key, std::stop_token stop)
{
    CASTELLO_CO_TRY(answer, client.ask(form.call(), stop));
    XmlElement made = answer.xml.at(path);
    if (made.text(key).isEmpty()) {
        co_return failure(ErrorCode::UnknownOutcome,
            Text::tr("The AWS response to %1 does not identify the created resource, so the result "
                     "is unknown and must be checked.")
                .arg(form.call().action));
    }
    co_return made;
}

Result<void> PageTrail::follow(const QString &token, const QString &action)
{
    if (m_tokens.contains(token) || m_tokens.size() >= kMostPages) {
        return failure(ErrorCode::Unexpected,
            Text::tr("The AWS response to %1 keeps returning more pages; try again later.")
                .arg(action));
    }
    m_tokens.append(token);
    return {};
}

std::unexpected<Error> incompleteAnswer(const QString &action, const QString &what)
{
    return failure(ErrorCode::Unexpected,
        Text::tr("The AWS response to %1 is incomplete; try again later.").arg(action),
        u"no "_s + what);
}

Tags readEc2Tags(const XmlElement &thing)
{
    Tags tags;
    for (const XmlElement &tag : thing.list("tagSet")) {
        tags.insert(tag.text("key"), tag.text("value"));
    }
    return tags;
}

std::optional<IpAddress> readAddress(const QString &text)
{
    const auto address = IpAddress::parse(text);
    return address ? std::optional(*address) : std::nullopt;
}

std::optional<Cidr> readCidr(const QString &text)
{
    const auto address = readAddress(text.section(u'/', 0, 0));
    bool isNumber = false;
    const int length = text.section(u'/', 1).toInt(&isNumber);
    if (!address || !isNumber || length < 0
        || length > (address->family() == IpAddress::Family::Ipv4 ? 32 : 128)) {
        return std::nullopt;
    }
    return Cidr::around(*address, length);
}

} // namespace castello::aws
