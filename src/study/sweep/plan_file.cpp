// SPDX-License-Identifier: Apache-2.0
#include "study/sweep/plan_file.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <charconv>
#include <cmath>
#include <map>
#include <numeric>
#include <set>

#include <list>
#include "core/text/toml_reader.hpp"
#include "core/text/toml_value.hpp"
#include "study/report/measures.hpp"
#include "study/sweep/grid_flag.hpp"
#include "study/sweep/plan_dimension.hpp"

namespace bezant::sweep {

namespace {

using Outcome = Result<void>;

constexpr std::uint64_t seeds_max = 1'000'000;
constexpr std::uint64_t first_seed_max = std::uint64_t{1} << 62U;

std::optional<std::uint64_t> number_in(std::string_view text) {
    std::uint64_t number = 0;
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
    if (error != std::errc{} || end != text.data() + text.size()) return std::nullopt;
    return number;
}

/// Reads one plan. Stops at the first error.
class Reader {
public:
    explicit Reader(Plan& plan) : plan_(plan) {}

    Outcome read(const toml::table& table, const PlanChanges& changes) {
        for (const auto& [key, node] : table) {
            if (auto done = read_one(key.str(), node); !done) return done;
        }
        if (table["seeds"].is_array() && table.contains("first_seed")) {
            return error_at(*table.get("first_seed"), "'first_seed' is given with a list of seeds",
                            "remove it, or give the number of seeds");
        }
        if (auto done = change(changes); !done) return done;
        if (plan_.seeds < (plan_.stop ? plan_.stop->seeds_min : 1)) {
            return error_at(
                table, "'stop.seeds_min' is more than 'seeds'",
                "a cell has at most 'seeds' runs: increase 'seeds' or reduce 'stop.seeds_min'");
        }
        if (auto done = make_cells(table); !done) return done;
        return make_baselines();
    }

private:
    struct Entry {
        std::string_view name;
        Outcome (Reader::*read)(std::string_view, const toml::node&);
    };
    using Entries = std::span<const Entry>;

    Outcome read_one(std::string_view key, const toml::node& node) {
        static constexpr std::array entries{Entry{"name", &Reader::text},
                                            Entry{"description", &Reader::text},
                                            Entry{"scenario", &Reader::text},
                                            Entry{"seeds", &Reader::seeds},
                                            Entry{"first_seed", &Reader::first_seed},
                                            Entry{"measures", &Reader::measures},
                                            Entry{"set", &Reader::settings},
                                            Entry{"grid", &Reader::grid},
                                            Entry{"tied", &Reader::tied},
                                            Entry{"cell", &Reader::listed},
                                            Entry{"latin_hypercube", &Reader::hypercube},
                                            Entry{"stop", &Reader::stop},
                                            Entry{"figure", &Reader::figure},
                                            Entry{"baseline", &Reader::baseline}};
        return dispatch(entries, {}, key, node);
    }

    Outcome dispatch(Entries entries, std::string_view prefix, std::string_view key,
                     const toml::node& node) {
        std::vector<std::string> names;
        for (const Entry& entry : entries) {
            if (entry.name == key) return (this->*entry.read)(key, node);
            names.emplace_back(entry.name);
        }
        return unknown_key_at(node, key, names,
                              "docs/sweeps.md lists all keys of a plan; those of the scenario "
                              "belong under [grid] or [set]",
                              prefix);
    }

    Outcome text(std::string_view key, const toml::node& node) {
        std::string& field = key == "name"       ? plan_.name
                             : key == "scenario" ? plan_.scenario
                                                 : plan_.description;
        return toml_value::text().read_into(field, key, node);
    }

    Outcome seeds(std::string_view key, const toml::node& node) {
        if (node.is_array()) return seed_list(key, *node.as_array());
        return toml_value::whole_number(1, seeds_max).read_into(plan_.seeds, key, node);
    }

