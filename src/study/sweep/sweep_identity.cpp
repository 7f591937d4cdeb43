// SPDX-License-Identifier: Apache-2.0
#include "study/sweep/sweep_identity.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <set>

#include "core/base/hex.hpp"

namespace bezant::sweep {

namespace {

/// Hashes the different sources, so that the number of cells does not matter.
std::string hash_of_sources(const std::vector<Hash256>& sources) {
    Sha256 hasher = tagged_hasher("bezant/sweep/sources");
    for (const Hash256& source : std::set(sources.begin(), sources.end()))
        hasher.update(source.view());
    return to_hex(hasher.finish().view());
}

void add_stop_facts(PlanFacts& facts, const StopRule& stop) {
    facts["stop.measure"] = stop.measure;
    facts["stop.seeds_min"] = fmt::to_string(stop.seeds_min);
    if (stop.half_width) facts["stop.half_width"] = fmt::to_string(*stop.half_width);
    if (stop.relative_half_width)
        facts["stop.relative_half_width"] = fmt::to_string(*stop.relative_half_width);
}

}  // namespace

SweepIdentity identity_of(const Plan& plan, const std::vector<Hash256>& sources,
                          const std::string& version, const SweepSource& source) {
    PlanFacts facts{{"description", plan.description},
                    {"command", source.command},
                    {"text", source.plan},
                    {"kept", "all measures"},
                    {"sources", hash_of_sources(sources)},
                    {"seeds", fmt::to_string(plan.seeds)},
                    {"first_seed", fmt::to_string(plan.first_seed)},
                    {"measures", fmt::format("{}", fmt::join(plan.measures, ", "))}};
    for (const auto& [key, value] : plan.settings) facts["set." + key] = value;
    if (!plan.listed_seeds.empty())
        facts["listed_seeds"] = fmt::format("{}", fmt::join(plan.listed_seeds, ", "));
    if (plan.stop) add_stop_facts(facts, *plan.stop);
    for (const auto& [name, member] : figure_parts) {
        if (const std::string& value = plan.figure.*member; !value.empty())
            facts[fmt::format("figure.{}", name)] = value;
    }
    return {.version = version, .plan_hash = hash_of(plan, sources), .facts = std::move(facts)};
}

Hash256 hash_with_version(const Hash256& plan_hash, const std::string& version) {
    return tagged_hasher("bezant/sweep/processes")
        .update(plan_hash.view())
        .update(as_bytes(version))
        .finish();
}

}  // namespace bezant::sweep
