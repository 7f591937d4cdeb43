// SPDX-License-Identifier: Apache-2.0
#include "study/report/tables/run_tables.hpp"

#include <boost/unordered/unordered_flat_map.hpp>

#include "core/base/hex.hpp"
#include "core/base/wide.hpp"
#include "core/ledger/target.hpp"
#include "core/participant/messages/message_codec.hpp"
#include "core/text/csv.hpp"
#include "sim/checkers/delivery_check.hpp"
#include "sim/results/measurement.hpp"
#include "study/report/blocks/payment_text.hpp"

namespace bezant::report {

namespace {

/// Notes that a participant has a copy. Returns whether it is its first.
bool is_first_copy(std::vector<std::vector<bool>>& holders, std::uint32_t thing,
                   sim::ParticipantId who, std::size_t participants) {
    if (thing >= holders.size()) holders.resize(thing + 1);
    holders[thing].resize(participants);
    const bool is_first = !holders[thing][who];
    holders[thing][who] = true;
    return is_first;
}

using TransactionsById = boost::unordered_flat_map<TransactionId, const Transaction*, DigestHasher>;

/// Returns payer, payee, amount and fee; empty fields for a forgery that has none.
std::array<std::string, 4> fields_of_payment(const Transaction& payment,
                                             const TransactionsById& known,
                                             const sim::World& world) {
    SpendingTransaction spending{payment, {}};
    Wide spent = 0;
    for (const Input& input : payment.inputs) {
        const auto source = known.find(input.previous.transaction);
        if (source == known.end() || input.previous.index >= source->second->outputs.size())
            return {};
        spent +=
            spending.spent.emplace_back(source->second->outputs[input.previous.index]).amount.value;
    }
    Wide paid = 0;
    for (const Output& output : payment.outputs) paid += output.amount.value;
    if (spending.spent.empty() || paid > spent) return {};
    const PaymentStory story = story_of(
        spending, [&](const PublicKeyHash& owner) { return field_of(world.owner_of(owner)); });
    return {story.payer, story.payee, std::to_string(story.amount.value),
            std::to_string(story.fee.value)};
}

/// Adds the blocks of the chain of `tip` that follow its ancestor `after`.
void add_blocks(sim::ChainFigures& figures, const sim::World& world, BlockIndex after,
                BlockIndex tip) {
    const Archive& archive = world.archive();
    const Time start = world.now() - world.elapsed();
    for (BlockIndex block = tip; block != after; block = archive.blocks()[block].parent) {
        if (const sim::BlockHistory* history = world.history(block))
            figures.add(history->miner.value(), history->confirmed_at(archive.parameters()) - start,
                        sim::reward_of(archive.sums(block)));
    }
}

}  // namespace

RunTables::RunTables(LineSink arrivals) : arrivals_(std::move(arrivals)) {
    if (arrivals_) arrivals_(arrivals_head());
}

void RunTables::noticed(const sim::ObservedWorld& world, sim::ParticipantId who,
                        const Notice& notice) {
    if (const auto* mined = std::get_if<BlockMined>(&notice)) {
        if (numbers_.try_emplace(mined->block, std::ssize(mined_) + 1).second) {
            mined_.push_back(mined->block);
            mined_by_.resize(world.size());
            ++mined_by_[who];
        }
        if (arrivals_) is_first_copy(block_holders_, mined->block.value, who, world.size());
    } else if (const auto* accepted = std::get_if<PaymentAccepted>(&notice)) {
        if (arrivals_ && !accepted->from)
            is_first_copy(payment_holders_, accepted->payment.value, who, world.size());
    }
}

void RunTables::voted(const sim::ObservedWorld& world, sim::ParticipantId who,
                      const CastVote& vote) {
    votes_ += csv_line_of(world.elapsed().microseconds, who, vote.name(), vote.height.value,
                          vote.round, field_of(number_of(vote.block)));
}

void RunTables::delivered(const sim::ObservedWorld& world, sim::ParticipantId from,
                          sim::ParticipantId to, const Message& message) {
    if (!counts_messages_) return;
    const std::size_t bytes = encoded_size(message, world.archive());
    Traffic& of_sender = traffic_[{from, name_of(message)}];
    ++of_sender.sent;
    of_sender.sent_bytes += bytes;
    Traffic& of_receiver = traffic_[{to, name_of(message)}];
    ++of_receiver.received;
    of_receiver.received_bytes += bytes;
    if (arrivals_)
        note_arrival(world,
                     {.participant = to, .from = from, .time_us = world.elapsed().microseconds},
                     message);
}

void RunTables::note_arrival(const sim::ObservedWorld& world, ArrivalRow row,
                             const Message& message) {
    if (const auto* paid = std::get_if<PaymentMessage>(&message)) {
        if (!is_first_copy(payment_holders_, paid->payment.value, row.participant, world.size()))
            return;
        row.payment = to_hex_reversed(world.archive().transactions()[paid->payment].id.view());
        return arrivals_(line_of(row));
    }
    for (const BlockIndex block : sim::blocks_in(message, world.archive())) {
        row.block = number_of(block);
        if (row.block && is_first_copy(block_holders_, block.value, row.participant, world.size()))
            arrivals_(line_of(row));
    }
}

std::optional<std::int64_t> RunTables::number_of(BlockIndex block) const {
    const auto found = numbers_.find(block);
    return found == numbers_.end() ? std::nullopt : std::optional{found->second};
}

std::vector<Table> RunTables::tables(const sim::World& world, const Roster& names) const {
    const std::vector<BlockRow> rows = block_rows(world);
    std::vector all{blocks_table(rows), payments_table(world, rows),
                    participants_table(world, names, world.chain_figures())};
    if (counts_messages_) all.push_back(messages_table());
    if (world.scenario().network.signers > 1)
        all.push_back(
            {"votes.csv",
             csv_line_of("time_us", "participant", "kind", "height", "round", "block") + votes_});
    return all;
}

Table RunTables::table_so_far(std::string_view name, const sim::World& world, const Roster& names) {
    if (name == "participants") return participants_table(world, names, revenues_so_far(world));
    if (name == "blocks") return blocks_table(block_rows(world));
    CHECK(name == "payments", "the caller names a table");
    return payments_table(world, block_rows(world));
}

sim::ChainFigures RunTables::revenues_so_far(const sim::World& world) {
    constexpr std::uint32_t depth = sim::Measurement::buried_depth;
    const BlockTree& blocks = world.archive().blocks();
    const BlockIndex tip = world.common_tip();
    if (buried_ == genesis_index || !blocks.is_ancestor(buried_, tip)) {
        buried_ = genesis_index;
        buried_figures_ = {world.scenario(), {}};
    }
    const std::uint32_t height = blocks[tip].height.value;
    if (height > blocks[buried_].height.value + depth) {
        const BlockIndex next = blocks.ancestor(tip, Height{height - depth});
        add_blocks(buried_figures_, world, std::exchange(buried_, next), next);
    }
    sim::ChainFigures figures = buried_figures_;
    add_blocks(figures, world, buried_, tip);
    return figures;
}

Table RunTables::participants_table(const sim::World& world, const Roster& names,
                                    const sim::ChainFigures& chain) const {
    std::vector<std::uint64_t> mined = mined_by_;
    mined.resize(chain.revenues.size());
    return report::participants_table(names, world.graph(), chain, mined);
}

std::vector<BlockRow> RunTables::block_rows(const sim::World& world) const {
    const Archive& archive = world.archive();
    const BlockIndex tip = world.common_tip();
    const Time start = world.now() - world.elapsed();
    const double first =
        target_from_compact(archive.parameters().first_target()).value().to_double();
    std::vector<BlockRow> rows;
    for (const BlockIndex block : mined_) {
        const sim::BlockHistory& history = *world.history(block);
        const BlockNode& node = archive.blocks()[block];
        BlockRow row{
            .parent = number_of(node.parent),
            .height = node.height.value,
            .miner = history.miner.value(),
            .found_us = (history.mined - start).microseconds,
            .half_us = history.half.microseconds,
            .nine_tenths_us = history.nine_tenths.microseconds,
            .is_on_main_chain = archive.blocks().is_ancestor(block, tip),
            .payments = archive.body(block).size() - 1,
            .bytes = encoded_size(archive.assemble(block)),
            .difficulty = first / target_from_compact(node.header.target).value().to_double(),
            .hash = to_hex_reversed(node.hash.view()),
            .round = history.round,
            .proposer = history.proposer};
        if (history.holders > 0 || history.violation)
            row.published_us = (history.published_at() - start).microseconds;
        row.is_valid =
            !history.violation && (row.parent.value_or(0) == 0 ||
                                   rows[static_cast<std::size_t>(*row.parent - 1)].is_valid);
        if (row.is_on_main_chain) {
            row.reward = sim::reward_of(archive.sums(block));
            row.fees = archive.sums(block).fees;
        }
        rows.push_back(std::move(row));
    }
    return rows;
}

Table RunTables::payments_table(const sim::World& world, std::span<const BlockRow> rows) const {
    const Archive& archive = world.archive();
    std::vector<std::size_t> numbers(archive.transactions().size());  // of the block; 0: none
    for (std::size_t i = 0; i < rows.size(); ++i) {
        if (!rows[i].is_on_main_chain) continue;
        for (const TransactionIndex payment : archive.body(mined_[i]))
            numbers[payment.value] = i + 1;
    }
    TransactionsById known;
    archive.transactions().for_each_known([&](TransactionIndex, const TransactionFact& fact) {
        known.emplace(fact.id, &fact.transaction);
    });
    std::string text = csv_line_of("payment", "payer", "payee", "amount", "fee", "bytes", "made_us",
                                   "block", "height", "confirmation_us", "finality_us", "undone");
    const Time start = world.now() - world.elapsed();
    archive.transactions().for_each_known([&](TransactionIndex payment,
                                              const TransactionFact& fact) {
        if (fact.transaction.is_coinbase()) return;
        const auto [payer, payee, amount, fee] = fields_of_payment(fact.transaction, known, world);
        const auto made = world.made_at(payment);
        const auto wait_until = [&](std::optional<Time> end) {
            if (!made || !end) return std::string{};
            return field_of(std::max(Duration{}, *end - start - *made).microseconds);
        };
        std::optional<std::int64_t> block, height;
        std::optional<Time> confirmed_at, final_at;
        if (const std::size_t number = numbers[payment.value]; number > 0) {
            const sim::BlockHistory& history = *world.history(mined_[number - 1]);
            block = static_cast<std::int64_t>(number);
            height = rows[number - 1].height;
            confirmed_at = history.confirmed_at(archive.parameters());
            final_at = history.final_at;
        }
        text += csv_line_of(to_hex_reversed(fact.id.view()), payer, payee, amount, fee, fact.bytes,
                            made ? field_of(made->microseconds) : "", field_of(block),
                            field_of(height), wait_until(confirmed_at), wait_until(final_at),
                            world.was_undone(payment) ? 1 : 0);
    });
    return {"payments.csv", std::move(text)};
}

Table RunTables::messages_table() const {
    std::string text =
        csv_line_of("participant", "kind", "sent", "sent_bytes", "received", "received_bytes");
    for (const auto& [key, traffic] : traffic_)
        text += csv_line_of(key.first, key.second, traffic.sent, traffic.sent_bytes,
                            traffic.received, traffic.received_bytes);
    return {"messages.csv", std::move(text)};
}

}  // namespace bezant::report
