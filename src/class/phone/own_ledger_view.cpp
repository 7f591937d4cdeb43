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

std::optional<Seat> seat_of(const SeatsByOwner& seats, const PublicKeyHash& owner) {
    const auto found = seats.find(owner);
    return found == seats.end() ? std::nullopt : std::optional{found->second};
}

/// An own payment is described by its first output, which is not the change.
page::OwnPayment own_payment(const OwnLedger& ledger, TransactionIndex payment,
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
    return {.id = to_hex(fact.full_id.view()),
            .is_out = is_out,
            .other = seat_of(seats, is_out ? paid.owner : public_key_hash(payer)),
            .amount = is_out ? paid.amount.value : received,
            .confirmations = ledger.confirmations(payment),
            .waits = ledger.face().participant().mempool().contains(payment)};
}

/// The newest heights, each with its block of the best chain and then its stale ones.
std::vector<page::ListedBlock> newest_blocks(const Archive& archive, const LocalChain& chain,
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
    std::vector<page::ListedBlock> blocks;
    for (const BlockIndex block : shown) {
        const Archive::Outline outline = archive.outline(block);
        blocks.push_back({{tree[block].hash, tree.height_of(block)},
                          seat_of(seats, public_key_hash(outline.miner)),
                          outline.transactions - 1,
                          !chain.is_on_best_chain(block)});
    }
    return blocks;
}

page::Deeds deeds_of(const OwnLedger& ledger) {
    const Archive& archive = ledger.archive();
    const LocalChain& chain = ledger.face().participant().chain();
    const PublicKey self = ledger.key().public_key();
    page::Deeds deeds;
    for (BlockIndex block{1}; block.value < archive.blocks().size(); ++block.value) {
        if (!chain.is_connected(block) || archive.outline(block).miner != self) continue;
        if (chain.is_on_best_chain(block)) {
            ++deeds.mined;
        } else {
            deeds.stale.push_back(
                {archive.blocks()[block].hash, archive.blocks().height_of(block)});
        }
    }
    const PublicKeyHash owner = public_key_hash(self);
    for (const TransactionIndex payment : ledger.payments()) {
        if (ledger.confirmations(payment) == 0) continue;
        const Transaction& whole = archive.transactions()[payment].transaction;
        if (whole.inputs.front().public_key != self) {
            ++deeds.received;
        } else if (whole.outputs.front().owner != owner) {
            ++deeds.paid;
        }
    }
    return deeds;
}

}  // namespace

page::Ledger OwnLedger::view(const SeatsByOwner& seats) const {
    const Participant& participant = public_.participant();
    std::vector<page::OwnPayment> payments;
    for (std::size_t back = 1; back <= std::min(payments_shown, payments_.size()); ++back)
        payments.push_back(own_payment(*this, payments_[payments_.size() - back], seats));
    const Balance balance = participant.balance();
    const Funds funds = funds_of(*this);
    return {.height = participant.chain().height(),
            .tip = archive_.blocks()[public_.tip()].hash,
            .supply = archive_.sums(public_.tip()).supply,
            .neighbours = public_.neighbours(),
            .balance = balance.confirmed,
            .immature = balance.immature,
            .payable = funds.free,
            .coming = funds.incoming,
            .found = found_,
            .deeds = deeds_of(*this),
            .waiting = participant.mempool().size(),
            .payments = std::move(payments),
            .search = search_.view(archive_.parameters()),
            .chain = newest_blocks(archive_, participant.chain(), seats),
            .signatures = archive_.signatures_verified(),
            .refusals = refusals_,
            .refused = {refused_.begin(), refused_.end()}};
}

}  // namespace bezant::web
