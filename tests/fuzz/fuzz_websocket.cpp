// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
// Whatever a server sends: no crash, and it does not matter how the bytes were cut.
#include "backends/http/websocketframes.h"

#include <cstdlib>

using namespace castello;

extern "C" int LLVMFuzzerTestOneInput(const unsigned char *data, size_t size)
{
    const QByteArrayView bytes(data, qsizetype(size));
    WebSocketReader whole;
    WebSocketReader cut;
    QList<WebSocketMessage> messages;
    for (const char byte : bytes) {
        messages += cut.take(QByteArrayView(&byte, 1));
    }
    if (whole.take(bytes) != messages || whole.isBroken() != cut.isBroken()) {
        std::abort();
    }
    return 0;
}
