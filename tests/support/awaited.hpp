// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <boost/asio/awaitable.hpp>
#include <boost/asio/co_spawn.hpp>
#include <boost/asio/io_context.hpp>
#include <exception>
#include <optional>
#include <utility>

#include "core/base/check.hpp"

namespace bezant::test {

/// Runs a coroutine on a loop of its own, and returns its value.
template <class Value>
Value awaited(boost::asio::awaitable<Value> coroutine) {
    boost::asio::io_context loop;
    std::optional<Value> result;
    boost::asio::co_spawn(loop, std::move(coroutine),
                          [&](const std::exception_ptr& thrown, Value value) {
                              if (thrown) std::rethrow_exception(thrown);
                              result = std::move(value);
                          });
    loop.run();
    CHECK(result, "the coroutine ends");
    return *std::move(result);
}

}  // namespace bezant::test
