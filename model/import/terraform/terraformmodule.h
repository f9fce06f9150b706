// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/import/hcl/hclevaluation.h"
#include "model/import/terraform/terraformfolder.h"
#include "model/import/terraform/terraformresource.h"

#include <map>
#include <memory>

namespace castello {

/// What the modules of one project share.
struct TerraformRun
{
    ForeignFiles &files;
    FoundCluster &found;
    std::function<const TerraformFolder &(const QString &path)> folderAt;
    QString root;
    HclBudget &budget;
};

/// One instance of a module. Works each value out when it is first asked for.
class TerraformModule
{
public:
    /// The value that a variable is given; nothing = none.
    using Arguments = std::function<std::optional<HclValue>(const QString &name)>;

    /// `address` is empty, or ends in a dot.
    TerraformModule(
        TerraformRun &run, const TerraformFolder &folder, QString address, Arguments arguments);
    Q_DISABLE_COPY_MOVE(TerraformModule)

    /// Those that are read, its modules' too; of others the report tells.
    [[nodiscard]] QList<TerraformResource> resources();

private:
    struct Instance
    {
        QString suffix; ///< `[0]`, `["a"]` or nothing
        QString key;
        HclValue::Members bound;
    };
    struct Instances
    {
        QList<Instance> all;
        std::optional<HclValue> missing; ///< why it is not known how many there are
    };

    [[nodiscard]] HclEnvironment environmentOf(const QString &file);
    HclValue lookUp(const QString &key);
    HclValue workOut(const QString &key, const PlacedBlock &placed);
    HclValue variable(const PlacedBlock &placed);
    Instances instancesOf(const PlacedBlock &placed);
    [[nodiscard]] static HclValue gathered(
        const HclBlock &block, const Instances &instances, const QList<HclValue> &values);
    HclValue::Members attributesOf(
        const HclBlock &block, const HclEnvironment &around, const HclValue::Members &bound);
    HclValue repeated(
        const HclBlock &dynamic, const HclEnvironment &around, HclValue::Members bound);
    HclValue resource(const QString &key, const PlacedBlock &placed);
    const std::vector<std::unique_ptr<TerraformModule>> &modulesOf(
        const QString &key, const PlacedBlock &placed);
    HclValue outputs();
    void tellUncounted(const QString &key, const PlacedBlock &placed);

    TerraformRun &m_run;
    const TerraformFolder &m_folder;
    QString m_address;
    Arguments m_arguments;
    QHash<QString, HclValue> m_values;
    QHash<QString, Instances> m_instances;
    QHash<QString, QList<TerraformResource>> m_resources;
    std::map<QString, std::vector<std::unique_ptr<TerraformModule>>> m_modules;
};

} // namespace castello
