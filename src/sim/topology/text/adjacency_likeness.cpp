// SPDX-License-Identifier: Apache-2.0
#include "sim/topology/text/adjacency_likeness.hpp"

#include <algorithm>
#include <boost/unordered/unordered_flat_map.hpp>
#include <boost/unordered/unordered_flat_set.hpp>
#include <charconv>
#include <string_view>
#include <utility>

#include "sim/topology/foreign_text.hpp"

namespace bezant::sim {

namespace {

/// In fewer rows, a participant that begins two of them is no sign of a typo.
constexpr std::size_t rows_for_typo_min = 5;

/// Counts what the fields after the second are. They are called values here.
class ValueCensus {
public:
    explicit ValueCensus(std::span<const AdjacencyRow> rows)
        : is_numbered_(is_whole_number(rows.back().name)) {
        for (const AdjacencyRow& row : rows) learn(row);
        for (const AdjacencyRow& row : rows)
            for (std::size_t i = 1; i < row.neighbours.size(); ++i) count(row.neighbours[i], i);
    }

    /// Whether the values are ends of links, but for a few.
    [[nodiscard]] bool are_ends() const {
        const std::size_t others = value_count_ - end_count_;
        return others < end_count_ && others <= 1 + value_count_ / 10;
    }
    /// Whether the values are ends of links or further participants, but for one.
    [[nodiscard]] bool may_be_participants() const {
        const std::size_t fitting = end_count_ + leaf_count_;
        return fitting + 1 >= value_count_ && 2 * fitting > value_count_;
    }
    /// Whether a bandwidth would be as low as a participant's number.
    [[nodiscard]] bool has_participant_as_bandwidth() const { return has_low_bandwidth_; }

private:
    void learn(const AdjacencyRow& row) {
        ends_.insert(row.name);
        if (!row.neighbours.empty()) ends_.insert(row.neighbours.front());
        ++uses_[row.name];
        for (const std::string& neighbour : row.neighbours) ++uses_[neighbour];
    }

    /// Whether a value occurs once, and continues the numbers of the participants.
    [[nodiscard]] bool may_be_leaf(std::string_view value) const {
        std::size_t number = SIZE_MAX;
        if (is_numbered_ && is_whole_number(value))
            std::from_chars(value.data(), value.data() + value.size(), number);
        return uses_.at(value) == 1 && number < uses_.size() + (uses_.contains("0") ? 0 : 1);
    }

    void count(std::string_view value, std::size_t place) {
        ++value_count_;
        const bool is_end = ends_.contains(value);
        if (!is_end && !may_be_leaf(value)) return;
        ++(is_end ? end_count_ : leaf_count_);
        // A large network has participants' numbers that are real bandwidths, from 1,000 on.
        if (place > 1 && value.size() <= 3) has_low_bandwidth_ = true;
    }

    bool is_numbered_;
    boost::unordered_flat_set<std::string_view> ends_;  // the first two fields of all rows
    boost::unordered_flat_map<std::string_view, std::size_t> uses_;
    std::size_t value_count_ = 0;
    std::size_t end_count_ = 0;
    std::size_t leaf_count_ = 0;
    bool has_low_bandwidth_ = false;
};

/// Whether most neighbours list the participant in turn, which latencies hardly ever do.
bool are_rows_mostly_mutual(std::span<const AdjacencyRow> rows) {
    boost::unordered_flat_set<std::pair<std::string_view, std::string_view>> listed;
    for (const AdjacencyRow& row : rows)
        for (const std::string& neighbour : row.neighbours) listed.emplace(row.name, neighbour);
    const auto mutual = std::ranges::count_if(listed, [&listed](const auto& link) {
        return link.first != link.second && listed.contains({link.second, link.first});
    });
    return 2 * static_cast<std::size_t>(mutual) > listed.size();
}

bool have_distinct_names(std::span<const AdjacencyRow> rows) {
    boost::unordered_flat_set<std::string_view> names;
    return std::ranges::all_of(
        rows, [&names](const AdjacencyRow& row) { return names.insert(row.name).second; });
}

}  // namespace

AdjacencyLikeness adjacency_likeness(std::span<const AdjacencyRow> rows) {
    using enum AdjacencyLikeness;
    const auto has_values = [](const AdjacencyRow& row) { return row.neighbours.size() > 1; };
    if (std::ranges::none_of(rows, has_values)) return none;
    const ValueCensus values{rows};
    if (values.has_participant_as_bandwidth() || are_rows_mostly_mutual(rows)) return strong;
    const bool are_distinct = have_distinct_names(rows);
    if (are_distinct && values.are_ends()) return strong;
    if (!are_distinct && rows.size() < rows_for_typo_min) return none;
    return values.may_be_participants() ? weak : none;
}

}  // namespace bezant::sim
