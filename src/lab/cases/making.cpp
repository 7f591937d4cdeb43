// SPDX-License-Identifier: Apache-2.0
// Brings a node into each of a list of states, and there has it pay, mine, greet and serve.
#include <numeric>

#include "lab/cases/cases.hpp"

namespace bezant::lab {

namespace {

using enum Person;

/// The coins that the node can spend.
using Funds = std::vector<OutPoint>;

Funds with_first_coins(const Script& s, Funds others = {}) {
    others.insert(others.end(), {s.coin(you), s.coin(you, 1)});
    return others;
}

Funds at_the_start(Script& s) { return with_first_coins(s); }

Funds with_a_foreign_payment(Script& s) {
    s.give(s.payment({s.coin(first)}, second));
    return with_first_coins(s);
}

// With so many, no order but the right one works by chance, and no other order of fees.
Funds with_chained_payments(Script& s) {
    OutPoint coin = s.coin(first);
    for (std::uint64_t i = 0; i < 12; ++i) {
        const Transaction payment = s.payment({coin}, second, [&](Transaction& t) {
            t.outputs = {{Amount{s.output(coin).amount.value - i % 4 * 100'000}, s.owner(second)}};
        });
        s.give(payment);
        coin = coin_of(payment);
    }
    return with_first_coins(s);
}

Funds with_equal_coins_in_the_mempool(Script& s) {
    const Transaction gift = s.split(s.coin(first), {you, second, you, you});
    s.give(gift);
    s.give(s.split(coin_of(gift, 2), {second}));
    s.give(s.split(s.coin(you), {second}));
    return {coin_of(gift), coin_of(gift, 3), s.coin(you, 1)};
}

Funds with_nothing_left(Script& s) {
    s.give(s.payment({s.coin(first), s.coin(you), s.coin(you, 1)}, second));
    return {};
}

Funds with_confirmed_payments(Script& s) {
    const Transaction gift = s.split(s.coin(first), {second, you});
    s.give(s.block(s.genesis(), {gift, s.split(s.coin(you), {second})}));
    s.give(s.payment({coin_of(gift)}, third));
    return {coin_of(gift, 1), s.coin(you, 1)};
}

Funds with_one_mature_reward(Script& s) {
    const Block oldest = s.grow(s.genesis(), 1, you);
    s.grow(oldest, s.parameters().coinbase_maturity - 1, you);
    return with_first_coins(s, {coin_of(oldest.transactions[0])});
}

Payments to_and_from_you(Script& s) {
    return {s.split(s.coin(first), {you}), s.split(s.coin(you), {second})};
}

Funds after_an_invalid_block(Script& s) {
    s.give(s.invalid(s.grow(s.genesis(), 1), to_and_from_you(s)));
    return with_first_coins(s);
}

Funds after_blocks_beside_the_tip(Script& s) {
    const Block tip = s.grow(s.genesis(), 2);
    const auto ahead = [](Block& b) { b.header.time += 3'000; };
    s.give(s.rival(s.give(s.block(s.genesis(), to_and_from_you(s), ahead))));
    s.give(s.rival(s.genesis()));
    s.give(s.invalid(s.genesis()));
    s.give(s.block(s.block(tip)));
    return with_first_coins(s);
}

Funds after_losing_rewards(Script& s) {
    s.grow(s.give(s.block(s.genesis(), {}, [](Block& b) { b.header.time += 3'000; }, you)), 2, you);
    const Payments payments = to_and_from_you(s);
    s.grow(s.give(s.rival(s.genesis(), payments)), 3);
    return {coin_of(payments[0]), s.coin(you, 1)};
}

Funds after_orphans(Script& s) {
    const Payments payments = to_and_from_you(s);
    const Block parent = s.block(s.genesis());
    s.give(s.block(parent, payments));
    s.give(parent);
    return {coin_of(payments[0]), s.coin(you, 1)};
}

Funds after_a_part_is_confirmed(Script& s) {
    const Payments payments = to_and_from_you(s);
    s.give(payments);
    s.give(s.payment({s.coin(you, 1), s.coin(third)}, second));
    s.give(s.block(s.genesis(), {payments[0], s.payment({s.coin(third)}, first)}));
    return {coin_of(payments[0]), s.coin(you, 1)};
}

Funds after_payments_return(Script& s) {
    Payments payments = to_and_from_you(s);
    payments.push_back(s.payment({s.coin(you, 1), s.coin(third)}, second));
    s.give(s.block(s.genesis(), payments));
    const Transaction child = s.split(coin_of(payments[1]), {you});
    s.give(child);
    s.grow(s.give(s.rival(s.genesis(), {s.payment({s.coin(third)}, first)})), 1);
    return {coin_of(payments[0]), coin_of(child), s.coin(you, 1)};
}

struct State {
    Stage stage;  ///< the first that can reach it
    Funds (*reach)(Script&);
    std::string_view paying_rule;
    std::string_view mining_rule;
};

constexpr auto states = std::to_array<State>({
    {Stage::payments, at_the_start, "pay_exactly", "mine"},
    {Stage::payments, with_a_foreign_payment, "pay_exactly", "mine_payments"},
    {Stage::payments, with_chained_payments, "unconfirmed_coins", "mine_in_order"},
    {Stage::payments, with_equal_coins_in_the_mempool, "pay_from_mempool", "mine_in_order"},
    {Stage::payments, with_nothing_left, "pay_from_mempool", "mine_payments"},
    {Stage::mining, with_confirmed_payments, "pay_after_blocks", "mine_payments"},
    {Stage::mining, with_one_mature_reward, "pay_after_blocks", "mine"},
    {Stage::mining, after_an_invalid_block, "pay_after_blocks", "mine"},
    {Stage::longest_chain, after_blocks_beside_the_tip, "pay", "mine"},
    {Stage::longest_chain, after_losing_rewards, "pay", "mine"},
    {Stage::longest_chain, after_orphans, "pay", "mine"},
    {Stage::gossip, after_a_part_is_confirmed, "pay", "mine"},
    {Stage::gossip, after_payments_return, "pay", "mine"},
});

constexpr std::uint64_t order_fee = 300'000;

void order(Script& s, Person payee, std::uint64_t amount, std::uint64_t fee,
           bool is_handed_back = false) {
    s.add(Pay{s.owner(payee), Amount{amount}, Amount{fee}}, is_handed_back);
}

/// Orders what each coin and all coins can just pay, and a unit more and less.
void order_at_the_limits(Script& s, const Funds& funds) {
    order(s, first, 1, 0);
    if (funds.empty()) return;
    std::vector<std::uint64_t> sums;
    for (const OutPoint& coin : funds) sums.push_back(s.output(coin).amount.value);
    sums.push_back(std::reduce(sums.begin(), sums.end()));
    for (const std::uint64_t sum : sums) {
        for (const std::uint64_t cost : {sum - 1, sum, sum + 1})
            order(s, second, cost - order_fee, order_fee);
    }
    order(s, you, sums.front() / 2, order_fee, true);
    order(s, third, sums.back() - order_fee, 0, true);
}

void mine_after_times(Script& s, const std::vector<std::uint32_t>& seconds_ahead) {
    Block tip = s.genesis();
    for (const std::uint32_t ahead : seconds_ahead) tip = s.give(s.block_at(tip, s.now() + ahead));
    s.add(Mine{}, true);
}

void add_times_and_nonces(Cases& cases) {
    const std::vector<std::vector<std::uint32_t>> times{
        {3'000, 4'000}, {0}, {10, 20, 30, 40, 50, 60, 70, 200, 80, 90, 100, 110, 120}};
    for (const auto& each : times)
        cases.push_back({"mine_time", [each](Script& s) { mine_after_times(s, each); }});
    cases.push_back({"mine_time", [](Script& s) {
                         s.give(s.block_at(s.grow(s.genesis(), 1), s.now() + 3'000));
                         s.wait(1);
                         s.add(Mine{});
                         s.mine(true);
                     }});
    // The nonce 0 wins in every other block, so a node meets it but for one seed in a billion.
    cases.push_back({"first_nonce", [](Script& s) {
                         s.set_hashes_per_block(2);
                         for (int i = 0; i < 30; ++i) s.mine(true);
                     }});
}

void add_answers_to_peers(Cases& cases, const State& state) {
    cases.push_back({"connected", [state](Script& s) {
                         state.reach(s);
                         s.connect_peers();
                         s.connect_peers();
                     }});
    cases.push_back({"get_block", [state](Script& s) {
                         state.reach(s);
                         s.connect_peers();
                         s.request_all_blocks();
                         s.request_all_blocks();
                     }});
    cases.push_back({"relay_own", [state](Script& s) {
                         state.reach(s);
                         s.connect_peers();
                         order(s, first, order_fee, order_fee, true);
                         s.mine(true);
                         s.mine(true);
                     }});
}

}  // namespace

void add_making(Cases& cases, Stage stage) {
    if (stage == Stage::payments)
        cases.push_back(
            {"pay", [](Script& s) { order(s, first, bezants(1).value, order_fee, true); }});
    for (const State& state : states) {
        if (stage == std::max(state.stage, Stage::mining)) {
            // Only the last block wins, and the others must leave no trace.
            cases.push_back({state.mining_rule, [state](Script& s) {
                                 s.mine(false);
                                 state.reach(s);
                                 s.mine(false);
                                 s.mine(true);
                             }});
        }
        if (stage == state.stage)
            cases.push_back({state.paying_rule,
                             [state](Script& s) { order_at_the_limits(s, state.reach(s)); }});
        if (stage == Stage::gossip) add_answers_to_peers(cases, state);
    }
    if (stage == Stage::mining) add_times_and_nonces(cases);
}

}  // namespace bezant::lab
