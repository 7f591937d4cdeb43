// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "core/participant/addresses/network_address.hpp"

namespace bezant::rpc {

/// Reads a host. It may be followed by the length of a prefix that covers all of it ("1.2.3.4/32"),
/// as bitcoind writes single hosts.
[[nodiscard]] std::optional<Host> host_from_text(std::string_view text);

}  // namespace bezant::rpc
