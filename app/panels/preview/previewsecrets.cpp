// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
// How the preview shows real secrets, and how what is shown leaves it.
#include "app/panels/preview/filepage.h"
#include "app/panels/preview/previewpanel.h"
#include "app/widgets/confirmation.h"
#include "model/system/files.h"

#include <QClipboard>
#include <QFileDialog>
#include <QGuiApplication>
#include <QPointer>

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

void PreviewPanel::askToReveal()
{
    confirm(this,
        {u"useSecrets"_s,
            tr("Show the real secrets of this file?"),
            tr("Anyone who sees this screen, or a recording of it, can take control of the "
               "cluster. The secrets are hidden again when you open another file, change the "
               "castle or leave this panel."),
            tr("&Reveal the secrets")},
        [this] { reveal(); });
}

void PreviewPanel::reveal()
{
    const QString path = m_page->file();
    const int number = ++m_revealNumber;
    const QPointer<PreviewPanel> self(this);
    const bool hasBegun = m_workspace->run.revealSecrets(
        [self, path, number](const Result<QList<GeneratedFile>> &files) {
            if (self && self->m_revealNumber == number) {
                self->showRevealed(path, files);
            }
        });
    if (hasBegun) {
        m_page->setSecrets(FilePage::Secrets::Asking);
        m_page->setNote(tr("Decrypting the secrets…"));
    } else {
        m_page->setNote(tr("The secrets cannot be decrypted while the castle has errors or its key "
                           "store is unavailable."));
    }
}

void PreviewPanel::showRevealed(const QString &path, const Result<QList<GeneratedFile>> &files)
{
    const auto isThisOne
        = [&path](const GeneratedFile &file) { return path == "infrastructure/"_L1 + file.path; };
    if (!files) {
        m_page->setSecrets(FilePage::Secrets::Hidden);
        m_page->setNote(tr("The secrets cannot be shown: %1").arg(files.error().toString()));
        return;
    }
    const auto file = std::ranges::find_if(*files, isThisOne);
    if (file == files->cend()) {
        hideSecrets();
        return;
    }
    m_isRevealed = true;
    FileContent content;
    content.text = QString::fromUtf8(file->content);
    content.note
        = tr("These are the real secrets. They are hidden again when you leave this panel.");
    m_page->setContent(content);
    m_page->setSecrets(FilePage::Secrets::Shown);
}

void PreviewPanel::hideSecrets()
{
    ++m_revealNumber; // an answer that is on its way comes too late
    const bool wasAsking = m_page->secrets() == FilePage::Secrets::Asking;
    if (std::exchange(m_isRevealed, false) || wasAsking) {
        showFile();
    }
}

void PreviewPanel::whenAllowed(const QString &question, const std::function<void()> &then)
{
    if (!m_isRevealed) {
        then();
        return;
    }
    confirm(this,
        {u"useSecrets"_s,
            question,
            tr("Anyone who has these keys can take control of the cluster, and nothing protects "
               "them outside this window. The encrypted files that the generate command writes are "
               "safe to store."),
            tr("&Go ahead with real secrets")},
        then);
}

void PreviewPanel::copy()
{
    // Now, not after the question: that may put the placeholders back.
    const QString text = fileText();
    whenAllowed(tr("Copy real secrets to the clipboard?"),
        [text] { QGuiApplication::clipboard()->setText(text); });
}

void PreviewPanel::save()
{
    const QByteArray text = fileText().toUtf8();
    whenAllowed(tr("Save real secrets to a file in plaintext?"), [this, text] {
        auto *dialog = new QFileDialog(this, tr("Save as"));
        dialog->setObjectName(u"previewSaveDialog"_s);
        dialog->setAttribute(Qt::WA_DeleteOnClose);
        dialog->setAcceptMode(QFileDialog::AcceptSave);
        dialog->selectFile(m_page->file().section(u'/', -1));
        connect(dialog, &QFileDialog::fileSelected, this, [this, text](const QString &path) {
            if (const auto written = replaceFile(path, text, Readers::Owner); !written) {
                m_page->setNote(written.error().toString());
            }
        });
        dialog->open();
    });
}

} // namespace castello
