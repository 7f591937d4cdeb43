// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <boost/unordered/unordered_flat_map.hpp>
#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include "sim/observer.hpp"
#include "sim/relay/relay_world.hpp"
#include "sim/summary.hpp"
#include "sim/world.hpp"
#include "study/report/document/chart.hpp"

namespace bezant::report {

/// Counts payments while a run goes on: how many there were when each block was found.
class PaymentCount final : public sim::Observer {
public:
    struct AtBlock {
        std::uint64_t in_block = 0;
        std::uint64_t made = 0;  ///< offered to a participant or mined, since the start
    };

    void noticed(const sim::ObservedWorld& world, sim::ParticipantId who,
                 const Notice& notice) override;

    /// Nothing for a block that no participant found.
    [[nodiscard]] std::optional<AtBlock> at(BlockIndex block) const;

private:
    void count(TransactionIndex payment);

    std::uint64_t made_ = 0;
    std::vector<bool> is_counted_;  ///< by the index of a payment
    boost::unordered_flat_map<std::uint32_t, AtBlock> blocks_;
};

/// The charts of a run that is over. One that would be empty is left out.
[[nodiscard]] std::vector<Chart> charts_of(const sim::World& world, const sim::Summary& summary,
                                           const PaymentCount& payments);
/// The same of a run in which participants only relay blocks.
[[nodiscard]] std::vector<Chart> charts_of(const sim::RelayWorld& world,
                                           const sim::RelaySummary& summary);

/// Names of all charts that runs can have.
[[nodiscard]] std::vector<std::string_view> run_chart_names();

}  // namespace bezant::report
