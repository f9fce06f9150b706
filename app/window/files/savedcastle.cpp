// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/window/files/savedcastle.h"

#include "model/base/text.h"

#include <QFileInfo>
#include <QRegularExpression>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

QString textOf(const QUuid &id)
{
    return id.toString(QUuid::WithoutBraces);
}

Identity identityFor(const DocumentSession &session, const QString &path)
{
    const bool isSameFile
        = !session.path().isEmpty() && QFileInfo(session.path()) == QFileInfo(path);
    // One that is nowhere else, never saved or its folder gone, is no copy: its machines stay its
    // own.
    const bool isElsewhere = !session.path().isEmpty() && QFileInfo::exists(session.path());
    if (isSameFile || (session.castle().id && !isElsewhere)) {
        return Identity::Kept;
    }
    return session.castle().id ? Identity::Renewed : Identity::Given;
}

Result<void> giveIdentity(DocumentSession *session)
{
    const QString id = textOf(QUuid::createUuid());
    if (session->isReadable()) {
        return session->change({Text::tr("Assign a castle ID", "undo"), {{u"metadata.id"_s, id}}});
    }
    // What is no castle now is saved as it is, but it must not claim another one's machines when it
    // is mended. Its values have no paths: the first identity in the text is the castle's.
    static const QRegularExpression known(
        u"\\bid:\\s*[\"']?([\\da-fA-F]{8}(-[\\da-fA-F]{4}){3}-[\\da-fA-F]{12})"_s);
    QString text = QString::fromUtf8(session->text());
    if (const auto found = known.match(text); found.hasMatch()) {
        session->replaceText(
            text.replace(found.capturedStart(1), found.capturedLength(1), id).toUtf8());
    }
    return {};
}

} // namespace

void startCastle(DocumentSession *session, const QByteArray &text, const QUuid &id)
{
    auto document = CastleDocument::fromText(text);
    [[maybe_unused]] const auto given = document.set(u"metadata.id", textOf(id));
    Q_ASSERT(given); // both texts, an empty castle and the sample, are ours
    session->start(document.text());
}

Result<Identity> saveCastle(DocumentSession *session, const QString &path)
{
    const Identity identity = identityFor(*session, path);
    const int step = session->undoStack()->index();
    if (identity != Identity::Kept) {
        if (const auto given = giveIdentity(session); !given) {
            return std::unexpected(given.error());
        }
    }
    if (const auto saved = session->saveAs(path); !saved) {
        session->undoStack()->setIndex(step);
        return std::unexpected(saved.error());
    }
    return identity;
}

} // namespace castello
