// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/lab/client/labpaths.h"
#include "backends/lab/client/labprocess.h"
#include "model/edit/itempath.h"
#include "tests/acceptance/window/windowuser.h"
#include "tests/support/await.h"
#include "tests/support/files.h"
#include "tests/support/places.h"
#include "tests/support/says.h"

#include <QCheckBox>
#include <QDir>
#include <QPlainTextEdit>
#include <QTest>

namespace tst_blogwindow {

using namespace castello;
using namespace castello::test;
using namespace Qt::StringLiterals;

class TestBlogWindow : public QObject
{
    Q_OBJECT

    std::optional<WindowUser> m_user;

    [[nodiscard]] Workspace &workspace() { return *m_user->window().workspace(); }
    [[nodiscard]] static QString inSite(const QString &name)
    {
        return QDir::home().filePath(u"site/"_s + name);
    }
    void openSiteFiles()
    {
        workspace().selection.reveal(appPath(u"blog"_s));
        m_user->press(u"inspectorSiteFiles"_s);
        m_user->choosePath(inSite({}));
    }
    void waitForCaption(const QString &caption)
    {
        m_user->waitUntil(caption, [&] {
            return workspace().live.snapshot().captions.value(appPath(u"blog"_s)) == caption;
        });
    }

private Q_SLOTS:
    void initTestCase()
    {
        m_user.emplace();
        const QString file = QDir::home().filePath(u"blog.castle.yaml"_s);
        QVERIFY(writeFile(file,
            contentOf(sourcePath(u"resources/samples/blog.castle.yaml"_s))
                .replace("count: 3", "count: 1")
                .replace("replicas: 3", "replicas: 1")));
        QVERIFY(m_user->window().openFile(file));
        QVERIFY(QDir().mkpath(inSite({})));
    }
    void cleanupTestCase() { m_user.reset(); }

    void showsTheDifferenceBeforeItReplacesAFile()
    {
        const QByteArray own = "FROM my-own-image\n";
        QVERIFY(writeFile(inSite(u"Containerfile"_s), own));
        openSiteFiles();
        auto *replace = qobject_cast<QCheckBox *>(m_user->see(u"siteFile.Containerfile"_s));
        QVERIFY(replace);
        QCOMPARE(replace->text(), u"Replace the file Containerfile"_s);
        replace->click();
        const auto *difference
            = m_user->window().findChild<QPlainTextEdit *>(u"siteFileDifference"_s);
        QVERIFY(difference);
        CASTELLO_SAYS(difference->toPlainText(), u"FROM my-own-image");
        m_user->press(u"formAccept"_s);
        m_user->waitForText(u"websiteMessage"_s, u"hugo new site"_s);
        QCOMPARE(contentOf(inSite(u"Containerfile"_s)), own);
        QVERIFY(contentOf(inSite(u"nginx.conf"_s)).contains("absolute_redirect off"));
        QCOMPARE(QDir(inSite(u".github/workflows"_s)).entryList(QDir::Files).size(), 1);
    }

    void keepsAFileThatChangedDuringTheReview()
    {
        openSiteFiles();
        QVERIFY(m_user->see(u"siteFilesDialog"_s));
        const QByteArray newer = "FROM a-newer-image\n";
        QVERIFY(writeFile(inSite(u"Containerfile"_s), newer));
        m_user->press(u"formAccept"_s);
        m_user->waitForText(u"formError"_s, u"has changed"_s);
        QCOMPARE(contentOf(inSite(u"Containerfile"_s)), newer);
        m_user->key(Qt::Key_Escape);

        openSiteFiles();
        m_user->press(u"formAccept"_s);
        QVERIFY(
            contentOf(inSite(u"Containerfile"_s)).contains("--baseURL https://blog.example.org/"));
    }

    void followsPublishing()
    {
        m_user->press(u"deployButton"_s);
        m_user->press(u"consentGo"_s);
        waitForCaption(u"Empty until you publish your Hugo site"_s);
        const LabClient lab = await(connectToLab(labFolder(), {})).value();
        QVERIFY(await(lab.pushImage(u"ghcr.io/you/blog:main-1a2b3c4-1800000000"_s, {})));
        waitForCaption(u"Runs 1a2b3c4, the newest"_s);
    }
};

QTEST_MAIN(TestBlogWindow)

} // namespace tst_blogwindow

#include "tst_blogwindow.moc"
