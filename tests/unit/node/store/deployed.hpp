// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "node/store/ledger_storage.hpp"
#include "node/store/stored_block.hpp"
#include "tests/support/chain_builder.hpp"

namespace bezant::test {

/// The archive and the store of a deployed node, without the node. The store's folder must outlive
/// it.
class Deployed {
public:
    Deployed(const ChainBuilder& builder, const std::string& folder)
        : Deployed(
              builder,
              store::StoredLedger::open(folder, builder.parameters(), {.synced = false}).value()) {}
    Deployed(const ChainBuilder& builder, std::unique_ptr<store::StoredLedger> ledger)
        : builder_(builder),
          ledger_(std::move(ledger)),
          archive_(builder.parameters(), verifier_, {.stored = ledger_.get()}),
          storage_(*ledger_, archive_),
          loaded_(storage_.load().value()) {}

    [[nodiscard]] const std::vector<BlockIndex>& loaded() const { return loaded_; }
    [[nodiscard]] Archive& archive() { return archive_; }
    [[nodiscard]] store::StoredLedger& ledger() { return *ledger_; }
    [[nodiscard]] store::LedgerStorage& storage() { return storage_; }

    /// Adds a block to the archive, and to the next sync if it is valid.
    void take(std::size_t block) {
        const auto added = archive_.add_block(builder_[block].block);
        if (!added || archive_.validate_block(*added) != nullptr) return;
        const BlockTree& blocks = archive_.blocks();
        CHECK(storage_.append(*added), "it fits");
        if (waiting_ == no_block || blocks[*added].work > blocks[waiting_].work) waiting_ = *added;
    }

    /// Returns the tip after the next sync.
    [[nodiscard]] BlockIndex next_tip() const {
        const BlockTree& blocks = archive_.blocks();
        const BlockIndex old = archive_.stored_tip();
        const bool moves = waiting_ != no_block && blocks[waiting_].work > blocks[old].work;
        return moves ? waiting_ : old;
    }
    /// Writes the blocks that were added since the last sync.
    [[nodiscard]] Result<void, StorageError> sync() {
        const auto written = storage_.sync(next_tip());
        if (written) waiting_ = no_block;
        return written;
    }
    /// Begins to write them on another thread. Until the next sync, the store is as it was.
    void begin_sync() { storage_.begin_sync(next_tip()); }
    /// Reports all steps to the next tip to the companion, and then that they were not written.
    void report_failed_write(store::LedgerCompanion& companion) {
        store::Database::Batch lost{ledger_->database()};
        const BlockIndex fork = archive_.blocks().fork_point(archive_.stored_tip(), next_tip());
        for (const BlockIndex at : way_to(archive_.stored_tip(), fork))
            step(at, [&](const store::ChainStep& back) { companion.disconnect(back, lost); });
        const std::vector<BlockIndex> forward = way_to(next_tip(), fork);
        for (auto at = forward.rbegin(); at != forward.rend(); ++at)
            step(*at, [&](const store::ChainStep& ahead) { companion.connect(ahead, lost); });
        companion.on_written(false);
    }

    [[nodiscard]] Height height() const { return archive_.blocks()[archive_.stored_tip()].height; }
    [[nodiscard]] BlockHash tip() const { return archive_.blocks()[archive_.stored_tip()].hash; }
    /// Removes blocks below a random height from memory.
    void forget(Random& random) {
        const std::uint64_t below = random.below(height().value + std::uint64_t{1});
        archive_.forget_buried(Height{static_cast<std::uint32_t>(below)}, {});
    }

private:
    [[nodiscard]] std::vector<BlockIndex> way_to(BlockIndex block, BlockIndex fork) const {
        std::vector<BlockIndex> way;
        for (; block != fork; block = archive_.blocks()[block].parent) way.push_back(block);
        return way;
    }
    template <class Tell>
    void step(BlockIndex at, const Tell& tell) {
        archive_.load(at);
        const store::StoredBlock block{.hash = archive_.blocks()[at].hash,
                                       .height = archive_.blocks()[at].height,
                                       .block = archive_.assemble(at),
                                       .spent = archive_.effect_of(at).spent};
        tell(block.step());
    }

    const ChainBuilder& builder_;
    DirectVerifier verifier_;
    std::unique_ptr<store::StoredLedger> ledger_;
    Archive archive_;
    store::LedgerStorage storage_;
    std::vector<BlockIndex> loaded_;
    BlockIndex waiting_ = no_block;
};

/// Returns the numbers of the builder's blocks from genesis to this one.
inline std::vector<std::size_t> numbers_to(const ChainBuilder& builder, const BlockHash& tip) {
    std::size_t number = 0;
    while (builder[number].hash != tip) ++number;
    std::vector<std::size_t> chain{number};
    for (; number != 0; chain.insert(chain.begin(), number)) number = builder[number].parent;
    return chain;
}

}  // namespace bezant::test
