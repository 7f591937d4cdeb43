// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <condition_variable>
#include <cstddef>
#include <deque>
#include <mutex>
#include <vector>

#include "core/rules/signature_verifier.hpp"
#include "system/workers/worker_threads.hpp"

namespace bezant::system {

/// Threads that verify the program's own signatures in the background. Signatures of others are
/// verified at once, on the caller's thread. No verdict depends on the threads. To be called from
/// one thread. On two cores, six hours of iblock-30 end 1.3 times as fast as on one (Zen 3).
class SignaturePool final : public DirectVerifier {
public:
    /// At least one thread.
    explicit SignaturePool(unsigned threads);
    SignaturePool(const SignaturePool&) = delete;
    SignaturePool& operator=(const SignaturePool&) = delete;
    /// Blocks until all signatures are verified.
    ~SignaturePool() override;

    void expect_valid(const PublicKey& key, const Hash256& message,
                      const Signature& signature) override;
    void settle() override;

private:
    using Batch = std::vector<SignedHash>;

    void hand_over();
    /// Whether all work is done. The caller holds the mutex.
    [[nodiscard]] bool is_idle() const { return waiting_.empty() && under_way_ == 0; }
    void run();
    void stop();

    FrequentKeys keys_;
    Batch gathered_;  ///< the next batch, until it is full
    std::mutex mutex_;
    std::condition_variable changed_;  ///< notified of new and of finished work, and of the stop
    std::deque<Batch> waiting_;
    std::size_t under_way_ = 0;  ///< batches that threads are working on
    bool is_stopped_ = false;
    WorkerThreads threads_{[this] { stop(); }};
};

}  // namespace bezant::system
