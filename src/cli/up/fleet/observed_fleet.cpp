// SPDX-License-Identifier: Apache-2.0
#include "cli/up/fleet/observed_fleet.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <utility>

#include "core/base/hex.hpp"
#include "core/text/json.hpp"
#include "sim/workload/allocation.hpp"

namespace bezant::fleet {

namespace {

using Kind = ReportedEvent::Kind;

constexpr std::array<std::pair<std::string_view, Kind>, 6> kinds{{
    {"block_mined", Kind::block_mined},
    {"block_connected", Kind::block_connected},
    {"block_disconnected", Kind::block_disconnected},
    {"block_left_stale", Kind::block_left_stale},
    {"block_refused", Kind::block_refused},
    {"payment_accepted", Kind::payment_accepted},
}};

using sim::ParticipantId;

std::string shown(const BlockHash& hash) { return to_hex_reversed(hash.view()); }

}  // namespace

std::optional<ReportedEvent> reported_event_from(std::string_view line) {
    const json::value object = json_or_null(line);
    const std::string name = text_in(object, "event");
    const auto* const kind = std::ranges::find(kinds, name, &decltype(kinds)::value_type::first);
    const auto* at = member_of(object, "time_us").if_int64();
    if (kind == kinds.end() || at == nullptr) return std::nullopt;
    ReportedEvent event{
        .kind = kind->second, .at = Time{*at}, .block = {}, .payment = {}, .reason = {}};
    event.payment = text_in(object, "txid");
    event.reason = text_in(object, "reason");
    if (event.kind == Kind::payment_accepted) return event;
    const auto block = fixed_from_hex_reversed<BlockHash>(text_in(object, "hash"));
    if (!block) return std::nullopt;
    event.block = *block;
    return event;
}

ObservedFleet::ObservedFleet(sim::Scenario scenario, const Preparation& preparation,
                             Time started_at)
    : scenario_(std::move(scenario)),
      archive_(preparation.parameters, verifier_),
      agreement_(scenario_.participants, archive_.blocks()),
      measurement_(archive_, scenario_.participants, scenario_.finality.confirmations),
      tips_(scenario_.participants, genesis_index),
      reported_tips_(scenario_.participants, genesis_index),
      started_at_(started_at) {
    for (ParticipantId who = 0; who < scenario_.participants; ++who) {
        agreement_.set(who, genesis_index);
        owners_[public_key_hash(preparation.members[who].miner)] = who;
        owners_[preparation.members[who].owner] = who;
    }
}

Result<void> ObservedFleet::process(ParticipantId who, const ReportedEvent& event,
                                    const Fetch& fetch) {
    ++events_;
    if (event.kind == Kind::payment_accepted) {
        payments_[event.payment].try_emplace(who, event.at);
        return {};
    }
    if (event.kind == Kind::block_mined && archive_.parameters().is_signed()) {
        proposals_[event.block] = {
            .who = who, .kind = event.kind, .at = event.at, .block = no_block};
        return {};
    }
    if (event.kind == Kind::block_refused) {
        return unexpected{check_error(fmt::format("participant {} refused block {}: {}", who,
                                                  shown(event.block), event.reason))};
    }
    const auto block = learn(event.block, fetch);
    if (!block) return unexpected{block.error()};
    steps_.push_back({.who = who, .kind = event.kind, .at = event.at, .block = *block});
    if (event.kind == Kind::block_connected) {
        connections_.push_back(steps_.back());
        tips_[who] = *block;
        agreement_.set(who, *block);
    }
    return {};
}

void ObservedFleet::stopped(ParticipantId who) {
    tips_[who].reset();
    agreement_.set(who, std::nullopt);
    measurement_.stopped(who);
}

Result<void> ObservedFleet::started(ParticipantId who, const BlockHash& tip, Time at,
                                    const Fetch& fetch) {
    const auto block = learn(tip, fetch);
    if (!block) return unexpected{block.error()};
    tips_[who] = reported_tips_[who] = *block;
    agreement_.set(who, *block);
    measurement_.started(who, at);
    return {};
}

Result<BlockIndex> ObservedFleet::learn(const BlockHash& hash, const Fetch& fetch) {
    std::vector<Block> unknown;
    for (BlockHash next = hash; !archive_.blocks().find(next);
         next = unknown.back().header.previous) {
        auto block = fetch(next);
        if (!block) return unexpected{block.error()};
        unknown.push_back(*std::move(block));
    }
    for (; !unknown.empty(); unknown.pop_back()) {
        if (auto added = add(unknown.back()); !added) return unexpected{added.error()};
    }
    return *archive_.blocks().find(hash);
}

Result<void> ObservedFleet::add(const Block& block) {
    const auto wrong = [&](const Rejection& why) {
        return unexpected{check_error(fmt::format("block {} breaks a rule: {}",
                                                  shown(block_hash(block.header)), to_text(why)))};
    };
    const auto index = archive_.add_block(block);
    if (!index) return wrong(index.error());
    if (const Rejection* violation = archive_.validate_block(*index)) return wrong(*violation);
    for (const TransactionIndex transaction : archive_.body(*index)) learn_owners(transaction);
    return {};
}

TransactionIndex ObservedFleet::add_payment(Transaction payment) {
    const TransactionIndex index = archive_.add_transaction(std::move(payment));
    learn_owners(index);
    return index;
}

/// Assigns new addresses to participants. Each participant is paid at one address, so an unknown
/// address in a payment receives the payer's change.
void ObservedFleet::learn_owners(TransactionIndex payment) {
    const Transaction& transaction = archive_.transactions()[payment].transaction;
    const auto payer = owner_of(public_key_hash(transaction.inputs.front().public_key));
    if (!payer) return;
    for (const Output& output : transaction.outputs) owners_.try_emplace(output.owner, *payer);
}

void ObservedFleet::notify(const std::vector<sim::Observer*>& observers) {
    std::erase_if(proposals_, [&](const auto& proposal) {
        const auto block = archive_.blocks().find(proposal.first);
        if (block) steps_.insert(steps_.begin(), proposal.second)->block = *block;
        return block.has_value();
    });
    std::ranges::stable_sort(steps_, {}, &Step::at);
    for (const Step& step : std::exchange(steps_, {})) notify_of(step, observers);
}

void ObservedFleet::notify_of(const Step& step, const std::vector<sim::Observer*>& observers) {
    if (step.kind == Kind::block_mined) {
        forward(step, BlockMined{step.block}, observers);
    } else if (step.kind == Kind::block_left_stale) {
        forward(step, BlockLeftStale{step.block}, observers);
    } else {
        const bool connects = step.kind == Kind::block_connected;
        const BlockIndex to = connects ? step.block : archive_.blocks()[step.block].parent;
        TipChange change{.from = std::exchange(reported_tips_[step.who], to),
                         .to = to,
                         .disconnected = {},
                         .connected = {},
                         .refused = {}};
        (connects ? change.connected : change.disconnected).push_back(step.block);
        forward(step, TipMoved{.change = change, .pool = PoolChange{}}, observers);
    }
}

void ObservedFleet::forward(const Step& step, const Notice& notice,
                            const std::vector<sim::Observer*>& observers) {
    measurement_.noticed(step.who, notice, step.at);
    elapsed_ = step.at - started_at_;
    for (sim::Observer* const observer : observers) observer->noticed(*this, step.who, notice);
}

std::size_t ObservedFleet::holders_of(const std::string& payment) const {
    const auto found = payments_.find(payment);
    return found == payments_.end() ? 0 : found->second.size();
}

std::vector<std::pair<std::string, ParticipantId>> ObservedFleet::unknown_payments() const {
    std::set<std::string> known;
    archive_.transactions().for_each_known([&](TransactionIndex, const TransactionFact& fact) {
        known.insert(to_hex_reversed(fact.id.view()));
    });
    std::vector<std::pair<std::string, ParticipantId>> unknown;
    for (const auto& [id, holders] : payments_) {
        const auto holder = std::ranges::find_if(
            holders, [&](const auto& each) { return tips_[each.first].has_value(); });
        if (!known.contains(id) && holder != holders.end()) unknown.emplace_back(id, holder->first);
    }
    return unknown;
}

void ObservedFleet::add_payment_times(sim::Summary& summary) {
    archive_.transactions().for_each_known(
        [&](TransactionIndex index, const TransactionFact& fact) {
            const auto found = payments_.find(to_hex_reversed(fact.id.view()));
            if (found == payments_.end()) return;
            std::set<std::pair<Time, ParticipantId>> in_order;  // the first holder has made it
            for (const auto& [who, at] : found->second) in_order.emplace(at, who);
            for (const auto& [at, who] : in_order)
                measurement_.noticed(who, PaymentAccepted{std::nullopt, index}, at);
        });
    for (const Step& step : connections_)
        measurement_.payments_arrived(step.who, step.block, step.at);
    measurement_.add_throughput(summary, common_tip(), started_at_ + load_end_.value_or(elapsed_));
    measurement_.add_payment_times(summary, common_tip(), started_at_ + elapsed_,
                                   sim::stall_min_of(scenario_));
}

bool ObservedFleet::all_agree_above(Height height) const {
    return agreement_.tips() == 1 && archive_.blocks()[common_tip()].height > height;
}

std::optional<ParticipantId> ObservedFleet::owner_of(const PublicKeyHash& owner) const {
    const auto found = owners_.find(owner);
    if (found == owners_.end()) return std::nullopt;
    return found->second;
}

}  // namespace bezant::fleet
