// SPDX-License-Identifier: Apache-2.0
// Stages 3 and 4: blocks, and mining.
#include <fmt/format.h>

#include <algorithm>

#include "core/ledger/codec.hpp"
#include "core/ledger/target.hpp"
#include "core/rules/header_rules.hpp"
#include "lab/cases/cases.hpp"
#include "sim/attacks/support/altered_block.hpp"
#include "sim/links/network_parameters.hpp"

namespace bezant::lab {

namespace {

using enum Person;
using BlockTweak = std::function<void(Script&, Block&)>;

/// Returns the case of a block with a payment, with a change before it is signed and mined.
Case block_with(std::string lesson, BlockTweak change) {
    return [lesson = std::move(lesson), change = std::move(change)](Script& s) {
        s.give(s.block(s.genesis(), {s.payment({s.coin(first)}, second)},
                       [&](Block& b) { change(s, b); }),
               lesson);
    };
}

std::vector<Output>& reward_of(Block& block) { return block.transactions.front().outputs; }

/// Changes the first transaction so that it is no coinbase, and signs it as if it were still one.
void unmark_coinbase(Script& s, Block& block, bool adds_input) {
    Transaction& reward = block.transactions.front();
    reward.inputs.front().previous = {{}, adds_input ? coinbase_output_index : 0};
    if (adds_input) reward.inputs.push_back(reward.inputs.front());
    Bytes message;
    Encoder out{message};
    out.fields(s.parameters().genesis_hash, block.header.previous);
    encode_without_signatures(out, reward);
    out.raw(payments_merkle_root(block).view());
    for (Input& input : reward.inputs)
        input.signature = s.key(miner).sign(tagged_hash("bezant/coinbase", message).view());
}

std::vector<Case> cases_of_coinbases() {
    const std::string at_most = "A miner may take the subsidy and the fees, or less.";
    return {
        block_with(at_most, [](Script&, Block&) {}),
        block_with(at_most, [](Script&, Block& b) { reward_of(b)[0].amount = bezants(7); }),
        block_with(at_most, [](Script&, Block& b) { ++reward_of(b)[0].amount.value; }),
        block_with("A coinbase may have no outputs.",
                   [](Script&, Block& b) { reward_of(b).clear(); }),
        block_with("A coinbase may have several outputs, to any owners.",
                   [](Script& s, Block& b) {
                       reward_of(b)[0].amount.value -= bezants(3).value;
                       reward_of(b).push_back({bezants(3), s.owner(third)});
                   }),
        block_with(
            "All outputs of a coinbase count.",
            [](Script& s, Block& b) { reward_of(b).push_back({bezants(3), s.owner(third)}); }),
        block_with(
            "A sum of 64 bits wraps around to a small number, so check it after each addition.",
            [](Script& s, Block& b) {
                reward_of(b).resize(5, {Amount{std::uint64_t{1} << 62U}, s.owner(miner)});
            }),
        block_with("No output may be 0, not even in a coinbase.",
                   [](Script& s, Block& b) { reward_of(b).push_back({{}, s.owner(third)}); }),
        block_with("A coinbase must have version 1, too.",
                   [](Script&, Block& b) { b.transactions.front().version = 2; }),
        block_with({}, [](Script&, Block& b) { b.transactions.front().lock_height = Height{0}; }),
        block_with({}, [](Script&, Block& b) { b.transactions.front().lock_height = Height{2}; }),
        block_with({}, [](Script&, Block& b) { b.transactions.clear(); }),
        block_with({}, [](Script&, Block& b) { std::ranges::reverse(b.transactions); }),
        block_with("The input of a coinbase has the index 4294967295.",
                   [](Script& s, Block& b) { unmark_coinbase(s, b, false); }),
        block_with("A coinbase has exactly one input.",
                   [](Script& s, Block& b) { unmark_coinbase(s, b, true); }),
        block_with({},
                   [](Script& s, Block& b) {
                       b.transactions.push_back(
                           s.block(s.genesis(), {}, {}, third).transactions[0]);
                   }),
        block_with({},
                   [](Script& s, Block& b) {
                       b.transactions.front().inputs[0].public_key = s.key(third).public_key();
                   }),
    };
}

/// Gives a block whose hash is above its target, though the hash is `disguised`.
void give_without_work(Script& s, bool (*disguised)(const BlockHash&)) {
    Block block = s.block(s.genesis());
    const auto is_wanted = [&] {
        return !check_header_work(block.header, s.parameters()) &&
               disguised(block_hash(block.header));
    };
    while (!is_wanted()) ++block.header.nonce;
    s.give(block,
           "The hash must be at most the target. Compare the whole numbers; it does not "
           "suffice to count zeros.");
}

/// Gives the same header with another body first, and then with its own.
void give_tampered_first(Script& s) {
    const Block block = s.block(s.genesis(), {s.payment({s.coin(first)}, second)});
    Block tampered = s.block(s.genesis(), {s.payment({s.coin(first)}, third)});
    tampered.header = block.header;
    s.give(tampered);
    s.give(block,
           "Anybody can put other transactions under a header. Do not remember its hash as "
           "invalid or seen for that.");
}

Block block_at(Script& s, const Block& parent, std::uint32_t time) {
    return s.block(parent, {}, [time](Block& b) { b.header.time = time; });
}

/// Gives a chain whose times are out of order, and then blocks at its median and just above.
Case times_after(std::uint32_t count) {
    return [count](Script& s) {
        const std::string lesson =
            "A block's time must be above the median of the last 11 blocks, or of all if there "
            "are fewer; of two in the middle take the later. It may be below its parent's.";
        std::vector<std::uint32_t> times{s.genesis().header.time};
        const auto median = [&] {
            return median_time(std::span{times}.last(std::min(times.size(), median_time_blocks)));
        };
        Block tip = s.genesis();
        for (std::uint32_t i = 0; i < count; ++i) {
            // The times differ, and every other one is above all before it.
            std::uint32_t time = i % 2 == 0 ? std::ranges::max(times) + 100 : median() + 2;
            while (std::ranges::count(times, time) > 0) time += 2;
            times.push_back(time);
            tip = s.give(block_at(s, tip, time), lesson);
        }
        s.give(block_at(s, tip, median()), lesson);
        s.give(block_at(s, tip, median() + 1), lesson);
    };
}

void give_from_the_future(Script& s) {
    const std::string lesson = "A block's time may be up to 7,200 seconds after the event's.";
    const std::uint32_t ahead = s.parameters().future_seconds_max;
    const Block tip = s.give(block_at(s, s.genesis(), s.now() + ahead), lesson);
    const Block early = s.give(block_at(s, tip, s.now() + ahead + 1), lesson);
    s.give(early,
           "A block that came too early is valid once its time has come. Do not remember "
           "it as invalid or seen.");
}

/// Gives a block of two payments, each of which is small enough by itself.
void give_block_of_size(Script& s, std::size_t inputs, std::size_t outputs) {
    std::vector<OutPoint> coins;
    for (std::uint32_t i = 1; i < inputs; ++i) coins.push_back(s.coin(first, i));
    const auto spread = [&s](std::size_t count) {
        return [&s, count](Transaction& t) {
            t.outputs.assign(count, {Amount{100'000}, s.owner(second)});
        };
    };
    const Block block =
        s.block(s.genesis(), {s.payment({s.coin(first)}, second, spread(outputs / 2)),
                              s.payment(coins, second, spread(outputs - outputs / 2))});
    s.give(block, fmt::format("A block may take up to 20,000 bytes, with its header and all "
                              "signatures. This one takes {}.",
                              encoded_size(block)));
}

std::vector<Case> cases_of_headers() {
    const std::string same_target =
        "Every block has exactly the target of genesis, or a miner "
        "could choose how much work it does.";
    return {
        block_with({}, [](Script&, Block& b) { b.header.version = 2; }),
        [](Script& s) { give_without_work(s, [](const BlockHash&) { return true; }); },
        [](Script& s) {
            give_without_work(s, [](const BlockHash& hash) { return hash.bytes.back() == 0; });
        },
        block_with(same_target,
                   [](Script&, Block& b) { b.header.target = sim::target_of_hashes(4); }),
        block_with(same_target,
                   [](Script&, Block& b) { b.header.target = sim::target_of_hashes(2'000); }),
        give_tampered_first,
        times_after(0),
        times_after(3),
        times_after(4),
        times_after(11),
        times_after(12),
        times_after(13),
        give_from_the_future,
        [](Script& s) { give_block_of_size(s, 3, 483); },   // 19,999 bytes
        [](Script& s) { give_block_of_size(s, 10, 460); },  // 20,003
    };
}

void spend_in_two_blocks(Script& s) {
    const Transaction payment = s.payment({s.coin(first)}, second);
    const Block tip = s.give(s.block(s.genesis(), {payment}));
    s.give(s.block(tip, {s.payment({s.coin(first)}, third)}),
           "A coin that an earlier block has spent is gone.");
    s.give(s.block(tip, {payment}), "A payment can be confirmed only once.");
    s.give(s.block(tip, {s.payment({coin_of(payment)}, third)}),
           "The outputs of a payment are coins, which can be spent at once.");
}

void spend_before_it_is_made(Script& s) {
    const Transaction parent = s.payment({s.coin(first)}, second);
    const Transaction child = s.payment({coin_of(parent)}, third);
    s.give(s.block(s.genesis(), {child, parent}),
           "Payments are checked in their order. One cannot spend an output of a later one.");
    s.give(s.block(s.genesis(), {parent, child}), "A block that is refused changes nothing.");
}

void spend_a_reward(Script& s) {
    const std::string lesson =
        "A reward can be spent three blocks after its own, and no earlier. Its coins are named by "
        "the id of the coinbase as it came: `coinbase_hash` must change only a copy.";
    Block tip = s.give(s.block(s.genesis()));
    const Transaction payment = s.payment({coin_of(tip.transactions.front())}, first);
    for (int i = 0; i < 2; ++i) {
        s.give(s.block(tip, {payment}), lesson);
        tip = s.grow(tip, 1);
    }
    s.give(s.block(tip, {payment}), lesson);
}

void give_locked_payment(Script& s) {
    const std::string lesson = "A payment is valid in blocks from its lock height on.";
    const Transaction payment =
        s.payment({s.coin(first)}, second, [](Transaction& t) { t.lock_height = Height{3}; });
    const Block tip = s.grow(s.genesis(), 1);
    s.give(s.block(tip, {payment}), lesson);
    s.give(s.block(s.grow(tip, 1), {payment}), lesson);
}

void collect_several_fees(Script& s) {
    const std::vector<Transaction> payments{s.payment({s.coin(first)}, second),
                                            s.payment({s.coin(second)}, third)};
    const Block tip = s.give(s.block(s.genesis(), payments), "The fees of all payments add up.");
    s.give(s.block(tip, {}, [](Block& b) { ++reward_of(b)[0].amount.value; }),
           "A miner may take only the fees of its own block.");
}

void mine_payments(Script& s) {
    const Transaction confirmed = s.payment({s.coin(first)}, second);
    s.give(s.block(s.grow(s.genesis(), 1), {confirmed}));
    // With so many, no order but the right one works by chance.
    OutPoint coin = coin_of(confirmed);
    for (const Person payee : {third, first, second, third, first, second}) {
        const Transaction payment = s.payment({coin}, payee);
        s.give(payment, "The mempool is checked with the coins after the tip.");
        coin = coin_of(payment);
    }
    s.add(Mine{});
}

void mine_behind_the_clock(Script& s) {
    const Block ahead = s.give(block_at(s, s.genesis(), s.now() + 3'000));
    s.give(block_at(s, ahead, s.now() + 4'000));
    s.add(Mine{});
}

void mine_behind_the_tip(Script& s) {
    s.give(block_at(s, s.grow(s.genesis(), 1), s.now() + 3'000));
    s.add(Mine{});
}

// Only here does the nonce 0 win, in every other block.
void mine_easy_blocks(Script& s) {
    s.set_hashes_per_block(2);
    for (int i = 0; i < 24; ++i) s.add(Mine{});
}

void pay_with_rewards(Script& s) {
    for (int i = 0; i < 3; ++i) s.add(Mine{});
    const Amount own{s.output(s.coin(you)).amount.value + s.output(s.coin(you, 1)).amount.value};
    s.order(first, Amount{own.value + bezants(15).value}, {});
    s.order(first, Amount{own.value + bezants(5).value}, Amount{100'000});
    s.add(Mine{});
}

}  // namespace

std::vector<Case> cases_of_blocks() {
    std::vector<Case> cases{[](Script& s) {
        const std::string lesson =
            "A valid block on the tip becomes the tip. Log the rule by which you refuse it. Do you "
            "read its hash with the lowest byte first?";
        s.give(s.block(s.give(s.block(s.genesis()), lesson)), lesson);
    }};
    for (Case& each : cases_of_coinbases()) cases.push_back(std::move(each));
    for (Case& each : cases_of_headers()) cases.push_back(std::move(each));
    for (PaymentCase& each : payment_cases()) {
        cases.emplace_back([one = std::move(each)](Script& s) {
            s.give(s.block(s.genesis(), one.payments(s)), one.lesson);
        });
    }
    cases.insert(cases.end(), {spend_in_two_blocks, spend_before_it_is_made, spend_a_reward,
                               give_locked_payment, collect_several_fees});
    return cases;
}

std::vector<Case> cases_of_mining() {
    const Case empty_block = [](Script& s) { s.add(Mine{}); };
    const Case one_payment = [](Script& s) {
        s.give(s.payment({s.coin(first)}, second));
        s.add(Mine{});
    };
    return {empty_block,         one_payment,      mine_payments,   mine_behind_the_clock,
            mine_behind_the_tip, mine_easy_blocks, pay_with_rewards};
}

}  // namespace bezant::lab
