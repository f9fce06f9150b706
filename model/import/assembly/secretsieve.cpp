// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/import/assembly/secretsieve.h"

#include "model/validate/patchsecrets.h"

namespace castello {

namespace {

QString maybeSecret()
{
    return ImportText::tr("this value may be a secret, and secrets do not belong in a castle file; "
                          "if it is not a secret, add it as a patch");
}

QString whyNotInClear(const QString &text)
{
    return text.contains(kWasEncrypted)
        ? ImportText::tr("this value was encrypted, and a castle file is stored in plaintext")
        : whyUnresolved(text);
}

class SecretSieve
{
public:
    explicit SecretSieve(FoundCluster &found)
        : m_found(found)
    { }

    /// `path` is from the document's top, without the places in lists.
    YamlValue sifted(const ForeignValue &it, const QString &path)
    {
        const QString &text = it.value.text();
        QString why = whyNotInClear(text);
        if (why.isEmpty() && (isWhereSecretsAre(path) || (!text.isEmpty() && isSecretText(text)))) {
            why = maybeSecret();
        }
        if (!why.isEmpty()) {
            return takenOut(it, why);
        }
        return it.value.isSequence() ? siftedItems(it, path)
            : it.value.isMapping()   ? siftedMembers(it, path)
                                     : it.value;
    }

private:
    YamlValue takenOut(const ForeignValue &it, const QString &why)
    {
        ++m_takenOut;
        m_found.leaveOut(it, why);
        return {};
    }

    YamlValue siftedItems(const ForeignValue &list, const QString &path)
    {
        YamlValue items = YamlValue::sequence();
        for (const ForeignValue &item : list.items()) {
            const int before = m_takenOut;
            if (YamlValue rest = sifted(item, path); m_takenOut == before) {
                items.append(std::move(rest));
            }
        }
        return items.items().isEmpty() && !list.value.items().isEmpty() ? YamlValue() : items;
    }

    YamlValue siftedMembers(const ForeignValue &mapping, const QString &path)
    {
        YamlValue members = YamlValue::mapping();
        for (const YamlValue::Entry &entry : mapping.value.entries()) {
            const QString why = whyNotInClear(entry.key);
            const bool isSaid = !entry.value.items().value(0, entry.value).text().isEmpty();
            YamlValue rest = !why.isEmpty() ? takenOut(mapping, why)
                : isSaid && isSecretKey(entry.key, mapping.value, path)
                ? takenOut(mapping.child(entry), maybeSecret())
                : sifted(
                      mapping.child(entry), path.isEmpty() ? entry.key : path + u'.' + entry.key);
            if (!rest.isNull()) {
                members.appendEntry({entry.key, std::move(rest), {}});
            }
        }
        return members.entries().isEmpty() && !mapping.value.entries().isEmpty() ? YamlValue()
                                                                                 : members;
    }

    FoundCluster &m_found;
    int m_takenOut = 0;
};

} // namespace

YamlValue siftedOfSecrets(const ForeignValue &document, FoundCluster &found)
{
    if (isSecretKind(textAt(document.value, u"kind"))) {
        found.leaveOut(document, maybeSecret());
        return {};
    }
    return SecretSieve(found).sifted(document, {});
}

} // namespace castello
