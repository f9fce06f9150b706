# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
LangString AddToPath ${LANG_ITALIAN} "Aggiungi il comando castello al PATH"
LangString Associate ${LANG_ITALIAN} "Apri i file dei castelli da Esplora file"
LangString KeepsData ${LANG_ITALIAN} "Castello verrà rimosso. I file dei castelli, le chiavi e le impostazioni vengono conservati e i cluster restano in esecuzione."
LangString OpenCastle ${LANG_ITALIAN} "Apri in Castello"
LangString PathTooLong ${LANG_ITALIAN} "Il PATH è troppo lungo per questo programma di installazione e non è stato modificato. Aggiungi o rimuovi $INSTDIR\bin manualmente nelle impostazioni di Windows."
LangString StillRunning ${LANG_ITALIAN} "Castello è ancora in esecuzione. Chiudilo, poi scegli Riprova."
