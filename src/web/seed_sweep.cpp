// SPDX-License-Identifier: Apache-2.0
#include "web/seed_sweep.hpp"

#include <fmt/format.h>
#include <algorithm>
#include <string>
#include <utility>

#include "study/report/deviation_words.hpp"

namespace bezant::web {

namespace {

constexpr std::uint32_t seeds_min = 10;
/// A browser simulates so many events in about ten seconds.
constexpr std::uint64_t events_max = 10'000'000;
/// A block costs far more than another event, so a long chain in a small world has its own limit.
constexpr std::uint64_t blocks_max = 40'000;
constexpr int steps_at_once = 64;

}  // namespace

SeedSweep::SeedSweep(Choice choice, Loader loader)
    : choice_(std::move(choice)), loader_(std::move(loader)) {
    choice_.settings.emplace_back();
}

bool SeedSweep::is_over() const {
    const bool is_enough = events_ >= events_max || blocks_ >= blocks_max;
    return seeds_ >= choice_.seeds || (seeds_ >= seeds_min && is_enough);
}

bool SeedSweep::advance() {
    if (is_over()) return false;
    if (!world_) begin_world(seeds_ + 1, std::nullopt);
    for (int i = 0; world_ && i < steps_at_once; ++i)
        if (!world_->step()) end_world();
    return !is_over();
}

void SeedSweep::begin_world(std::uint32_t seed, std::optional<Height> control) {
    choice_.settings.back() = "seed=" + std::to_string(seed);
    choice_.control = control;
    auto setup = loader_(choice_);
    if (!setup) return end_seed(true);
    setup->scenario.network.proof_of_work = ProofOfWork::sampled;
    labels_ = std::move(setup->labels);
    world_.emplace(setup->scenario, std::move(setup->graph), attack_of(*setup));
}

void SeedSweep::end_world() {
    CHECK(world_, "a world runs");
    const auto summary = world_->finish();
    events_ += world_->events();
    blocks_ += world_->archive().blocks().size();
    if (!summary) return end_seed(true);
    if (!shown_) count_warnings(*summary, {summary->participants, labels_});
    RunMeasures measured = measures_of(*world_, *summary);
    if (shown_) {
        measures_.add(*shown_, &measured);
    } else if (summary->attack) {
        shown_ = std::move(measured);
        // With the same seed, its length would depend on its own luck, and that would bias the
        // mean.
        return begin_world(choice_.seeds + seeds_ + 1, summary->agreement.height);
    } else {
        measures_.add(measured, nullptr);
    }
    end_seed(false);
}

void SeedSweep::end_seed(bool has_failed) {
    world_.reset();
    shown_.reset();
    ++seeds_;
    failed_ += has_failed ? 1 : 0;
}

void SeedSweep::count_warnings(const sim::Summary& summary, const report::Roster& people) {
    for (const sim::Deviation& each : summary.deviations)
        deviations_[each.kind].add(people.named(each.warning));
    if (summary.attack && !summary.attack->no_theory.empty())
        no_theory_.add(people.named(summary.attack->no_theory));
}

page::Sweep SeedSweep::results() const {
    const std::uint32_t runs = seeds_ - failed_;
    std::vector<std::string> warnings;
    for (const auto& [kind, seen] : deviations_) {
        warnings.push_back(fmt::format("not as asked in {} of {} runs: {}. In the first, {}",
                                       std::min(seen.runs, runs), runs, report::words_for(kind),
                                       seen.first));
    }
    const bool has_theory = report::did_theory_hold(runs - std::min(no_theory_.runs, runs), runs);
    if (!has_theory) warnings.push_back("theory does not apply to these runs: " + no_theory_.first);
    return {runs, failed_, is_over(), std::move(warnings), measures_.estimates(has_theory)};
}

}  // namespace bezant::web
