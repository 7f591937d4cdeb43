// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <functional>
#include <string>

#include "core/chain/stored_facts.hpp"
#include "core/ledger/parameters.hpp"
#include "node/store/coin_changes.hpp"
#include "node/store/database.hpp"
#include "node/store/records.hpp"

namespace bezant::store {

/// Reads one network's ledger from a database. A new ledger consists of the genesis block and its
/// coins. Each call costs a look-up, no matter how many coins and blocks there are.
class StoredLedger final : public StoredFacts {
public:
    /// Opens the store in this folder, or creates one. An existing store must belong to this
    /// network and have a known format.
    [[nodiscard]] static Result<std::unique_ptr<StoredLedger>> open(const std::string& folder,
                                                                    const Parameters& parameters,
                                                                    DatabaseOptions options = {});

    /// Opens the store in this folder for reading, whatever its network. Nothing in the folder is
    /// changed, so it may be read-only.
    [[nodiscard]] static Result<std::unique_ptr<StoredLedger>> open_to_read(
        const std::string& folder, DatabaseOptions options = {});

    [[nodiscard]] std::optional<Coin> coin(const OutPoint& outpoint) const override;
    [[nodiscard]] std::optional<Block> block(const BlockHash& hash) const override;
    [[nodiscard]] std::optional<Certificate> certificate(const BlockHash& hash) const override;
    [[nodiscard]] std::optional<std::vector<SpentCoin>> spent_by(
        const BlockHash& hash) const override;
    void each_coin(const std::function<bool(const OutPoint& outpoint, const Coin& coin)>& visit)
        const override;

    /// Returns the encoding of a stored block.
    [[nodiscard]] std::optional<Bytes> block_bytes(const BlockHash& hash) const;

    /// Returns the parameters of the ledger's network.
    [[nodiscard]] Parameters parameters() const;
    /// Returns the last block of the stored chain. The stored coins are those after this block.
    [[nodiscard]] BlockHash tip() const;
    /// Visits every block except genesis in order of arrival, with its sequence number, from 1.
    void each_block(
        const std::function<void(std::uint64_t sequence, const BlockRecord& record)>& visit) const;

    [[nodiscard]] Database& database() { return database_; }
    [[nodiscard]] const Database& database() const { return database_; }

private:
    explicit StoredLedger(Database database) : database_(std::move(database)) {}

    [[nodiscard]] bool is_new() const;
    [[nodiscard]] std::optional<Error> format_error() const;
    [[nodiscard]] std::optional<Error> network_error(const Parameters& parameters) const;
    [[nodiscard]] std::optional<Error> create(const Parameters& parameters);
    template <class Record>
    [[nodiscard]] std::optional<Record> read(Family family, ByteView key,
                                             Record (*decode)(Decoder&)) const;

    Database database_;
};

/// The key of a block's certificate in the family `blocks`.
[[nodiscard]] Bytes certificate_key(const BlockHash& block);

/// Keys of the family `meta`.
[[nodiscard]] ByteView meta_format();
[[nodiscard]] ByteView meta_parameters();
[[nodiscard]] ByteView meta_tip();
[[nodiscard]] ByteView meta_addresses();
[[nodiscard]] ByteView meta_set_aside();

/// Puts the hashes of the blocks that are set aside, and the format version that they need.
void put_set_aside(Database::Batch& batch, ByteView hashes);

/// Puts the changes of a step from a block to its child, or back, into the batch and the coin
/// changes; the caller writes the coin changes to the batch. A batch may contain several such
/// steps, beginning above height `start`. Coins created above `start` are not in the store yet, so
/// spending them removes nothing, and `effect.created` may omit coins that a later step of the
/// batch spends.
void connect(Database::Batch& batch, CoinChanges& coins, const BlockHash& block,
             const BlockEffect& effect, Height start);
void disconnect(Database::Batch& batch, CoinChanges& coins, const BlockHash& block,
                const BlockEffect& effect);

}  // namespace bezant::store
