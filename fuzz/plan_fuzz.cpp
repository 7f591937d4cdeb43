// SPDX-License-Identifier: Apache-2.0
// Checks that any text is the plan of a sweep, or is refused with its place.
#include "fuzz/text_input.hpp"
#include "study/sweep/plan_file.hpp"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    using namespace bezant;
    const auto plan = sweep::plan_from_toml(fuzz::text_of(data, size), "input.toml");
    if (!plan) fuzz::check_names_place(plan.error(), "input.toml");
    return 0;
}
