// SPDX-License-Identifier: Apache-2.0
#include "node/driver/mining_threads.hpp"

#include <algorithm>

#include "core/ledger/mining_work.hpp"
#include "node/spawn.hpp"
#include "system/os/machine.hpp"

namespace bezant::node {

namespace {

using Clock = std::chrono::steady_clock;
using Seconds = std::chrono::duration<double>;

constexpr std::uint64_t nonces_end = std::uint64_t{1} << 32U;
constexpr std::uint64_t first_slice = 4'096;
constexpr std::uint64_t longest_slice = std::uint64_t{1} << 24U;

}  // namespace

struct MiningThreads::Search {
    Search(const MiningJob& job, bool limited)
        : number(job.job), work(mining_work_of(job.header)), is_limited(limited) {}

    std::uint64_t number;
    MiningWork work;
    bool is_limited;  ///< by the pace
    std::atomic<std::uint64_t> next_nonce = 0;
    std::atomic<bool> is_found = false;

    [[nodiscard]] bool is_over() const { return is_found || next_nonce >= nonces_end; }
};

MiningThreads::MiningThreads(Found found, std::optional<double> hashes_per_second)
    : found_(std::move(found)), pace_(hashes_per_second) {}

MiningThreads::~MiningThreads() { set_threads(0); }

void MiningThreads::set_threads(unsigned count) {
    for (std::size_t i = count; i < workers_.size(); ++i) workers_[i].request_stop();
    while (workers_.size() > count) workers_.pop_back();
    while (workers_.size() < count)
        workers_.emplace_back([this](const std::stop_token& stop) { work(stop); });
    const std::scoped_lock lock{mutex_};
    update_pace();
}

void MiningThreads::work_on(const MiningJob& job, bool is_unlimited) {
    replace(std::make_shared<Search>(job, pace_ && !is_unlimited));
}
void MiningThreads::pause() { replace(nullptr); }

void MiningThreads::replace(std::shared_ptr<Search> search) {
    const std::scoped_lock lock{mutex_};
    if (!search_) {
        busy_since_ = Clock::now();
        hashes_before_ = hashes_;
    }
    search_ = std::move(search);
    update_pace();
    changed_.notify_all();
}

/// Lets attempts be earned only while there are a job and threads. The caller holds mutex_.
void MiningThreads::update_pace() {
    if (pace_) pace_->set_running(search_ && !workers_.empty(), Clock::now());
}

void MiningThreads::refund(std::uint64_t attempts) {
    const std::scoped_lock lock{mutex_};
    if (pace_) pace_->refund(attempts);
}

double MiningThreads::hashes_per_second() const {
    const std::scoped_lock lock{mutex_};
    const double busy = Seconds{Clock::now() - busy_since_}.count();
    if (!search_ || workers_.empty() || busy <= 0) return 0;
    return static_cast<double>(hashes_ - hashes_before_) / busy;
}

std::shared_ptr<MiningThreads::Search> MiningThreads::next_search(const std::stop_token& stop) {
    std::unique_lock lock{mutex_};
    changed_.wait(lock, stop, [this] { return search_ && !search_->is_over(); });
    return stop.stop_requested() ? nullptr : search_;
}

/// Waits until the rate allows this many attempts, and takes them. Returns false, and takes none,
/// if the search has ended or the thread must stop.
bool MiningThreads::wait_for_turn(const std::stop_token& stop,
                                  const std::shared_ptr<Search>& search, std::uint64_t attempts) {
    if (!search->is_limited) return true;
    std::unique_lock lock{mutex_};
    const auto has_ended = [&] { return search_ != search || search->is_over(); };
    while (!has_ended() && !stop.stop_requested()) {
        if (pace_->take(attempts, Clock::now())) return true;
        changed_.wait_until(lock, stop, pace_->retry_at(attempts), has_ended);
    }
    return false;
}

std::uint64_t MiningThreads::slice(const Search& search, double nonces_per_second) const {
    const double length = Seconds{real(slice_length)}.count();
    if (search.is_limited) nonces_per_second = std::min(nonces_per_second, pace_->rate());
    const double wanted = nonces_per_second * length;
    return std::clamp(static_cast<std::uint64_t>(wanted), std::uint64_t{1}, longest_slice);
}

void MiningThreads::work(const std::stop_token& stop) {
    system::lower_thread_priority();
    double speed = first_slice / Seconds{real(slice_length)}.count();
    while (const auto search = next_search(stop)) {
        const std::uint64_t count = slice(*search, speed);
        if (!wait_for_turn(stop, search, count)) continue;
        const std::uint64_t first = search->next_nonce.fetch_add(count);
        if (first >= nonces_end) continue;
        const auto began = Clock::now();
        const auto nonce = search_nonces(search->work, static_cast<std::uint32_t>(first), count);
        const std::uint64_t tried = nonce ? *nonce - first + 1 : count;
        speed = static_cast<double>(tried) / std::max(Seconds{Clock::now() - began}.count(), 1e-6);
        hashes_ += tried;
        if (!nonce || search->is_found.exchange(true)) continue;
        if (search->is_limited) refund(count - tried);
        found_(search->number, *nonce);
    }
}

}  // namespace bezant::node
