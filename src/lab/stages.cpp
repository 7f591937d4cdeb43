// SPDX-License-Identifier: Apache-2.0
#include "lab/stages.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <set>
#include <utility>

#include "lab/cases/cases.hpp"
#include "lab/simulated/simulated_stage.hpp"
#include "lab/trial.hpp"

namespace bezant::lab {

namespace {

/// Whether the node has accepted theft, money from nothing, or a block without its work.
bool admits_fraud(const RuleResult& rule) {
    constexpr auto vital = std::to_array<std::string_view>(
        {"bad_signature", "wrong_owner", "coin_already_spent", "unknown_coin", "duplicate_input",
         "outputs_exceed_inputs", "coinbase_overclaims", "insufficient_work", "wrong_target",
         "merkle_root_mismatch"});
    if (!rule.failure || std::ranges::count(vital, rule.name) == 0) return false;
    const std::string& name = rule.failure->mistake.name;
    return name == rule.name || name == "invalid_parent" || name == "amount_overflow";
}

/// Plays the cases of a stage, and keeps the marks.
class StageRun {
public:
    StageRun(Stage stage, std::uint64_t seed, const Launcher& launcher, const StageOptions& options)
        : stage_(stage),
          seed_(seed),
          launcher_(launcher),
          options_(options),
          cases_(cases_of(stage)),
          trial_(launcher) {
        for (const Case& each : cases_) {
            RuleResult& rule = rule_named(each.rule);
            rule.is_of_earlier_stage |= each.is_of_earlier_stage;
            ++rule.cases;
            if (each.control) controls_.insert(*each.control);
        }
        if (is_simulated(stage)) ++rule_named(agreement_rule).cases;
    }

    Result<StageResult> run() {
        Result<void> started;
        result_.summary = fmt::format("{} cases", cases_.size());
        if (is_simulated(stage_) && goes_on()) started = simulate();
        for (std::size_t i = 0; started && i < cases_.size() && goes_on(); ++i) started = play(i);
        if (!started) return unexpected{started.error()};
        return std::move(result_);
    }

private:
    RuleResult& rule_named(std::string_view name) {
        const auto found = std::ranges::find(result_.rules, name, &RuleResult::name);
        if (found != result_.rules.end()) return *found;
        return result_.rules.emplace_back(RuleResult{.name = std::string{name}});
    }

    bool goes_on() {
        if (result_.failure && (!options_.runs_all_cases || fails_at_start_)) return false;
        if (!options_.goes_on || options_.goes_on(result_)) return true;
        end_for_time();
        return false;
    }

    void end_for_time() {
        if (!result_.failure) result_.failure.emplace().mistake = out_of_time();
    }

    void fail(RuleResult& rule, const Failure& failure) {
        if (failure.mistake.name == out_of_time().name) return end_for_time();
        if (!result_.failure) result_.failure = failure;
        if (rule.failed++ == 0) rule.failure = failure;
    }

    Result<void> simulate() {
        auto run = run_simulation(stage_, seed_, launcher_);
        if (!run) return unexpected{run.error()};
        result_.summary = std::move(run->summary);
        result_.ledger = std::move(run->ledger);
        if (run->failure)
            fail(rule_named(agreement_rule), *run->failure);
        else
            ++rule_named(agreement_rule).passed;
        return {};
    }

    Result<void> play(std::size_t index) {
        const Case& each = cases_[index];
        RuleResult& rule = rule_named(each.rule);
        if (each.control && !passed_.contains(*each.control)) {
            --rule.cases;
            return {};
        }
        if (rule.failed > 0 && !controls_.contains(index)) return {};
        History history = history_of(each, stage_, seed_);
        history.setting.judges_balances = judges_balances_;
        auto failed = trial_.play(history);
        if (!failed) return unexpected{failed.error()};
        if (!*failed) {
            ++rule.passed;
            passed_.insert(index);
            return {};
        }
        fails_at_start_ = passed_.empty() && (*failed)->history.steps.empty() &&
                          (*failed)->failure.mistake.name != "wrong_balance";
        auto failure =
            result_.failure ? (*failed)->failure : trial_.shortened(**std::move(failed), index > 0);
        if (!failure) return unexpected{failure.error()};
        if (is_simulated(stage_))
            failure->history.insert(
                failure->history.begin(),
                "This case comes after the simulation, so the picture does not show it.");
        if (failure->mistake.name != "wrong_balance" || is_simulated(stage_)) {
            fail(rule, *failure);
            return {};
        }
        // Every case asks for the balances, so a slip in them would cost every rule.
        fail(rule_named(balances_rule), *failure);
        judges_balances_ = false;
        return options_.runs_all_cases ? play(index) : Result<void>{};
    }

    Stage stage_;
    std::uint64_t seed_;
    const Launcher& launcher_;
    const StageOptions& options_;
    Cases cases_;
    Trial trial_;
    std::set<std::size_t> controls_;  ///< indexes of cases, as in `passed_`
    std::set<std::size_t> passed_;
    bool judges_balances_ = true;
    bool fails_at_start_ = false;  ///< so every case would fail
    StageResult result_;
};

}  // namespace

double StageResult::score() const {
    const auto share = [this](bool is_of_earlier_stage) {
        double all = 0;
        double passed = 0;
        for (const RuleResult& rule : rules) {
            if (rule.is_of_earlier_stage != is_of_earlier_stage) continue;
            ++all;
            if (rule.has_passed()) ++passed;
        }
        return all == 0 ? 1 : passed / all;
    };
    double score = rules.empty() ? 0 : share(false) * (1 + share(true)) / 2;
    for (const RuleResult& rule : rules) score *= admits_fraud(rule) ? 0.75 : 1;
    return score;
}

Mistake out_of_time() {
    return {
        .name = "out_of_time",
        .what = "The test reached its time limit, or was ended, before this stage was finished.",
        .rule =
            "Rules that were not tested earn nothing. Is your node slow? Keep the coins after "
            "each block, and do not check a whole chain again.",
        .is_slow = true};
}

Result<StageResult> run_stage(Stage stage, std::uint64_t seed, const Launcher& launcher,
                              const StageOptions& options) {
    return StageRun{stage, seed, launcher, options}.run();
}

}  // namespace bezant::lab
