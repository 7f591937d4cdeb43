// SPDX-License-Identifier: Apache-2.0
#include <fmt/format.h>

#include <cstdio>

#include "cli/bench/bench_commands.hpp"
#include "cli/bench/processor_rate.hpp"
#include "core/base/check.hpp"
#include "core/crypto/mining_kernel.hpp"
#include "core/text/json.hpp"

namespace bezant::cli {

namespace {

/// Returns hashes per second of processor time.
double measured_rate(Kernel kernel, double seconds) {
    constexpr std::uint32_t nonces = 1U << 17U;
    const MiningWork work{HeaderBytes{}, Uint256{}};  // a target of zero: nothing is found
    return rate_of(seconds, nonces,
                   [&] { CHECK(!search_nonces(work, 0, nonces, kernel), "no hash is zero"); });
}

json::object as_json(Kernel kernel, double rate) {
    return {{"kernel", to_text(kernel)}, {"hashes_per_second", rate}};
}

Figures bench_mine(double seconds, bool prints_table) {
    json::array list;
    if (prints_table) fmt::print("{:<8}{:>10}\n", "", "M hashes/s");
    for (const Kernel kernel : available_kernels()) {
        std::fflush(stdout);
        const double rate = measured_rate(kernel, seconds);
        list.push_back(as_json(kernel, rate));
        if (prints_table) fmt::print("{:<8}{:>10.1f}\n", to_text(kernel), rate / 1e6);
    }
    return list;
}

}  // namespace

SpeedBench add_bench_mine(CLI::App& bench) {
    CLI::App* app = bench.add_subcommand("mine", "Measure the search for nonces on one core");
    const auto seconds = add_seconds_flag(*app);
    app->footer(
        "Each row is an implementation that this processor can run; nodes use the last.\n"
        "Example: bezant bench mine");
    return {app, [seconds](bool prints_table) { return bench_mine(*seconds, prints_table); },
            "M hashes/s  million double hashes per second of processor time, on one core\n"};
}

}  // namespace bezant::cli
