// SPDX-License-Identifier: Apache-2.0
#include "system/workers/checking_pool.hpp"

#include <algorithm>
#include <atomic>
#include <utility>

#include "core/base/check.hpp"
#include "core/rules/sound_payment.hpp"

namespace bezant::system {

namespace {

/// Signatures that a thread verifies at a time: few enough for all threads to finish at nearly the
/// same time, and a multiple of eight, because a group with empty lanes costs as much as a full
/// one.
constexpr std::size_t signatures_per_portion = 32;

/// Splits payments into portions of at most so many signatures, or of a single payment.
std::vector<std::span<PaymentCheck>> portions_of(std::span<PaymentCheck> checks) {
    std::vector<std::span<PaymentCheck>> portions;
    while (!checks.empty()) {
        std::size_t count = 1;
        for (std::size_t signatures = checks.front().spent.size(); count < checks.size(); ++count) {
            signatures += checks[count].spent.size();
            if (signatures > signatures_per_portion) break;
        }
        portions.push_back(checks.first(count));
        checks = checks.subspan(count);
    }
    return portions;
}

/// Sets the fees of these payments. Their signatures are verified together.
void check_together(std::span<PaymentCheck> checks, const Parameters& parameters,
                    Amount supply_max) {
    PaymentBatch batch{parameters, supply_max};
    for (std::size_t i = 0; i < checks.size(); ++i)
        batch.add(i, *checks[i].payment, checks[i].spent);
    DirectVerifier verifier;
    for (const auto& [index, fee] : batch.verify(verifier)) checks[index].fee = fee;
}

}  // namespace

class CheckingPool::Work {
public:
    Work(std::vector<PaymentCheck> kept, std::function<void()> done)
        : kept_(std::move(kept)),
          portions_(portions_of(kept_)),
          left_(kept_.size()),
          done_(std::move(done)) {}
    explicit Work(std::span<PaymentCheck> checks)
        : portions_(portions_of(checks)), left_(checks.size()) {}

    /// Takes the next few payments that no thread has taken.
    std::span<PaymentCheck> take() {
        const std::size_t portion = next_++;
        return portion < portions_.size() ? portions_[portion] : std::span<PaymentCheck>{};
    }
    [[nodiscard]] bool is_taken() const { return next_ >= portions_.size(); }
    [[nodiscard]] bool is_done() const { return left_ == 0; }
    /// Counts payments as checked, and returns whether they were the last.
    bool count_checked(std::size_t count) { return left_.fetch_sub(count) == count; }
    void call_done() const {
        if (done_) done_();
    }
    [[nodiscard]] std::vector<PaymentCheck> give_back() { return std::move(kept_); }

private:
    std::vector<PaymentCheck> kept_;
    std::vector<std::span<PaymentCheck>> portions_;
    std::atomic<std::size_t> next_ = 0;
    std::atomic<std::size_t> left_;
    std::function<void()> done_;
};

CheckingPool::CheckingPool(const Parameters& parameters, unsigned threads)
    : parameters_(parameters), supply_max_(maximum_supply(parameters)) {
    CHECK(threads > 0, "a pool has at least one thread");
    for (unsigned i = 0; i < threads; ++i) threads_.start([this] { run(); });
}

CheckingPool::~CheckingPool() = default;

void CheckingPool::stop() {
    const std::scoped_lock lock{mutex_};
    is_stopped_ = true;
    changed_.notify_all();
}

void CheckingPool::check_all(std::span<PaymentCheck> checks) {
    const auto work = std::make_shared<Work>(checks);
    {
        const std::scoped_lock lock{mutex_};
        begun_.push_front(work);
    }
    changed_.notify_all();
    wait_for(*work);
}

std::shared_ptr<CheckingPool::Work> CheckingPool::begin(std::vector<PaymentCheck> checks,
                                                        std::function<void()> done) {
    CHECK(!checks.empty(), "there is something to check, so that `done` is called");
    auto work = std::make_shared<Work>(std::move(checks), std::move(done));
    {
        const std::scoped_lock lock{mutex_};
        begun_.push_back(work);
    }
    changed_.notify_all();
    return work;
}

bool CheckingPool::is_done(const Work& work) { return work.is_done(); }

std::vector<PaymentCheck> CheckingPool::finish(Work& work) {
    wait_for(work);
    return work.give_back();
}

void CheckingPool::wait_for(Work& work) {
    while (check_some(work)) {
    }
    std::unique_lock lock{mutex_};
    changed_.wait(lock, [&] { return work.is_done(); });
}

/// Checks a few payments; returns false if none was left to take.
bool CheckingPool::check_some(Work& work) {
    const std::span<PaymentCheck> taken = work.take();
    if (taken.empty()) return false;
    check_together(taken, parameters_, supply_max_);
    if (!work.count_checked(taken.size())) return true;
    {
        // A caller of wait_for has now either seen that the work is done, or waits and is woken.
        const std::scoped_lock lock{mutex_};
    }
    changed_.notify_all();
    work.call_done();
    return true;
}

void CheckingPool::run() {
    while (const auto work = next_work()) (void)check_some(*work);
}

std::shared_ptr<CheckingPool::Work> CheckingPool::next_work() {
    std::unique_lock lock{mutex_};
    std::shared_ptr<Work> work;
    changed_.wait(lock, [&] { return is_stopped_ || (work = oldest()) != nullptr; });
    return work;
}

/// The oldest work that has payments left to take, or nullptr. The caller holds the mutex.
std::shared_ptr<CheckingPool::Work> CheckingPool::oldest() {
    while (!begun_.empty() && begun_.front()->is_taken()) begun_.pop_front();
    return begun_.empty() ? nullptr : begun_.front();
}

bool CheckingPool::help() {
    std::shared_ptr<Work> work;
    {
        const std::scoped_lock lock{mutex_};
        work = oldest();
    }
    return work != nullptr && check_some(*work);
}

}  // namespace bezant::system
