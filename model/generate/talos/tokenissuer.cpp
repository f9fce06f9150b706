// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/generate/talos/tokenissuer.h"

#include "model/yaml/yamlpath.h"
#include "model/yaml/yamlreader.h"

#include <QRegularExpression>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

constexpr auto kDocumentKind = "KubeServiceAccountConfig"_L1;

QStringList argumentPath(const QString &name)
{
    return {u"cluster"_s, u"apiServer"_s, u"extraArgs"_s, name};
}

} // namespace

QString tokenIssuerIn(const QString &config)
{
    static const QRegularExpression endpointUrl(uR"(\Ahttps://[^/,]+:6443\z)"_s);
    const auto documents = readYamlDocuments(config.toUtf8(), YamlDialect::OfOthers);
    for (const YamlValue &document : documents.value_or(QList<YamlValue>())) {
        const YamlValue *endpoint = document.find(u"cluster", u"controlPlane", u"endpoint");
        const auto argument = [&](const QString &name) {
            const YamlValue *value = findYamlValue(document, argumentPath(name));
            return value != nullptr ? value : endpoint;
        };
        for (const YamlValue *url : {document.find(u"issuer", u"issuerURL"),
                 argument(u"api-audiences"_s),
                 argument(u"service-account-issuer"_s)}) {
            if (url != nullptr && url->isScalar() && endpointUrl.match(url->text()).hasMatch()) {
                return url->text();
            }
        }
    }
    return {};
}

TalosPatch tokenIssuerPatch(const QString &issuer, const TalosContract &contract)
{
    if (contract.hasKubernetesDocuments()) { // the audience follows the issuer
        return {{YamlValue::mapping({{u"apiVersion"_s, u"v1alpha1"_s},
            {u"kind"_s, QString(kDocumentKind)},
            {u"issuer"_s, YamlValue::mapping({{u"issuerURL"_s, issuer}})}})}};
    }
    YamlValue document = YamlValue::mapping();
    for (const QString &name : {u"api-audiences"_s, u"service-account-issuer"_s}) {
        document = *withYamlValue(document, argumentPath(name), issuer);
    }
    return {{document}};
}

} // namespace castello
