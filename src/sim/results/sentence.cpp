// SPDX-License-Identifier: Apache-2.0
#include "sim/results/sentence.hpp"

#include <algorithm>
#include <set>

namespace bezant::sim {

namespace {

/// Lists participants by their names or, if there are none, by their numbers.
std::string list_of_participants(std::span<const std::uint32_t> them,
                                 std::span<const std::string> names) {
    constexpr std::size_t named_max = 8;
    if (them.empty()) return "nobody";
    const std::size_t shown = std::min(them.size(), named_max);
    std::string text = !names.empty() ? "" : shown == 1 ? "participant " : "participants ";
    for (std::size_t i = 0; i < shown; ++i) {
        if (i > 0) text += i + 1 == them.size() ? " and " : ", ";
        text += them[i] < names.size() ? names[them[i]] : std::to_string(them[i]);
    }
    return shown == them.size() ? text
                                : text + " and " + std::to_string(them.size() - shown) + " more";
}

}  // namespace

Sentence Sentence::mention(std::span<const std::uint32_t> participants) {
    Sentence made{list_of_participants(participants, {})};
    made.mentions_.push_back({0, made.size(), {participants.begin(), participants.end()}});
    return made;
}

void Sentence::note_part(const Sentence& part, std::size_t offset) {
    for (const Mention& each : part.mentions_)
        mentions_.push_back({offset + each.offset, each.length, each.participants});
}

void Sentence::add(const Sentence& more) {
    note_part(more, size());
    append(more);
}

std::string Sentence::with_names(std::span<const std::string> names) const {
    std::string text;
    std::size_t done = 0;
    for (const Mention& each : mentions_) {
        // It may have been changed as a string.
        if (each.offset < done || each.offset > size() ||
            compare(each.offset, each.length, list_of_participants(each.participants, {})) != 0)
            continue;
        text.append(*this, done, each.offset - done)
            .append(list_of_participants(each.participants, names));
        done = each.offset + each.length;
    }
    return text.append(*this, done);
}

std::vector<std::uint32_t> Sentence::participants() const {
    std::vector<std::uint32_t> all;
    std::set<std::uint32_t> seen;
    for (const Mention& each : mentions_)
        for (const std::uint32_t who : each.participants)
            if (seen.insert(who).second) all.push_back(who);
    return all;
}

}  // namespace bezant::sim
