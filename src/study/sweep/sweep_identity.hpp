// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string>
#include <vector>

#include "core/crypto/hash.hpp"
#include "study/sweep/plan.hpp"
#include "study/sweep/results/stored_sweep.hpp"

namespace bezant::sweep {

/// How a sweep can be repeated. Command and plan are empty if they are not known.
struct SweepSource {
    std::string command;  ///< as it is typed into a shell
    std::string plan;     ///< the plan's text
};

/// What tells a sweep from others, as its result file stores it.
struct SweepIdentity {
    std::string version;  ///< of the program
    Hash256 plan_hash;    ///< decides whether two plans give the same tables
    PlanFacts facts;
};

/// Returns the identity of a sweep. `sources` is as for `hash_of`.
[[nodiscard]] SweepIdentity identity_of(const Plan& plan, const std::vector<Hash256>& sources,
                                        const std::string& version, const SweepSource& source);

/// Hashes what all processes of a sweep, and all its result files, have in common.
[[nodiscard]] Hash256 hash_with_version(const Hash256& plan_hash, const std::string& version);

}  // namespace bezant::sweep
