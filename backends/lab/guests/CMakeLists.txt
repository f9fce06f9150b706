# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
castello_add_library(castello_lab_guests)
target_sources(castello_lab_guests PRIVATE
    config/classicform.cpp
    config/documentkinds.cpp
    config/machineconfig.cpp
    config/pullsettings.cpp
    blockdisks.cpp
    ec2guests.cpp
    endpoint.cpp
    flux/certmanager.cpp
    flux/charts.cpp
    flux/decryption.cpp
    flux/fluxrelease.cpp
    flux/helmcontroller.cpp
    flux/imagecontrollers.cpp
    flux/letsencrypt.cpp
    flux/kustomizecontroller.cpp
    flux/longhorn.cpp
    flux/sourcecontroller.cpp
    flux/traefik.cpp
    etcdarchive.cpp
    etcdcalls.cpp
    etcdcluster.cpp
    guestlogs.cpp
    guestpark.cpp
    guesttrouble.cpp
    kubernetescluster.cpp
    machinecalls.cpp
    mishaps.cpp
    objects/conditions.cpp
    objects/disruptionbudget.cpp
    objects/endpointslices.cpp
    objects/eventrecorder.cpp
    objects/fieldownership.cpp
    objects/objectkinds.cpp
    objects/objectstore.cpp
    objects/workloadcontrollers.cpp
    talosmachine.cpp
    upgradecalls.cpp
    resources/blockresources.cpp
    resources/clusterresources.cpp
    resources/machineresources.cpp
    resources/networkresources.cpp
    resources/resources.cpp
    storage/longhornbackups.cpp
    storage/longhornnodes.cpp
    storage/longhornreplicas.cpp
    storage/longhornvolumes.cpp
    storage/longhornwebhook.cpp
    storage/persistentvolumes.cpp)
target_link_libraries(castello_lab_guests PUBLIC castello_lab_core castello_secrets PRIVATE castello_archive)

add_subdirectory(face)
