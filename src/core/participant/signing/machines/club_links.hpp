// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/participant/signing/gossip/presence.hpp"
#include "core/participant/signing/machines/club_machines.hpp"
#include "core/participant/signing/machines/link_graph.hpp"

namespace bezant {

/// Clocks that differ by less count as equal.
inline constexpr Duration clock_tolerance = seconds(120);

/// Derives from the reports how the club's machines are linked, and what their clocks show. It has
/// no state. A link through a stranger does not count, because a stranger may leave at any time.
class ClubLinks {
public:
    ClubLinks(const ParticipantState& self, const CertifiedChain& chain, const PeerViews& peers,
              const Presence& presence, const ClubMachines& machines)
        : self_(self), chain_(chain), peers_(peers), presence_(presence), machines_(machines) {}

    /// Returns the links with those of the club's machines that answer, and follow this epoch.
    [[nodiscard]] MachineReport::Links own_links() const;
    /// Returns the id of a present signer's machine. If that is unknown, it returns a placeholder
    /// made of the key's first bytes.
    [[nodiscard]] MachineId machine_of(const PublicKey& key) const;
    /// Returns the position of the present signer whose node this peer is. The peer must have shown
    /// her report as its own, and be the machine that her newest report names. Its connection
    /// proves its id, so neither a stranger nor a machine that she has left can pass for her.
    [[nodiscard]] std::optional<std::size_t> signer_of(const PeerView& view) const;
    /// Returns the signers whose nodes are peers, and say on that connection that their keys sign.
    [[nodiscard]] SignerSet signing_peers() const;
    /// Returns the reports of the other machines that these links reach.
    [[nodiscard]] std::vector<const MachineReport*> reached_reports() const;
    /// Returns those of the present signers whose machines these links do not reach.
    [[nodiscard]] Signers unlinked_of(Signers keys) const;
    /// Says how many machines may fail before too few of these signers are connected, or, if
    /// there are `servers`, before none of those is connected with them.
    [[nodiscard]] LinkGraph::Tolerance tolerance(const Signers& keys,
                                                 std::span<const MachineId> servers = {}) const;

    /// Returns the time by the median of the signers' clocks, as far as links reach them. Of two
    /// middle clocks the earlier counts, unless it shows a time before the tip's.
    [[nodiscard]] Time median_time(Time now) const;
    /// Returns the machines whose clocks differ from that time, and by how much they are ahead.
    [[nodiscard]] std::map<MachineId, Duration> wrong_clocks(Time now) const;

private:
    [[nodiscard]] bool is_link(const PeerView& view) const;
    [[nodiscard]] std::map<MachineId, const MachineReport*> live_reports() const;
    [[nodiscard]] LinkGraph graph() const;

    const ParticipantState& self_;
    const CertifiedChain& chain_;
    const PeerViews& peers_;
    const Presence& presence_;
    const ClubMachines& machines_;
};

}  // namespace bezant
