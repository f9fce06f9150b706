// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/git/giterror_p.h"
#include "backends/git/gitlogin_p.h"

#include <QTest>

#include <git2/sys/errors.h>

namespace tst_giterrors {

using namespace castello;
using namespace Qt::StringLiterals;

class TestGitErrors : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void initTestCase() { git_libgit2_init(); }

    void readsOnlyAnHttpStatusAsOne_data()
    {
        QTest::addColumn<QByteArray>("message");
        QTest::addColumn<ErrorCode>("code");
        QTest::newRow("403") << "unexpected http status code: 403"_ba
                             << ErrorCode::PermissionDenied;
        QTest::newRow("404") << "unexpected http status code: 404"_ba << ErrorCode::NotFound;
        QTest::newRow("403 in a name")
            << "failed to connect to git403.example.org"_ba << ErrorCode::Unreachable;
        QTest::newRow("404 in a name")
            << "failed to connect to git404.example.org"_ba << ErrorCode::Unreachable;
    }

    void readsOnlyAnHttpStatusAsOne()
    {
        QFETCH(const QByteArray, message);
        QFETCH(const ErrorCode, code);
        const GitRemote remote {u"https://git.example.org/castle"_s, u"main"_s, {}};
        const git::Login login(remote, {});
        git_error_set_str(GIT_ERROR_HTTP, message.constData());
        QCOMPARE(git::remoteFailure(GIT_ERROR, remote, login).error().code, code);
    }
};

QTEST_GUILESS_MAIN(TestGitErrors)

} // namespace tst_giterrors

#include "tst_giterrors.moc"
