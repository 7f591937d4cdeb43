// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <optional>
#include <set>
#include <string>
#include <vector>

#include "lab/history.hpp"
#include "lab/judge/known_blocks.hpp"
#include "lab/judge/narrator.hpp"
#include "lab/protocol/answer.hpp"

namespace bezant::lab {

/// Gives events to a student's node, and judges each answer by lab/handout.md. Where the handout
/// leaves a choice, it follows the node's. It knows only what the node was told, so it serves for
/// any history: a case, a part of one, or a life in a simulation.
class Examiner {
public:
    using Valid = KnownBlocks::Valid;

    /// The program must outlive the examiner.
    Examiner(Setting setting, Program& program);

    /// Starts the node. After a mistake, here or in `play`, nothing more may be played.
    [[nodiscard]] Result<void, Mistake> start();

    /// Whether the handout lets the node expect this event now. Without its earlier steps, a step
    /// may come from an unknown peer, or need a later stage.
    [[nodiscard]] bool admits(const NodeEvent& event) const;

    /// Plays a step that it admits. Returns the node's answer.
    [[nodiscard]] Result<Answer, Mistake> play(const Step& step);

    /// Whether all answers could be read, so that the program can start again.
    [[nodiscard]] bool is_in_step() const { return is_in_step_; }

    /// The steps so far.
    [[nodiscard]] const History& history() const { return history_; }
    /// Returns a failure with this mistake and the history so far.
    [[nodiscard]] Failure failure(Mistake mistake);

    [[nodiscard]] const KnownBlocks& blocks() const { return blocks_; }
    [[nodiscard]] const Valid& tip() const { return *tip_; }
    /// The blocks that became valid in the last step, parents first.
    [[nodiscard]] const std::vector<const Valid*>& added() const { return added_; }

private:
    using Verdict = Result<void, Mistake>;

    /// What one event may have changed.
    struct Before {
        const Valid* tip;
        std::vector<Transaction> mempool;
        bool is_news;  ///< the event has no payment or block that has come before
    };

    [[nodiscard]] const Parameters& parameters() const { return history_.setting.parameters; }
    [[nodiscard]] Stage stage() const { return history_.setting.stage; }
    [[nodiscard]] Height next_height() const { return next(tip_->height); }
    /// The event that is being judged.
    [[nodiscard]] const NodeEvent& event() const { return step_->event; }

    [[nodiscard]] Result<Answer, Mistake> ask(const NodeEvent& question);
    [[nodiscard]] Result<Answer, Mistake> judge(const Step& step);
    /// Lets the examiner know what the event tells the node. Returns whether that is news.
    bool learn();
    /// Returns the mistake of a node that has taken something which breaks a rule.
    [[nodiscard]] unexpected<Mistake> breach(std::string what, Reason reason,
                                             const std::string& hints = {}) const;
    [[nodiscard]] Verdict check_value(const Compute& question, const json::value& value) const;

    // examiner_chain.cpp
    [[nodiscard]] Verdict check_tip(const BlockHash& reported);
    [[nodiscard]] unexpected<Mistake> invalid_tip(const BlockHash& reported);
    [[nodiscard]] unexpected<Mistake> tip_too_low(const Valid& reported, const Valid& best);
    [[nodiscard]] Verdict check_balances(const std::map<PublicKeyHash, Amount>& reported,
                                         const Before& before);
    [[nodiscard]] std::string rule_of_balances(const Before& before) const;

    // examiner_mempool.cpp
    [[nodiscard]] Coins coins_after_mempool() const;
    [[nodiscard]] Result<Amount, Rejection> check_on(const Coins& coins,
                                                     const Transaction& payment);
    [[nodiscard]] Verdict check_mempool(std::vector<TransactionId> reported, const Before& before);
    [[nodiscard]] Verdict take_mempool(std::vector<TransactionId> left, const Before& before);
    [[nodiscard]] unexpected<Mistake> invalid_in_mempool(const std::vector<TransactionId>& left,
                                                         const Before& before);
    [[nodiscard]] Verdict check_nothing_is_missing(const Before& before);

    // examiner_hints.cpp: sentences on what is special about something that the node has judged
    // wrongly, each after a space.
    [[nodiscard]] std::string hints_on_valid(const Transaction& payment, const Coins& coins) const;
    [[nodiscard]] std::string hints_on_valid(const Valid& block) const;
    [[nodiscard]] std::string hints_on_invalid(const Transaction& payment,
                                               const Rejection& rejection) const;
    [[nodiscard]] std::string hints_on_invalid(const KnownBlocks::Refused& refused) const;

    // examiner_making.cpp
    [[nodiscard]] Verdict check_payment_made(const Pay& order,
                                             const std::optional<Transaction>& payment);
    [[nodiscard]] Verdict check_outputs(const Pay& order, const Transaction& payment, Amount fee);
    [[nodiscard]] Verdict check_block_made(const std::optional<Block>& block);
    [[nodiscard]] Verdict check_mining(const Block& block, Amount fees);

    // examiner_gossip.cpp
    [[nodiscard]] Verdict check_gossip(const std::vector<Send>& sends, const Before& before);
    [[nodiscard]] Verdict check_send(const Send& send, const Before& before);
    [[nodiscard]] Verdict check_relay(const std::vector<Send>& sends, const Before& before);
    [[nodiscard]] Verdict check_replies(const std::vector<Send>& sends);

    History history_;
    Program& program_;
    PublicKey public_key_;
    PublicKeyHash own_;
    Narrator narrator_;
    KnownBlocks blocks_;
    const Valid* tip_;
    std::vector<const Valid*> added_;
    std::set<const Valid*> were_orphans_;
    std::vector<Transaction> mempool_;  ///< each after those whose outputs it spends
    std::set<std::string> peers_;
    std::set<Hash256> arrived_;  ///< the hashes of all bytes of each payment and block
    std::set<TransactionId>
        offered_;  ///< came by itself, or was on a chain that the node may have followed
    const Step* step_ = nullptr;
    std::uint32_t time_;
    std::uint64_t number_ = 0;
    std::string lines_;
    bool is_in_step_ = true;
};

/// Returns the failure of a check.
[[nodiscard]] inline unexpected<Mistake> mistake(std::string name, std::string what,
                                                 std::string rule) {
    return unexpected{
        Mistake{.name = std::move(name), .what = std::move(what), .rule = std::move(rule)}};
}

}  // namespace bezant::lab
