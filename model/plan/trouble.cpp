// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/plan/trouble.h"

#include "model/validate/clearsecrets.h"

#include <QJsonArray>

namespace castello {

using namespace Qt::StringLiterals;

bool Trouble::isUnderWay() const
{
    // etcd is Preparing also while it waits for a bootstrap.
    return state == u"ContainerCreating" || state == u"PodInitializing" || state == u"Installing"
        || (part == u"kubelet" && state == u"Preparing");
}

QString Trouble::toString() const
{
    constexpr qsizetype kLongest = 2000;
    const QString said = withoutClearSecrets(words).simplified().left(kLongest);
    QString line = u"%1 [%2]"_s.arg(part, state) + (said.isEmpty() ? said : u": "_s + said);
    return line.removeIf([](QChar letter) { return letter.category() == QChar::Other_Control; });
}

QList<Trouble> containerTroubles(const QJsonObject &podStatus)
{
    QList<Trouble> troubles;
    for (const QStringView list : {u"initContainerStatuses", u"containerStatuses"}) {
        for (const QJsonValue container : podStatus[list].toArray()) {
            const QJsonValue state = container[u"state"];
            const QJsonValue why
                = state[u"waiting"].isObject() ? state[u"waiting"] : state[u"terminated"];
            const QString reason = why[u"reason"].toString(u"NotReady"_s);
            if (!container[u"ready"].toBool() && reason != u"Completed"
                && (reason != u"PodInitializing" || troubles.isEmpty())) {
                troubles.append({container[u"name"].toString(),
                    reason,
                    container[u"lastState"][u"terminated"][u"message"].toString(
                        why[u"message"].toString())});
            }
        }
    }
    return troubles;
}

} // namespace castello
