// SPDX-License-Identifier: Apache-2.0
#include "system/workers/signature_pool.hpp"

#include <algorithm>
#include <utility>

#include "core/base/check.hpp"

namespace bezant::system {

namespace {

/// Maximum number of waiting batches. Beyond it, the caller verifies the oldest batch itself.
constexpr std::size_t batches_max = 256;

}  // namespace

SignaturePool::SignaturePool(unsigned threads) {
    CHECK(threads > 0, "a pool has at least one thread");
    for (unsigned i = 0; i < threads; ++i) threads_.start([this] { run(); });
}

SignaturePool::~SignaturePool() { settle(); }

void SignaturePool::stop() {
    const std::scoped_lock lock{mutex_};
    is_stopped_ = true;
    changed_.notify_all();
}

void SignaturePool::expect_valid(const PublicKey& key, const Hash256& message,
                                 const Signature& signature) {
    gathered_.push_back({key, message, signature, keys_.count_use(key)});
    if (gathered_.size() == signatures_together) hand_over();
}

void SignaturePool::hand_over() {
    Batch batch = std::exchange(gathered_, {});
    std::unique_lock lock{mutex_};
    waiting_.push_back(std::move(batch));
    if (waiting_.size() <= batches_max) {
        lock.unlock();
        return changed_.notify_one();
    }
    batch = std::move(waiting_.front());
    waiting_.pop_front();
    lock.unlock();
    check_own_signatures(batch);
}

void SignaturePool::settle() {
    if (!gathered_.empty()) hand_over();
    std::unique_lock lock{mutex_};
    changed_.wait(lock, [this] { return is_idle(); });
}

void SignaturePool::run() {
    std::unique_lock lock{mutex_};
    while (true) {
        changed_.wait(lock, [this] { return is_stopped_ || !waiting_.empty(); });
        if (is_stopped_) return;
        const Batch batch = std::move(waiting_.front());
        waiting_.pop_front();
        ++under_way_;
        lock.unlock();
        check_own_signatures(batch);
        lock.lock();
        --under_way_;
        if (is_idle()) changed_.notify_all();
    }
}

}  // namespace bezant::system
