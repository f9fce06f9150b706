// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/yaml/yamljson.h"
#include "tests/support/anyyaml.h"
#include "tests/support/property.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QTest>

namespace tst_yamljson {

using namespace castello;
using namespace Qt::StringLiterals;

class TestYamlJson : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void comesBackAsItWas();
    void takesAKeyWithoutText();
};

void TestYamlJson::comesBackAsItWas()
{
    QVERIFY(castello::test::holds("JSON holds what YAML does", [](const YamlValue &value) {
        const QJsonArray json {toJson(value)};
        RC_ASSERT(toJson(yamlFromJson(json)) == QJsonValue(json));
        RC_ASSERT(QJsonDocument::fromJson(emitJson(YamlValue::sequence({value}))).array() == json);
    }));
}

void TestYamlJson::takesAKeyWithoutText()
{
    const YamlValue value = YamlValue::mapping({{u"é"_s, 1}, {QString(), 2}});
    QCOMPARE(toJson(value).toObject(), QJsonObject({{u"é"_s, 1}, {u""_s, 2}}));
}

QTEST_GUILESS_MAIN(TestYamlJson)

} // namespace tst_yamljson

#include "tst_yamljson.moc"
