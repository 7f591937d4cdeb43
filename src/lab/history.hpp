// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "core/ledger/parameters.hpp"
#include "lab/protocol/events.hpp"
#include "lab/stages.hpp"

namespace bezant::lab {

/// What holds from a node's start on.
struct Setting {
    Stage stage{};
    Parameters parameters;
    SecretSeed private_key;                      ///< the node's
    std::map<PublicKeyHash, std::string> names;  ///< of the owners; the node's own may be missing
    /// Whether a picture can show the history. Blocks and payments are then named by their makers,
    /// because the picture numbers them in the order of the whole network.
    bool is_pictured = false;
    bool judges_balances = true;
};

/// An event at its time. The examiner adds `start`, and the questions for the node's state.
struct Step {
    NodeEvent event;
    std::uint32_t time = 0;       ///< seconds since 1970
    bool is_handed_back = false;  ///< what the node makes on `pay` or `mine` is its next event
};

/// Everything that one copy of a node is told: a case, or its life in a simulation.
struct History {
    Setting setting;
    std::vector<Step> steps;
};

}  // namespace bezant::lab
