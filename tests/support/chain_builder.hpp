// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <algorithm>
#include <array>
#include <deque>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "core/base/check.hpp"
#include "core/base/random.hpp"
#include "core/rules/block_rules.hpp"
#include "tests/support/block_builder.hpp"
#include "tests/support/coin_map.hpp"
#include "tests/support/keys.hpp"
#include "tests/support/payment_on_coins.hpp"

namespace bezant::test {

/// Builds a random tree of blocks with payments, and keeps the ledger after each block in the
/// simplest way: a map of coins for each block, and a walk from parent to parent. Blocks are
/// numbered in the order in which they are built; the genesis block has number 0.
class ChainBuilder {
public:
    struct Built {
        Block block;
        BlockHash hash;
        std::size_t parent = 0;  ///< the genesis block is its own parent
        Height height{};
        std::uint64_t work = 0;  ///< number of blocks, since all have the same target
        CoinMap coins;           ///< after the block, or after its parent if it is invalid
        BlockEffect effect;      ///< of a valid block
        std::optional<Rejection> violation;  ///< the rule that the block itself breaks
        std::optional<std::size_t> root;  ///< the first invalid block from genesis to here, if any
        bool bad_header = false;

        [[nodiscard]] bool is_valid() const { return !root; }
    };

    static constexpr std::uint32_t maturity = 3;

    /// `change` modifies the parameters of the network.
    explicit ChainBuilder(
        std::uint64_t seed, void (*change)(Parameters&) = [](Parameters&) {})
        : random_(seed), parameters_(make_parameters()) {
        change(parameters_);
        Built genesis;
        genesis.block = parameters_.genesis;
        genesis.hash = parameters_.genesis_hash;
        genesis.work = 1;
        genesis.coins.add_outputs(genesis.block.transactions.front(), Height{0}, false);
        genesis.effect.issued = genesis.coins.unspent_sum();
        built_.push_back(std::move(genesis));
    }

    [[nodiscard]] const Parameters& parameters() const { return parameters_; }
    [[nodiscard]] const Built& operator[](std::size_t number) const { return built_[number]; }
    [[nodiscard]] std::size_t size() const { return built_.size(); }
    [[nodiscard]] const std::vector<Transaction>& payments() const { return payments_; }
    [[nodiscard]] const Person& person(std::size_t number) const { return people()[number]; }
    Random& random() { return random_; }

    /// Adds a valid block with up to `payments_max` payments, some of which are in other branches
    /// too.
    std::size_t grow(std::size_t parent, std::size_t payments_max = 3) {
        CoinMap coins = built_[parent].coins;
        const Height height = next(built_[parent].height);
        std::vector<Transaction> payments;
        std::uint64_t fees = 0;
        for (std::uint64_t left = random_.below(payments_max + 1); left > 0; --left) {
            const auto payment = payment_on(coins, height);
            if (!payment) break;
            fees += apply_payment(coins, *payment, height).value;
            payments.push_back(*payment);
        }
        // Some miners claim less than they may. Sums are right modulo 2^64.
        const std::uint64_t most = subsidy_at(height, parameters_).value + fees;
        const std::uint64_t unclaimed = random_.chance(1, 4) ? random_.below(most + 1) : 0;
        return add(parent, make_block(position_on(parent), miner(), payments,
                                      Amount{fees - unclaimed}, parameters_));
    }

    /// Adds a block that breaks one of several rules.
    std::size_t grow_bad(std::size_t parent) {
        switch (random_.below(3)) {
            case 0:
                return grow_overclaiming(parent);
            case 1:
                return grow_forged(parent);
            default:
                return grow_too_early(parent);
        }
    }

    /// Adds a block whose coinbase claims one unit too much.
    std::size_t grow_overclaiming(std::size_t parent) {
        return add(parent, make_block(position_on(parent), miner(), {}, Amount{1}, parameters_));
    }

    /// Adds a block with a payment that has a wrong signature.
    std::size_t grow_forged(std::size_t parent) {
        auto payment = new_payment(built_[parent].coins, next(built_[parent].height));
        CHECK(payment, "there is a coin to spend");
        payment->inputs.front().signature.bytes[0] ^= 1U;
        return add(parent,
                   make_block(position_on(parent), miner(), {*payment}, Amount{0}, parameters_));
    }

