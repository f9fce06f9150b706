// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
// TalosClient's calls for upgrades.
#include "backends/talos/grpccall.h"
#include "backends/talos/talosclient.h"
#include "backends/talos/talosstate.h"
#include "machine.pb.h"
#include "model/generate/talos/tokenissuer.h"

namespace castello {

namespace {

namespace api = ::machine;

/// An image is hundreds of megabytes, and an installer may be silent for long.
TalosConnectionPointer withLongPatience(const TalosConnection &connection)
{
    auto patient = std::make_shared<TalosConnection>(connection);
    patient->patience = {connection.patience.change * 5, connection.patience.change * 10};
    return patient;
}

/// As talosctl upgrade has it: the CRI's containerd, which lies on the disk.
api::Containerd installersPlace()
{
    api::Containerd place;
    place.set_driver(1);
    place.set_space(quint32(ImageSpace::System));
    return place;
}

template <class Request>
Async<void> acknowledged(
    TalosConnectionPointer connection, std::string method, Request request, std::stop_token stop)
{
    CASTELLO_CO_TRY(reply,
        callUnary<api::Acknowledgements>(connection, method, request, Effect::Changes, stop));
    co_return {};
}

Async<QString> pullByStream(TalosConnectionPointer connection, QString image, std::stop_token stop)
{
    api::PullRequest request;
    *request.mutable_containerd() = installersPlace();
    request.set_image_ref(image.toStdString());
    QString name;
    const std::function take = [&name](const api::PullResponse &reply) {
        name = reply.name().empty() ? name : QString::fromStdString(reply.name());
        return Result<void>();
    };
    const auto pulled = co_await callLongStream<api::PullResponse>(
        connection, "/machine.ImageService/Pull", request, take, stop);
    if (!pulled || name.isEmpty()) {
        co_return std::unexpected(
            pulled ? garbledAnswer(*connection, Effect::Reads) : pulled.error().error);
    }
    co_return name;
}

Async<InstallerOutcome> runInstaller(
    TalosConnectionPointer connection, QString pulled, std::stop_token stop)
{
    constexpr qsizetype kLastLetters = 600;
    api::InstallRequest request;
    *request.mutable_containerd() = installersPlace();
    request.mutable_source()->set_image_name(pulled.toStdString());
    std::optional<int> exitCode;
    QString words;
    const std::function take = [&](const api::InstallResponse &reply) {
        if (reply.progress().has_exit_code()) {
            exitCode = reply.progress().exit_code();
        } else if (reply.progress().has_text()) { // v1.13 cuts lines anywhere
            words = (words + QString::fromStdString(reply.progress().text())).right(kLastLetters);
        }
        return Result<void>();
    };
    const auto ended = co_await callLongStream<api::InstallResponse>(
        connection, "/machine.LifecycleService/Upgrade", request, take, stop);
    if (exitCode) {
        co_return InstallerOutcome {*exitCode, words.simplified()};
    }
    co_return std::unexpected(
        ended ? garbledAnswer(*connection, Effect::Changes) : ended.error().error);
}

/// The resource is the config's text, or that as one scalar.
template <class T>
Async<T> readFromConfig(
    TalosConnectionPointer connection, std::function<T(const QString &)> read, std::stop_token stop)
{
    CASTELLO_CO_TRY(config, inspectConfig(connection, stop));
    const QString text = QString::fromUtf8(config.reveal());
    const auto wrapped = readTalosResource({}, text);
    co_return read(wrapped && wrapped->spec.isScalar() ? wrapped->spec.text() : text);
}

Async<QList<QJsonObject>> readManifests(TalosConnectionPointer connection, std::stop_token stop)
{
    CASTELLO_CO_TRY(resources, inspectAll(connection, talosresource::kManifest, stop));
    co_return ownManifests(resources);
}

} // namespace

Async<void> TalosClient::pullImage(QString image, ImageSpace space, std::stop_token stop) const
{
    api::ImagePullRequest request;
    request.set_space(quint32(space));
    request.set_reference(image.toStdString());
    return acknowledged(
        withLongPatience(*m_connection), "/machine.MachineService/ImagePull", request, stop);
}

Async<QString> TalosClient::pullInstaller(QString image, std::stop_token stop) const
{
    return pullByStream(withLongPatience(*m_connection), image, stop);
}

Async<InstallerOutcome> TalosClient::install(QString pulled, std::stop_token stop) const
{
    return runInstaller(withLongPatience(*m_connection), pulled, stop);
}

Async<void> TalosClient::installAndReboot(QString image, std::stop_token stop) const
{
    api::UpgradeRequest request;
    request.set_image(image.toStdString());
    request.set_preserve(true);
    return acknowledged(
        withLongPatience(*m_connection), "/machine.MachineService/Upgrade", request, stop);
}

Async<void> TalosClient::reboot(std::stop_token stop) const
{
    return acknowledged(m_connection, "/machine.MachineService/Reboot", api::RebootRequest(), stop);
}

Async<KubernetesVersions> TalosClient::kubernetesVersions(std::stop_token stop) const
{
    return readFromConfig<KubernetesVersions>(m_connection, kubernetesVersionsIn, stop);
}

Async<QString> TalosClient::tokenIssuer(std::stop_token stop) const
{
    return readFromConfig<QString>(m_connection, tokenIssuerIn, stop);
}

Async<QList<QJsonObject>> TalosClient::bootstrapManifests(std::stop_token stop) const
{
    return readManifests(m_connection, stop);
}

} // namespace castello
