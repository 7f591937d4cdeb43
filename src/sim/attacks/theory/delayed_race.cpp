// SPDX-License-Identifier: Apache-2.0
#include "sim/attacks/theory/delayed_race.hpp"

#include <algorithm>
#include <vector>

#include "sim/attacks/theory/odds.hpp"
#include "sim/mining/hash_rate.hpp"
#include "sim/mining/mining.hpp"
#include "sim/world.hpp"

namespace bezant::sim {

namespace {

/// A mean with weights.
struct MeanDelay {
    double sum = 0;
    double weights = 0;

    void add(Duration delay, double weight) {
        sum += weight * static_cast<double>(delay.microseconds);
        weights += weight;
    }
    /// Returns the mean as a part of another time.
    [[nodiscard]] double in(Duration time) const {
        return weights == 0 ? 0 : sum / weights / static_cast<double>(time.microseconds);
    }
};

/// Returns the chances of 0, 1, 2 … events where `expected` are expected (Poisson distribution).
std::vector<double> poisson(double expected) {
    constexpr double all = 1 - 1e-12;
    constexpr std::size_t count_max = 200;
    std::vector<double> chances{chance_of_none(expected)};
    double sum = chances.front();
    while (sum < all && chances.size() < count_max) {
        chances.push_back(chances.back() * expected / static_cast<double>(chances.size()));
        sum += chances.back();
    }
    return chances;
}

/// Returns the distribution of a sum of two independent numbers.
std::vector<double> sum_of(const std::vector<double>& one, const std::vector<double>& other) {
    std::vector<double> sum(one.size() + other.size() - 1);
    for (std::size_t i = 0; i < one.size(); ++i)
        for (std::size_t j = 0; j < other.size(); ++j) sum[i + j] += one[i] * other[j];
    return sum;
}

/// Returns the chances of how many blocks the attacker finds until the others have found some.
std::vector<double> found_meanwhile(double share, std::uint32_t others) {
    constexpr double all = 1 - 1e-12;
    constexpr std::size_t count_max = 10'000;
    double first = 1;
    for (std::uint32_t i = 0; i < others; ++i) first *= 1 - share;
    std::vector<double> chances{first};
    double sum = first;
    while (sum < all && chances.size() < count_max) {
        const auto count = static_cast<double>(chances.size());
        chances.push_back(chances.back() * share * (count + others - 1) / count);
        sum += chances.back();
    }
    return chances;
}

}  // namespace

RaceDelays delays_of(const World& world, const Opponents& opponents) {
    const std::vector<HashRate> rates = hash_rates(world.scenario());
    const BlockTree& blocks = world.archive().blocks();
    MeanDelay to_miners;
    MeanDelay to_attacker;
    MeanDelay to_victim;
    for (BlockIndex block{1}; block.value < blocks.size(); ++block.value) {
        const BlockHistory* history = world.history(block);
        if (history == nullptr || history->miner == opponents.attacker) continue;
        for (ParticipantId who = 0; who < history->reached.size(); ++who) {
            const bool is_own = who == history->miner;
            if (!is_own && !history->reached[who]) continue;
            const Duration delay = is_own ? Duration{} : *history->reached[who];
            if (who == opponents.attacker)
                to_attacker.add(delay, 1);
            else
                to_miners.add(delay, static_cast<double>(rates[who].per_million_seconds));
            if (who == opponents.victim) to_victim.add(delay, 1);
        }
    }
    HashRate others;
    for (ParticipantId who = 0; who < rates.size(); ++who)
        if (who != opponents.attacker) others.per_million_seconds += rates[who].per_million_seconds;
    const HashRate own = rates[opponents.attacker];
    if (others.per_million_seconds == 0 || own.per_million_seconds == 0) return {};
    const CompactTarget target = blocks[world.common_tip()].header.target;
    const Duration of_others = mean_time_of_block(target, others);
    const double delay = to_miners.in(of_others);
    return {.others = delay,
            .public_lead = (3 * to_attacker.in(of_others) + to_victim.in(of_others)) / (1 + delay),
            .secret_lead = to_victim.in(mean_time_of_block(target, own))};
}

// Rosenfeld's race, with three changes. The public chain grows more slowly, by 1 / (1 + others).
// Both sides find some blocks more until it is decided who is ahead. A side that is then k blocks
// behind still gets ahead with chance (q / p)^k.
double double_spend_odds(PartsPerMillion share, std::uint32_t confirmations,
                         const RaceDelays& delays) {
    const double own = static_cast<double>(share) / one_million;
    const double others = (1 - own) / (1 + delays.others);
    if (own >= others || confirmations == 0) return 1;
    const std::vector<double> secret =
        sum_of(found_meanwhile(own / (own + others), confirmations), poisson(delays.secret_lead));
    const std::vector<double> lead = poisson(delays.public_lead);
    double odds = 0;
    for (std::size_t more = 0; more < lead.size(); ++more) {
        const std::size_t needed = confirmations + more;
        double catches_up = 1;
        for (std::size_t found = needed; found-- > 0;) {
            catches_up *= own / others;
            if (found < secret.size()) odds += lead[more] * secret[found] * catches_up;
        }
        for (std::size_t found = needed; found < secret.size(); ++found)
            odds += lead[more] * secret[found];
    }
    return std::min(odds, 1.0);
}

}  // namespace bezant::sim
