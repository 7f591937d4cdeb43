// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <rocksdb/statistics.h>

#include <atomic>

namespace bezant::store {

/// Counts the tables that RocksDB could not open. RocksDB's iterators skip them and report success,
/// although all their records are missing. All other statistics are ignored.
class TableErrors final : public rocksdb::Statistics {
public:
    [[nodiscard]] bool any() const { return count_.load(std::memory_order_relaxed) != 0; }

    void recordTick(std::uint32_t ticker, std::uint64_t) override {
        if (ticker == rocksdb::NO_FILE_ERRORS) ++count_;
    }

    [[nodiscard]] const char* Name() const override { return "bezant.TableErrors"; }
    [[nodiscard]] bool HistEnabledForType(std::uint32_t) const override { return false; }
    void recordInHistogram(std::uint32_t, std::uint64_t) override {}
    [[nodiscard]] std::uint64_t getTickerCount(std::uint32_t) const override { return 0; }
    void histogramData(std::uint32_t, rocksdb::HistogramData*) const override {}
    void setTickerCount(std::uint32_t, std::uint64_t) override {}
    [[nodiscard]] std::uint64_t getAndResetTickerCount(std::uint32_t) override { return 0; }

private:
    std::atomic<std::uint64_t> count_ = 0;
};

}  // namespace bezant::store
