// SPDX-License-Identifier: Apache-2.0
#include <algorithm>
#include <ranges>

#include "class/phone/funds.hpp"
#include "class/phone/own_ledger.hpp"
#include "core/chain/local_chain.hpp"
#include "core/mempool/mempool.hpp"

namespace bezant::web {

namespace {

/// The page lists fewer, but tells when one of these is confirmed or undone.
constexpr std::size_t payments_shown = 100;
constexpr std::uint32_t heights_shown = 12;

using SeatsByOwner = std::map<PublicKeyHash, Seat>;

json::value seat_in_json(const SeatsByOwner& seats, const PublicKeyHash& owner) {
    const auto found = seats.find(owner);
    return found == seats.end() ? json::value() : json::value(found->second);
}

/// An own payment is described by its first output, which is not the change.
json::object own_payment_in_json(const OwnLedger& ledger, TransactionIndex payment,
                                 const SeatsByOwner& seats) {
    const TransactionFact& fact = ledger.archive().transactions()[payment];
    const PublicKey& payer = fact.transaction.inputs.front().public_key;
    const PublicKeyHash self = public_key_hash(ledger.key().public_key());
    const bool is_out = payer == ledger.key().public_key();
    const auto& outputs = fact.transaction.outputs;
    const auto to_other =
        std::ranges::find_if(outputs, [&](const Output& output) { return output.owner != self; });
    const Output& paid = to_other == outputs.end() ? outputs.front() : *to_other;
    std::uint64_t received = 0;
    for (const Output& output : outputs) received += output.owner == self ? output.amount.value : 0;
    return {{"id", to_hex(fact.full_id.view())},
            {"isOut", is_out},
            {"other", seat_in_json(seats, is_out ? paid.owner : public_key_hash(payer))},
            {"amount", is_out ? paid.amount.value : received},
            {"confirmations", ledger.confirmations(payment)},
            {"waits", ledger.face().participant().mempool().contains(payment)}};
}

/// The newest heights, each with its block of the best chain and then its stale ones.
json::array chain_in_json(const Archive& archive, const LocalChain& chain,
                          const SeatsByOwner& seats) {
    const BlockTree& tree = archive.blocks();
    std::vector<BlockIndex> shown;
    for (BlockIndex block{1}; block.value < tree.size(); ++block.value)
        if (tree.height_of(block).value + heights_shown > chain.height().value &&
            chain.is_connected(block))
            shown.push_back(block);
    std::ranges::stable_sort(shown, std::greater{}, [&](BlockIndex block) {
        return std::pair{tree.height_of(block), chain.is_on_best_chain(block)};
    });
    json::array blocks;
    for (const BlockIndex block : shown) {
        const Archive::Outline outline = archive.outline(block);
        blocks.push_back({{"height", tree.height_of(block).value},
                          {"hash", to_hex_reversed(tree[block].hash.view())},
                          {"miner", seat_in_json(seats, public_key_hash(outline.miner))},
                          {"payments", outline.transactions - 1},
                          {"isStale", !chain.is_on_best_chain(block)}});
    }
    return blocks;
}

/// The `Deeds` of page/src/class/protocol.ts.
json::object deeds_in_json(const OwnLedger& ledger) {
    const Archive& archive = ledger.archive();
    const LocalChain& chain = ledger.face().participant().chain();
    const PublicKey self = ledger.key().public_key();
    std::uint32_t mined = 0;
    json::array stale;
    for (BlockIndex block{1}; block.value < archive.blocks().size(); ++block.value) {
        if (!chain.is_connected(block) || archive.outline(block).miner != self) continue;
        if (chain.is_on_best_chain(block)) {
            ++mined;
        } else {
            stale.push_back({{"hash", to_hex_reversed(archive.blocks()[block].hash.view())},
                             {"height", archive.blocks().height_of(block).value}});
        }
    }
    const PublicKeyHash owner = public_key_hash(self);
    std::uint32_t paid = 0;
    std::uint32_t received = 0;
    for (const TransactionIndex payment : ledger.payments()) {
        if (ledger.confirmations(payment) == 0) continue;
        const Transaction& whole = archive.transactions()[payment].transaction;
        if (whole.inputs.front().public_key != self) {
            ++received;
        } else if (whole.outputs.front().owner != owner) {
            ++paid;
        }
    }
    return {{"mined", mined}, {"stale", std::move(stale)}, {"paid", paid}, {"received", received}};
}

}  // namespace

json::object OwnLedger::in_json(const SeatsByOwner& seats) const {
    const Participant& participant = public_.participant();
    json::array payments;
    for (std::size_t back = 1; back <= std::min(payments_shown, payments_.size()); ++back)
        payments.push_back(own_payment_in_json(*this, payments_[payments_.size() - back], seats));
    json::array refused;
    for (const Refused& each : refused_) {
        refused.push_back({{"from", each.from ? json::value(*each.from) : json::value()},
                           {"isBlock", each.is_block},
                           {"rule", each.rule},
                           {"detail", each.detail}});
    }
    const Balance balance = participant.balance();
    const Funds funds = funds_of(*this);
    const std::vector<Seat> neighbours = public_.neighbours();
    return {{"height", participant.chain().height().value},
            {"tip", to_hex_reversed(archive_.blocks()[public_.tip()].hash.view())},
            {"supply", archive_.sums(public_.tip()).supply.value},
            {"neighbours", json::array(neighbours.begin(), neighbours.end())},
            {"balance", balance.confirmed.value},
            {"immature", balance.immature.value},
            {"payable", funds.free.value},
            {"coming", funds.incoming.value},
            {"found", found_},
            {"deeds", deeds_in_json(*this)},
            {"waiting", participant.mempool().size()},
            {"payments", std::move(payments)},
            {"search", search_.in_json(archive_.parameters())},
            {"chain", chain_in_json(archive_, participant.chain(), seats)},
            {"signatures", archive_.signatures_verified()},
            {"refusals", refusals_},
            {"refused", std::move(refused)}};
}

}  // namespace bezant::web
