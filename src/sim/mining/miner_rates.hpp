// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <functional>
#include <vector>

#include "sim/mining/hash_rate.hpp"
#include "sim/observer.hpp"
#include "sim/scenario.hpp"

namespace bezant::sim {

/// The hash rate of each participant while a run goes on. It is the rate of the start, times the
/// factor of the last [[hash_rate]] table; and 0 while a switcher finds the difficulty too high.
class MinerRates {
public:
    using Changed = std::function<void(ParticipantId, HashRate)>;

    /// `changed` is called with each new rate. The scenario must outlive this.
    MinerRates(const Scenario& scenario, CompactTarget first_target, Changed changed);

    /// Replaces the rate of the start, as an attack may.
    void set_start_rate(ParticipantId who, HashRate rate);
    /// Makes the change with this number in the scenario.
    void change(std::size_t number);
    /// Tells that the next block of a switcher must meet this target.
    void see_target(ParticipantId who, CompactTarget target);
    void set_running(ParticipantId who, bool is_running);

    [[nodiscard]] bool is_switcher(ParticipantId who) const {
        return !scenario_.mining.switchers.empty() && miners_[who].is_switcher;
    }
    [[nodiscard]] HashRate rate_of(ParticipantId who) const { return miners_[who].rate(); }

    /// Whether no running participant has a hash rate, and no change is to come. O(1).
    [[nodiscard]] bool have_all_stopped() const {
        return active_ == 0 && changes_made_ == scenario_.hash_rate_changes.size();
    }
    /// Whether a [[hash_rate]] table or a switcher has changed a rate.
    [[nodiscard]] bool have_changed() const { return have_changed_; }

private:
    struct Miner {
        HashRate start;
        PartsPerMillion factor = one_million;
        bool is_switcher = false;
        bool is_off = false;
        bool is_running = false;

        [[nodiscard]] HashRate rate() const;
        [[nodiscard]] bool is_active() const {
            return is_running && rate().per_million_seconds > 0;
        }
    };

    /// Returns whether the rate has changed.
    template <class Value>
    bool set(ParticipantId who, Value Miner::* member, Value value);

    const Scenario& scenario_;
    CompactTarget first_target_;
    Changed changed_;
    std::vector<Miner> miners_;
    std::uint32_t active_ = 0;
    std::size_t changes_made_ = 0;
    bool have_changed_ = false;
};

}  // namespace bezant::sim
