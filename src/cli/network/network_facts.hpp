// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "cli/network/chosen_network.hpp"
#include "core/text/json.hpp"

namespace bezant::cli {

/// Prints the rules, first owners, ports and seed nodes of a network as a table.
void explain_network(const ChosenNetwork& network);

/// Returns the same facts for a program (docs/output.md, "Other commands").
[[nodiscard]] json::object network_in_json(const ChosenNetwork& network);

}  // namespace bezant::cli
