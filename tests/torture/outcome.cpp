// SPDX-License-Identifier: Apache-2.0
#include "tests/torture/outcome.hpp"

#include <fmt/format.h>
#include <unistd.h>

#include "tests/torture/machine/scheduler.hpp"
#include "tests/torture/plan.hpp"

namespace bezant::torture {

void say(std::string_view who, std::string_view text) {
    const InMachine in_machine;
    const double time = static_cast<double>((now() - start_of_runs).microseconds) / 1e6;
    fmt::print(stderr, "{:9.3f} {:<7} {}\n", time, who, text);
}

void broken(Promise promise, std::string_view how) {
    constexpr auto sentences = std::to_array<std::string_view>(
        {"no honest peer is blamed", "nothing that was reported is lost",
         "the same tip means the same coins", "every wallet equals a recount",
         "a poller hears of every deposit", "an invoice is paid once",
         "memory stays within its bounds", "a node runs and answers", "all agree after the faults",
         "blocks keep their pace", "members find each other", "a node says what is wrong"});
    say("BROKEN", fmt::format("\"{}\": {}", sentences.at(static_cast<std::size_t>(promise)), how));
    _exit(1);
}

}  // namespace bezant::torture
