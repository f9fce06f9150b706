// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/providers/aws/api/xmlelement.h"

#include <QXmlStreamReader>

#include <algorithm>

namespace castello::aws {

std::optional<XmlElement> XmlElement::parse(const QByteArray &xml)
{
    QXmlStreamReader reader(xml);
    std::vector<XmlElement> open(1); // the document, and the elements that have not ended
    while (!reader.atEnd()) {
        const auto token = reader.readNext();
        if (token == QXmlStreamReader::DTD || open.size() > kDeepest + 1) {
            return std::nullopt;
        }
        if (token == QXmlStreamReader::StartElement) {
            open.push_back({reader.name().toString(), {}, {}});
        } else if (token == QXmlStreamReader::Characters) {
            open.back().content += reader.text();
        } else if (token == QXmlStreamReader::EndElement && open.size() > 1) {
            XmlElement ended = std::move(open.back());
            open.pop_back();
            if (!ended.children.empty()) {
                ended.content.clear();
            }
            open.back().children.push_back(std::move(ended));
        }
    }
    if (reader.hasError() || open.size() != 1 || open.front().children.size() != 1) {
        return std::nullopt;
    }
    return std::move(open.front().children.front());
}

const XmlElement &XmlElement::at(QByteArrayView path) const
{
    static const XmlElement missing;
    if (path.isEmpty()) {
        return *this;
    }
    const qsizetype slash = path.indexOf('/');
    const QLatin1StringView first(slash < 0 ? path : path.first(slash));
    const auto found = std::ranges::find_if(
        children, [first](const XmlElement &child) { return child.name == first; });
    if (found == children.end()) {
        return missing;
    }
    return slash < 0 ? *found : found->at(path.sliced(slash + 1));
}

int XmlElement::number(QByteArrayView path, int otherwise) const
{
    bool isNumber = false;
    const int value = at(path).content.toInt(&isNumber);
    return isNumber ? value : otherwise;
}

const std::vector<XmlElement> &XmlElement::list(QByteArrayView path) const
{
    return at(path).children;
}

QStringList XmlElement::texts(QByteArrayView path, QByteArrayView inner) const
{
    QStringList all;
    for (const XmlElement &each : list(path)) {
        all.append(each.text(inner));
    }
    return all;
}

} // namespace castello::aws
