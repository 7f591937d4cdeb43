// SPDX-License-Identifier: Apache-2.0
#include "web/recorded_facts.hpp"

#include <algorithm>

#include "core/base/hex.hpp"
#include "core/ledger/address.hpp"
#include "web/calculation.hpp"

namespace bezant::web {

namespace {

/// A key of RecordedFacts::arrivals_.
std::uint64_t arrival_key(bool is_block, std::uint32_t number, sim::ParticipantId who) {
    return (std::uint64_t{number} << 32U | who) << 1U | (is_block ? 1U : 0U);
}

}  // namespace

RecordedFacts::RecordedFacts(Recording& recording, const Archive& archive, Source source)
    : recording_(recording), archive_(archive), source_(std::move(source)) {
    describe(genesis_index);
}

bool RecordedFacts::add_transfer(const page::Journey& journey, bool is_block,
                                 std::uint32_t number) {
    const auto& [from, to, leaves, arrives] = journey;
    arrivals_.emplace(arrival_key(is_block, number, from.value), leaves);
    const auto [known, is_first] =
        arrivals_.emplace(arrival_key(is_block, number, to.value), arrives);
    if (!is_first && known->second <= arrives) return false;
    known->second = arrives;
    page::Transfer transfer{journey, page::SentPayment{{}, {number}}};
    if (is_block) transfer.second = page::SentBlock{{}, {number}};
    recording_.add_transfer(source_.elapsed(), transfer);
    return true;
}

std::uint32_t RecordedFacts::number_of(BlockIndex block) {
    const BlockTree& tree = archive_.blocks();
    std::vector<BlockIndex> unknown;
    for (BlockIndex next = block; !block_numbers_.contains(next.value); next = tree[next].parent)
        unknown.push_back(next);
    std::ranges::for_each(unknown.rbegin(), unknown.rend(),
                          [this](BlockIndex next) { describe(next); });
    return block_numbers_.at(block.value);
}

std::uint32_t RecordedFacts::number_of(TransactionIndex payment) {
    if (!payment_numbers_.contains(payment.value)) describe(payment);
    return payment_numbers_.at(payment.value);
}

void RecordedFacts::describe(BlockIndex block) {
    const BlockNode& node = archive_.blocks()[block];
    const bool is_genesis = block == genesis_index;
    page::Block shown{.hash = node.hash,
                      .height = node.height,
                      .bytes = archive_.is_loaded(block) ? archive_.body_bytes(block) : 0,
                      .nonce = node.header.nonce,
                      .target = target_text(node.header.target),
                      .merkle_root = to_hex_reversed(node.header.merkle_root.view())};
    if (archive_.has_body(block) && archive_.is_loaded(block)) {
        const auto body = archive_.body(block);
        const Transaction& coinbase = archive_.transactions()[body.front()].transaction;
        shown.created = coins_of(coinbase.outputs);
        for (const TransactionIndex payment : body.subspan(1)) {
            const std::uint32_t number = number_of(payment);
            shown.payments.emplace_back(number);
            shown.fees += fees_[number];
        }
        const auto who = source_.owner_of(public_key_hash(coinbase.inputs.front().public_key));
        if (!is_genesis && who && source_.was_mined(block)) shown.miner = *who;
    }
    if (!is_genesis) {
        shown.previous = block_numbers_.at(node.parent.value);
        shown.found = source_.elapsed();
    }
    block_numbers_.emplace(block.value, static_cast<std::uint32_t>(blocks_.size()));
    blocks_.push_back(block);
    recording_.add_block(shown);
}

void RecordedFacts::describe(TransactionIndex payment) {
    const TransactionFact& fact = archive_.transactions()[payment];
    std::vector<Output> inputs;
    std::uint64_t in = 0;
    for (const CoinIndex coin : fact.spends) {
        const Output* output = archive_.coins().output(coin);
        if (output == nullptr) continue;
        inputs.push_back(*output);
        in += output->amount.value;
    }
    std::uint64_t out = 0;
    for (const Output& output : fact.transaction.outputs) out += output.amount.value;
    const std::uint64_t fee = in > out ? in - out : 0;
    payment_numbers_.emplace(payment.value, static_cast<std::uint32_t>(fees_.size()));
    payments_.push_back(payment);
    fees_.push_back(fee);
    recording_.add_payment({to_hex_reversed(fact.id.view()), coins_of(inputs),
                            coins_of(fact.transaction.outputs), fee, fact.bytes});
}

std::vector<page::Coin> RecordedFacts::coins_of(const std::vector<Output>& outputs) const {
    std::vector<page::Coin> coins;
    for (const auto& [amount, owner] : outputs) {
        if (const auto who = source_.owner_of(owner)) {
            coins.push_back({*who, amount});
        } else {
            coins.push_back({address_of(owner, archive_.parameters().address_prefix), amount});
        }
    }
    return coins;
}

}  // namespace bezant::web
