// SPDX-License-Identifier: Apache-2.0
#include "core/chain/archived_block.hpp"

#include <vector>

#include "core/base/check.hpp"
#include "core/ledger/codec.hpp"

namespace bezant {

std::size_t ArchivedBlock::bytes() const {
    return header_bytes + encoded_size_of_size(body_.size()) + facts_.bodies.bytes_of(block_);
}

MerkleRoot ArchivedBlock::payments_root() const {
    std::vector<FullTransactionId> ids;
    ids.reserve(body_.size());
    for (std::size_t i = 1; i < body_.size(); ++i) ids.push_back(fact(i).full_id);
    return merkle_root(ids);
}

std::vector<std::optional<Amount>> ArchivedBlock::sound_fees() const {
    std::vector<std::optional<Amount>> fees;
    fees.reserve(body_.size());
    for (const TransactionIndex index : body_) fees.push_back(facts_.transactions[index].fee);
    return fees;
}

void ArchivedBlock::find_coins(std::size_t position, std::vector<CoinLookup>& coins) const {
    for (const CoinIndex coin : fact(position).spends) coins.push_back(find(coin));
}

CoinLookup ArchivedBlock::find(CoinIndex coin) const {
    const auto changed = changes_.find(coin);
    if (changed == changes_.end()) return parent_.at(coin);
    const Change change = changed->second;
    const Output* output = facts_.coins.output(coin);
    CHECK(output != nullptr, "a coin that was created or spent is described");
    return {.state = change == Change::spent ? CoinState::spent : CoinState::unspent,
            .coin = {.output = *output,
                     .height = facts_.blocks[block_].height,
                     .coinbase = change == Change::created_by_coinbase}};
}

void ArchivedBlock::connect(std::size_t position, std::span<const CoinLookup> /*coins*/) {
    const Change creation = position == 0 ? Change::created_by_coinbase : Change::created;
    for (const CoinIndex coin : fact(position).spends) changes_[coin] = Change::spent;
    for (const CoinIndex coin : fact(position).creates) changes_[coin] = creation;
}

}  // namespace bezant
