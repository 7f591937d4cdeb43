// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <gtest/gtest.h>

#include <boost/asio/io_context.hpp>
#include <chrono>
#include <functional>
#include <string_view>

namespace bezant::test {

/// How long a test waits for an expected event, however busy the machine is. Only failing tests
/// depend on it.
inline constexpr std::chrono::seconds patience{60};

/// Runs the loop until the condition holds. Returns false if it times out.
inline bool run_until(boost::asio::io_context& loop, const std::function<bool()>& is_so) {
    const auto end = std::chrono::steady_clock::now() + patience;
    while (!is_so()) {
        if (std::chrono::steady_clock::now() > end) return false;
        loop.restart();
        loop.run_one_for(std::chrono::milliseconds(100));
    }
    return true;
}

}  // namespace bezant::test
