// SPDX-License-Identifier: Apache-2.0
#include "study/sweep/plan.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace bezant::sweep {

namespace {

/// Hashes the fields of a plan. Each text is preceded by its length, so that different plans never
/// give the same bytes.
class Writer {
public:
    void add(std::string_view text) {
        hasher_.update(as_bytes(fmt::format("{}:{};", text.size(), text)));
    }
    void add(std::uint64_t number) { add(fmt::format("{}", number)); }
    void add(const std::optional<double>& number) {
        add(number ? fmt::format("{}", *number) : std::string{});
    }
    void add(const Hash256& hash) { hasher_.update(hash.view()); }
    [[nodiscard]] Hash256 finish() const { return hasher_.finish(); }

private:
    Sha256 hasher_ = tagged_hasher("bezant/sweep");
};

void add_stop(Writer& writer, const std::optional<StopRule>& stop) {
    writer.add(std::uint64_t{stop ? 1U : 0U});
    if (!stop) return;
    writer.add(stop->measure);
    writer.add(stop->half_width);
    writer.add(stop->relative_half_width);
    writer.add(std::uint64_t{stop->seeds_min});
}

}  // namespace

bool is_own_key(std::string_view key) {
    return key == "network" || key == "strategies" || key == "fork_choice" || key == "workload" ||
           key.starts_with("own.");
}

void Plan::set_seeds(std::vector<std::int64_t> list) {
    seeds = static_cast<std::uint32_t>(list.size());
    first_seed = list.front();
    const auto is_gap = [](std::int64_t seed, std::int64_t next) { return next != seed + 1; };
    if (std::ranges::adjacent_find(list, is_gap) == list.end()) list.clear();
    listed_seeds = std::move(list);
}

std::vector<Setting> Plan::settings_of(std::uint32_t cell) const {
    std::vector<Setting> all = settings;
    for (std::size_t i = 0; i < keys.size(); ++i) {
        if (cells[cell][i].is_set) all.push_back({keys[i], cells[cell][i].written});
    }
    return all;
}

Hash256 hash_of(const Plan& plan, const std::vector<Hash256>& sources) {
    Writer writer;
    writer.add(plan.scenario);
    writer.add(std::uint64_t{plan.seeds});
    writer.add(static_cast<std::uint64_t>(plan.first_seed));
    for (const std::int64_t seed : plan.listed_seeds) writer.add(fmt::format("seed {}", seed));
    writer.add(plan.measures.size());
    for (const std::string& measure : plan.measures) writer.add(measure);
    add_stop(writer, plan.stop);
    for (std::uint32_t cell = 0; cell < plan.cells.size(); ++cell) {
        const auto settings = plan.settings_of(cell);
        writer.add(settings.size());
        for (const auto& [key, value] : settings) {
            writer.add(key);
            writer.add(value);
        }
    }
    for (const Hash256& source : sources) writer.add(source);
    return writer.finish();
}

std::string cell_text(const Plan& plan, std::uint32_t cell) {
    std::string values;
    for (std::size_t i = 0; i < plan.keys.size(); ++i) {
        const KeyValue& value = plan.cells[cell][i];
        if (value.is_set)
            values +=
                fmt::format("{} {} = {}", values.empty() ? ":" : ",", plan.keys[i], value.written);
    }
    return fmt::format("cell {}{}", cell, values);
}

bool has_differences(const Plan& plan) {
    for (std::uint32_t cell = 0; cell < plan.cells.size(); ++cell) {
        if (plan.baseline_of(cell) != cell) return true;
    }
    return false;
}

std::string baseline_text(const Plan& plan) {
    std::string text;
    for (std::size_t key = 0; key < plan.keys.size(); ++key) {
        const KeyValue& value = plan.cells[plan.baseline_of(0)][key];
        bool is_common = true;
        bool is_special = false;
        for (std::uint32_t cell = 0; cell < plan.cells.size(); ++cell) {
            is_common = is_common && plan.cells[plan.baseline_of(cell)][key] == value;
            is_special = is_special || plan.cells[cell][key] != value;
        }
        if (is_common && is_special)
            text += fmt::format("{}{} = {}", text.empty() ? "" : ", ", plan.keys[key],
                                value_text(value));
    }
    return text;
}

std::string value_text(const KeyValue& value) {
    if (!value.is_set) return "not set";
    std::string text = value.written;
    std::erase_if(text, [](char letter) { return letter == '"' || letter == '\''; });
    return text;
}

}  // namespace bezant::sweep
