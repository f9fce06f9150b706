// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/validate/acmenames.h"

#include <QRegularExpression>

namespace castello {

using namespace Qt::StringLiterals;

// Sources: RFC 2606, 6761, 6762 (appendix G) and 8375; letsencrypt/boulder, policy/pa.go.
AcmeRefusal acmeRefusalOf(const QString &domain)
{
    static const QRegularExpression example(uR"((\A|\.)example(\.(com|net|org))?\z)"_s);
    static const QRegularExpression notPublic(
        uR"(\A[^.]*\z|\.(lan|local|localdomain|localhost|home|corp|internal|intranet|private|test|invalid|arpa)\z)"_s);
    const QString name = domain.toLower();
    return name.contains(example)  ? AcmeRefusal::Example
        : name.contains(notPublic) ? AcmeRefusal::NotPublic
                                   : AcmeRefusal::None;
}

} // namespace castello
