// SPDX-License-Identifier: Apache-2.0
#include "node/store/stored_block.hpp"

#include <algorithm>

#include "node/store/index/index_reader.hpp"

namespace bezant::store {

namespace {

/// A coin that a block spent, and the location of the transaction that created it.
struct Source {
    TransactionLocation location;
    OutPoint outpoint;
    std::size_t order = 0;  ///< position among the coins that the block spent
};

Block body_of(StoredLedger& ledger, const BlockHash& hash) {
    auto block = ledger.block(hash);
    if (!block) ledger.database().fail(Damage{.what = "a stored block is missing"});
    return *std::move(block);
}

std::vector<Source> sources_of(StoredLedger& ledger, const Block& block) {
    const IndexReader index{ledger.database()};
    std::vector<Source> sources;
    for (const Transaction& transaction : block.transactions) {
        if (transaction.is_coinbase()) continue;
        for (const Input& input : transaction.inputs) {
            const auto location = index.find(input.previous.transaction);
            if (!location) ledger.database().fail("the index lacks a transaction of its chain");
            sources.push_back({*location, input.previous, sources.size()});
        }
    }
    return sources;
}

Coin coin_in(StoredLedger& ledger, const Block& block, const Source& source) {
    const auto& [location, outpoint, order] = source;
    if (location.position >= block.transactions.size() ||
        outpoint.index >= block.transactions[location.position].outputs.size())
        ledger.database().fail("the index refers to a transaction that does not exist");
    const Transaction& transaction = block.transactions[location.position];
    return {.output = transaction.outputs[outpoint.index],
            .height = location.height,
            .coinbase = transaction.is_coinbase() && location.height > Height{}};
}

}  // namespace

StoredBlock read_stored_block(StoredLedger& ledger, const Archive& archive, Height height) {
    const BlockTree& blocks = archive.blocks();
    const BlockHash& hash = blocks[blocks.ancestor(archive.stored_tip(), height)].hash;
    auto spent = ledger.spent_by(hash);
    if (!spent) ledger.database().fail("a block on the way to the tip has no undo data");
    return {
        .hash = hash, .height = height, .block = body_of(ledger, hash), .spent = *std::move(spent)};
}

StoredBlock read_abandoned_block(StoredLedger& ledger, const Archive& archive, BlockIndex block) {
    const BlockTree& blocks = archive.blocks();
    StoredBlock read{.hash = blocks[block].hash,
                     .height = blocks[block].height,
                     .block = body_of(ledger, blocks[block].hash),
                     .spent = {}};
    std::vector<Source> sources = sources_of(ledger, read.block);
    std::ranges::sort(sources, {}, &Source::location);
    read.spent.resize(sources.size());
    Block creator;
    std::optional<Height> height;
    for (const Source& source : sources) {
        if (height != source.location.height) {
            height = source.location.height;
            creator = body_of(ledger, blocks[blocks.ancestor(block, *height)].hash);
        }
        read.spent[source.order] = {source.outpoint, coin_in(ledger, creator, source)};
    }
    return read;
}

}  // namespace bezant::store
