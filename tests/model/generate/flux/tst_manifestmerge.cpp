// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/generate/flux/manifestmerge.h"

#include <QTest>

namespace tst_manifestmerge {

using namespace castello;
using namespace Qt::StringLiterals;

namespace {

const QByteArray kBase = R"(# generated
kind: Deployment
metadata:
  name: tv
spec:
  replicas: 1
  containers:
    - name: tv
      image: tv:1
  volumes:
    - name: config
      claim: config
---
kind: Service
metadata:
  name: tv
port: 80
)";

QByteArray edited(QByteArray text, const QByteArray &before, const QByteArray &after)
{
    return text.replace(before, after);
}

QByteArray withVolume(const QByteArray &text, const QByteArray &volume)
{
    return edited(text, "---\n", volume + "---\n");
}

FileMerge merged(const QByteArray &base,
    const QByteArray &inGit,
    const QByteArray &generated,
    std::optional<ConflictSide> winner = {})
{
    return mergeManifests({u"tv.yaml"_s, base, inGit, generated}, winner);
}

} // namespace

class TestManifestMerge : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void mergesItemsThatBothSidesAppended()
    {
        const QByteArray share = "    # my NAS\n    - name: media\n      nfs: nas # read-only\n";
        const QByteArray cache = "    - name: cache\n      claim: cache\n";
        const QByteArray generated = edited(withVolume(kBase, cache), "tv:1", "tv:2");
        const FileMerge result = merged(kBase, withVolume(kBase, share), generated);
        QCOMPARE(result.conflicts, {});
        QCOMPARE(*result.content, edited(withVolume(kBase, share + cache), "tv:1", "tv:2"));
        QCOMPARE(*result.nextBase, generated);
    }

    void keepsAConflictAndAppliesLaterChanges()
    {
        const QByteArray scaled = edited(kBase, "replicas: 1", "replicas: 3");
        const QList<GitConflict> conflict {
            {u"tv.yaml"_s, u"Deployment/tv"_s, u"spec.replicas"_s, u"2"_s, u"3"_s}};
        FileMerge result {edited(kBase, "replicas: 1", "replicas: 2 # busy"), kBase};
        for (const QByteArray image : {"tv:2", "tv:3"}) {
            result = merged(*result.nextBase, *result.content, edited(scaled, "tv:1", image));
            QCOMPARE(result.conflicts, conflict);
            QCOMPARE(*result.content,
                edited(edited(kBase, "replicas: 1", "replicas: 2 # busy"), "tv:1", image));
        }
    }

    void resolvesForEitherSide()
    {
        const QByteArray inGit = edited(edited(kBase, "replicas: 1", "replicas: 2"), "80", "81");
        const QByteArray generated = edited(kBase, "replicas: 1", "replicas: 3");
        const FileMerge castle = merged(kBase, inGit, generated, ConflictSide::Castle);
        QCOMPARE(*castle.content, edited(generated, "80", "81"));
        QCOMPARE(*castle.nextBase, generated);
        const FileMerge git = merged(kBase, inGit, generated, ConflictSide::Git);
        QCOMPARE(*git.content, inGit);
        QCOMPARE(*git.nextBase, generated);
    }

    void doesNotKeepHalfOfARemovedItem()
    {
        const QByteArray inGit = withVolume(kBase, "      readOnly: true\n");
        const FileMerge result = merged(kBase,
            inGit,
            edited(kBase, "  volumes:\n    - name: config\n      claim: config\n", ""));
        QCOMPARE(result.conflicts,
            (QList<GitConflict> {{u"tv.yaml"_s, u"Deployment/tv"_s, u"spec.volumes.config"_s}}));
        QCOMPARE(*result.content, inGit);
    }

    void followsTheImageMarker()
    {
        const QByteArray marker = R"( # {"$imagepolicy": "flux-system:tv"})";
        const QByteArray followed = edited(kBase, "tv:1", "tv:1" + marker);
        const auto byUser = [](const QByteArray &text) { return edited(text, "80", "81"); };
        QCOMPARE(*merged(kBase, byUser(kBase), followed).content, byUser(followed));

        const QByteArray byFlux = byUser(edited(followed, "tv:1", "tv:9"));
        QCOMPARE(*merged(followed, byFlux, kBase).content, byUser(kBase));
        QCOMPARE(*merged(followed, byFlux, edited(followed, "replicas: 1", "replicas: 2")).content,
            edited(byFlux, "replicas: 1", "replicas: 2"));
        QCOMPARE(overriddenFields(u"tv.yaml"_s, followed, byFlux),
            (QList<GitConflict> {{u"tv.yaml"_s, u"Service/tv"_s, u"port"_s}}));
    }

    void neverMixesEncryptedFiles()
    {
        const QByteArray base = "a: x\nb: x\nsops: {mac: x}\n";
        const QByteArray inGit = edited(base, "a: x", "a: y");
        const FileMerge result = merged(base, inGit, edited(base, "b: x", "b: z"));
        QCOMPARE(result.conflicts, (QList<GitConflict> {{u"tv.yaml"_s}}));
        QCOMPARE(*result.content, inGit);
        QCOMPARE(*result.nextBase, base);
    }

    void showsNoValueThatMayBeASecret()
    {
        const FileMerge result = merged("value: a\n", "value: CANARY\n", "value: c\n");
        QCOMPARE(toText(result.conflicts.value(0)), u"tv.yaml, value"_s);
    }
};

QTEST_GUILESS_MAIN(TestManifestMerge)

} // namespace tst_manifestmerge

#include "tst_manifestmerge.moc"
