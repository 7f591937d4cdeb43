// SPDX-License-Identifier: Apache-2.0
#include "node/nonblocking_output.hpp"

#include <poll.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <chrono>
#include <condition_variable>
#include <mutex>
#include <string>
#include <utility>

namespace bezant::node {

namespace {

/// It bypasses the FILE, whose lock would hold up other threads and the end of the process.
void write_for_reader(int descriptor, std::string_view text) {
    while (!text.empty()) {
        if (const ssize_t count = ::write(descriptor, text.data(), text.size()); count >= 0) {
            text.remove_prefix(static_cast<std::size_t>(count));
        } else if (errno == EAGAIN) {
            pollfd room{.fd = descriptor, .events = POLLOUT, .revents = 0};
            (void)poll(&room, 1, -1);
        } else if (errno != EINTR) {
            return;
        }
    }
}

}  // namespace

struct NonblockingOutput::Queue {
    std::mutex mutex;
    std::condition_variable changed;
    std::string waiting;
    std::size_t dropped = 0;  ///< lines after those that wait
    bool is_idle = true;      ///< the reader has all lines
    bool is_closed = false;

    void write_until_closed(int descriptor) {
        std::unique_lock lock{mutex};
        while (true) {
            changed.wait(lock, [this] { return !is_idle || is_closed; });
            if (is_idle) return;
            std::string text = std::exchange(waiting, {});
            if (dropped != 0) {
                text += std::to_string(std::exchange(dropped, 0));
                text += " lines are left out here, because this output was not read\n";
            }
            lock.unlock();
            write_for_reader(descriptor, text);
            lock.lock();
            is_idle = waiting.empty();
            changed.notify_all();
        }
    }
};

NonblockingOutput::NonblockingOutput(std::FILE* standard)
    : NonblockingOutput(std::shared_ptr<std::FILE>{standard, [](std::FILE*) {}}) {}

NonblockingOutput::NonblockingOutput(std::shared_ptr<std::FILE> file) : file_(std::move(file)) {
    struct stat about{};
    if (fstat(fileno(file_.get()), &about) == 0 && !S_ISREG(about.st_mode))
        queue_ = std::make_shared<Queue>();
}

NonblockingOutput::~NonblockingOutput() {
    if (!writer_.joinable()) return;
    std::unique_lock lock{queue_->mutex};
    queue_->is_closed = true;
    queue_->changed.notify_all();
    const bool is_done =
        queue_->changed.wait_for(lock, std::chrono::seconds{1}, [this] { return queue_->is_idle; });
    lock.unlock();
    is_done ? writer_.join() : writer_.detach();
}

void NonblockingOutput::write(std::string_view lines) {
    if (!queue_) {
        (void)std::fwrite(lines.data(), 1, lines.size(), file_.get());
        (void)std::fflush(file_.get());
        return;
    }
    if (!writer_.joinable()) {
        writer_ = std::thread{
            [queue = queue_, file = file_] { queue->write_until_closed(fileno(file.get())); }};
    }
    std::unique_lock lock{queue_->mutex};
    if (queue_->waiting.size() >= waiting_bytes_max) {
        ++queue_->dropped;
        return;
    }
    queue_->waiting += lines;
    if (!std::exchange(queue_->is_idle, false)) return;
    queue_->changed.notify_all();
    queue_->changed.wait_for(lock, std::chrono::milliseconds{10},
                             [this] { return queue_->is_idle; });
}

}  // namespace bezant::node
