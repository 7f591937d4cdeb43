// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <optional>

#include "node/driver/driver.hpp"
#include "node/wallet/wallet_database.hpp"

namespace bezant::node {

// What a node's store knows of a wallet (docs/formats.md, "Wallet records"). There a wallet is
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

/// Adds the records of a released program to a wallet's database, unless it has them: unconfirmed
/// payments, idempotency keys and the number of issued addresses. The wallet then reads the chain
/// again for the rest. The records stay unchanged, and the database gets all or nothing, so a kill
/// does no harm. `content` is what the database held; the result says whether that has changed.
[[nodiscard]] Result<bool> import_released_records(Driver& driver, const PublicKeyHash& wallet,
                                                   const WalletContent& content,
                                                   WalletDatabase& database, Time now);

}  // namespace bezant::node
