// SPDX-License-Identifier: Apache-2.0
#include "study/report/tables/relay_tables.hpp"

#include <utility>

#include "sim/links/network_parameters.hpp"

namespace bezant::report {

std::vector<Table> tables_of(const sim::RelayWorld& world, const sim::Graph& graph,
                             const Roster& names) {
    std::vector<BlockRow> rows;
    std::vector<std::uint64_t> mined(graph.node_count());
    for (const sim::RelayBlock& block : world.engine().blocks().subspan(1)) {
        ++mined[block.miner];
        rows.push_back({.parent = block.parent,
                        .height = block.height,
                        .miner = block.miner,
                        .found_us = static_cast<std::int64_t>(block.found_us),
                        .half_us = static_cast<std::int64_t>(block.half_us),
                        .nine_tenths_us = static_cast<std::int64_t>(block.nine_tenths_us),
                        .bytes = block.bytes});
        if (!block.is_secret)
            rows.back().published_us = static_cast<std::int64_t>(block.published_us);
    }
    const Parameters parameters = sim::parameters_of(world.scenario(), {});
    for (const sim::RelayBlockIndex block : world.main_chain()) {
        BlockRow& row = rows[block - 1];
        row.is_on_main_chain = true;
        row.reward = subsidy_at(Height{row.height}, parameters);
    }
    return {blocks_table(rows), participants_table(names, graph, world.chain_figures(), mined)};
}

RelayArrivals::RelayArrivals(LineSink sink) : sink_(std::move(sink)) { sink_(arrivals_head()); }

void RelayArrivals::arrived(sim::RelayBlockIndex block, sim::ParticipantId who,
                            sim::ParticipantId from, std::uint64_t at_us) {
    sink_(line_of({.block = block,
                   .participant = who,
                   .from = from,
                   .time_us = static_cast<std::int64_t>(at_us)}));
}

}  // namespace bezant::report
