// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/generate/flux/environmentpatch.h"

#include "model/generate/flux/fluxobjects.h"
#include "model/yaml/yamlemitter.h"
#include "model/yaml/yamljson.h"
#include "model/yaml/yamlpath.h"
#include "model/yaml/yamlreader.h"

#include <QJsonArray>

#include <ranges>

namespace castello {

using namespace Qt::StringLiterals;

YamlValue environmentPatch(const QList<YamlValue> &variables)
{
    const YamlValue container = YamlValue::mapping(
        {{u"name"_s, u"manager"_s}, {u"env"_s, YamlValue::sequence(variables)}});
    const YamlValue patch
        = *withYamlValue(kubernetesObject(u"apps/v1"_s, u"Deployment"_s, u"all"_s),
            u"spec.template.spec.containers"_s.split(u'.'),
            YamlValue::sequence({container}));
    return YamlValue::mapping({{u"target"_s, YamlValue::mapping({{u"kind"_s, u"Deployment"_s}})},
        {u"patch"_s, QString::fromUtf8(emitYaml(patch))}});
}

std::optional<QList<YamlValue>> variablesOfPatch(const YamlValue &patch)
{
    const YamlValue *text = patch.find(u"patch");
    if (text == nullptr) {
        return std::nullopt;
    }
    const YamlValue object = readYaml(text->text().toUtf8()).value_or(YamlValue());
    const YamlValue *variables
        = findYamlValue(object, u"spec.template.spec.containers.0.env"_s.split(u'.'));
    if (variables == nullptr || environmentPatch(variables->items()) != patch) {
        return std::nullopt;
    }
    return variables->items();
}

QJsonObject withEnvironment(const QJsonObject &object, const QList<YamlValue> &variables)
{
    if (variables.isEmpty() || object[u"kind"] != "Deployment"_L1) {
        return object;
    }
    const auto with = [](const QJsonValue &parent, QStringView key, const QJsonValue &value) {
        QJsonObject changed = parent.toObject();
        changed.insert(key, value);
        return changed;
    };
    const QJsonValue spec = object[u"spec"];
    const QJsonValue pod = spec[u"template"][u"spec"];
    QJsonArray containers;
    for (const QJsonValue &container : pod[u"containers"].toArray()) {
        QJsonArray environment = container[u"env"].toArray();
        // kustomize puts the entries of a patch first.
        for (const YamlValue &variable : variables | std::views::reverse) {
            if (!environment.contains(toJson(variable))) {
                environment.prepend(toJson(variable));
            }
        }
        containers.append(with(container, u"env", environment));
    }
    return with(object,
        u"spec",
        with(spec,
            u"template",
            with(spec[u"template"], u"spec", with(pod, u"containers", containers))));
}

} // namespace castello
