// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <map>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/world.hpp"
#include "study/report/tables/table_rows.hpp"

namespace bezant::report {

/// Watches a run of whole participants, and makes its tables. The world must keep its history.
class RunTables final : public sim::Observer {
public:
    /// `arrivals` gets that table while the run goes on, unless it is empty.
    explicit RunTables(LineSink arrivals = {});

    /// Does without the tables of messages and of arrivals, which take most of the time.
    void ignore_messages() { counts_messages_ = false; }

    void noticed(const sim::ObservedWorld& world, sim::ParticipantId who,
                 const Notice& notice) override;
    void voted(const sim::ObservedWorld& world, sim::ParticipantId who,
               const CastVote& vote) override;
    void delivered(const sim::ObservedWorld& world, sim::ParticipantId from, sim::ParticipantId to,
                   const Message& message) override;

    /// Returns the tables of blocks, payments, participants, messages and, with several signers,
    /// votes.
    [[nodiscard]] std::vector<Table> tables(const sim::World& world, const Roster& names) const;
    /// Returns one of the first three by its name, such as "blocks", in a run that goes on. The
    /// cost of "participants" depends on the blocks since the last call, not on all blocks.
    [[nodiscard]] Table table_so_far(std::string_view name, const sim::World& world,
                                     const Roster& names);

private:
    struct Traffic {
        std::uint64_t sent = 0;
        std::uint64_t sent_bytes = 0;
        std::uint64_t received = 0;
        std::uint64_t received_bytes = 0;
    };
    /// For each block or payment by its index, who has had a copy.
    using Holders = std::vector<std::vector<bool>>;

    void note_arrival(const sim::ObservedWorld& world, ArrivalRow row, const Message& message);
    [[nodiscard]] std::optional<std::int64_t> number_of(BlockIndex block) const;
    [[nodiscard]] std::vector<BlockRow> block_rows(const sim::World& world) const;
    [[nodiscard]] Table payments_table(const sim::World& world,
                                       std::span<const BlockRow> rows) const;
    [[nodiscard]] Table participants_table(const sim::World& world, const Roster& names,
                                           const sim::ChainFigures& chain) const;
    [[nodiscard]] Table messages_table() const;
    /// Returns the revenues of World::chain_figures. It goes on from `buried_`, and moves that up.
    [[nodiscard]] sim::ChainFigures revenues_so_far(const sim::World& world);

    LineSink arrivals_;
    bool counts_messages_ = true;
    std::vector<BlockIndex> mined_;        ///< in the order of finding
    std::vector<std::uint64_t> mined_by_;  ///< how many of them each participant has found
    BlockIndex buried_ = genesis_index;    ///< so deep in the main chain that it seldom leaves it
    sim::ChainFigures buried_figures_;     ///< of the chain up to that block
    std::map<BlockIndex, std::int64_t> numbers_{{genesis_index, 0}};
    std::map<std::pair<sim::ParticipantId, std::string_view>, Traffic> traffic_;  ///< by kind
    std::string votes_;  ///< the lines of that table
    Holders block_holders_;
    Holders payment_holders_;
};

}  // namespace bezant::report