    Outcome seed_list(std::string_view key, const toml::array& list) {
        if (list.empty() || list.size() > seeds_max)
            return wrong_value_at(list, key, fmt::format("list 1 to {} seeds", seeds_max));
        std::vector<std::int64_t> all;
        std::set<std::int64_t> seen;
        for (const toml::node& item : list) {
            std::int64_t& seed = all.emplace_back();
            auto done = toml_value::whole_number(0, first_seed_max).read_into(seed, key, item);
            if (!done) return done;
            if (!seen.insert(seed).second)
                return error_at(item, fmt::format("the seed {} is listed twice", seed),
                                "list it once");
        }
        plan_.set_seeds(std::move(all));
        return {};
    }

    Outcome first_seed(std::string_view key, const toml::node& node) {
        return toml_value::whole_number(0, first_seed_max).read_into(plan_.first_seed, key, node);
    }

    Outcome measures(std::string_view key, const toml::node& node) {
        const toml::array* list = node.as_array();
        if (list == nullptr || list->empty())
            return wrong_value_at(node, key,
                                  "write a list of strings, or leave the key out for all");
        for (const toml::node& item : *list) {
            auto name = measure_of(key, item);
            if (!name) return unexpected(name.error());
            if (std::ranges::find(plan_.measures, *name) != plan_.measures.end())
                return error_at(item, fmt::format("the measure '{}' is listed twice", *name),
                                "list it once");
            plan_.measures.push_back(*std::move(name));
        }
        return {};
    }

    Outcome settings(std::string_view key, const toml::node& node) {
        if (!node.is_table()) return wrong_value_at(node, key, "write [set] above the keys");
        for (const KeyNode& item : keys_below(*node.as_table())) {
            auto setting = setting_of(item);
            if (!setting) return unexpected(setting.error());
            if (auto good = claim(item); !good) return good;
            plan_.settings.push_back(*std::move(setting));
        }
        return {};
    }

    Outcome grid(std::string_view key, const toml::node& node) {
        if (!node.is_table()) return wrong_value_at(node, key, "write [grid] above the keys");
        for (const KeyNode& item : keys_below(*node.as_table())) {
            if (auto done = add(tied_dimension({&item, 1}), *item.node); !done) return done;
        }
        return {};
    }

    Outcome tied(std::string_view key, const toml::node& node) {
        if (!node.is_array_of_tables())
            return wrong_value_at(node, key, "write [[tied]] above each group of keys");
        for (const toml::node& table : *node.as_array()) {
            const auto keys = keys_below(*table.as_table());
            if (keys.empty())
                return error_at(table, "[[tied]] has no keys",
                                "write KEY = [VALUE, VALUE, …] below it");
            if (auto done = add(tied_dimension(keys), table); !done) return done;
        }
        return {};
    }

    Outcome listed(std::string_view key, const toml::node& node) {
        if (!node.is_array_of_tables())
            return wrong_value_at(node, key, "write [[cell]] above the keys of each cell");
        return add(listed_dimension(*node.as_array()), *node.as_array()->get(0));
    }

    /// Adds a dimension that begins at this node, and keeps all in the order of the text.
    Outcome add(Result<Dimension> dimension, const toml::node& node) {
        if (!dimension) return unexpected(dimension.error());
        for (const KeyNode& item : dimension->keys) {
            if (auto good = claim(item); !good) return good;
        }
        dimensions_.emplace(node.source().begin, *std::move(dimension));
        return {};
    }

