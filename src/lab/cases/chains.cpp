// SPDX-License-Identifier: Apache-2.0
// Trees of blocks in each order, reorganisations of each depth, and what they do to the mempool.
#include <algorithm>
#include <numeric>

#include "lab/cases/breach.hpp"
#include "lab/cases/cases.hpp"

namespace bezant::lab {

namespace {

using enum Person;
using Writer = std::function<void(Script&)>;
using Indexes = std::vector<std::size_t>;

/// Tries the median at each height of a chain whose times are out of order, and some of them equal.
void climb_along_the_median(Script& s) {
    Block tip = s.genesis();
    for (std::uint32_t i = 0; i < 24; ++i) {
        const std::uint32_t median = s.median_at(tip);
        s.give(s.block_at(tip, median));
        const std::uint32_t ahead = i % 6 == 4 ? 5'000 : 100 * i;
        tip = s.give(s.block_at(tip, i % 3 == 2 || i > 14 ? median + 1 : s.now() + ahead));
    }
}

/// A block comes a second too early and then again, on the tip or before its parent. It has no
/// child, because a node may take that for invalid and drop it.
Writer early_and_again(bool is_orphan) {
    return [is_orphan](Script& s) {
        const Block parent = s.block_at(s.genesis(), s.now() + 5);
        const Block early = s.block_at(parent, s.now() + s.parameters().future_seconds_max + 1);
        s.give(is_orphan ? early : parent);
        s.give(is_orphan ? parent : early);
        s.wait(1);
        s.give(early);
    };
}

/// A refused block's outputs do not exist, also not when its reward would be mature.
void spend_from_a_refused_block(Script& s) {
    const Payments payments = s.chained(s.coin(first), 2);
    const Block refused = s.give(s.invalid(s.genesis(), payments));
    const Block tip = s.grow(s.genesis(), 3);
    for (const Transaction& source : refused.transactions)
        s.give(s.block(tip, {s.payment({coin_of(source)}, first)}));
    s.give(s.block(tip, payments));
}

// By hash in both byte orders, by time and by size, one rival is before the first and one after it.
void keep_the_first_of_equals(Script& s) {
    const Block fork = s.grow(s.genesis(), 1);
    std::vector<Block> rivals;
    for (std::uint32_t rank = 0; rank < 3;) {
        const Block block =
            s.block(fork, s.chained(s.coin(first), rank), [&](Block& b) { b.header.time += rank; });
        const BlockHash hash = block_hash(block.header);
        if (hash.bytes[0] / 86U != rank || std::min(hash.bytes[30] / 24U, 2U) != rank) continue;
        rivals.push_back(block);
        ++rank;
    }
    for (const std::size_t i : {1U, 0U, 2U, 1U, 0U}) s.give(rivals[i]);
    s.give(fork);
    s.give(s.rival(s.genesis()));
}

/// Gives a tree in this order, and its first and last block twice. Genesis has the index 0, and
/// each block spends a coin of its parent.
Writer tree_in_order(const Indexes& parents, const Indexes& order) {
    return [=](Script& s) {
        std::vector blocks{s.genesis()};
        for (const std::size_t parent : parents) {
            const auto payee = static_cast<Person>(blocks.size() % 4);
            blocks.push_back(s.block(
                blocks[parent], {s.payment({coin_of(blocks[parent].transactions.back())}, payee)}));
        }
        s.give(blocks[order.front()]);
        for (const std::size_t each : order) s.give(blocks[each]);
        s.give(blocks[order.back()]);
    };
}

std::vector<Writer> small_trees_in_each_order() {
    std::vector<Writer> writers;
    for (const Indexes& parents : {Indexes{0, 1}, {0, 1, 2}, {0, 0, 2}, {0, 1, 1, 3}}) {
        Indexes order(parents.size());
        std::iota(order.begin(), order.end(), 1);
        while (std::ranges::next_permutation(order).found)
            writers.push_back(tree_in_order(parents, order));
    }
    return writers;
}

/// Three orphans wait for one parent while the tip moves on. Only later does one of them win.
Writer orphan_wins_later(std::size_t winner) {
    return [winner](Script& s) {
        const Block parent = s.rival(s.genesis());
        const std::array orphans{s.give(s.rival(parent)), s.give(s.rival(parent)),
                                 s.give(s.rival(parent))};
        s.wait(100'000);
        s.grow(s.genesis(), 3);
        s.give(parent);
        s.grow(orphans.at(winner), 2);
    };
}

/// The valid start of a branch wins, though the branch goes on with an invalid block.
void orphans_with_an_invalid_end(Script& s) {
    s.grow(s.genesis(), 1);
    const Block parent = s.rival(s.genesis());
    s.grow(s.give(s.invalid(s.give(s.rival(parent)))), 1);
    s.give(parent);
}

void long_chain_backwards(Script& s) {
    std::vector chain{s.block(s.genesis())};
    while (chain.size() < 40) chain.push_back(s.block(chain.back()));
    for (; !chain.empty(); chain.pop_back()) s.give(chain.back());
}

/// Gives blocks whose payments spend each other's outputs, within a block and across blocks.
Block grow_with_payments(Script& s, Block tip, std::size_t count, std::vector<OutPoint> coins,
                         Person maker) {
    for (std::size_t i = 0; i < count; ++i) {
        const Transaction parent = s.payment(coins, maker);
        const Transaction child = s.payment({coin_of(parent)}, second);
        coins = {coin_of(child), coin_of(parent, 1), coin_of(child, 1)};
        tip = s.give(s.block(
            tip, {parent, child},
            [&](Block& b) {
                b.transactions[0].outputs[0].amount.value -= bezants(1).value;
                b.transactions[0].outputs.push_back({bezants(1), s.owner(first)});
            },
            maker));
    }
    return tip;
}

/// A branch takes the lead after an invalid try, loses it, and takes it again. With a conflict,
/// both branches spend one coin; without, the payments of each return to the mempool in turn.
Writer there_and_back(std::size_t fork_height, std::size_t depth, bool has_conflict) {
    return [=](Script& s) {
        const Block fork = grow_with_payments(s, s.genesis(), fork_height, {s.coin(you)}, miner);
        Block left = grow_with_payments(s, fork, depth, {s.coin(first), s.coin(second)}, miner);
        Block right =
            grow_with_payments(s, fork, depth, {s.coin(has_conflict ? second : third)}, third);
        const Transaction of_left = s.payment({coin_of(left.transactions.back())}, third);
        s.give(s.invalid(right));
        right = s.grow(right, 1, third);
        s.give(left);
        s.give(s.rival(right, {of_left}));
        s.grow(s.give(s.block(left, {of_left})), 1);
        s.grow(right, 2, third);
    };
}

/// Two branches have the very same coinbase, which one of them has spent.
void same_reward_on_both_branches(Script& s) {
    const Block left = s.grow(s.genesis(), 1);
    const Payments payments{s.payment({coin_of(left.transactions[0])}, first)};
    s.give(s.block(s.grow(left, 2), payments));
    Block right = left;
    ++right.header.time;
    s.seal(right);
    s.give(s.rival(s.grow(s.give(right), 4, third), payments));
}

/// A reward is spent in a block and then in the mempool. The fork comes before it or after it.
Writer spent_reward_and_fork(std::size_t fork_height) {
    return [fork_height](Script& s) {
        std::vector chain{s.genesis()};
        while (chain.size() < 4) chain.push_back(s.grow(chain.back(), 1));
        const auto spend = [&](std::size_t height) {
            return s.payment({coin_of(chain[height].transactions[0])}, first,
                             [&](Transaction& t) { t.lock_height = s.height_after(chain.back()); });
        };
        chain.push_back(s.give(s.block(chain.back(), {spend(1)})));
        s.give(spend(2));
        s.grow(chain[fork_height], 5 - fork_height, third);
        s.mine(false);
    };
}

/// Where a payment is before the tip changes, and what the new chain does with it.
enum class Whereabouts : std::uint8_t { mempool, mempool_at_a_fork, block_left };
enum class Outcome : std::uint8_t { ignores, confirms, conflicts };

/// The payment is among others and has descendants. A conflict is in its input at that position.
Writer tip_changes(Whereabouts place, Outcome outcome, Position position) {
    return [=](Script& s) {
        const Transaction payment =
            s.payment(placed({s.coin(first)}, position, s.coin(second), s.coin(second, 1)), third);
        const Payments all = placed({payment}, position, s.payment({s.coin(third)}, first),
                                    s.payment({s.coin(third, 1)}, first));
        const Payments descendants = s.chained(coin_of(payment), 2);
        s.give(all);
        if (place != Whereabouts::mempool)
            s.give(s.block(s.genesis(), place == Whereabouts::block_left ? all : Payments{}));
        s.give(descendants);
        Payments confirmed;
        if (outcome == Outcome::confirms) confirmed = {payment};
        if (outcome == Outcome::conflicts) confirmed = {s.payment({s.coin(first)}, miner)};
        s.give(s.invalid(s.genesis(), confirmed));
        s.grow(s.give(s.rival(s.genesis(), confirmed)), 1, third);
        // These show whether the node knows which coins its mempool spends and makes now.
        s.give(payment);
        s.give(s.payment({s.coin(second)}, miner));
        s.give(s.payment({coin_of(payment, 1)}, miner));
        s.give(s.payment({coin_of(payment)}, miner));
        s.mine(false);
    };
}

/// A payment is refused for a conflict, and comes again when a block has removed its rival.
void loser_comes_again(Script& s) {
    const Transaction loser = s.payment({s.coin(first)}, second);
    s.give(s.payment({s.coin(first), s.coin(second)}, third));
    s.give(loser);
    s.give(s.block(s.genesis(), {s.payment({s.coin(second)}, first)}));
    s.give(loser);
}

/// A payment leaves the mempool for a conflict, and comes again when that block is undone.
void dropped_payment_comes_again(Script& s) {
    const Transaction payment = s.payment({s.coin(first)}, second);
    s.give(payment);
    s.give(s.block(s.genesis(), {s.payment({s.coin(first), s.coin(second)}, third)}));
    s.grow(s.give(s.rival(s.genesis(), {s.payment({s.coin(second)}, first)})), 1);
    s.give(payment);
}

Writer among_peers(std::size_t first_turn, Writer write) {
    return [first_turn, write = std::move(write)](Script& s) {
        s.connect_peers(first_turn);
        write(s);
    };
}

void add_reorganisations(Cases& cases, std::string_view rule, bool has_conflict) {
    for (const std::size_t depth : {1U, 2U, 3U}) {
        for (const std::size_t fork_height : {0U, 2U})
            cases.push_back({rule, there_and_back(fork_height, depth, has_conflict)});
    }
    cases.push_back({rule, there_and_back(1, 13, has_conflict)});
    cases.push_back({rule, same_reward_on_both_branches});
}

void add_forks(Cases& cases) {
    cases.push_back({"equal_heights", keep_the_first_of_equals});
    cases.push_back({"side_branch", [](Script& s) {
                         s.grow(s.genesis(), 1);
                         s.grow(s.genesis(), 2, third);
                     }});
    cases.push_back({"reorganisation", tree_in_order({0, 0, 2}, {1, 2, 3})});
    add_reorganisations(cases, "reorganisation", true);
    for (Writer& each : small_trees_in_each_order()) cases.push_back({"orphans", std::move(each)});
    for (const Writer& each :
         {orphan_wins_later(0), orphan_wins_later(1), orphan_wins_later(2),
          Writer{orphans_with_an_invalid_end}, Writer{long_chain_backwards}, early_and_again(true)})
        cases.push_back({"waiting_orphans", each});
}

void add_mempools(Cases& cases) {
    for (const Whereabouts place :
         {Whereabouts::mempool, Whereabouts::mempool_at_a_fork, Whereabouts::block_left}) {
        const std::string_view rule =
            place == Whereabouts::mempool ? "mempool_after_block" : "mempool_after_reorganisation";
        for (const Position position :
             {Position::alone, Position::first, Position::middle, Position::last}) {
            for (const Outcome outcome : {Outcome::confirms, Outcome::ignores, Outcome::conflicts})
                cases.push_back({rule, tip_changes(place, outcome, position)});
        }
    }
    cases.push_back({"mempool_after_block", loser_comes_again});
    add_reorganisations(cases, "mempool_after_reorganisation", false);
    for (const std::size_t height : {0U, 1U, 2U, 3U})
        cases.push_back({"mempool_after_reorganisation", spent_reward_and_fork(height)});
}

void add_gossip(Cases& cases) {
    const Writer payment_twice = [](Script& s) {
        s.give(Payments(2, s.payment({s.coin(first)}, second)));
    };
    for (std::size_t turn = 0; turn < 4; ++turn) {
        cases.push_back({"relay_payments", among_peers(turn, payment_twice)});
        cases.push_back(
            {"relay_blocks", among_peers(turn, tree_in_order({0, 0, 2, 1}, {1, 2, 3, 4}))});
        cases.push_back({"request_parents",
                         among_peers(turn, tree_in_order({0, 1, 2}, {2, 3, 3, 3, 3, 3, 1}))});
    }
    cases.push_back({"relay_payments", among_peers(0, loser_comes_again)});
    cases.push_back({"relay_payments", among_peers(0, dropped_payment_comes_again)});
    cases.push_back({"relay_blocks", among_peers(0, there_and_back(0, 1, false))});
    cases.push_back({"relay_blocks", among_peers(0, early_and_again(false))});
    cases.push_back({"request_parents", among_peers(0, orphan_wins_later(1))});
    for (Writer& each : small_trees_in_each_order())
        cases.push_back({"request_parents", among_peers(cases.size(), std::move(each))});
}

}  // namespace

void add_chains(Cases& cases, Stage stage) {
    if (stage == Stage::blocks) {
        cases.insert(cases.end(), {{"time_too_early", climb_along_the_median},
                                   {"time_too_late", early_and_again(false)},
                                   {"invalid_block_changes_nothing", spend_from_a_refused_block}});
    }
    if (stage == Stage::longest_chain) add_forks(cases);
    if (is_simulated(stage))
        cases.push_back({agreement_rule, among_peers(0, tree_in_order({0, 0, 2}, {1, 3, 2}))});
    if (stage != Stage::gossip) return;
    add_mempools(cases);
    add_gossip(cases);
}

}  // namespace bezant::lab
