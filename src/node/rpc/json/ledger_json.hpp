// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "core/base/hex.hpp"
#include "core/ledger/parameters.hpp"
#include "core/text/json.hpp"
#include "node/running_node.hpp"

namespace bezant::rpc {

// Blocks and transactions as JSON. Names of members are bitcoind's where the meaning is the same.

/// A hash in hexadecimal digits, last byte first, as all of Bitcoin's programs show it.
template <class Hash>
[[nodiscard]] std::string shown_hash(const Hash& hash) {
    return to_hex_reversed(hash.view());
}

/// A compact target in eight hexadecimal digits, as bitcoind's "bits".
[[nodiscard]] std::string shown_bits(CompactTarget target);
/// A number in 64 hexadecimal digits, most significant first.
[[nodiscard]] std::string shown_number(const Uint256& number);

/// The difficulty of a target: how many times harder it is than Bitcoin's easiest one, which is
/// also the main network's. For display only, because it is a floating-point number.
[[nodiscard]] double difficulty_of(CompactTarget target);

[[nodiscard]] json::object output_in_json(const Output& output, std::size_t position,
                                          const Parameters& parameters);
[[nodiscard]] json::object transaction_in_json(const Transaction& transaction,
                                               const Parameters& parameters);
/// A transaction with the block that contains it, which the participant must have.
[[nodiscard]] json::object confirmed_in_json(node::RunningNode& node, BlockIndex block,
                                             TransactionIndex transaction);
/// The bytes of a transaction in hexadecimal digits.
[[nodiscard]] std::string transaction_in_hex(const Transaction& transaction);

[[nodiscard]] json::array keys_in_json(const Signers& keys);

/// What a chain says of a block, beyond the block's own bytes.
struct BlockStanding {
    Height height;
    std::optional<std::uint32_t> confirmations;  ///< nothing if it is not on the best chain
    std::uint32_t median_time = 0;               ///< of the block and up to ten before it
    Uint256 work;                                ///< of the chain up to the block
    std::optional<BlockHash> next;               ///< on the best chain
    std::optional<Archive::Sums> sums;           ///< nothing unless it was found valid
    Signers signed_by{};                         ///< the voters in its certificate
};

/// A header with its position relative to the best chain. `confirmations` is -1 for a block that is
/// not on it.
[[nodiscard]] json::object header_in_json(node::RunningNode& node, BlockIndex block);

/// The participant's best chain: the result of getblockchaininfo.
[[nodiscard]] json::object chain_in_json(node::RunningNode& node);
[[nodiscard]] json::array conditions_in_json(const node::RunningNode& node);

enum class Transactions : std::uint8_t { by_id, whole };
/// A block with its transactions, or only their ids. The participant must have its body.
[[nodiscard]] json::object block_in_json(node::RunningNode& node, BlockIndex block,
                                         Transactions transactions);
/// The same for a block that no node holds.
[[nodiscard]] json::object block_in_json(const Block& block, const BlockStanding& standing,
                                         Transactions transactions, const Parameters& parameters);

}  // namespace bezant::rpc
