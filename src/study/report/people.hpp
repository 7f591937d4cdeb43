// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "sim/observed_world.hpp"
#include "sim/results/sentence.hpp"

namespace bezant::report {

/// The names of participants in everything that people read: the labels of the network's file, or
/// else "Alice" and so on in small worlds, and "#17" in large ones.
class Roster {
public:
    /// Takes a label for each participant, or none.
    Roster(std::uint32_t participants, std::span<const std::string> labels);

    [[nodiscard]] const std::string& name(sim::ParticipantId id) const { return names_[id]; }
    /// Returns "0 Alice": the name with the number that files and flags use.
    [[nodiscard]] std::string numbered(sim::ParticipantId id) const;
    /// Returns the same for all participants, in order.
    [[nodiscard]] std::vector<std::string> all_numbered() const;
    /// Returns a sentence of the simulator with these names.
    [[nodiscard]] std::string named(const sim::Sentence& sentence) const {
        return sentence.with_names(names_);
    }

private:
    std::vector<std::string> names_;  ///< by participant
    bool are_numbers_ = false;        ///< whether names are numbers: "#17"
};

/// The names of the participants of a world with keys.
class People : public Roster {
public:
    People(const sim::ObservedWorld& world, std::span<const std::string> labels)
        : Roster(static_cast<std::uint32_t>(world.size()), labels), world_(world) {}

    [[nodiscard]] const sim::ObservedWorld& world() const { return world_; }
    /// Returns the name of the key's owner, or the start of the key's hash if it belongs to no
    /// participant.
    [[nodiscard]] std::string name_of(const PublicKeyHash& owner) const;
    /// Returns `name_of` as a function, which must not outlive this object.
    [[nodiscard]] auto names_of_owners() const {
        return [this](const PublicKeyHash& owner) { return name_of(owner); };
    }

private:
    const sim::ObservedWorld& world_;
};

}  // namespace bezant::report
