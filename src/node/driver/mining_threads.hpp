// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <atomic>
#include <condition_variable>
#include <cstdint>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <thread>
#include <vector>

#include "core/participant/effects.hpp"
#include "node/driver/mining_pace.hpp"

namespace bezant::node {

/// Threads that search for nonces, at low priority. A new job replaces the current one within
/// slice_length if a processor is free. All methods must be called from one thread.
class MiningThreads {
public:
    /// How long a thread searches before it checks for a new job.
    static constexpr Duration slice_length = milliseconds(10);

    /// `found` is called on a mining thread, at most once for a job. `hashes_per_second`, if given,
    /// limits all threads together to that rate, however often the job is replaced.
    using Found = std::function<void(std::uint64_t job, std::uint32_t nonce)>;
    explicit MiningThreads(Found found, std::optional<double> hashes_per_second = std::nullopt);
    MiningThreads(const MiningThreads&) = delete;
    MiningThreads& operator=(const MiningThreads&) = delete;
    /// Waits until the threads have ended.
    ~MiningThreads();

    void set_threads(unsigned count);
    [[nodiscard]] unsigned threads() const { return static_cast<unsigned>(workers_.size()); }

    /// With `is_unlimited`, the limit of the hash rate does not hold for this job.
    void work_on(const MiningJob& job, bool is_unlimited = false);
    void pause();

    /// The average rate since mining last started; 0 while it is paused.
    [[nodiscard]] double hashes_per_second() const;

private:
    struct Search;

    void work(const std::stop_token& stop);
    [[nodiscard]] std::shared_ptr<Search> next_search(const std::stop_token& stop);
    [[nodiscard]] bool wait_for_turn(const std::stop_token& stop,
                                     const std::shared_ptr<Search>& search, std::uint64_t attempts);
    [[nodiscard]] std::uint64_t slice(const Search& search, double nonces_per_second) const;
    void replace(std::shared_ptr<Search> search);
    void update_pace();
    void refund(std::uint64_t attempts);

    Found found_;
    mutable std::mutex mutex_;
    std::condition_variable_any changed_;
    std::shared_ptr<Search> search_;
    std::optional<MiningPace> pace_;  ///< guarded by mutex_, except for its constant rate
    std::atomic<std::uint64_t> hashes_ = 0;
    std::uint64_t hashes_before_ = 0;
    std::chrono::steady_clock::time_point busy_since_;
    std::vector<std::jthread> workers_;
};

}  // namespace bezant::node
