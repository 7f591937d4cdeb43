// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <functional>
#include <map>
#include <set>
#include <span>
#include <vector>

#include "class/items.hpp"
#include "core/chain/archive.hpp"
#include "core/participant/participant.hpp"

namespace bezant::web {

/// Drives one participant whose peers are at the other ends of cables. A phone has a public face,
/// and a secret one while it mines with a team.
class Face final : private Effects {
public:
    /// Both functions may be empty. They must not call the face's functions that change it.
    struct Listener {
        std::function<void(const Notice&)> noticed{};
        std::function<void(BlockIndex)> stored{};
    };
    /// The bytes that the face is handling.
    struct Arrival {
        CableId cable = 0;
        Seat from = 0;
        ByteView bytes{};
    };

    /// The archive and the outbox must outlive the face. `known` are valid blocks, parents first.
    Face(Archive& archive, const SigningKey& key, Random random, std::span<const BlockIndex> known,
         Outbox& outbox, Listener listener);

    [[nodiscard]] const Participant& participant() const { return participant_; }
    [[nodiscard]] BlockIndex tip() const { return participant_.chain().tip(); }
    [[nodiscard]] std::vector<Seat> neighbours() const;
    /// Null unless a listener is called because of a message.
    [[nodiscard]] const Arrival* arrival() const { return arrival_; }

    /// Sets the clock, and fires the timers that are due.
    void advance(Time now);
    void handle(const Event& event);

    void plug(CableId cable, Seat other, bool is_outbound);
    void unplug(CableId cable);
    void unplug_all();
    void receive(CableId cable, ByteView bytes);

private:
    struct Cable {
        CableId id = 0;
        Seat other = 0;
    };

    [[nodiscard]] std::map<PeerId, Cable>::iterator find_cable(CableId cable);
    void send_bytes(CableId cable, ByteView bytes);

    void send(PeerId peer, Message message) override;
    void disconnect(PeerId peer, Misconduct why) override;
    void set_timer(Timer timer, Time at) override { timers_.emplace(at, timer); }
    void store(BlockIndex block) override;
    void notice(const Notice& notice) override;
    // The phone searches nonces itself, and the teacher's program chooses its peers.
    void mine(const MiningJob& /*job*/) override {}
    void stop_mining() override {}
    void charge(Verification /*work*/) override {}
    void dial(const NetworkAddress& /*address*/) override {}

    Archive& archive_;
    Outbox& outbox_;
    Listener listener_;
    Participant participant_;
    Time now_;
    std::multimap<Time, Timer> timers_;
    std::map<PeerId, Cable> cables_;
    PeerId next_peer_;
    /// Bytes that each neighbour may be sent. They outlast its cable, which it can have renewed.
    std::map<Seat, Budget> served_;
    std::set<CableId> overrun_;  ///< to be dropped when the participant's turn is over
    const Arrival* arrival_ = nullptr;
};

}  // namespace bezant::web
