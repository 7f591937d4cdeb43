// SPDX-License-Identifier: Apache-2.0
// Why the rules refuse a payment or a block, in names and amounts.
#include <fmt/format.h>

#include "core/ledger/codec.hpp"
#include "lab/judge/narrator.hpp"
#include "sim/results/rule_words.hpp"

namespace bezant::lab {

namespace {

Amount paid_out(const Transaction& transaction) {
    Amount sum;
    for (const Output& output : transaction.outputs) sum.value += output.amount.value;
    return sum;
}

Amount paid_in(const Transaction& payment, const Coins& coins) {
    Amount sum;
    for (const Input& input : payment.inputs)
        sum.value += coins.find(input.previous).coin.output.amount.value;
    return sum;
}

/// Returns the coins after the first transactions of a block on this parent.
Coins coins_within(const Block& block, std::size_t count, const KnownBlocks::Valid& parent) {
    Coins coins = parent.coins;
    for (std::size_t i = 0; i < count; ++i) coins.apply(block.transactions[i], next(parent.height));
    return coins;
}

}  // namespace

std::string Narrator::why(const Transaction& payment, const Rejection& rejection,
                          const Coins& before, Height height) {
    const std::string it = capitalised(name(payment));
    switch (rejection.reason) {
        case Reason::oversized_transaction:
            return fmt::format("{} takes {} bytes.", it, encoded_size(payment));
        case Reason::unknown_transaction_version:
            return fmt::format("{} has version {}.", it, payment.version);
        case Reason::no_inputs:
            return it + " has no input.";
        case Reason::no_outputs:
            return it + " has no output.";
        case Reason::zero_output:
            return fmt::format("{} gives 0 BZT to {}.", it,
                               name(payment.outputs[rejection.input.value_or(0)].owner));
        case Reason::amount_overflow:
            return it + " gives away more than all the money there can be.";
        case Reason::unexpected_coinbase:
            return it + " makes new money, which only the first transaction of a block may.";
        case Reason::locked:
            return fmt::format("{} has the lock height {}, and is checked for height {}.", it,
                               payment.lock_height.value, height.value);
        case Reason::outputs_exceed_inputs:
            return fmt::format("{} spends {} and gives away {}.", it,
                               money(paid_in(payment, before)), money(paid_out(payment)));
        default:
            return why_of_input(payment, rejection, before, height);
    }
}

std::string Narrator::why_of_input(const Transaction& payment, const Rejection& rejection,
                                   const Coins& before, Height height) {
    const std::string it = name(payment);
    const std::uint32_t position = rejection.input.value_or(0);
    const Input& input = payment.inputs.at(position);
    const std::string coin = name(input.previous);
    const std::string spends = fmt::format("{} spends {}", capitalised(it), coin);
    switch (rejection.reason) {
        case Reason::duplicate_input:
            return spends + " twice.";
        case Reason::coin_already_spent: {
            const TransactionId first = before.spender_of(input.previous).value_or(TransactionId{});
            if (first == transaction_id(payment)) return capitalised(it) + " was counted before.";
            return fmt::format("{} and {} both spend {}.", capitalised(name(with_id(first).at(0))),
                               it, coin);
        }
        case Reason::immature_coinbase:
            return fmt::format("{} at height {}. It must wait until height {}.", spends,
                               height.value,
                               before.find(input.previous).coin.height.value +
                                   setting_.parameters.coinbase_maturity);
        case Reason::wrong_owner:
            return fmt::format("{} with a key that belongs to {}.", spends,
                               name(public_key_hash(input.public_key)));
        case Reason::bad_signature:
            return fmt::format("{}, but the signature of that input (index {}) is not valid.",
                               spends, position);
        default:
            if (with_id(input.previous.transaction).empty()) return spends + ".";
            return spends + ", which nothing before it on this chain has made.";
    }
}

std::string Narrator::why(const Block& block, const Rejection& rejection,
                          const KnownBlocks& blocks) {
    const BlockHeader& header = block.header;
    const KnownBlocks::Valid* parent = blocks.valid(header.previous);
    switch (rejection.reason) {
        case Reason::oversized_block:
            return fmt::format("It takes {} bytes.", encoded_size(block));
        case Reason::unknown_block_version:
            return fmt::format("It has version {}.", header.version);
        case Reason::malformed_target:
        case Reason::wrong_target:
            return fmt::format("Its target is {}, and that of genesis is {}.", header.target.value,
                               setting_.parameters.first_target().value);
        case Reason::insufficient_work:
            return "Its hash, read with the lowest byte first, is above the target.";
        case Reason::time_too_early:
            return fmt::format("Its time is {}, and the median of the blocks before it is {}.",
                               header.time, blocks.context_of(*parent).median_time_past);
        case Reason::time_too_late:
            return fmt::format("Its time, {}, is more than {} seconds after that of the event.",
                               header.time, setting_.parameters.future_seconds_max);
        case Reason::merkle_root_mismatch:
            return "The Merkle root in its header is not that of its transactions.";
        default:
            return why_of_reward(block, rejection, *parent);
    }
}

std::string Narrator::why_of_reward(const Block& block, const Rejection& rejection,
                                    const KnownBlocks::Valid& parent) {
    const Height height = next(parent.height);
    switch (rejection.reason) {
        case Reason::missing_coinbase:
            return "It does not begin with a coinbase.";
        case Reason::extra_coinbase:
            return "It has a second coinbase.";
        case Reason::coinbase_wrong_height:
            return fmt::format("It has height {}, and its coinbase has the lock height {}.",
                               height.value, block.transactions.front().lock_height.value);
        case Reason::coinbase_bad_signature:
            return "The signature in its coinbase is not the miner's signature of this block.";
        case Reason::coinbase_overclaims: {
            const Coins all = coins_within(block, block.transactions.size(), parent);
            Amount fees;
            for (const Transaction& payment : std::span{block.transactions}.subspan(1))
                fees.value += paid_in(payment, all).value - paid_out(payment).value;
            return fmt::format("Its miner takes {}. The subsidy is {}, and the fees are {}.",
                               money(paid_out(block.transactions.front())),
                               money(subsidy_at(height, setting_.parameters)), money(fees));
        }
        default: {
            const std::size_t position = rejection.transaction.value_or(0);
            return why(block.transactions.at(position), rejection,
                       coins_within(block, position, parent), height);
        }
    }
}

std::string meaning_of(Reason reason) {
    const auto words = sim::rule_words(to_text(reason));
    return words ? fmt::format("{}. {}", words->title, words->meaning) : "";
}

}  // namespace bezant::lab
