// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/chain/held_facts.hpp"
#include "core/participant/message.hpp"

namespace bezant {

/// Marks the payments and blocks that a message on its way refers to by index. Its receiver may
/// still request them or pass them on.
void hold_facts(const Message& message, HeldFacts& held);

}  // namespace bezant
