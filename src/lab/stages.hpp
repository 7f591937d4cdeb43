// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <array>
#include <cstdint>
#include <functional>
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

/// How a node has done on the cases of one rule. After a failure the others are left out, unless
/// further cases depend on them.
struct RuleResult {
    std::string name;
    bool is_of_earlier_stage = false;
    std::size_t cases = 0;  ///< without those whose control has failed (cases/cases.hpp)
    std::size_t passed = 0;
    std::size_t failed = 0;
    std::optional<Failure> failure{};  ///< the first

    [[nodiscard]] bool has_passed() const { return passed > 0 && passed == cases && failed == 0; }
};

struct StageResult {
    std::optional<Failure> failure;  ///< the first; only its history is shortened
    std::string summary;  ///< of a stage that passed: "31 cases", "7 blocks with 20 payments"
    Bytes ledger;         ///< of a simulation that passed: its chain as a ledger file
    std::vector<RuleResult> rules;

    /// Returns the score of docs/lab.md, "Marks". It is 1 only if the stage has passed.
    [[nodiscard]] double score() const;
};

struct StageOptions {
    bool runs_all_cases = false;  ///< otherwise the stage ends at its first failure
    /// Is called before each case. If it returns false, the stage ends, and has not passed.
    std::function<bool(const StageResult& so_far)> goes_on{};
};

/// Returns the mistake of a stage that was not finished in the time for the whole test.
[[nodiscard]] Mistake out_of_time();

/// Tests a node on the cases that the seed gives. Fails only if the node cannot be started.
[[nodiscard]] Result<StageResult> run_stage(Stage stage, std::uint64_t seed,
                                            const Launcher& launcher,
                                            const StageOptions& options = {});

}  // namespace bezant::lab
