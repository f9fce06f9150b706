// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/panels/shippedschema.h"

#include "model/providers/providerkind.h"

#include <QFile>
#include <QLocale>

namespace castello {

using namespace Qt::StringLiterals;

const CastleSchema &shippedSchema()
{
    static const CastleSchema schema = [] {
        QFile file(u":/castle.schema.json"_s);
        const bool isOpen = file.open(QIODevice::ReadOnly);
        Q_ASSERT(isOpen);
        const QString language = QLocale().name().section(u'_', 0, 0);
        return CastleSchema::parse(file.readAll(), language).value_or(CastleSchema());
    }();
    return schema;
}

CastleSchema shippedSchema(const Castle &castle)
{
    QMap<QString, QString> types;
    for (const auto &[key, provider] : castle.providers.asKeyValueRange()) {
        types.insert(key, kindOf(provider).type);
    }
    return shippedSchema().withProviderTypes(types);
}

} // namespace castello
