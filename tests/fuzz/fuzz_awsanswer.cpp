// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/providers/aws/api/refusals.h"

#include <algorithm>
#include <cstdint>
#include <cstdlib>

using namespace castello;
using namespace castello::aws;

namespace {

int depthOf(const XmlElement &element)
{
    int below = 0;
    for (const XmlElement &child : element.children) {
        below = std::max(below, depthOf(child));
    }
    return below + 1;
}

} // namespace

/// A body is an answer of bounded depth or none. As a refusal it is one short line without the
/// secret, from which code and cause can be read back.
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t *data, std::size_t size)
{
    const QByteArray body(reinterpret_cast<const char *>(data), qsizetype(size));
    const QString action = QStringLiteral("Describe");
    for (const Protocol protocol : {Protocol::Ec2, Protocol::Query, Protocol::Json}) {
        const auto answer = readAnswer(protocol, action, body);
        if (answer && depthOf(answer->xml) > XmlElement::kDeepest) {
            std::abort();
        }
    }
    const Refusal refusal = readRefusal({400, {}, {}, body}, {Secret("session+token")});
    const Error error = explainRefusal(refusal, {Service::Ec2, action, action});
    if (error.detail.size() > 800 || error.detail.contains(u'\n')
        || error.detail.contains(u"session+token") || awsCodeOf(error) != refusal.code
        || causeOf(error) != causeOf(refusal)) {
        std::abort();
    }
    return 0;
}
