// SPDX-License-Identifier: Apache-2.0
// Stages 5 and 6: the longest chain, and then the mempool and gossip.
#include <algorithm>

#include "lab/cases/cases.hpp"

namespace bezant::lab {

namespace {

using enum Person;

/// Returns a block that takes one unit too much.
Block greedy_block(Script& s, const Block& parent) {
    return s.block(
        parent, {}, [](Block& b) { ++b.transactions[0].outputs[0].amount.value; }, third);
}

Block rival_block(Script& s, const Block& parent, const std::vector<Transaction>& payments = {}) {
    return s.block(parent, payments, {}, third);
}

// So many rivals that no choice by hash passes by chance.
void keep_the_first_of_equals(Script& s) {
    const Block fork = s.grow(s.genesis(), 1);
    std::vector<Block> rivals;
    for (int i = 0; i < 3; ++i) rivals.push_back(rival_block(s, fork));
    std::ranges::sort(rivals, {}, [](const Block& b) { return block_hash(b.header); });
    for (const std::size_t i : {1U, 0U, 2U, 1U}) s.give(rivals[i]);
    s.give(fork);
    s.give(rival_block(s, s.genesis()));
}

void undo_a_payment(Script& s) {
    s.give(s.block(s.genesis(), {s.payment({s.coin(first)}, second)}));
    const Block rival = s.give(rival_block(s, s.genesis()));
    const Block tip = s.give(rival_block(s, rival));
    s.give(rival_block(s, tip, {s.payment({s.coin(first)}, third)}),
           "A reorganisation gives back the coins that the blocks left behind had spent.");
}

void spend_on_both_branches(Script& s) {
    const Transaction payment = s.payment({s.coin(first)}, second);
    const Block left = s.give(s.block(s.genesis(), {payment}));
    const Block right = s.give(rival_block(s, s.genesis(), {s.payment({s.coin(first)}, third)}));
    const Block tip = s.give(rival_block(s, right),
                             "Each branch has its own coins. A coin that is spent on your chain "
                             "may be spent otherwise on another.");
    s.give(rival_block(s, tip, {s.payment({coin_of(payment)}, third)}),
           "The coins that another branch has made do not exist on this one.");
    s.give(s.block(s.give(s.block(left, {s.payment({coin_of(payment)}, first)}))),
           "A branch that you have left may become the longest again. Keep its blocks.");
}

void spend_across_branches(Script& s) {
    const Transaction payment = s.payment({s.coin(first)}, second);
    s.give(s.block(s.genesis(), {payment}));
    const Block rival = s.give(rival_block(s, s.genesis()));
    s.give(rival_block(s, rival, {s.payment({coin_of(payment)}, third)}),
           "A block is checked with the coins after its own parent, not after your tip.");
}

void take_times_of_own_branch(Script& s) {
    s.give(s.block(s.genesis(), {}, [&](Block& b) { b.header.time += 3'000; }));
    s.give(rival_block(s, s.give(rival_block(s, s.genesis()))),
           "A block's time is compared with those of its own chain, not of yours.");
}

void build_on_an_invalid_block(Script& s) {
    const Block tip = s.grow(s.genesis(), 1);
    const Block invalid = s.give(greedy_block(s, s.genesis()));
    s.give(rival_block(s, s.give(rival_block(s, invalid))));
    s.give(s.block(tip), "An invalid branch changes nothing, however long it is.");
}

void give_child_first(Script& s) {
    const Block parent = s.block(s.genesis());
    s.give(s.block(parent));
    s.give(parent);
}

void give_orphan_from_the_future(Script& s) {
    const Block parent = s.block(s.genesis());
    s.give(s.block(parent, {}, [](Block& b) { b.header.time += 10'000; }));
    s.give(parent, "An orphan must obey all rules, that of the clock, too.");
}

void give_backwards(Script& s) {
    std::vector<Block> chain{s.block(s.genesis())};
    for (int i = 0; i < 3; ++i) chain.push_back(s.block(chain.back()));
    for (const std::size_t i : {3U, 1U, 2U, 1U, 0U})
        s.give(chain[i],
               "Orphans may wait for orphans. When one becomes valid, check its children.");
}

/// Two orphans wait for one parent, and only one of them is valid.
Case give_two_orphans(bool is_valid_first) {
    return [is_valid_first](Script& s) {
        const Block parent = s.block(s.genesis());
        const Block valid = s.block(parent);
        const Block invalid = greedy_block(s, parent);
        s.give(is_valid_first ? valid : invalid);
        s.give(is_valid_first ? invalid : valid);
        s.give(parent, "Several orphans may wait for one parent. Keep all, and check each one.");
    };
}

/// An orphan comes twice, once with other transactions under its header.
Case give_tampered_orphan(bool is_true_first) {
    return [is_true_first](Script& s) {
        const Block parent = s.block(s.genesis());
        const Block orphan = s.block(parent);
        Block tampered = rival_block(s, parent);
        tampered.header = orphan.header;
        s.give(is_true_first ? orphan : tampered);
        s.give(is_true_first ? tampered : orphan);
        s.give(parent,
               "An orphan waits for its parent. A copy with other transactions has the same hash, "
               "and must not take its place: check the Merkle root first.");
    };
}

/// Returns a random tree of blocks with payments, parents first. Some blocks are invalid.
std::vector<Block> random_tree(Script& s) {
    struct Branch {
        Block tip;
        std::vector<OutPoint> coins;
    };
    constexpr std::array people{first, second, third};
    std::vector<Branch> branches{{s.genesis(), {s.coin(first), s.coin(second), s.coin(third)}}};
    std::vector<Block> blocks;
    while (blocks.size() < 14) {
        const std::size_t back = s.random().index_below(std::min<std::size_t>(3, branches.size()));
        Branch branch = branches[branches.size() - 1 - back];
        OutPoint& coin = s.random().pick(branch.coins);
        const Transaction payment = s.payment({coin}, s.random().pick(people));
        coin = coin_of(payment);
        const bool is_greedy = s.random().chance(1, 10);
        branch.tip = is_greedy ? greedy_block(s, branch.tip) : s.block(branch.tip, {payment});
        blocks.push_back(branch.tip);
        if (!is_greedy) branches.push_back(std::move(branch));
    }
    return blocks;
}

/// Moves some of the blocks a little, so that they come before their parents.
void disorder(Script& s, std::vector<Block>& blocks) {
    for (std::size_t i = 0; i + 2 < blocks.size(); ++i) {
        if (s.random().chance(1, 3))
            std::swap(blocks[i], blocks[i + 1 + s.random().index_below(2)]);
    }
}

void give_a_random_tree(Script& s) {
    std::vector<Block> blocks = random_tree(s);
    disorder(s, blocks);
    for (const Block& block : blocks) s.give(block);
}

void clean_the_mempool(Script& s) {
    const Transaction confirmed = s.payment({s.coin(first)}, second);
    s.give(confirmed);
    s.give(s.payment({coin_of(confirmed)}, third));
    s.give(s.payment({s.coin(second)}, third));
    s.give(s.block(s.genesis(), {confirmed}));
    s.give(confirmed);
}

void lose_to_a_block(Script& s) {
    const Transaction loser = s.payment({s.coin(first)}, second);
    s.give(loser);
    s.give(s.payment({coin_of(loser)}, third));
    s.give(greedy_block(s, s.genesis()));
    s.give(s.block(s.genesis(), {s.payment({s.coin(first)}, third)}),
           "A block need not agree with your mempool. Check it with the coins of its chain alone.");
}

void return_payments(Script& s) {
    const Transaction parent = s.payment({s.coin(first)}, second);
    const Transaction child = s.payment({coin_of(parent)}, third);
    const Transaction kept = s.payment({s.coin(second)}, third);
    const Block left = s.give(s.block(s.genesis(), {parent, s.payment({s.coin(third)}, first)}));
    s.give(s.block(left, {child, kept}));
    s.give(s.payment({coin_of(child)}, first));
    const Block rival = s.give(rival_block(s, s.genesis(), {s.payment({s.coin(third)}, second)}));
    s.give(rival_block(s, s.give(rival_block(s, rival, {kept}))));
    s.add(Mine{});
}

// With so many, no order but the right one works by chance.
void return_a_chain_of_payments(Script& s) {
    OutPoint coin = s.coin(first);
    Block left = s.genesis();
    for (int height = 1; height <= 2; ++height) {
        std::vector<Transaction> payments;
        for (const Person payee : {second, third, first, second}) {
            payments.push_back(s.payment({coin}, payee));
            coin = coin_of(payments.back());
        }
        left = s.give(s.block(left, payments));
    }
    s.grow(s.genesis(), 3);
}

void offer_a_young_reward(Script& s) {
    const std::string lesson =
        "The mempool is checked for the block after the tip. A payment that "
        "came too early is valid when it comes again later.";
    const Block mined = s.give(s.block(s.genesis()));
    const Transaction payment = s.payment({coin_of(mined.transactions.front())}, first);
    const Block tip = s.grow(mined, 1);
    s.give(payment, lesson);
    s.grow(tip, 1);
    s.give(payment, lesson);
}

void connect_two(Script& s) {
    s.connect(first);
    s.connect(second);
}

void relay_payments(Script& s) {
    connect_two(s);
    const Transaction payment = s.payment({s.coin(first)}, third);
    s.send(first, payment);
    s.send(second, payment);
    s.send(second, s.payment({s.coin(first)}, second));
    Transaction forged = s.payment({s.coin(third)}, second);
    forged.inputs[0].signature = s.any<Signature>();
    s.send(second, forged);
    s.order(third, bezants(1), Amount{100'000});
}

void relay_blocks(Script& s) {
    connect_two(s);
    const Block tip = s.send(first, s.block(s.genesis()));
    s.send(second, tip);
    s.send(second, greedy_block(s, tip));
    const Block rival = s.send(second, rival_block(s, s.genesis()));
    s.send(first, rival);
    s.send(second, rival_block(s, rival));
    s.add(Mine{});
}

void greet_and_serve(Script& s) {
    const Block old = s.give(s.block(s.genesis()));
    const Block stale = s.give(rival_block(s, s.genesis()));
    const Block invalid = s.give(greedy_block(s, old));
    const Block unknown = s.block(s.grow(old, 1));
    const Block orphan = s.give(s.block(unknown));
    connect_two(s);
    s.connect(first);
    for (const Block* block : {&old, &stale, &invalid, &unknown, &orphan})
        s.add(BlockRequested{.from = s.name(second), .hash = block_hash(block->header)});
}

void fetch_parents(Script& s) {
    connect_two(s);
    const Block oldest = s.block(s.genesis());
    const Block middle = s.block(oldest);
    const Block newest = s.block(middle);
    s.send(first, newest);
    s.send(second, newest);
    s.send(second, middle);
    s.send(first, oldest);
}

void gossip_a_random_tree(Script& s) {
    connect_two(s);
    constexpr std::array peers{first, second};
    std::vector<Block> blocks = random_tree(s);
    disorder(s, blocks);
    for (const Block& block : blocks) {
        if (block.transactions.size() > 1 && s.random().chance(1, 2))
            s.send(s.random().pick(peers), block.transactions.back());
        s.send(s.random().pick(peers), block);
        if (s.random().chance(1, 4)) s.send(s.random().pick(peers), block);
    }
    s.add(Mine{});
}

}  // namespace

std::vector<Case> cases_of_forks() {
    return {keep_the_first_of_equals,
            undo_a_payment,
            spend_on_both_branches,
            spend_across_branches,
            take_times_of_own_branch,
            build_on_an_invalid_block,
            give_child_first,
            give_orphan_from_the_future,
            give_backwards,
            give_two_orphans(true),
            give_two_orphans(false),
            give_tampered_orphan(true),
            give_tampered_orphan(false),
            give_a_random_tree,
            give_a_random_tree,
            give_a_random_tree};
}

std::vector<Case> cases_of_gossip() {
    return {
        clean_the_mempool,    lose_to_a_block,      return_payments,     return_a_chain_of_payments,
        offer_a_young_reward, relay_payments,       relay_blocks,        greet_and_serve,
        fetch_parents,        gossip_a_random_tree, gossip_a_random_tree};
}

}  // namespace bezant::lab
