// SPDX-License-Identifier: Apache-2.0
// Judges the payments and blocks that a node makes.
#include <fmt/format.h>

#include <algorithm>

#include "core/ledger/codec.hpp"
#include "lab/judge/examiner.hpp"
#include "sim/attacks/support/altered_block.hpp"

namespace bezant::lab {

namespace {

/// The outputs must be those of a valid transaction, so that their sum does not overflow.
Amount given_to(const PublicKeyHash& owner, const Transaction& transaction) {
    Amount sum;
    for (const Output& output : transaction.outputs) {
        if (output.owner == owner) sum.value += output.amount.value;
    }
    return sum;
}

}  // namespace

Examiner::Verdict Examiner::check_payment_made(const Pay& order,
                                               const std::optional<Transaction>& payment) {
    const Coins coins = coins_after_mempool();
    if (!payment) {
        const Amount funds = coins.spendable(own_, next_height(), parameters());
        const auto cost = checked_add(order.amount, order.fee);
        if (!cost || funds < *cost) return {};
        return mistake(
            "not_paid",
            fmt::format("Your node made no payment, though it can spend {}.", money(funds)),
            "Pay whenever your coins suffice. Several coins may be needed, also "
            "outputs of payments in the mempool.");
    }
    narrator_.tell_made(*payment);
    const auto fee = check_on(coins, *payment);
    if (fee) return check_outputs(order, *payment, *fee);
    return breach("Your node made an invalid payment. " +
                      narrator_.why(*payment, fee.error(), coins, next_height()),
                  fee.error().reason);
}

Examiner::Verdict Examiner::check_outputs(const Pay& order, const Transaction& payment,
                                          Amount fee) {
    const std::string rule =
        "A payment spends its coins whole. Give the amount to the payee, and all the rest but the "
        "fee back to yourself as change; the miner gets what you leave out.";
    for (const Output& output : payment.outputs) {
        if (output.owner == own_ || output.owner == order.owner) continue;
        return mistake("wrong_payment",
                       fmt::format("Your node's payment gives {} to {}.", money(output.amount),
                                   narrator_.name(output.owner)),
                       rule);
    }
    if (const Amount given = given_to(order.owner, payment);
        order.owner != own_ && given != order.amount) {
        return mistake("wrong_payment",
                       fmt::format("Your node's payment gives {} to {}, and not {}.", money(given),
                                   narrator_.name(order.owner), money(order.amount)),
                       rule);
    }
    if (fee == order.fee) return {};
    return mistake("wrong_fee",
                   fmt::format("Your node's payment leaves a fee of {}, and not {}.", money(fee),
                               money(order.fee)),
                   rule);
}

Examiner::Verdict Examiner::check_block_made(const std::optional<Block>& block) {
    if (!block) {
        return mistake("not_written", "Your node has no answer yet to `mine`.",
                       "Make a block on your tip: a coinbase, and then the mempool's payments.");
    }
    narrator_.tell_made(*block);
    if (block->header.previous != tip_->hash) {
        return mistake("not_on_tip",
                       fmt::format("Your node's block does not build on its tip, {}.",
                                   narrator_.name(tip_->hash)),
                       "The header's `previous` is the hash of your tip.");
    }
    const auto effect = blocks_.check(*block, time_);
    if (!effect) {
        std::string what =
            "Your node mined an invalid block. " + narrator_.why(*block, effect.error(), blocks_);
        const Reason reason = effect.error().reason;
        if (reason == Reason::unknown_coin) {
            return mistake("unknown_coin", std::move(what),
                           "A payment must come after those whose outputs it spends. Keep the "
                           "order in which they entered your mempool.");
        }
        if (reason == Reason::merkle_root_mismatch) {
            return mistake("merkle_root_mismatch", std::move(what),
                           "The root covers the signatures. Sign the coinbase first, and then "
                           "compute the root of all transactions.");
        }
        return breach(std::move(what), reason);
    }
    Block full = *block;
    full.transactions.resize(1);
    full.transactions.insert(full.transactions.end(), mempool_.begin(), mempool_.end());
    for (const Transaction& payment : mempool_) {
        if (std::ranges::count(block->transactions, transaction_id(payment), transaction_id) > 0 ||
            encoded_size(full) > parameters().block_bytes_max)
            continue;
        return mistake("payment_left_out",
                       fmt::format("Your node's block lacks {}.", narrator_.name(payment)),
                       "A block confirms all payments of your mempool.");
    }
    return check_mining(*block, effect->fees);
}

Examiner::Verdict Examiner::check_mining(const Block& block, Amount fees) {
    const Transaction& coinbase = block.transactions.front();
    const Amount subsidy = subsidy_at(next_height(), parameters());
    if (given_to(own_, coinbase).value != subsidy.value + fees.value) {
        return mistake(
            "wrong_reward",
            fmt::format("Your node's coinbase gives you {}. The subsidy is {}, and the "
                        "fees are {}.",
                        money(given_to(own_, coinbase)), money(subsidy), money(fees)),
            "Pay yourself the subsidy and all fees. What a miner does not take is lost.");
    }
    if (coinbase.inputs.front().public_key != public_key_) {
        return mistake("wrong_reward", "Your node signed its coinbase with another key.",
                       "Use the `private_key` of the last `start`.");
    }
    const std::int64_t time =
        std::max<std::int64_t>(time_, earliest_time(blocks_.context_of(*tip_), parameters()));
    if (block.header.time != time) {
        return mistake(
            "wrong_time",
            fmt::format("Your node's block has the time {}, and not {}.", block.header.time, time),
            "Take the event's time, or the median time of the last 11 blocks plus 1 if that is "
            "later.");
    }
    BlockHeader first = block.header;
    sim::redo_work(first, parameters());
    if (first.nonce == block.header.nonce) return {};
    return mistake("not_first_nonce",
                   fmt::format("Your node's block has the nonce {}, but {} meets the target, too.",
                               block.header.nonce, first.nonce),
                   "Try the nonces in order from 0, and change nothing else meanwhile. The "
                   "simulator counts the tries to decide who wins.");
}

}  // namespace bezant::lab