    Outcome hypercube(std::string_view key, const toml::node& node) {
        const toml::table* table = node.as_table();
        const toml::node* ranges = table == nullptr ? nullptr : table->get("ranges");
        if (ranges == nullptr || !ranges->is_table() || !table->contains("samples")) {
            return error_at(node, fmt::format("'{}' has no 'samples' or no 'ranges'", key),
                            "write samples = NUMBER and, under [latin_hypercube.ranges], "
                            "KEY = [LOWEST, HIGHEST]");
        }
        std::uint64_t seed = 1;
        std::uint64_t samples = 1;
        for (const auto& [name, inner] : *table) {
            if (name == "ranges") continue;
            const bool is_seed = name == "seed";
            if (!is_seed && name != "samples") {
                const std::vector<std::string> known{"samples", "seed", "ranges"};
                return unknown_key_at(inner, name.str(), known,
                                      "its keys are samples, seed and ranges", "latin_hypercube.");
            }
            const std::string path = fmt::format("latin_hypercube.{}", name.str());
            auto done =
                is_seed ? toml_value::whole_number(0, first_seed_max).read_into(seed, path, inner)
                        : toml_value::whole_number(1, cells_max).read_into(samples, path, inner);
            if (!done) return done;
        }
        for (const KeyNode& item : keys_below(*ranges->as_table())) {
            auto values = stratified_values_of(item, static_cast<std::uint32_t>(samples), seed);
            if (!values) return unexpected(values.error());
            if (auto good = claim(item); !good) return good;
            hypercube_.add(item, *std::move(values));
        }
        return {};
    }

    Outcome stop(std::string_view key, const toml::node& node) {
        static constexpr std::array entries{Entry{"measure", &Reader::stop_measure},
                                            Entry{"half_width", &Reader::stop_width},
                                            Entry{"relative_half_width", &Reader::stop_width},
                                            Entry{"seeds_min", &Reader::stop_seeds}};
        const toml::table* table = node.as_table();
        if (table == nullptr) return wrong_value_at(node, key, "write [stop] above the keys");
        plan_.stop.emplace();
        for (const auto& [name, inner] : *table) {
            if (auto done = dispatch(entries, "stop.", name.str(), inner); !done) return done;
        }
        if (plan_.stop->measure.empty())
            return error_at(node, "'stop' names no measure", "write measure = \"NAME\"");
        if (!plan_.stop->half_width && !plan_.stop->relative_half_width) {
            return error_at(node, "'stop' has no width for the interval",
                            "write half_width = NUMBER or relative_half_width = NUMBER");
        }
        return {};
    }

    Outcome stop_measure(std::string_view /*key*/, const toml::node& node) {
        auto name = measure_of("stop.measure", node);
        if (!name) return unexpected(name.error());
        plan_.stop->measure = *std::move(name);
        return {};
    }

    Outcome stop_width(std::string_view key, const toml::node& node) {
        const auto value = node.value<double>();
        if (!value || !(*value > 0) || !std::isfinite(*value))
            return wrong_value_at(node, fmt::format("stop.{}", key), "write a number above 0");
        (key == "half_width" ? plan_.stop->half_width : plan_.stop->relative_half_width) = value;
        return {};
    }

    Outcome stop_seeds(std::string_view /*key*/, const toml::node& node) {
        return toml_value::whole_number(2, seeds_max)
            .read_into(plan_.stop->seeds_min, "stop.seeds_min", node);
    }

    Outcome figure(std::string_view key, const toml::node& node) {
        if (!node.is_table()) return wrong_value_at(node, key, "write [figure] above the keys");
        return read_figure(*node.as_table(), plan_.figure);
    }

    /// The grid may come later in the plan, so the values are looked up at the end.
    Outcome baseline(std::string_view key, const toml::node& node) {
        if (!node.is_table()) return wrong_value_at(node, key, "write [baseline] above the keys");
        baseline_ = keys_below(*node.as_table());
        return {};
    }

    /// Finds for each cell the one that has the baseline's values, and otherwise its own.
    Outcome make_baselines() {
        if (baseline_.empty()) return {};
        plan_.baselines.resize(plan_.cells.size());
        std::iota(plan_.baselines.begin(), plan_.baselines.end(), 0U);
        std::size_t stride = plan_.cells.size();
        for (const auto& [place, dimension] : dimensions_) {
            const std::size_t steps = dimension.steps.size();
            stride /= steps;
            const std::vector<KeyNode> named = take_baseline_of(dimension);
            if (named.empty()) continue;
            const auto step = step_with(dimension, named);
            if (!step) return unexpected(step.error());
            for (std::uint32_t& cell : plan_.baselines) {
                const std::size_t own = cell / stride % steps;
                cell = static_cast<std::uint32_t>(cell - own * stride + *step * stride);
            }
        }
        if (baseline_.empty()) return {};
        return error_at(
            *baseline_.front().node,
            fmt::format("'{}' is no key of [grid], [[tied]] or [[cell]]", baseline_.front().key),
            "a baseline names values of their keys");
    }

