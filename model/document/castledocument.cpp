// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/document/castledocument.h"

#include "model/base/text.h"
#include "model/castle/castlereader.h"
#include "model/document/patchfiles.h"
#include "model/system/files.h"
#include "model/validate/clearsecrets.h"
#include "model/validate/typographicquotes.h"
#include "model/validate/validate.h"
#include "model/yaml/sourcetext.h"
#include "model/yaml/yamlpath.h"
#include "model/yaml/yamlreader.h"

#include <QFile>
#include <QFileInfo>

#include <algorithm>

namespace castello {

namespace {

constexpr qint64 kMaximumBytes = 4 * 1024 * 1024;

std::unexpected<Error> notAFile(const QString &path)
{
    return failure(
        ErrorCode::InvalidInput, Text::tr("“%1” is not a file; specify a castle file").arg(path));
}

Result<QByteArray> readFile(const QString &path)
{
    const QFileInfo info(path);
    if (!info.exists()) {
        return failure(ErrorCode::NotFound,
            Text::tr("There is no file “%1”; check the name, or create a castle with castello new")
                .arg(path));
    }
    if (!info.isFile()) {
        return notAFile(path);
    }
    QFile file(path);
    if (!file.open(QIODevice::ReadOnly)) {
        return failure(ErrorCode::PermissionDenied,
            Text::tr("“%1” cannot be read; check its permissions").arg(path),
            file.errorString());
    }
    QByteArray text = file.read(kMaximumBytes + 1);
    if (file.error() != QFileDevice::NoError) {
        return failure(ErrorCode::Unexpected,
            Text::tr("“%1” could not be read completely").arg(path),
            file.errorString());
    }
    return withUtf16Converted(text); // a truncated file has an odd length, and stays too large
}

Diagnostic syntaxFinding(const YamlError &error)
{
    return {
        Severity::Error, QStringLiteral("yaml-syntax"), {}, error.position, error.message, {}, {}};
}

/// Rules know paths only; the parsed document knows where they stand.
void addPositions(QList<Diagnostic> &findings, const YamlValue &document)
{
    for (Diagnostic &finding : findings) {
        finding.position
            = positionOfYamlPath(document, splitYamlPath(finding.subject).value_or(QStringList()));
    }
}

Result<DocumentEdit> editFor(const QByteArray &text, const PathEdit &step)
{
    const Result<QStringList> keys = splitYamlPath(step.path);
    if (!keys) {
        return std::unexpected(keys.error());
    }
    if (!step.newKey.isEmpty()) {
        return editToRename(text, *keys, step.newKey);
    }
    return step.yaml ? editToSet(text, *keys, step.yaml->toUtf8()) : editToRemove(text, *keys);
}

QString severityWord(Severity severity)
{
    switch (severity) {
    case Severity::Error:
        return Text::tr("error");
    case Severity::Warning:
        return Text::tr("warning");
    case Severity::Hint:
        return Text::tr("hint");
    }
    return {};
}

} // namespace

Result<CastleDocument> CastleDocument::open(const QString &path)
{
    Result<QByteArray> text = readFile(path);
    if (!text) {
        return std::unexpected(std::move(text).error());
    }
    if (text->size() > kMaximumBytes) {
        return failure(ErrorCode::InvalidInput,
            Text::tr("“%1” is larger than 4 MiB, the limit for a castle file").arg(path));
    }
    if (text->contains('\0')) {
        return failure(ErrorCode::InvalidInput,
            Text::tr("“%1” is not a text file; open a castle file (*.castle.yaml)").arg(path));
    }
    if (!text->isValidUtf8()) {
        return failure(ErrorCode::InvalidInput,
            Text::tr("“%1” is not encoded in UTF-8; save it as UTF-8").arg(path));
    }
    CastleDocument document = fromText(*std::move(text), path);
    document.m_savedText = document.m_text;
    return document;
}

CastleDocument CastleDocument::fromText(QByteArray text, QString fileName)
{
    CastleDocument document;
    document.m_text = std::move(text);
    document.m_fileName = std::move(fileName);
    document.parse();
    return document;
}

void CastleDocument::parse()
{
    m_value.reset();
    m_castle.reset();
    m_diagnostics = findClearSecrets(m_text);
    std::optional<YamlError> tolerated;
    const auto value = readYaml(m_text, &tolerated);
    if (!value) {
        m_diagnostics.append(syntaxFinding(value.error()));
        return;
    }
    if (tolerated) {
        m_diagnostics.append({Severity::Warning,
            QStringLiteral("yaml-syntax"),
            {},
            tolerated->position,
            tolerated->message,
            Text::tr("Castello still reads this file, but other YAML tools refuse it. Correct the "
                     "text before you edit the castle on the canvas or with “castello set”."),
            {}});
    }
    m_value = *value;
    m_diagnostics += findTypographicQuotes(*value, m_text);
    CastleReading reading = readCastle(*value);
    m_castle = std::move(reading.castle);
    m_diagnostics += reading.diagnostics;
    if (m_castle) {
        m_diagnostics += loadPatchFiles(*m_castle, *value, m_fileName);
        m_diagnostics += checkBundlePath(*m_castle, *value, m_fileName);
        QList<Diagnostic> findings = validate(*m_castle);
        addPositions(findings, *value);
        m_diagnostics += findings;
    }
    std::ranges::stable_sort(m_diagnostics, {}, [](const Diagnostic &finding) {
        return std::pair(finding.position.line, finding.position.column);
    });
}

Result<DocumentEdit> CastleDocument::set(QStringView path, QStringView yamlText)
{
    const Result<QStringList> keys = splitYamlPath(path);
    if (!keys) {
        return std::unexpected(keys.error());
    }
    Result<DocumentEdit> edit = editToSet(m_text, *keys, yamlText.toUtf8());
    if (edit) {
        m_text = edit->applied(m_text);
        parse();
    }
    return edit;
}

Result<DocumentEdit> CastleDocument::remove(QStringView path)
{
    const Result<QStringList> keys = splitYamlPath(path);
    if (!keys) {
        return std::unexpected(keys.error());
    }
    Result<DocumentEdit> edit = editToRemove(m_text, *keys);
    if (edit) {
        m_text = edit->applied(m_text);
        parse();
    }
    return edit;
}

Result<QList<DocumentEdit>> CastleDocument::change(const DocumentChange &change)
{
    QByteArray text = m_text;
    QList<DocumentEdit> done;
    for (const PathEdit &step : change.edits) {
        Result<DocumentEdit> edit = editFor(text, step);
        if (!edit) {
            return std::unexpected(std::move(edit).error());
        }
        text = edit->applied(text);
        done.append(*std::move(edit));
    }
    if (text != m_text) {
        m_text = text;
        parse();
    }
    return done;
}

Result<void> CastleDocument::apply(const DocumentEdit &edit)
{
    const bool isInside = edit.range.start >= 0 && edit.range.start <= edit.range.end
        && edit.range.end <= m_text.size();
    if (!isInside || m_text.sliced(edit.range.start, edit.range.size()) != edit.oldText) {
        return failure(ErrorCode::Conflict,
            Text::tr("The text has changed since the edit “%1”, so that edit cannot be applied")
                .arg(edit.name));
    }
    m_text = edit.applied(m_text);
    parse();
    return {};
}

Result<void> CastleDocument::save(const QString &path)
{
    // Saving renames over whatever is there, be it a device.
    if (const QFileInfo target(path); target.exists() && !target.isFile()) {
        return notAFile(path);
    }
    const bool isOpenedFile = m_savedText && QFileInfo(path) == QFileInfo(m_fileName);
    if (isOpenedFile) {
        const Result<QByteArray> current = readFile(path);
        if (current && *current != *m_savedText) {
            return failure(ErrorCode::Conflict,
                Text::tr("“%1” was changed by another program; open it again").arg(path));
        }
    }

    if (const QFileInfo folder(QFileInfo(path).absolutePath()); !folder.isDir()) {
        return failure(ErrorCode::NotFound,
            Text::tr("There is no folder “%1”; create it, or save elsewhere")
                .arg(folder.filePath()));
    }
    if (const auto written = replaceFile(path, m_text); !written) {
        const ErrorCode code = written.error().code;
        return writeFailure(written.error(),
            code,
            code == ErrorCode::PermissionDenied
                ? Text::tr("“%1” cannot be written; check the permissions of its folder").arg(path)
                : Text::tr(
                      "“%1” was not saved, and the file is unchanged; check the free disk space")
                      .arg(path));
    }
    m_fileName = path;
    m_savedText = m_text;
    return {};
}

QString formatDiagnostic(const Diagnostic &diagnostic, const QString &fileName)
{
    QString place = fileName;
    if (diagnostic.position.line > 0) {
        place += QStringLiteral(":%1:%2")
                     .arg(diagnostic.position.line)
                     .arg(diagnostic.position.column);
    }
    QString text = QStringLiteral("%1: %2: %3")
                       .arg(place, severityWord(diagnostic.severity), diagnostic.summary);
    if (!diagnostic.detail.isEmpty()) {
        text += QStringLiteral("\n    ") + diagnostic.detail;
    }
    if (diagnostic.fix) {
        text += QStringLiteral("\n    ") + diagnostic.fix->name;
    }
    return text;
}

} // namespace castello
