// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <algorithm>
#include <ctime>
#include <memory>

#include "cli/common/command.hpp"
#include "cli/common/flag_values.hpp"

namespace bezant::cli {

/// Adds the flag `--seconds`, and returns its value: the processor time for each rate.
inline std::shared_ptr<const double> add_seconds_flag(CLI::App& app) {
    auto seconds = std::make_shared<double>(0.5);
    app.add_option("--seconds", *seconds, "Processor time for each implementation (default: 0.5)")
        ->option_text("NUMBER")
        ->check(allow_number(0.0, 3'600.0));
    return seconds;
}

/// Does some work again and again for so many seconds of processor time. Returns how many things
/// per second it got done, `things` at a time, in the fastest round: other programs can only slow
/// one down.
template <class Work>
double rate_of(double seconds, double things, Work work) {
    const auto used = [] { return static_cast<double>(std::clock()) / CLOCKS_PER_SEC; };
    double fastest = 0;
    double began = used();
    const double end = began + seconds;
    do {
        work();
        const double ended = used();
        fastest = std::max(fastest, things / (ended - began));
        began = ended;
    } while (began < end);
    return fastest;
}

}  // namespace bezant::cli
