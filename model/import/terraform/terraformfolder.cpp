// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/import/terraform/terraformfolder.h"

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

QString stemOf(const QString &name)
{
    return name.section(u'.', 0, -2);
}

bool isOverride(const QString &name)
{
    return baseNameOf(stemOf(name)) == u"override" || stemOf(name).endsWith("_override"_L1);
}

QString keyOfBlock(const HclBlock &block)
{
    const QString labels = block.labels.join(u'.');
    return block.type == u"resource" ? labels
        : block.type == u"variable"  ? u"var."_s + labels
                                     : block.type + u'.' + labels;
}

void overlay(HclBlock &block, const HclBlock &over)
{
    block.attributes.removeIf(
        [&over](const HclAttribute &it) { return over.attribute(it.name) != nullptr; });
    block.blocks.removeIf([&over](const HclBlock &it) { return over.block(it.type) != nullptr; });
    block.attributes += over.attributes;
    block.blocks += over.blocks;
}

void addBlock(TerraformFolder &folder, const QString &key, const PlacedBlock &placed)
{
    if (!folder.blocks.contains(key)) {
        folder.blocks.insert(key, placed);
        folder.order.append(key);
    } else if (isOverride(placed.file)) {
        overlay(folder.blocks[key].block, placed.block);
    }
}

} // namespace

TerraformFolder readTerraformFolder(const QString &path, ForeignFiles &files)
{
    TerraformFolder folder;
    folder.path = path;
    const QStringList all = files.filesIn(path);
    std::ranges::copy_if(all, std::back_inserter(folder.files), [&all](const QString &name) {
        return name.endsWith(".tofu"_L1, Qt::CaseInsensitive)
            || (name.endsWith(".tf"_L1, Qt::CaseInsensitive)
                && !std::ranges::binary_search(all, QString(stemOf(name) + u".tofu"_s)));
    });
    std::ranges::stable_sort(folder.files, {}, isOverride);
    for (const QString &name : std::as_const(folder.files)) {
        const auto body = readHcl(QString::fromUtf8(files.text(name).value_or(QByteArray())));
        if (!body) {
            folder.flaw = {ImportNote::Kind::LeftOut, {name}, {}, body.error().message};
            break;
        }
        for (const HclBlock &block : body->blocks) {
            if (block.type != u"locals") {
                addBlock(folder, keyOfBlock(block), {name, block});
                continue;
            }
            for (const HclAttribute &local : block.attributes) {
                addBlock(folder,
                    u"local."_s + local.name,
                    {name, {block.type, {}, local.line, {local}, {}}});
            }
        }
    }
    return folder;
}

std::optional<QString> localSourceOf(const HclBlock &module, const QString &folder)
{
    const HclAttribute *source = module.attribute(u"source");
    const QString path = source == nullptr || source->expression.parts.size() != 1
        ? QString()
        : source->expression.parts.front().literal.roughText();
    return path.startsWith("./"_L1) || path.startsWith("../"_L1)
        ? std::optional(pathFrom(folder, path))
        : std::nullopt;
}

} // namespace castello
