// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <expected>

#include "core/base/error.hpp"

namespace bezant {

/// The result of an operation on input from outside: a value, or one error that says why there is
/// none. Errors that programs tell apart, such as broken rules, have types of their own.
template <class Value, class Why = Error>
using Result = std::expected<Value, Why>;

using std::unexpected;

}  // namespace bezant
