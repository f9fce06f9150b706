// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/health/publishing.h"

#include "model/base/printable.h"
#include "model/base/text.h"
#include "model/edit/itempath.h"
#include "model/generate/flux/imageupdates.h"

#include <QJsonArray>
#include <QRegularExpression>

#include <array>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

/// During a rollout, an image other than the newest one if any ready pod still has it.
QString runningImage(const ObservedCastle &seen, const QString &app, const QString &newest)
{
    QString image;
    const ObjectsByName pods = seen.objects[Watched::Pods];
    for (const auto &[key, pod] : pods.asKeyValueRange()) {
        const QJsonValue container = pod.value(u"spec")[u"containers"][0];
        if (key.startsWith(app + u'/') && container[u"name"] == app
            && findCondition(pod.value(u"status"), u"Ready").isTrue()
            && (image.isEmpty() || image == newest)) {
            image = printable(container[u"image"].toString());
        }
    }
    return image;
}

/// The commit in a tag of the form BRANCH-COMMIT-SECONDS, else the whole tag.
QString shortVersion(const QString &image)
{
    static const QRegularExpression form(u"-([a-f0-9]+)-[0-9]+\\z"_s);
    const auto match = form.match(image);
    return match.hasMatch() ? match.captured(1) : image.mid(imageName(image).size() + 1);
}

QString captionOf(const Publishing &it)
{
    const QString running = it.isPlaceholder ? Text::tr("Placeholder runs")
        : it.running.isEmpty()               ? Text::tr("No pod is ready")
                                             : Text::tr("Runs %1").arg(shortVersion(it.running));
    if (it.newest.isEmpty()) {
        return Text::tr("%1, no image found").arg(running);
    }
    return it.newest == it.running
        ? Text::tr("%1, the newest").arg(running)
        : Text::tr("%1, newest is %2").arg(running, shortVersion(it.newest));
}

Diagnosis scanDiagnosis(const QString &name, const App &app, const QString &message)
{
    static const QRegularExpression refused(
        u"UNAUTHORIZED|DENIED|NAME_UNKNOWN|40[13] (Unauthorized|Forbidden)"_s);
    const QString image = imageName(app.image);
    if (!message.contains(refused)) {
        return {Text::tr("Flux cannot list the tags of %1.").arg(image),
            Text::tr("Check the image name, and that the cluster can reach the registry.")};
    }
    if (!app.credentials.isEmpty()) {
        return {Text::tr("The registry refuses the login for %1, or the image does not exist yet.")
                    .arg(image),
            {Text::tr("Store a token with read access to the image as the secret “%1”, then deploy")
                    .arg(app.credentials),
                SuggestedCommand {Suggestion::Deploy}}};
    }
    return {Text::tr("The image %1 is private, or does not exist yet.").arg(image),
        Text::tr(
            "Push the app's source once, so that its image is built. Then make the image's package "
            "public, because GitHub creates it as private, or set apps.%1.credentials.")
            .arg(name)};
}

Diagnosis pushDiagnosis(const QString &message)
{
    static const QRegularExpression refused(u"read.only|permission|not allowed|denied|authoriz"_s,
        QRegularExpression::CaseInsensitiveOption);
    if (message.contains(refused)) {
        return {Text::tr("Flux is not allowed to push the new version: the deploy key is "
                         "read-only, or the branch is protected."),
            {Text::tr("Add the deploy key to the workloads repository again, with write access"),
                SuggestedCommand {Suggestion::DeployKey}}};
    }
    return {Text::tr("Flux cannot write the new version to the workloads repository."),
        Text::tr("Fix the error that Flux reports; Flux tries again within five minutes.")};
}

HealthItem publishingHealth(
    const ObservedCastle &seen, const Publishing &it, const QList<QJsonObject> &chain)
{
    const App app = seen.castle.apps.value(it.app);
    const auto readyOf
        = [&chain](int link) { return findCondition(chain.at(link)[u"status"], u"Ready"); };
    const auto isSuspended
        = [](const QJsonObject &object) { return object[u"spec"][u"suspend"].toBool(); };
    const ObjectCondition scan = readyOf(0);
    const ObjectCondition choice = readyOf(1);
    const ObjectCondition push = readyOf(2);
    const auto messageOf = [&](int link) {
        constexpr std::array kKinds {
            "ImageRepository"_L1, "ImagePolicy"_L1, "ImageUpdateAutomation"_L1};
        return u"%1 %2: %3"_s.arg(kKinds.at(link),
            chain.at(link)[u"metadata"][u"name"].toString(),
            readyOf(link).message);
    };
    HealthItem item {HealthKind::Flux, it.app, {}, {appPath(it.app)}};
    if (std::ranges::any_of(chain, isSuspended)) {
        item.set(HealthState::Suspended,
            u"Suspended"_s,
            {},
            {Text::tr("Somebody suspended Flux's image automation."),
                Text::tr("Resume the image automation with “flux resume image”.")});
    } else if (scan.isFalse()) {
        item.set(HealthState::Degraded,
            scan.reason,
            messageOf(0),
            scanDiagnosis(it.app, app, scan.message));
    } else if (choice.isFalse() && choice.reason != u"DependencyNotReady") {
        item.set(HealthState::Degraded,
            u"NoMatchingTag"_s,
            messageOf(1),
            {Text::tr("No tag of %1 has the form %2-COMMIT-SECONDS.")
                    .arg(imageName(app.image), app.follow),
                Text::tr("Push to the branch %1 with the workflow that Castello generates, or "
                         "correct apps.%2.follow.")
                    .arg(app.follow, it.app)});
    } else if (push.isFalse()) {
        item.set(HealthState::Degraded, push.reason, messageOf(2), pushDiagnosis(push.message));
    } else if (!it.newest.isEmpty() && it.newest != it.running) {
        item.set(HealthState::Progressing, u"Updating"_s, {});
    }
    if (item.needsAttention()) {
        item.consequence
            = Text::tr("New images of the app %1 are not deployed automatically.").arg(it.app);
    }
    item.caption = it.isPlaceholder && it.newest.isEmpty() && !item.needsAttention()
        ? Text::tr("Empty until you publish your Hugo site")
        : captionOf(it);
    item.words = item.words.isEmpty() ? item.caption : item.caption + u" · "_s + item.words;
    return item;
}

} // namespace

QList<Publishing> publishingOf(const ObservedCastle &seen)
{
    QList<Publishing> all;
    for (const auto &[name, app] : seen.castle.apps.asKeyValueRange()) {
        const QString space = u"flux-system/"_s;
        const QJsonObject repository = seen.objects[Watched::ImageRepositories].value(space + name);
        const QJsonObject policy = seen.objects[Watched::ImagePolicies].value(space + name);
        const QJsonObject automation
            = seen.objects[Watched::ImageAutomations].value(space + seen.castle.name);
        if (app.follow.isEmpty() || repository.isEmpty()) {
            continue;
        }
        Publishing it {name, {}, {}};
        if (const QJsonValue latest = policy[u"status"][u"latestRef"]; latest.isObject()) {
            it.newest = printable(latest[u"name"].toString() + u':' + latest[u"tag"].toString());
        }
        it.running = runningImage(seen, name, it.newest);
        it.isPlaceholder = it.running != app.image && it.running == firstImage(app);
        it.health = publishingHealth(seen, it, {repository, policy, automation});
        all.append(it);
    }
    return all;
}

} // namespace castello
