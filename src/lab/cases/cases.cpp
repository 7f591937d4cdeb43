// SPDX-License-Identifier: Apache-2.0
#include "lab/cases/cases.hpp"

#include <utility>

namespace bezant::lab {

Cases cases_of(Stage stage) {
    // A node must make blocks, or follow branches, before it meets breaches in such places.
    Cases cases;
    add_hashes(cases, stage);
    if (stage > Stage::hashes && !is_simulated(stage))
        cases.push_back({balances_rule, [](Script& s) {
                             s.give(s.payment({s.coin(Person::first)}, Person::second));
                         }});
    if (stage <= Stage::blocks) add_breaches(cases, stage);
    add_chains(cases, stage);
    add_making(cases, stage);
    if (stage > Stage::blocks) add_breaches(cases, stage);
    add_mixed_histories(cases, stage);
    return cases;
}

// The cases of a rule share their network. So many signatures come again, and the starter for
// Python, which remembers its verdicts, need not verify them again.
History history_of(const Case& each, Stage stage, std::uint64_t seed) {
    Script script{stage, Random{seed}.stream(each.rule, std::to_underlying(stage))};
    each.write(script);
    return script.history();
}

}  // namespace bezant::lab
