// SPDX-License-Identifier: Apache-2.0
#include "sim/attacks/strategies/strategists.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <utility>

#include "sim/attacks/make_attack.hpp"
#include "sim/attacks/support/figure.hpp"
#include "sim/attacks/theory/best_strategy.hpp"
#include "sim/deviations/chance.hpp"
#include "sim/results/wording.hpp"

namespace bezant::sim {

namespace {

constexpr PartsPerMillion strategist_share_default = 350'000;
/// The attacker's guess of the share that mines on its block in a tie, where it cannot know it.
constexpr double tie_share_guessed = 0.5;
/// The guess for which the optimal strategy is computed. That strategy earns no less in any
/// network. One for a higher guess may earn less than honest mining.
constexpr double tie_share_safe = 0;

double as_number(PartsPerMillion share) { return static_cast<double>(share) / one_million; }

Strategist make_strategist(GivenShare given, AttackKind kind, std::optional<std::uint32_t> trail,
                           std::optional<double> gamma, const OwnBehaviour& own) {
    Strategist made{.who = given.who, .share = as_number(given.share), .strategy = {}};
    if (const auto found = own.strategies.find(given.who); found != own.strategies.end()) {
        made.own = found->second;
        return made;
    }
    if (kind == AttackKind::optimal_selfish) {
        BestStrategy best =
            best_strategy({.share = made.share, .tie_share = gamma.value_or(tie_share_safe)});
        made.strategy = std::move(best.strategy);
        made.missed = best.revenue_max - best.revenue;
        return made;
    }
    made.strategy = std::make_unique<SelfishStrategy>(SelfishStrategy::Stubborn{
        .in_lead = kind == AttackKind::lead_stubborn || kind == AttackKind::stubborn,
        .in_tie = kind == AttackKind::fork_stubborn || kind == AttackKind::stubborn,
        .trail = trail.value_or(kind == AttackKind::trail_stubborn ? 1 : 0)});
    return made;
}

/// Returns the share of the main chain that luck adds to an honest miner's in 1 of 100 runs.
double luck_of(double honest_share, std::uint64_t blocks) {
    constexpr double normal_quantile = 2.33;
    return normal_quantile * std::sqrt(honest_share * (1 - honest_share) * ratio(1, blocks));
}

/// Explains a decision. The story has only the first of each kind.
Sentence explained(const RaceState& state, Strategist::Decision decision, ParticipantId miner) {
    const Sentence who = named(miner);
    switch (decision.action) {
        case RaceAction::adopt:
            return sentence(
                "The others are {} ahead. {} gives up its own branch, and mines on theirs",
                counted(state.theirs - state.ours, "block"), who);
        case RaceAction::overtake:
            return sentence(
                "Since the fork, {0} has found {1}, and the others {2}. {0} publishes {3} of its "
                "own, so theirs become stale, and the work in them is lost",
                who, counted(state.ours, "block"), state.theirs, decision.published);
        case RaceAction::match:
            return sentence(
                "The others find a block, and {0} publishes one of the same height. Each miner "
                "continues on the one that it receives first",
                who);
        case RaceAction::wait:
            return sentence("{} finds a block, keeps it secret, and mines on it", who);
    }
    return {};
}

}  // namespace

Strategist::Decision Strategist::decide(const RaceStanding& standing, Duration at) const {
    const RaceState& state = standing.state;
    if (branch_max && state.ours >= *branch_max && state.ours > state.theirs)
        return {RaceAction::overtake, state.ours};
    const RaceAction action = own ? own(standing, at) : strategy->choose(state);
    if (action == RaceAction::overtake) return {action, state.theirs + 1};
    return {action, action == RaceAction::match ? state.theirs : 0};
}

std::vector<GivenShare> strategists_shares(const AttackSettings& settings) {
    const PartsPerMillion first = settings.hash_share.value_or(strategist_share_default);
    std::vector<GivenShare> shares{{settings.attacker, first}};
    for (const FurtherAttacker& further : settings.further)
        shares.push_back({further.participant, further.hash_share.value_or(first)});
    return shares;
}

Scenario honest_control(Scenario prepared, std::uint64_t height) {
    constexpr std::uint64_t blocks_min = 100;
    prepared.attack = {};
    prepared.own = {.pulse = prepared.own.pulse};
    prepared.checkers = false;
    prepared.network.proof_of_work = ProofOfWork::sampled;
    prepared.workload.blocks = static_cast<std::uint32_t>(std::max(blocks_min, height / 2));
    prepared.workload.duration = {};
    return prepared;
}

Strategists::Strategists(const AttackSettings& settings, std::optional<PartsPerMillion> gamma,
                         const OwnBehaviour& own)
    : kind_(settings.kind) {
    if (settings.gamma) gamma_asked_ = as_number(*settings.gamma);
    if (gamma) gamma_ = as_number(*gamma);
    const std::vector<GivenShare> shares = strategists_shares(settings);
    all_.push_back(make_strategist(shares.front(), kind_, settings.trail, gamma_, own));
    for (const FurtherAttacker& further : settings.further)
        all_.push_back(make_strategist(shares[all_.size()], further.kind.value_or(kind_),
                                       further.trail, gamma_, own));
    for (Strategist& each : all_) each.branch_max = settings.branch_max;
}

void Strategists::decided(Duration at, const RaceState& state, Strategist::Decision decision) {
    const bool is_explained = decision.action != RaceAction::wait || state.ours > state.theirs;
    if (is_explained && !std::exchange(told_.at(static_cast<std::size_t>(decision.action)), true)) {
        story_.tell(decision.action == RaceAction::overtake || decision.action == RaceAction::match
                        ? StepKind::publication
                        : StepKind::move,
                    at, explained(state, decision, all_.front().who));
    }
}

RaceOdds Strategists::odds(const RaceResults& results) const {
    const double guess = kind_ == AttackKind::optimal_selfish ? tie_share_safe : tie_share_guessed;
    return {.share = hash_share(results),
            .tie_share = results.tie_share.value_or(gamma_.value_or(guess))};
}

double Strategists::honest_share(const RaceResults& results) const {
    const double share = hash_share(results);
    return results.found_honestly ? results.found_honestly->revenue_without_luck(share) : share;
}

// The second test removes the luck of finding blocks: an honest miner that had found the same
// blocks would have lost only those that delays make stale.
bool Strategists::has_gained(const RaceResults& results) const {
    const MinerShare& found = results.found.front();
    const double honest = honest_share(results);
    const double with_same_luck = results.found_honestly
                                      ? results.found_honestly->revenue_without_luck(found.found())
                                      : found.found();
    return found.revenue() > honest + luck_of(honest, found.main_chain()) &&
           found.revenue() > with_same_luck && found.others_stale > 0;
}

Sentence Strategists::broken_assumption(const RaceResults& results) const {
    if (all_.size() > 1) return "it assumes one attacker, but there were several";
    if (all_.front().own) return "it assumes a built-in strategy, but the attacker had yours";
    if (all_.front().branch_max)
        return "it assumes races of any length, but attack.branch_max ended them";
    return results.broken_assumption;
}

std::optional<Deviation> Strategists::gamma_deviation(const RaceResults& results) const {
    if (!gamma_asked_) return std::nullopt;
    const double asked = *gamma_asked_;
    const double measured = results.tie_share.value_or(asked);
    const auto ties = static_cast<double>(results.ties);
    // Among several attackers gamma is a weight, and no share.
    const bool is_other = all_.size() == 1 && std::abs(measured - asked) > 0.02 &&
                          (is_beyond_chance(measured * ties, asked * ties) ||
                           is_beyond_chance((1 - measured) * ties, (1 - asked) * ties));
    Deviation deviation{DeviationKind::gamma, asked, measured, {}};
    if (is_other) {
        deviation.warning = sentence(
            "attack.gamma is {:.3g}, but in {} the share of the others on the attacker's block was "
            "{:.2f}: {}",
            asked, counted(results.ties, "tie"), measured,
            results.cause_of_other_ties.empty() ? Sentence{results.spread.text()}
                                                : results.cause_of_other_ties);
    } else if (results.spread.is_long()) {
        deviation.warning = sentence(
            "attack.gamma is to decide all races, but {}: honest miners also raced each other, so "
            "the revenue depends on the links and the model; make blocks rarer, or links faster",
            results.spread.text());
    } else {
        return std::nullopt;
    }
    return deviation;
}

AttackOutcome Strategists::outcome(const RaceResults& results) const {
    const Sentence broken = broken_assumption(results);
    std::optional<double> theory;
    auto deviation = gamma_deviation(results);
    // Theory that followed the measured gamma would follow the luck that it is to check.
    RaceOdds race = odds(results);
    if (gamma_ && !deviation) race.tie_share = *gamma_;
    if (broken.empty()) theory = all_.front().strategy->revenue(race);
    AttackOutcome outcome{.name = std::string{all_.front().own ? "own-strategy" : to_text(kind_)},
                          .succeeded = has_gained(results),
                          .detail = detail(results, theory),
                          .story = story_.steps(),
                          .theory_odds = {},
                          .figures = figures(results, theory)};
    state_theory(outcome, broken);
    if (deviation) outcome.deviations.push_back(*std::move(deviation));
    return outcome;
}

std::vector<AttackOutcome::Figure> Strategists::figures(const RaceResults& results,
                                                        std::optional<double> theory) const {
    const MinerShare& found = results.found.front();
    const RaceOdds race = odds(results);
    std::vector<AttackOutcome::Figure> list;
    const auto figure = [&](const char* name, auto value, std::optional<double> expected = {}) {
        list.push_back(figure_named(name, value, expected));
    };
    figure("hash_share", race.share);
    figure("revenue_share", found.revenue(), theory);
    figure("honest_share", honest_share(results));
    figure("luck", luck_of(honest_share(results), found.main_chain()));
    figure("tie_share", race.tie_share, gamma_);
    figure("ties", results.ties);
    if (theory) figure("threshold", selfish_threshold(race.tie_share));
    figure("blocks", found.main_chain());
    figure("stale_his", found.own_stale);
    figure("stale_others", found.others_stale);
    figure("withheld_seconds", results.withheld_seconds);
    if (!gamma_) figure("connections", results.connections);
    if (kind_ == AttackKind::optimal_selfish && theory) {
        figure("revenue_missed", gamma_ ? all_.front().missed
                                        : std::max(0.0, best_strategy(race).revenue_max - *theory));
    }
    return list;
}

Sentence Strategists::detail(const RaceResults& results, std::optional<double> theory) const {
    const MinerShare& found = results.found.front();
    const Strategist& first = all_.front();
    Sentence text =
        sentence("With {:.1f} % of the hash rate, {} mined {:.1f} % of the {} in the main chain",
                 100 * hash_share(results), named(first.who), 100 * found.revenue(),
                 counted(found.main_chain(), "block"));
    if (theory) text += fmt::format(", where theory expects {:.1f} %", 100 * *theory);
    const double honest = honest_share(results);
    const bool is_unknown = results.spread.favours_large_miners() && !results.found_honestly;
    text += fmt::format(". Honest mining would have earned it {:.1f} %{}", 100 * honest,
                        is_unknown ? " without delays" : "");
    const bool is_luck = found.revenue() > honest && !has_gained(results);
    text += is_luck ? ", and luck can explain the difference." : ".";
    for (std::size_t i = 1; i < all_.size(); ++i) {
        text.add(sentence(" With {:.1f} %, {} mined {:.1f} %.", 100 * hash_share(results, i),
                          named(all_[i].who), 100 * results.found[i].revenue()));
    }
    return sentence(
        "{} The others lost the work and the rewards of {}. This breaks no rule, since a "
        "miner may publish a block whenever it likes.",
        text, counted(found.others_stale, "block"));
}

}  // namespace bezant::sim
