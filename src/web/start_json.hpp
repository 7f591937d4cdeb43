// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <string>

#include "web/choice.hpp"

namespace bezant::web {

/// What a page shows: runs that can be repeated and changed, or real nodes.
enum class WorldKind : std::uint8_t { simulation, nodes };

/// What the page asks for first: the answer to api/start. `first` is the choice of the command
/// line, without actions.
[[nodiscard]] std::string start_in_json(const Choice& first, WorldKind kind);

}  // namespace bezant::web
