// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/generate/talos/taloscontract.h"

#include "model/versions/talosrelease.h"

#include <QCoreApplication>

namespace castello {

using namespace Qt::StringLiterals;

Result<TalosContract> TalosContract::find(QStringView name)
{
    for (int minor = kOldestTalosMinor; minor <= kNewestTalosMinor; ++minor) {
        if (const TalosContract contract(minor); name == contract.name()) {
            return contract;
        }
    }
    return failure(ErrorCode::InvalidInput,
        QCoreApplication::translate("castello::Talos",
            "There is no Talos contract “%1”; set versions.contract to one of: %2.")
            .arg(name, supportedNames().join(u", "_s)));
}

QStringList TalosContract::supportedNames()
{
    QStringList names;
    for (int minor = kOldestTalosMinor; minor <= kNewestTalosMinor; ++minor) {
        names.append(TalosContract(minor).name());
    }
    return names;
}

QString TalosContract::name() const
{
    return u"v1.%1"_s.arg(m_minor);
}

bool TalosContract::isUnderstoodBy(QStringView talosVersion) const
{
    const std::optional<int> minor = minorVersion(talosVersion);
    return minor && *minor >= m_minor;
}

} // namespace castello
