// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <map>
#include <string>
#include <vector>

#include "lab/history.hpp"
#include "lab/judge/known_blocks.hpp"

namespace bezant::lab {

/// Returns an amount without needless zeros: "10 BZT", "0.25 BZT".
[[nodiscard]] std::string money(Amount amount);
/// Returns the text with a capital first letter.
[[nodiscard]] std::string capitalised(std::string text);

/// Tells a history in names and amounts. Payments are numbered in the order in which they appear.
/// Blocks are named by their heights: "block 2", and "block 2b" for its first rival. In a pictured
/// history they are "Bob's payment of 2 BZT to Alice" and "Bob's block 2".
class Narrator {
public:
    /// The setting must outlive the narrator.
    Narrator(const Setting& setting, const PublicKeyHash& own);

    /// Adds a line for the event with this number and time, and lines for the payments in it.
    void tell(const NodeEvent& event, std::uint64_t number, std::uint32_t time);
    /// Adds what the node has made.
    void tell_made(const Transaction& payment);
    void tell_made(const Block& block);
    [[nodiscard]] const std::vector<std::string>& lines() const { return lines_; }

    /// Returns "Alice", "you" for the node's own key, or "a stranger".
    [[nodiscard]] std::string name(const PublicKeyHash& owner) const;
    [[nodiscard]] std::string name(const Transaction& transaction);
    [[nodiscard]] std::string name(const BlockHash& block);
    [[nodiscard]] std::string name(const Block& block);
    /// Returns "Alice's coin of 10 BZT", with its origin unless that is the genesis block.
    [[nodiscard]] std::string name(const OutPoint& coin) const;

    /// Returns all transactions with this id that have appeared, the latest last.
    [[nodiscard]] std::vector<Transaction> with_id(const TransactionId& id) const;

    // These return a sentence that says why the rules refuse something (narrator_reasons.cpp).

    /// `before` are the coins on which the payment was checked, for a block of this height.
    [[nodiscard]] std::string why(const Transaction& payment, const Rejection& rejection,
                                  const Coins& before, Height height);
    /// The block's parent must be valid, unless the Merkle root is wrong.
    [[nodiscard]] std::string why(const Block& block, const Rejection& rejection,
                                  const KnownBlocks& blocks);

private:
    struct Named {
        Transaction transaction;
        TransactionId id;
        std::string name;
    };
    struct NamedBlock {
        Height height;
        std::string name;
    };

    void add_step(const std::string& sentence);
    void tell_arrival(const BlockArrives& event, std::uint32_t time);
    /// Adds a line for each of the block's transactions that has not been told.
    void tell_contents(const Block& block);
    void tell_payment(const Transaction& payment);
    [[nodiscard]] std::string whose(const PublicKeyHash& owner) const;
    NamedBlock& note(const BlockHash& block, Height height);
    [[nodiscard]] const Named* find(const Transaction& transaction) const;
    [[nodiscard]] std::string outputs_of(const Transaction& transaction) const;
    [[nodiscard]] std::string why_of_input(const Transaction& payment, const Rejection& rejection,
                                           const Coins& before, Height height);
    [[nodiscard]] std::string why_of_reward(const Block& block, const Rejection& rejection,
                                            const KnownBlocks::Valid& parent);

    const Setting& setting_;
    PublicKeyHash own_;
    std::vector<std::string> lines_;
    std::vector<Named> transactions_;
    std::map<BlockHash, NamedBlock> blocks_;
    std::map<BlockHash, Block> told_blocks_;
    std::uint64_t event_ = 0;  ///< the number of the last one
    std::size_t payments_ = 0;
};

/// Returns the sentences of data/rules.json about a rule.
[[nodiscard]] std::string meaning_of(Reason reason);

}  // namespace bezant::lab
