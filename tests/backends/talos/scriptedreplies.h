// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "machine.pb.h"
#include "state.pb.h"
#include "tests/support/scriptedgrpc.h"

/// What a Talos machine answers, for a ScriptedGrpcServer.

namespace castello::test {

using namespace Qt::StringLiterals;

template <class Message>
QByteArray bytesOf(const Message &message)
{
    return QByteArray::fromStdString(message.SerializeAsString());
}

template <class Message>
Message messageOf(const QByteArray &bytes)
{
    Message message;
    (void)message.ParseFromString(bytes.toStdString());
    return message;
}

inline GrpcReply versionReply()
{
    ::machine::VersionInfo info;
    info.set_tag("v1.13.9");
    ::machine::PlatformInfo platform;
    platform.set_name("nocloud");
    ::machine::Version version;
    *version.mutable_version() = info;
    *version.mutable_platform() = platform;
    ::machine::VersionResponse response;
    *response.add_messages() = version;
    return {{bytesOf(response)}};
}

inline GrpcReply noAnswer()
{
    return {.isSilent = true};
}

// A resource as Get and as List send it.
inline ::cosi::resource::Resource resourceOf(const QString &id, const QString &yaml)
{
    ::cosi::resource::Metadata metadata;
    metadata.set_id(id.toStdString());
    ::cosi::resource::Spec spec;
    spec.set_yaml_spec(yaml.toStdString());
    ::cosi::resource::Resource resource;
    *resource.mutable_metadata() = metadata;
    *resource.mutable_spec() = spec;
    return resource;
}

inline GrpcReply getReply(const QString &yaml)
{
    ::cosi::resource::GetResponse response;
    *response.mutable_resource() = resourceOf(u"x"_s, yaml);
    return {{bytesOf(response)}};
}

inline GrpcReply listReply(const QList<std::pair<QString, QString>> &resources)
{
    GrpcReply reply;
    for (const auto &[id, yaml] : resources) {
        ::cosi::resource::ListResponse response;
        *response.mutable_resource() = resourceOf(id, yaml);
        reply.messages.append(bytesOf(response));
    }
    return reply;
}

} // namespace castello::test
