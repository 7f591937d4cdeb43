// SPDX-License-Identifier: Apache-2.0
#include "sim/scenario/exercise/participant_lookup.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <charconv>

#include "core/base/check.hpp"
#include "core/base/suggestion.hpp"
#include "core/text/table.hpp"
#include "core/text/toml_value.hpp"
#include "sim/topology/foreign_text.hpp"

namespace bezant::sim {

namespace {

constexpr std::array<std::string_view, first_names_count> first_names = {
    "Alice", "Bob",   "Carol", "Dave",    "Erin",  "Frank",  "Grace", "Heidi", "Ivan",
    "Judy",  "Kofi",  "Lena",  "Mallory", "Nils",  "Olga",   "Peggy", "Quinn", "Rosa",
    "Sam",   "Trudy", "Uma",   "Victor",  "Wanda", "Xavier", "Yara",  "Zoe"};

}  // namespace

std::vector<std::string> labels_of(std::uint32_t participants,
                                   std::span<const std::string> labels) {
    CHECK(labels.empty() || labels.size() == participants,
          "all participants have labels, or none has");
    std::vector<std::string> names{labels.begin(), labels.end()};
    const bool are_many = participants > first_names.size();
    for (auto id = static_cast<std::uint32_t>(names.size()); id < participants; ++id)
        names.push_back(are_many ? fmt::format("#{}", id) : std::string{first_names.at(id)});
    return names;
}

ParticipantLookup::ParticipantLookup(std::vector<std::string> names, bool lists_names)
    : names_(std::move(names)),
      has_numbers_as_names_(std::ranges::any_of(names_, is_whole_number)),
      lists_names_(lists_names) {
    for (std::uint32_t who = 0; who < names_.size(); ++who) {
        numbers_.emplace(names_[who], who);
        if (const auto [same, is_new] = alike_.emplace(likeness_of(names_[who]), who); !is_new)
            same->second.reset();
    }
}

std::optional<std::uint32_t> ParticipantLookup::find(std::string_view name) const {
    if (const auto same = numbers_.find(std::string{name}); same != numbers_.end())
        return same->second;
    const auto alike = alike_.find(likeness_of(name));
    return alike == alike_.end() ? std::nullopt : alike->second;
}

ParticipantLookup ParticipantLookup::provisional() {
    ParticipantLookup lookup;
    lookup.is_provisional_ = true;
    return lookup;
}

Result<std::uint32_t> ParticipantLookup::number_of(std::string_view name) const {
    was_asked_ = true;
    // The word "none" empties a key, unless it is somebody's name.
    if (is_provisional_ && name != "none") return 0U;
    if (const auto found = find(name)) return *found;
    std::uint32_t number = 0;
    if (!has_numbers_as_names_ && is_whole_number(name) &&
        std::from_chars(name.data(), name.data() + name.size(), number).ec == std::errc{} &&
        (names_.empty() || number < names_.size()))
        return number;
    return toml_value::wrong_value(
        fmt::format("there is no participant {}; {}", in_quotes(name), advice_for(name)));
}

std::string ParticipantLookup::advice_for(std::string_view name) const {
    constexpr std::size_t listed_max = 12;
    if (names_.empty()) return "write its number";
    const auto near = nearest(name, std::vector<std::string_view>(names_.begin(), names_.end()));
    if (near && !is_whole_number(name)) return fmt::format("did you mean {}?", in_quotes(*near));
    const auto listed = std::span{names_}.first(std::min(names_.size(), listed_max));
    return fmt::format("the participants are {}{}", fmt::join(listed, ", "),
                       listed.size() < names_.size() ? " and others" : "");
}

std::string ParticipantLookup::name_of(std::uint32_t who) const {
    return who < names_.size() ? names_[who] : std::to_string(who);
}

std::string ParticipantLookup::toml_of(std::uint32_t who) const {
    return who < names_.size() ? toml_value::text().write(names_[who]) : std::to_string(who);
}

}  // namespace bezant::sim
