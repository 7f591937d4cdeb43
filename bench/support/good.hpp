// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <fmt/format.h>

#include <cstdio>
#include <cstdlib>
#include <type_traits>
#include <utility>

#include "core/base/result.hpp"

namespace bezant::bench {

/// The value of a result. An error is printed and ends the benchmark.
template <class Value>
Value good(Result<Value> result) {
    if (!result) {
        fmt::print(stderr, "{}\n", to_text(result.error()));
        std::exit(EXIT_FAILURE);
    }
    if constexpr (!std::is_void_v<Value>) return *std::move(result);
}

}  // namespace bezant::bench
