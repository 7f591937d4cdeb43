// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <vector>

#include "sim/relay/relay_world.hpp"
#include "study/report/tables/table_rows.hpp"

namespace bezant::report {

/// Returns the tables of blocks and participants of a run that only relays blocks.
[[nodiscard]] std::vector<Table> tables_of(const sim::RelayWorld& world, const sim::Graph& graph,
                                           const Roster& names);

/// Writes the table of arrivals while such a run goes on.
class RelayArrivals final : public sim::RelayObserver {
public:
    explicit RelayArrivals(LineSink sink);

    void arrived(sim::RelayBlockIndex block, sim::ParticipantId who, sim::ParticipantId from,
                 std::uint64_t at_us) override;

private:
    LineSink sink_;
};

}  // namespace bezant::report
