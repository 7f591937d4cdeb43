// SPDX-License-Identifier: Apache-2.0
// The module that tests a student's node, or simulates one run with it:
//
//   api/test?stage=N&seed=N   tests the node, and gives a Verdict
//   api/view?stage=N&seed=N   puts the node into the run that all other requests are then about
#include <optional>

#include "core/base/check.hpp"
#include "lab/viewed_run.hpp"
#include "wasm/lab_host.hpp"
#include "wasm/module.hpp"
#include "web/api/target.hpp"
#include "web/run_host.hpp"
#include "web/start_json.hpp"

namespace bezant::web {

namespace {

struct ViewedStage {
    ViewedStage(lab::Stage stage, std::uint64_t seed)
        : choice(lab::choice_of(stage, seed)),
          host(lab::loader_of(stage, lab::hosted_launcher())) {}

    Choice choice;
    RunHost host;
};

std::optional<ViewedStage>& viewed_stage() {
    static std::optional<ViewedStage> only;
    return only;
}

lab::Stage stage_in(std::string_view target) {
    const std::uint64_t number = number_of(target, "stage");
    CHECK(number >= 1 && number <= lab::stage_titles.size(), "the page names a stage");
    return static_cast<lab::Stage>(number);
}

std::vector<lab::page::Rule> rules_of(const lab::StageResult& result) {
    std::vector<lab::page::Rule> rules;
    for (const lab::RuleResult& rule : result.rules)
        rules.push_back(
            {rule.name, rule.is_of_earlier_stage, rule.cases, rule.passed, rule.failed});
    return rules;
}

Reply test_stage(lab::Stage stage, std::uint64_t seed) {
    const auto tell_progress = [](const lab::StageResult& so_far) {
        lab::ask_host(lab::page::ProgressRequest{{}, {rules_of(so_far)}});
        return true;
    };
    const auto result =
        lab::run_stage(stage, seed, lab::hosted_launcher(), {.goes_on = tell_progress});
    if (!result) return failure_reply(500, result.error());
    lab::page::Verdict verdict{result->summary, rules_of(*result)};
    if (const auto& failure = result->failure) {
        const lab::Mistake& mistake = failure->mistake;
        verdict.failure = lab::page::Mistake{mistake.name, mistake.what, mistake.rule,
                                             failure->history, failure->log};
    }
    return {.body = page_text(verdict)};
}

}  // namespace

Reply module_reply(std::string_view target, std::string_view body) {
    const std::string_view path = path_of(target);
    if (path == "/api/test") return test_stage(stage_in(target), number_of(target, "seed"));
    std::optional<ViewedStage>& viewed = viewed_stage();
    if (path == "/api/view") {
        viewed.emplace(stage_in(target), number_of(target, "seed"));
        return {.body = "{}"};
    }
    CHECK(viewed.has_value(), "the page chooses a stage before it asks for a run");
    if (path == "/api/start") return {.body = start_in_json(viewed->choice, WorldKind::simulation)};
    return viewed->host.answer(target, body);
}

bool advance_module() {
    std::optional<ViewedStage>& viewed = viewed_stage();
    return viewed && viewed->host.advance();
}

}  // namespace bezant::web
