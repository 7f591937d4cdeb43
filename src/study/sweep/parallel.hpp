// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <atomic>
#include <cstddef>
#include <functional>
#include <future>
#include <optional>
#include <type_traits>
#include <utility>
#include <vector>

namespace bezant::sweep {

/// The number of processors that this process may use, at least one.
[[nodiscard]] unsigned default_threads();

/// Calls `body` on a new thread. The destructor of the result blocks until the call has returned.
/// An exception in it ends the program.
[[nodiscard]] std::future<void> in_background(std::function<void()> body);

/// Calls `body` on this number of threads, and returns when all calls have returned. Each call gets
/// the number of its thread, counted from 0. Number 0 is the caller's own thread.
void on_threads(unsigned threads, const std::function<void(unsigned)>& body);

/// Returns work(0), work(1), … work(count - 1) in this order, computed on this number of threads.
/// Each thread takes the next number when it is free, so the calls may take different times. The
/// result of `work` must not depend on the thread or the time.
template <class Work>
[[nodiscard]] auto parallel_map(std::size_t count, unsigned threads, const Work& work)
    -> std::vector<std::invoke_result_t<const Work&, std::size_t>> {
    std::vector<std::optional<std::invoke_result_t<const Work&, std::size_t>>> slots(count);
    std::atomic<std::size_t> next = 0;
    on_threads(threads, [&](unsigned) {
        for (std::size_t i = next++; i < count; i = next++) slots[i].emplace(work(i));
    });
    std::vector<std::invoke_result_t<const Work&, std::size_t>> results;
    results.reserve(count);
    for (auto& slot : slots) results.push_back(*std::move(slot));
    return results;
}

}  // namespace bezant::sweep
