// SPDX-License-Identifier: Apache-2.0
// Judges the mempool that a node reports: its payments are valid together, and none is missing.
#include <fmt/format.h>

#include <algorithm>

#include "core/base/hex.hpp"
#include "lab/judge/examiner.hpp"

namespace bezant::lab {

namespace {

bool has_id(const std::vector<Transaction>& payments, const TransactionId& id) {
    return std::ranges::any_of(payments,
                               [&](const Transaction& each) { return transaction_id(each) == id; });
}

}  // namespace

Coins Examiner::coins_after_mempool() const {
    Coins coins = tip_->coins;
    for (const Transaction& payment : mempool_) coins.apply(payment, next_height());
    return coins;
}

Result<Amount, Rejection> Examiner::check_on(const Coins& coins, const Transaction& payment) {
    return coins.check(payment, next_height(), parameters(), blocks_.signatures());
}

Examiner::Verdict Examiner::check_mempool(std::vector<TransactionId> reported,
                                          const Before& before) {
    // Until stage 6 the handout does not say what a block does to the mempool.
    if (stage() < Stage::gossip && std::holds_alternative<BlockArrives>(event())) {
        if (tip_ != before.tip) mempool_.clear();
        return {};
    }
    for (const TransactionId& id : reported) {
        const auto payments = narrator_.with_id(id);
        if (payments.empty()) {
            return mistake(
                "unknown_payment",
                fmt::format("Your node's mempool lists {}, which is the id of no payment "
                            "that it got.",
                            to_hex(id.view())),
                "`mempool` lists ids as in stage 1: they do not cover signatures.");
        }
        const std::string name = narrator_.name(payments.back());
        if (std::ranges::count(reported, id) > 1) {
            return mistake("coin_already_spent",
                           fmt::format("Your node's mempool has {} twice.", name),
                           "A payment that is in the mempool has spent its coins. If it comes "
                           "again, ignore it.");
        }
        if (std::holds_alternative<Pay>(event()) && !has_id(before.mempool, id)) {
            return mistake("changed_too_early",
                           fmt::format("Your node added {} to its mempool at once.", name),
                           "`pay` changes nothing. The lab hands the payment back.");
        }
        if (!offered_.contains(id)) {
            return mistake(
                "unknown_payment",
                fmt::format("Your node's mempool has {}, which was only in a block that was never "
                            "on its chain.",
                            name),
                "A payment enters the mempool by a `payment` event, or from a block that you "
                "leave. An invalid block, or one on another branch, adds none.");
        }
    }
    if (auto taken = take_mempool(std::move(reported), before); !taken) return taken;
    return check_nothing_is_missing(before);
}

// The node lists its payments in any order. Of two that conflict, the newer one is to blame.
Examiner::Verdict Examiner::take_mempool(std::vector<TransactionId> left, const Before& before) {
    std::ranges::stable_partition(
        left, [&](const TransactionId& id) { return has_id(before.mempool, id); });
    Coins coins = tip_->coins;
    mempool_.clear();
    const auto take = [&](const TransactionId& id) {
        for (const Transaction& payment : narrator_.with_id(id)) {
            if (!check_on(coins, payment)) continue;
            coins.apply(payment, next_height());
            mempool_.push_back(payment);
            return true;
        }
        return false;
    };
    for (auto taken = std::ranges::find_if(left, take); taken != left.end();
         taken = std::ranges::find_if(left, take))
        left.erase(taken);
    if (left.empty()) return {};
    return invalid_in_mempool(left, before);
}

unexpected<Mistake> Examiner::invalid_in_mempool(const std::vector<TransactionId>& left,
                                                 const Before& before) {
    const Coins coins = coins_after_mempool();
    // A payment may be invalid only because it spends an output of another invalid one.
    const auto is_child = [&](const TransactionId& id) {
        return std::ranges::any_of(narrator_.with_id(id).back().inputs, [&](const Input& input) {
            return std::ranges::count(left, input.previous.transaction) > 0;
        });
    };
    const TransactionId id = *std::ranges::find_if_not(left, is_child);
    const Transaction payment = narrator_.with_id(id).back();
    const Rejection rejection = check_on(coins, payment).error();
    const std::string name = narrator_.name(payment);
    const std::string why = narrator_.why(payment, rejection, coins, next_height());
    const bool is_confirmed =
        tip_->coins.find({.transaction = id, .index = 0}).state != CoinState::unknown;
    const std::string refill =
        "When the tip changes, check all payments of the mempool again, "
        "and keep only those that are still valid.";
    if (is_confirmed) {
        return mistake(
            "already_confirmed",
            fmt::format("Your node's mempool has {}, which is in the chain already.", name),
            tip_ == before.tip ? "Its coins are spent, so it is not valid again." : refill);
    }
    if (tip_ == before.tip)
        return breach(fmt::format("Your node accepted {}. {}", name, why), rejection.reason,
                      hints_on_invalid(payment, rejection));
    return mistake("mempool_not_cleaned",
                   fmt::format("After {}, your node's mempool has {}. {}",
                               narrator_.name(tip_->hash), name, why),
                   refill);
}

Examiner::Verdict Examiner::check_nothing_is_missing(const Before& before) {
    const std::string returning =
        "In a reorganisation, the payments of the blocks that you leave return to the mempool, "
        "oldest first. Check the old mempool after them, since it may spend their outputs.";
    // A node may have followed one of these blocks for a moment, and lost payments to it.
    if (std::ranges::any_of(added_, [&](const Valid* block) {
            return block->height > before.tip->height && !blocks_.is_on_chain(*block, *tip_);
        }))
        return {};
    const Coins coins = coins_after_mempool();
    for (const Transaction& payment : before.mempool) {
        if (has_id(mempool_, transaction_id(payment))) continue;
        if (tip_ != before.tip && !check_on(coins, payment)) continue;
        return mistake(
            "payment_dropped",
            fmt::format("Your node dropped {} from its mempool.", narrator_.name(payment)),
            blocks_.is_on_chain(*before.tip, *tip_)
                ? "A payment stays in the mempool until a block confirms it or makes it invalid. "
                  "Of two that spend one coin, the first stays."
                : returning);
    }
    for (const Valid* block : blocks_.chain_to(*before.tip)) {
        if (blocks_.is_on_chain(*block, *tip_)) continue;
        for (const Transaction& payment : block->block.transactions) {
            if (!check_on(coins, payment)) continue;
            return mistake("payment_not_returned",
                           fmt::format("Your node has left {} and lost {}, which is still valid.",
                                       narrator_.name(block->hash), narrator_.name(payment)),
                           returning);
        }
    }
    const auto* paid = std::get_if<PaymentArrives>(&event());
    if (paid == nullptr || !check_on(coins, paid->payment)) return {};
    return mistake(
        "valid_payment_refused",
        fmt::format("Your node refused {}, which is valid.", narrator_.name(paid->payment)),
        "A valid payment enters the mempool. Log the rule by which you refuse one." +
            hints_on_valid(paid->payment, coins));
}

}  // namespace bezant::lab
