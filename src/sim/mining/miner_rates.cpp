// SPDX-License-Identifier: Apache-2.0
#include "sim/mining/miner_rates.hpp"

#include <utility>

#include "core/base/wide.hpp"
#include "core/ledger/target.hpp"

namespace bezant::sim {

HashRate MinerRates::Miner::rate() const {
    if (is_off) return {};
    return {static_cast<std::uint64_t>(Wide{start.per_million_seconds} * factor / one_million)};
}

MinerRates::MinerRates(const Scenario& scenario, CompactTarget first_target, Changed changed)
    : scenario_(scenario), first_target_(first_target), changed_(std::move(changed)) {
    for (const HashRate rate : hash_rates(scenario)) miners_.push_back({.start = rate});
    for (const ParticipantId who : scenario.mining.switchers) miners_[who].is_switcher = true;
}

template <class Value>
bool MinerRates::set(ParticipantId who, Value Miner::* member, Value value) {
    Miner& miner = miners_[who];
    const HashRate before = miner.rate();
    active_ -= miner.is_active() ? 1U : 0U;
    miner.*member = value;
    active_ += miner.is_active() ? 1U : 0U;
    if (miner.rate().per_million_seconds == before.per_million_seconds) return false;
    changed_(who, miner.rate());
    return true;
}

void MinerRates::set_start_rate(ParticipantId who, HashRate rate) { set(who, &Miner::start, rate); }

void MinerRates::set_running(ParticipantId who, bool is_running) {
    set(who, &Miner::is_running, is_running);
}

void MinerRates::change(std::size_t number) {
    ++changes_made_;
    const HashRateChange& change = scenario_.hash_rate_changes[number];
    for (const ParticipantId who : change.participants)
        have_changed_ |= set(who, &Miner::factor, change.factor);
    if (!change.participants.empty()) return;
    for (ParticipantId who = 0; who < miners_.size(); ++who)
        have_changed_ |= set(who, &Miner::factor, change.factor);
}

void MinerRates::see_target(ParticipantId who, CompactTarget target) {
    // A double holds a compact target exactly, and products round alike on all machines.
    const double first = target_from_compact(first_target_).value().to_double() * one_million;
    const double present = target_from_compact(target).value().to_double();
    if (first > present * scenario_.mining.switch_off_above) {
        have_changed_ |= set(who, &Miner::is_off, true);
    } else if (first < present * scenario_.mining.switch_on_below) {
        have_changed_ |= set(who, &Miner::is_off, false);
    }
}

}  // namespace bezant::sim
