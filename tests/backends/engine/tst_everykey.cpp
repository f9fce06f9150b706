// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
//
// No edit of a deployed castle is silently ignored. Each key of the JSON Schema needs a case in
// tests/data/everykey/cases.yaml, which says what a plan makes of a change to that key.

#include "model/document/castledocument.h"
#include "model/yaml/yamljson.h"
#include "model/yaml/yamlreader.h"
#include "tests/backends/engine/castlestage.h"
#include "tests/backends/engine/told.h"
#include "tests/support/files.h"
#include "tests/support/places.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QRegularExpression>
#include <QTest>

namespace tst_everykey {

using namespace castello;
using namespace castello::test;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

/// The dotted paths of all keys, as regular expressions. A map of plain values counts as one key.
QStringList keysOf(const QJsonObject &schema, const QJsonObject &part, const QStringList &path)
{
    QStringList keys;
    if (part.contains(u"$ref")) {
        keys += keysOf(
            schema, schema[u"$defs"][part[u"$ref"].toString().section(u'/', -1)].toObject(), path);
    }
    for (const QStringView choice : {u"oneOf", u"anyOf", u"allOf"}) {
        for (const auto &alternative : part[choice].toArray()) {
            keys += keysOf(schema, alternative.toObject(), path);
        }
    }
    const QJsonObject properties = part[u"properties"].toObject();
    for (const QString &name : properties.keys()) {
        const QStringList below
            = keysOf(schema, properties[name].toObject(), path + QStringList {name});
        keys += below.isEmpty() ? QStringList {(path + QStringList {name}).join(u"\\."_s)} : below;
    }
    if (const QJsonValue entry = part[u"additionalProperties"]; entry.isObject()) {
        keys += keysOf(schema, entry.toObject(), path + QStringList {u"[^.]+"_s});
    }
    return keys;
}

const QJsonObject &cases()
{
    static const QJsonObject all
        = toJson(readYaml(contentOf(sourcePath(u"tests/data/everykey/cases.yaml"_s))).value())
              .toObject();
    return all;
}

/// A null value removes the key.
CastleDocument edited(CastleDocument document, const QJsonObject &edits)
{
    for (const QString &key : edits.keys()) {
        const QByteArray list
            = QJsonDocument(QJsonArray {edits[key]}).toJson(QJsonDocument::Compact);
        const auto done = edits[key].isNull()
            ? document.remove(key)
            : document.set(key, QString::fromUtf8(list.sliced(1).chopped(1)));
        if (!done) {
            qFatal("%s: %s", qPrintable(key), qPrintable(done.error().toString()));
        }
    }
    return document;
}

QString firstError(const QList<Diagnostic> &findings)
{
    const auto error = std::ranges::find(findings, Severity::Error, &Diagnostic::severity);
    return error == findings.cend() ? QString() : error->summary;
}

struct Deployed
{
    explicit Deployed(const QString &variant)
        : document(edited(CastleDocument::fromText(
                              contentOf(sourcePath(u"tests/data/everykey/deployed.castle.yaml"_s))),
              cases()[u"variants"][variant].toObject()))
        , stage(document.castle().value())
    {
        stage.castle = *document.castle();
        stage.cloud = variant == u"aws" ? u"cloud"_s : QString();
        for (const QString &entry : {u"other"_s, u"alerts-other"_s, u"backups-other"_s}) {
            QVERIFY(finish(
                stage, stage.open()->keys->write(entry, Secret("https://other.example.org"))));
        }
    }

    /// The kind of outcome, and its first words.
    std::pair<QString, QString> outcomeOf(const QJsonObject &edits)
    {
        const CastleDocument changed = edited(document, edits);
        if (const QString error = firstError(changed.diagnostics()); !error.isEmpty()) {
            return {u"invalid"_s, error};
        }
        if (changed.castle() == document.castle()) {
            return {u"unchanged"_s, u"the case must change the castle"_s};
        }
        stage.castle = *changed.castle();
        const auto site = stage.open();
        if (edits.contains(u"secrets.operators")) { // the stage has its own operator
            site->operators = stage.castle.secrets.operators;
        }
        const auto planned = finish(stage, observeAndPlan(site, Plan::Purpose::Deploy, {}));
        if (!planned) {
            return {u"refusal"_s, planned.error().message};
        }
        if (planned->plan.hasChanges()) {
            return {u"step"_s, planned->plan.steps.first().id};
        }
        QStringList notes = planned->plan.noteTexts();
        notes.removeIf([this](const QString &note) { return before.noteTexts().contains(note); });
        return {notes.isEmpty() ? u"nothing"_s : u"note"_s, notes.join(u'\n')};
    }

    CastleDocument document;
    CastleStage stage;
    Plan before;
};

} // namespace

class TestEveryKey : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void hasACase()
    {
        const QJsonObject schema
            = QJsonDocument::fromJson(contentOf(sourcePath(u"resources/castle.schema.json"_s)))
                  .object();
        QStringList keys = keysOf(schema, schema, {});
        QVERIFY(keys.size() > 100);
        const QStringList covered = cases()[u"keys"].toObject().keys();
        keys.removeIf([&covered](const QString &key) {
            return !covered.filter(QRegularExpression(u"\\A%1\\z"_s.arg(key))).isEmpty();
        });
        QCOMPARE(keys.join(u'\n'), QString());
    }

    void isNotIgnored_data()
    {
        QTest::addColumn<QJsonObject>("change");
        const QJsonObject keys = cases()[u"keys"].toObject();
        for (const QString &key : keys.keys()) {
            QTest::newRow(qPrintable(key)) << keys[key].toObject();
        }
    }

    void isNotIgnored()
    {
        QFETCH(const QJsonObject, change);
        const QString variant = change[u"variant"].toString();
        if (!m_deployed.contains(variant)) {
            auto deployed = std::make_shared<Deployed>(variant);
            QCOMPARE(deployFailure(deployed->stage), QString());
            deployed->stage.universe.scheduler.advance(2min);
            deployed->before = planOf(deployed->stage);
            QCOMPARE(deployed->before.steps, {});
            m_deployed.insert(variant, deployed);
        }
        QJsonObject edits = change[u"with"].toObject();
        edits[QString::fromUtf8(QTest::currentDataTag())] = change[u"to"];
        const auto [kind, detail] = m_deployed[variant]->outcomeOf(edits);
        const QString expected
            = change.contains(u"noEffect") ? u"nothing"_s : change[u"gives"].toString();
        QVERIFY2(kind == expected && (kind != u"nothing" || change.contains(u"noEffect")),
            qPrintable(kind + u": "_s + detail));
    }

    void cleanupTestCase() { m_deployed.clear(); }

private:
    QMap<QString, std::shared_ptr<Deployed>> m_deployed; ///< by variant
};

QTEST_GUILESS_MAIN(TestEveryKey)

} // namespace tst_everykey

#include "tst_everykey.moc"
