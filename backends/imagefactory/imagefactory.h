// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/http/httpclient.h"

#include <QMap>

namespace castello {

/// The service that builds Talos images from a schematic; what it builds is addressed by content.
/// Source: siderolabs/image-factory, frontend/http. A value: calls do not need it to live on.
class ImageFactory
{
public:
    [[nodiscard]] static QUrl defaultUrl(); ///< https://factory.talos.dev

    /// Errors: InvalidInput (no https URL).
    [[nodiscard]] static Result<ImageFactory> create(
        QUrl base, TlsTrust trust, std::shared_ptr<const AddressMap> addresses);

    /// The same over a transport of the caller's; `addresses` is for what the factory points to.
    ImageFactory(QUrl base,
        std::shared_ptr<const HttpTransport> http,
        std::shared_ptr<const AddressMap> addresses);

    /// The versions of Talos that it builds images of, with their `v`, oldest first. Errors:
    /// Unexpected, those of HttpClient::send. GET /versions
    [[nodiscard]] Async<QStringList> versions(std::stop_token stop) const;

    /// The official extensions for a version of Talos: name → description. Errors: as versions. GET
    /// /version/{version}/extensions/official
    [[nodiscard]] Async<QMap<QString, QString>> extensions(
        const QString &version, std::stop_token stop) const;

    /// Makes the schematic known; may be repeated. `id` is what we computed offline and named the
    /// image by. Errors: InvalidInput when the factory refuses the schematic, Conflict when it
    /// computes another id (it adds something of its own), and those of HttpClient::send. POST
    /// /schematics
    [[nodiscard]] Async<void> registerSchematic(
        QByteArray yaml, QString id, std::stop_token stop) const;

    /// Where an image is fetched; `file` names platform, architecture and format:
    /// `aws-amd64.raw.xz`. `version` with its `v`.
    [[nodiscard]] QUrl imageUrl(
        const QString &id, const QString &version, const QString &file) const;

    /// Has the image built, which can take minutes, so that the download after it does not time
    /// out. Errors: NotFound (no such schematic or version), Timeout, those of HttpClient::send.
    /// HEAD
    [[nodiscard]] Async<void> warmImage(
        QString id, QString version, QString file, std::stop_token stop) const;

    /// Fetches the image into a file, from the cache that the factory points to if it does. What
    /// is there is overwritten, and incomplete after an error. Errors: as warmImage; InvalidInput
    /// (the file cannot be written). GET
    [[nodiscard]] Async<void> fetchImage(
        QString id, QString version, QString file, HttpFile target, std::stop_token stop) const;

private:
    QUrl m_base;
    std::shared_ptr<const HttpTransport> m_http;
    std::shared_ptr<const AddressMap> m_addresses;
};

} // namespace castello
