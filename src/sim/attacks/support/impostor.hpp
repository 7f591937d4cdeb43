// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <vector>

#include "sim/actor.hpp"

namespace bezant::sim {

/// What the impostor does, as the attack decides.
struct ImpostorPlan {
    NetworkAddress victim;
    std::vector<NetworkAddress> aliases;  ///< all addresses at which the impostor answers
    std::size_t connections = 0;          ///< how many connections it makes to the victim
    bool sends_addresses = false;         ///< sends its addresses whenever it is poked
    /// The victim gets no block above this height; empty: it gets all.
    std::optional<Height> visible_height;
};

/// Returns `count` different addresses in `groups` network groups. The first group is that of
/// `home`; no other participant is in these groups (sim/links/address_directory.hpp).
[[nodiscard]] std::vector<NetworkAddress> aliases_of(const NetworkAddress& home,
                                                     std::uint32_t count, std::uint32_t groups);

/// An attacker that appears as many participants. It contains a participant that is honest to
/// everybody but the victim. It dials the victim from many addresses, and answers wherever the
/// victim dials it. The victim gets no addresses but the impostor's, and no blocks that are hidden
/// from it. When the victim asks for headers, the impostor answers with the last block that the
/// victim announced, so that its chain does not seem to lag behind
/// (core/participant/peers/lagging_peers.hpp).
class Impostor final : public Actor {
public:
    /// The plan belongs to the attack, which may change it at any time. It must outlive the actor.
    Impostor(const Seat& seat, const ImpostorPlan& plan);

    void handle(const Event& event, Time now, Effects& effects) override;
    /// Dials the victim until there are as many connections as planned, and sends it addresses.
    void poked(std::uint64_t tag, Time now, Effects& effects) override;
    [[nodiscard]] const Participant* participant() const override { return &participant_; }
    [[nodiscard]] bool is_honest() const override { return false; }

private:
    class VictimsView;

    void note_connection(const PeerConnected& event);
    [[nodiscard]] bool is_victim(PeerId peer) const {
        return outbound_.contains(peer) || inbound_.contains(peer);
    }
    [[nodiscard]] bool is_hidden(BlockIndex block) const;
    /// Remembers the last block that the victim announced.
    void note_victims_block(const Message& message);
    void send_addresses(PeerId peer, std::size_t count, Time now, Effects& effects);

    Participant participant_;
    const ImpostorPlan& plan_;
    Archive& archive_;
    Random random_;
    std::set<PeerId> outbound_;  ///< connections that the impostor made to the victim
    std::set<PeerId> inbound_;   ///< connections that the victim made to the impostor
    BlockIndex victims_block_ = genesis_index;  ///< the last block that the victim announced
};

}  // namespace bezant::sim
