// SPDX-License-Identifier: Apache-2.0
#include "study/report/round_report.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <ranges>
#include <utility>

#include "sim/attacks/support/branch.hpp"
#include "sim/attacks/support/crafted_payment.hpp"
#include "sim/results/rule_words.hpp"
#include "sim/results/wording.hpp"
#include "sim/workload/order.hpp"
#include "study/report/story/first_block.hpp"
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

/// Says what has become of the payments in a stale block; empty if it has none.
std::string fate_of_payments(const sim::ObservedWorld& world, BlockIndex stale) {
    if (!world.archive().has_body(stale)) return {};
    const auto payments = world.archive().body(stale).subspan(1);
    const auto missing = std::ranges::count_if(payments, [&](TransactionIndex payment) {
        return !sim::is_confirmed(world.archive(), payment, world.common_tip());
    });
    if (missing > 0) return fmt::format(" The chain lacks {} of its payments.", missing);
    return payments.empty() ? "" : " No payment is lost.";
}

/// Whether a block was found before its parent had reached everyone.
bool is_found_early(const sim::ObservedWorld& world, BlockIndex block) {
    const sim::BlockHistory* child = world.history(block);
    const sim::BlockHistory* parent = world.history(world.archive().blocks()[block].parent);
    return child != nullptr && parent != nullptr &&
           std::ranges::any_of(parent->reached, [&](const auto& after) {
               return !after || parent->mined + *after > child->mined;
           });
}

/// Whether an attack has caused the fault only to set its scene: a restart, or a new connection.
bool is_staging(const sim::FaultEvent& event) {
    using enum sim::FaultEvent::Kind;
    return event.is_by_attack && event.kind != partition && event.kind != heal;
}

}  // namespace

RoundReport::RoundReport(std::ostream& out, TextStyle style, const People& people,
                         ReportChoice choice)
    : out_(out), style_(style), fields_(out, style), people_(people), choice_(choice) {
    if (choice.detail == Detail::full)
        details_.emplace(fields_, people, ways_, choice.of_real_nodes);
}

void RoundReport::delivered(const sim::ObservedWorld& /*world*/, sim::ParticipantId from,
                            sim::ParticipantId to, const Message& message) {
    if (details_ || choice_.is_story) ways_.delivered(from, to, message);
}

void RoundReport::round_started(const sim::ObservedWorld& world, std::uint32_t round) {
    const std::uint32_t rounds = world.scenario().workload.rounds;
    const std::string title = round <= rounds
                                  ? fmt::format("Round {} of {}", round, rounds)
                                  : fmt::format("Round {}, which the attack needs", round);
    out_ << '\n' << heading(style_, title) << std::flush;
    has_heading_ = true;
}

void RoundReport::open_last_section(const sim::ObservedWorld& world) {
    const sim::WorkloadSettings& workload = world.scenario().workload;
    if (workload.kind == sim::WorkloadKind::rounds && rounds_ended_ < workload.rounds) return;
    if (!std::exchange(has_heading_, true))
        out_ << '\n' << heading(style_, rounds_ended_ > 0 ? "After the last round" : "Blocks");
}

void RoundReport::order_result(const sim::ObservedWorld& world, const sim::OrderResult& result) {
    if (!result.refusal) return;
    open_last_section(world);
    out_ << wrapped(style_, "  Refused   ", people_.named(refusal_text(result)) + '.', Tone::bad);
}

void RoundReport::noticed(const sim::ObservedWorld& /*world*/, sim::ParticipantId who,
                          const Notice& notice) {
    if (const auto* mined = std::get_if<BlockMined>(&notice)) {
        mined_.push_back(mined->block);
    } else if (const auto* moved = std::get_if<TipMoved>(&notice)) {
        for (const BlockIndex block : moved->change.connected) followers_[block].insert(who);
    } else if (const auto rule = sim::broken_rule(notice)) {
        note_refusal(who, notice, *rule);
    } else if (std::holds_alternative<DoubleSpendAttempted>(notice)) {
        note("Double spend", "saw two payments of the same coin, and kept the first", who);
    } else if (const auto* dropped = std::get_if<PeerDropped>(&notice)) {
        if (dropped->misconduct != Misconduct::silent) {
            note("Disconnected",
                 fmt::format("disconnected a peer for {}",
                             sim::misconduct_text(dropped->misconduct)),
                 who);
        }
    } else if (const auto* clock = std::get_if<ClockDiffers>(&notice)) {
        if (clock->peers_ahead != Duration{})
            note("Clock", "found that most peers have another time", who);
    }
}