    /// Removes the keys of this dimension from the baseline, and returns them.
    std::vector<KeyNode> take_baseline_of(const Dimension& dimension) {
        std::vector<KeyNode> taken;
        std::vector<KeyNode> others;
        for (const KeyNode& item : baseline_) {
            const bool is_own =
                std::ranges::find(dimension.keys, item.key, &KeyNode::key) != dimension.keys.end();
            (is_own ? taken : others).push_back(item);
        }
        baseline_ = std::move(others);
        return taken;
    }

    static Result<std::string> measure_of(std::string_view key, const toml::node& node) {
        auto name = toml_value::text().read(node);
        if (!name) return wrong_value_at(node, key, name.error().advice);
        const report::MeasureName known = report::look_up_measure(*name);
        if (known.can_be) return *std::move(name);
        return error_at(node, fmt::format("there is no measure '{}'", *name),
                        known.suggestion.empty()
                            ? "write the name of a number in a run's summary: see docs/measures.md"
                            : fmt::format("did you mean '{}'?", known.suggestion));
    }

    /// Checks that no key is set in two places.
    Outcome claim(const KeyNode& item) {
        if (claimed_.insert(item.key).second) return {};
        return error_at(
            *item.node, fmt::format("'{}' is set in two places", item.key),
            "set it only once, in [set], [grid], [[tied]], [[cell]] or [latin_hypercube.ranges]");
    }

    Outcome change(const PlanChanges& changes) {
        if (changes.seeds) {
            const auto value = number_in(*changes.seeds);
            if (!value || *value < 1 || *value > seeds_max) {
                return change_error(fmt::format("--seeds {}", *changes.seeds),
                                    "wrong value for 'seeds'",
                                    fmt::format("write a whole number from 1 to {}", seeds_max));
            }
            if (!plan_.listed_seeds.empty()) {
                return change_error(fmt::format("--seeds {}", *changes.seeds),
                                    "the plan lists its seeds", "change that list");
            }
            plan_.seeds = static_cast<std::uint32_t>(*value);
        }
        for (const std::string& axis : changes.grid) {
            if (auto done = change_grid(axis); !done)
                return at_flag("--grid " + axis, done.error());
        }
        if (auto done = change_measures(changes.measures); !done) return done;
        for (const std::string& setting : changes.settings) {
            if (auto done = change_setting(setting); !done) return done;
        }
        return {};
    }

    /// Adds a key to the grid, in place of its values under [grid] or [set].
    Outcome change_grid(const std::string& axis) {
        auto table = grid_table_of(axis);
        if (!table) return unexpected(table.error());
        const KeyNode item = keys_below(flag_tables_.emplace_back(*std::move(table))).front();
        auto dimension = tied_dimension({&item, 1});
        if (!dimension) return unexpected(dimension.error());
        std::erase_if(plan_.settings, [&](const Setting& each) { return each.key == item.key; });
        if (!flagged_keys_.insert(item.key).second)
            return change_error({}, "this key has a --grid already", "list all values in one");
        for (const Dimension* other : all_dimensions()) {
            if (std::ranges::count(other->keys, item.key, &KeyNode::key) > 0 &&
                (other->keys.size() > 1 || other == &hypercube_))
                return change_error({}, "the plan varies this key with others", "change the plan");
        }
        std::erase_if(dimensions_, [&](const auto& each) {
            return std::ranges::count(each.second.keys, item.key, &KeyNode::key) > 0;
        });
        // Flags follow the plan's text.
        dimensions_.emplace(toml::source_position{UINT32_MAX, 0}, *std::move(dimension));
        return {};
    }

