// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/base/text.h"
#include "model/edit/gestures.h"
#include "model/validate/quickfixes.h"
#include "model/validate/rules.h"

#include <QDir>
#include <QRegularExpression>

namespace castello {

namespace {

using namespace Qt::StringLiterals;

void checkVolumes(const Castle &castle, const QString &name, const App &app, Findings &findings)
{
    if (!app.volumes.isEmpty() && !castle.components.longhorn) {
        const auto longhorn = addFromPalette(castle, PaletteKind::Longhorn);
        findings.error("app-volume",
            {u"apps"_s, name, u"volumes"_s},
            Text::tr("The volumes of %1 need Longhorn").arg(name),
            Text::tr("Add components.longhorn."),
            longhorn ? quickfix::Fix(longhorn->change) : std::nullopt);
    }
    QStringList mounted;
    for (const auto &[claim, volume] : app.volumes.asKeyValueRange()) {
        const QStringList path {u"apps"_s, name, u"volumes"_s, claim};
        const QString mountPath = QDir::cleanPath(volume.mountPath);
        if (!isDnsLabel(claim)) {
            findings.error("app-volume",
                path,
                Text::tr("“%1” is not a valid name of a PVC").arg(claim),
                Text::tr("Use lowercase letters, digits and dashes in the PVC's name."));
        }
        if (!mountPath.startsWith(u'/') || mountPath == u"/" || mounted.contains(mountPath)) {
            findings.error("app-volume",
                path + QStringList {u"mountPath"_s},
                Text::tr("A volume cannot be mounted at “%1”").arg(volume.mountPath),
                Text::tr("Give each volume its own absolute path, such as /data."));
        }
        mounted.append(mountPath);
        if (app.replicas > 1 && volume.accessMode == AccessMode::ReadWriteOnce) {
            const QStringList mode = path + QStringList {u"accessMode"_s};
            findings.error("app-volume",
                path,
                Text::tr("The replicas of %1 cannot share the ReadWriteOnce volume “%2”")
                    .arg(name, claim),
                Text::tr("Run one replica, or set accessMode to ReadWriteMany. Kubernetes cannot "
                         "change the mode of an existing PVC."),
                quickfix::write(mode, u"ReadWriteMany"_s));
        }
    }
}

void checkVariableName(const QStringList &path, Findings &findings)
{
    static const QRegularExpression form(uR"(\A[A-Za-z_][A-Za-z0-9_.-]*\z)"_s);
    if (!form.match(path.last()).hasMatch()) {
        findings.error("app-env",
            path,
            Text::tr("“%1” is not a valid name of an environment variable").arg(path.last()),
            Text::tr("Use letters, digits and underscores in the variable's name, and do not begin "
                     "with a digit."));
    }
}

void checkEnvironment(const QString &name, const App &app, Findings &findings)
{
    static const QRegularExpression secretName(
        uR"((PASSWORD|PASSWD|SECRET|TOKEN|(API|SECRET|PRIVATE)_KEY)\z)"_s,
        QRegularExpression::CaseInsensitiveOption);
    for (const auto &[variable, value] : app.env.asKeyValueRange()) {
        const QStringList path {u"apps"_s, name, u"env"_s, variable};
        checkVariableName(path, findings);
        if (app.secrets.contains(variable)) {
            findings.error("app-env",
                path,
                Text::tr("%1 is set in both env and secrets").arg(variable),
                Text::tr("Remove the variable from either the application's env or its secrets."));
        } else if (!value.isEmpty() && secretName.match(variable).hasMatch()) {
            findings.warning("app-env",
                path,
                Text::tr("%1 looks like a secret, and env is stored in Git in plaintext")
                    .arg(variable),
                Text::tr("Move the variable from env to secrets, where its value is the name of a "
                         "key store entry."));
        }
    }
}

void checkAppSecrets(const Castle &castle, const QString &name, const App &app, Findings &findings)
{
    static const QRegularExpression entryForm(u"\\A%1[a-z0-9][a-z0-9-]*\\z"_s.arg(kAppEntryPrefix));
    for (const auto &[variable, entry] : app.secrets.asKeyValueRange()) {
        const QStringList path {u"apps"_s, name, u"secrets"_s, variable};
        checkVariableName(path, findings);
        if (!entryForm.match(entry).hasMatch()) { // it may be the secret itself, so it is not shown
            findings.error("app-secret",
                path,
                Text::tr("%1 must name a key store entry that begins with “%2”")
                    .arg(variable, kAppEntryPrefix),
                Text::tr(
                    "Write a name such as %1, and store the value with “castello secret set %1”.")
                    .arg(kAppEntryPrefix + name));
        }
    }
    if (!app.secrets.isEmpty() && castle.secrets.cluster.isEmpty()) {
        findings.error("app-secret",
            {u"apps"_s, name, u"secrets"_s},
            Text::tr("The cluster has no age key to decrypt the secrets of %1").arg(name),
            Text::tr("Run “castello identity cluster FILE”, and write the "
                     "recipient that it prints as secrets.cluster."));
    }
}

void checkResources(const QString &name, const App &app, Findings &findings)
{
    static const QRegularExpression cpuForm(uR"(\A(\d{1,6}m|\d{1,3}(\.\d{1,3})?)\z)"_s);
    const AppResources &resources = app.resources;
    if (!cpuForm.match(resources.cpu).hasMatch()) {
        findings.error("app-resources",
            {u"apps"_s, name, u"resources"_s, u"cpu"_s},
            Text::tr("“%1” is not an amount of CPU").arg(resources.cpu),
            Text::tr("Write the amount of CPU in millicores, such as 250m."));
    }
    if (resources.memoryLimit && *resources.memoryLimit < resources.memory) {
        findings.error("app-resources",
            {u"apps"_s, name, u"resources"_s, u"memoryLimit"_s},
            Text::tr("The memory limit is below the request of %1")
                .arg(resources.memory.toString()),
            Text::tr("Raise the memory limit, or lower the memory request."));
    }
}

void checkHealthPath(const QString &name, const App &app, Findings &findings)
{
    static const QRegularExpression form(uR"(\A(/[!-~]*)?\z)"_s);
    if (!form.match(app.healthPath).hasMatch()) {
        findings.error("app-health",
            {u"apps"_s, name, u"healthPath"_s},
            Text::tr("“%1” is not a URL path").arg(app.healthPath),
            Text::tr("Write a path without spaces, such as /healthz."));
    }
}

} // namespace

void checkAppData(const Castle &castle, Findings &findings)
{
    for (const auto &[name, app] : castle.apps.asKeyValueRange()) {
        checkVolumes(castle, name, app, findings);
        checkEnvironment(name, app, findings);
        checkAppSecrets(castle, name, app, findings);
        checkResources(name, app, findings);
        checkHealthPath(name, app, findings);
    }
}

} // namespace castello
