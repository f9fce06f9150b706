// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/versions/kubernetesversions.h"

#include <QRegularExpression>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

QRegularExpression imageLine(const QString &part)
{
    return QRegularExpression(
        uR"(^ *image: +\S*/%1([:@]\S+))"_s.arg(part), QRegularExpression::MultilineOption);
}

} // namespace

KubernetesVersions KubernetesVersions::orElse(const QString &version) const
{
    const auto filled = [&version](const QString &own) { return own.isEmpty() ? version : own; };
    return {filled(apiServer), filled(controllers), filled(kubelet)};
}

KubernetesVersions kubernetesVersionsIn(const QString &config)
{
    const auto versionOf = [&config](const QString &part) {
        return versionOfImage(imageLine(part).match(config).captured(1));
    };
    return {versionOf(u"kube-apiserver"_s),
        versionOf(u"kube-controller-manager"_s),
        versionOf(u"kubelet"_s)};
}

bool namesOtherKubernetes(const QString &config, const QString &version)
{
    static const QRegularExpression any
        = imageLine(u"(?:kubelet|kube-(?:apiserver|controller-manager|scheduler|proxy))"_s);
    for (const QRegularExpressionMatch &match : any.globalMatch(config)) {
        if (versionOfImage(match.captured(1)) != version) {
            return true;
        }
    }
    return false;
}

QString versionOfImage(const QString &image)
{
    static const QRegularExpression tag(uR"(:(v\d+\.\d+\.\d+))"_s);
    return tag.match(image).captured(1);
}

} // namespace castello
