// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/lab/guests/objects/objectstore.h"

#include "backends/lab/guests/objects/conditions.h"

#include <QJsonArray>
#include <QUuid>

#include <algorithm>

namespace castello::lab {

using namespace Qt::StringLiterals;

namespace {

const QString kDefinitions = u"CustomResourceDefinition"_s;

bool isHeld(const QJsonObject &object)
{
    return !object["metadata"_L1]["finalizers"_L1].toArray().isEmpty();
}

/// The API turns the text of a Secret into base64 when it takes it.
QJsonObject withEncodedText(QJsonObject object)
{
    const QJsonObject text = object.value("stringData"_L1).toObject();
    if (!text.isEmpty() && object.value("kind"_L1).toString() == u"Secret") {
        QJsonObject data = object.value("data"_L1).toObject();
        for (auto it = text.constBegin(); it != text.constEnd(); ++it) {
            data[it.key()] = QString::fromLatin1(it.value().toString().toUtf8().toBase64());
        }
        object["data"_L1] = data;
        object.remove("stringData"_L1);
    }
    return object;
}

} // namespace

ObjectKey keyOf(const QJsonObject &object)
{
    const QJsonObject meta = object["metadata"_L1].toObject();
    return {object["apiVersion"_L1].toString(),
        object["kind"_L1].toString(),
        meta["namespace"_L1].toString(),
        meta["name"_L1].toString()};
}

QJsonObject objectOf(const ObjectKey &key, QJsonObject fields)
{
    QJsonObject meta = fields.value("metadata"_L1).toObject();
    meta.insert("name"_L1, key.name);
    if (!key.space.isEmpty()) {
        meta.insert("namespace"_L1, key.space);
    }
    fields.insert("apiVersion"_L1, key.apiVersion);
    fields.insert("kind"_L1, key.kind);
    fields.insert("metadata"_L1, meta);
    return fields;
}

bool isEnding(const QJsonObject &object)
{
    return object["metadata"_L1].toObject().contains("deletionTimestamp"_L1);
}

ObjectStore::ObjectStore(int life)
    : m_life(life)
{
    for (const QString &name :
        {u"default"_s, u"kube-node-lease"_s, u"kube-public"_s, u"kube-system"_s}) {
        const QJsonObject space {{u"apiVersion"_s, u"v1"_s},
            {u"kind"_s, u"Namespace"_s},
            {u"metadata"_s, QJsonObject {{u"name"_s, name}}}};
        (void)apply(space, u"kube-apiserver"_s, true, {});
    }
}

QList<ObjectKind> ObjectStore::kinds(const QString &apiVersion) const
{
    if (m_kinds.isEmpty()) {
        m_kinds = builtInKinds();
        for (const QJsonObject &definition : list(u"apiextensions.k8s.io/v1"_s, kDefinitions)) {
            if (isTrue(definition, u"Established"_s)) {
                m_kinds += kindsOf(definition);
            }
        }
    }
    QList<ObjectKind> found;
    std::ranges::copy_if(
        std::as_const(m_kinds), std::back_inserter(found), [&](const ObjectKind &kind) {
            return apiVersion.isEmpty() || kind.apiVersion == apiVersion;
        });
    return found;
}

QStringList ObjectStore::apiVersions() const
{
    QStringList versions;
    for (const ObjectKind &kind : kinds({})) {
        versions << kind.apiVersion;
    }
    versions.removeDuplicates();
    versions.sort();
    return versions;
}

std::optional<ObjectKind> ObjectStore::findKind(
    const QString &apiVersion, const QString &plural) const
{
    const QList<ObjectKind> all = kinds(apiVersion);
    const auto found = std::ranges::find(all, plural, &ObjectKind::plural);
    return found == all.cend() ? std::nullopt : std::optional(*found);
}

const QJsonObject *ObjectStore::find(const ObjectKey &key) const
{
    const auto found = m_objects.constFind(key);
    return found == m_objects.cend() ? nullptr : &found->json;
}

QList<QJsonObject> ObjectStore::list(
    const QString &apiVersion, const QString &kind, const QString &space) const
{
    QList<QJsonObject> found;
    for (auto it = m_objects.lowerBound({apiVersion, kind, {}, {}});
        it != m_objects.cend() && it.key().apiVersion == apiVersion && it.key().kind == kind;
        ++it) {
        if (space.isEmpty() || it.key().space == space) {
            found.append(it->json);
        }
    }
    return found;
}

std::expected<QJsonObject, QString> ObjectStore::apply(
    const QJsonObject &fields, const QString &manager, bool isForced, Scheduler::Time now)
{
    m_now = now;
    const ObjectKey key = keyOf(fields);
    Stored stored = m_objects.value(key);
    auto applied
        = applyFields(stored.json, withEncodedText(fields), manager, isForced, stored.owners);
    if (!applied) {
        return std::unexpected(applied.error());
    }
    if (stored.json.isEmpty()) {
        QJsonObject meta = (*applied)["metadata"_L1].toObject();
        meta["uid"_L1] = QUuid::createUuidV5(QUuid(),
            key.apiVersion + key.kind + key.space + key.name
                + u"%1/%2"_s.arg(m_resourceVersion).arg(m_life))
                             .toString(QUuid::WithoutBraces);
        meta["creationTimestamp"_L1] = timeText(now);
        (*applied)["metadata"_L1] = meta;
        if (key.kind == u"Namespace") {
            (*applied)["status"_L1] = QJsonObject {{u"phase"_s, u"Active"_s}};
        }
    }
    const bool isSame = *applied == stored.json;
    stored.json = *std::move(applied);
    if (isSame) { // as with the real one, nothing happens
        m_objects.insert(key, stored);
        return stored.json;
    }
    return keep(key, std::move(stored));
}

QJsonObject ObjectStore::patch(const ObjectKey &key, const QJsonObject &patch)
{
    Stored stored = m_objects.value(key);
    stored.json = withEncodedText(mergeFields(stored.json, patch));
    return keep(key, std::move(stored));
}

void ObjectStore::setStatus(const ObjectKey &key, const QJsonObject &status)
{
    const auto found = m_objects.constFind(key);
    if (found != m_objects.cend() && found->json["status"_L1].toObject() != status) {
        Stored stored = *found;
        stored.json["status"_L1] = status;
        keep(key, std::move(stored));
    }
}

QList<ObjectKey> ObjectStore::within(const ObjectKey &key) const
{
    QList<ObjectKey> inner = m_objects.keys();
    const QJsonObject *object = find(key);
    const QList<ObjectKind> kinds
        = key.kind == kDefinitions && object != nullptr ? kindsOf(*object) : QList<ObjectKind>();
    inner.removeIf([&](const ObjectKey &other) {
        const bool isInSpace = key.kind == u"Namespace" && other.space == key.name;
        const bool isOfKind = std::ranges::any_of(kinds, [&other](const ObjectKind &kind) {
            return kind.apiVersion == other.apiVersion && kind.name == other.kind;
        });
        return !isInSpace && !isOfKind;
    });
    return inner;
}

bool ObjectStore::remove(const ObjectKey &key)
{
    ++m_resourceVersion;
    for (const ObjectKey &inner : within(key)) {
        remove(inner);
    }
    const auto found = m_objects.find(key);
    if (found == m_objects.end()) {
        return false;
    }
    if (!isHeld(found->json)) {
        m_lastRemovals[key.kind] = m_resourceVersion;
        m_objects.erase(found);
        m_kinds.clear();
    } else if (!isEnding(found->json)) {
        patch(key,
            QJsonObject {{u"metadata"_s, QJsonObject {{u"deletionTimestamp"_s, timeText(m_now)}}}});
    }
    return true;
}

void ObjectStore::hold(const ObjectKey &key, const QString &finalizer)
{
    const QJsonObject *object = find(key);
    if (object != nullptr && !isHeld(*object) && !isEnding(*object)) {
        patch(key,
            QJsonObject {{u"metadata"_s, QJsonObject {{u"finalizers"_s, QJsonArray {finalizer}}}}});
    }
}

void ObjectStore::letGo(const ObjectKey &key)
{
    const QJsonObject *object = find(key);
    if (object == nullptr) {
        return;
    }
    const bool wasEnding = isEnding(*object);
    patch(key,
        QJsonObject {
            {u"metadata"_s, QJsonObject {{u"finalizers"_s, QJsonValue(QJsonValue::Null)}}}});
    if (wasEnding) {
        remove(key);
    }
}

void ObjectStore::handOver(const ObjectKey &key, const QString &from, const QString &to)
{
    const auto found = m_objects.find(key);
    if (found != m_objects.end() && found->owners.contains(from)) {
        found->owners[to] += found->owners.take(from);
    }
}

QJsonObject ObjectStore::keep(const ObjectKey &key, Stored stored)
{
    const QJsonObject before = m_objects.value(key).json;
    QJsonObject meta = stored.json["metadata"_L1].toObject();
    const bool isOther = before["spec"_L1] != stored.json.value("spec"_L1);
    const qint64 generation = before["metadata"_L1]["generation"_L1].toInteger(0);
    meta["generation"_L1] = isOther || generation == 0 ? generation + 1 : generation;
    meta["resourceVersion"_L1] = QString::number(++m_resourceVersion);
    stored.json["metadata"_L1] = meta;
    m_objects.insert(key, stored);
    if (key.kind == kDefinitions) {
        m_kinds.clear();
    }
    return stored.json;
}

} // namespace castello::lab