    Outcome change_measures(const std::vector<std::string>& names) {
        if (!names.empty()) plan_.measures.clear();
        for (const std::string& name : names) {
            const auto known = measure_of("measures", toml::value<std::string>{name});
            if (!known) return at_flag("--measure " + name, known.error());
            if (std::ranges::count(plan_.measures, name) == 0) plan_.measures.push_back(name);
        }
        return {};
    }

    [[nodiscard]] static std::unexpected<Error> at_flag(std::string flag, const Error& error) {
        return change_error(std::move(flag), error.what, error.advice);
    }

    Outcome change_setting(const std::string& setting) {
        const std::string where = "--set " + setting;
        const std::size_t sign = setting.find('=');
        if (sign == std::string::npos) {
            return change_error(where, "this is not KEY=VALUE",
                                "write for example --set link.loss=0.01");
        }
        const std::string key = setting.substr(0, sign);
        const std::string value = setting.substr(sign + 1);
        sim::Scenario scratch;
        if (auto good = sim::set_scenario_key(scratch, key, value, where,
                                              sim::ParticipantLookup::provisional());
            !good)
            return good;
        const auto is_it = [&](const auto& item) { return item.key == key; };
        const auto has_it = [&](const Dimension* dimension) {
            return std::ranges::any_of(dimension->keys, is_it);
        };
        if (key == "seed" || std::ranges::any_of(all_dimensions(), has_it)) {
            return change_error(
                where, fmt::format("'{}' differs between runs", key),
                "leave this out, or vary the key neither by --grid nor in the plan");
        }
        std::erase_if(plan_.settings, is_it);
        plan_.settings.push_back({key, value});
        return {};
    }

    /// From one cell to the next, the last of these changes first.
    [[nodiscard]] std::vector<const Dimension*> all_dimensions() const {
        std::vector<const Dimension*> all;
        for (const auto& [place, dimension] : dimensions_) all.push_back(&dimension);
        all.push_back(&hypercube_);
        return all;
    }

    Outcome make_cells(const toml::table& table) {
        std::uint64_t count = 1;
        for (const Dimension* dimension : all_dimensions())
            count = std::min(count * dimension->steps.size(), cells_max + 1);
        if (count > cells_max || count * plan_.seeds > runs_max) {
            return error_at(
                table, "the plan has too many cells or runs",
                fmt::format("a sweep can have at most {} cells and {} runs", cells_max, runs_max));
        }
        plan_.cells.resize(static_cast<std::size_t>(count));
        std::size_t stride = plan_.cells.size();
        for (const Dimension* dimension : all_dimensions()) {
            for (const KeyNode& item : dimension->keys) plan_.keys.push_back(item.key);
            stride /= dimension->steps.size();
            for (std::size_t cell = 0; cell < plan_.cells.size(); ++cell) {
                const auto& step = dimension->steps[cell / stride % dimension->steps.size()];
                plan_.cells[cell].insert(plan_.cells[cell].end(), step.begin(), step.end());
            }
        }
        return {};
    }

    [[nodiscard]] static std::unexpected<Error> change_error(std::string where, std::string what,
                                                             std::string advice) {
        return unexpected(
            Error{.where = std::move(where), .what = std::move(what), .advice = std::move(advice)});
    }

    Plan& plan_;
    std::multimap<toml::source_position, Dimension> dimensions_;  ///< all but the hypercube
    Dimension hypercube_{.keys = {}, .steps = {std::vector<KeyValue>{}}};
    std::set<std::string> claimed_;
    std::vector<KeyNode> baseline_;
    std::list<toml::table> flag_tables_;  ///< they own the nodes of the flags' dimensions
    std::set<std::string> flagged_keys_;
};

}  // namespace

Result<Plan> plan_from_toml(std::string_view text, std::string_view source,
                            const PlanChanges& changes) {
    Plan plan;
    const auto read = [&](const toml::table& table) { return Reader{plan}.read(table, changes); };
    if (auto done = read_toml(text, source, read); !done) return unexpected(done.error());
    return plan;
}

}  // namespace bezant::sweep
