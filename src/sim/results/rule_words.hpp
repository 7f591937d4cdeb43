// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "core/participant/effects.hpp"

namespace bezant::sim {

/// A rule in the plain words of data/rules.json.
struct RuleWords {
    std::string title;    ///< "A coin can be spent only once"
    std::string meaning;  ///< whole sentences
};

/// Returns the words for the name of a reason or a refusal; nothing if the table lacks that name.
[[nodiscard]] std::optional<RuleWords> rule_words(std::string_view name);

/// Returns the rule's title as a part of a sentence: "a coin can be spent only once". A rule
/// without words keeps its name.
[[nodiscard]] std::string rule_text(std::string_view name);

/// Returns what a peer was disconnected for: "an invalid block".
[[nodiscard]] std::string_view misconduct_text(Misconduct misconduct);

/// Returns the name of the rule if the notice says that a block, a payment or a message was refused
/// for breaking it. Refusals that honest peers also cause give nothing.
[[nodiscard]] std::optional<std::string_view> broken_rule(const Notice& notice);

}  // namespace bezant::sim
