// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "tests/torture/world.hpp"

namespace bezant::torture {

/// Starts a process that connects to the node, misbehaves in a few drawn ways, and is killed later.
void visit_as_bad_peer(World& world, Node& node);

}  // namespace bezant::torture
