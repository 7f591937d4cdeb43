// SPDX-License-Identifier: Apache-2.0
// Simulated descriptors, and the calls by which an event loop waits for them.
#include "tests/torture/machine/descriptors.hpp"

#include <poll.h>
#include <sys/timerfd.h>

#include <cerrno>

#include "core/base/check.hpp"
#include "tests/torture/machine/clock_calls.hpp"
#include "tests/torture/machine/replace.hpp"

namespace bezant::torture {

namespace {

constexpr int first_number = 1 << 24;

struct Entry {
    std::shared_ptr<Descriptor> descriptor;
    const Process* owner;
};
constinit std::vector<Entry> entries;

/// Asio writes to its counter once, and then wakes its poller by EPOLL_CTL_MOD.
class Counter final : public Descriptor {
    [[nodiscard]] std::uint32_t readiness() const override { return EPOLLIN; }
};

class Timer final : public Descriptor {
public:
    void set(Time due) {
        due_ = due;
        if (alarm_ && *alarm_ <= due) return;
        alarm_ = due;
        after(std::max(due - now(), Duration{}), [this, self = shared_from_this(), due] {
            if (alarm_ != due) return;
            alarm_.reset();
            due_ <= now() ? changed() : set(due_);
        });
    }

private:
    [[nodiscard]] std::uint32_t readiness() const override {
        return due_ <= now() ? std::uint32_t{EPOLLIN} : 0;
    }

    Time due_{std::numeric_limits<std::int64_t>::max()};
    std::optional<Time> alarm_;  ///< the earliest action that the scheduler has for it
};

template <class Kind>
int add_new() {
    const InMachine in_machine;
    return add_descriptor(std::make_shared<Kind>());
}

std::optional<Time> limit_of(int timeout_milliseconds) {
    if (timeout_milliseconds < 0) return std::nullopt;
    return now() + milliseconds(timeout_milliseconds);
}

}  // namespace

void Descriptor::changed() {
    wake(this);
    if (const auto waiting = poller.lock()) waiting->queue(*this);
}

void Poller::queue(Descriptor& descriptor) {
    const InMachine in_machine;
    if (!std::exchange(descriptor.is_queued, true))
        queued_.push_back(descriptor.shared_from_this());
    wake(this);
}

std::size_t Poller::take(std::span<epoll_event> events) {
    luck().shuffle(queued_);
    std::size_t count = 0;
    std::erase_if(queued_, [&](const std::shared_ptr<Descriptor>& each) {
        if (count == events.size()) return false;
        const std::uint32_t wanted = each->interest.events;
        const std::uint32_t ready = each->poller.expired() ? 0 : each->readiness() & wanted;
        if (ready != 0) events[count++] = {.events = ready, .data = each->interest.data};
        each->is_queued = ready != 0 && (wanted & EPOLLET) == 0;
        return !each->is_queued;
    });
    return count;
}

int add_descriptor(std::shared_ptr<Descriptor> descriptor) {
    const InMachine in_machine;
    entries.push_back({std::move(descriptor), running->process});
    return first_number + static_cast<int>(entries.size()) - 1;
}

Descriptor* descriptor_at(int number) {
    if (number < first_number) return nullptr;
    return entries.at(static_cast<std::size_t>(number - first_number)).descriptor.get();
}

void close_descriptor(int number, bool is_silent) {
    const InMachine in_machine;
    const auto closed =
        std::move(entries[static_cast<std::size_t>(number - first_number)].descriptor);
    closed->poller.reset();
    closed->close(is_silent);
}

void close_descriptors(const Process& process, bool is_silent) {
    for (std::size_t i = 0; i < entries.size(); ++i) {
        if (entries[i].descriptor && entries[i].owner == &process)
            close_descriptor(first_number + static_cast<int>(i), is_silent);
    }
}

int failed(int error) {
    errno = error;
    return -1;
}

BEZANT_REPLACE(int, epoll_create1, (int)) { return add_new<Poller>(); }
BEZANT_REPLACE(int, eventfd, (unsigned, int)) { return add_new<Counter>(); }
BEZANT_REPLACE(int, timerfd_create, (int, int)) { return add_new<Timer>(); }

BEZANT_REPLACE(int, timerfd_settime, (int number, int flags, const itimerspec* set, itimerspec*)) {
    const InMachine in_machine;
    const Time base = flags & TFD_TIMER_ABSTIME ? Time{} : now();
    static_cast<Timer*>(descriptor_at(number))->set(base + span_of(set->it_value));
    return 0;
}

// The only real descriptor that comes here is Asio's pipe for signals, and none arrives.
BEZANT_REPLACE(int, epoll_ctl, (int poller, int operation, int number, const epoll_event* event)) {
    Descriptor* const descriptor = descriptor_at(number);
    if (descriptor == nullptr) return 0;
    descriptor->poller.reset();
    if (operation == EPOLL_CTL_DEL) return 0;
    descriptor->poller =
        std::static_pointer_cast<Poller>(descriptor_at(poller)->shared_from_this());
    descriptor->interest = *event;
    descriptor->changed();
    return 0;
}

BEZANT_REPLACE(int, epoll_wait, (int number, epoll_event* events, int room, int timeout)) {
    step();
    auto& poller = *static_cast<Poller*>(descriptor_at(number));
    const auto until = limit_of(timeout);
    for (;;) {
        const std::size_t count = poller.take({events, static_cast<std::size_t>(room)});
        if (count != 0 || timeout == 0 || !wait_on(&poller, until)) return static_cast<int>(count);
    }
}

BEZANT_REPLACE(int, poll, (pollfd * asked, nfds_t count, int timeout)) {
    const Descriptor* const descriptor = count == 1 ? descriptor_at(asked->fd) : nullptr;
    if (descriptor == nullptr) return BEZANT_REAL(poll)(asked, count, timeout);
    const auto until = limit_of(timeout);
    const auto wanted = static_cast<std::uint32_t>(asked->events | POLLERR | POLLHUP);
    do {
        asked->revents = static_cast<short>(descriptor->readiness() & wanted);
    } while (asked->revents == 0 && timeout != 0 && wait_on(descriptor, until));
    return asked->revents != 0 ? 1 : 0;
}

}  // namespace bezant::torture
