// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/edit/discard.h"

#include "model/base/text.h"
#include "model/edit/castlechange.h"

#include <QMap>

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

struct DiscardList
{
    const Castle &edited;
    const Castle &deployed;
    QList<DocumentChange> choices {};

    void add(const QString &item, bool isThere, bool wasThere, const Castle &reverted)
    {
        if (reverted == edited) {
            return;
        }
        const QString form = !wasThere ? Text::tr("Discard the pending addition of %1")
            : !isThere                 ? Text::tr("Discard the pending removal of %1")
                                       : Text::tr("Discard the edits of %1");
        if (const DocumentChange change = changeBetween(form.arg(item), edited, reverted);
            !change.edits.isEmpty()) {
            choices.append(change);
        }
    }

    template <class Item>
    void addEach(QMap<QString, Item> Castle::*items)
    {
        QStringList keys = (edited.*items).keys() + (deployed.*items).keys();
        keys.removeDuplicates();
        for (const QString &key : std::as_const(keys)) {
            Castle reverted = edited;
            const bool isThere = (reverted.*items).remove(key) > 0;
            const bool wasThere = (deployed.*items).contains(key);
            if (wasThere) {
                (reverted.*items).insert(key, (deployed.*items).value(key));
            }
            add(key, isThere, wasThere, reverted);
        }
    }

    template <class Component>
    void addComponent(const QString &name,
        std::optional<Component> Components::*component,
        QString Versions::*version = nullptr)
    {
        Castle reverted = edited;
        reverted.components.*component = deployed.components.*component;
        if (version != nullptr) {
            reverted.versions.*version = deployed.versions.*version;
        }
        add(name,
            (edited.components.*component).has_value(),
            (deployed.components.*component).has_value(),
            reverted);
    }

    template <class Section>
    void addSection(
        const QString &name, Section Castle::*section, QString Versions::*version = nullptr)
    {
        Castle reverted = edited;
        reverted.*section = deployed.*section;
        if (version != nullptr) {
            reverted.versions.*version = deployed.versions.*version;
        }
        add(name, true, true, reverted);
    }

    void addVersion(const QString &key, QString Versions::*version)
    {
        Castle reverted = edited;
        reverted.versions.*version = deployed.versions.*version;
        add(u"versions."_s + key, true, true, reverted);
    }

    /// By ID, because a renamed group is still the same group.
    void addGroups()
    {
        QStringList seen;
        for (const Group &group : edited.groups + deployed.groups) {
            if (seen.contains(group.id)) {
                continue;
            }
            seen << group.id;
            Castle reverted = edited;
            const bool isThere = reverted.groups.removeIf([&group](const Group &other) {
                return other.id == group.id;
            }) > 0;
            const auto before = std::ranges::find(deployed.groups, group.id, &Group::id);
            if (before != deployed.groups.cend()) {
                reverted.groups.append(*before);
            }
            add(group.key, isThere, before != deployed.groups.cend(), reverted);
        }
    }
};

} // namespace

QList<DocumentChange> discardChoices(const Castle &edited, const Castle &deployed)
{
    DiscardList list {edited, deployed};
    list.addVersion(u"talos"_s, &Versions::talos);
    list.addVersion(u"contract"_s, &Versions::contract);
    list.addVersion(u"kubernetes"_s, &Versions::kubernetes);
    list.addSection(u"cluster"_s, &Castle::cluster, &Versions::cilium);
    list.addEach(&Castle::networks);
    list.addEach(&Castle::providers);
    list.addGroups();
    list.addComponent(u"Longhorn"_s, &Components::longhorn, &Versions::longhorn);
    list.addComponent(u"MetalLB"_s, &Components::metallb, &Versions::metallb);
    list.addComponent(u"Traefik"_s, &Components::traefik, &Versions::traefik);
    list.addComponent(u"cert-manager"_s, &Components::certManager, &Versions::certManager);
    list.addComponent(u"metrics-server"_s, &Components::metricsServer, &Versions::metricsServer);
    list.addComponent(u"Gateway API"_s, &Components::gatewayApi, &Versions::gatewayApi);
    list.addComponent(Text::tr("Monitoring"), &Components::monitoring, &Versions::monitoring);
    list.addComponent(Text::tr("Backups"), &Components::backups, &Versions::snapshotController);
    list.addComponent(Text::tr("Alerts"), &Components::alerts);
    list.addEach(&Castle::apps);
    list.addEach(&Castle::charts);
    list.addSection(u"gitops"_s, &Castle::gitops, &Versions::flux);
    list.addSection(u"sources"_s, &Castle::sources);
    return list.choices;
}

} // namespace castello
