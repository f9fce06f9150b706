// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/generate/flux/renovate.h"

#include <QRegularExpression>

namespace castello {

using namespace Qt::StringLiterals;

QByteArray renovateConfiguration()
{
    return R"json({
  "$schema": "https://docs.renovatebot.com/renovate-schema.json",
  "extends": ["config:recommended"],
  "flux": {"managerFilePatterns": ["/\\.ya?ml$/"]},
  "packageRules": [
    {
      "description": "Storage, network and Flux go one minor version at a time, and a person merges each",
      "matchPackageNames": ["/(^|\\/)(longhorn|cilium)$/", "fluxcd/flux2"],
      "separateMinorPatch": true,
      "separateMultipleMinor": true,
      "automerge": false
    }
  ]
}
)json";
}

bool hasOtherRenovateFile(const QStringList &paths)
{
    static const QRegularExpression name(
        uR"(\A(?:(?:\.git(?:hub|lab)/)?renovate\.json[5c]?|\.renovaterc(?:\.json[5c])?)\z)"_s);
    return paths.indexOf(name) >= 0;
}

} // namespace castello
