// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

namespace bezant::rpc {

/// The port on which a node of this built-in network answers calls by default, one below its port
/// for peers. Nothing if the network is not a built-in one.
[[nodiscard]] constexpr std::optional<std::uint16_t> default_port(std::string_view network) {
    if (network == "main") return 7'332;
    if (network == "test") return 17'332;
    if (network == "local") return 27'332;
    if (network == "classroom") return 37'332;
    return std::nullopt;
}

}  // namespace bezant::rpc
