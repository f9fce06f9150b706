// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/etcd/etcdfile.h"

#include "backends/engine/secrets/sitesecrets.h"
#include "backends/secrets/age/agelongfile.h"
#include "backends/talos/etcdsnapshot.h"
#include "model/base/text.h"

#include <QDir>

namespace castello {

class EtcdFile::Parts
{
public:
    QFile file;
    QList<AgeIdentity> identities;
    std::optional<AgeReader> reader {};
};

Async<EtcdFile> EtcdFile::open(SitePointer site, QString path, std::stop_token stop)
{
    const QString shown = QDir::toNativeSeparators(path);
    EtcdFile opened;
    opened.m_parts = std::make_shared<Parts>();
    opened.m_parts->file.setFileName(path);
    if (!opened.m_parts->file.open(QIODevice::ReadOnly)) {
        co_return failure(ErrorCode::NotFound,
            Text::tr("the snapshot %1 cannot be read").arg(shown),
            opened.m_parts->file.errorString());
    }
    CASTELLO_CO_TRY(encryption, encryptionOf(site, stop));
    opened.m_parts->identities = encryption.identities;
    auto piece = opened.rewind().and_then([&opened] { return opened.next(); });
    EtcdSnapshotCheck check;
    for (; piece && !piece->isEmpty(); piece = opened.next()) {
        check.add(piece->reveal());
    }
    if (!piece) {
        co_return std::unexpected(Error(piece.error()).within(shown));
    }
    if (!check.isWhole()) {
        co_return failure(ErrorCode::InvalidInput,
            Text::tr("%1 is not a complete etcd snapshot; choose another file").arg(shown));
    }
    if (const auto rewound = opened.rewind(); !rewound) {
        co_return std::unexpected(rewound.error());
    }
    co_return opened;
}

Result<Secret> EtcdFile::next()
{
    return m_parts->reader->next();
}

Result<void> EtcdFile::rewind()
{
    m_parts->file.seek(0);
    return AgeReader::open(&m_parts->file, m_parts->identities).transform([this](AgeReader reader) {
        m_parts->reader.emplace(std::move(reader));
    });
}

} // namespace castello
