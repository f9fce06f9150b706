# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
target_sources(castello_window PRIVATE
    codeprompt.cpp
    drilljob.cpp
    enginejobs.cpp
    enginethread.cpp
    eventbatch.cpp
    monitor/castlemonitor.cpp
    monitor/eventsmodel.cpp
    monitor/healthmodel.cpp
    monitor/worldpoller.cpp
    passphraseprompt.cpp
    portdialog.cpp
    quietlook.cpp
    runcontroller.cpp
    runjobs.cpp
    runreport.cpp
    setupstatus.cpp
    sidejob.cpp
    siteaccess.cpp
)
