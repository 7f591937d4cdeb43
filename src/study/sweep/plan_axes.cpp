// SPDX-License-Identifier: Apache-2.0
#include "study/sweep/plan_axes.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <sstream>

#include "core/text/toml_reader.hpp"
#include "core/text/toml_value.hpp"
#include "study/sweep/latin_hypercube.hpp"
#include "study/sweep/quantity.hpp"

namespace bezant::sweep {

namespace {

/// One key of the plan: checks its values, and makes errors that name its location.
class Item {
public:
    explicit Item(const KeyNode& item) : item_(item) {}

    [[nodiscard]] const toml::node& node() const { return *item_.node; }
    [[nodiscard]] bool is_own() const { return is_own_key(item_.key); }

    [[nodiscard]] unexpected<Error> error(std::string what, std::string_view advice) const {
        return error_at(node(), std::move(what), advice);
    }
    [[nodiscard]] unexpected<Error> bad_value(std::string_view advice) const {
        return wrong_value_at(node(), item_.key, advice);
    }

    /// Checks that the scenario has this key and accepts this value.
    [[nodiscard]] Result<void> accepts(const std::string& written) const {
        if (item_.key == "seed") {
            return error("'seed' cannot be set in a plan: all cells have the same seeds",
                         "set their number with --seeds; a plan also has 'seeds' and 'first_seed'");
        }
        sim::Scenario scratch;
        const auto done = sim::set_scenario_key(scratch, item_.key, written, {},
                                                sim::ParticipantLookup::provisional());
        return done ? done : error(done.error().what, done.error().advice);
    }

    /// The type of the key; empty if there is no such key.
    [[nodiscard]] std::string_view type() const {
        const auto keys = sim::scenario_keys();
        const auto found = std::ranges::find(keys, item_.key, &sim::ScenarioKey::path);
        return found == keys.end() ? std::string_view{} : std::string_view{found->type};
    }

    /// How to compute values between two others; an error if the key's type has none.
    [[nodiscard]] Result<Quantity> quantity() const {
        if (auto known = exists(); !known) return unexpected(known.error());
        auto quantity = quantity_of(type());
        if (quantity) return *std::move(quantity);
        return error(
            fmt::format("'{}' cannot have a range: its type has no values between two others",
                        item_.key),
            "give a list of values in [grid]");
    }

private:
    /// Checks that the key exists. For an unknown key, setting any value gives the error.
    [[nodiscard]] Result<void> exists() const {
        if (!type().empty() && item_.key != "seed") return {};
        return accepts("0");
    }

