// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <span>
#include <vector>

#include "core/base/amount.hpp"
#include "core/base/strong_integer.hpp"
#include "core/crypto/ed25519.hpp"
#include "core/crypto/hash.hpp"
#include "core/ledger/identifiers.hpp"

namespace bezant {

/// Identifies a coin: an output, by the id of its transaction and its position there.
struct OutPoint {
    TransactionId transaction;
    std::uint32_t index = 0;

    friend auto operator<=>(const OutPoint&, const OutPoint&) = default;
};

/// The output index that marks the input of a coinbase. No transaction has so many outputs.
inline constexpr std::uint32_t coinbase_output_index = 0xffffffff;

/// Spends one coin. Names the coin and the owner's public key, and holds that key's signature of
/// the whole transaction.
struct Input {
    OutPoint previous;
    PublicKey public_key;
    Signature signature;

    friend bool operator==(const Input&, const Input&) = default;
};

/// Creates a coin: an amount for the owner of the key with this hash.
struct Output {
    Amount amount;
    PublicKeyHash owner;

    friend bool operator==(const Output&, const Output&) = default;
};

/// A payment, or the coinbase of a block.
///
/// A coinbase has one input, whose output index is coinbase_output_index. Where other inputs name a
/// transaction, it has 32 bytes that the miner chooses (the extranonce). Its public key is the
/// miner's, and its lock_height is the height of the block. Its signature covers the parent block
/// and the payments but not the extranonce (coinbase_signature_message), so mining programs can
/// change the extranonce without the key.
struct Transaction {
    std::uint32_t version = 1;
    std::vector<Input> inputs;
    std::vector<Output> outputs;
    Height lock_height;  ///< a payment is valid in blocks of this height and above

    [[nodiscard]] bool is_coinbase() const {
        return inputs.size() == 1 && inputs.front().previous.index == coinbase_output_index;
    }

    friend bool operator==(const Transaction&, const Transaction&) = default;
};

/// Returns the id, which does not depend on the signatures.
[[nodiscard]] TransactionId transaction_id(const Transaction& transaction);
/// Returns the id that covers the signatures, too.
[[nodiscard]] FullTransactionId full_transaction_id(const Transaction& transaction);
/// Returns the full id of a transaction that is given by its encoding.
[[nodiscard]] FullTransactionId full_transaction_id(ByteView encoding);
/// Returns the owner of the coins that this key can spend.
[[nodiscard]] PublicKeyHash public_key_hash(const PublicKey& key);

/// Returns the hash that every input of a payment signs. It covers the hash of the genesis block,
/// the whole transaction without signatures, and the amounts and owners of the coins it spends.
/// `spent` has these coins, one for each input, in order.
[[nodiscard]] Hash256 signature_message(const Transaction& transaction,
                                        std::span<const Output> spent, const BlockHash& genesis);

/// Returns the hash that a miner signs with the key in its coinbase. It covers the hash of the
/// genesis block, the parent block, the coinbase without signature and with zeros as extranonce,
/// and the merkle root of the payments (zeros if there are none).
[[nodiscard]] Hash256 coinbase_signature_message(const Transaction& coinbase,
                                                 const BlockHash& previous,
                                                 const MerkleRoot& payments,
                                                 const BlockHash& genesis);

}  // namespace bezant
