// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/lab/guests/face/stateservice.h"

#include "backends/lab/guests/resources/resources.h"
#include "model/yaml/yamlemitter.h"

namespace castello::lab {

namespace resourcewire = ::cosi::resource;

namespace {

void fill(resourcewire::Resource &to, const TalosResource &resource)
{
    auto *metadata = to.mutable_metadata();
    metadata->set_namespace_(resource.namespaceName.toStdString());
    metadata->set_type(resource.type.toStdString());
    metadata->set_id(resource.id.toStdString());
    metadata->set_version("1");
    metadata->set_phase("running");
    to.mutable_spec()->set_yaml_spec(emitYaml(resource.spec, {.indent = 4}).toStdString());
}

MachineMethod methodFor(const std::string &type)
{
    return isSensitiveType(QString::fromStdString(type)) ? MachineMethod::ReadSensitiveResource
                                                         : MachineMethod::ReadResource;
}

constexpr const char *kDefinitions = "ResourceDefinitions.meta.cosi.dev";

void listDefinitions(grpc::ServerWriter<resourcewire::ListResponse> *writer)
{
    for (const auto &[type, space] : resourceTypes().asKeyValueRange()) {
        resourcewire::ResourceDefinitionSpec spec;
        spec.set_resource_type(type.toStdString());
        spec.set_display_type(type.section(u'.', 0, 0).toStdString());
        spec.set_default_namespace(space.toStdString());
        spec.add_all_aliases(type.section(u'.', 0, 0).toLower().toStdString());
        resourcewire::ListResponse message;
        fill(*message.mutable_resource(),
            {QStringLiteral("meta"), QString::fromLatin1(kDefinitions), type.toLower(), {}});
        message.mutable_resource()->mutable_spec()->set_proto_spec(spec.SerializeAsString());
        writer->Write(message);
    }
}

} // namespace

grpc::Status StateService::Get(grpc::ServerContext *context,
    const resourcewire::GetRequest *request,
    resourcewire::GetResponse *response)
{
    const auto answer = m_access.call(
        *context, methodFor(request->type()), [&](GuestPark &park, const TalosMachine &machine) {
            return findResource({park, machine},
                QString::fromStdString(request->namespace_()),
                QString::fromStdString(request->type()),
                QString::fromStdString(request->id()));
        });
    return reply(answer,
        [&](const TalosResource &resource) { fill(*response->mutable_resource(), resource); });
}

grpc::Status StateService::List(grpc::ServerContext *context,
    const resourcewire::ListRequest *request,
    grpc::ServerWriter<resourcewire::ListResponse> *writer)
{
    if (request->type() == kDefinitions) {
        listDefinitions(writer);
        return grpc::Status::OK;
    }
    const auto answer = m_access.call(
        *context, methodFor(request->type()), [&](GuestPark &park, const TalosMachine &machine) {
            return listResources({park, machine},
                QString::fromStdString(request->namespace_()),
                QString::fromStdString(request->type()));
        });
    return reply(answer, [&](const QList<TalosResource> &resources) {
        for (const TalosResource &resource : resources) {
            resourcewire::ListResponse message;
            fill(*message.mutable_resource(), resource);
            writer->Write(message);
        }
    });
}

} // namespace castello::lab
