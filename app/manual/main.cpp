// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/manual/manual.h"
#include "model/system/files.h"

#include <QCoreApplication>
#include <QFile>

#include <cstdio>

using namespace Qt::StringLiterals;

/// `castello-manual TEMPLATE OUTPUT`, run by the build.
int main(int argc, char **argv)
{
    using namespace castello::cli;
    const QCoreApplication application(argc, argv);
    QFile input(QCoreApplication::arguments().value(1));
    if (!input.open(QIODevice::ReadOnly)) {
        std::fprintf(
            stderr, "castello-manual TEMPLATE OUTPUT: %s\n", qUtf8Printable(input.errorString()));
        return 1;
    }
    QString text = QString::fromUtf8(input.readAll());
    text.replace(u"@VERSION@"_s, QStringLiteral(CASTELLO_VERSION))
        .replace(u"@MAN_COMMANDS@"_s, manCommands())
        .replace(u"@MAN_OPTIONS@"_s, manOptions())
        .replace(u"@MARKDOWN_COMMANDS@"_s, markdownCommands())
        .replace(u"@MARKDOWN_OPTIONS@"_s, markdownOptions())
        .replace(u"@COMPLETION_ROWS@"_s, completionRows());
    if (const auto written
        = castello::replaceFile(QCoreApplication::arguments().value(2), text.toUtf8());
        !written) {
        std::fprintf(stderr, "%s\n", qUtf8Printable(written.error().toString()));
        return 1;
    }
    return 0;
}
