// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/castle/castle.h"
#include "model/secrets/secret.h"

namespace castello {

/// A key store entry that a castle names.
struct NeededSecret
{
    enum class Form {
        Text,
        Token,
        KeyPair, ///< `KEY-ID:SECRET`
        Login, ///< `USER:PASSWORD`
        Url,
    };

    QString entry;
    QString purpose {}; ///< translated
    Form form = Form::Text;

    [[nodiscard]] bool accepts(const Secret &value) const;
};

/// Each entry once, without the credentials of the providers.
[[nodiscard]] QList<NeededSecret> neededSecrets(const Castle &castle);

} // namespace castello
