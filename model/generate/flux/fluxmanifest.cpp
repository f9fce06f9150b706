// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/generate/flux/fluxmanifest.h"

#include <QCoreApplication>
#include <QRegularExpression>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

constexpr QByteArrayView kVersionLine = "# Flux Version: ";

} // namespace

Result<QByteArray> fluxManifestFile(const QString &version, const QByteArray &installManifest)
{
    const bool isFlux = installManifest.contains("\nkind: CustomResourceDefinition\n")
        && installManifest.contains("source.toolkit.fluxcd.io");
    if (!isFlux) {
        return failure(ErrorCode::InvalidInput,
            QCoreApplication::translate("castello::Flux",
                "the file downloaded for Flux %1 is not a Flux manifest; check that no proxy "
                "changes the download")
                .arg(version));
    }
    QByteArray file = "---\n";
    file += kVersionLine;
    file += version.toUtf8() + '\n';
    return withControllersNamed(
        file + (installManifest.startsWith("---\n") ? installManifest.sliced(4) : installManifest));
}

QByteArray withControllersNamed(QByteArray file)
{
    const QByteArrayView label = "# Components: ";
    const qsizetype version = file.indexOf(kVersionLine);
    const qsizetype next = file.indexOf('\n', version) + 1;
    if (version < 0 || next == 0 || QByteArrayView(file).sliced(next).startsWith(label)) {
        return file;
    }
    static const QRegularExpression deployment(
        uR"(^kind: Deployment\nmetadata:\n(?:  .*\n)*?  name: ([a-z-]+)$)"_s,
        QRegularExpression::MultilineOption);
    QStringList names;
    for (const auto &match : deployment.globalMatch(QString::fromUtf8(file))) {
        names.append(match.captured(1));
    }
    return names.isEmpty()
        ? file
        : file.insert(next, label.toByteArray() + names.join(u',').toUtf8() + '\n');
}

QString versionOfFluxManifest(const QByteArray &file)
{
    const qsizetype line = file.first(std::min<qsizetype>(file.size(), 500)).indexOf(kVersionLine);
    if (line < 0) {
        return {};
    }
    const QByteArray rest = file.sliced(line + kVersionLine.size());
    return QString::fromUtf8(rest.first(std::max(rest.indexOf('\n'), qsizetype(0)))).trimmed();
}

} // namespace castello
