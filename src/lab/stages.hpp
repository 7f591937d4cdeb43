// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/bytes.hpp"
#include "lab/program.hpp"

namespace bezant::lab {

enum class Stage : std::uint8_t {
    hashes = 1,
    payments,
    blocks,
    mining,
    longest_chain,
    gossip,
    ten_copies,
    among_strangers,
};

/// The titles of the stages, from the first on.
inline constexpr auto stage_titles = std::to_array<std::string_view>(
    {"hashes and signatures", "payments and coins", "blocks", "mining", "the longest chain",
     "mempool and gossip", "ten copies", "among strangers"});

/// Whether the stage runs in the simulator, and so has a ledger and can be viewed.
[[nodiscard]] constexpr bool is_simulated(Stage stage) { return stage >= Stage::ten_copies; }

/// A mistake, and the smallest history that was found to show it.
struct Failure {
    Mistake mistake;
    /// The history in names and amounts. A line that begins with spaces belongs to the one before.
    std::vector<std::string> history;
    std::string events;  ///< the history as the node gets it, each line with its end
    std::string log;     ///< the end of the node's log after that history; any bytes
};

struct StageResult {
    std::optional<Failure> failure;
    std::string summary;  ///< of a stage that passed: "31 cases", "7 blocks with 20 payments"
    Bytes ledger;         ///< of a simulated stage that passed: its chain as a ledger file
};

/// Tests a node on the cases that the seed gives. Fails only if the node cannot be started.
[[nodiscard]] Result<StageResult> run_stage(Stage stage, std::uint64_t seed,
                                            const Launcher& launcher);

}  // namespace bezant::lab
