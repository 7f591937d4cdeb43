// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <optional>

#include "core/ledger/codec.hpp"
#include "node/store/database.hpp"

namespace bezant::node {

// What a node's store knows of a wallet (docs/spec/formats.md, "Wallet records"). There a wallet is
// named by the owner of its first address.

/// By these numbers a wallet notices that its file or its database is an old copy.
struct WalletCounts {
    std::uint32_t issued = 0;  ///< addresses
    std::uint64_t texts = 0;   ///< idempotency keys and labels in its database

    friend bool operator==(const WalletCounts&, const WalletCounts&) = default;
};

/// Returns a wallet's counts, or nothing if it never used this store with a database.
[[nodiscard]] std::optional<WalletCounts> counts_in_store(store::Database& store,
                                                          const PublicKeyHash& wallet);
/// Stores them, unless the store has them. `issued` never falls.
void store_counts(store::Database& store, const PublicKeyHash& wallet, WalletCounts counts);

/// Decodes a record of the store, and ends the program if it is damaged.
template <class Value>
[[nodiscard]] Value stored_value(const store::Database& store, ByteView bytes,
                                 Value (*decode)(Decoder&)) {
    auto value = whole(bytes, decode);
    if (!value) store.fail(to_text(value.error()));
    return *std::move(value);
}

}  // namespace bezant::node
