// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/lab/core/ec2/ec2api.h"

#include "backends/lab/core/ec2/iam.h"
#include "backends/lab/core/ec2/instancelife.h"

#include <QDateTime>
#include <QJsonDocument>
#include <QLocale>
#include <QTimeZone>

namespace castello::lab::ec2 {

using namespace Qt::StringLiterals;

namespace {

enum class Dialect { Ec2, Query, Json };

Dialect dialectOf(const Request &request)
{
    if (request.headers.contains("x-amz-target")) {
        return Dialect::Json;
    }
    return request.service() == "ec2" ? Dialect::Ec2 : Dialect::Query;
}

QString answerBody(Dialect dialect, const QString &action, const QString &inner)
{
    if (dialect == Dialect::Json) {
        return inner;
    }
    const QString pattern = dialect == Dialect::Ec2
        ? u"<%1Response>%2</%1Response>"_s
        : u"<%1Response><%1Result>%2</%1Result></%1Response>"_s;
    return pattern.arg(action, inner);
}

QString refusalBody(Dialect dialect, const Refusal &refusal, const QString &requestId)
{
    if (dialect == Dialect::Json) {
        const QJsonObject error {{u"__type"_s, refusal.code}, {u"message"_s, refusal.message}};
        return QString::fromUtf8(QJsonDocument(error).toJson(QJsonDocument::Compact));
    }
    const QString error
        = element("Error", fields({{"Code", refusal.code}, {"Message", refusal.message}}));
    return dialect == Dialect::Ec2
        ? element("Response", element("Errors", error) + element("RequestID", requestId))
        : element("ErrorResponse", error + element("RequestId", requestId));
}

} // namespace

Ec2Api::Ec2Api(Region &region)
    : m_region(region)
    , m_actions(accountActions() + networkActions() + groupActions() + instanceActions()
          + balancerActions() + targetActions())
{ }

Response Ec2Api::handle(const Request &request)
{
    const Dialect dialect = dialectOf(request);
    const Form form = dialect == Dialect::Json
        ? Form {{}, QJsonDocument::fromJson(request.body).object()}
        : Form::parse(request.body);
    const QString action = dialect == Dialect::Json
        ? QString::fromLatin1(request.headers["x-amz-target"]).section(u'.', -1)
        : form.text("Action");
    const Reply replied = reply(request, action, form);
    const QString requestId = u"lab-%1"_s.arg(++m_requestCount);
    const auto now = QDateTime::fromMSecsSinceEpoch(
        m_region.scheduler.now().time_since_epoch().count(), QTimeZone::UTC);
    return {replied ? 200 : replied.error().status,
        QLocale::c().toString(now, u"ddd, dd MMM yyyy HH:mm:ss 'GMT'"_s).toLatin1(),
        (replied ? answerBody(dialect, action, *replied)
                 : refusalBody(dialect, replied.error(), requestId))
            .toUtf8()};
}

Reply Ec2Api::reply(const Request &request, const QString &action, const Form &form)
{
    CASTELLO_EC2_TRY(login, authenticate(m_region, logins, request));
    const QByteArray service = request.service();
    const bool isEc2 = service == "ec2";
    const auto known = std::ranges::find_if(m_actions, [&](const Action &each) {
        return service == each.service && action == QLatin1StringView(each.name);
    });
    if (known == m_actions.end()) {
        return refuse("InvalidAction", u"The lab does not play %1."_s.arg(action));
    }
    if (isThrottled(service, action)) {
        return isEc2 ? refuse("RequestLimitExceeded", u"Request limit exceeded."_s, 503)
                     : refuse("Throttling", u"Rate exceeded"_s);
    }
    if (login.denied.contains(action)) {
        return refuse(isEc2 ? "UnauthorizedOperation" : "AccessDenied",
            u"You are not authorized to perform this operation."_s,
            403);
    }
    for (const QString &permission : permissionsOf(service, action, form)) {
        checkedPermissions.insert(permission);
        if (login.policy && !allows(*login.policy, permission)) {
            return refuse(isEc2 ? "UnauthorizedOperation" : "AccessDenied",
                u"User: arn:aws:iam::%1:user/lab is not authorized to perform: %2"_s.arg(
                    m_region.account, permission),
                403);
        }
    }
    if (isEc2 && form.text("DryRun") == u"true") {
        if (const auto refusal = restrictionOn(m_region, form.text("InstanceType"));
            refusal && action == u"RunInstances" && m_region.habits.dryRunsShowRestriction) {
            return std::unexpected(*refusal);
        }
        return refuse(
            "DryRunOperation", u"Request would have succeeded, but DryRun flag is set."_s, 412);
    }
    const auto fault = std::ranges::find(faults, action, &Fault::action);
    if (fault == faults.end()) {
        return known->handle(m_region, form);
    }
    if (faults.takeAt(fault - faults.begin()).isDoneAnyway) {
        (void)known->handle(m_region, form);
    }
    return refuse("InternalError", u"An internal error has occurred"_s, 500);
}

bool Ec2Api::isThrottled(const QByteArray &service, const QString &action)
{
    const bool isRead = action.startsWith("Describe"_L1) || action.startsWith("Get"_L1);
    const Allowance &allowance = isRead ? reads : changes;
    Bucket &bucket = m_buckets[{service, isRead}];
    const Scheduler::Time now = m_region.scheduler.now();
    const std::chrono::duration<double> passed = now - std::exchange(bucket.at, now);
    bucket.spent = std::max(0.0, bucket.spent - passed.count() * allowance.perSecond);
    if (bucket.spent + 1 > allowance.burst) {
        return true;
    }
    bucket.spent += 1;
    return false;
}

} // namespace castello::lab::ec2
