// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <span>
#include <string>
#include <string_view>

#include <fmt/format.h>
#include "core/base/time.hpp"
#include "sim/observer.hpp"
#include "sim/results/sentence.hpp"

namespace bezant::sim {

// Texts for people.

/// Writes a duration in seconds, as in "4.20 s".
[[nodiscard]] std::string seconds_text(Duration span);

/// Writes a duration in units that fit it: "42.0 ms", "4.20 s", "10 min" or "1 h 59 min 59 s".
[[nodiscard]] std::string span_text(Duration span);
/// These mention participants, as an argument of `sentence`.
[[nodiscard]] inline Sentence named(std::span<const ParticipantId> them) {
    return Sentence::mention(them);
}
[[nodiscard]] inline Sentence named(ParticipantId who) { return Sentence::mention({&who, 1}); }

/// A sentence as an argument of another, which is being written to `written`.
struct SentencePart {
    const Sentence& part;
    Sentence& whole;
    const fmt::memory_buffer& written;
};

/// Formats a sentence as fmt::format does, and keeps the mentions of its arguments.
template <class... Arguments>
[[nodiscard]] Sentence sentence(fmt::format_string<const Arguments&...> format,
                                const Arguments&... arguments) {
    Sentence whole;
    fmt::memory_buffer written;
    [[maybe_unused]] const auto placed =
        [&]<class Argument>(const Argument& argument) -> decltype(auto) {
        if constexpr (std::is_same_v<Argument, Sentence>) {
            return SentencePart{argument, whole, written};
        } else {
            return argument;
        }
    };
    fmt::format_to(fmt::appender(written), fmt::runtime(fmt::string_view{format}),
                   placed(arguments)...);
    whole.assign(written.data(), written.size());
    return whole;
}

/// Returns the text with each hash, key or the like cut to its first digits.
[[nodiscard]] std::string shortened(std::string_view text);
/// Writes "1 block" or "3 blocks".
[[nodiscard]] std::string counted(std::uint64_t count, const std::string& one);

}  // namespace bezant::sim

template <>
struct fmt::formatter<bezant::sim::SentencePart> {
    static constexpr auto parse(fmt::format_parse_context& context) { return context.begin(); }
    static auto format(const bezant::sim::SentencePart& each, fmt::format_context& context) {
        each.whole.note_part(each.part, each.written.size());
        return fmt::format_to(context.out(), "{}", std::string_view{each.part});
    }
};
