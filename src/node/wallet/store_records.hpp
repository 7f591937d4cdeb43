// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <optional>

#include "core/ledger/codec.hpp"
#include "node/store/database.hpp"

namespace bezant::node {

// A node keeps two counts for each wallet in its own store, apart from the wallet's files
// (docs/spec/formats.md, "Wallet records"). `wallet` is the key hash of the wallet's first address.

/// If a wallet's file or database has less than these counts, it is an old copy.
struct WalletCounts {
    std::uint32_t issued = 0;  ///< receiving addresses that were handed out
    std::uint64_t texts = 0;   ///< idempotency keys, labels and requests in its database

    friend bool operator==(const WalletCounts&, const WalletCounts&) = default;
};

/// Returns a wallet's counts, or nothing if it never used this store with a database.
[[nodiscard]] std::optional<WalletCounts> counts_in_store(store::Database& store,
                                                          const PublicKeyHash& wallet);
/// Stores the counts, but never lowers `issued`. Ends the program if the write fails.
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
