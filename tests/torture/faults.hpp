// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "tests/torture/world.hpp"

namespace bezant::torture {

/// Draws which kinds of fault this run has, and causes them until `heal`. A run with few kinds
/// reaches states that a mixture of all would spoil (Groce et al. 2012, "Swarm Testing").
void start_faults(World& world);
void heal(World& world);

}  // namespace bezant::torture
