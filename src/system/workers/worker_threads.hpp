// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <functional>
#include <thread>
#include <utility>
#include <vector>

namespace bezant::system {

/// Threads that are stopped and joined when this object is destroyed, as with std::jthread, which
/// libc++ 19 lacks. As a member it must come after all that the threads use.
class WorkerThreads {
public:
    /// `stop` must make all threads return.
    explicit WorkerThreads(std::function<void()> stop) : stop_(std::move(stop)) {}
    WorkerThreads(const WorkerThreads&) = delete;
    WorkerThreads& operator=(const WorkerThreads&) = delete;
    ~WorkerThreads() {
        stop_();
        for (std::thread& thread : threads_) thread.join();
    }

    /// Calls `body` on a new thread.
    void start(std::function<void()> body) { threads_.emplace_back(std::move(body)); }

private:
    std::function<void()> stop_;
    std::vector<std::thread> threads_;
};

}  // namespace bezant::system
