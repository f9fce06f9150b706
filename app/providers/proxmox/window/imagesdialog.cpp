// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/providers/proxmox/window/imagesdialog.h"

#include "app/run/sidejob.h"
#include "app/widgets/confirmation.h"
#include "app/widgets/formdialog.h"
#include "app/workspace.h"
#include "backends/engine/core/site.h"
#include "backends/providers/proxmox/images/imagecache.h"
#include "backends/providers/proxmox/proxmoxprovider.h"
#include "model/base/text.h"

#include <QClipboard>
#include <QDir>
#include <QGuiApplication>
#include <QLocale>
#include <QPlainTextEdit>
#include <QPushButton>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

struct ImageInventory
{
    QList<CachedImage> present;
    QList<MissingImage> missing;
};

/// Deletes `unwanted` and uploads `file`, if they are given, and lists the images afterwards.
Async<ImageInventory> updateImages(
    QList<CachedImage> unwanted, HttpFile file, SitePointer site, std::stop_token stop)
{
    ImageInventory inventory;
    for (const QString &key : site->providers.keys()) {
        const auto provider
            = std::dynamic_pointer_cast<const ProxmoxProvider>(site->providers[key]);
        if (!provider) {
            continue;
        }
        const ProxmoxPointer cluster = provider->cluster();
        for (const CachedImage &image : std::as_const(unwanted)) {
            if (image.host.provider == key) {
                CASTELLO_CO_CHECK(removeCachedImage(cluster, image, stop));
            }
        }
        CASTELLO_CO_TRY(missing, listMissingImages(cluster, stop));
        const auto supplied = file.path.isEmpty()
            ? QList<MissingImage>()
            : takeImagesOfFile(cluster->castle, missing, file.path);
        if (!supplied) {
            co_return std::unexpected(supplied.error());
        }
        for (const MissingImage &image : *supplied) {
            CASTELLO_CO_CHECK(addCachedImage(cluster, image, file, stop));
        }
        CASTELLO_CO_TRY(present, listCachedImages(cluster, stop));
        inventory.present += present;
        inventory.missing += missing;
    }
    co_return inventory;
}

class ImagesDialog : public FormDialog
{
public:
    ImagesDialog(Workspace *workspace, QWidget *parent)
        : FormDialog(parent,
              u"imagesDialog"_s,
              Text::tr("Talos images on the hosts"),
              Text::tr("A deploy downloads missing images. For hosts without internet access, "
                       "download the image from its URL and upload it here."))
        , m_site(workspace->access.request())
        , m_list(addText({}))
        , m_prune(addButton(u"pruneImages"_s, Text::tr("Delete unused images…")))
        , m_upload(addButton(u"uploadImage"_s, Text::tr("Upload the missing image…")))
        , m_copy(addButton(u"copyImageUrl"_s, Text::tr("Copy its URL")))
        , m_job(&workspace->run)
    {
        connect(m_prune, &QPushButton::clicked, this, [this] {
            confirm(this,
                {u"deleteImages"_s,
                    Text::tr("Delete %n unused image(s)?", nullptr, int(m_unused.size())),
                    Text::tr("If another castle uses one of these images, it downloads the image "
                             "again when needed."),
                    Text::tr("&Delete")},
                [this] { run(m_unused, {}); });
        });
        connect(m_upload, &QPushButton::clicked, this, [this] {
            askForPath(this,
                windowTitle(),
                PathKind::ExistingFile,
                QDir::homePath(),
                [this](const QString &file) { run({}, file); });
        });
        connect(m_copy, &QPushButton::clicked, this, [this] {
            QGuiApplication::clipboard()->setText(m_missingUrls.join(u'\n'));
        });
        run({}, {});
    }

private:
    void run(const QList<CachedImage> &unwanted, const QString &file)
    {
        m_prune->setEnabled(false);
        m_upload->setEnabled(false);
        m_copy->setEnabled(false);
        if (!m_site) {
            showError(m_site.error().toString());
            return;
        }
        m_list->setPlainText(Text::tr("Listing the images on the hosts…"));
        m_job.startAt<ImageInventory>(*m_site,
            std::bind_front(updateImages, unwanted, HttpFile {file, {}}),
            [this](const Result<ImageInventory> &found) {
                showError(found ? QString() : found.error().toString());
                showImages(found.value_or(ImageInventory()));
            });
    }

    void showImages(const ImageInventory &images)
    {
        QStringList lines;
        for (const CachedImage &image : images.present) {
            lines << u"%1 %2:%3, %4, %5"_s.arg(image.host.toString(),
                image.storage,
                image.fileName,
                QLocale().formattedDataSize(image.bytes),
                image.isNeeded ? Text::tr("in use by this castle")
                               : Text::tr("not used by this castle"));
        }
        QMap<QString, QStringList> hostsByUrl;
        for (const MissingImage &image : images.missing) {
            hostsByUrl[image.url.toString()] << image.host.toString();
        }
        for (const auto &[url, hosts] : hostsByUrl.asKeyValueRange()) {
            lines << Text::tr("This image is missing on %1:").arg(hosts.join(u", ")) << url;
        }
        m_list->setPlainText(lines.join(u'\n'));
        m_unused = images.present;
        m_unused.removeIf([](const CachedImage &image) { return image.isNeeded; });
        m_prune->setEnabled(!m_unused.isEmpty());
        m_upload->setEnabled(!images.missing.isEmpty());
        m_missingUrls = hostsByUrl.keys();
        m_copy->setEnabled(!m_missingUrls.isEmpty());
    }

    Result<SiteRequest> m_site;
    QPlainTextEdit *m_list;
    QPushButton *m_prune;
    QPushButton *m_upload;
    QPushButton *m_copy;
    QStringList m_missingUrls;
    QList<CachedImage> m_unused;
    SideJob m_job;
};

} // namespace

ProviderTool imageCacheTool()
{
    return {ProxmoxSettings::kind(),
        u"castle.images"_s,
        Text::tr("Talos images…"),
        Text::tr("Lists, deletes and uploads the Talos images on the Proxmox VE hosts"),
        [](Workspace *workspace, QWidget *parent) {
            (new ImagesDialog(workspace, parent))->open();
        }};
}

} // namespace castello
