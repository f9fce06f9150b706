// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/lab/core/pve/endpoint.h"
#include "backends/lab/core/pve/formats.h"
#include "backends/lab/core/pve/propertyformats.h"
#include "tests/support/shared.h"

#include <QFile>
#include <QJsonDocument>
#include <QRegularExpression>
#include <QTest>

namespace tst_pveschema {

using namespace castello;
using namespace castello::lab;
using namespace Qt::StringLiterals;

/// The lab's table of calls and parameters against the API schema of a running server.
class TestPveSchema : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void call_data();
    void call();
    void propertyString_data();
    void propertyString();

private:
    QMap<QString, QJsonObject> m_calls; ///< `GET /nodes/{node}/qemu` → its description
};

namespace {

/// Parameters that only Proxmox itself sends, from one server to the other.
const QStringList kInternal {
    u"migratedfrom"_s,
    u"migration_network"_s,
    u"migration_type"_s,
    u"migration_conntrack_state"_s,
    u"stateuri"_s,
    u"targetstorage"_s,
    u"nets-host-mtu"_s,
    u"with-conntrack-state"_s,
};

QString callName(const QByteArray &method, const QString &path)
{
    return QString::fromLatin1(method) + u' ' + path;
}

void collect(const QJsonArray &children, QMap<QString, QJsonObject> &calls)
{
    for (const QJsonValue child : children) {
        const QJsonObject methods = child[u"info"_s].toObject();
        for (auto method = methods.begin(); method != methods.end(); ++method) {
            calls[callName(method.key().toLatin1(), child[u"path"_s].toString())]
                = method.value().toObject();
        }
        collect(child[u"children"_s].toArray(), calls);
    }
}

/// `net0` → `net[n]` when that is how the schema writes it.
QString familyName(const QString &name, const QJsonObject &properties)
{
    static const QRegularExpression number(u"\\d+$"_s);
    const QString family = QString(name).replace(number, u"[n]"_s);
    return !properties.contains(name) && properties.contains(family) ? family : name;
}

QString typeName(ParameterType type)
{
    switch (type) {
    case ParameterType::Integer:
        return u"integer"_s;
    case ParameterType::Number:
        return u"number"_s;
    case ParameterType::Boolean:
        return u"boolean"_s;
    case ParameterType::String:
        break;
    }
    return u"string"_s;
}

/// Perl prints `qr/x/` as `(?^:x)`.
QString plainPattern(QString pattern)
{
    return pattern.replace(u"(?^:"_s, u"(?:"_s).replace(u"(?^i:"_s, u"(?i:"_s);
}

QJsonValue asValue(const std::optional<qint64> &number)
{
    return number ? QJsonValue(*number) : QJsonValue(QJsonValue::Undefined);
}

QJsonValue orNothing(int number)
{
    return number > 0 ? QJsonValue(number) : QJsonValue(QJsonValue::Undefined);
}

/// What a rule of the lab says otherwise than the schema.
QStringList differences(const ParameterRule &rule, const QJsonObject &schema)
{
    QStringList found;
    const auto compare = [&found](const QString &what, const QJsonValue &ours, QJsonValue theirs) {
        if (theirs.isString() && ours.isDouble()) {
            theirs = theirs.toString().toDouble();
        }
        if (ours != theirs) {
            found << u"%1: %2, schema %3"_s.arg(
                what, ours.toVariant().toString(), theirs.toVariant().toString());
        }
    };
    const QString type = schema[u"type"_s].toString(u"string"_s);
    compare(u"type"_s, typeName(rule.type), type == u"array" ? u"string"_s : type);
    compare(u"optional"_s, rule.isOptional, schema[u"optional"_s].toInt() == 1);
    compare(u"enum"_s, QJsonArray::fromStringList(rule.choices), schema[u"enum"_s].toArray());
    compare(u"requires"_s, rule.needs, schema[u"requires"_s].toString());
    if (rule.format != checkVmid) { // says more than its bounds
        compare(u"minimum"_s, asValue(rule.minimum), schema[u"minimum"_s]);
        compare(u"maximum"_s, asValue(rule.maximum), schema[u"maximum"_s]);
    }
    compare(u"maxLength"_s, orNothing(rule.maximumLength), schema[u"maxLength"_s]);
    compare(u"minLength"_s, orNothing(rule.minimumLength), schema[u"minLength"_s]);
    const QString pattern = schema[u"pattern"_s].toString();
    if (!rule.pattern.isEmpty() || (!pattern.isEmpty() && rule.format == nullptr)) {
        compare(u"pattern"_s, plainPattern(rule.pattern), plainPattern(pattern));
    }
    return found;
}

/// Compares a set of rules with a set of properties; empty = the same.
QStringList differences(const QMap<QString, ParameterRule> &rules, const QJsonObject &properties)
{
    QStringList found;
    QStringList known;
    for (const ParameterRule &rule : rules) {
        const QString name = familyName(rule.name, properties);
        known << name;
        if (!properties.contains(name)) {
            found << rule.name + u": not in the schema"_s;
            continue;
        }
        const QJsonObject property = properties[name].toObject();
        if (property.contains(u"alias"_s)) {
            continue; // another name for what stands elsewhere
        }
        for (const QString &difference : differences(rule, property)) {
            found << rule.name + u": "_s + difference;
        }
    }
    for (const QString &name : properties.keys()) {
        if (!known.contains(name) && !kInternal.contains(name)
            && !properties[name].toObject().contains(u"alias"_s)) {
            found << name + u": not in the lab"_s;
        }
    }
    return found;
}

} // namespace