    const KeyNode& item_;
};

std::string toml_of(const toml::node& node) {
    std::ostringstream text;
    node.visit([&](const auto& value) { text << toml::toml_formatter{value}; });
    return text.str();
}

Result<KeyValue> own_value_of(const Item& item, const toml::node& node) {
    if (const auto* whole = node.as_integer()) return KeyValue{toml_of(node), whole->get()};
    if (const auto* text = node.as_string()) return KeyValue{toml_of(node), text->get()};
    const auto* number = node.as_floating_point();
    if (number == nullptr || !std::isfinite(number->get()))
        return item.bad_value("write a number or a text");
    return KeyValue{fmt::to_string(number->get()), number->get()};
}

Result<KeyValue> value_of(const Item& item, const toml::node& node) {
    if (item.is_own()) return own_value_of(item, node);
    const std::string written = toml_of(node);
    if (auto good = item.accepts(written); !good) return unexpected(good.error());
    const auto quantity = quantity_of(item.type());
    // A key may also take what is no quantity: a name, a list, or the word "none".
    if (quantity) {
        if (const auto units = quantity->read(node))
            return KeyValue{quantity->write(*units), quantity->store(*units)};
    }
    if (const toml::array* list = node.as_array()) {
        std::ostringstream shown;  // 0.1, not 0.10000000000000001
        shown << toml::toml_formatter{*list, toml::toml_formatter::default_flags |
                                                 toml::format_flags::relaxed_float_precision};
        return KeyValue{written, shown.str()};
    }
    return KeyValue{written, node.value<std::string>().value_or(written)};
}

Result<std::vector<KeyValue>> values_of_list(const Item& item, const toml::array& list) {
    std::vector<KeyValue> values;
    for (const toml::node& node : list) {
        auto value = value_of(item, node);
        if (!value) return unexpected(value.error());
        values.push_back(*std::move(value));
    }
    if (values.empty()) return item.error("the list is empty", "give at least one value");
    return values;
}

constexpr std::string_view range_advice =
    "write { from = LOWEST, to = HIGHEST, step = STEP }, or factor = FACTOR in place of the step";

/// In the smallest units of a quantity.
struct Range {
    std::int64_t from = 0;
    std::int64_t to = 0;
};

Result<Range> range_of(const Item& item, const Quantity& quantity, const toml::node* from,
                       const toml::node* to, bool is_logarithmic) {
    if (from == nullptr || to == nullptr) return item.error("the range has no 'to'", range_advice);
    const auto low = quantity.read(*from);
    const auto high = quantity.read(*to);
    if (!low || !high) return item.bad_value(low ? high.error().advice : low.error().advice);
    if (*low > *high)
        return item.error("the range is not ascending", "write the lower value first");
    if (is_logarithmic && *low == 0)
        return item.error("a logarithmic range cannot begin at 0", "begin above 0, or list values");
    return Range{*low, *high};
}

/// Rounds a number to units within the range.
std::int64_t nearest_in(Range range, double number) {
    if (number >= static_cast<double>(range.to)) return range.to;
    return std::clamp<std::int64_t>(std::llround(number), range.from, range.to);
}

/// Returns the units from one end of a range to the other, but at most one more than `cells_max`.
Result<std::vector<std::int64_t>> equal_steps(const Item& item, const Quantity& quantity,
                                              Range range, const toml::node& node) {
    const auto step = quantity.read(node);
    if (!step) return item.bad_value(step.error().advice);
    if (*step <= 0) return item.error("the range is not ascending", range_advice);
    std::vector<std::int64_t> units{range.from};
    while (units.size() <= cells_max && range.to - units.back() >= *step)
        units.push_back(units.back() + *step);
    return units;
}

/// Rounds a positive number to three significant digits, or to a whole number.
double three_digits_of(double number) {
    double unit = 1;
    while (number >= 1'000 * unit) unit *= 10;
    return std::round(number / unit) * unit;
}

/// Does the same for a logarithmic range. With a factor that is no whole number, values have three
/// significant digits, and those that become equal count once.
Result<std::vector<std::int64_t>> equal_ratios(const Item& item, Range range,
                                               const toml::node& node) {
    const double factor = node.value<double>().value_or(0);
    if (!(factor >= 1.001 && factor <= 1e9))
        return item.bad_value("write a factor of at least 1.001, and at most 1e9");
    const bool is_whole = factor == std::floor(factor);
    std::vector<std::int64_t> units{range.from};
    for (auto exact = static_cast<double>(range.from);;) {
        exact *= factor;
        const double number = is_whole ? exact : three_digits_of(exact);
        if (!(number <= static_cast<double>(range.to))) break;
        const std::int64_t next = nearest_in(range, number);
        if (next > units.back()) units.push_back(next);
    }
    return units;
}

Result<std::vector<KeyValue>> values_of_units(const Item& item, const Quantity& quantity,
                                              const std::vector<std::int64_t>& all) {
    std::vector<KeyValue> values;
    for (const std::int64_t units : all) {
        std::string written = quantity.write(units);
        if (auto good = item.accepts(written); !good) return unexpected(good.error());
        values.push_back({std::move(written), quantity.store(units)});
    }
    return values;
}

Result<std::vector<KeyValue>> values_of_range(const Item& item, const toml::table& table) {
    const auto quantity = item.quantity();
    if (!quantity) return unexpected(quantity.error());
    const toml::node* step = table.get("step");
    const toml::node* factor = table.get("factor");
    const auto range =
        range_of(item, *quantity, table.get("from"), table.get("to"), factor != nullptr);
    if (!range) return unexpected(range.error());
    if (step == nullptr && factor == nullptr)
        return item.error("the range has no 'step'", range_advice);
    if (table.size() != 3) return item.error("the range has an unknown key", range_advice);
    const auto units = step != nullptr ? equal_steps(item, *quantity, *range, *step)
                                       : equal_ratios(item, *range, *factor);
    if (!units) return unexpected(units.error());
    if (units->size() > cells_max) {
        return item.error(fmt::format("the range has more than {} values", cells_max),
                          "make the step larger");
    }
    return values_of_units(item, *quantity, *units);
}

void gather_keys(const toml::table& table, const std::string& prefix, std::vector<KeyNode>& keys) {
    for (const auto& [name, node] : table) {
        const std::string key = prefix + std::string{name.str()};
        const toml::table* inner = node.as_table();
        if (inner != nullptr && !inner->contains("from")) {
            gather_keys(*inner, key + ".", keys);
        } else {
            keys.push_back({key, &node});
        }
    }
}

}  // namespace

std::vector<KeyNode> keys_below(const toml::table& table) {
    std::vector<KeyNode> keys;
    gather_keys(table, "", keys);
    std::ranges::stable_sort(keys, [](const KeyNode& left, const KeyNode& right) {
        return left.node->source().begin < right.node->source().begin;
    });
    return keys;
}

Result<std::vector<KeyValue>> values_of(const KeyNode& node) {
    const Item item{node};
    const toml::array* list = item.node().as_array();
    const toml::table* range = item.node().as_table();
    if (list == nullptr && range == nullptr) {
        return item.error(
            fmt::format("'{}' is neither a list nor a range", node.key),
            "write [VALUE, VALUE, …] or { from = LOWEST, to = HIGHEST, step = STEP }");
    }
    return list != nullptr ? values_of_list(item, *list) : values_of_range(item, *range);
}

Result<KeyValue> cell_value_of(const KeyNode& node) {
    const Item item{node};
    return value_of(item, item.node());
}

Result<std::vector<KeyValue>> stratified_values_of(const KeyNode& node, std::uint32_t samples,
                                                   std::uint64_t seed) {
    const Item item{node};
    const auto quantity = item.quantity();
    if (!quantity) return unexpected(quantity.error());
    const toml::array* ends = item.node().as_array();
    const toml::table* table = item.node().as_table();
    const bool is_logarithmic = table != nullptr && table->size() == 3 && (*table)["log"] == true;
    if (!is_logarithmic && (ends == nullptr || ends->size() != 2)) {
        return item.error(
            fmt::format("'{}' is not a range", node.key),
            "write [LOWEST, HIGHEST], or { from = LOWEST, to = HIGHEST, log = true }");
    }
    const auto range = is_logarithmic
                           ? range_of(item, *quantity, table->get("from"), table->get("to"), true)
                           : range_of(item, *quantity, ends->get(0), ends->get(1), false);
    if (!range) return unexpected(range.error());
    constexpr std::int64_t exponents = 1'000'000'000;
    const Range drawn = is_logarithmic ? Range{0, exponents} : *range;
    auto units = stratified_values(drawn.from, drawn.to, samples, Random{seed}.stream(node.key));
    if (is_logarithmic) {
        const auto low = static_cast<double>(range->from);
        const double ratio = static_cast<double>(range->to) / low;
        for (std::int64_t& each : units)
            each = nearest_in(*range, low * std::pow(ratio, static_cast<double>(each) / exponents));
    }
    return values_of_units(item, *quantity, units);
}

Result<void> read_figure(const toml::table& table, Figure& figure) {
    std::vector<std::string> names;
    for (const auto& part : figure_parts) names.emplace_back(part.first);
    for (const auto& [key, node] : table) {
        const auto part = std::ranges::find(names, key.str());
        if (part == names.end())
            return unknown_key_at(node, key.str(), names, "docs/sweeps.md lists them", "figure.");
        const auto member = figure_parts.at(static_cast<std::size_t>(part - names.begin())).second;
        if (auto done = toml_value::text().read_into(figure.*member, "figure." + *part, node);
            !done)
            return done;
    }
    return {};
}

Result<Setting> setting_of(const KeyNode& node) {
    const Item item{node};
    std::string written = toml_of(item.node());
    if (auto good = item.accepts(written); !good) return unexpected(good.error());
    return Setting{node.key, std::move(written)};
}

}  // namespace bezant::sweep
