// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "core/base/random.hpp"
#include "lab/history.hpp"

namespace bezant::lab {

/// The people of a case. The seed decides their names; the node has the key of `you`.
enum class Person : std::uint8_t { first, second, third, miner, you };

/// Returns the name of an output as a coin.
[[nodiscard]] inline OutPoint coin_of(const Transaction& transaction, std::uint32_t index = 0) {
    return {.transaction = transaction_id(transaction), .index = index};
}

/// Writes the history of one case, on a network of its own. Keys, names, amounts and the target
/// follow from the random numbers. Each person has two coins in the genesis block.
class Script {
public:
    using PaymentChange = std::function<void(Transaction&)>;
    using BlockChange = std::function<void(Block&)>;

    Script(Stage stage, Random random);

    /// Gives the network another target. Call it before anything is made.
    void set_hashes_per_block(std::uint64_t hashes);

    [[nodiscard]] const History& history() const { return history_; }
    [[nodiscard]] const Parameters& parameters() const { return history_.setting.parameters; }
    [[nodiscard]] const Block& genesis() const { return parameters().genesis; }
    [[nodiscard]] Random& random() { return random_; }
    /// The time of the next step.
    [[nodiscard]] std::uint32_t now() const { return now_; }
    void wait(std::uint32_t seconds) { now_ += seconds; }

    template <class Fixed>
    [[nodiscard]] Fixed any() {
        Fixed value;
        for (Byte& byte : value.bytes) byte = static_cast<Byte>(random_.below(256));
        return value;
    }

    [[nodiscard]] const SigningKey& key(Person person) const;
    [[nodiscard]] PublicKeyHash owner(Person person) const;
    [[nodiscard]] const std::string& name(Person person) const;
    /// Returns a person's first or second coin of the genesis block.
    [[nodiscard]] OutPoint coin(Person person, std::uint32_t which = 0) const;
    /// Returns an output of a transaction that this script has signed.
    [[nodiscard]] const Output& output(const OutPoint& coin) const { return outputs_.at(coin); }
    [[nodiscard]] std::vector<Output> spent_by(const Transaction& payment) const;

    /// Returns a payment of a part of the coins to the payee, with a fee and with change. It is
    /// signed after `change` was applied.
    [[nodiscard]] Transaction payment(const std::vector<OutPoint>& coins, Person payee,
                                      const PaymentChange& change = {});
    /// Signs each input with the key that it names. An unknown coin counts as the first input's.
    void sign(Transaction& payment);

    /// Returns a block whose miner takes all that it may. It is signed and mined after `change`
    /// was applied.
    [[nodiscard]] Block block(const Block& parent, const std::vector<Transaction>& payments = {},
                              const BlockChange& change = {}, Person miner = Person::miner);
    /// Gives a block the Merkle root of its transactions, and does its work.
    void seal(Block& block);

    // These add a step.
    void add(NodeEvent event, std::string lesson = {});
    void give(const Transaction& payment, std::string lesson = {});
    /// Returns the block.
    Block give(const Block& block, std::string lesson = {});
    /// Gives a chain of blocks without payments, and returns its last block.
    Block grow(Block parent, std::uint32_t count);
    void connect(Person peer) { add(PeerConnects{name(peer)}); }
    void send(Person peer, const Transaction& payment) { add(PaymentArrives{name(peer), payment}); }
    Block send(Person peer, const Block& block);
    void order(Person payee, Amount amount, Amount fee);

private:
    void note_outputs(const Transaction& transaction);
    [[nodiscard]] const SigningKey& key_of(const PublicKeyHash& key_hash) const;

    Random random_;
    History history_;
    std::vector<SigningKey> keys_;  ///< by person
    std::vector<Output> allocation_;
    std::map<OutPoint, Output> outputs_;
    std::map<BlockHash, Height> heights_;
    std::uint32_t now_ = 0;
};

}  // namespace bezant::lab