    /// Adds a block whose time is not above the median of its ancestors.
    std::size_t grow_too_early(std::size_t parent) {
        const std::size_t number = grow_at(parent, context_of(parent).median_time_past);
        built_[number].bad_header = true;
        return number;
    }

    /// Adds a valid block without payments at the earliest time that the rules allow.
    std::size_t grow_earliest(std::size_t parent) {
        return grow_at(parent, context_of(parent).median_time_past + 1);
    }

    /// Adds random blocks until there are `count`. Each has one of the latest six as parent.
    void grow_tree(std::size_t count, std::uint64_t bad_in_hundred = 0) {
        while (built_.size() < count) {
            const std::size_t parent =
                built_.size() - 1 - random_.below(std::min<std::size_t>(built_.size(), 6));
            if (random_.chance(bad_in_hundred, 100)) {
                grow_bad(parent);
            } else {
                grow(parent);
            }
        }
    }

    /// Whether a block is the other one or an ancestor of it.
    [[nodiscard]] bool is_ancestor(std::size_t ancestor, std::size_t block) const {
        while (built_[block].height > built_[ancestor].height) block = built_[block].parent;
        return block == ancestor;
    }

    [[nodiscard]] ParentContext context_of(std::size_t parent) const {
        std::vector<std::uint32_t> times;
        for (std::size_t block = parent; times.size() < 11; block = built_[block].parent) {
            times.push_back(built_[block].block.header.time);
            if (block == 0) break;
        }
        std::ranges::sort(times);
        return {built_[parent].height, built_[parent].block.header.time, times[times.size() / 2]};
    }

    /// A payment that is valid in a block of this height on these coins: a new one, or one of
    /// another branch. Nothing if there is no coin to spend.
    std::optional<Transaction> payment_on(const CoinMap& coins, Height height) {
        if (!payments_.empty() && random_.chance(1, 3)) {
            const Transaction& again = random_.pick(payments_);
            if (check_on_coins(again, height, coins, parameters_, verifier_)) return again;
        }
        return new_payment(coins, height);
    }

    std::optional<Transaction> new_payment(const CoinMap& coins, Height height) {
        std::vector<Spend> spends = spendable(coins, height);
        if (spends.empty()) return std::nullopt;
        random_.shuffle(spends);
        spends.resize(std::min<std::size_t>(spends.size(), 1 + random_.below(2)));
        std::uint64_t sum = 0;
        for (const Spend& spend : spends) sum += spend.coin.amount.value;
        const std::uint64_t first = 1 + random_.below(sum);
        std::vector<Output> outputs{{Amount{first}, random_.pick(people()).owner}};
        const std::uint64_t second = random_.below(sum - first + 1);
        if (second > 0) outputs.push_back({Amount{second}, random_.pick(people()).owner});
        payments_.push_back(make_payment(
            spends, outputs, parameters_,
            Height{static_cast<std::uint32_t>(random_.below(height.value + std::uint64_t{1}))}));
        return payments_.back();
    }

    /// Applies a valid payment to the coins, and returns its fee.
    Amount apply_payment(CoinMap& coins, const Transaction& payment, Height height) {
        const auto effect = check_on_coins(payment, height, coins, parameters_, verifier_);
        CHECK(effect, "the payment is good");
        for (const Input& input : payment.inputs) coins.spend(input.previous);
        coins.add_outputs(payment, height, false);
        return *effect;
    }

    /// The output with this outpoint in any branch; an empty one if there is none.
    [[nodiscard]] Output output_of(const OutPoint& outpoint) const {
        for (const Built& built : built_) {
            const CoinLookup found = built.coins.find(outpoint);
            if (found.state != CoinState::unknown) return found.coin.output;
        }
        return {};
    }

