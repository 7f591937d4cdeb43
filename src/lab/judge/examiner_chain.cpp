// SPDX-License-Identifier: Apache-2.0
// Judges the tip and the balances that a node reports.
#include <fmt/format.h>

#include <algorithm>

#include "core/base/hex.hpp"
#include "lab/judge/examiner.hpp"

namespace bezant::lab {

Examiner::Verdict Examiner::check_tip(const BlockHash& reported) {
    const Valid* valid = blocks_.valid(reported);
    if (valid == nullptr) return invalid_tip(reported);
    const Valid* best = tip_;
    for (const Valid* block : added_) {
        if (block->height > best->height) best = block;
    }
    if (valid != tip_ && valid->height <= tip_->height) {
        return mistake("needless_reorganisation",
                       fmt::format("Your node left {} for {}, which is not higher.",
                                   narrator_.name(tip_->hash), narrator_.name(reported)),
                       "The tip changes only for a greater height. Of equal chains, the one that "
                       "was there first stays.");
    }
    if (valid->height < best->height) return tip_too_low(*valid, *best);
    tip_ = valid;
    return {};
}

unexpected<Mistake> Examiner::invalid_tip(const BlockHash& reported) {
    const std::string name = narrator_.name(reported);
    if (const KnownBlocks::Refused* culprit = blocks_.culprit_of(reported)) {
        const std::string why = narrator_.why(culprit->block, culprit->rejection, blocks_);
        if (culprit == blocks_.refused(reported))
            return breach(fmt::format("Your node accepted {}. {}", name, why),
                          culprit->rejection.reason, hints_on_invalid(*culprit));
        return mistake(
            "invalid_parent",
            fmt::format("Your node accepted {0}, which builds on {1}. That one is invalid. {2}",
                        name, narrator_.name(culprit->block), why),
            "A block is valid only if all blocks before it are. Check each one when "
            "its parent is there, also an orphan and a block on another branch." +
                hints_on_invalid(*culprit));
    }
    if (blocks_.orphan(reported) != nullptr) {
        return mistake(
            "unknown_parent",
            fmt::format("Your node accepted {}, though it lacks a block before it.", name),
            "An orphan cannot be checked. It waits until its parent is there.");
    }
    if (std::holds_alternative<Mine>(event())) {
        return mistake("changed_too_early", "Your node made its own block its tip at once.",
                       "`mine` changes nothing, because another miner may be faster. If you win, "
                       "the lab hands the block back.");
    }
    return mistake("unknown_tip",
                   fmt::format("Your node reports the tip {}. No block that it got has this hash.",
                               to_hex(reported.view())),
                   fmt::format("The tip is the hash of the best block's header, first byte first. "
                               "That of {} is {}.",
                               narrator_.name(tip_->hash), to_hex(tip_->hash.view())));
}

unexpected<Mistake> Examiner::tip_too_low(const Valid& reported, const Valid& best) {
    const std::string stays = fmt::format("Its tip is {}.", narrator_.name(reported.hash));
    const std::string name = narrator_.name(best.hash);
    const auto branch = blocks_.chain_to(best);
    const auto is_unproven_orphan = [&](const Valid* block) {
        return were_orphans_.contains(block) && !blocks_.is_on_chain(*block, *tip_);
    };
    if (std::ranges::any_of(branch, is_unproven_orphan)) {
        return mistake(
            "orphan_dropped",
            fmt::format("Your node has all blocks up to {}, and they are valid. {}", name, stays),
            "A block that comes before its parent waits, and is checked when "
            "the parent is there. Several may wait for one parent." +
                hints_on_valid(best));
    }
    if (best.block.header.previous != tip_->hash) {
        return mistake(
            "no_reorganisation",
            fmt::format("Your node did not follow {}, which is valid and the highest. {}", name,
                        stays),
            "The longest valid chain wins, on any branch. A block is checked "
            "with the coins after its own parent." +
                hints_on_valid(best));
    }
    return mistake("valid_block_refused",
                   fmt::format("Your node refused {}, which is valid. {}", name, stays),
                   "A valid block on the tip becomes the tip. Log the rule by which you "
                   "refuse a block." +
                       hints_on_valid(best));
}

Examiner::Verdict Examiner::check_balances(const std::map<PublicKeyHash, Amount>& reported,
                                           const Before& before) {
    auto right = tip_->coins.balances();
    auto told = reported;
    for (const auto& [owner, sum] : reported) right.try_emplace(owner);
    for (const auto& [owner, sum] : right) {
        if (told[owner] == sum) continue;
        return mistake("wrong_balance",
                       fmt::format("After {}, the coins that belong to {} add up to {}. Your node "
                                   "reports {}.",
                                   narrator_.name(tip_->hash), narrator_.name(owner), money(sum),
                                   money(told[owner])),
                       rule_of_balances(before));
    }
    return {};
}

std::string Examiner::rule_of_balances(const Before& before) const {
    if (!blocks_.is_on_chain(*before.tip, *tip_)) {
        return "A reorganisation undoes the blocks that it leaves: the coins that they spent "
               "are back, and those that they made are gone.";
    }
    if (tip_ != before.tip) {
        return "A block removes the coins that its payments spend, and adds all outputs. Those "
               "of the coinbase count at once.";
    }
    if (std::holds_alternative<Start>(event()))
        return "At the start, the coins are the outputs of the genesis block, counted in units. "
               "Add up all coins of each owner.";
    if (!std::holds_alternative<BlockArrives>(event()))
        return "Only a new tip changes the balances. A payment in the mempool does not.";
    return added_.empty() ? "A block that is not accepted changes nothing, even if some of its "
                            "payments are valid. Check it on a copy of the coins."
                          : "A block on another branch changes nothing until its chain is the "
                            "longest.";
}

}  // namespace bezant::lab
