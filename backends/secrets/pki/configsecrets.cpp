// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/secrets/pki/configsecrets.h"

#include "model/yaml/yamlpath.h"

#include <array>

namespace castello {

namespace {

struct SecretPlace
{
    QStringView inBundle;
    QStringView kind; ///< empty = the main document
    QStringView inDocument;
};

/// Source: Talos v1.14.0-rc.1 pkg/machinery/config/generate/secrets/bundle.go.
constexpr auto kSecretPlaces = std::to_array<SecretPlace>({
    {u"cluster.id", u"", u"cluster.id"},
    {u"cluster.secret", u"", u"cluster.secret"},
    {u"secrets.bootstraptoken", u"", u"cluster.token"},
    {u"secrets.secretboxencryptionsecret", u"", u"cluster.secretboxEncryptionSecret"},
    {u"secrets.aescbcencryptionsecret", u"", u"cluster.aescbcEncryptionSecret"},
    {u"trustdinfo.token", u"", u"machine.token"},
    {u"certs.etcd", u"", u"cluster.etcd.ca"},
    {u"certs.k8s", u"", u"cluster.ca"},
    {u"certs.k8saggregator", u"", u"cluster.aggregatorCA"},
    {u"certs.k8sserviceaccount", u"", u"cluster.serviceAccount"},
    {u"certs.os", u"", u"machine.ca"},
    {u"cluster.id", u"DiscoveryIdentityConfig", u"clusterID"},
    {u"cluster.secret", u"DiscoveryIdentityConfig", u"clusterSecret"},
    {u"certs.k8s.crt", u"KubeAPIServerCAConfig", u"issuingCA.cert"},
    {u"certs.k8s.key", u"KubeAPIServerCAConfig", u"issuingCA.key"},
    {u"certs.k8saggregator.crt", u"KubeAggregatorCAConfig", u"issuingCA.cert"},
    {u"certs.k8saggregator.key", u"KubeAggregatorCAConfig", u"issuingCA.key"},
    {u"certs.k8sserviceaccount.key", u"KubeServiceAccountConfig", u"issuer.privateKey"},
    {u"secrets.secretboxencryptionsecret",
        u"KubeEtcdEncryptionConfig",
        u"config.resources.0.providers.0.secretbox.keys.0.secret"},
    {u"secrets.aescbcencryptionsecret",
        u"KubeEtcdEncryptionConfig",
        u"config.resources.0.providers.0.aescbc.keys.0.secret"},
    {u"secrets.aescbcencryptionsecret",
        u"KubeEtcdEncryptionConfig",
        u"config.resources.0.providers.1.aescbc.keys.0.secret"},
});

} // namespace

YamlValue secretsOfConfig(const QList<YamlValue> &documents)
{
    YamlValue secrets = YamlValue::mapping();
    for (const YamlValue &document : documents) {
        const QString kind = document.find(u"kind") ? document.find(u"kind")->text() : QString();
        for (const SecretPlace &place : kSecretPlaces) {
            const YamlValue *value
                = findYamlValue(document, place.inDocument.toString().split(u'.'));
            if (value != nullptr && kind == place.kind) {
                const bool isPem = !kind.isEmpty() && place.inBundle.startsWith(u"certs.");
                const YamlValue taken
                    = isPem ? QString::fromLatin1(value->text().toUtf8().toBase64()) : *value;
                secrets = withYamlValue(secrets, place.inBundle.toString().split(u'.'), taken)
                              .value_or(secrets);
            }
        }
    }
    return secrets;
}

} // namespace castello
