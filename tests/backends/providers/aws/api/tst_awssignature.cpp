// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/providers/aws/api/signature.h"
#include "tests/support/files.h"
#include "tests/support/shared.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QTest>
#include <QTimeZone>
#include <QUrl>

namespace tst_awssignature {

using namespace castello;
using namespace castello::aws;
using namespace Qt::StringLiterals;

namespace {

QByteArray bytesAt(const QJsonObject &object, const char *key)
{
    return object[QLatin1StringView(key)].toString().toUtf8();
}

/// One of botocore's vectors, as what is given to the signer.
struct Vector
{
    explicit Vector(const QJsonObject &vector)
        : keys {bytesAt(vector, "accessKey"),
              Secret(bytesAt(vector, "secretKey")),
              Secret(bytesAt(vector, "token"))}
        , scope {bytesAt(vector, "region"),
              bytesAt(vector, "service"),
              QDateTime::fromString(vector["time"_L1].toString(), u"yyyyMMdd'T'HHmmsst"_s)}
    {
        const QByteArray url = bytesAt(vector, "url").sliced(qstrlen("https://"));
        host = url.first(url.indexOf('/'));
        request.method = bytesAt(vector, "method");
        request.target = url.sliced(host.size());
        request.body = bytesAt(vector, "body");
        const QJsonObject headers = vector["headers"_L1].toObject();
        for (const QString &name : headers.keys()) {
            if (name != u"host" && name != u"x-amz-date" && name != u"x-amz-security-token") {
                request.headers.append({name.toUtf8(), headers[name].toString().toUtf8()});
            }
        }
    }

    AccessKeys keys;
    SigningScope scope;
    QByteArray host;
    HttpRequest request;
};

void addVectors(const QString &file, QLatin1StringView list)
{
    QTest::addColumn<QJsonObject>("vector");
    const QJsonObject all = QJsonDocument::fromJson(test::contentOf(file)).object();
    const QJsonArray vectors = all[list].toArray();
    QVERIFY(!vectors.isEmpty());
    for (const QJsonValue each : vectors) {
        QJsonObject vector = each.toObject();
        vector["accessKey"_L1] = all["accessKey"_L1];
        vector["secretKey"_L1] = all["secretKey"_L1];
        QTest::newRow(bytesAt(vector, "name").constData()) << vector;
    }
}

Secret authorizationOf(const QByteArray &target,
    const QList<HttpHeader> &headers = {},
    const QDateTime &time = QDateTime::fromSecsSinceEpoch(1'786'577'400, QTimeZone::UTC))
{
    const AccessKeys keys {"AKIAFALSEEXAMPLE0000", Secret("false")};
    return signedRequest({"GET", target, headers, {}, {}}, "host", keys, {"eu-west-1", "ec2", time})
        .authorization;
}

} // namespace

class TestAwsSignature : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void signsAsBotocore_data()
    {
        CASTELLO_NEED_SHARED(file, "aws/sigv4-vectors.json");
        addVectors(file, "vectors"_L1);
    }

    void signsAsBotocore()
    {
        QFETCH(const QJsonObject, vector);
        const Vector given(vector);
        const HttpRequest sent = signedRequest(given.request, given.host, given.keys, given.scope);
        QCOMPARE(sent.authorization.reveal().toByteArray(), bytesAt(vector, "authorization"));
        QVERIFY(sent.headers.contains(HttpHeader {"X-Amz-Date", bytesAt(vector, "time")}));
        QCOMPARE(sent.secretHeaders.size(), given.keys.sessionToken.isEmpty() ? 0 : 1);
    }

    void presignsAsBotocore_data()
    {
        CASTELLO_NEED_SHARED(file, "aws/sigv4-vectors.json");
        addVectors(file, "presigned"_L1);
    }

    void presignsAsBotocore()
    {
        QFETCH(const QJsonObject, vector);
        Vector given(vector);
        given.request.target.truncate(given.request.target.indexOf('?'));
        const Secret target = presignedTarget(given.request,
            given.host,
            given.keys,
            given.scope,
            std::chrono::seconds(vector["expires"_L1].toInt()));
        QCOMPARE(
            QByteArray("https://" + given.host).append(target.reveal()), bytesAt(vector, "url"));
    }

    void spellingsOfOneRequestSignAlike()
    {
        QCOMPARE(authorizationOf("/?b=%7e&a&a-b=1"), authorizationOf("/?a=&a-b=1&b=~"));
        QCOMPARE(authorizationOf("/", {{"X-A", " 1   2 "}, {"x-a", "3"}}),
            authorizationOf("/", {{"x-a", "1 2,3"}}));
        QVERIFY(authorizationOf("/?a=1") != authorizationOf("/?a=2"));
    }

    void theDayIsThatOfUtc()
    {
        const QDateTime local(
            QDate(2026, 8, 13), QTime(1, 30), QTimeZone::fromSecondsAheadOfUtc(7200));
        QVERIFY(authorizationOf("/", {}, local).reveal().contains("/20260812/eu-west-1/ec2/"));
    }
};

QTEST_GUILESS_MAIN(TestAwsSignature)

} // namespace tst_awssignature

#include "tst_awssignature.moc"
