// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <vector>

#include "core/base/result.hpp"
#include "node/peers/peer_name.hpp"
#include "node/spawn.hpp"

namespace bezant::node {

/// Returns all addresses that a name has now, at least one. The event loop goes on meanwhile.
[[nodiscard]] Task<Result<std::vector<NetworkAddress>>> look_up(PeerName name);

}  // namespace bezant::node
