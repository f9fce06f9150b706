// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/providers/aws/api/client.h"
#include "backends/providers/aws/api/resources.h"
#include "model/net/cidr.h"

/// What the typed functions are made of.

namespace castello::aws {

/// Builds a Call. Names are those on the wire; lists count from 1.
class Form
{
public:
    Form(Service service, const char *action);

    Form &add(const QString &name, const QString &value);
    Form &add(const char *name, const QString &value);
    Form &add(const char *name, const char *value);
    /// `name.1`, `name.2`, …
    Form &addList(const char *name, const QStringList &values);
    /// `name.1.Key`, `name.1.Value`, …
    Form &addPairs(const QString &name, const FormParameters &pairs);
    Form &addTags(const QString &name, const Tags &tags);
    /// The tags that each of the things that an EC2 call makes has from its first moment.
    Form &addTagsFor(const QStringList &resourceTypes, const Tags &tags);
    Form &addSelection(const Selection &selection);

    [[nodiscard]] const Call &call() const { return m_call; }
    /// Whether it has a list without values, which AWS would take for no condition at all.
    [[nodiscard]] bool namesNothing() const { return m_namesNothing; }

private:
    Call m_call;
    bool m_namesNothing = false;
};

[[nodiscard]] inline Form ec2(const char *action)
{
    return {Service::Ec2, action};
}

template <class Of>
[[nodiscard]] QStringList textsOf(const QList<Id<Of>> &ids)
{
    QStringList texts;
    for (const Id<Of> &id : ids) {
        texts.append(id.text);
    }
    return texts;
}

/// A change whose answer says nothing. One that names nothing is not sent; a refusal with one of
/// the codes in `asGood` is a success.
[[nodiscard]] Async<void> perform(
    Client client, Form form, std::stop_token stop, QStringList asGood = {});

/// Where the things of a list stand in an answer, and what each must have.
struct ListPlace
{
    const char *list;
    const char *key;
};

/// The things of all pages; none, without a request, when the form names nothing.
[[nodiscard]] Async<std::vector<XmlElement>> readPages(
    Client client, Form form, ListPlace place, std::stop_token stop);

/// The element at `path` in the answer to a change. Errors: UnknownOutcome when it lacks `key`.
[[nodiscard]] Async<XmlElement> readMade(
    Client client, Form form, const char *path, const char *key, std::stop_token stop);

template <class T>
[[nodiscard]] Async<QList<T>> eachAs(
    T (*read)(const XmlElement &), Async<std::vector<XmlElement>> asked)
{
    CASTELLO_CO_TRY(elements, std::move(asked));
    QList<T> all;
    for (const XmlElement &element : elements) {
        all.append(read(element));
    }
    co_return all;
}

template <class T>
[[nodiscard]] Async<T> oneAs(T (*read)(const XmlElement &), Async<XmlElement> asked)
{
    CASTELLO_CO_TRY(element, std::move(asked));
    co_return read(element);
}

/// Follows the tokens of pages, and notices when they have no end.
class PageTrail
{
public:
    /// Errors: Unexpected.
    [[nodiscard]] Result<void> follow(const QString &token, const QString &action);

private:
    QStringList m_tokens;
};

/// For an answer to a read that lacks what it must have.
[[nodiscard]] std::unexpected<Error> incompleteAnswer(const QString &action, const QString &what);

[[nodiscard]] Tags readEc2Tags(const XmlElement &thing);
[[nodiscard]] std::optional<IpAddress> readAddress(const QString &text);
/// Host bits, which EC2 keeps in old rules, are dropped.
[[nodiscard]] std::optional<Cidr> readCidr(const QString &text);

} // namespace castello::aws
