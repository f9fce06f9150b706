// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/lab/guests/flux/imagecontrollers.h"

#include "backends/lab/guests/objects/conditions.h"

#include <QRegularExpression>

namespace castello::lab {

using namespace Qt::StringLiterals;

namespace {

const QString kImageApi = u"image.toolkit.fluxcd.io/v1"_s;

void setImageStatus(ObjectStore &objects,
    const QJsonObject &object,
    const Condition &ready,
    Scheduler::Time now,
    const QJsonObject &fields = {})
{
    QJsonObject status = object[u"status"].toObject();
    for (auto field = fields.begin(); field != fields.end(); ++field) {
        status.insert(field.key(), field.value());
    }
    status.insert(u"observedGeneration", object[u"metadata"][u"generation"]);
    objects.setStatus(keyOf(object), withCondition(status, ready, now));
}

Condition imageSuccess(const QString &message)
{
    return {u"Ready"_s, u"True"_s, u"Succeeded"_s, message};
}

Condition imageFailure(const QString &reason, const QString &message)
{
    return {u"Ready"_s, u"False"_s, reason, message};
}

QStringList tagsIn(const ImageWorld &world, const QString &image)
{
    QStringList tags;
    for (const QString &known : world.images) {
        if (known.startsWith(image + u':')) {
            tags.append(known.sliced(image.size() + 1));
        }
    }
    return tags;
}

void scanRepository(ObjectStore &objects, const QJsonObject &repository, const ImageWorld &world)
{
    const QString image = repository[u"spec"][u"image"].toString();
    const ObjectKey login {u"v1"_s,
        u"Secret"_s,
        keyOf(repository).space,
        repository[u"spec"][u"secretRef"][u"name"].toString()};
    const bool isRefused
        = world.mishaps.hits(Mishap::PrivateImage, image) && objects.find(login) == nullptr;
    setImageStatus(objects,
        repository,
        isRefused
            ? imageFailure(
                  u"ReadOperationFailed"_s, u"scan failed: UNAUTHORIZED: authentication required"_s)
            : imageSuccess(u"successful scan: found %1 tags"_s.arg(tagsIn(world, image).size())),
        world.now);
}

void selectTag(ObjectStore &objects, const QJsonObject &policy, const ImageWorld &world)
{
    const QJsonObject *repository = objects.find({kImageApi,
        u"ImageRepository"_s,
        keyOf(policy).space,
        policy[u"spec"][u"imageRepositoryRef"][u"name"].toString()});
    const bool isScanned = repository != nullptr && isTrue(*repository);
    const QString image = isScanned ? (*repository)[u"spec"][u"image"].toString() : QString();
    const QStringList tags = tagsIn(world, image);
    const QJsonValue filter = policy[u"spec"][u"filterTags"];
    const QRegularExpression pattern(filter[u"pattern"].toString());
    QMap<double, QString> matching;
    for (const QString &tag : tags) {
        if (const auto match = pattern.match(tag); match.hasMatch()) {
            matching.insert(match.captured(filter[u"extract"].toString().mid(1)).toDouble(), tag);
        }
    }
    if (matching.isEmpty()) {
        setImageStatus(objects,
            policy,
            tags.isEmpty() ? imageFailure(u"DependencyNotReady"_s, u"no tags in database"_s)
                           : imageFailure(u"Failure"_s, u"version list argument cannot be empty"_s),
            world.now);
        return;
    }
    setImageStatus(objects,
        policy,
        imageSuccess(u"Latest image tag for %1 resolved to %2"_s.arg(image, matching.last())),
        world.now,
        {{u"latestRef"_s, QJsonObject {{u"name"_s, image}, {u"tag"_s, matching.last()}}}});
}

/// The selected image by `NAMESPACE:NAME` of its policy.
QMap<QString, QString> selectedImages(const ObjectStore &objects)
{
    QMap<QString, QString> images;
    for (const QJsonObject &policy : objects.list(kImageApi, u"ImagePolicy"_s)) {
        if (const QJsonValue latest = policy[u"status"][u"latestRef"]; latest.isObject()) {
            images.insert(keyOf(policy).space + u':' + keyOf(policy).name,
                latest[u"name"].toString() + u':' + latest[u"tag"].toString());
        }
    }
    return images;
}

QByteArray withSelectedImages(const QByteArray &manifest, const QMap<QString, QString> &images)
{
    QString text = QString::fromUtf8(manifest);
    for (const auto &[policy, image] : images.asKeyValueRange()) {
        const QString marker = u" # {\"$imagepolicy\": \"%1\"}"_s.arg(policy);
        text.replace(
            QRegularExpression(u"\\S+"_s + QRegularExpression::escape(marker)), image + marker);
    }
    return text.toUtf8();
}

} // namespace

void ImageControllers::update(
    ObjectStore &objects, const QJsonObject &automation, const ImageWorld &world)
{
    const QJsonValue spec = automation[u"spec"];
    const QJsonObject *source = objects.find({u"source.toolkit.fluxcd.io/v1"_s,
        u"GitRepository"_s,
        keyOf(automation).space,
        spec[u"sourceRef"][u"name"].toString()});
    if (source == nullptr || world.git == nullptr) {
        return;
    }
    const QString url = (*source)[u"spec"][u"url"].toString();
    const QString branch = spec[u"git"][u"push"][u"branch"].toString();
    const QMap<QString, QString> images = selectedImages(objects);
    const QString tip
        = images.isEmpty() ? QString() : world.git->tip(url, branch).value_or(QString());
    const QString state = tip + images.values().join(u' ');
    QMap<QString, QByteArray> changed;
    if (!tip.isEmpty() && state != m_updated) {
        const QString folder = spec[u"update"][u"path"].toString().mid(2) + u'/'; // without ./
        const QMap<QString, QByteArray> files = world.git->files(url, tip);
        for (const auto &[path, content] : files.asKeyValueRange()) {
            if (path.startsWith(folder) && withSelectedImages(content, images) != content) {
                changed.insert(path, withSelectedImages(content, images));
            }
        }
    }
    const qint64 seconds = world.now.time_since_epoch() / std::chrono::seconds(1);
    Condition ready = imageSuccess(u"repository up-to-date"_s);
    if (!changed.isEmpty() && world.mishaps.hits(Mishap::ReadOnlyKey)) {
        ready = imageFailure(u"GitOperationFailed"_s,
            u"failed to update source: ERROR: The key you are authenticating with has been marked as read only."_s);
    } else if (changed.isEmpty() || world.git->commit(url, branch, changed, seconds)) {
        m_updated = state;
    } else {
        ready = imageFailure(u"GitOperationFailed"_s, u"failed to update source: failed to push"_s);
    }
    setImageStatus(objects, automation, ready, world.now);
}

void ImageControllers::tick(ObjectStore &objects, const ImageWorld &world)
{
    for (const QJsonObject &repository : objects.list(kImageApi, u"ImageRepository"_s)) {
        scanRepository(objects, repository, world);
    }
    for (const QJsonObject &policy : objects.list(kImageApi, u"ImagePolicy"_s)) {
        selectTag(objects, policy, world);
    }
    for (const QJsonObject &automation : objects.list(kImageApi, u"ImageUpdateAutomation"_s)) {
        update(objects, automation, world);
    }
}

} // namespace castello::lab
