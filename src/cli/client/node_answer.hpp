// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <optional>
#include <string_view>

#include "cli/common/failure.hpp"
#include "core/base/amount.hpp"
#include "core/text/json.hpp"

namespace bezant::cli {

/// Reads the amount in a member of a node's answer from its digits.
[[nodiscard]] std::optional<Amount> amount_in(const json::value& object, std::string_view name);
/// Returns the number in a member; 0 if there is no such member.
[[nodiscard]] std::int64_t count_in(const json::value& object, std::string_view name);

/// The failure for an answer that lacks what this version of the program expects.
[[nodiscard]] unexpected<Error> not_understood(std::string_view method);

}  // namespace bezant::cli
