// SPDX-License-Identifier: Apache-2.0
#include "study/sweep/sweep_identity.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <charconv>
#include <set>

#include "core/base/hex.hpp"

namespace bezant::sweep {

namespace {

using Mismatches = std::vector<std::string>;

/// Longer values are not quoted in a message.
constexpr std::size_t quoted_characters_max = 64;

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

bool is_of_seeds(std::string_view fact) {
    return fact == "seeds" || fact == "first_seed" || fact == "listed_seeds";
}

/// Whether a fact is a key of the plan that runs depend on.
bool decides_runs(std::string_view fact) {
    return is_of_seeds(fact) || fact == "measures" || fact.starts_with("stop.") ||
           fact.starts_with("set.");
}

void compare_values(Mismatches& found, std::string_view name, std::string_view stored,
                    std::string_view now) {
    if (stored == now) return;
    const auto shown = [](std::string_view value) { return value.empty() ? "not set" : value; };
    const bool is_short = std::max(stored.size(), now.size()) <= quoted_characters_max;
    found.push_back(is_short
                        ? fmt::format("{}: {} in the file, {} now", name, shown(stored), shown(now))
                        : fmt::format("{}: another value in the file", name));
}

/// Names the keys, the number of cells, or the first value that differs.
void compare_cells(Mismatches& found, const Plan& stored, const Plan& now) {
    if (stored.keys != now.keys) {
        return compare_values(found, "keys of the plan's cells",
                              fmt::format("{}", fmt::join(stored.keys, ", ")),
                              fmt::format("{}", fmt::join(now.keys, ", ")));
    }
    if (stored.cells.size() != now.cells.size()) {
        return compare_values(found, "number of the plan's cells",
                              fmt::to_string(stored.cells.size()),
                              fmt::to_string(now.cells.size()));
    }
    for (std::size_t cell = 0; cell < now.cells.size(); ++cell) {
        for (std::size_t key = 0; key < now.keys.size(); ++key) {
            const KeyValue& before = stored.cells[cell][key];
            const KeyValue& after = now.cells[cell][key];
            if (before.stored == after.stored && before.is_set == after.is_set) continue;
            return compare_values(found,
                                  fmt::format("{} in the plan's cell {}", now.keys[key], cell),
                                  value_text(before), value_text(after));
        }
    }
}

void compare_facts(Mismatches& found, const StoredSweep& stored, const Plan& plan,
                   const SweepIdentity& identity) {
    PlanFacts now = identity.facts;
    for (const auto& [name, value] : stored.facts) now.try_emplace(name);
    bool has_other_seeds = false;
    for (const auto& [name, value] : now) {
        has_other_seeds = has_other_seeds || (is_of_seeds(name) && stored.fact(name) != value);
        if (decides_runs(name))
            compare_values(found, fmt::format("{} of the plan", name), stored.fact(name), value);
    }
    if (has_other_seeds) {
        found.emplace_back(
            "seeds can only be added: after those of the file, to the same plan, by the same "
            "version");
    }
    if (stored.plan.scenario == plan.scenario && stored.fact("sources") != now["sources"]) {
        found.push_back(
            fmt::format("scenario: {} or a file that it names has changed", plan.scenario));
        if (!identity.other_inputs.empty()) found.back() += ", or " + identity.other_inputs;
    }
    if (found.empty()) found.emplace_back("plan: its values have another order or spelling");
}

/// Compares with a file that has no table `plan`, by what its runs show.
void compare_runs(Mismatches& found, const StoredSweep& stored, const Plan& plan) {
    const std::uint32_t seeds = stored.plan.seeds;
    if (seeds > plan.seeds || (stored.is_finished && !plan.stop)) {
        compare_values(found, "seeds of the plan", fmt::to_string(seeds),
                       fmt::to_string(plan.seeds));
    }
    if (seeds > 0) {
        compare_values(found, "first_seed of the plan", fmt::to_string(stored.plan.first_seed),
                       fmt::to_string(plan.first_seed));
    }
    if (!found.empty()) return;
    found.push_back(
        fmt::format("the text of the scenario {}, or the plan's set, measures or stop: the file "
                    "has only one hash of these",
                    plan.scenario));
    if (!stored.is_finished)
        found.emplace_back("or the plan's seeds, which an unfinished sweep does not show");
}

}  // namespace

SweepIdentity identity_of(const Plan& plan, const std::vector<Hash256>& sources,
                          const std::string& version, const SweepSource& source) {
    PlanFacts facts{{"description", plan.description},
                    {"command", source.command},
                    {"text", source.plan},
                    {"sources", hash_of_sources(sources)},
                    {"seeds", fmt::to_string(plan.seeds)},
                    {"first_seed", fmt::to_string(plan.first_seed)},
                    {"measures", fmt::format("{}", fmt::join(plan.measures, ", "))}};
    for (const auto& [key, value] : plan.settings) facts["set." + key] = value;
    if (!plan.listed_seeds.empty())
        facts["listed_seeds"] = fmt::format("{}", fmt::join(plan.listed_seeds, ", "));
    if (plan.stop) add_stop_facts(facts, *plan.stop);
    return {.version = version,
            .plan_hash = hash_of(plan, sources),
            .facts = std::move(facts),
            .other_inputs = source.other_inputs,
            .sources = sources};
}

bool adds_seeds(const StoredSweep& stored, const Plan& plan, const SweepIdentity& identity) {
    const std::string text = stored.fact("seeds");
    std::uint32_t count = 0;
    std::from_chars(text.data(), text.data() + text.size(), count);
    if (stored.version != identity.version || count == 0 || count >= plan.seeds) return false;
    std::vector<std::int64_t> first(count);
    for (std::uint32_t number = 0; number < count; ++number) first[number] = plan.seed_of(number);
    Plan shorter = plan;
    shorter.set_seeds(std::move(first));
    return hash_of(shorter, identity.sources) == stored.plan_hash;
}

Mismatches mismatches(const StoredSweep& stored, const Plan& plan, const SweepIdentity& identity) {
    Mismatches found;
    compare_cells(found, stored.plan, plan);
    if (stored.plan_hash != identity.plan_hash && !adds_seeds(stored, plan, identity)) {
        compare_values(found, "scenario", stored.plan.scenario, plan.scenario);
        if (stored.facts.empty()) {
            compare_runs(found, stored, plan);
        } else {
            compare_facts(found, stored, plan, identity);
        }
    }
    if (!found.empty() || !stored.is_finished)
        compare_values(found, "version of Bezant", stored.version, identity.version);
    return found;
}

}  // namespace bezant::sweep
