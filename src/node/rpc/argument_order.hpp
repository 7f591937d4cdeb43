// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <optional>
#include <span>
#include <string_view>

#include "node/rpc/parameter.hpp"

namespace bezant::rpc {

/// Some methods of bitcoind have their parameters in another order. This returns the arguments of a
/// call by name if they are given by position, and bitcoind's order fits them better than the
/// method's own: the first argument that has the type of just one of the two parameters at its
/// position decides. Otherwise it returns nothing. `bitcoind_order` has the names of parameters,
/// and is empty if there is no other order.
[[nodiscard]] std::optional<json::value> named_in_bitcoind_order(
    std::span<const Parameter> parameters, std::span<const std::string_view> bitcoind_order,
    const json::value& given, bool is_version_1 = false);

}  // namespace bezant::rpc
