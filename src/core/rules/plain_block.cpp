// SPDX-License-Identifier: Apache-2.0
// The view of a block of which nothing is known beforehand, on coins that are found by their names.
#include <boost/unordered/unordered_flat_map.hpp>
#include <utility>

#include "core/ledger/codec.hpp"
#include "core/ledger/reference.hpp"
#include "core/rules/block_rules.hpp"
#include "core/rules/sound_payment.hpp"

namespace bezant {

namespace {

class PlainBlock final : public BlockView {
public:
    /// All arguments must outlive the view.
    PlainBlock(const Block& block, Height height, const CoinView& parent, const BlockRules& rules)
        : block_(block), height_(height), parent_(parent), rules_(rules) {
        for (const Transaction& transaction : block.transactions) {
            full_ids_.push_back(full_transaction_id(transaction));
            ids_.push_back(transaction_id(transaction));
        }
    }

    [[nodiscard]] const BlockHeader& header() const override { return block_.header; }
    [[nodiscard]] std::size_t bytes() const override { return encoded_size(block_); }
    [[nodiscard]] std::size_t transaction_count() const override { return ids_.size(); }
    [[nodiscard]] const Transaction& transaction(std::size_t position) const override {
        return block_.transactions[position];
    }
    [[nodiscard]] MerkleRoot root() const override { return merkle_root(full_ids_); }
    [[nodiscard]] MerkleRoot payments_root() const override {
        return merkle_root(std::span{full_ids_}.subspan(1));
    }

    /// Verifies the signatures of all payments together.
    [[nodiscard]] std::vector<std::optional<Amount>> sound_fees() const override {
        PaymentBatch batch{rules_.parameters, rules_.supply_max};
        Earlier earlier;
        for (std::size_t i = 1; i < ids_.size(); ++i) {
            if (const auto spent = spent_by(transaction(i), earlier))
                batch.add(i, transaction(i), *spent);
            earlier.emplace(ids_[i], &transaction(i));
        }
        std::vector<std::optional<Amount>> fees(ids_.size());
        for (const auto& [position, fee] : batch.verify(rules_.signatures)) fees[position] = fee;
        return fees;
    }

    void find_coins(std::size_t position, std::vector<CoinLookup>& coins) const override {
        for (const Input& input : transaction(position).inputs)
            coins.push_back(find(input.previous));
    }

    [[nodiscard]] bool exists(std::size_t position, std::uint32_t output) const override {
        return find(coin_created_by(transaction(position), ids_[position], output)).state !=
               CoinState::unknown;
    }

    void connect(std::size_t position, std::span<const CoinLookup> coins) override {
        const Transaction& connected = transaction(position);
        for (std::size_t i = 0; i < coins.size(); ++i)
            note({connected.inputs[i].previous, coins[i].coin}, CoinState::spent);
        for (std::uint32_t i = 0; i < connected.outputs.size(); ++i) {
            note({coin_created_by(connected, ids_[position], i),
                  {output_stored_for(connected, i), height_, position == 0}},
                 CoinState::unspent);
        }
    }

    /// Returns the effect of the block, after it was found valid with this money.
    BlockEffect effect(const BlockMoney& money) && {
        return {.spent = std::move(spent_),
                .created = std::move(created_),
                .fees = money.fees,
                .issued = money.issued,
                .destroyed = money.destroyed};
    }

private:
    using Earlier = boost::unordered_flat_map<TransactionId, const Transaction*, DigestHasher>;

    [[nodiscard]] CoinLookup find(const OutPoint& coin) const {
        const auto touched = touched_.find(coin);
        return touched == touched_.end() ? parent_.find(coin) : touched->second;
    }

    /// Returns the outputs that the payment names, unless one of them is unknown.
    [[nodiscard]] std::optional<std::vector<Output>> spent_by(const Transaction& payment,
                                                              const Earlier& earlier) const {
        std::vector<Output> spent;
        for (const Input& input : payment.inputs) {
            const auto creator = earlier.find(input.previous.transaction);
            if (creator != earlier.end()) {
                const std::vector<Output>& outputs = creator->second->outputs;
                if (input.previous.index >= outputs.size()) return std::nullopt;
                spent.push_back(outputs[input.previous.index]);
                continue;
            }
            const CoinLookup found = parent_.find(input.previous);
            if (found.state != CoinState::unspent) return std::nullopt;
            spent.push_back(found.coin.output);
        }
        return spent;
    }

    void note(const SpentCoin& coin, CoinState state) {
        touched_.insert_or_assign(coin.outpoint, CoinLookup{state, coin.coin});
        (state == CoinState::spent ? spent_ : created_).push_back(coin);
    }

    const Block& block_;
    Height height_;
    const CoinView& parent_;
    const BlockRules& rules_;
    std::vector<FullTransactionId> full_ids_;
    std::vector<TransactionId> ids_;
    boost::unordered_flat_map<OutPoint, CoinLookup, OutPointHasher> touched_;
    std::vector<SpentCoin> spent_;
    std::vector<SpentCoin> created_;
};

}  // namespace

Result<BlockEffect, Rejection> check_block(const Block& block, const ParentContext& parent,
                                           const CoinView& coins, const Parameters& parameters,
                                           SignatureVerifier& signatures) {
    const BlockRules rules{parameters, maximum_supply(parameters), signatures};
    PlainBlock view{block, next(parent.height), coins, rules};
    auto money = check_block(view, parent, rules);
    if (!money) return unexpected{std::move(money).error()};
    return std::move(view).effect(*money);
}

}  // namespace bezant
