# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
# The installer for Windows. It installs for one user and needs no administrator. windowspackage.py defines the variables.
Target amd64-unicode
RequestExecutionLevel user
ManifestDPIAware true
SetCompressor /SOLID lzma
Name Castello
BrandingText "Castello ${VERSION}"
OutFile "${OUTPUT}"
!ifdef SIGN
    !finalize '${SIGN} "%1"' = 0
    !uninstfinalize '${SIGN} "%1"' = 0
!endif

!define UNINSTALL_KEY "Software\Microsoft\Windows\CurrentVersion\Uninstall\Castello"
!define TYPE_KEY "Software\Classes\Castello.Castle"
!define VERB_KEY "Software\Classes\SystemFileAssociations\.yaml\shell\Castello"
!define WINDOW "$INSTDIR\bin\castello-window.exe"
InstallDir "$LOCALAPPDATA\Programs\Castello"
InstallDirRegKey HKCU "${UNINSTALL_KEY}" InstallLocation

!include FileFunc.nsh
!include MUI2.nsh
!include Sections.nsh
!include WordFunc.nsh
!define MUI_ICON "..\..\resources\desktop\castello.ico"
!define MUI_COMPONENTSPAGE_NODESC
!define MUI_FINISHPAGE_RUN "${WINDOW}"
!define MUI_UNCONFIRMPAGE_TEXT_TOP $(KeepsData)
!insertmacro MUI_PAGE_COMPONENTS
!insertmacro MUI_PAGE_DIRECTORY
!insertmacro MUI_PAGE_INSTFILES
!insertmacro MUI_PAGE_FINISH
!insertmacro MUI_UNPAGE_CONFIRM
!insertmacro MUI_UNPAGE_INSTFILES
!insertmacro MUI_LANGUAGE English
!insertmacro MUI_LANGUAGE Italian
!include /CHARSET=UTF8 "..\..\translations\installer_en.nsh"
!include /CHARSET=UTF8 "..\..\translations\installer_it.nsh"

# Stops the lab. The window may be deploying, so the user has to close it.
!macro RequireNotRunning
    ${If} ${FileExists} "$INSTDIR\bin\castello.exe"
        !insertmacro WaitFor castello-window.exe
        !insertmacro WaitFor castello.exe
        nsExec::Exec '"$INSTDIR\bin\castello.exe" lab stop'
        Pop $0
        !insertmacro WaitFor castello-lab.exe
    ${EndIf}
!macroend

# A running program cannot be opened for writing.
!macro WaitFor PROGRAM
    StrCpy $1 0
    ${DoWhile} ${FileExists} "$INSTDIR\bin\${PROGRAM}"
        ClearErrors
        FileOpen $0 "$INSTDIR\bin\${PROGRAM}" a
        ${IfNot} ${Errors}
            FileClose $0
            ${Break}
        ${EndIf}
        IntOp $1 $1 + 1
        ${If} $1 > 50
            MessageBox MB_RETRYCANCEL|MB_ICONEXCLAMATION $(StillRunning) /SD IDCANCEL IDRETRY +3
            SetErrorLevel 2
            Abort
        ${EndIf}
        Sleep 100
    ${Loop}
!macroend

# Removes our folder from the user's PATH, and then appends ENTRY. NSIS would cut a long PATH, so that is left alone.
!macro EditPath ENTRY
    # The value's size in bytes. The numbers are HKEY_CURRENT_USER, and RRF_RT_ANY with RRF_NOEXPAND.
    System::Call 'advapi32::RegGetValueW(p -2147483647, w "Environment", w "Path", i 0x1000ffff, p 0, p 0, *i 0 r1)'
    StrLen $2 ";;;${ENTRY}"
    IntOp $1 $1 / 2
    IntOp $1 $1 + $2
    ${If} $1 >= ${NSIS_MAX_STRLEN}
        MessageBox MB_OK|MB_ICONINFORMATION $(PathTooLong) /SD IDOK
    ${Else}
        ReadRegStr $0 HKCU Environment Path
        ${If} $0 == ""
            StrCpy $0 ";"
        ${Else}
            ${WordReplace} ";$0;" ";$INSTDIR\bin;" ";" "+" $0
        ${EndIf}
        StrCpy $0 "$0${ENTRY}" -1 1
        WriteRegExpandStr HKCU Environment Path $0
        SendMessage ${HWND_BROADCAST} ${WM_SETTINGCHANGE} 0 "STR:Environment" /TIMEOUT=1000
    ${EndIf}
