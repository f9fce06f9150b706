# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
LangString AddToPath ${LANG_ENGLISH} "Add the castello command to PATH"
LangString Associate ${LANG_ENGLISH} "Open castle files from File Explorer"
LangString KeepsData ${LANG_ENGLISH} "Castello will be removed. Your castle files, keys and settings are kept, and your clusters keep running."
LangString OpenCastle ${LANG_ENGLISH} "Open in Castello"
LangString PathTooLong ${LANG_ENGLISH} "Your PATH is too long for this installer, and was not changed. Add or remove $INSTDIR\bin yourself in the Windows settings."
LangString StillRunning ${LANG_ENGLISH} "Castello is still running. Close it, and then choose Retry."
