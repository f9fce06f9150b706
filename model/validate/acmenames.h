// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QString>

namespace castello {

/// Why Let's Encrypt refuses a domain, as a host name or in an e-mail address.
enum class AcmeRefusal {
    None,
    Example, ///< it is reserved for documentation
    NotPublic, ///< it has no public top-level domain
};

/// Knows the reserved names and the usual private ones, not the whole list of public suffixes.
[[nodiscard]] AcmeRefusal acmeRefusalOf(const QString &domain);

} // namespace castello
