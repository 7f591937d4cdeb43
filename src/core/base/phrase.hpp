// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "core/base/amount.hpp"
#include "core/base/time.hpp"

namespace bezant {

/// A message that a page can translate (docs/recipes.md). Its id is its English text, in which
/// {name} stands for a value.
struct Phrase {
    using Value = std::variant<std::string, std::uint64_t, Amount, Duration>;
    struct Named {
        std::string name;
        Value value;

        friend bool operator==(const Named&, const Named&) = default;
    };

    std::string id{};
    std::string plural{};  ///< replaces the id unless the value `count` is 1; may be empty
    std::vector<Named> values{};

    friend bool operator==(const Phrase&, const Phrase&) = default;
};

/// The id is a literal, or comes from `phrase_id`. Translators get no other.
[[nodiscard]] Phrase phrase(std::string_view id, std::vector<Phrase::Named> values = {});

[[nodiscard]] Phrase plural_phrase(std::string_view one, std::string_view many, std::uint64_t count,
                                   std::vector<Phrase::Named> values = {});

/// Marks a literal that later becomes the id of a phrase.
[[nodiscard]] constexpr std::string_view phrase_id(std::string_view id) { return id; }

/// Returns the English text. A duration is rounded down to minutes, hours or days.
[[nodiscard]] std::string to_text(const Phrase& message);

}  // namespace bezant
