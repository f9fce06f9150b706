// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/kubernetes/kubernetesclient.h"
#include "backends/secrets/pki/pki.h"
#include "model/yaml/yamljson.h"
#include "model/yaml/yamlreader.h"
#include "tests/support/await.h"
#include "tests/support/files.h"

#include <QProcess>
#include <QStandardPaths>
#include <QTcpServer>
#include <QTemporaryDir>
#include <QTest>

#include <list>

namespace castello::test {

using namespace Qt::StringLiterals;

/// etcd and Kubernetes' own API server, controller manager and scheduler, on loopback.
class RealControlPlane
{
protected:
    static constexpr int kPatience = 120'000;

    ~RealControlPlane()
    {
        for (QProcess &program : m_programs) {
            program.kill();
            program.waitForFinished();
        }
    }

    static bool isInstalled()
    {
        return !QStandardPaths::findExecutable(u"kube-scheduler"_s).isEmpty();
    }

    static QString freePort()
    {
        QTcpServer probe;
        return probe.listen(QHostAddress::LocalHost) ? QString::number(probe.serverPort())
                                                     : QString();
    }

    void startControlPlane()
    {
        const QDateTime now = QDateTime::currentDateTimeUtc().addSecs(-60);
        const CertificateAndKey ca
            = *createAuthority({KeyType::EcdsaP256, {u"kubernetes"_s}, {}, {}, {}, now});
        CertificateProfile profile {KeyType::EcdsaP256,
            {u"system:masters"_s},
            u"admin"_s,
            {},
            {*IpAddress::parse(u"127.0.0.1")},
            now};
        profile.isClient = profile.isServer = true;
        const CertificateAndKey both = *issueCertificate(profile, ca);
        const QString port = freePort();
        const QString server = u"https://127.0.0.1:"_s + port;
        const QString store = u"http://127.0.0.1:"_s + freePort();
        QVERIFY(writeFile(m_folder.filePath(u"ca"_s), ca.certificate)
            && writeFile(m_folder.filePath(u"crt"_s), both.certificate)
            && writeFile(m_folder.filePath(u"key"_s), both.key.reveal().toByteArray())
            && writeFile(m_folder.filePath(u"config"_s),
                "{current-context: a, contexts: [{name: a, context: {cluster: a, user: a}}], "
                "clusters: [{name: a, cluster: {certificate-authority: ca, server: '"
                    + server.toLatin1()
                    + "'}}], users: [{name: a, user: {client-certificate: crt, client-key: "
                      "key}}]}"));
        start(
            u"etcd --listen-client-urls=%1 --advertise-client-urls=%1 --listen-peer-urls=http://127.0.0.1:%2"_s
                .arg(store, freePort()));
        start(
            u"kube-apiserver --etcd-servers=%1 --bind-address=127.0.0.1 --advertise-address=127.0.0.1 --secure-port=%2 --tls-cert-file=crt --tls-private-key-file=key --client-ca-file=ca --service-account-issuer=a --service-account-key-file=key --service-account-signing-key-file=key --endpoint-reconciler-type=none --allow-privileged"_s
                .arg(store, port));
        m_client = *KubernetesClient::create(
            {QUrl(server), ca.certificate, both}, std::make_shared<DirectAddressMap>());
        QTRY_VERIFY_WITH_TIMEOUT(await(m_client->readyz({})).has_value(), kPatience);
        for (const QString &program : {u"kube-controller-manager"_s, u"kube-scheduler"_s}) {
            start(program + u" --kubeconfig=config --leader-elect=false --secure-port=0"_s);
        }
    }

    void start(const QString &line)
    {
        QProcess &program = m_programs.emplace_back();
        program.setWorkingDirectory(m_folder.path());
        program.setStandardErrorFile(QProcess::nullDevice());
        program.startCommand(line);
    }

    bool apply(const QByteArray &yaml)
    {
        return await(
            m_client->objects().apply(toJson(readYaml(yaml).value()).toObject(), u"test"_s, {}))
            .has_value();
    }

    QTemporaryDir m_folder;
    std::list<QProcess> m_programs;
    std::optional<KubernetesClient> m_client;
};

} // namespace castello::test
