// SPDX-License-Identifier: Apache-2.0
#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cstdio>
#include <string_view>

#include "apps/bench/bench_commands.hpp"
#include "apps/bench/processor_rate.hpp"
#include "base/check.hpp"
#include "crypto/mining_kernel.hpp"
#include "text/json.hpp"

namespace bezant::apps {

namespace {

/// What a kernel's rate is compared with: hashes per second on one core of an AMD EPYC of the
/// generation Zen 5 at 3.6 GHz.
struct Comparison {
    Kernel kernel;
    double limit;  ///< if every unit for the kernel's instructions were always busy
    std::string_view rival;
    double rival_rate;
};

constexpr std::array comparisons{
    Comparison{Kernel::avx2, 19.3e6, "pooler's cpuminer 2.5.1", 10.5e6},
    Comparison{Kernel::sha_ni, 29.5e6, "cpuminer-opt 26.1", 19.3e6},
    Comparison{Kernel::avx512, 77e6, "cpuminer-opt 26.1", 32.4e6},
};

/// Returns nothing for the scalar kernel, which is for processors without the others.
const Comparison* comparison_of(Kernel kernel) {
    const auto found = std::ranges::find(comparisons, kernel, &Comparison::kernel);
    return found == comparisons.end() ? nullptr : &*found;
}

/// Returns hashes per second of processor time.
double measured_rate(Kernel kernel, double seconds) {
    constexpr std::uint32_t nonces = 1U << 17U;
    const MiningWork work{HeaderBytes{}, Uint256{}};  // a target of zero: nothing is found
    return rate_of(seconds, nonces,
                   [&] { CHECK(!search_nonces(work, 0, nonces, kernel), "no hash is zero"); });
}

json::object as_json(Kernel kernel, double rate) {
    json::object object{{"kernel", to_text(kernel)},
                        {"hashes_per_second", rate},
                        {"limit", nullptr},
                        {"rival", nullptr},
                        {"rival_hashes_per_second", nullptr}};
    if (const Comparison* comparison = comparison_of(kernel)) {
        object["limit"] = comparison->limit;
        object["rival"] = comparison->rival;
        object["rival_hashes_per_second"] = comparison->rival_rate;
    }
    return object;
}

void print_row(Kernel kernel, double rate) {
    fmt::print("{:<8}{:>10.1f}", to_text(kernel), rate / 1e6);
    if (const Comparison* comparison = comparison_of(kernel)) {
        fmt::print("{:>8.1f}{:>8.1f}  {}", comparison->limit / 1e6, comparison->rival_rate / 1e6,
                   comparison->rival);
    }
    fmt::print("\n");
}

Figures bench_mine(double seconds, bool prints_table) {
    json::array list;
    if (prints_table) fmt::print("{:<8}{:>10}{:>8}{:>8}\n", "", "M hashes/s", "limit", "rival");
    for (const Kernel kernel : available_kernels()) {
        std::fflush(stdout);
        const double rate = measured_rate(kernel, seconds);
        list.push_back(as_json(kernel, rate));
        if (prints_table) print_row(kernel, rate);
    }
    if (prints_table) fmt::print("Limits and rivals are for an AMD EPYC (Zen 5) at 3.6 GHz.\n");
    return list;
}

}  // namespace

SpeedBench add_bench_mine(CLI::App& bench) {
    CLI::App* app = bench.add_subcommand(
        "mine", "Measure the search for nonces on one core, next to limits and other miners");
    const auto seconds = add_seconds_flag(*app);
    app->footer(
        "Each row is an implementation that this processor can run; nodes use the last.\n"
        "Example: bezant bench mine");
    return {app, [seconds](bool prints_table) { return bench_mine(*seconds, prints_table); }};
}

}  // namespace bezant::apps
