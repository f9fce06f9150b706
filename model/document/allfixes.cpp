// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/document/allfixes.h"

#include "model/base/text.h"

#include <algorithm>

namespace castello {

namespace {

qsizetype countAtTheirAddresses(const CastleDocument &document, const QList<Machine> &deployed)
{
    const QList<Machine> now = machinesOf(document.castle().value_or(Castle()));
    return std::ranges::count_if(deployed, [&now](const Machine &machine) {
        const auto same = std::ranges::find(now, machine.id, &Machine::id);
        return same != now.cend() && !same->interfaces.isEmpty() && !machine.interfaces.isEmpty()
            && same->address() == machine.address();
    });
}

} // namespace

std::optional<DocumentChange> allFixes(CastleDocument document, const QList<Machine> &deployed)
{
    QList<DocumentChange> tried; // a fix that settles nothing must not be done for ever
    QList<PathEdit> edits;
    int done = 0;
    while (true) {
        const QList<Diagnostic> diagnostics = document.diagnostics();
        const auto next = std::ranges::find_if(diagnostics, [&tried](const Diagnostic &diagnostic) {
            return diagnostic.fix && !tried.contains(*diagnostic.fix);
        });
        if (next == diagnostics.cend()) {
            break;
        }
        tried.append(*next->fix);
        CastleDocument fixed = document;
        if (fixed.change(*next->fix)
            && countAtTheirAddresses(fixed, deployed)
                >= countAtTheirAddresses(document, deployed)) {
            document = std::move(fixed);
            edits.append(next->fix->edits);
            ++done;
        }
    }
    if (done == 0) {
        return {};
    }
    return DocumentChange {Text::tr("Fix %n problem(s)", nullptr, done), edits};
}

} // namespace castello
