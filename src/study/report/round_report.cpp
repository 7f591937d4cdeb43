// SPDX-License-Identifier: Apache-2.0
#include "study/report/round_report.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "core/base/hex.hpp"
#include "sim/attacks/support/branch.hpp"
#include "sim/results/wording.hpp"
#include "study/report/wrapped_text.hpp"

namespace bezant::report {

namespace {

using sim::seconds_text;
using sim::span_text;

PublicKeyHash miner_of(const Archive& archive, BlockIndex block) {
    const TransactionIndex coinbase = archive.body(block).front();
    return public_key_hash(archive.transactions()[coinbase].transaction.inputs.front().public_key);
}

std::size_t count_reached(const sim::BlockHistory& history) {
    return static_cast<std::size_t>(std::ranges::count_if(
        history.reached, [](const auto& moment) { return moment.has_value(); }));
}

}  // namespace

RoundReport::RoundReport(std::ostream& out, TextStyle style, const People& people,
                         ReportChoice choice)
    : out_(out), style_(style), fields_(out, style), people_(people), detail_(choice.detail) {
    if (detail_ == Detail::full) details_.emplace(fields_, people, choice.of_real_nodes);
}

void RoundReport::delivered(const sim::ObservedWorld& /*world*/, sim::ParticipantId from,
                            sim::ParticipantId to, const Message& message) {
    if (details_) details_->delivered(from, to, message);
}

void RoundReport::round_started(const sim::ObservedWorld& world, std::uint32_t round) {
    const std::uint32_t rounds = world.scenario().workload.rounds;
    const std::string title = round <= rounds
                                  ? fmt::format("Round {} of {}", round, rounds)
                                  : fmt::format("Round {}, which the attack needs", round);
    out_ << '\n' << heading(style_, title) << std::flush;
    tip_before_ = world.common_tip();
    mined_.clear();
    refused_.clear();
    incidents_.clear();
}

void RoundReport::noticed(const sim::ObservedWorld& /*world*/, sim::ParticipantId who,
                          const Notice& notice) {
    if (const auto* mined = std::get_if<BlockMined>(&notice)) {
        mined_.push_back(mined->block);
    } else if (const auto* refused = std::get_if<BlockRefused>(&notice)) {
        auto known = std::ranges::find(refused_, refused->block, &Refusals::block);
        if (known == refused_.end()) {
            refused_.push_back({refused->block, to_text(refused->rejection), {}});
            known = std::prev(refused_.end());
        }
        known->by.push_back(who);
    } else if (std::holds_alternative<DoubleSpendAttempted>(notice)) {
        note("Double spend", "saw two payments of the same coin, and kept the first", who);
    } else if (const auto* payment = std::get_if<PaymentRefused>(&notice)) {
        if (std::holds_alternative<Invalid>(payment->refusal)) {
            note(
                "Refused",
                fmt::format("refused a payment that breaks the rule {}", to_text(payment->refusal)),
                who);
        }
    } else if (const auto* dropped = std::get_if<PeerDropped>(&notice)) {
        if (dropped->misconduct != Misconduct::silent) {
            note(
                "Disconnected",
                fmt::format("disconnected a peer for misconduct: {}", to_text(dropped->misconduct)),
                who);
        }
    } else if (const auto* clock = std::get_if<ClockDiffers>(&notice)) {
        if (clock->peers_ahead != Duration{})
            note("Clock", "found that most peers have another time", who);
    }
}

void RoundReport::note(std::string_view label, const std::string& what, sim::ParticipantId who) {
    auto known = std::ranges::find(incidents_, what, &Incident::what);
    if (known == incidents_.end()) known = incidents_.insert(known, {label, what, {}});
    if (std::ranges::find(known->by, who) == known->by.end()) known->by.push_back(who);
}

void RoundReport::fault(const sim::ObservedWorld& world, const sim::FaultEvent& event) {
    out_ << wrapped(style_, fmt::format("  {} ", seconds_text(world.elapsed())),
                    people_.named(sentence_of(event)), Tone::accent);
}

void RoundReport::round_ended(const sim::ObservedWorld& world, std::uint32_t /*round*/) {
    const auto chain = sim::branch_to(world.common_tip(), tip_before_, world.archive().blocks());
    for (const BlockIndex block : chain) {
        print_block(world, block);
        print_rivals(world, block);
    }
    if (chain.empty() && world.archive().parameters().is_signed()) {
        out_ << wrapped(style_, "  Waiting  ",
                        "No block has reached everybody. One needs a payment, and "
                        "more than two thirds of the signers.",
                        Tone::accent);
    }
    print_refusals();
    print_incidents();
    print_reason_for_more(world, chain);
    print_agreement(world);
    out_.flush();
}

void RoundReport::print_block(const sim::ObservedWorld& world, BlockIndex block) {
    const ShownBlock shown = shown_block(world.archive(), block);
    fields_.title(fmt::format("Block {}", shown.height.value), Tone::good);
    print_block_header(fields_, shown, world.archive().parameters(), detail_);
    if (details_) details_->print_search(block, shown);
    print_block_body(fields_, shown, people_.names_of_owners(), detail_);
    print_spread(world, block);
    if (!details_) return;
    details_->print_checks(block, shown);
    details_->print_transactions(block, shown);
}

void RoundReport::print_spread(const sim::ObservedWorld& world, BlockIndex block) {
    const sim::BlockHistory* history = world.history(block);
    if (history == nullptr || history->hops.empty()) return;
    Duration slowest;
    for (const auto& moment : history->reached)
        slowest = std::max(slowest, moment.value_or(Duration{}));
    const auto hops = std::ranges::max(history->hops);
    const std::size_t reached = count_reached(*history);
    const std::string who = reached == world.size()
                                ? fmt::format("all {}", world.size())
                                : fmt::format("{} of {}", reached, world.size());
    // The way of a block is known only in a simulated network.
    const std::string way =
        hops == 0 ? "" : fmt::format(", the farthest {} away", counted(hops, "hop", "hops"));
    if (world.archive().parameters().is_signed()) {
        const Duration first = history->confirmed_at(world.archive().parameters()) - history->mined;
        fields_.text("waited", span_text(first) + " for the votes of a quorum");
    }
    fields_.text("spread", fmt::format("{} had it after {}{}", who, span_text(slowest), way));
}

/// Prints blocks that others found at the same height, and that became stale.
void RoundReport::print_rivals(const sim::ObservedWorld& world, BlockIndex block) {
    const BlockTree& blocks = world.archive().blocks();
    const Height height = blocks[block].height;
    for (const BlockIndex rival : mined_) {
        const sim::BlockHistory* history = world.history(rival);
        const bool is_rival = rival != block && blocks[rival].height == height;
        if (!is_rival || is_refused(rival) || history == nullptr) continue;
        const std::string miner =
            history->miner ? people_.name(*history->miner) : "An unknown miner";
        if (world.archive().parameters().is_signed()) {
            out_ << wrapped(style_, "  Passed over  ",
                            fmt::format("{} proposed another block {}, but no quorum voted for it "
                                        "in time. So the turn went to the next signer.",
                                        miner, height.value),
                            Tone::accent);
            continue;
        }
        const std::size_t took = count_reached(*history);
        out_ << wrapped(
            style_, "  Fork  ",
            fmt::format("{} found another block {}, {}, and {} accepted it. Then the chain with "
                        "the block of {} got more work, so everyone changed to that. This block is "
                        "stale, and earns nothing.",
                        miner, height.value,
                        short_digits(style_, to_hex_reversed(blocks[rival].hash.view())),
                        took == 0 ? "nobody" : counted(took, "participant", "participants"),
                        people_.name_of(miner_of(world.archive(), block))),
            Tone::accent);
    }
}

void RoundReport::print_refusals() {
    for (const Refusals& refusal : refused_) {
        out_ << wrapped(style_, "  Refused  ",
                        fmt::format("{} refused a block: {}", people_.named(sim::named(refusal.by)),
                                    sim::shortened(refusal.reason)),
                        Tone::bad);
    }
}

void RoundReport::print_incidents() {
    for (const Incident& incident : incidents_) {
        out_ << wrapped(
            style_, fmt::format("  {}  ", incident.label),
            fmt::format("{} {}.", people_.named(sim::named(incident.by)), incident.what),
            Tone::bad);
    }
}

/// Explains why a round took more than one block. A round lasts until all are on one chain that is
/// longer than before, which usually takes one block.
void RoundReport::print_reason_for_more(const sim::ObservedWorld& world,
                                        std::span<const BlockIndex> chain) {
    if (chain.size() < 2 || world.archive().parameters().is_signed()) return;
    const BlockTree& blocks = world.archive().blocks();
    const bool forked = std::ranges::any_of(mined_, [&](BlockIndex block) {
        return !is_refused(block) && !blocks.is_ancestor(block, world.common_tip());
    });
    const std::uint32_t first = blocks[chain.front()].height.value;
    out_ << wrapped(
        style_, "  ",
        forked
            ? fmt::format(
                  "A fork lasts until one side finds the next block, so this round took {} blocks.",
                  chain.size())
            : fmt::format("Block {} was found before block {} had reached everyone.", first + 1,
                          first));
}

bool RoundReport::is_refused(BlockIndex block) const {
    return std::ranges::find(refused_, block, &Refusals::block) != refused_.end();
}

void RoundReport::print_agreement(const sim::ObservedWorld& world) {
    std::size_t agreeing = 0;
    for (sim::ParticipantId id = 0; id < world.size(); ++id) {
        if (world.tip_of(id) == world.common_tip()) ++agreeing;
    }
    const auto height = world.archive().blocks()[world.common_tip()].height;
    const bool all = agreeing == world.size();
    out_ << toned(
        style_, all ? Tone::good : Tone::bad,
        fmt::format("  {} of {} agree on block {}\n", agreeing, world.size(), height.value));
}

}  // namespace bezant::report