void RoundReport::note_refusal(sim::ParticipantId who, const Notice& notice,
                               std::string_view rule) {
    const auto* block = std::get_if<BlockRefused>(&notice);
    if (block != nullptr) std::erase(mined_, block->block);
    const std::string_view what = block != nullptr                                 ? "block"
                                  : std::holds_alternative<PaymentRefused>(notice) ? "payment"
                                                                                   : "message";
    const std::string why = !details_          ? sim::rule_text(rule)
                            : block != nullptr ? sim::shortened(to_text(block->rejection))
                                               : std::string{rule};
    note("Refused", fmt::format("refused a {}: {}", what, why), who);
}

void RoundReport::note(std::string_view label, const std::string& what, sim::ParticipantId who) {
    auto known = std::ranges::find(incidents_, what, &Incident::what);
    if (known == incidents_.end()) known = incidents_.insert(known, {label, what, {}});
    if (std::ranges::find(known->by, who) == known->by.end()) known->by.push_back(who);
}

void RoundReport::fault(const sim::ObservedWorld& world, const sim::FaultEvent& event) {
    if (is_staging(event) && !details_) return;
    out_ << wrapped(style_, fmt::format("  {} ", seconds_text(world.elapsed())),
                    people_.named(sentence_of(event)), Tone::accent);
}

void RoundReport::round_ended(const sim::ObservedWorld& world, std::uint32_t round) {
    print_new_blocks(world);
    rounds_ended_ = round;
    has_heading_ = false;
}

void RoundReport::finished(const sim::ObservedWorld& world) {
    const bool is_anybody_left = std::ranges::any_of(
        std::views::iota(sim::ParticipantId{0}, static_cast<sim::ParticipantId>(world.size())),
        [&](sim::ParticipantId who) { return world.tip_of(who).has_value(); });
    const bool has_stale_block = !mined_.empty() && !world.archive().parameters().is_signed();
    if (!is_anybody_left || (world.common_tip() == tip_before_ && !has_stale_block))
        return print_incidents();
    open_last_section(world);
    print_new_blocks(world);
}

/// Prints all blocks that were found since the last call, and who agrees on them.
void RoundReport::print_new_blocks(const sim::ObservedWorld& world) {
    const BlockTree& blocks = world.archive().blocks();
    const auto chain = sim::branch_to(world.common_tip(), tip_before_, blocks);
    print_replaced(world);
    std::set<Height> heights;
    for (const BlockIndex block : chain) heights.insert(blocks[block].height);
    for (const BlockIndex block : mined_)
        heights.insert(std::min(blocks[block].height, blocks[world.common_tip()].height));
    for (const Height height : heights) {
        const BlockIndex block = blocks.ancestor(world.common_tip(), height);
        if (!blocks.is_ancestor(block, tip_before_)) print_block(world, block);
        print_rivals(world, block);
    }
    if (chain.empty() && world.archive().parameters().is_signed()) {
        out_ << wrapped(style_, "  Waiting  ",
                        "No block has reached everybody. One needs a payment, and "
                        "more than two thirds of the signers.",
                        Tone::accent);
    }
    print_incidents();
    print_reason_for_more(world, chain);
    print_agreement(world);
    out_.flush();
    tip_before_ = world.common_tip();
    mined_.clear();
    followers_.clear();
}

/// Says so if blocks that an earlier round has shown are no longer in the main chain.
void RoundReport::print_replaced(const sim::ObservedWorld& world) {
    const BlockTree& blocks = world.archive().blocks();
    if (blocks.is_ancestor(world.common_tip(), tip_before_)) return;
    const auto replaced = sim::branch_to(tip_before_, world.common_tip(), blocks);
    if (replaced.empty()) return;
    out_ << wrapped(style_, "  Fork  ",
                    fmt::format("Another branch has replaced the chain from block {} on.",
                                blocks[replaced.front()].height.value),
                    Tone::accent);
}

