// SPDX-License-Identifier: Apache-2.0
#include "core/participant/participant.hpp"

#include <utility>

#include "core/participant/blocks/block_announcer.hpp"
#include "core/participant/blocks/block_intake.hpp"
#include "core/participant/blocks/chain_follow.hpp"
#include "core/participant/event_handling.hpp"
#include "core/participant/forgetting.hpp"
#include "core/participant/participant_state.hpp"
#include "core/participant/peers/outbound.hpp"
#include "core/participant/turn.hpp"
#include "core/participant/visit_inline.hpp"

namespace bezant {

Participant::Participant(Archive& archive, SigningKey key, ParticipantOptions options,
                         Random random, std::span<const BlockIndex> stored,
                         std::optional<RememberedPeers> remembered)
    : Participant(archive, std::make_unique<SigningKey>(std::move(key)), options, random, stored,
                  std::move(remembered)) {}

Participant::Participant(Archive& archive, std::unique_ptr<const Signer> key,
                         ParticipantOptions options, Random random,
                         std::span<const BlockIndex> stored,
                         std::optional<RememberedPeers> remembered)
    : state_(std::make_unique<ParticipantState>(archive, std::move(key), options, random,
                                                std::move(remembered))) {
    for (const BlockIndex block : stored) take_stored_block(*state_, block);
    start_wallet(*state_, stored);
    if (state_->is_signed) state_->signed_chain->recall();
}

Participant::~Participant() = default;
Participant::Participant(Participant&&) noexcept = default;
Participant& Participant::operator=(Participant&&) noexcept = default;

void Participant::handle(const Event& event, Time now, Effects& effects) {
    Turn turn{*state_, now, effects};
    if (state_->is_signed) [[unlikely]] {
        state_->signed_chain->handle(turn, event);
    } else {
        visit_inline([&](const auto& kind) { on_event(turn, kind); }, event);
    }
    if (state_->peers_dropped) remove_dropped_peers(turn);
    if (state_->tip_held_back) broadcast_held_tip(turn);
}

Amount Participant::spendable(Amount enough) const {
    complete_wallet(*state_);
    return state_->wallet.spendable(enough, state_->chain, state_->archive);
}

void Participant::hold_waiting_facts(HeldFacts& held) const {
    bezant::hold_waiting_facts(*state_, held);
}

void Participant::forget_buried() { bezant::forget_buried(*state_); }
bool Participant::is_forgetting_due() const { return bezant::is_forgetting_due(*state_); }
void Participant::forget_unused() { bezant::forget_unused(*state_); }

Block Participant::next_block(Time now, const BlockPreferences& preferences) const {
    return bezant::next_block(*state_, now, preferences);
}

bool Participant::is_awaited(TransactionIndex payment, PeerId from) const {
    const Peer* const peer = state_->peers.find(from);
    return peer != nullptr && peer->payments_asked.contains(payment);
}

bool Participant::is_catching_up() const {
    const LocalChain& chain = state_->chain;
    const Height best = state_->archive.blocks().height_of(chain.best_header());
    return best.value > chain.height().value + blocks_behind_max &&
           state_->block_requests.is_asking();
}

bool Participant::lacks_blocks() const {
    if (state_->is_signed) return state_->signed_chain->lacks_blocks();
    const BlockTree& blocks = state_->archive.blocks();
    const BlockIndex best = chain().best_header();
    const auto has_more_work = [&](BlockIndex block) {
        return blocks[block].work > blocks[chain().tip()].work;
    };
    if (!has_peers()) return has_more_work(best);
    bool has_answer = false;
    for (const Peer& peer : state_->peers.greeted()) {
        if (has_more_work(peer.known_branches.last_shared(best, blocks))) return true;
        const bool is_first_answer_due = peer.known_branches.tips().empty() && peer.headers_asked &&
                                         peer.headers_asked->stage != RequestStage::given_up;
        if (peer.outbound && peer.height != Height{} && is_first_answer_due) return true;
        // A peer that began with the genesis block alone announces all later ones.
        has_answer =
            has_answer || peer.height == Height{} || (peer.headers_seen && !peer.headers_asked);
    }
    return !has_answer;
}

std::vector<Amount> Participant::fee_floors_of_peers() const {
    std::vector<Amount> floors;
    for (const Peer& peer : state_->peers.greeted()) floors.push_back(peer.their_floor);
    std::ranges::sort(floors);
    return floors;
}

std::optional<BlockIndex> Participant::disputed_block() const {
    const BlockTree& blocks = state_->archive.blocks();
    for (const BlockIndex aside : chain().blocks_set_aside()) {
        const auto wins = [&](BlockIndex tip) {
            return blocks[tip].work > blocks[chain().tip()].work && blocks.is_ancestor(aside, tip);
        };
        for (const Peer& peer : state_->peers.greeted())
            if (std::ranges::any_of(peer.known_branches.tips(), wins)) return aside;
    }
    return std::nullopt;
}

bool Participant::is_mining() const { return state_->miner.is_on(); }

bool Participant::has_peers() const { return !state_->peers.greeted().empty(); }

std::uint32_t Participant::version_of(PeerId peer) const {
    const Peer* const found = state_->peers.find(peer);
    return found != nullptr ? found->version : 0;
}

std::uint32_t Participant::score_of(PeerId peer) const {
    const Peer* const found = state_->peers.find(peer);
    return found != nullptr ? found->score : 0;
}

Time Participant::ledger_time(Time now) const { return state_->ledger_time(now); }

void Participant::resume(BlockIndex tip, std::vector<BlockIndex> set_aside) {
    if (!state_->is_signed) return state_->chain.resume(tip, std::move(set_aside));
    (void)state_->chain.move_to(tip);
    state_->signed_chain->recall();
}

const LocalChain& Participant::chain() const { return state_->chain; }
const SignedChain* Participant::signed_chain() const { return state_->signed_chain.get(); }

const Mempool& Participant::mempool() const { return state_->pool; }
const Wallet& Participant::wallet() const { return state_->wallet; }

Balance Participant::balance() const {
    complete_wallet(*state_);
    return state_->wallet.balance(state_->chain, state_->pool, state_->archive);
}

const AddressBook& Participant::addresses() const { return state_->addresses; }
std::vector<NetworkAddress> Participant::anchors() const { return anchors_of(*state_); }

Duration Participant::clock_difference() const { return state_->clock_difference; }
const PublicKey& Participant::public_key() const { return state_->wallet.public_key(); }

std::size_t Participant::memory_bytes() const {
    const ParticipantState& state = *state_;
    return sizeof(ParticipantState) + state.chain.memory_bytes() + state.stored.memory_bytes() +
           state.pool.memory_bytes() + state.wallet.memory_bytes() + state.miner.memory_bytes() +
           state.peers.memory_bytes() + state.block_requests.memory_bytes() +
           state.relay.memory_bytes() + state.payment_requests.memory_bytes() +
           state.orphans.memory_bytes() + state.refused.memory_bytes() +
           state.addresses.memory_bytes() + state.outbound.memory_bytes() +
           state.exchange.memory_bytes();
}

}  // namespace bezant
