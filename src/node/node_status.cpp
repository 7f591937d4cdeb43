// SPDX-License-Identifier: Apache-2.0
#include "node/node_status.hpp"

#include <fmt/chrono.h>
#include <fmt/format.h>

#include <algorithm>
#include <optional>

#include "core/base/hex.hpp"
#include "core/rules/header_rules.hpp"
#include "node/signed_advice.hpp"
#include "wallet/books/node_policy.hpp"

namespace bezant::node {
namespace {

constexpr std::string_view advice_on_overload =
    "this node is overloaded, and has refused requests of wallets within the last minute: if one "
    "address has very many connections to the port for wallets, block it; otherwise let a second "
    "or a faster machine serve wallets";

std::string clock_text(Time now) {
    return fmt::format("{:%Y-%m-%d %H:%M:%S} UTC",
                       fmt::gmtime(static_cast<std::time_t>(unix_seconds(now))));
}

/// Returns the oldest block of a chain with a time after `latest`. Blocks with a right time may
/// follow it, so the search goes on for a while.
std::optional<BlockIndex> first_early_block(const BlockTree& blocks, BlockIndex tip,
                                            std::int64_t latest) {
    constexpr int searched_max = 1'000;
    std::optional<BlockIndex> first;
    int left = searched_max;
    for (BlockIndex block = tip; block != no_block && left-- > 0; block = blocks[block].parent) {
        if (blocks[block].header.time <= latest) continue;
        first = block;
        left = searched_max;
    }
    return first;
}

/// Others accept an early block when it is due, and whoever undoes it later leaves their chain. So
/// the advice names one that leaves the operator some minutes.
std::string advice_on_early_blocks(const Archive& archive, BlockIndex tip, Time now) {
    const Parameters& rules = archive.parameters();
    const std::string set_clock = fmt::format(
        "this machine's clock, which shows {}: set the clock if it is wrong. If it is right,",
        clock_text(now));
    const auto first =
        first_early_block(archive.blocks(), tip, latest_time(now + seconds(300), rules));
    if (!first)
        return fmt::format("the newest blocks are ahead of {} wait up to five minutes", set_clock);
    const BlockNode& block = archive.blocks()[*first];
    const std::string ahead = span_text(block.header.time - unix_seconds(now));
    if (first == genesis_index)
        return fmt::format("the network starts in {} by {} wait", ahead, set_clock);
    return fmt::format(
        "block {} is {} ahead of {} other nodes refuse it until {}: wait, or before then undo it "
        "and all after it with 'bezant rpc invalidateblock {}' and the node's --network or --data",
        block.height.value, ahead, set_clock,
        clock_text(from_unix_seconds(block.header.time - rules.future_seconds_max)),
        to_hex_reversed(block.hash.view()));
}

std::string advice_on_clocks(Duration peers_ahead, Time now) {
    const bool is_behind = peers_ahead > Duration{};
    return fmt::format(
        "this machine's clock is {} {} those of the peers, so {}: it shows {}; set the clock, or "
        "theirs if this one is right",
        span_text(unix_seconds(Time{} + peers_ahead)), is_behind ? "behind" : "ahead of",
        is_behind ? "new blocks are refused here" : "they refuse new blocks from here",
        clock_text(now));
}

double hashes_for(CompactTarget target) {
    return work_of_target(target_from_compact(target).value()).to_double();
}

std::string advice_on_difficulty(const ParentContext& tip, const Parameters& rules,
                                 bool is_mining) {
    const double hashes = hashes_for(next_target(tip, rules));
    if (rules.schedule == TargetSchedule::bounded && is_mining) {
        return fmt::format(
            "The next block takes {:.0f} hashes, and waiting does not ease it. If it does not "
            "come, mine without "
            "--hash-rate and with more threads, or create a network with a lower --hash-rate. ",
            hashes);
    }
    if (rules.schedule != TargetSchedule::realtime) return {};
    constexpr double rise_by_miners_max = 1e10;
    if (hashes < rise_by_miners_max * hashes_for(rules.first_target()))
        return "If a fast miner has left, wait: the difficulty is falling. ";
    return "Blocks with false times have raised the difficulty, and it may never fall again: "
           "create a new network, and carry the balances over with --owner. ";
}

std::string advice_on_old_tip(std::int64_t age, const Participant& participant,
                              const Archive& archive) {
    return fmt::format(
        "the newest block is {} old, so payments wait. {}{}", span_text(age),
        advice_on_difficulty(archive.context_of(participant.chain().tip()), archive.parameters(),
                             participant.is_mining()),
        participant.is_mining() ? "This node mines"
        : archive.parameters().schedule == TargetSchedule::bounded
            ? "If nobody mines with a right clock, start a node with --mine 1"
            : "If nobody mines with a right clock, start a node with --mine 1, and with the "
              "--hash-rate that 'bezant network show' names");
}

std::string advice_without_peers(NodeRole role, bool is_mined, const Parameters& rules) {
    if (!is_mined) return "no peer is connected, so blocks of others do not arrive";
    return fmt::format(
        "no peer is connected, so blocks of others do not arrive, and {}: the log says why "
        "connections fail; --connect names a node to dial{}",
        role == NodeRole::newcomer ? "this new node does not mine yet"
                                   : "those mined here may be undone",
        !counts_gaps(rules.schedule)
            ? ""
            : "; a founder whose node is the only one starts it anew with --only-node");
}

/// Returns the advice on a second chain, unless that on the stall has it.
std::string advice_on_dispute(const SignedChain& chain, Time now) {
    const auto lost = chain.recovery().lost_epoch();
    if (lost && chain.peers().follow(*lost) && !chain.recovery().is_returning()) return {};
    for (const Condition& each : chain.conditions(now))
        if (each.kind == ConditionKind::other_signers || each.kind == ConditionKind::old_signers)
            return advice_on(each, chain);
    return {};
}

/// The first stall gives the advice. A later one may give the state and the stop, if its stop is
/// graver than `waiting`. A node without peers does not say that payments wait.
NodeStatus status_of_signed(const SignedChain& chain, Time now) {
    const std::vector<ConditionKind> stalls = chain.stalls(now);
    NodeStatus status{stalls.empty() ? ConditionKind::none : stalls.front()};
    const ConditionRow gravest = gravest_of(stalls);
    if (gravest.stop < SigningStop::waiting) status.state = gravest.state;
    if (status.state != NodeState::alone) status.stop = gravest.stop;
    status.needs_operator = status.state == NodeState::alone || status.stop != SigningStop::none;
    status.is_disputed = chain.disputes().has_second_chain();
    status.advice = advice_on_stall(status.stall, chain);
    // To accept what the club has agreed on is milder than anything else, so it comes first.
    if (const std::string dispute = status.is_disputed ? advice_on_dispute(chain, now) : "";
        !dispute.empty())
        status.advice = status.advice.empty()
                            ? dispute
                            : fmt::format("{}. Besides, {}", dispute, status.advice);
    return status;
}

}  // namespace

NodeStatus status_of(const Participant& participant, const Archive& archive, Time now,
                     NodeRole role) {
    if (archive.parameters().is_signed()) return status_of_signed(*participant.signed_chain(), now);
    using enum ConditionKind;
    const Parameters& rules = archive.parameters();
    const BlockTree& blocks = archive.blocks();
    const LocalChain& chain = participant.chain();
    now = participant.ledger_time(now);
    // A network with a fixed target is for tests, which have one node and make blocks on demand.
    const bool is_mined = rules.schedule != TargetSchedule::fixed;

    if (participant.has_peers() && participant.clock_difference() != Duration{})
        return {wrong_clock, advice_on_clocks(participant.clock_difference(), now), true};
    if (first_early_block(blocks, chain.tip(), latest_time(now, rules)))
        return {early_blocks, advice_on_early_blocks(archive, chain.tip(), now), true};
    if (!participant.has_peers() && role != NodeRole::only_node)
        return {no_peer, advice_without_peers(role, is_mined, rules), is_mined};
    if (participant.lacks_blocks()) {
        if (chain.best_header() == chain.tip())
            return {behind, "peers have not shown their chains yet: wait"};
        return {behind,
                fmt::format("peers have blocks up to height {}: wait until this node has them",
                            blocks[chain.best_header()].height.value)};
    }
    if (const auto disputed = participant.disputed_block()) {
        return {stale_tip,
                fmt::format("peers follow a block that was invalidated here: rejoin them with "
                            "'bezant rpc reconsiderblock {}' and the node's --network or --data",
                            to_hex_reversed(blocks[*disputed].hash.view())),
                is_mined};
    }
    const std::int64_t age = unix_seconds(now) - blocks[chain.tip()].header.time;
    if (!is_mined || !is_old_tip(age, rules)) return {};
    return {stale_tip, advice_on_old_tip(age, participant, archive), true};
}

std::vector<ConditionReport> conditions_of(const Participant& participant, const NodeStatus& status,
                                           Time now, const LocalFaults& faults) {
    std::vector<ConditionReport> all;
    if (const SignedChain* const chain = participant.signed_chain()) {
        for (const Condition& each : chain->conditions(now)) {
            const CopyState copy =
                each.kind == ConditionKind::only_copy ? faults.copy_state : CopyState::none;
            if (copy == CopyState::current) continue;
            all.push_back({each.kind, each.machines, advice_on(each, *chain)});
            if (copy == CopyState::on_same_disk)
                all.back().advice +=
                    ". The folder of --copy is on this disk, so it helps only if it is synced to "
                    "another place";
        }
        if (!faults.copy.empty()) all.push_back({ConditionKind::copy, {}, faults.copy});
    } else {
        if (is_stall(status.stall)) all.push_back({status.stall, {}, status.advice});
        if (faults.is_low) all.push_back({ConditionKind::disk, {}, advice_on_disk("this machine")});
    }
    if (faults.is_overloaded)
        all.push_back({ConditionKind::overloaded, {}, std::string{advice_on_overload}});
    std::ranges::stable_sort(all, {}, &ConditionReport::kind);
    return all;
}

}  // namespace bezant::node
