// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/import/terraform/terraform.h"
#include "model/import/terraform/terraformmodule.h"

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

constexpr qint64 kMostHclSteps = 1'500'000;

bool isVariablesFile(const QString &name)
{
    return name.endsWith(".tfvars"_L1, Qt::CaseInsensitive) || name.endsWith(".tfvars.json"_L1);
}

class ProjectReader
{
public:
    ProjectReader(const QStringList &names, ForeignFiles &files, FoundCluster &found)
        : m_names(names)
        , m_files(files)
        , m_found(found)
    { }

    Result<void> read()
    {
        QStringList withVms;
        QList<TerraformResource> resources;
        for (const QString &root : roots()) {
            if (!withVms.isEmpty() && depthOf(root) > depthOf(withVms.first())) {
                break;
            }
            const QList<TerraformResource> own = resourcesOf(root);
            if (m_budget.isSpent()) {
                return failure(ErrorCode::InvalidInput,
                    ImportText::tr("The Terraform project is too complex to evaluate; import the "
                                   "output of “tofu show -json” instead"));
            }
            if (std::ranges::any_of(own, isVmType, &TerraformResource::type)) {
                withVms.append(root);
                resources = own;
            }
        }
        return withVms.size() > 1 ? severalClusters(withVms) : takeResources(resources, m_found);
    }

private:
    static qsizetype depthOf(const QString &folder)
    {
        return folder.isEmpty() ? 0 : folder.count(u'/') + 1;
    }

    const TerraformFolder &folderAt(const QString &path)
    {
        if (!m_folders.contains(path)) {
            m_folders.emplace(path, readTerraformFolder(path, m_files));
        }
        return m_folders.at(path);
    }

    /// Folders of named files that are no module of another, the nearest first.
    QStringList roots()
    {
        QStringList folders;
        std::ranges::transform(m_names, std::back_inserter(folders), folderOf);
        folders.removeDuplicates();
        QSet<QString> modules;
        for (const QString &folder : std::as_const(folders)) {
            for (const PlacedBlock &placed : folderAt(folder).blocks) {
                if (const auto source = localSourceOf(placed.block, folder);
                    source && placed.block.type == u"module" && *source != folder) {
                    modules.insert(*source);
                }
            }
        }
        folders.removeIf([&](const QString &folder) {
            return modules.contains(folder) || folderAt(folder).files.isEmpty();
        });
        std::ranges::stable_sort(folders, {}, depthOf);
        return folders;
    }

    /// Those that Terraform reads by itself, in its order; then one more that was named.
    QStringList variablesFilesOf(const QString &root)
    {
        QStringList usual = m_files.filesIn(root);
        usual.removeIf([](const QString &name) {
            return !isVariablesFile(name)
                || !(baseNameOf(name).startsWith("terraform.tfvars"_L1)
                    || name.contains(".auto.tfvars"_L1));
        });
        std::ranges::stable_sort(
            usual, {}, [](const QString &name) { return name.contains(".auto."_L1); });
        QStringList others = m_names;
        others.removeIf([&](const QString &name) {
            const QString folder = folderOf(name);
            return !isVariablesFile(name) || usual.contains(name)
                || (folder != root && !folderAt(folder).files.isEmpty());
        });
        for (const QString &name : others.size() > 1 ? others : QStringList()) {
            m_files.settle(name);
            m_found.report.addObstacle({ImportNote::Kind::PassedBy,
                {name},
                {},
                ImportText::tr("there are several variable files; specify only the one to use")});
        }
        return others.size() > 1 ? usual : usual + others;
    }

    /// Nothing, with a note, when it cannot be read.
    std::optional<HclValue::Members> variablesIn(const QString &name)
    {
        m_files.settle(name);
        const QByteArray text = m_files.text(name).value_or(QByteArray());
        const auto refuse = [&](const Error &error) {
            m_found.report.addObstacle({ImportNote::Kind::LeftOut, {name}, {}, error.message});
            return std::nullopt;
        };
        if (name.endsWith(".json"_L1)) {
            const auto documents = ForeignFiles::parse(name, text);
            if (!documents) {
                return refuse(documents.error());
            }
            return HclValue::fromYaml(documents->value(0).value).members();
        }
        const auto body = readHcl(QString::fromUtf8(text));
        if (!body) {
            return refuse(body.error());
        }
        const auto nothing = [](const auto &) {
            return HclValue::wrong(
                ImportText::tr("a .tfvars file can contain only literal values"));
        };
        HclValue::Members values;
        for (const HclAttribute &given : body->attributes) {
            values.insert(
                given.name, evaluateHcl(given.expression, {name, &m_budget, nothing, nothing}));
        }
        return values;
    }

    QList<TerraformResource> resourcesOf(const QString &root)
    {
        HclValue::Members given;
        for (const QString &name : variablesFilesOf(root)) {
            const auto values = variablesIn(name);
            if (!values) {
                return {}; // the defaults would give another cluster
            }
            given.insert(*values);
        }
        TerraformRun run {m_files,
            m_found,
            [this](const QString &path) -> const TerraformFolder & { return folderAt(path); },
            root,
            m_budget};
        return TerraformModule(run, folderAt(root), {}, [&given](const QString &name) {
            return given.contains(name) ? std::optional(given.value(name)) : std::nullopt;
        }).resources();
    }

    const QStringList &m_names;
    ForeignFiles &m_files;
    FoundCluster &m_found;
    std::map<QString, TerraformFolder> m_folders;
    HclBudget m_budget {kMostHclSteps};
};

} // namespace

Result<void> readTerraformProject(
    const QStringList &names, ForeignFiles &files, FoundCluster &found)
{
    return ProjectReader(names, files, found).read();
}

} // namespace castello
