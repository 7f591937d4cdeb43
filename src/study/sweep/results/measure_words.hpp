// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace bezant::sweep {

/// A measure or a key as a figure names it.
struct Words {
    std::string text;    ///< begins with a capital letter: "Median time until a block arrives"
    std::string unit{};  ///< "ms", "%"; empty for plain numbers

    /// Whether values go from 0 to 1, and are shown as percentages.
    [[nodiscard]] bool is_share() const { return unit == "%"; }
    /// Returns "Text (unit)".
    [[nodiscard]] std::string with_unit() const;
};

/// Returns the words for a measure. Those of an unknown one are made from its name.
[[nodiscard]] Words words_of_measure(std::string_view measure);

/// Returns the words for a key of the scenario, with the unit in which results store its values.
[[nodiscard]] Words words_of_key(std::string_view key);

/// Returns the measure that says what theory expects of this one; empty if there is none.
[[nodiscard]] std::string theory_of(std::string_view measure);

/// Whether a measure is the theory of another one.
[[nodiscard]] bool is_theory(std::string_view measure);

/// Returns the words for keys that vary together, "ONE with OTHER", if they have words of their
/// own.
[[nodiscard]] std::optional<Words> words_of_tied_keys(std::string_view keys);

}  // namespace bezant::sweep
