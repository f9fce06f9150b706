// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/commands.h"
#include "backends/engine/core/filewriter.h"
#include "backends/lab/client/labprocess.h"
#include "backends/opening/target.h"
#include "backends/secrets/keystores/keystore.h"
#include "model/base/text.h"

#include <QProcess>

namespace castello::cli {

using namespace Qt::StringLiterals;

namespace {

QJsonObject toJson(const LabVm &vm)
{
    return {{u"vmid"_s, vm.vmid},
        {u"name"_s, vm.name},
        {u"host"_s, vm.host},
        {u"tags"_s, vm.tags},
        {u"pool"_s, vm.pool},
        {u"address"_s, vm.address},
        {u"running"_s, vm.isRunning},
        {u"since"_s, vm.since}};
}

QJsonObject toJson(const LabStatus &status)
{
    QJsonArray vms;
    for (const LabVm &vm : status.vms) {
        vms.append(toJson(vm));
    }
    QJsonArray members;
    for (const int vmid : status.poolMembers) {
        members.append(vmid);
    }
    return {{u"running"_s, true},
        {u"release"_s, status.release},
        {u"speed"_s, status.speed},
        {u"url"_s, status.url},
        {u"fingerprint"_s, status.fingerprint},
        {u"vms"_s, vms},
        {u"poolMembers"_s, members},
        {u"aws"_s, QJsonArray::fromStringList(status.aws)},

        {u"volumes"_s, QJsonArray::fromStringList(status.volumes)},
        {u"castles"_s, QJsonArray::fromStringList(status.castles)},
        {u"bootstraps"_s, status.bootstrapCount},
        {u"requests"_s, status.requests}};
}

Result<int> readVmid(const QString &text)
{
    bool isNumber = false;
    const int vmid = text.toInt(&isNumber);
    if (!isNumber) {
        return failure(
            ErrorCode::InvalidInput, Text::tr("“%1” is not a VMID; use a number").arg(text));
    }
    return vmid;
}

} // namespace

Async<int> labStatus(Arguments, const Console *console, std::stop_token stop)
{
    const auto lab = co_await connectToLab(labFolder(), stop);
    if (!lab) {
        console->print(
            Text::tr("The simulated lab is not running; “castello rehearse” starts it."));
        console->printJson({{u"running"_s, false}});
        co_return 0;
    }
    CASTELLO_CO_TRY(status, lab->status(stop));
    console->print(
        Text::tr("The lab is running at %1 times real time; its simulated Proxmox VE is at %2")
            .arg(status.speed)
            .arg(status.url));
    for (const LabVm &vm : status.vms) {
        console->print(u"  %1 %2 %3 %4 %5"_s.arg(vm.vmid, 9)
                .arg(vm.name, -16)
                .arg(vm.address, -16)
                .arg(vm.isRunning ? Text::tr("running") : Text::tr("stopped"), -8)
                .arg(vm.tags));
    }
    console->printJson(toJson(status));
    co_return 0;
}

Async<int> labReset(Arguments arguments, const Console *console, std::stop_token stop)
{
    CASTELLO_CO_TRY(lab, connectToLab(labFolder(), stop));
    CASTELLO_CO_CHECK(lab.reset(stop, arguments.positional.value(0)));
    console->print(Text::tr("The lab is empty."));
    co_return 0;
}

Async<int> labStop(Arguments, const Console *console, std::stop_token stop)
{
    const auto lab = co_await connectToLab(labFolder(), stop);
    if (!lab && lab.error().code == ErrorCode::Unreachable) {
        console->print(Text::tr("The lab is not running."));
        co_return 0;
    }
    if (!lab) {
        co_return std::unexpected(lab.error());
    }
    CASTELLO_CO_CHECK(lab->stop(stop));
    console->print(Text::tr("The lab has stopped."));
    co_return 0;
}

Async<int> labExec(
    Arguments arguments, [[maybe_unused]] const Console *console, std::stop_token stop)
{
    CASTELLO_CO_TRY(lab, connectToLab(labFolder(), stop));
    CASTELLO_CO_TRY(credentials, lab.credentials(stop));
    CASTELLO_CO_TRY(identity, lab.readSecret(kOperatorIdentityName, stop));
    const QString authority = labFolder() + "/authority.pem"_L1;
    if (const auto written = writeWhole(authority, credentials.authority); !written) {
        co_return std::unexpected(written.error());
    }
    QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
    for (const QString &name : {u"HTTPS_PROXY"_s, u"https_proxy"_s}) {
        environment.insert(name, credentials.proxyUrl);
    }
    // What would lead past the lab, or come with a real token.
    for (const QString &name : environment.keys()) {
        if (name.compare("NO_PROXY"_L1, Qt::CaseInsensitive) == 0
            || name.startsWith("PROXMOX_VE_"_L1) || name == u"TF_VAR_proxmox_tokens") {
            environment.remove(name);
        }
    }
    environment.insert(u"SSL_CERT_FILE"_s, authority);
#ifndef Q_OS_LINUX
    console->note(
        Text::tr("OpenTofu can use the simulated lab only on Linux. On this system, programs "
                 "written in Go ignore SSL_CERT_FILE and reject the lab's certificate."));
#endif
    environment.insert(
        u"PROXMOX_VE_API_TOKEN"_s, QString::fromUtf8(credentials.tofuToken.reveal()));
    environment.insert(u"SOPS_AGE_KEY"_s, QString::fromUtf8(identity.value_or(Secret()).reveal()));
    environment.insert(u"TF_VAR_in_lab"_s, u"true"_s);
    QProcess process;
    process.setProcessEnvironment(environment);
    process.setProcessChannelMode(QProcess::ForwardedChannels);
    process.setInputChannelMode(QProcess::ForwardedInputChannel);
    process.start(arguments.positional.first(), arguments.positional.mid(1));
    if (!process.waitForStarted()) {
        co_return failure(ErrorCode::NotFound,
            Text::tr("%1 cannot be started; is it installed?").arg(process.program()),
            process.errorString());
    }
    process.waitForFinished(-1); // it hears Ctrl+C itself, and ends in order
    co_return process.exitStatus() == QProcess::NormalExit ? process.exitCode() : 1;
}

Async<int> labAws(Arguments arguments, const Console *console, std::stop_token stop)
{
    CASTELLO_CO_TRY(lab, connectToLab(labFolder(), stop));
    CASTELLO_CO_CHECK(
        lab.setAwsHabit(arguments.positional.first(), arguments.positional.last(), stop));
    console->print(
        Text::tr("This setting of the simulated AWS applies until you run “castello lab reset”."));
    co_return 0;
}

Async<int> labPush(Arguments arguments, const Console *console, std::stop_token stop)
{
    CASTELLO_CO_TRY(lab, connectToLab(labFolder(), stop));
    CASTELLO_CO_CHECK(lab.pushImage(arguments.positional.first(), stop));
    console->print(
        Text::tr("Added the image %1 to the lab's registry.").arg(arguments.positional.first()));
    co_return 0;
}

Async<int> labAddVm(Arguments arguments, const Console *console, std::stop_token stop)
{
    const auto vmid = readVmid(arguments.positional.at(0));
    if (!vmid) {
        co_return std::unexpected(vmid.error());
    }
    LabForeignVm vm;
    vm.vmid = *vmid;
    vm.name = arguments.positional.at(1);
    vm.host = arguments.positional.value(2);
    vm.isRunning = true;
    CASTELLO_CO_TRY(lab, startLab(labFolder(), {}, stop));
    CASTELLO_CO_CHECK(lab.addVm(vm, stop));
    console->print(Text::tr("Added VM %1 (%2) to the lab.").arg(vm.vmid).arg(vm.name));
    co_return 0;
}

Async<int> labCloneVm(Arguments arguments, const Console *console, std::stop_token stop)
{
    const auto source = readVmid(arguments.positional.at(0));
    const auto target = readVmid(arguments.positional.at(1));
    if (!source || !target) {
        co_return std::unexpected(source ? target.error() : source.error());
    }
    CASTELLO_CO_TRY(lab, connectToLab(labFolder(), stop));
    CASTELLO_CO_CHECK(
        lab.cloneVm(*source, *target, arguments.positional.value(2, u"clone"_s), stop));
    console->print(Text::tr("VM %1 is a clone of VM %2.").arg(*target).arg(*source));
    co_return 0;
}

Async<int> labMishap(Arguments arguments, const Console *console, std::stop_token stop)
{
    CASTELLO_CO_TRY(lab, connectToLab(labFolder(), stop));
    CASTELLO_CO_CHECK(
        lab.addMishap(arguments.positional.first(), arguments.positional.value(1), stop));
    console->print(Text::tr("To see the effect, run “castello health FILE --provider lab”."));
    co_return 0;
}

Async<int> labOutage(Arguments arguments, const Console *console, std::stop_token stop)
{
    const QString host = arguments.positional.at(0).section(u'/', -1); // also `home/pve`
    const QString text = arguments.positional.value(1, u"120"_s);
    bool isNumber = false;
    const std::chrono::seconds duration(text.toInt(&isNumber));
    if (!isNumber || duration < std::chrono::seconds::zero()) {
        co_return failure(ErrorCode::InvalidInput,
            Text::tr(
                "“%1” is not a number of seconds; use a whole number, or 0 to keep the host off")
                .arg(text));
    }
    CASTELLO_CO_TRY(lab, connectToLab(labFolder(), stop));
    CASTELLO_CO_CHECK(lab.loseHost(host, duration, stop));
    console->print(duration == std::chrono::seconds::zero()
            ? Text::tr("The simulated host %1 is powered off and will stay off.").arg(host)
            : Text::tr("The simulated host %1 is powered off; it will start again in %n second(s).",
                  nullptr,
                  int(duration.count()))
                  .arg(host));
    co_return 0;
}

} // namespace castello::cli
