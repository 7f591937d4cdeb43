// SPDX-License-Identifier: Apache-2.0
#include "study/sweep/parallel.hpp"
#include "system/os/machine.hpp"

#include <algorithm>
#include <thread>

namespace bezant::sweep {

unsigned default_threads() { return system::usable_processors(); }

std::future<void> in_background(std::function<void()> body) {
    return std::async(std::launch::async, [call = std::move(body)]() noexcept { call(); });
}

void on_threads(unsigned threads, const std::function<void(unsigned)>& body) {
    std::vector<std::future<void>> others;
    for (unsigned number = 1; number < threads; ++number)
        others.push_back(in_background([&body, number] { body(number); }));
    body(0);
}

}  // namespace bezant::sweep
