// SPDX-License-Identifier: Apache-2.0
// Plays each breach and its valid neighbour at each position, in each situation.
#include <algorithm>
#include <map>

#include "lab/cases/breach.hpp"
#include "lab/cases/cases.hpp"

namespace bezant::lab {

namespace {

using enum Person;

/// Where the coins of a scene come from.
enum class Origin : std::uint8_t { genesis, block, pending };

/// A way in which a node can meet payments or a block. It has one of the two functions.
struct Situation {
    Stage stage;
    std::string_view rule;  ///< of its control, in which everything is valid
    void (*payments)(Scene&, const Pair<Payments>&) = nullptr;
    void (*blocks)(Scene&, const Pair<Block>&) = nullptr;
    std::vector<Position> positions{Position::first, Position::middle, Position::last};
    std::size_t height = 1;  ///< of the scene's chain
    Origin origin = Origin::genesis;
    bool is_for_early_payments = false;  ///< it needs `Breach::is_valid_next_block`
};

Payments payments_of(const Block& block) {
    if (block.transactions.empty()) return {};
    return {block.transactions.begin() + 1, block.transactions.end()};
}

/// Gives the scene's chain, and lets the time of the judgement come.
void give_chain(Scene& at) {
    for (const Block& block : std::span{at.chain}.subspan(1)) at.script.give(block);
    at.script.wait(seconds_until_judged);
}

/// Gives a chain of this height, on which the coins of a scene are spent in another way.
void give_rival_chain(Script& s, std::size_t height) {
    const Transaction payment = s.payment({s.coin(first), s.coin(second), s.coin(first, 1)}, miner);
    s.grow(s.give(s.rival(s.genesis(), {payment})), height - 1, third);
}

/// Gives a payment of an output of this payment.
void give_child(Script& s, Transaction parent) {
    if (parent.outputs.empty() || parent.outputs[0].amount.value < 100) return;
    s.sign(parent);
    s.give(s.payment({coin_of(parent)}, first));
}

// The invalid payment comes twice, for a node that takes "seen" for "checked".
void into_the_mempool(Scene& at, const Pair<Payments>& pair) {
    give_chain(at);
    at.script.give(at.pending);
    if (pair.invalid != pair.valid) {
        at.script.give(pair.invalid);
        at.script.give(pair.invalid.back());
    }
    at.script.give(pair.valid);
}

void with_a_child(Scene& at, const Pair<Payments>& pair) {
    give_chain(at);
    at.script.give(at.pending);
    at.script.give(pair.invalid);
    give_child(at.script, pair.invalid.back());
    at.script.give(pair.valid);
}

// Only a mined block shows whether an invalid payment has left a fee, or replaced the true one.
void before_mining(Scene& at, const Pair<Payments>& pair) {
    into_the_mempool(at, pair);
    at.script.give(pair.invalid);
    at.script.mine(false);
}

void again_after_a_block(Scene& at, const Pair<Payments>& pair) {
    give_chain(at);
    at.script.give(pair.invalid);
    at.script.grow(at.parent(), 1);
    at.script.give(pair.invalid);
}

// The newest block is not the tip, and has the valid payments.
void into_the_mempool_after_forks(Scene& at, const Pair<Payments>& pair) {
    Script& s = at.script;
    s.give(s.rival(s.genesis()));
    give_chain(at);
    s.give(s.rival(s.genesis(), pair.valid));
    s.give(pair.invalid);
    s.give(pair.valid);
}

void payments_of_peers(Scene& at, const Pair<Payments>& pair) {
    at.script.connect_peers();
    into_the_mempool(at, pair);
}

void on_the_tip(Scene& at, const Pair<Block>& pair) {
    give_chain(at);
    at.script.give(pair.invalid);
    at.script.give(pair.invalid);
    at.script.give(pair.valid);
}

void seen_in_the_mempool(Scene& at, const Pair<Block>& pair) {
    give_chain(at);
    at.script.give(payments_of(pair.valid));
    for (const Transaction& payment : payments_of(pair.invalid)) {
        if (std::ranges::count(pair.valid.transactions, payment) == 0 && !payment.is_coinbase())
            at.script.give(payment);
    }
    at.script.give(pair.invalid);
    at.script.give(pair.valid);
}

void again_in_the_next_block(Scene& at, const Pair<Block>& pair) {
    Script& s = at.script;
    give_chain(at);
    s.give(payments_of(pair.invalid));
    const Block next = s.block(at.parent());
    if (pair.invalid != pair.valid) s.give(pair.invalid);
    s.give(s.block(s.give(next), payments_of(pair.invalid)));
}

// A child makes the block's branch the longest, and so shows whether the node has kept the block.
void on_a_side_branch(Scene& at, const Pair<Block>& pair) {
    give_rival_chain(at.script, at.chain.size());
    give_chain(at);
    at.script.grow(at.script.give(pair.invalid), pair.invalid.header == pair.valid.header ? 0 : 1);
    at.script.grow(at.script.give(pair.valid), 1);
}

void after_a_reorganisation(Scene& at, const Pair<Block>& pair) {
    give_rival_chain(at.script, 1);
    give_chain(at);
    at.script.give(pair.invalid);
    at.script.give(pair.valid);
}

void as_an_orphan(Scene& at, const Pair<Block>& pair) {
    Script& s = at.script;
    s.grow(s.give(pair.invalid), 1);
    s.give(pair.valid);
    s.give(pair.invalid);
    s.wait(seconds_until_judged);
    for (const Block& block : std::span{at.chain}.subspan(1)) s.give(block);
}

// The other order of arrival, for a node that takes its orphans from a stack.
void as_a_later_orphan(Scene& at, const Pair<Block>& pair) {
    Script& s = at.script;
    s.give(pair.valid);
    s.grow(s.give(pair.invalid), 1);
    s.wait(seconds_until_judged);
    for (const Block& block : std::span{at.chain}.subspan(1)) s.give(block);
}

void seen_on_another_branch(Scene& at, const Pair<Block>& pair) {
    Script& s = at.script;
    give_chain(at);
    s.give(pair.valid);
    s.grow(s.give(pair.invalid), 1);
    s.grow(s.give(s.rival(at.parent(), payments_of(pair.valid))), 1);
}

void valid_on_another_branch(Scene& at, const Pair<Block>& pair) {
    Script& s = at.script;
    give_chain(at);
    s.give(s.rival(s.grow(at.parent(), 1, third), payments_of(pair.invalid)));
    s.grow(s.give(pair.invalid), 2);
    s.grow(s.give(pair.valid), 2);
}

void blocks_of_peers(Scene& at, const Pair<Block>& pair) {
    Script& s = at.script;
    give_chain(at);
    s.connect_peers();
    for (const Block& block : {pair.invalid, pair.valid, pair.invalid}) {
        s.give(block);
        s.add(BlockRequested{s.name(third), block_hash(block.header)});
    }
}

const std::vector only_alone{Position::alone};
const std::vector every_position{Position::alone, Position::first, Position::middle,
                                 Position::last};

const std::vector<Situation> all_situations{
    {.stage = Stage::payments,
     .rule = "valid_payment",
     .payments = into_the_mempool,
     .positions = every_position,
     .height = 0},
    {.stage = Stage::payments,
     .rule = "unconfirmed_coins",
     .payments = with_a_child,
     .height = 0,
     .origin = Origin::pending},
    {.stage = Stage::blocks,
     .rule = "valid_block",
     .blocks = on_the_tip,
     .positions = every_position,
     .height = 0},
    {.stage = Stage::blocks,
     .rule = "unconfirmed_coins",
     .blocks = on_the_tip,
     .origin = Origin::pending},
    {.stage = Stage::blocks,
     .rule = "block_and_mempool",
     .blocks = seen_in_the_mempool,
     .origin = Origin::block},
    {.stage = Stage::blocks,
     .rule = "block_and_mempool",
     .payments = into_the_mempool,
     .origin = Origin::block},
    {.stage = Stage::blocks,
     .rule = "valid_block",
     .blocks = again_in_the_next_block,
     .positions = only_alone,
     .is_for_early_payments = true},
    {.stage = Stage::mining,
     .rule = "mine_payments",
     .payments = before_mining,
     .positions = only_alone,
     .height = 0},
    {.stage = Stage::longest_chain,
     .rule = "side_branch",
     .blocks = on_a_side_branch,
     .positions = every_position,
     .origin = Origin::block},
    {.stage = Stage::longest_chain,
     .rule = "reorganisation",
     .blocks = after_a_reorganisation,
     .height = 2},
    {.stage = Stage::longest_chain,
     .rule = "orphans",
     .blocks = as_an_orphan,
     .origin = Origin::block},
    {.stage = Stage::longest_chain,
     .rule = "orphans",
     .blocks = as_a_later_orphan,
     .positions = only_alone,
     .origin = Origin::block},
    {.stage = Stage::longest_chain,
     .rule = "side_branch",
     .blocks = seen_on_another_branch,
     .origin = Origin::block},
    {.stage = Stage::longest_chain,
     .rule = "side_branch",
     .blocks = valid_on_another_branch,
     .is_for_early_payments = true},
    {.stage = Stage::gossip,
     .rule = "mempool_after_block",
     .blocks = seen_in_the_mempool,
     .positions = only_alone,
     .height = 0},
    {.stage = Stage::gossip,
     .rule = "mempool_after_block",
     .payments = again_after_a_block,
     .positions = only_alone,
     .is_for_early_payments = true},
    {.stage = Stage::gossip,
     .rule = "mempool_after_reorganisation",
     .payments = into_the_mempool_after_forks,
     .height = 2},
    {.stage = Stage::gossip,
     .rule = "relay_payments",
     .payments = payments_of_peers,
     .positions = only_alone,
     .height = 0},
    {.stage = Stage::gossip,
     .rule = "get_block",
     .blocks = blocks_of_peers,
     .positions = only_alone,
     .height = 0},
    {.stage = Stage::among_strangers,
     .rule = "valid_block",
     .blocks = blocks_of_peers,
     .positions = {Position::middle}},
};

Scene scene_of(Script& s, const Situation& situation, Position position) {
    Scene scene{s, position, {s.genesis()}, {}, {s.coin(first), s.coin(second), s.coin(first, 1)}};
    const Transaction source = s.split(s.coin(first), {first, second, first});
    if (situation.origin == Origin::block) scene.confirm({source});
    while (scene.chain.size() <= situation.height) scene.confirm();
    if (situation.origin == Origin::pending) scene.pending = {source};
    if (situation.origin != Origin::genesis)
        scene.coins = {coin_of(source, 0), coin_of(source, 1), coin_of(source, 2)};
    return scene;
}

Pair<Block> blocks_of(const Breach& breach, Scene& at) {
    if (breach.blocks) return breach.blocks(at);
    Script& s = at.script;
    const Transaction one = s.payment({s.coin(third)}, first);
    const Transaction other = s.payment({s.coin(third, 1)}, second);
    const Pair<Payments> pair = breach.payments(at);
    const auto block_of = [&](const Payments& own) {
        Payments payments = placed(own, at.position, one, other);
        payments.insert(payments.begin(), at.pending.begin(), at.pending.end());
        return s.block(at.parent(), payments);
    };
    const Block valid = block_of(pair.valid);
    return {pair.invalid == pair.valid ? valid : block_of(pair.invalid), valid};
}

auto writer_of(const Breach& breach, const Situation& situation, Position position) {
    return [=](Script& s) {
        Scene scene = scene_of(s, situation, position);
        if (situation.blocks != nullptr) return situation.blocks(scene, blocks_of(breach, scene));
        situation.payments(scene, breach.payments(scene));
    };
}

bool is_possible(const Breach& breach, const Situation& situation) {
    if (situation.is_for_early_payments) return breach.is_valid_next_block;
    if (situation.stage == Stage::payments) return !breach.needs_blocks;
    if (breach.blocks) return situation.blocks != nullptr && situation.origin != Origin::pending;
    return breach.fits_a_block || (situation.blocks == nullptr && situation.stage != Stage::mining);
}

/// Adds the cases of a situation without any breach. Returns their indexes.
std::map<Position, std::size_t> add_controls(Cases& cases, const Situation& situation) {
    const Breach none{{}, [](Scene& at) {
                          const Payments valid{at.payment()};
                          return Pair<Payments>{valid, valid};
                      }};
    const std::size_t simplest = cases.size();
    cases.push_back({situation.rule, writer_of(none, situation, Position::alone)});
    std::map<Position, std::size_t> controls{{Position::alone, simplest}};
    const std::string_view rule =
        is_simulated(situation.stage) ? situation.rule : "several_inputs_and_payments";
    for (const Position position : situation.positions) {
        if (controls.try_emplace(position, cases.size()).second)
            cases.push_back({rule, writer_of(none, situation, position), simplest});
    }
    return controls;
}

}  // namespace

void add_breaches(Cases& cases, Stage stage) {
    if (stage == Stage::blocks)
        cases.push_back({"valid_block", [](Script& s) { s.grow(s.genesis(), 2); }});
    std::vector<std::pair<Situation, std::map<Position, std::size_t>>> situations;
    for (const Situation& each : all_situations) {
        if (each.stage == stage) situations.emplace_back(each, add_controls(cases, each));
    }

    std::vector<Breach> breaches = payment_breaches();
    for (Breach& each : block_breaches()) breaches.push_back(std::move(each));
    for (const Breach& breach : breaches) {
        const bool is_of_blocks =
            std::ranges::find(breaches, breach.rule, &Breach::rule)->needs_blocks;
        const bool is_earlier = stage > (is_of_blocks ? Stage::blocks : Stage::payments);
        for (const auto& [situation, controls] : situations) {
            if (!is_possible(breach, situation)) continue;
            for (const Position position :
                 breach.has_positions ? situation.positions : std::vector{Position::alone})
                cases.push_back({breach.rule, writer_of(breach, situation, position),
                                 controls.at(position), is_earlier});
        }
    }
}

}  // namespace bezant::lab