!macroend

Section Castello
    SectionIn RO
    !insertmacro RequireNotRunning
    # An update removes the previous version's files first.
    ReadRegStr $0 HKCU "${UNINSTALL_KEY}" InstallLocation
    ${If} $0 != ""
        ExecWait '"$0\uninstall.exe" /S _?=$0'
    ${EndIf}
    SetOutPath $INSTDIR
    File /r "${TREE}\*"
    WriteUninstaller "$INSTDIR\uninstall.exe"
    SetOutPath $PROFILE # the shortcut's working folder
    CreateShortcut "$SMPROGRAMS\Castello.lnk" "${WINDOW}"
    WriteRegStr HKCU "${UNINSTALL_KEY}" DisplayName Castello
    WriteRegStr HKCU "${UNINSTALL_KEY}" DisplayVersion ${VERSION}
    WriteRegStr HKCU "${UNINSTALL_KEY}" DisplayIcon "${WINDOW}"
    WriteRegStr HKCU "${UNINSTALL_KEY}" Publisher "The Castello developers"
    WriteRegStr HKCU "${UNINSTALL_KEY}" InstallLocation $INSTDIR
    WriteRegStr HKCU "${UNINSTALL_KEY}" UninstallString '"$INSTDIR\uninstall.exe"'
    WriteRegDWORD HKCU "${UNINSTALL_KEY}" NoModify 1
    WriteRegDWORD HKCU "${UNINSTALL_KEY}" NoRepair 1
SectionEnd

# Windows knows a file only by its last extension, and the user's editor must stay the default for .yaml.
Section $(Associate)
    WriteRegStr HKCU "${TYPE_KEY}\DefaultIcon" "" "${WINDOW}"
    WriteRegStr HKCU "${TYPE_KEY}\shell\open" FriendlyAppName Castello
    WriteRegStr HKCU "${TYPE_KEY}\shell\open\command" "" '"${WINDOW}" "%1"'
    WriteRegStr HKCU "Software\Classes\.yaml\OpenWithProgids" Castello.Castle ""
    WriteRegStr HKCU "${VERB_KEY}" "" $(OpenCastle)
    WriteRegStr HKCU "${VERB_KEY}" AppliesTo 'System.FileName:~>".castle.yaml"'
    WriteRegStr HKCU "${VERB_KEY}\command" "" '"${WINDOW}" "%1"'
    ${RefreshShellIcons}
SectionEnd

Section /o $(AddToPath) PathSection
    !insertmacro EditPath "$INSTDIR\bin;"
    WriteRegDWORD HKCU "${UNINSTALL_KEY}" AddedToPath 1
SectionEnd

Function .onInit
    ReadRegDWORD $2 HKCU "${UNINSTALL_KEY}" AddedToPath
    ${GetParameters} $0
    ${GetOptions} $0 /PATH $1
    ${IfNot} ${Errors}
    ${OrIf} $2 = 1
        !insertmacro SelectSection ${PathSection}
    ${EndIf}
FunctionEnd

Section Uninstall
    !insertmacro RequireNotRunning
    ReadRegDWORD $0 HKCU "${UNINSTALL_KEY}" AddedToPath
    ${If} $0 = 1
        !insertmacro EditPath ""
    ${EndIf}
    !include "${REMOVAL}"
    Delete "$INSTDIR\uninstall.exe"
    RMDir $INSTDIR
    Delete "$SMPROGRAMS\Castello.lnk"
    DeleteRegValue HKCU "Software\Classes\.yaml\OpenWithProgids" Castello.Castle
    DeleteRegKey HKCU "${TYPE_KEY}"
    DeleteRegKey HKCU "${VERB_KEY}"
    DeleteRegKey HKCU "${UNINSTALL_KEY}"
    ${RefreshShellIcons}
SectionEnd
