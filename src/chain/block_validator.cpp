// SPDX-License-Identifier: Apache-2.0
#include "chain/block_validator.hpp"

#include <span>
#include <utility>
#include <vector>

#include "chain/spendable_coins.hpp"
#include "ledger/codec.hpp"
#include "rules/transaction_format.hpp"

namespace bezant {

Result<BlockEffect, Rejection> BlockValidator::check(BlockIndex block) {
    if (auto money = money_if_valid(block)) return *std::move(money);
    const BlockIndex parent = facts_.blocks[block].parent;
    const CoinsAtTip coins = facts_.coins_at(parent);
    return check_block(facts_.assemble(block), headers_.context_of(parent),
                       CoinTableView{facts_.coins, coins}, parameters_, signatures_);
}

/// The block's fees, and the money that it issues and destroys. Nothing if it breaks a rule, or the
/// fee of one of its payments is not set.
std::optional<BlockEffect> BlockValidator::money_if_valid(BlockIndex block) {
    if (!has_valid_frame(block)) return std::nullopt;
    const std::span<const TransactionIndex> all = facts_.bodies[block];
    const BlockNode& node = facts_.blocks[block];
    const auto fees = fees_if_spendable(all.subspan(1), facts_.transactions,
                                        facts_.coins_at(node.parent), node.height, parameters_);
    if (!fees) return std::nullopt;
    BlockEffect effect{.spent = {}, .created = {}, .fees = *fees, .issued = {}, .destroyed = {}};
    const Amount subsidy = subsidy_at(node.height, parameters_);
    if (!check_claim(facts_.transactions[all.front()].transaction, subsidy, effect))
        return std::nullopt;
    return effect;
}

/// Checks the rules of the header, of the size and of the coinbase, except for the coinbase's
/// claim. The merkle root was checked when the body was added.
bool BlockValidator::has_valid_frame(BlockIndex block) {
    const std::span<const TransactionIndex> all = facts_.bodies[block];
    if (all.empty() || headers_.fault(block) != nullptr) return false;
    std::vector<FullTransactionId> payments;
    payments.reserve(all.size() - 1);
    for (const TransactionIndex index : all.subspan(1)) {
        if (!facts_.transactions[index].fee) return false;
        payments.push_back(facts_.transactions[index].full_id);
    }
    const std::size_t size =
        header_bytes + encoded_size_of_size(all.size()) + facts_.bodies.bytes_of(block);
    const Transaction& coinbase = facts_.transactions[all.front()].transaction;
    const BlockNode& node = facts_.blocks[block];
    return size <= parameters_.block_bytes_max && coinbase.is_coinbase() &&
           check_coinbase(coinbase, node.header.previous, node.height, merkle_root(payments),
                          parameters_, signatures_) &&
           check_coinbase_format(coinbase, parameters_, supply_max_);
}

}  // namespace bezant
