// SPDX-License-Identifier: Apache-2.0
// The ways in which headers and coinbases break the rules of the handout.
#include <algorithm>

#include "core/ledger/target.hpp"
#include "lab/cases/breach.hpp"
#include "sim/attacks/support/altered_block.hpp"

namespace bezant::lab {

namespace {

using enum Person;
using BlockPair = Pair<Block>;
using Tweak = std::function<void(Scene&, Block&)>;

std::vector<Output>& reward_of(Block& block) { return block.transactions.front().outputs; }

Block block_with(Scene& at, const Payments& payments, const Tweak& tweak = {}) {
    return at.script.block(at.parent(), payments, [&](Block& b) {
        if (tweak) tweak(at, b);
    });
}

/// Returns a breach by a change before the block is signed and mined.
auto before_signing(Tweak invalid, Tweak valid = {}) {
    return [invalid = std::move(invalid), valid = std::move(valid)](Scene& at) -> BlockPair {
        const Payments payments{at.payment()};
        return {block_with(at, payments, invalid), block_with(at, payments, valid)};
    };
}

/// Returns a breach by a change of the finished block.
auto after_mining(Tweak tweak) {
    return [tweak = std::move(tweak)](Scene& at) {
        const Block valid = block_with(at, {at.payment()});
        BlockPair pair{valid, valid};
        tweak(at, pair.invalid);
        return pair;
    };
}

/// Returns a breach by a change after the block is signed. Its Merkle root and work are right.
auto after_signing(Tweak tweak) {
    return after_mining([tweak = std::move(tweak)](Scene& at, Block& block) {
        tweak(at, block);
        at.script.seal(block);
    });
}

void set_hash_between(BlockHeader& header, const Uint256& above, const Uint256& up_to) {
    for (BlockHash hash = block_hash(header);
         meets_target(hash, above) || !meets_target(hash, up_to); hash = block_hash(header))
        ++header.nonce;
}

// The easier the target, the nearer to it a hash can be found in some ten thousand tries.
BlockPair hash_just_above_the_target(Scene& at) {
    const Block block = block_with(at, {});
    const Uint256 target = target_from_compact(block.header.target).value();
    const Uint256 margin = (Uint256{} - Uint256{1}) / Uint256{10'000};
    BlockPair pair{block, block};
    set_hash_between(pair.invalid.header, target, target + margin);
    set_hash_between(pair.valid.header, target - margin, target);
    return pair;
}

BlockPair hash_above_an_easy_target(Scene& at) {
    const std::size_t length = at.chain.size();
    at.script.set_hashes_per_block(3);
    at.chain = {at.script.genesis()};
    while (at.chain.size() < length) at.confirm();
    return hash_just_above_the_target(at);
}

void make_hash_negative_if_signed(Scene&, Block& block) {
    while (block_hash(block.header).bytes.back() < 0x80) ++block.header.nonce;
}

/// Returns a breach after this many more blocks, whose times are out of order.
auto at_the_median_after(std::uint32_t count) {
    return [count](Scene& at) -> BlockPair {
        Script& s = at.script;
        for (std::uint32_t i = 0; i < count; ++i)
            at.chain.push_back(
                s.block_at(at.parent(), s.now() + 100 * i + (i % 3 == 2 ? 250 : 10)));
        const std::uint32_t median = s.median_at(at.parent());
        return {s.block_at(at.parent(), median), s.block_at(at.parent(), median + 1)};
    };
}

BlockPair one_second_too_late(Scene& at) {
    Script& s = at.script;
    const std::uint32_t latest = s.now() + seconds_until_judged + s.parameters().future_seconds_max;
    return {s.block_at(at.parent(), latest + 1), s.block_at(at.parent(), latest)};
}

// The blocks take 20,001 and 19,999 bytes, since the length of a list of 253 takes two more. The
// size of a block is always odd.
BlockPair one_byte_too_large(Scene& at) {
    const auto spread = [&](const std::vector<OutPoint>& coins, std::size_t outputs) {
        return at.script.payment(coins, second, [&](Transaction& t) {
            t.outputs.assign(outputs, {Amount{10'000}, at.script.owner(second)});
        });
    };
    const auto with = [&](std::size_t outputs) {
        return block_with(at, {spread({at.coins[0]}, outputs),
                               spread({at.coins[1], at.coins[2]}, 483 - outputs)});
    };
    return {with(253), with(252)};
}

void swap_the_body(Scene& at, Block& block) {
    block.transactions = at.script.rival(at.parent()).transactions;
}

/// Leaves a body that breaks every rule which a node may check before the Merkle root.
void spoil_the_body(Scene&, Block& block) {
    block.transactions.erase(block.transactions.begin());
    block.transactions.front().outputs.resize(500);
}

BlockPair wrong_root_without_payments(Scene& at) {
    BlockPair pair{block_with(at, {}), block_with(at, {})};
    pair.invalid.header.merkle_root = pair.valid.header.merkle_root;
    sim::redo_work(pair.invalid.header, at.script.parameters());
    return pair;
}

/// Changes the first transaction so that it is no coinbase, and signs it as if it were still one.
/// The signed hash covers the first `hashed` inputs. A node that accepts several inputs may hash
/// all or one, and only a signature of its own hash leaves the number of inputs as the single
/// breach.
Tweak unmarked(std::uint32_t index, std::size_t inputs, std::size_t hashed) {
    return [=](Scene& at, Block& block) {
        Transaction& reward = block.transactions.front();
        reward.inputs.front().previous = {{}, index};
        reward.inputs.resize(inputs, reward.inputs.front());
        Bytes message;
        Encoder out{message};
        out.fields(at.script.parameters().genesis_hash, block.header.previous);
        Transaction covered = reward;
        covered.inputs.resize(hashed);
        encode_without_signatures(out, covered);
        out.raw(payments_merkle_root(block).view());
        for (Input& input : reward.inputs)
            input.signature =
                at.script.key(miner).sign_openly(tagged_hash("bezant/coinbase", message).view());
    };
}

/// Gives the coinbase this output, among two that take 3 BZT or alone.
void place_reward(const Scene& at, Block& block, std::uint64_t units) {
    const Script& s = at.script;
    reward_of(block) = placed<Output>({{Amount{units}, s.owner(miner)}}, at.position,
                                      {bezants(1), s.owner(third)}, {bezants(2), s.owner(miner)});
}

Tweak reward_with_output_of(std::uint64_t units) {
    return [units](Scene& at, Block& block) { place_reward(at, block, units); };
}

Tweak all_of_the_reward_plus(std::uint64_t units) {
    return [units](Scene& at, Block& block) {
        at.script.claim_fees(block);
        const Amount others = bezants(at.position == Position::alone ? 0 : 3);
        place_reward(at, block, reward_of(block)[0].amount.value - others.value + units);
    };
}

BlockPair more_than_several_fees(Scene& at) {
    const Payments payments = at.script.chained(at.coin(), 3);
    return {block_with(at, payments, all_of_the_reward_plus(1)),
            block_with(at, payments, all_of_the_reward_plus(0))};
}

// The parent leaves its reward, and the valid block has a fee, which may also wait in the mempool.
BlockPair fees_of_other_blocks(Scene& at) {
    at.confirm({at.script.payment({at.coins[1]}, third)}, [](Block& b) { reward_of(b).clear(); });
    return {block_with(at, {}, all_of_the_reward_plus(1)), block_with(at, {at.payment()})};
}

void overflow_the_reward(Scene& at, Block& block) {
    reward_of(block).resize(5, {Amount{std::uint64_t{1} << 62U}, at.script.owner(miner)});
}

BlockPair reward_spent_in_its_own_block(Scene& at) {
    const Block valid = block_with(at, {});
    const Transaction& coinbase = valid.transactions.front();
    return {block_with(at, {at.spending({coin_of(coinbase)})},
                       [&](Scene&, Block& b) { b.transactions.front() = coinbase; }),
            valid};
}

BlockPair forged_coinbase_without_payments(Scene& at) {
    const Block valid = block_with(at, {});
    Block forged = valid;
    forged.transactions[0].inputs[0].signature = at.script.forged_signature();
    at.script.seal(forged);
    return {forged, valid};
}

Breach in_block(std::string_view rule, std::function<BlockPair(Scene&)> blocks,
                bool has_positions = false) {
    return {.rule = rule,
            .blocks = std::move(blocks),
            .has_positions = has_positions,
            .needs_blocks = true};
}

std::vector<Breach> header_breaches() {
    return {
        in_block("insufficient_work", after_mining(make_hash_negative_if_signed)),
        in_block("insufficient_work", hash_just_above_the_target),
        in_block("insufficient_work", hash_above_an_easy_target),
        in_block("wrong_target", before_signing([](Scene&, Block& b) { ++b.header.target.value; })),
        in_block("wrong_target", before_signing([](Scene&, Block& b) { --b.header.target.value; })),
        in_block("unknown_block_version",
                 before_signing([](Scene&, Block& b) { b.header.version = 2; })),
        in_block("unknown_block_version",
                 before_signing([](Scene&, Block& b) { b.header.version = 0; })),
        in_block("merkle_root_mismatch", wrong_root_without_payments),
        in_block("merkle_root_mismatch", after_mining(swap_the_body)),
        in_block("merkle_root_mismatch", after_mining(spoil_the_body)),
        in_block("time_too_early", at_the_median_after(0)),
        in_block("time_too_early", at_the_median_after(3)),
        in_block("time_too_early", at_the_median_after(12)),
        in_block("time_too_late", one_second_too_late),
        in_block("oversized_block", one_byte_too_large),
    };
}

}  // namespace

std::vector<Breach> block_breaches() {
    const auto coinbase = [](void (*change)(Transaction&)) {
        return before_signing([change](Scene&, Block& b) { change(b.transactions.front()); });
    };
    std::vector<Breach> breaches{
        in_block("coinbase_overclaims",
                 before_signing(all_of_the_reward_plus(1), all_of_the_reward_plus(0)), true),
        in_block("coinbase_overclaims", more_than_several_fees),
        in_block("coinbase_overclaims",
                 before_signing(overflow_the_reward, reward_with_output_of(bezants(7).value))),
        in_block("coinbase_overclaims", fees_of_other_blocks),
        in_block("coinbase_bad_signature", forged_coinbase_without_payments),
        in_block("coinbase_bad_signature", after_signing([](Scene& at, Block& b) {
                     reward_of(b)[0].owner = at.script.owner(third);
                 })),
        in_block("coinbase_bad_signature", after_signing([](Scene& at, Block& b) {
                     b.transactions.push_back(at.script.payment({at.coins[1]}, third));
                 })),
        in_block("coinbase_wrong_height", coinbase([](Transaction& t) { --t.lock_height.value; })),
        in_block("coinbase_wrong_height", coinbase([](Transaction& t) { ++t.lock_height.value; })),
        in_block("missing_coinbase",
                 before_signing([](Scene&, Block& b) { b.transactions.clear(); })),
        in_block("missing_coinbase",
                 after_signing([](Scene&, Block& b) { std::ranges::reverse(b.transactions); })),
        in_block("missing_coinbase", before_signing(unmarked(coinbase_output_index - 1, 1, 1))),
        in_block("missing_coinbase", before_signing(unmarked(coinbase_output_index, 2, 2))),
        in_block("missing_coinbase", before_signing(unmarked(coinbase_output_index, 2, 1))),
        in_block("missing_coinbase", before_signing(unmarked(coinbase_output_index, 0, 0))),
        in_block("zero_output", before_signing(reward_with_output_of(0), reward_with_output_of(1)),
                 true),
        in_block("unknown_transaction_version", coinbase([](Transaction& t) { t.version = 2; })),
        in_block("unknown_transaction_version", coinbase([](Transaction& t) { t.version = 0; })),
        in_block("immature_coinbase", reward_spent_in_its_own_block),
    };
    for (Breach& each : header_breaches()) breaches.push_back(std::move(each));
    return breaches;
}

}  // namespace bezant::lab
