// SPDX-License-Identifier: Apache-2.0
#include "study/report/tables/table_rows.hpp"

#include "core/text/csv.hpp"

namespace bezant::report {

namespace {

/// The numbers of a network's file stay as they are, so that tables can be joined by them. A
/// spreadsheet shows a number of up to eleven digits as it was written.
std::string name_field(const std::string& name) {
    const bool is_number = name.find_first_not_of("0123456789") == name.npos && name.size() <= 11 &&
                           (name == "0" || !name.starts_with('0'));
    return is_number ? name : spreadsheet_text(name);
}

}  // namespace

std::string field_of(std::optional<std::int64_t> number) {
    return number ? std::to_string(*number) : std::string{};
}

Table blocks_table(std::span<const BlockRow> blocks) {
    std::string text =
        csv_line_of("block", "parent", "height", "miner", "found_us", "half_us", "nine_tenths_us",
                    "main_chain", "published_us", "valid", "reward", "fees", "payments", "bytes",
                    "difficulty", "hash", "round", "proposer");
    std::size_t number = 0;
    for (const BlockRow& block : blocks) {
        text +=
            csv_line_of(++number, field_of(block.parent), block.height, block.miner, block.found_us,
                        block.half_us, block.nine_tenths_us, block.is_on_main_chain ? 1 : 0,
                        field_of(block.published_us), block.is_valid ? 1 : 0, block.reward.value,
                        block.fees.value, block.payments, block.bytes, block.difficulty, block.hash,
                        field_of(block.round), field_of(block.proposer));
    }
    return {"blocks.csv", std::move(text)};
}

Table participants_table(const Roster& names, const sim::Graph& graph,
                         const sim::ChainFigures& chain, std::span<const std::uint64_t> mined) {
    std::string text =
        csv_line_of("participant", "name", "attacker", "links", "hash_share", "blocks_mined",
                    "blocks_main_chain", "revenue", "revenue_share", "revenue_per_hour");
    for (sim::ParticipantId who = 0; who < mined.size(); ++who) {
        const sim::Revenue& revenue = chain.revenues[who];
        text += csv_line_of(who, name_field(names.name(who)), revenue.is_attacker ? 1 : 0,
                            graph.degree(who), revenue.hash_share, mined[who], revenue.blocks,
                            revenue.amount.value, chain.share_of(revenue), chain.per_hour(revenue));
    }
    return {"participants.csv", std::move(text)};
}

std::string arrivals_head() {
    return csv_line_of("block", "payment", "participant", "from", "time_us");
}

std::string line_of(const ArrivalRow& arrival) {
    return csv_line_of(field_of(arrival.block), arrival.payment, arrival.participant, arrival.from,
                       arrival.time_us);
}

}  // namespace bezant::report
