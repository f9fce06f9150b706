// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/startup.h"

#include <QCoreApplication>
#include <QLibraryInfo>
#include <QLocale>
#include <QTranslator>

#ifdef Q_OS_LINUX
#include <malloc.h>
#endif

namespace castello {

using namespace Qt::StringLiterals;

namespace {

bool hasDisplay()
{
#if defined(Q_OS_MACOS) || defined(Q_OS_WIN)
    return true;
#else
    return qEnvironmentVariableIsSet("DISPLAY") || qEnvironmentVariableIsSet("WAYLAND_DISPLAY")
        || qEnvironmentVariableIsSet("QT_QPA_PLATFORM");
#endif
}

} // namespace

void prepareApplication(QCoreApplication &application, const QString &language)
{
    QCoreApplication::setApplicationName(u"castello"_s);
    QCoreApplication::setApplicationVersion(QStringLiteral(CASTELLO_VERSION));
    const QLocale locale = language.isEmpty() ? QLocale() : QLocale(language);
    QLocale::setDefault(locale);
    auto *ofQt = new QTranslator(&application); // its file dialog; the rest is in qttexts.cpp too
    if (ofQt->load(
            locale, u"qtbase"_s, u"_"_s, QLibraryInfo::path(QLibraryInfo::TranslationsPath))) {
        QCoreApplication::installTranslator(ofQt);
    }
    auto *translator = new QTranslator(&application);
    // English is a translation too: it has the plural forms.
    if (translator->load(locale, u"castello"_s, u"_"_s, u":/i18n"_s)
        || translator->load(u":/i18n/castello_en"_s)) {
        QCoreApplication::installTranslator(translator);
    }
}

void prepareDrawing()
{
    if (!qEnvironmentVariableIsSet("QT_QUICK_BACKEND")
        && !qEnvironmentVariableIsSet("QSG_RHI_BACKEND")) {
        qputenv("QT_QUICK_BACKEND", "software");
    }
#ifdef __GLIBC__
    constexpr int kLarge = 256 * 1024; // a fixed one; by default it grows with what is freed
    mallopt(M_MMAP_THRESHOLD, kLarge);
#endif
}

void releaseFreeMemory()
{
#ifdef __GLIBC__
    malloc_trim(0);
#endif
}

bool isCastleFileName(const QString &word)
{
    return word.endsWith(".yaml"_L1) || word.endsWith(".yml"_L1);
}

bool wantsWindow(const QStringList &words)
{
    const bool isFile = words.size() == 1 && isCastleFileName(words.first());
    return (words.isEmpty() || isFile) && hasDisplay();
}

} // namespace castello
