// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/result.hpp"

namespace bezant::test {

/// Returns whether a store was refused because it is damaged.
template <class Value>
[[nodiscard]] bool is_damage(const Result<Value>& result) {
    return !result && result.error().kind == ErrorKind::input &&
           result.error().what.contains("is damaged");
}

}  // namespace bezant::test
