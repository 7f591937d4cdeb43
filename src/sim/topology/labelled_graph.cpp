// SPDX-License-Identifier: Apache-2.0
#include "sim/topology/labelled_graph.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <charconv>
#include <optional>
#include <utility>

#include "core/base/check.hpp"
#include "sim/topology/duplicate_edge.hpp"
#include "sim/topology/foreign_text.hpp"

namespace bezant::sim {

namespace {

/// Returns the number that this label spells in the usual way; nothing for "07" or "x".
std::optional<NodeIndex> canonical_number(std::string_view label) {
    NodeIndex number = 0;
    const auto [end, error] = std::from_chars(label.data(), label.data() + label.size(), number);
    if (error != std::errc{} || end != label.data() + label.size()) return std::nullopt;
    if (label.size() > 1 && label.front() == '0') return std::nullopt;
    return number;
}

/// Returns the number that each label spells, if they are exactly the numbers from 0 on.
std::optional<std::vector<NodeIndex>> labels_as_numbers(const std::vector<std::string>& labels) {
    std::vector<NodeIndex> numbers;
    numbers.reserve(labels.size());
    for (const std::string& label : labels) {
        const auto number = canonical_number(label);
        if (!number || *number >= labels.size()) return std::nullopt;
        numbers.push_back(*number);
    }
    return numbers;  // labels differ, so their numbers do too
}

}  // namespace

bool can_be_label(std::string_view text) {
    return !text.empty() && text.size() <= label_bytes_max && !has_control_character(text);
}

std::vector<std::string> distinct_labels(const std::vector<std::string>& names,
                                         const std::vector<std::string>& ids) {
    boost::unordered_flat_map<std::string_view, std::size_t> uses;
    for (const std::string& name : names) ++uses[name];
    std::vector<std::string> labels;
    for (std::size_t i = 0; i < names.size(); ++i)
        labels.push_back(uses[names[i]] > 1 ? fmt::format("{} ({})", names[i], ids[i]) : names[i]);
    return labels;
}

LabelledGraph::Status LabelledGraph::declare(std::string_view label, std::size_t line) {
    const auto node = number_of(label, line);
    if (!node) return unexpected(node.error());
    if (declared_lines_[*node] != 0) {
        return refuse(TopologyErrorKind::duplicate_node, line,
                      fmt::format("the node {} was declared on line {}; give each an id of its own",
                                  in_quotes(label), declared_lines_[*node]));
    }
    declared_lines_[*node] = line;
    return {};
}

void LabelledGraph::name(std::string_view label, std::string name) {
    const auto node = numbers_.find(std::string{label});
    CHECK(node != numbers_.end(), "the participant is declared");
    if (can_be_label(name)) names_[node->second] = std::move(name);
}

void LabelledGraph::locate(std::string_view label, std::optional<std::uint32_t> region,
                           std::optional<ParticipantBandwidth> bandwidth) {
    const auto node = numbers_.find(std::string{label});
    CHECK(node != numbers_.end(), "the participant is declared");
    locations_[node->second] = {region, bandwidth};
}

LabelledGraph::Status LabelledGraph::link_new(std::string_view from, std::string_view to,
                                              std::size_t line, LinkTraits traits) {
    for (const std::string_view label : {from, to}) {
        const auto node = number_of(label, line);
        if (!node) return unexpected(node.error());
        if (declared_lines_[*node] == 0) declared_lines_[*node] = line;
    }
    return link(from, to, line, traits);
}

LabelledGraph::Status LabelledGraph::link(std::string_view from, std::string_view to,
                                          std::size_t line, LinkTraits traits) {
    const auto one = number_of(from, line);
    if (!one) return unexpected(one.error());
    const auto other = number_of(to, line);
    if (!other) return unexpected(other.error());
    if (*one == *other) {
        return refuse(
            TopologyErrorKind::self_loop, line,
            fmt::format("the node {} is linked to itself; remove the edge", in_quotes(from)));
    }
    if (edges_.size() == edges_max) {
        return refuse(TopologyErrorKind::too_large, line,
                      fmt::format("more than {} edges; use a smaller network", edges_max));
    }
    edges_.push_back(edge_of(*one, *other));
    edge_lines_.push_back(line);
    upward_.push_back(*one < *other);
    traits_.push_back(*one < *other ? traits : turned(traits));
    any_traits_ = any_traits_ || traits != LinkTraits{};
    return {};
}

Result<NodeIndex, TopologyError> LabelledGraph::number_of(std::string_view label,
                                                          std::size_t line) {
    const auto known = numbers_.find(std::string{label});
    if (known != numbers_.end()) return known->second;
    if (!can_be_label(label)) {
        return refuse(TopologyErrorKind::malformed, line,
                      fmt::format("the id {} cannot be a label; use 1 to {} bytes without control "
                                  "characters",
                                  in_quotes(label), label_bytes_max));
    }
    if (labels_.size() == participants_max) {
        return refuse(
            TopologyErrorKind::too_large, line,
            fmt::format("more than {} participants; use a smaller network", participants_max));
    }
    const auto number = static_cast<NodeIndex>(labels_.size());
    numbers_.emplace(label, number);
    labels_.emplace_back(label);
    names_.emplace_back();
    locations_.emplace_back();
    first_lines_.push_back(line);
    declared_lines_.push_back(0);
    return number;
}

LabelledGraph::Status LabelledGraph::check_declared() const {
    for (std::size_t node = 0; node < labels_.size(); ++node) {
        if (declared_lines_[node] != 0) continue;
        return refuse(TopologyErrorKind::unknown_node, first_lines_[node],
                      fmt::format("the edge names a node {} that is not declared; declare it or "
                                  "correct the name",
                                  in_quotes(labels_[node])));
    }
    return {};
}

LabelledGraph::Status LabelledGraph::check_duplicates() const {
    const auto found = first_duplicate(edges_);
    if (!found) return {};
    const auto [low, high] = edges_[found->repeated];
    return refuse(TopologyErrorKind::duplicate_edge, edge_lines_[found->repeated],
                  fmt::format("the edge between {} and {} was given on line {}; links go both "
                              "ways, so give each once",
                              in_quotes(labels_[low]), in_quotes(labels_[high]),
                              edge_lines_[found->original]));
}

/// Makes one link of two that join the same pair in opposite directions. Links that repeat a
/// direction stay, to be refused.
void LabelledGraph::merge_opposite_links() {
    struct Pair {
        std::size_t link = 0;            // the first one's index
        std::array<bool, 2> has_link{};  // by direction
    };
    boost::unordered_flat_map<std::uint64_t, Pair> pairs;
    std::size_t count = 0;
    for (std::size_t i = 0; i < edges_.size(); ++i) {
        const std::size_t direction = upward_[i] ? 1 : 0;
        Pair& pair = pairs[std::uint64_t{edges_[i].low} << 32U | edges_[i].high];
        const bool is_new = !pair.has_link[0] && !pair.has_link[1];
        if (is_new || pair.has_link[direction]) {
            if (is_new) pair.link = count;
            edges_[count] = edges_[i];
            edge_lines_[count] = edge_lines_[i];
            traits_[count++] = traits_[i];
        } else if (auto& bandwidth = traits_[pair.link].bandwidth;
                   bandwidth && traits_[i].bandwidth) {
            if (upward_[i]) bandwidth->from_low_bps = traits_[i].bandwidth->from_low_bps;
            if (!upward_[i]) bandwidth->from_high_bps = traits_[i].bandwidth->from_high_bps;
        }
        pair.has_link[direction] = true;
    }
    edges_.resize(count);
    edge_lines_.resize(count);
    traits_.resize(count);
}

void LabelledGraph::keep_numbers() {
    const auto numbers = labels_as_numbers(labels_);
    if (!numbers) return;
    for (std::size_t i = 0; i < edges_.size(); ++i) {
        const NodeIndex low = (*numbers)[edges_[i].low];
        const NodeIndex high = (*numbers)[edges_[i].high];
        edges_[i] = edge_of(low, high);
        if (low > high) traits_[i] = turned(traits_[i]);
    }
    std::vector<std::string> names(names_.size());
    std::vector<Location> locations(locations_.size());
    for (std::size_t i = 0; i < names_.size(); ++i) {
        names[(*numbers)[i]] = std::move(names_[i]);
        locations[(*numbers)[i]] = locations_[i];
    }
    names_ = std::move(names);
    locations_ = std::move(locations);
    for (std::size_t i = 0; i < labels_.size(); ++i) labels_[i] = std::to_string(i);
}

/// Returns the names, and the labels of those that have none; nothing if these are just the
/// numbers.
std::vector<std::string> LabelledGraph::labels_for_people() const {
    std::vector<std::string> names;
    bool are_numbers = true;
    for (std::size_t i = 0; i < labels_.size(); ++i) {
        names.push_back(names_[i].empty() ? labels_[i] : names_[i]);
        are_numbers = are_numbers && names.back() == std::to_string(i);
    }
    return are_numbers ? std::vector<std::string>{} : distinct_labels(names, labels_);
}

void LabelledGraph::add_locations(Topology& topology) const {
    if (locations_.empty()) return;
    if (std::ranges::all_of(locations_, [](const Location& at) { return at.region.has_value(); }))
        for (const Location& at : locations_) topology.regions.push_back(*at.region);
    if (std::ranges::all_of(locations_,
                            [](const Location& at) { return at.bandwidth.has_value(); }))
        for (const Location& at : locations_) topology.bandwidths.push_back(*at.bandwidth);
}

Result<Topology, TopologyError> LabelledGraph::finish() {
    if (auto checked = check_declared(); !checked) return unexpected(checked.error());
    if (merges_directions_) merge_opposite_links();
    if (auto checked = check_duplicates(); !checked) return unexpected(checked.error());
    const auto count = static_cast<std::uint32_t>(labels_.size());
    keep_numbers();
    if (!any_traits_) traits_.clear();
    Topology topology{Graph{count, std::move(edges_), std::move(traits_)}, labels_for_people(), {}};
    add_locations(topology);
    return topology;
}

}  // namespace bezant::sim
