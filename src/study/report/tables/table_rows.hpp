// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "sim/results/chain_figures.hpp"
#include "sim/topology/graph.hpp"
#include "study/report/people.hpp"

// The tables that runs of both models have, as CSV. docs/output.md explains each column.

namespace bezant::report {

/// A table, with the name of its file.
struct Table {
    std::string name;  ///< "blocks.csv"
    std::string text;
};

/// Takes the lines of a table that is too large to be kept.
using LineSink = std::function<void(std::string_view)>;

/// Returns the text of a number, or an empty field.
[[nodiscard]] std::string field_of(std::optional<std::int64_t> number);

/// A block that a participant has found. Blocks are numbered from 1 in the order of finding.
struct BlockRow {
    std::optional<std::int64_t> parent;  ///< 0: the genesis block; empty: nobody has mined it
    std::uint32_t height = 0;
    sim::ParticipantId miner = 0;
    std::int64_t found_us = 0;
    std::int64_t half_us = 0;
    std::int64_t nine_tenths_us = 0;
    bool is_on_main_chain = false;
    std::optional<std::int64_t> published_us{};
    bool is_valid = true;
    Amount reward{};  ///< 0 unless it is on the main chain
    Amount fees{};    ///< the same
    std::size_t payments = 0;
    std::size_t bytes = 0;
    double difficulty = 1;  ///< as a multiple of the first
    std::string hash{};
    std::optional<std::int64_t> round{};
    std::optional<std::int64_t> proposer{};
};

[[nodiscard]] Table blocks_table(std::span<const BlockRow> blocks);

/// `graph` has the participants' links, and `mined` how many blocks each has found.
[[nodiscard]] Table participants_table(const Roster& names, const sim::Graph& graph,
                                       const sim::ChainFigures& chain,
                                       std::span<const std::uint64_t> mined);

/// The first copy of a block or payment that came to a participant.
struct ArrivalRow {
    std::optional<std::int64_t> block{};
    std::string payment{};
    sim::ParticipantId participant = 0;
    sim::ParticipantId from = 0;
    std::int64_t time_us = 0;
};

[[nodiscard]] std::string arrivals_head();
[[nodiscard]] std::string line_of(const ArrivalRow& arrival);

}  // namespace bezant::report
