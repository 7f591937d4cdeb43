// SPDX-License-Identifier: Apache-2.0
#include "sim/checkers/delivery_check.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace bezant::sim {

std::vector<BlockIndex> blocks_in(const Message& message, const Archive& archive) {
    if (const auto* whole = std::get_if<BlockMessage>(&message)) return {whole->block};
    if (const auto* compact = std::get_if<CompactBlock>(&message)) return {compact->block};
    const auto* signing = std::get_if<SigningMessage>(&message);
    if (signing == nullptr) return {};
    std::vector<BlockIndex> blocks;
    const auto add = [&](const SignedBlock& each) {
        blocks.push_back(archive.blocks().find(each.certificate.decision.block.hash).value());
    };
    if (const auto* answer = std::get_if<SignedBlocks>(&*signing->content))
        std::ranges::for_each(answer->blocks, add);
    const auto* votes = std::get_if<RoundVotes>(&*signing->content);
    if (votes != nullptr && votes->block) add(*votes->block);
    return blocks;
}

void DeliveryCheck::started(ParticipantId who, std::span<const BlockIndex> stored) {
    // A signer's record has one of the proposals after its stored blocks.
    const BlockTree& blocks = archive_.blocks();
    std::vector<BlockIndex> proposals;
    if (archive_.parameters().is_signed()) {
        for (BlockIndex child = blocks[stored.empty() ? genesis_index : stored.back()].first_child;
             child != no_block; child = blocks[child].next_sibling)
            if (has(who, child)) proposals.push_back(child);
    }
    known_[who] = {};
    for (const BlockIndex block : proposals) add_block(who, block);
    for (const BlockIndex block : stored) add_block(who, block);
}

void DeliveryCheck::arriving(ParticipantId who, const Message& message) {
    if (const auto* block = std::get_if<BlockMessage>(&message)) {
        add_block(who, block->block);
    } else if (const auto* payment = std::get_if<PaymentMessage>(&message)) {
        known_[who].transactions.insert(payment->payment.value);
    } else if (const auto* compact = std::get_if<CompactBlock>(&message)) {
        known_[who].compact_blocks.insert(compact->block.value);
        for (const Prefilled& each : compact->prefilled) add(who, each.transaction);
    } else if (const auto* missing = std::get_if<MissingTransactions>(&message)) {
        for (const Transaction& transaction : missing->transactions) add(who, transaction);
    } else if (std::holds_alternative<SigningMessage>(message)) {
        for (const BlockIndex each : blocks_in(message, archive_)) add_block(who, each);
    }
}

/// Adds a block with its transactions, since these return to the pool one by one if the participant
/// leaves the block.
void DeliveryCheck::add_block(ParticipantId who, BlockIndex block) {
    if (!known_[who].blocks.insert(block.value)) return;
    for (const TransactionIndex transaction : archive_.body(block))
        known_[who].transactions.insert(transaction.value);
}

void DeliveryCheck::add(ParticipantId who, const Transaction& transaction) {
    const FullTransactionId id = full_transaction_id(transaction);
    if (const auto index = archive_.transactions().find(id)) {
        known_[who].transactions.insert(index->value);
    } else {
        known_[who].unindexed_transactions.insert(id);
    }
}

bool DeliveryCheck::has(ParticipantId who, TransactionIndex transaction) const {
    const Known& known = known_[who];
    return known.transactions.contains(transaction.value) ||
           known.unindexed_transactions.contains(archive_.transactions()[transaction].full_id);
}

bool DeliveryCheck::has(ParticipantId who, BlockIndex block) const {
    const Known& known = known_[who];
    if (known.blocks.contains(block.value)) return true;
    return known.compact_blocks.contains(block.value) &&
           std::ranges::all_of(archive_.body(block),
                               [&](TransactionIndex transaction) { return has(who, transaction); });
}

CheckResult DeliveryCheck::check_use(ParticipantId who, const TipChange& change) const {
    for (const BlockIndex block : change.connected) {
        if (has(who, block)) continue;
        return CheckFailure{
            "bytes_come_first",
            fmt::format("block index {} is used but was never received", block.value)};
    }
    return std::nullopt;
}

CheckResult DeliveryCheck::check_use(ParticipantId who, TransactionIndex payment) const {
    if (has(who, payment)) return std::nullopt;
    return CheckFailure{
        "bytes_come_first",
        fmt::format("payment index {} is used but was never received", payment.value)};
}

}  // namespace bezant::sim
