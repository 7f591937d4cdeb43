// SPDX-License-Identifier: Apache-2.0
// The blocks that the room gives to a phone, because no neighbour may have them. The phone checks
// them like any others.
#include "class/room/room.hpp"
#include "class/room/wiring.hpp"
#include "core/ledger/codec.hpp"
#include "sim/attacks/support/branch.hpp"

namespace bezant::web {

namespace {

/// Of equal ones, the first.
BlockIndex with_more_work(const BlockTree& blocks, BlockIndex one, BlockIndex other) {
    return blocks[other].work > blocks[one].work ? other : one;
}

}  // namespace

/// The room stands in for those who are away, but carries no block across a cut.
void Room::find_inherited_tips() {
    CHECK(chronicle_, "the class has started");
    const BlockTree& blocks = chronicle_->archive().blocks();
    const sim::Graph whole = network(true);
    std::vector<bool> is_done(presences_.size());
    for (Seat first = 0; first < presences_.size(); ++first) {
        if (is_done[first]) continue;
        std::vector<Seat> group = nearest_to(first, whole);
        group.push_back(first);
        BlockIndex best = genesis_index;
        for (const Seat seat : group)
            if (!presences_[seat].connection)
                best = with_more_work(blocks, best, chronicle_->tip_of(seat));
        for (const Seat seat : group) {
            presences_[seat].inherited = best;
            is_done[seat] = true;
        }
    }
}

/// A phone gets the chain that it had, or a better one of a student who is away.
void Room::supply(Seat seat) {
    CHECK(chronicle_, "the class has started");
    Presence& presence = presences_[seat];
    if (!presence.own_tip) return;
    const BlockIndex has = *presence.own_tip;
    const BlockTree& blocks = chronicle_->archive().blocks();
    const BlockIndex due = with_more_work(blocks, chronicle_->tip_of(seat), presence.inherited);
    if (blocks[due].work > blocks[has].work) {
        const BlockIndex shared = with_more_work(blocks, blocks.fork_point(has, due),
                                                 blocks.fork_point(presence.given, due));
        presence.given = give(seat, shared, due, false);
    }
    if (is_member(seat)) supply_member(seat);
}

void Room::supply_member(Seat seat) {
    Presence& presence = presences_[seat];
    CHECK(chronicle_ && team_ && presence.own_tip, "a member has reported its tip");
    if (!presence.given_secret) {
        if (!presence.supplies.spend(clock_, team_->plan_bytes)) return;
        const BlockTree& blocks = chronicle_->archive().blocks();
        presence.given_secret = blocks.fork_point(*presence.own_tip, team_->tip);
        team_->plan["from"] = to_hex(blocks[*presence.given_secret].hash.view());
        tell(seat, team_->plan);
    }
    presence.given_secret = give(seat, *presence.given_secret, team_->tip, true);
}

/// Sends the branch that leads to `to`, as far as the seat's budget goes. Returns its last block.
BlockIndex Room::give(Seat seat, BlockIndex from, BlockIndex to, bool is_secret) {
    CHECK(chronicle_, "the class has started");
    const Archive& archive = chronicle_->archive();
    for (const BlockIndex block : sim::branch_to(to, from, archive.blocks())) {
        const auto bytes = static_cast<std::int64_t>(header_bytes + archive.body_bytes(block));
        if (!presences_[seat].supplies.spend(clock_, bytes)) break;
        tell(seat, {{"kind", "block"},
                    {"hex", to_hex(encoded(archive.assemble(block)))},
                    {"isSecret", is_secret}});
        from = block;
    }
    return from;
}

}  // namespace bezant::web