    /// Signs a payment again with the keys that it names, as far as they belong to people here. A
    /// thief can do no more.
    void sign_again(Transaction& payment) const {
        std::vector<Output> coins;
        for (const Input& input : payment.inputs) coins.push_back(output_of(input.previous));
        const Hash256 message = signature_message(payment, coins, parameters_.genesis_hash);
        for (Input& input : payment.inputs) {
            const auto* signer = std::ranges::find(people(), input.public_key, &Person::public_key);
            if (signer != people().end()) input.signature = signer->key.sign(message.view());
        }
    }

    /// Signs a block's coinbase again with the key that it names, which must belong to one of the
    /// people here.
    void sign_coinbase_again(Block& block) const {
        const PublicKey& key = block.transactions.front().inputs.front().public_key;
        const auto* signer = std::ranges::find(people(), key, &Person::public_key);
        CHECK(signer != people().end(), "one of the people mined the block");
        sign_coinbase(block, *signer, parameters_);
    }

    /// The coin of an output of one of this builder's transactions, with its owner.
    [[nodiscard]] static Spend spend_of(const Transaction& transaction, std::uint32_t index) {
        return coin_of(transaction, index, owner_of(transaction.outputs.at(index)));
    }

private:
    std::size_t grow_at(std::size_t parent, std::uint32_t time) {
        BlockPosition position = position_on(parent);
        position.time = time;
        return add(parent, make_block(position, miner(), {}, Amount{0}, parameters_));
    }

    static const Person& owner_of(const Output& coin) {
        const auto* owner = std::ranges::find(people(), coin.owner, &Person::owner);
        CHECK(owner != people().end(), "coins belong to the people here");
        return *owner;
    }

    static const std::array<Person, 4>& people() {
        static const std::array<Person, 4> everybody{Person{"alice"}, Person{"bob"},
                                                     Person{"carol"}, Person{"dave"}};
        return everybody;
    }

    static Parameters make_parameters() {
        std::vector<Output> allocation;
        for (const Person& somebody : people()) {
            for (int i = 0; i < 3; ++i) allocation.push_back({bezants(10), somebody.owner});
        }
        Parameters parameters = *built_in_parameters("local", allocation);
        parameters.coinbase_maturity = maturity;
        return parameters;
    }

    const Person& miner() { return random_.pick(people()); }

    BlockPosition position_on(std::size_t parent) {
        const ParentContext context = context_of(parent);
        const auto time = random_.between(context.median_time_past + 1, context.time + 20);
        return {built_[parent].hash, next(built_[parent].height), static_cast<std::uint32_t>(time),
                next_target(context, parameters_)};
    }

    std::vector<Spend> spendable(const CoinMap& coins, Height height) const {
        std::vector<Spend> spends;
        for (const auto& [outpoint, found] : coins.all()) {
            if (found.state != CoinState::unspent) continue;
            if (found.coin.coinbase && height.value < found.coin.height.value + maturity) continue;
            spends.push_back({outpoint, found.coin.output, &owner_of(found.coin.output)});
        }
        return spends;
    }

    /// Changes the nonce if an equal block exists, since siblings may have the same contents.
    void make_unique(BlockHeader& header) const {
        const Uint256 target = *target_from_compact(header.target);
        while (std::ranges::find(built_, block_hash(header), &Built::hash) != built_.end()) {
            do {
                ++header.nonce;
            } while (!meets_target(block_hash(header), target));
        }
    }

    std::size_t add(std::size_t parent, Block block) {
        make_unique(block.header);
        Built child;
        child.hash = block_hash(block.header);
        child.parent = parent;
        child.height = next(built_[parent].height);
        child.work = built_[parent].work + 1;
        child.coins = built_[parent].coins;
        child.root = built_[parent].root;
        auto effect = check_block(block, context_of(parent), child.coins, parameters_, verifier_);
        if (effect) {
            child.coins.apply(*effect);
            child.effect = std::move(*effect);
        } else {
            child.violation = effect.error();
            if (!child.root) child.root = built_.size();
        }
        child.block = std::move(block);
        built_.push_back(std::move(child));
        return built_.size() - 1;
    }

    Random random_;
    Parameters parameters_;
    DirectVerifier verifier_;
    std::deque<Built> built_;
    std::vector<Transaction> payments_;
};

}  // namespace bezant::test
