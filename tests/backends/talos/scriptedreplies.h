// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "machine.qpb.h"
#include "state.qpb.h"
#include "tests/support/scriptedgrpc.h"

#include <QProtobufSerializer>

/// What a Talos machine answers, for a ScriptedGrpcServer.

namespace castello::test {

using namespace Qt::StringLiterals;

template <class Message>
QByteArray bytesOf(const Message &message)
{
    QProtobufSerializer serializer;
    return message.serialize(&serializer);
}

template <class Message>
Message messageOf(const QByteArray &bytes)
{
    QProtobufSerializer serializer;
    Message message;
    message.deserialize(&serializer, bytes);
    return message;
}

inline GrpcReply versionReply()
{
    talosapi::machine::VersionInfo info;
    info.setTag(u"v1.13.9"_s);
    talosapi::machine::PlatformInfo platform;
    platform.setName(u"nocloud"_s);
    talosapi::machine::Version version;
    version.setVersion(info);
    version.setPlatform(platform);
    talosapi::machine::VersionResponse response;
    response.setMessages({version});
    return {{bytesOf(response)}};
}

inline GrpcReply noAnswer()
{
    return {.isSilent = true};
}

// A resource as Get and as List send it.
inline talosapi::cosi::resource::Resource resourceOf(const QString &id, const QString &yaml)
{
    talosapi::cosi::resource::Metadata metadata;
    metadata.setId_proto(id);
    talosapi::cosi::resource::Spec spec;
    spec.setYamlSpec(yaml);
    talosapi::cosi::resource::Resource resource;
    resource.setMetadata(metadata);
    resource.setSpec(spec);
    return resource;
}

inline GrpcReply getReply(const QString &yaml)
{
    talosapi::cosi::resource::GetResponse response;
    response.setResource(resourceOf(u"x"_s, yaml));
    return {{bytesOf(response)}};
}

inline GrpcReply listReply(const QList<std::pair<QString, QString>> &resources)
{
    GrpcReply reply;
    for (const auto &[id, yaml] : resources) {
        talosapi::cosi::resource::ListResponse response;
        response.setResource(resourceOf(id, yaml));
        reply.messages.append(bytesOf(response));
    }
    return reply;
}

} // namespace castello::test
