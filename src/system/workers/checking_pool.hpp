// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <condition_variable>
#include <deque>
#include <functional>
#include <memory>
#include <mutex>
#include <vector>

#include "core/chain/payment_checks.hpp"
#include "core/ledger/parameters.hpp"
#include "system/workers/worker_threads.hpp"

namespace bezant::system {

/// Threads that check whether payments are sound (core/rules/sound_payment.hpp). Results do not
/// depend on the threads. To be called from one thread, which helps while it waits.
class CheckingPool final : public PaymentChecks {
public:
    /// Payments that are being checked while the caller does something else.
    class Work;

    /// `parameters` must outlive the pool. `threads` must be at least 1.
    CheckingPool(const Parameters& parameters, unsigned threads);
    CheckingPool(const CheckingPool&) = delete;
    CheckingPool& operator=(const CheckingPool&) = delete;
    /// Blocks until the threads have ended. Payments that wait are not checked any more.
    ~CheckingPool() override;

    /// Checks these payments before all that `begin` was given, and blocks until that is done.
    void check_all(std::span<PaymentCheck> checks) override;

    /// Starts to check payments in the background, after those of earlier calls. Calls `done` when
    /// all are checked, from a thread of the pool or from within a member function.
    [[nodiscard]] std::shared_ptr<Work> begin(std::vector<PaymentCheck> checks,
                                              std::function<void()> done);
    /// Whether all payments are checked.
    [[nodiscard]] static bool is_done(const Work& work);
    /// Checks a few of the payments that have waited longest, which takes less than a millisecond.
    /// Returns false if none waits.
    bool help();
    /// Helps until all payments are checked, and returns them with their results.
    [[nodiscard]] std::vector<PaymentCheck> finish(Work& work);

private:
    void run();
    void stop();
    [[nodiscard]] std::shared_ptr<Work> next_work();
    [[nodiscard]] std::shared_ptr<Work> oldest();
    bool check_some(Work& work);
    void wait_for(Work& work);

    const Parameters& parameters_;
    Amount supply_max_;
    std::mutex mutex_;
    std::condition_variable changed_;  ///< notified of new and of finished work, and of the stop
    std::deque<std::shared_ptr<Work>> begun_;
    bool is_stopped_ = false;
    WorkerThreads threads_{[this] { stop(); }};
};

}  // namespace bezant::system
