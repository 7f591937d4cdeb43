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
    /// What else the runs depend on, apart from scenario and plan: "the network". May be empty.
    std::string other_inputs{};
};

/// What tells a sweep from others, as its result file stores it.
struct SweepIdentity {
    std::string version;             ///< of the program
    Hash256 plan_hash;               ///< decides whether two plans give the same runs
    PlanFacts facts;                 ///< explain why two hashes differ
    std::string other_inputs{};      ///< as in SweepSource; it is not stored
    std::vector<Hash256> sources{};  ///< as for `hash_of`; they are not stored
};

/// Returns the identity of a sweep. `sources` is as for `hash_of`.
[[nodiscard]] SweepIdentity identity_of(const Plan& plan, const std::vector<Hash256>& sources,
                                        const std::string& version, const SweepSource& source);

/// Whether this sweep is the stored one with further seeds after the last, by the same version.
[[nodiscard]] bool adds_seeds(const StoredSweep& stored, const Plan& plan,
                              const SweepIdentity& identity);

/// Returns the reasons why this sweep cannot continue the stored one, such as "seeds: 20 in the
/// file, 10 now"; none if it can. A finished sweep needs no runs, so its version alone is no
/// reason.
[[nodiscard]] std::vector<std::string> mismatches(const StoredSweep& stored, const Plan& plan,
                                                  const SweepIdentity& identity);

}  // namespace bezant::sweep
