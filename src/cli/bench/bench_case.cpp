// SPDX-License-Identifier: Apache-2.0
#include "cli/bench/bench_case.hpp"

#include <fmt/format.h>

#include <array>

namespace bezant::cli {

namespace {

// The targets are for a machine with two cores.
constexpr std::array<BenchCase, 7> cases{{
    {"relay-600", "internet", 600, 1'000, "", false, RunCost{0.4}},
    {"relay-10000", "internet", 10'000, 100, "", false, RunCost{0.9, 400}},
    {"relay-100000", "internet", 100'000, 30, "", false, std::nullopt},
    {"iblock-30-6h", "iblock-30", 0, 0, "6h", false, RunCost{5}},
    {"iblock-30-7d", "iblock-30", 0, 0, "7d", true, RunCost{150, 1'000}},
    {"iblock-80-10d", "iblock-80", 0, 0, "10d", true, RunCost{300, 1'500}},
    {"ten-thousand", "ten-thousand", 0, 0, "", true, RunCost{2'400}},
}};

}  // namespace

std::span<const BenchCase> bench_cases() { return cases; }

sim::ScenarioChoice choice_of(const BenchCase& bench_case,
                              std::optional<std::uint32_t> participants,
                              std::optional<std::uint32_t> blocks) {
    sim::ScenarioChoice choice;
    choice.scenario = bench_case.scenario;
    const std::uint32_t size = participants.value_or(bench_case.participants);
    if (size > 0) choice.participants = std::to_string(size);
    const std::uint32_t length = blocks.value_or(bench_case.blocks);
    if (length > 0) choice.settings.push_back(fmt::format("workload.blocks={}", length));
    if (!bench_case.duration.empty())
        choice.settings.push_back(fmt::format("workload.duration={}", bench_case.duration));
    return choice;
}

}  // namespace bezant::cli
