// SPDX-License-Identifier: Apache-2.0
#include "node/store/ledger_storage.hpp"

#include <ranges>
#include <utility>

#include "core/base/check.hpp"
#include "core/ledger/codec.hpp"

namespace bezant::store {

namespace {

/// A batch is at most about this many times as long as its blocks, because it also has the coins
/// that they create and spend.
constexpr std::size_t batch_bytes_per_block_byte = 3;

/// Returns the encoding of a block from the archive's tables.
Bytes bytes_of_block(const Archive& archive, BlockIndex block) {
    const std::span<const TransactionIndex> body = archive.body(block);
    Bytes bytes;
    bytes.reserve(header_bytes + encoded_size_of_size(body.size()) + archive.body_bytes(block));
    Encoder out{bytes};
    encode(out, archive.blocks()[block].header);
    out.size(body.size());
    for (const TransactionIndex index : body)
        encode(out, archive.transactions()[index].transaction);
    return bytes;
}

}  // namespace

Result<std::vector<BlockIndex>, StorageError> LedgerStorage::load() {
    std::vector<BlockIndex> blocks;
    bool connected = true;
    ledger_.each_block([&](std::uint64_t sequence, const BlockRecord& record) {
        next_sequence_ = sequence + 1;
        connected = connected && archive_.blocks().find(record.header.previous).has_value();
        if (connected) blocks.push_back(archive_.recall(record.header, record.sums));
    });
    const auto tip = archive_.blocks().find(ledger_.tip());
    if (!connected || !tip) return unexpected{StorageError::corrupt};
    archive_.resume_above(*tip);
    return blocks;
}

std::optional<std::vector<BlockIndex>> LedgerStorage::load_set_aside() const {
    const auto hashes = ledger_.database().get(Family::meta, meta_set_aside());
    if (!hashes) return std::nullopt;
    std::vector<BlockIndex> blocks;
    for (Decoder in{*hashes}; in.left() > 0 && !in.failed();) {
        const auto block = archive_.blocks().find(in.fixed<BlockHash>("block hash"));
        if (block) blocks.push_back(*block);
    }
    return blocks;
}

Result<void, StorageError> LedgerStorage::append(BlockIndex block) {
    appended_.push_back(block);
    return {};
}

Result<void, StorageError> LedgerStorage::sync(BlockIndex tip) {
    if (auto finished = finish_sync(); !finished) return finished;
    if (appended_.empty() && tip == archive_.stored_tip() && !set_aside_) return {};
    Move move{.tip = tip, .appended = std::exchange(appended_, {})};
    Database::Batch batch = batch_for(move);
    const auto written = ledger_.database().write(std::move(batch));
    if (written) set_aside_.reset();
    return settle(std::move(move), written);
}

void LedgerStorage::begin_sync(BlockIndex tip) {
    CHECK(!under_way_, "one sync is finished before the next begins");
    CHECK(can_begin_sync(tip), "the stored chain only grows while another thread writes");
    under_way_ = Move{.tip = tip, .appended = std::exchange(appended_, {})};
    ledger_.database().begin_write(batch_for(*under_way_));
}

Result<void, StorageError> LedgerStorage::finish_sync() {
    if (!under_way_) return {};
    return settle(*std::exchange(under_way_, std::nullopt), ledger_.database().finish_write());
}

Database::Batch LedgerStorage::batch_for(const Move& move) {
    std::size_t bytes = 0;
    for (const BlockIndex block : move.appended) bytes += archive_.body_bytes(block);
    Database::Batch batch{ledger_.database(), batch_bytes_per_block_byte * bytes};
    put_blocks(batch, move.appended);
    move_to(batch, move.tip);
    if (set_aside_) {
        Bytes hashes;
        for (const BlockIndex block : *set_aside_)
            Encoder{hashes}.raw(archive_.blocks()[block].hash.view());
        put_set_aside(batch, hashes);
    }
    return batch;
}

/// Notes the result of a write.
Result<void, StorageError> LedgerStorage::settle(Move move, Result<void, StorageError> written) {
    if (written) {
        next_sequence_ += move.appended.size();
        for (const BlockIndex block : move.appended) archive_.note_stored(block);
        archive_.note_stored_tip(move.tip);
    } else {
        appended_.insert(appended_.begin(), move.appended.begin(), move.appended.end());
    }
    notify_companions(written.has_value());
    return written;
}

void LedgerStorage::notify_companions(bool written) {
    for (LedgerCompanion* const companion : companions_) companion->on_written(written);
}

void LedgerStorage::put_blocks(Database::Batch& batch, std::span<const BlockIndex> appended) const {
    std::uint64_t sequence = next_sequence_;
    for (const BlockIndex block : appended) {
        const BlockNode& node = archive_.blocks()[block];
        batch.put(Family::blocks, node.hash.view(), bytes_of_block(archive_, block));
        if (const auto certificate = archive_.certificate(block))
            batch.put(Family::blocks, certificate_key(node.hash), encoded(*certificate));
        batch.put(Family::block_index, sequence_key(sequence++),
                  bytes_of(BlockRecord{.header = node.header, .sums = archive_.sums(block)}));
    }
}

void LedgerStorage::move_to(Database::Batch& batch, BlockIndex tip) {
    const BlockTree& blocks = archive_.blocks();
    const BlockIndex fork = blocks.fork_point(archive_.stored_tip(), tip);
    CoinChanges coins;
    for (BlockIndex block = archive_.stored_tip(); block != fork; block = blocks[block].parent)
        step_back(batch, coins, block);
    std::vector<BlockIndex> forward;
    for (BlockIndex block = tip; block != fork; block = blocks[block].parent)
        forward.push_back(block);
    for (const BlockIndex block : forward | std::views::reverse)
        step_forward(batch, coins, block, blocks[fork].height, tip);
    std::move(coins).write_to(batch);
    batch.put(Family::meta, meta_tip(), blocks[tip].hash.view());
}

/// Removes coins from the effect that are spent on the way to the tip.
BlockEffect LedgerStorage::without_spent_coins(BlockEffect effect, BlockIndex block,
                                               BlockIndex tip) const {
    auto created = effect.created.begin();
    auto kept = created;
    for (const TransactionIndex transaction : archive_.body(block)) {
        for (const CoinIndex coin : archive_.transactions()[transaction].creates) {
            if (archive_.coins().spender_at(coin, tip, archive_.blocks()) == no_block)
                *kept++ = *created;
            ++created;
        }
    }
    effect.created.erase(kept, effect.created.end());
    return effect;
}

ChainStep LedgerStorage::step_of(BlockIndex block, const BlockEffect& effect) const {
    const BlockNode& node = archive_.blocks()[block];
    ChainStep step{.hash = node.hash,
                   .height = node.height,
                   .header = node.header,
                   .transactions = {},
                   .spent = effect.spent};
    for (const TransactionIndex index : archive_.body(block))
        step.transactions.push_back(&archive_.transactions()[index].transaction);
    return step;
}

void LedgerStorage::step_back(Database::Batch& batch, CoinChanges& coins, BlockIndex block) {
    const BlockEffect effect = archive_.effect_of(block);
    disconnect(batch, coins, archive_.blocks()[block].hash, effect);
    if (companions_.empty()) return;
    const ChainStep step = step_of(block, effect);
    for (LedgerCompanion* const companion : companions_) companion->disconnect(step, batch);
}

void LedgerStorage::step_forward(Database::Batch& batch, CoinChanges& coins, BlockIndex block,
                                 Height fork, BlockIndex tip) {
    const BlockEffect effect = without_spent_coins(archive_.effect_of(block), block, tip);
    connect(batch, coins, archive_.blocks()[block].hash, effect, fork);
    if (companions_.empty()) return;
    const ChainStep step = step_of(block, effect);
    for (LedgerCompanion* const companion : companions_) companion->connect(step, batch);
}

}  // namespace bezant::store
