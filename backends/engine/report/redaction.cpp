// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/report/redaction.h"

#include "model/edit/newcastle.h"
#include "model/validate/clearsecrets.h"
#include "model/validate/patchsecrets.h"

#include <QDir>
#include <QJsonArray>
#include <QJsonObject>
#include <QRegularExpression>

#include <ranges>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

void redactPatches(QList<TalosPatch> &patches)
{
    QStringList removed;
    for (const TalosPatch &patch : std::exchange(patches, {})) {
        for (const YamlValue &document : patch.documents) {
            if (const YamlValue rest = withoutSecrets(document, removed); !rest.isNull()) {
                patches.append({{rest}});
            }
        }
    }
}

QString withoutLoginsInUrls(QString text)
{
    static const QRegularExpression login(uR"(\b(?:https?|oci|grpc)://\K[^\s/]+@)"_s);
    return text.remove(login);
}

} // namespace

Redaction::Redaction(Castle castle)
    : m_castle(std::move(castle))
{
    m_castle.secrets = {};
    redactPatches(m_castle.cluster.patches);
    for (Group &group : m_castle.groups) {
        redactPatches(group.patches);
        for (MachineOverride &machine : group.overrides) {
            redactPatches(machine.patches);
        }
    }
    const auto hideRemote = [this](auto &repository, const QString &name) {
        if (repository) {
            replace(repository->remote,
                (repository->remote.startsWith(u"ssh") ? u"ssh://git@"_s : u"https://"_s)
                    + u"git.invalid/redacted/"_s + name);
        }
    };
    hideRemote(m_castle.gitops.infrastructure, u"infrastructure"_s);
    hideRemote(m_castle.gitops.workloads, u"workloads"_s);
    if (auto &certificates = m_castle.components.certManager) {
        replace(certificates->email, u"redacted@mail.invalid"_s);
    }
    for (auto &&[name, app] : m_castle.apps.asKeyValueRange()) {
        replace(app.host, name + u".example.org"_s);
        replace(app.image, u"registry.invalid/redacted/%1:1"_s.arg(name));
        for (QString &value : app.env) {
            value = u"redacted"_s;
        }
    }
    if (auto &monitoring = m_castle.components.monitoring) {
        replace(monitoring->host, u"monitoring.example.org"_s);
    }
    if (auto &gateway = m_castle.components.gatewayApi) {
        for (qsizetype i = 0; i < gateway->hosts.size(); ++i) {
            replace(gateway->hosts[i], u"gateway-%1.example.org"_s.arg(i + 1));
        }
    }
    for (auto &&[name, chart] : m_castle.charts.asKeyValueRange()) {
        replace(chart.repository, u"https://charts.invalid/redacted/"_s + name);
        chart.values = {};
    }
    if (QString home = QDir::homePath(); home != QDir::rootPath()) {
        m_substitutes.insert(QDir::toNativeSeparators(home), u"~"_s);
        replace(home, u"~"_s);
    }
}

void Redaction::replace(QString &value, const QString &substitute)
{
    if (!value.isEmpty()) {
        m_substitutes.insert(std::exchange(value, substitute), substitute);
    }
}

QByteArray Redaction::castleFile() const
{
    return withoutClearSecrets(withoutLoginsInUrls(QString::fromUtf8(castleText(m_castle))))
        .toUtf8();
}

QJsonValue Redaction::of(const QJsonValue &value) const
{
    const auto each = [this](auto container) {
        for (QJsonValueRef member : container) {
            member = of(member);
        }
        return container;
    };
    if (!value.isString()) {
        return value.isArray() ? each(value.toArray())
            : value.isObject() ? each(value.toObject())
                               : value;
    }
    QString text = value.toString();
    const QStringList originals = m_substitutes.keys();
    for (const QString &original :
        originals | std::views::reverse) { // a longer one before its beginning
        text.replace(original, m_substitutes.value(original));
    }
    return withoutClearSecrets(withoutLoginsInUrls(text));
}

} // namespace castello
