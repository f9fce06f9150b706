// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/providers/aws/window/credentialsdialog.h"

#include "app/run/sidejob.h"
#include "app/widgets/formdialog.h"
#include "app/workspace.h"
#include "backends/providers/aws/api/keysource.h"
#include "backends/providers/aws/api/permissions.h"
#include "backends/providers/credentials.h"
#include "model/base/text.h"
#include "model/castle/leafwriter.h"
#include "model/providers/providerkind.h"
#include "model/yaml/yamlpath.h"

#include <QClipboard>
#include <QGuiApplication>
#include <QLineEdit>
#include <QPushButton>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

/// The entry is bound to AWS at once. An entry that is bound to another server is not replaced.
Async<void> saveAwsKeys(std::shared_ptr<KeyStore> keys, QString entry, Secret value)
{
    const auto before = co_await findLogin(keys, entry, aws::keysServer());
    if (!before && before.error().code != ErrorCode::NotFound) {
        co_return std::unexpected(before.error());
    }
    const KeptLogin login {value, {*serverAt(aws::keysServer())}};
    co_return co_await keys->write(entry, login.toEntry());
}

class AwsCredentialsDialog : public FormDialog
{
public:
    AwsCredentialsDialog(Workspace *workspace, const QString &provider, QWidget *parent)
        : FormDialog(parent,
              u"awsDialog"_s,
              Text::tr("AWS credentials for %1").arg(provider),
              Text::tr("Enter the keys of an IAM user that has Castello's policy; they are saved "
                       "in the key store. Or enter the name of an AWS CLI profile."),
              Text::tr("Save"))
        , m_workspace(workspace)
        , m_provider(provider)
        , m_id(addField(u"awsKeyId"_s, Text::tr("Access key ID")))
        , m_secret(addSecretField(u"awsSecret"_s, Text::tr("Secret access key")))
        , m_profile(addField(u"awsProfile"_s, Text::tr("AWS CLI profile, instead of keys")))
        , m_job(&workspace->run)
    {
        connect(addButton(u"awsPolicy"_s, Text::tr("Copy the IAM policy")),
            &QPushButton::clicked,
            this,
            [] { QGuiApplication::clipboard()->setText(aws::policyText()); });
    }

    void accept() override
    {
        const QString profile = m_profile->text().trimmed();
        if (profile.isEmpty() == (m_id->text() + m_secret->text()).isEmpty()) {
            showError(Text::tr("Enter either the two keys or a profile."));
            return;
        }
        if (!profile.isEmpty()) {
            use(u"profile:"_s + profile);
            return;
        }
        const Secret value((m_id->text().trimmed() + u':' + m_secret->text().trimmed()).toUtf8());
        const auto keys = aws::keysFromText(value).and_then(
            [this](const auto &) { return m_workspace->access.keyStore(); });
        if (!keys) {
            showError(keys.error().toString());
            return;
        }
        const QString entry = aws::namesStoreEntry(credentials())
            ? credentials()
            : u"aws-%1-%2"_s.arg(m_workspace->session.castle().name, m_provider);
        m_job.abandon();
        m_job.start<void>([=](const std::stop_token &) { return saveAwsKeys(*keys, entry, value); },
            [this, entry](const Result<void> &saved) {
                saved ? use(entry) : showError(saved.error().toString());
            });
    }

private:
    [[nodiscard]] QString credentials() const
    {
        return providersOf<AwsSettings>(m_workspace->session.castle())
            .value(m_provider)
            .credentials;
    }

    void use(const QString &name)
    {
        if (name != credentials()) {
            m_workspace->session.change({windowTitle(),
                {{joinYamlPath({u"providers"_s, m_provider, u"credentials"_s}), textYaml(name)}}});
        }
        Q_EMIT m_workspace->access.keysChanged();
        FormDialog::accept();
    }

    Workspace *m_workspace;
    QString m_provider;
    QLineEdit *m_id;
    QLineEdit *m_secret;
    QLineEdit *m_profile;
    SideJob m_job;
};

} // namespace

ProviderTool awsCredentialsTool()
{
    return {AwsSettings::kind(),
        u"castle.connect.aws"_s,
        Text::tr("Connect to AWS…"),
        Text::tr("Sets the AWS access keys or profile, and offers the IAM policy"),
        [](Workspace *workspace, QWidget *parent) {
            const auto providers = providersOf<AwsSettings>(workspace->session.castle());
            const QString chosen = workspace->access.cloud();
            (new AwsCredentialsDialog(
                 workspace, providers.contains(chosen) ? chosen : providers.firstKey(), parent))
                ->open();
        }};
}

} // namespace castello
