// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <utility>

#include "core/base/bytes.hpp"
#include "core/base/result.hpp"
#include "core/ledger/codec.hpp"
#include "core/ledger/transaction.hpp"
#include "core/rules/coin_view.hpp"

namespace bezant::store {

// The records of the index (docs/spec/formats.md, "Index records").

/// The location of a transaction on the indexed chain.
struct TransactionLocation {
    Height height;
    std::uint32_t position = 0;  ///< in its block

    friend auto operator<=>(const TransactionLocation&, const TransactionLocation&) = default;
};

/// The effect of one transaction on one address, and the state after it.
struct AddressEntry {
    TransactionId id;
    Amount received;           ///< sum of its outputs to the address
    Amount spent;              ///< sum of the address's coins that it spends
    Amount balance;            ///< balance after it
    std::uint32_t number = 0;  ///< position in the address's history, from 1

    friend bool operator==(const AddressEntry&, const AddressEntry&) = default;
};

/// An unspent coin of an address. Its outpoint is in the key.
struct AddressCoin {
    Amount amount;
    bool coinbase = false;  ///< whether a coinbase created it, as in Coin::coinbase

    friend bool operator==(const AddressCoin&, const AddressCoin&) = default;
};

/// Returns the key, in the family `transaction_index`, of the hash of the index's last block.
[[nodiscard]] ByteView index_tip_key();

/// Returns the beginning that all keys of an address's history, or of its coins, share.
[[nodiscard]] Bytes history_prefix(const PublicKeyHash& owner);
[[nodiscard]] Bytes coins_prefix(const PublicKeyHash& owner);
/// Returns keys of the history, which sort by time. `history_end` comes before all keys of its
/// height.
[[nodiscard]] Bytes history_key(const PublicKeyHash& owner, const TransactionLocation& location);
[[nodiscard]] Bytes history_end(const PublicKeyHash& owner, Height height);
[[nodiscard]] Bytes address_coin_key(const PublicKeyHash& owner, Height height,
                                     const OutPoint& outpoint);
/// Returns a key that comes after all keys with this prefix.
[[nodiscard]] Bytes end_of(Bytes prefix);

/// Reads what a key contains besides the address.
[[nodiscard]] Result<TransactionLocation, DecodeError> location_from_key(ByteView key);
[[nodiscard]] Result<std::pair<Height, OutPoint>, DecodeError> coin_from_key(ByteView key);

void encode(Encoder& out, const TransactionLocation& location);
void encode(Encoder& out, const AddressEntry& entry);
void encode(Encoder& out, const AddressCoin& coin);
[[nodiscard]] TransactionLocation decode_transaction_location(Decoder& in);
[[nodiscard]] AddressEntry decode_address_entry(Decoder& in);
[[nodiscard]] AddressCoin decode_address_coin(Decoder& in);

}  // namespace bezant::store
