// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/yaml/yamlvalue.h"

#include <QMap>

#include <optional>

namespace castello {

/// A value of Terraform's language, or the reason why there is none here.
class HclValue
{
public:
    enum class Kind {
        Null,
        Bool,
        Number,
        Text,
        List,
        Object,
        Unknown, ///< Terraform would have one
        Wrong, ///< Terraform would stop, unless `try` is around it
    };
    using Members = QMap<QString, HclValue>; ///< by name, the order in which Terraform goes

    HclValue() = default; ///< null
    explicit HclValue(bool value);
    explicit HclValue(double value);
    explicit HclValue(QString value);
    explicit HclValue(const char *) = delete;
    /// Both are Unknown when they get too large or too deep.
    [[nodiscard]] static HclValue list(QList<HclValue> items, bool isSet = false);
    /// With an `origin` it is a resource, which has more members than were written.
    [[nodiscard]] static HclValue object(Members members, QString origin = {});
    /// `why` is translated. `origin` is the resource that would know.
    [[nodiscard]] static HclValue unknown(QString why, QString origin = {});
    [[nodiscard]] static HclValue wrong(QString why);
    [[nodiscard]] static HclValue fromYaml(const YamlValue &value);

    [[nodiscard]] Kind kind() const { return m_kind; }
    [[nodiscard]] bool isNull() const { return m_kind == Kind::Null; }
    [[nodiscard]] bool isKnown() const { return m_kind != Kind::Unknown && m_kind != Kind::Wrong; }
    [[nodiscard]] bool isSet() const { return m_isSet; }
    /// The first thing that is not known, in it or itself; null pointer when there is none.
    [[nodiscard]] const HclValue *findUnknown() const;

    /// By Terraform's conversions between texts, numbers and booleans.
    [[nodiscard]] std::optional<QString> toText() const;
    [[nodiscard]] std::optional<double> toNumber() const;
    [[nodiscard]] std::optional<bool> toBool() const;
    [[nodiscard]] const QList<HclValue> &items() const { return m_items; }
    [[nodiscard]] const Members &members() const { return m_members; }
    /// With kUnknownPart for what is not known.
    [[nodiscard]] YamlValue toYaml() const;
    /// The same as a text; empty for what is no text.
    [[nodiscard]] QString roughText() const;
    /// This unknown value as a text of which some is known.
    [[nodiscard]] HclValue withRoughText(QString text) const;

    [[nodiscard]] const QString &why() const { return m_why; }
    [[nodiscard]] const QString &origin() const { return m_origin; }
    /// Says in `why` where it came about, unless that is said.
    [[nodiscard]] HclValue placedAt(const QString &file, int line) const;
    /// What going through all of it costs.
    [[nodiscard]] qint64 weight() const { return m_weight; }

    friend bool operator==(const HclValue &a, const HclValue &b);

private:
    void weigh(const HclValue &inner);
    [[nodiscard]] static HclValue withinLimits(HclValue value);

    Kind m_kind = Kind::Null;
    bool m_isSet = false;
    bool m_isPlaced = false;
    bool m_holdsUnknown = false;
    int m_height = 1;
    qint64 m_weight = 1;
    double m_number = 0;
    QString m_text;
    QString m_why;
    QString m_origin;
    QList<HclValue> m_items;
    Members m_members;
};

/// Characters of a text that functions and templates make.
inline constexpr qsizetype kLongestHclText = 16'000'000;
[[nodiscard]] HclValue tooLargeHclValue();

} // namespace castello
