// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/base/shellword.h"

#include <QRegularExpression>

namespace castello {

using namespace Qt::StringLiterals;

QString shellWord(QString text)
{
    static const QRegularExpression plain(uR"(\A[A-Za-z0-9_@%+=:,./-]+\z)"_s);
    static const QRegularExpression lineBreak(uR"([\x00-\x1f\x7f]+)"_s);
    text.replace(lineBreak, u" "_s);
    return plain.match(text).hasMatch() ? text : u'\'' + text.replace(u'\'', u"'\\''"_s) + u'\'';
}

// Sources: PowerShell, about_Quoting_Rules; Microsoft, "Parsing C command-line arguments".
QString windowsShellWord(QString text)
{
    static const QRegularExpression plain(uR"(\A(?!@)[A-Za-z0-9_@+=:./\\-]+\z)"_s);
    if (plain.match(text).hasMatch()) {
        return text;
    }
    static const QRegularExpression lineBreak(uR"([\x00-\x1f\x7f]+)"_s);
    static const QRegularExpression special(u"([$`“”„])"_s);
    static const QRegularExpression backslashesBeforeQuote(uR"((\\+)(?="|\z))"_s);
    text.replace(lineBreak, u" "_s).replace(special, uR"(`\1)"_s);
    text.replace(backslashesBeforeQuote, uR"(\1\1)"_s).replace(u'"', uR"("")"_s);
    text.replace(u'%', u"%$()"_s); // cmd.exe expands %NAME% within quotes; $() is empty
    return u'"' + text + u'"';
}

QString localShellWord(const QString &text)
{
#ifdef Q_OS_WIN
    return windowsShellWord(text);
#else
    return shellWord(text);
#endif
}

} // namespace castello
