// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <array>
#include <vector>

#include "core/ledger/codec.hpp"
#include "core/rules/block_rules.hpp"
#include "core/rules/reason.hpp"
#include "tests/support/block_builder.hpp"
#include "tests/support/coin_map.hpp"
#include "tests/support/keys.hpp"

namespace bezant::test {

/// A valid block on a small ledger, which a test can change in one place.
///
/// Before the block come the twenty blocks of `history`. After them, Alice has 100 and Bob 50 from
/// genesis. Miner has two coinbase coins of 10, one mature in this block and one not. Alice has
/// spent a coin of 7. The block has height 21 and holds:
///   0  the coinbase, claiming subsidy and all fees
///   1  Alice pays 60 to Bob, gets 39.5 back as change, and pays a fee of 0.5
///   2  Bob pays 59.9 of these 60 to Carol, and a fee of 0.1
///   3  Miner and Bob together pay 30 to Carol and 30 to Alice
class Scene {
public:
    static constexpr Height height{21};
    static constexpr std::uint32_t maturity = 3;
    static constexpr std::uint32_t now = 1'800'000'000;

    static inline const Person alice{"alice"};
    static inline const Person bob{"bob"};
    static inline const Person carol{"carol"};
    static inline const Person miner{"miner"};

    Parameters parameters = network("local");
    ParentContext parent{Height{20}, now, now - 50};
    CoinMap coins;
    Spend alices_coin = before(0, 0, alice);
    Spend bobs_coin = before(0, 1, bob);
    Spend mature_coinbase = before(18, 0, miner);
    Spend immature_coinbase = before(19, 0, miner);
    Spend spent_coin = before(5, 0, alice);
    Block block;

    Scene() {
        coins.spend(spent_coin.outpoint);
        Transaction first =
            pay({alices_coin}, {{bezants(60), bob.owner}, {units("39.5"), alice.owner}});
        Transaction second = pay({coin_of(first, 0, bob)}, {{units("59.9"), carol.owner}});
        Transaction third = pay({mature_coinbase, bobs_coin},
                                {{bezants(30), carol.owner}, {bezants(30), alice.owner}});
        block = make_block(
            {block_hash(history().back().header), height, now, next_target(parent, parameters)},
            miner, {first, second, third}, units("0.6"), parameters);
    }

    static Parameters network(std::string_view name) {
        Parameters result = *built_in_parameters(
            name, std::array{Output{bezants(100), alice.owner}, Output{bezants(50), bob.owner}});
        result.coinbase_maturity = maturity;
        return result;
    }

    /// The valid blocks before the scene's, by height.
    static const std::vector<Block>& history() {
        static const std::vector<Block> blocks = make_history();
        return blocks;
    }

    static Amount units(std::string_view bezants_text) { return *amount_from_text(bezants_text); }

    Transaction& coinbase() { return block.transactions.front(); }
    Transaction& payment(std::size_t position) { return block.transactions.at(position); }

    [[nodiscard]] Transaction pay(std::vector<Spend> spends, std::vector<Output> outputs,
                                  Height lock_height = {}) const {
        return make_payment(spends, std::move(outputs), parameters, lock_height);
    }

    /// A well-formed payment that spends this many coins, none of which exists.
    [[nodiscard]] Transaction payment_of_inputs(std::size_t count) const {
        std::vector<Spend> spends(count, alices_coin);
        for (std::uint32_t i = 0; i < count; ++i) spends[i].outpoint.index = 1000 + i;
        return pay(std::move(spends), {{bezants(1), bob.owner}});
    }

    /// Replaces all payments, and claims no fees.
    void only(std::vector<Transaction> payments) {
        block.transactions.resize(1);
        coinbase().outputs = {{subsidy_at(height, parameters), miner.owner}};
        for (Transaction& transaction : payments)
            block.transactions.push_back(std::move(transaction));
    }

    /// Completes a changed block as a miner would, so that it breaks no other rule.
    void seal_again() { seal(block, miner, parameters); }
    void commit_and_mine() {
        commit(block);
        mine_again();
    }
    void mine_again() { mine(block.header); }

    [[nodiscard]] Result<BlockEffect, Rejection> check() const {
        DirectVerifier signatures;
        return check_block(block, parent, coins, parameters, signatures);
    }

private:
    /// Blocks are ten seconds apart. The coinbase of block 5 pays 7 to Alice, who spends them in
    /// block 10.
    static std::vector<Block> make_history() {
        const Parameters rules = network("local");
        std::vector<Block> blocks{rules.genesis};
        for (std::uint32_t at = 1; at < height.value; ++at) {
            std::vector<Transaction> payments;
            if (at == 10) {
                const std::array spends{coin_of(blocks[5].transactions.front(), 0, alice)};
                payments.push_back(make_payment(spends, {{bezants(7), carol.owner}}, rules));
            }
            const BlockPosition position{block_hash(blocks.back().header), Height{at},
                                         now - 10 * (height.value - 1 - at), rules.target_limit};
            blocks.push_back(make_block(position, miner, std::move(payments), {}, rules));
            if (at != 5) continue;
            blocks.back().transactions.front().outputs = {{bezants(7), alice.owner}};
            seal(blocks.back(), miner, rules);
        }
        return blocks;
    }

    /// Adds an output of the coinbase of an earlier block to the coins.
    Spend before(std::uint32_t created, std::uint32_t index, const Person& owner) {
        const Spend coin = coin_of(history()[created].transactions.front(), index, owner);
        coins.add(coin.outpoint, {coin.coin, Height{created}, created != 0});
        return coin;
    }
};

}  // namespace bezant::test
