// SPDX-License-Identifier: Apache-2.0
// Checks that any text is refused with its place, or is a scenario that can be written and read
// again.
#include "fuzz/text_input.hpp"
#include "sim/scenario_file.hpp"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    using namespace bezant;
    const auto scenario = sim::scenario_from_toml(fuzz::text_of(data, size), "input.toml");
    if (!scenario) fuzz::check_names_place(scenario.error(), "input.toml");
    if (!scenario || !sim::check_scenario(*scenario)) return 0;
    const std::string written = sim::scenario_to_toml(*scenario);
    const auto again = sim::scenario_from_toml(written, "written.toml");
    CHECK(again, to_text(again.error()).c_str());
    CHECK(sim::scenario_to_toml(*again) == written, "a written scenario is read as the same");
    return 0;
}
