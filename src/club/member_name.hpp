// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string>
#include <string_view>

#include "core/base/error.hpp"
#include "core/base/result.hpp"

namespace bezant {

/// Drops marks of direction, and leaves one plain space between words.
[[nodiscard]] std::string single_spaced(std::string_view text);

/// Returns what is left of a text without case, variant forms, invisible characters and surplus
/// spaces, in any script (Unicode, UAX 15 and 44: NFKC_Casefold). People take texts with the same
/// result for the same.
[[nodiscard]] std::string folded(std::string_view text);

/// Returns a text with each accent as a character of its own (NFD), as macOS may save it.
[[nodiscard]] std::string decomposed(std::string_view text);

/// Returns a folded text without accents, punctuation and spaces, and with ae, oe and ue as a, o
/// and u. Two names with the same result may be one person's.
[[nodiscard]] std::string outline_of(std::string_view name);

/// Returns the spelling of a run's name from which new ids follow. It is folded, and a space
/// between digits counts. Other names in ASCII have the ids that they had in 0.3.0.
[[nodiscard]] std::string run_spelling(std::string_view run);

/// Whether two names of runs have one outline, but give different ids.
[[nodiscard]] bool are_similar_runs(std::string_view one, std::string_view other);

/// Whether a text is one of the usual labels of a row of totals.
[[nodiscard]] bool is_total_label(std::string text);

/// Whether a text in the place of a payee is meant as a link.
[[nodiscard]] bool looks_like_link(std::string_view text);

/// Whether it is meant as a name. A mistyped address is none.
[[nodiscard]] bool looks_like_name(std::string_view text);

/// Returns the start of any text in quotes, with ? for each character that a terminal must not get.
[[nodiscard]] std::string quoted_name(std::string_view text);

/// The name of a member.
class MemberName {
public:
    static constexpr std::size_t bytes_max = 100;

    /// Composes accents (NFC), and drops marks of direction and surplus spaces. It refuses a text
    /// that is empty, too long or not one line, that begins with #, or that looks like a link or an
    /// address.
    [[nodiscard]] static Result<MemberName> of(std::string_view text);

    [[nodiscard]] const std::string& text() const { return text_; }
    /// Two names are the same if their keys are.
    [[nodiscard]] const std::string& key() const { return key_; }

private:
    explicit MemberName(std::string text) : text_(std::move(text)), key_(folded(text_)) {}

    std::string text_;
    std::string key_;
};

}  // namespace bezant
