// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "tests/support/sourcetree.h"

#include <QRegularExpression>
#include <QTest>

namespace tst_providerwords {

using namespace castello;
using namespace castello::test;
using namespace Qt::StringLiterals;

namespace {

struct Exception
{
    const char *file;
    int lines; ///< exactly so many
    const char *reason;
};

constexpr auto kExceptions = std::to_array<Exception>({
    {"model/providers/settings.h", 3, "the list of providers"},
    {"backends/opening/openprovider.cpp", 1, "the same, for connecting"},
    {"app/providers/providerui.cpp", 3, "the same, for the window"},
    {"model/plan/planjson.cpp", 3, "saved plans have the id of a VM as `vmid`"},
    {"app/cli/showstatus.cpp", 2, "so has `status --json`"},
    {"app/window/commands/canvascommands.cpp", 1, "settings hold shortcuts by this id"},
    {"backends/providers/credentials.cpp", 1, "`secret allow` without a port means 8006"},
    {"app/cli/commandhelp.cpp", 1, "the help's first sentence names the providers"},
    {"model/generate/tofu/tofuvariables.cpp", 1, "a map whose keys are a person's"},
    {"model/validate/clearsecrets.cpp", 1, "a token is a secret in any castle"},
});

bool isAtHome(const QString &file)
{
    return file.contains(u"/proxmox/") || file.contains(u"/lab/") || file.endsWith(u"/lab.cpp")
        || file.startsWith(u"model/import/") || file.startsWith(u"app/cli/help/");
}

/// Names and texts count; comments may give examples.
bool assumesProxmox(QString line)
{
    static const QRegularExpression comment(u"(^|\\s)//.*"_s);
    static const QRegularExpression words(
        u"(?i:proxmox|vmid|nocloud|qemu|vmbr|virtio|cloud-?init|bridge|local-lvm|@pam|\\bpve|\\bupid|(?<!i)scsi)|Pve|Upid|\\b8006\\b"_s);
    return line.remove(comment).remove(u'&').contains(words);
}

QStringList assumptionsIn(const QString &file)
{
    QStringList found;
    const QStringList lines = linesOf(file);
    for (qsizetype i = 0; i < lines.size(); ++i) {
        if (assumesProxmox(lines.at(i))) {
            found << u"%1:%2: %3"_s.arg(file).arg(i + 1).arg(lines.at(i).trimmed());
        }
    }
    return found;
}

} // namespace

/// Outside its own folders, the lab and the importers no line assumes Proxmox VE.
class TestProviderWords : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void stayInTheirFolders();
    void areFound_data();
    void areFound();
};

void TestProviderWords::stayInTheirFolders()
{
    QStringList files = sourceFiles(
        {u"model"_s, u"backends"_s, u"qml"_s, u"app"_s}, {u"*.h"_s, u"*.cpp"_s, u"*.qml"_s});
    files.removeIf(isAtHome);
    for (const Exception &exception : kExceptions) {
        const QString file = QString::fromLatin1(exception.file);
        QVERIFY2(files.removeOne(file), exception.file);
        const QStringList found = assumptionsIn(file);
        QVERIFY2(found.size() == exception.lines,
            qPrintable(u"%1 may have %2 lines (%3):\n%4"_s.arg(file)
                    .arg(exception.lines)
                    .arg(QLatin1StringView(exception.reason), found.join(u'\n'))));
    }
    QStringList found;
    for (const QString &file : std::as_const(files)) {
        found += assumptionsIn(file);
    }
    QVERIFY2(found.isEmpty(), qPrintable(found.join(u'\n')));
}

void TestProviderWords::areFound_data()
{
    QTest::addColumn<QString>("line");
    QTest::addColumn<bool>("assumes");
    QTest::newRow("an option") << u"if (group.proxmox.cpuType.isEmpty())"_s << true;
    QTest::newRow("a text with a mnemonic") << u"tr(\"Pro&xmox\")"_s << true;
    QTest::newRow("a URL") << u"QUrl(u\"https://host:8006\"_s)"_s << true;
    QTest::newRow("a disk") << u"bool installsOnScsi0;"_s << true;
    QTest::newRow("Longhorn's service") << u"u\"ext-iscsid\"_s"_s << false;
    QTest::newRow("the id of a group") << u"QString groupId;"_s << false;
    QTest::newRow("an example") << u"Host, ///< `home/pve`"_s << false;
}

void TestProviderWords::areFound()
{
    QFETCH(const QString, line);
    QTEST(assumesProxmox(line), "assumes");
}

QTEST_GUILESS_MAIN(TestProviderWords)

} // namespace tst_providerwords

#include "tst_providerwords.moc"
