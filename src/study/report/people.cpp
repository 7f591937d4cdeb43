// SPDX-License-Identifier: Apache-2.0
#include "study/report/people.hpp"

#include <fmt/format.h>

#include "core/base/hex.hpp"
#include "sim/scenario/exercise/participant_lookup.hpp"

namespace bezant::report {

Roster::Roster(std::uint32_t participants, std::span<const std::string> labels)
    : names_(sim::labels_of(participants, labels)),
      are_numbers_(labels.empty() && participants > sim::first_names_count) {}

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
