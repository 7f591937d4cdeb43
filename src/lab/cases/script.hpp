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

using Payments = std::vector<Transaction>;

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
    /// The time of the next step. It passes only by `wait` and before `mine`.
    [[nodiscard]] std::uint32_t now() const { return now_; }
    void wait(std::uint32_t seconds) { now_ += seconds; }

    template <class Fixed>
    [[nodiscard]] Fixed any() {
        Fixed value;
        for (Byte& byte : value.bytes) byte = static_cast<Byte>(random_.below(256));
        return value;
    }

    /// Returns random bytes whose second half is out of range. Some libraries throw on that.
    [[nodiscard]] Signature forged_signature() {
        auto signature = any<Signature>();
        signature.bytes.back() = 0xf0;
        return signature;
    }

    [[nodiscard]] const SigningKey& key(Person person) const;
    [[nodiscard]] PublicKeyHash owner(Person person) const;
    [[nodiscard]] const std::string& name(Person person) const;
    /// Returns a person's first or second coin of the genesis block.
    [[nodiscard]] OutPoint coin(Person person, std::uint32_t which = 0) const;
    /// Returns an output of a transaction that this script has signed.
    [[nodiscard]] const Output& output(const OutPoint& coin) const { return outputs_.at(coin); }
    /// Leaves out the coins that do not exist, as a node does that skips such inputs.
    [[nodiscard]] std::vector<Output> spent_by(const Transaction& payment) const;
    /// Returns the bytes of which the payment hash is made.
    [[nodiscard]] Bytes signed_bytes(const Transaction& payment) const;

    /// Returns a payment of a part of the coins to the payee, with a fee and with change. It is
    /// signed after `change` was applied.
    [[nodiscard]] Transaction payment(const std::vector<OutPoint>& coins, Person payee,
                                      const PaymentChange& change = {});
    /// Signs each input with the key that it names.
    void sign(Transaction& payment);
    /// Returns a payment of one coin in equal parts to these owners, with a fee.
    [[nodiscard]] Transaction split(const OutPoint& coin, const std::vector<Person>& owners);
    /// Returns payments of which each spends an output of the one before.
    [[nodiscard]] Payments chained(OutPoint coin, std::size_t count);

    /// Returns a block whose miner takes the subsidy alone, so that a node which miscounts fees
    /// loses only the rules about them. It is signed and mined after `change` was applied.
    [[nodiscard]] Block block(const Block& parent, const Payments& payments = {},
                              const BlockChange& change = {}, Person miner = Person::miner);
    /// Adds the fees of its valid payments to the coinbase of a block that is not yet signed.
    void claim_fees(Block& block) const;
    [[nodiscard]] Block block_at(const Block& parent, std::uint32_t time);
    /// Returns a block of another miner.
    [[nodiscard]] Block rival(const Block& parent, const Payments& payments = {});
    /// Returns a block that breaks many rules, so that a node refuses it if it checks any of them.
    [[nodiscard]] Block invalid(const Block& parent, Payments payments = {});
    /// Gives a block the Merkle root of its transactions, and does its work.
    void seal(Block& block) const;
    [[nodiscard]] Height height_after(const Block& parent) const;
    [[nodiscard]] std::uint32_t median_at(const Block& block) const;

    // These add steps.
    void add(NodeEvent event, bool is_handed_back = false);
    void give(const Transaction& payment);
    void give(const Payments& payments);
    /// Returns the block.
    Block give(const Block& block);
    /// Gives a chain of blocks without payments, and returns its last block.
    Block grow(Block parent, std::size_t count, Person miner = Person::miner);
    void mine(bool is_handed_back);
    /// Connects three peers. From now on they and the node's user take turns in giving things.
    void connect_peers(std::size_t first_turn = 0);
    /// Lets the peers ask for each block that was given, and for its parent.
    void request_all_blocks();

private:
    /// Returns the times of the chain up to a block, from genesis on.
    [[nodiscard]] std::vector<std::uint32_t> times_to(const Block& block) const;
    [[nodiscard]] std::optional<std::string> next_sender();
    void note_outputs(const Transaction& transaction);
    [[nodiscard]] const SigningKey& key_of(const PublicKeyHash& key_hash) const;

    Random random_;
    History history_;
    std::vector<SigningKey> keys_;  ///< by person
    std::vector<Output> allocation_;
    std::map<OutPoint, Output> outputs_;
    std::map<BlockHash, BlockHeader> parents_;  ///< the blocks on which others were made
    std::optional<std::size_t> turn_;           ///< empty without peers
    std::uint32_t now_ = 0;
};

}  // namespace bezant::lab