void TestPveSchema::initTestCase()
{
    CASTELLO_NEED_SHARED(path, "pve/api-schema-live.json");
    QFile file(path);
    QVERIFY(file.open(QIODevice::ReadOnly));
    collect(QJsonDocument::fromJson(file.readAll()).array(), m_calls);
    QVERIFY(m_calls.size() > 600);
}

void TestPveSchema::call_data()
{
    QTest::addColumn<QString>("name");
    for (const ApiEndpoint &endpoint : allEndpoints()) {
        const QString name = callName(endpoint.method, endpoint.path);
        QTest::newRow(qPrintable(name)) << name;
    }
}

void TestPveSchema::call()
{
    QFETCH(QString, name);
    const auto endpoints = allEndpoints();
    const auto endpoint = std::ranges::find_if(endpoints, [&name](const ApiEndpoint &candidate) {
        return callName(candidate.method, candidate.path) == name;
    });
    QVERIFY(endpoint != endpoints.end());
    QVERIFY2(m_calls.contains(name), "not in the schema");
    const QJsonObject schema = m_calls.value(name);
    QJsonObject properties = schema[u"parameters"_s][u"properties"_s].toObject();
    static const QRegularExpression inPath(u"\\{([^}]+)\\}"_s);
    for (const auto &match : inPath.globalMatch(endpoint->path)) {
        QVERIFY2(properties.contains(match.captured(1)), qPrintable(match.captured(1)));
        properties.remove(match.captured(1));
    }
    QStringList found = differences(endpoint->rules, properties);
    // The one that takes a file is read by the outer daemon first.
    const bool takesFile = endpoint->path.endsWith(u"/upload");
    if (!takesFile && endpoint->isProxied != (schema[u"protected"_s].toInt() == 1)) {
        found << u"done by the inner daemon: %1"_s.arg(!endpoint->isProxied);
    }
    if ((endpoint->admission == Admission::World)
        != (schema[u"permissions"_s][u"user"_s].toString() == u"world")) {
        found << u"open to the world"_s;
    }
    if ((schema[u"allowtoken"_s].toInt(1) == 0) && endpoint->admission == Admission::Anyone) {
        found << u"not for tokens"_s;
    }
    QVERIFY2(found.isEmpty(), qPrintable(u'\n' + found.join(u'\n')));
}

void TestPveSchema::propertyString_data()
{
    QTest::addColumn<QString>("key");
    for (const QString &key : propertyRules().keys()) {
        QTest::newRow(qPrintable(key)) << key;
    }
}

/// The parts of `net0=virtio,bridge=…`, where the schema says what they are.
void TestPveSchema::propertyString()
{
    QFETCH(QString, key);
    const QJsonObject properties
        = m_calls.value(u"POST /nodes/{node}/qemu"_s)[u"parameters"_s][u"properties"_s].toObject();
    QJsonValue schema;
    for (const QString &name : {key, key + u"[n]"_s, key + u'0', key + u'1'}) {
        schema = properties.contains(name) ? properties[name] : schema;
    }
    QVERIFY(schema.isObject());
    if (!schema[u"format"_s].isObject()) {
        QSKIP("the schema names this format and does not say what it is");
    }
    const QStringList found
        = differences(propertyRules().value(key), schema[u"format"_s].toObject());
    QVERIFY2(found.isEmpty(), qPrintable(u'\n' + found.join(u'\n')));
}

QTEST_GUILESS_MAIN(TestPveSchema)

} // namespace tst_pveschema

#include "tst_pveschema.moc"
