// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace bezant::sim {

/// A text for people that knows which participants it mentions, and where. As a string it has their
/// numbers: "participant 4 crashes". It is a string because `AttackOutcome` shows it as one
/// (docs/stability.md).
class Sentence : public std::string {
public:
    Sentence() = default;
    // NOLINTBEGIN(*-explicit-*): a plain text is a sentence that mentions nobody
    Sentence(std::string text) : std::string(std::move(text)) {}
    Sentence(const char* text) : std::string(text) {}
    Sentence(std::string_view text) : std::string(text) {}
    // NOLINTEND(*-explicit-*)
    /// Mentions participants: "nobody", "participant 4" or "participants 1, 6 and 7". Of many, only
    /// the first few are named.
    [[nodiscard]] static Sentence mention(std::span<const std::uint32_t> participants);

    /// Notes that the text of another sentence stands, or will stand, at this offset.
    void note_part(const Sentence& part, std::size_t offset);
    /// Appends a sentence. The operators of a string would lose its mentions.
    void add(const Sentence& more);

    /// Returns the text with names, which are by participant, in place of numbers.
    [[nodiscard]] std::string with_names(std::span<const std::string> names) const;
    /// Returns all participants that it mentions, each once, in their order.
    [[nodiscard]] std::vector<std::uint32_t> participants() const;

private:
    struct Mention {
        std::size_t offset = 0;
        std::size_t length = 0;
        std::vector<std::uint32_t> participants;
    };
    std::vector<Mention> mentions_;
};

}  // namespace bezant::sim
