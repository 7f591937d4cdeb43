// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <optional>
#include <vector>

#include "node/store/database.hpp"
#include "node/store/index/index_records.hpp"

namespace bezant::store {

/// An entry of an address's history, with the position of its transaction.
struct HistoryLine {
    TransactionLocation location;
    AddressEntry entry;

    friend bool operator==(const HistoryLine&, const HistoryLine&) = default;
};

/// Reads a store's index, which describes the chain up to the index's last block. A call costs a
/// look-up and the size of its result, no matter how long an address's history is.
class IndexReader {
public:
    explicit IndexReader(const Database& database) : database_(database) {}

    /// Returns the last block of the index, or nothing if there is no index.
    [[nodiscard]] std::optional<BlockHash> tip() const;

    /// Returns the position of a transaction if it is on the chain.
    [[nodiscard]] std::optional<TransactionLocation> find(const TransactionId& id) const;

    /// Returns the entry that this transaction made for the address.
    [[nodiscard]] std::optional<AddressEntry> entry(const PublicKeyHash& owner,
                                                    const TransactionLocation& location) const;
    /// Returns the address's last entry, which has its balance. All amounts are zero if there is
    /// none.
    [[nodiscard]] AddressEntry last(const PublicKeyHash& owner) const;
    /// Returns the last entry from blocks below this height.
    [[nodiscard]] AddressEntry last_below(const PublicKeyHash& owner, Height height) const;

    /// Returns up to `count` entries, newest first. With `before`, only entries older than that
    /// transaction.
    [[nodiscard]] std::vector<HistoryLine> history(
        const PublicKeyHash& owner, std::size_t count,
        const std::optional<TransactionLocation>& before = {}) const;
    /// Returns for each address the location of its first entry at or after `from`, if it has one.
    [[nodiscard]] std::vector<std::optional<TransactionLocation>> next_entries(
        std::span<const PublicKeyHash> owners, const TransactionLocation& from) const;

    /// Returns up to `count` unspent coins, those of the highest block first. With `after`, only
    /// coins that follow this one in that order; its height is that of the block that created it.
    [[nodiscard]] std::vector<SpentCoin> coins(
        const PublicKeyHash& owner, std::size_t count,
        const std::optional<std::pair<Height, OutPoint>>& after = {}) const;
    /// Returns a coin of the address if it is unspent.
    [[nodiscard]] std::optional<AddressCoin> coin(const PublicKeyHash& owner, Height height,
                                                  const OutPoint& outpoint) const;

private:
    [[nodiscard]] AddressEntry last_before(const PublicKeyHash& owner, const Bytes& end) const;

    const Database& database_;
};

}  // namespace bezant::store
