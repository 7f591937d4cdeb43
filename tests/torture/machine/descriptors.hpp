// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <sys/epoll.h>

#include <memory>
#include <span>
#include <vector>

#include "tests/torture/machine/scheduler.hpp"

namespace bezant::torture {

class Poller;

/// What a simulated file descriptor stands for: a socket, a timer, a counter of events or a poller.
class Descriptor : public std::enable_shared_from_this<Descriptor> {
public:
    virtual ~Descriptor() = default;

    /// What it is ready for, as epoll(7) names it.
    [[nodiscard]] virtual std::uint32_t readiness() const { return 0; }
    /// `is_silent`: its host has lost power, so nobody learns of it.
    virtual void close(bool /*is_silent*/) {}
    /// Wakes its poller, and threads that wait on it.
    void changed();

    std::weak_ptr<Poller> poller;
    epoll_event interest{};
    bool is_queued = false;  ///< in its poller
    bool is_blocking = true;
};

/// An instance of epoll(7).
class Poller final : public Descriptor {
public:
    void queue(Descriptor& descriptor);
    /// Takes the events that are ready, in a random order, and returns their number.
    std::size_t take(std::span<epoll_event> events);

private:
    std::vector<std::shared_ptr<Descriptor>> queued_;
};

/// Gives the running process a number for the descriptor, above all real ones.
int add_descriptor(std::shared_ptr<Descriptor> descriptor);
/// Returns null for a real descriptor, and for one that was closed.
[[nodiscard]] Descriptor* descriptor_at(int number);
void close_descriptor(int number, bool is_silent = false);
void close_descriptors(const Process& process, bool is_silent);

/// Sets errno, and returns -1.
int failed(int error);

}  // namespace bezant::torture
