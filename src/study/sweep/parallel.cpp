// SPDX-License-Identifier: Apache-2.0
#include "study/sweep/parallel.hpp"

#include <sched.h>

#include <algorithm>
#include <thread>

namespace bezant::sweep {

unsigned default_threads() {
#ifdef CPU_COUNT  // Linux, where a cluster gives a job only some of the processors
    cpu_set_t usable;
    if (sched_getaffinity(0, sizeof usable, &usable) == 0)
        return static_cast<unsigned>(std::max(1, CPU_COUNT(&usable)));
#endif
    return std::max(1U, std::thread::hardware_concurrency());
}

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