void RoundReport::print_block(const sim::ObservedWorld& world, BlockIndex block) {
    const ShownBlock shown = shown_block(world.archive(), block);
    if (choice_.is_story && !shown.payments().empty()) {
        choice_.is_story = false;  // only the first block with a payment is told slowly
        return print_first_block(out_, style_, people_, ways_, block);
    }
    if (choice_.detail == Detail::brief)
        return print_brief_block(fields_, shown, people_.names_of_owners());
    fields_.title(fmt::format("Block {}", shown.height.value), Tone::good);
    print_block_header(fields_, shown, world.archive().parameters(), choice_.detail);
    if (details_) details_->print_search(block, shown);
    print_block_body(fields_, shown, people_.names_of_owners(), choice_.detail);
    print_spread(world, block);
    if (!details_) return;
    details_->print_checks(block, shown);
    details_->print_transactions(block, shown);
    ways_.blocks.erase(block);
    for (const TransactionIndex payment : world.archive().body(block))
        ways_.payments.erase(payment);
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
        if (!is_rival || history == nullptr) continue;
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
        out_ << wrapped(style_, "  Fork  ",
                        fmt::format("{} found another block {}{}", miner, height.value,
                                    fork_text(world, block, rival)),
                        Tone::accent);
        print_stale(world, rival, block);
    }
}

/// A block is known to be valid once somebody has followed it.
void RoundReport::print_stale(const sim::ObservedWorld& world, BlockIndex stale,
                              BlockIndex winner) {
    if (!followers_.contains(stale)) return;
    const ShownBlock shown = shown_block(world.archive(), stale);
    print_brief_head(fields_, "Stale", shown, people_.names_of_owners(), "nothing");
    const auto payments = world.archive().body(stale).subspan(1);
    if (!payments.empty() &&
        std::ranges::is_permutation(payments, world.archive().body(winner).subspan(1)))
        return fields_.text("payments", fmt::format("the same as in block {}", shown.height.value));
    print_payment_rows(fields_, shown.payments(), people_.names_of_owners(), {});
}

/// Continues the sentence about a rival of a block in the main chain.
std::string RoundReport::fork_text(const sim::ObservedWorld& world, BlockIndex block,
                                   BlockIndex rival) const {
    const BlockTree& blocks = world.archive().blocks();
    const auto followers = followers_.find(rival);
    const std::string text =
        fmt::format(", and {} followed it. ",
                    followers == followers_.end()
                        ? "nobody"
                        : counted(followers->second.size(), "participant", "participants"));
    std::vector<sim::ParticipantId> staying;
    for (sim::ParticipantId who = 0; who < world.size(); ++who) {
        if (const auto tip = world.tip_of(who); tip && blocks.is_ancestor(rival, *tip))
            staying.push_back(who);
    }
    if (!staying.empty()) {
        return text + fmt::format("{} still {}.", people_.named(sim::named(staying)),
                                  staying.size() == 1 ? "does" : "do");
    }
    const std::string winner = people_.name_of(miner_of(world.archive(), block));
    return text +
           (blocks[world.common_tip()].height > blocks[rival].height
                ? fmt::format("Then the chain with {}'s block grew longer, and won.", winner)
                : fmt::format("Now the chain has {}'s block.", winner)) +
           fate_of_payments(world, rival);
}

void RoundReport::print_incidents() {
    for (const Incident& incident : std::exchange(incidents_, {})) {
        out_ << wrapped(
            style_, fmt::format("  {}  ", incident.label),
            fmt::format("{} {}.", people_.named(sim::named(incident.by)), incident.what),
            Tone::bad);
    }
}

/// Explains why a round without a fork took more than one block. A round lasts until all are on one
/// chain that is longer than before, which usually takes one block.
void RoundReport::print_reason_for_more(const sim::ObservedWorld& world,
                                        std::span<const BlockIndex> chain) {
    if (chain.size() < 2 || world.archive().parameters().is_signed()) return;
    const BlockTree& blocks = world.archive().blocks();
    const bool has_forked = std::ranges::any_of(
        mined_, [&](BlockIndex block) { return !blocks.is_ancestor(block, world.common_tip()); });
    if (has_forked || !is_found_early(world, chain[1])) return;
    const std::uint32_t first = blocks[chain.front()].height.value;
    out_ << wrapped(
        style_, "  ",
        fmt::format("Block {} was found before block {} had reached everyone.", first + 1, first));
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
