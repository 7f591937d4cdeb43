// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <boost/asio/any_io_executor.hpp>
#include <boost/asio/post.hpp>
#include <functional>
#include <utility>

#include "node/lifetime.hpp"

namespace bezant::node {

/// Does long work on the participant's thread in portions, with the event loop's other work between
/// them, so that the node stays responsive.
class PortionedWork {
public:
    /// Does one portion and returns true when no work is left.
    using Portion = std::function<bool()>;

    PortionedWork(boost::asio::any_io_executor executor, Portion portion)
        : executor_(std::move(executor)), portion_(std::move(portion)) {}

    /// Schedules the first portion. Does nothing if the work is already in progress.
    void begin() {
        if (std::exchange(is_running_, true)) return;
        schedule_next();
    }

private:
    void schedule_next() {
        boost::asio::post(executor_, [this, alive = lifetime_.watch()] {
            if (!*alive) return;
            if (portion_()) {
                is_running_ = false;
            } else {
                schedule_next();
            }
        });
    }

    boost::asio::any_io_executor executor_;
    Portion portion_;
    bool is_running_ = false;
    Lifetime lifetime_;
};

}  // namespace bezant::node
