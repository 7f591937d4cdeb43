// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <map>
#include <optional>
#include <ostream>
#include <set>
#include <span>
#include <vector>

#include "sim/observer.hpp"
#include "study/report/blocks/block_details.hpp"
#include "study/report/people.hpp"
#include "study/report/text_style.hpp"

namespace bezant::report {

/// Prints each round as it ends: the new blocks of the main chain, who paid whom, how the blocks
/// spread, forks, and anything unusual, such as refused payments. What happens between two rounds
/// is told with the later one, and what follows the last round at the end. Each sentence follows
/// from the notices and the tips of participants.
class RoundReport final : public sim::Observer {
public:
    /// The stream and the names must outlive the report.
    RoundReport(std::ostream& out, TextStyle style, const People& people, ReportChoice choice);

    void delivered(const sim::ObservedWorld& world, sim::ParticipantId from, sim::ParticipantId to,
                   const Message& message) override;
    void round_started(const sim::ObservedWorld& world, std::uint32_t round) override;
    void round_ended(const sim::ObservedWorld& world, std::uint32_t round) override;
    void noticed(const sim::ObservedWorld& world, sim::ParticipantId who,
                 const Notice& notice) override;
    void fault(const sim::ObservedWorld& world, const sim::FaultEvent& event) override;
    void order_result(const sim::ObservedWorld& world, const sim::OrderResult& result) override;
    void finished(const sim::ObservedWorld& world) override;

private:
    /// Something unusual in a round, and the participants that reported it.
    struct Incident {
        std::string_view label;  ///< "Double spend"
        std::string what;        ///< "saw two payments of the same coin, and kept the first"
        std::vector<sim::ParticipantId> by;
    };

    void open_last_section(const sim::ObservedWorld& world);
    void print_new_blocks(const sim::ObservedWorld& world);
    void print_replaced(const sim::ObservedWorld& world);
    void print_block(const sim::ObservedWorld& world, BlockIndex block);
    void print_spread(const sim::ObservedWorld& world, BlockIndex block);
    void print_rivals(const sim::ObservedWorld& world, BlockIndex block);
    void print_stale(const sim::ObservedWorld& world, BlockIndex stale, BlockIndex winner);
    [[nodiscard]] std::string fork_text(const sim::ObservedWorld& world, BlockIndex block,
                                        BlockIndex rival) const;
    void note_refusal(sim::ParticipantId who, const Notice& notice, std::string_view rule);
    void note(std::string_view label, const std::string& what, sim::ParticipantId who);
    void print_incidents();
    void print_reason_for_more(const sim::ObservedWorld& world, std::span<const BlockIndex> chain);
    void print_agreement(const sim::ObservedWorld& world);

    std::ostream& out_;
    TextStyle style_;
    Fields fields_;
    const People& people_;
    ReportChoice choice_;
    Ways ways_;  ///< with Detail::full, and until a story has told a block
    std::optional<BlockDetails> details_;  ///< only with Detail::full
    BlockIndex tip_before_ = genesis_index;
    std::uint32_t rounds_ended_ = 0;
    bool has_heading_ = false;  ///< whether a round, or the section after the last one, is open
    // Since the end of the last round:
    std::vector<BlockIndex> mined_;  ///< in order, without the blocks that somebody has refused
    std::map<BlockIndex, std::set<sim::ParticipantId>> followers_;  ///< who has had it in its chain
    std::vector<Incident> incidents_;
};

}  // namespace bezant::report
