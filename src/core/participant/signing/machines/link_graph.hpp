// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <array>
#include <span>
#include <vector>

#include "core/rules/roster.hpp"

namespace bezant {

/// Machines and the links between them, as one of them sees these. It holds 64 machines, and leaves
/// out the links of further ones.
class LinkGraph {
public:
    /// What the links allow.
    struct Tolerance {
        /// How many machines may fail, whichever they are. It is -1 if the first machine reaches no
        /// quorum now.
        int failures = -1;
        std::vector<MachineId> indispensable{};  ///< those that must not even fail alone
    };

    /// The first of these machines is the own one.
    explicit LinkGraph(std::span<const MachineId> machines);

    /// Adds a link, with the seconds by which the other's clock is ahead. The first call for two
    /// machines counts.
    void link(MachineId one, MachineId other, std::int64_t ahead);

    /// Returns the machines that the first one reaches, itself too. Each has the seconds by which
    /// its clock is ahead, added up along a shortest path.
    [[nodiscard]] std::map<MachineId, std::int64_t> reached() const;
    /// Removes ever more machines in turn. The first machine must then still reach a quorum of
    /// these signers; if it is removed itself, any quorum must be connected. The search ends after
    /// 20,000 sets of machines, so a large and sparse graph may tolerate more than the result says.
    /// If there are `servers`, one of them must reach a quorum, too.
    [[nodiscard]] Tolerance tolerance(std::span<const MachineId> signers, std::size_t quorum,
                                      std::span<const MachineId> servers = {}) const;

private:
    using Set = std::uint64_t;  ///< a bit for each index of `ids_`
    static constexpr std::size_t machines_max = 64;

    /// Adds the machine if it is new. Returns nothing if there is no room.
    std::optional<std::size_t> index_of(MachineId id);
    [[nodiscard]] Set component_of(Set start, Set present) const;
    [[nodiscard]] Set set_of(std::span<const MachineId> machines) const;
    [[nodiscard]] bool reaches_quorum(Set starts, Set present, Set signers,
                                      std::size_t quorum) const;
    [[nodiscard]] Set without_needless_relays(Set needed) const;

    std::vector<MachineId> ids_;
    std::array<Set, machines_max> neighbours_{};
    std::map<std::pair<std::size_t, std::size_t>, std::int64_t> ahead_;
};

}  // namespace bezant
