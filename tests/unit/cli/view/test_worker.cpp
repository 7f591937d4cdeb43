// SPDX-License-Identifier: Apache-2.0
#include "tests/unit/cli/view/test_worker.hpp"

#include <gtest/gtest.h>

#include <cstdlib>
#include <thread>

#include "sim/scenario_file.hpp"
#include "system/os/machine.hpp"
#include "tests/unit/sim/scenarios.hpp"

namespace bezant::cli {
namespace {

Result<web::RunSetup> load(const web::Choice& choice) {
    if (choice.scenario != "classroom") return unexpected(input_error("there is no such scenario"));
    sim::Scenario scenario = sim::test::classroom(1);
    for (const std::string& setting : choice.settings) {
        const std::size_t sign = setting.find('=');
        const auto set =
            sim::set_scenario_key(scenario, setting.substr(0, sign), setting.substr(sign + 1));
        if (!set) return unexpected(set.error());
    }
    for (const auto& order : choice.orders) {
        if (const auto* fault = std::get_if<sim::Fault>(&order)) scenario.faults.push_back(*fault);
        if (const auto* action = std::get_if<sim::Action>(&order))
            scenario.actions.push_back(*action);
    }
    return web::RunSetup{.scenario = std::move(scenario),
                         .graph = sim::test::ten_participants(),
                         .labels = {},
                         .source = {}};
}

web::Loader test_loader(const Briefing& briefing) {
    if (briefing.front() == "classroom") return load;
    if (briefing.front() == "dying") std::_Exit(1);
    for (;;) std::this_thread::sleep_for(std::chrono::hours{1});
}

}  // namespace

RunOrder test_worker(const std::string& kind) {
    return {.command = {system::utf8_of(system::own_program()), "--worker", kind},
            .briefing = {kind}};
}

}  // namespace bezant::cli

int main(int argc, char** argv) {
    const std::vector<std::string> words{argv, argv + argc};
    if (argc == 3 && words[1] == "--worker")
        bezant::cli::work_on_run(bezant::cli::test_loader, words[2] == "hungry" ? 1 : SIZE_MAX);
    testing::InitGoogleTest(&argc, argv);
    return RUN_ALL_TESTS();
}
