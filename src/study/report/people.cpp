// SPDX-License-Identifier: Apache-2.0
#include "study/report/people.hpp"

#include <fmt/format.h>

#include <array>

#include "core/base/check.hpp"
#include "core/base/hex.hpp"

namespace bezant::report {

namespace {

constexpr std::array<std::string_view, 26> first_names = {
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
    for (auto id = static_cast<sim::ParticipantId>(names.size()); id < participants; ++id)
        names.push_back(are_many ? fmt::format("#{}", id) : std::string{first_names.at(id)});
    return names;
}

Roster::Roster(std::uint32_t participants, std::span<const std::string> labels)
    : names_(labels_of(participants, labels)),
      are_numbers_(labels.empty() && participants > first_names.size()) {}

std::string Roster::numbered(sim::ParticipantId id) const {
    return are_numbers_ ? name(id) : fmt::format("{} {}", id, name(id));
}

std::vector<std::string> Roster::all_numbered() const {
    std::vector<std::string> all;
    for (sim::ParticipantId id = 0; id < names_.size(); ++id) all.push_back(numbered(id));
    return all;
}

std::string People::name_of(const PublicKeyHash& owner) const {
    if (const auto id = world_.owner_of(owner)) return name(*id);
    return fmt::format("stranger {}", to_hex(owner.view().first(4)));
}

}  // namespace bezant::report
