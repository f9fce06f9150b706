// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/http/httpclient.h"
#include "backends/providers/aws/api/client.h"
#include "backends/secrets/pki/pki.h"
#include "tests/support/await.h"
#include "tests/support/files.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QProcess>
#include <QRegularExpression>
#include <QStandardPaths>
#include <QTemporaryDir>

#include <csignal>
#include <sys/prctl.h>

namespace castello::test {

/// A moto_server of the test's own on loopback, over TLS, that knows one image.
class MotoServer
{
public:
    static constexpr QLatin1StringView kRegion {"eu-central-1"};
    static constexpr QLatin1StringView kImageOwner {"540036508848"};
    static constexpr QLatin1StringView kImageName {"talos-v1.13.9-eu-central-1-amd64"};

    /// Empty when it is not on the PATH.
    [[nodiscard]] static QString program()
    {
        return QStandardPaths::findExecutable(QStringLiteral("moto_server"));
    }

    MotoServer() = default;
    MotoServer(const MotoServer &) = delete;
    MotoServer &operator=(const MotoServer &) = delete;
    ~MotoServer()
    {
        m_process.kill();
        m_process.waitForFinished();
    }

    /// Errors: Unreachable, with what it printed.
    [[nodiscard]] Result<void> start()
    {
        using namespace Qt::StringLiterals;
        writeFiles();
        QProcessEnvironment environment;
        environment.insert(u"HOME"_s, m_folder.path());
        environment.insert(u"AWS_EC2_METADATA_DISABLED"_s, u"true"_s);
        environment.insert(u"MOTO_AMIS_PATH"_s, m_folder.filePath(u"images.json"_s));
        m_process.setProcessEnvironment(environment);
        m_process.setWorkingDirectory(m_folder.path());
        m_process.setProcessChannelMode(QProcess::MergedChannels);
        m_process.setChildProcessModifier([] { prctl(PR_SET_PDEATHSIG, SIGKILL); });
        m_process.start(program(), u"-H 127.0.0.1 -p 0 -c certificate -k key"_s.split(u' '));
        const QRegularExpression listening(u"Running on https://127\\.0\\.0\\.1:(\\d+)\\D"_s);
        QString said;
        while (m_port == 0 && m_process.waitForReadyRead(120'000)) {
            said += QString::fromUtf8(m_process.readAll());
            m_port = listening.match(said).captured(1).toUShort();
        }
        return m_port != 0 ? Result<void>() : failure(ErrorCode::Unreachable, said);
    }

    /// Keys of a new user who may do these actions. Only before checkRights().
    [[nodiscard]] aws::AccessKeys addUser(const QString &name, const QStringList &actions) const
    {
        using namespace Qt::StringLiterals;
        const QJsonObject statement {{u"Effect"_s, u"Allow"_s},
            {u"Action"_s, QJsonArray::fromStringList(actions)},
            {u"Resource"_s, u"*"_s}};
        const QJsonObject policy {
            {u"Version"_s, u"2012-10-17"_s}, {u"Statement"_s, QJsonArray {statement}}};
        askIam(u"CreateUser"_s, name);
        askIam(u"PutUserPolicy"_s,
            name,
            {{u"PolicyName"_s, name},
                {u"PolicyDocument"_s,
                    QString::fromUtf8(QJsonDocument(policy).toJson(QJsonDocument::Compact))}});
        const aws::XmlElement made = askIam(u"CreateAccessKey"_s, name);
        return {made.text("AccessKey/AccessKeyId").toLatin1(),
            Secret(made.text("AccessKey/SecretAccessKey").toLatin1())};
    }

    /// From now on moto checks signatures and rights.
    void checkRights() const { post("/moto-api/reset-auth", "text/plain", "0"); }

    [[nodiscard]] aws::Client client(const aws::AccessKeys &keys) const
    {
        return aws::Client::create({kRegion, aws::fixedKeys(keys), std::make_shared<SystemClock>()},
            [this](const SocketAddress &) { return transport(); })
            .value();
    }

    [[nodiscard]] std::shared_ptr<const HttpTransport> transport() const
    {
        return std::make_shared<const HttpClient>(
            SocketAddress {QStringLiteral("127.0.0.1"), m_port},
            TlsTrust {GivenAuthorities {m_certificate}, {}, {}},
            std::make_shared<DirectAddressMap>());
    }

private:
    void writeFiles()
    {
        using namespace Qt::StringLiterals;
        CertificateProfile profile;
        profile.commonName = u"moto"_s;
        profile.addresses = {IpAddress::parse(u"127.0.0.1").value()};
        profile.notBefore = QDateTime::currentDateTimeUtc().addSecs(-3600);
        profile.isServer = true;
        const CertificateAndKey identity = createSelfSigned(profile).value();
        m_certificate = identity.certificate;
        const QString images
            = uR"([{"ami_id": "ami-00000000000000001", "name": "%1", "owner_id": "%2",
            "description": "Talos", "public": true, "state": "available", "architecture": "x86_64",
            "virtualization_type": "hvm", "image_type": "machine", "hypervisor": "xen",
            "root_device_type": "ebs", "root_device_name": "/dev/xvda"}])"_s.arg(
                kImageName, kImageOwner);
        if (!writeFile(m_folder.filePath(u"certificate"_s), identity.certificate)
            || !writeFile(m_folder.filePath(u"key"_s),
                toPkcs8Key(identity.key).value().reveal().toByteArray())
            || !writeFile(m_folder.filePath(u"images.json"_s), images.toUtf8())) {
            qFatal("moto's files cannot be written");
        }
    }

    QByteArray post(const QByteArray &path,
        const QByteArray &type,
        const QByteArray &body,
        const Secret &authorization = {}) const
    {
        const auto response
            = await(transport()->send({"POST", path, {{"Content-Type", type}}, authorization, body},
                std::chrono::minutes(2),
                {}));
        if (!response || !response->isSuccess()) {
            qFatal("moto refused %s: %s",
                path.constData(),
                response ? response->body.constData() : qPrintable(response.error().toString()));
        }
        return response->body;
    }

    /// Until it checks signatures, moto reads only the service from one.
    aws::XmlElement askIam(
        const QString &action, const QString &user, FormParameters form = {}) const
    {
        using namespace Qt::StringLiterals;
        form += {{u"Action"_s, action}, {u"Version"_s, u"2010-05-08"_s}, {u"UserName"_s, user}};
        const QByteArray body = post("/",
            "application/x-www-form-urlencoded",
            encodeForm(form),
            Secret("AWS4-HMAC-SHA256 Credential=none/20260101/us-east-1/iam/aws4_request, "
                   "SignedHeaders=host, Signature=0"));
        return aws::readAnswer(aws::Protocol::Query, action, body).value().xml;
    }

    QTemporaryDir m_folder;
    QProcess m_process;
    QByteArray m_certificate;
    quint16 m_port = 0;
};

} // namespace castello::test
