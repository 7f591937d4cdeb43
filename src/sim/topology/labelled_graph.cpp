// SPDX-License-Identifier: Apache-2.0
#include "sim/topology/labelled_graph.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <charconv>
#include <limits>
#include <numeric>
#include <span>
#include <utility>

#include "core/base/check.hpp"
#include "core/base/text_encoding.hpp"
#include "sim/results/wording.hpp"
#include "sim/topology/connectivity.hpp"
#include "sim/topology/foreign_text.hpp"
#include "sim/topology/link_value.hpp"
#include "sim/topology/node_hash_rates.hpp"

namespace bezant::sim {

namespace {

/// The number of a node that does not take part.
constexpr NodeIndex left_out = std::numeric_limits<NodeIndex>::max();

/// Whether an id spells a number below `count` in the usual way; "07" does not.
bool is_number_below(std::string_view id, std::size_t count) {
    NodeIndex number = 0;
    const auto [end, error] = std::from_chars(id.data(), id.data() + id.size(), number);
    if (error != std::errc{} || end != id.data() + id.size()) return false;
    return number < count && (id.size() == 1 || id.front() != '0');
}

/// Returns a name without spaces, whether they may break or not, and with A to Z in lower case.
std::string folded(std::string_view name) {
    constexpr std::string_view no_break_space = "\xc2\xa0";
    std::string letters;
    for (const char letter : name) {
        if (letter == ' ') continue;
        letters += letter >= 'A' && letter <= 'Z' ? static_cast<char>(letter - 'A' + 'a') : letter;
        if (letters.ends_with(no_break_space))
            letters.resize(letters.size() - no_break_space.size());
    }
    return letters;
}

/// Returns the bytes of the combining accent or kana voicing mark with which a text begins, or 0.
std::size_t mark_bytes(std::string_view text) {
    if (text >= "\u0300" && text < "\u0370") return 2;
    return text.starts_with("\u3099") || text.starts_with("\u309a") ? 3 : 0;
}

bool has_mark(std::string_view text) {
    while (!text.empty() && mark_bytes(text) == 0) text.remove_prefix(1);
    return !text.empty();
}

/// Whether `whole` has one character beyond ASCII wherever `parts` has a letter with marks, and is
/// otherwise the same. That holds for the forms NFC and NFD of a name, and needs no Unicode table.
bool may_be_composed(std::string_view whole, std::string_view parts) {
    while (!whole.empty() && !parts.empty()) {
        const std::string_view one = take_character(whole).bytes;
        const std::string_view other = take_character(parts).bytes;
        if (mark_bytes(parts) == 0 ? one != other : one.size() == 1 || one == other) return false;
        while (mark_bytes(parts) > 0) take_character(parts);
    }
    return whole.empty() && parts.empty();
}

/// A value that links may lack.
struct LinkValueKind {
    LinkAttributes::Meaning meaning;
    std::string_view name;
    bool (*is_in)(const LinkTraits&);
};

constexpr std::array link_value_kinds{
    LinkValueKind{LinkAttributes::Meaning::latency, "latency",
                  [](const LinkTraits& traits) { return traits.latency.has_value(); }},
    LinkValueKind{LinkAttributes::Meaning::bandwidth, "bandwidth",
                  [](const LinkTraits& traits) { return traits.bandwidth.has_value(); }}};

}  // namespace

bool can_be_label(std::string_view text, std::size_t bytes_max) {
    return !text.empty() && text.size() <= bytes_max && !has_control_character(text);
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

LabelledGraph::Status LabelledGraph::declare(std::string_view id, std::size_t line) {
    const auto node = number_of(id, line);
    if (!node) return unexpected(node.error());
    std::size_t& declared_line = nodes_[*node].declared_line;
    if (std::exchange(nodes_[*node].is_declared, true)) {
        return refuse(TopologyErrorKind::duplicate_node, line,
                      fmt::format("the node {} was declared on line {}; give each an id of its own",
                                  in_quotes(id), declared_line));
    }
    declared_line = line;
    return {};
}

void LabelledGraph::describe(std::string_view id, NodeFacts facts) {
    const auto node = numbers_.find(std::string{id});
    CHECK(node != numbers_.end(), "the node is declared");
    if (!can_be_label(facts.name, node_id_bytes_max)) facts.name.clear();
    nodes_[node->second].facts = std::move(facts);
}

LabelledGraph::Status LabelledGraph::link(std::string_view from, std::string_view to,
                                          std::size_t line, LinkTraits traits, bool is_directed) {
    const auto one = number_of(from, line);
    if (!one) return unexpected(one.error());
    const auto other = number_of(to, line);
    if (!other) return unexpected(other.error());
    if (*one == *other) return drop_loop(from, line);
    links_.add({*one, *other, line, traits}, is_directed);
    if (links_.links().size() <= edges_max) return {};
    return refuse(TopologyErrorKind::too_large, line,
                  fmt::format("more than {} edges; use a smaller network", edges_max));
}

LabelledGraph::Status LabelledGraph::link_new(std::string_view from, std::string_view to,
                                              std::size_t line, LinkTraits traits) {
    if (from == to) return drop_loop(from, line);
    const std::size_t known = nodes_.size();
    const auto linked = link(from, to, line, traits, true);
    for (Node& node : std::span{nodes_}.subspan(known)) {
        node.declared_line = line;
        node.is_declared = true;
    }
    return linked;
}

LabelledGraph::Status LabelledGraph::drop_loop(std::string_view id, std::size_t line) {
    if (loop_count_++ == 0) {
        first_loop_line_ = line;
        first_loop_id_ = id;
    }
    if (std::string key{id}; !numbers_.contains(key)) loop_ids_.insert(std::move(key));
    return {};
}

Result<NodeIndex, TopologyError> LabelledGraph::number_of(std::string_view id, std::size_t line) {
    const auto known = numbers_.find(std::string{id});
    if (known != numbers_.end()) return known->second;
    if (!can_be_label(id, node_id_bytes_max)) {
        return refuse(TopologyErrorKind::malformed, line,
                      fmt::format("the id {} cannot be a label; use 1 to {} bytes without control "
                                  "characters",
                                  in_quotes(id), node_id_bytes_max));
    }
    if (ids_.size() == participants_max) {
        return refuse(
            TopologyErrorKind::too_large, line,
            fmt::format("more than {} participants; use a smaller network", participants_max));
    }
    const auto number = static_cast<NodeIndex>(ids_.size());
    numbers_.emplace(id, number);
    ids_.emplace_back(id);
    nodes_.emplace_back().first_line = line;
    return number;
}

LabelledGraph::Status LabelledGraph::check_nodes() const {
    if (nodes_.empty() && loop_count_ > 0) {
        return refuse(TopologyErrorKind::self_loop, first_loop_line_,
                      fmt::format("{} is linked to itself, and no line links two participants; add "
                                  "links between them",
                                  in_quotes(first_loop_id_)));
    }
    for (std::size_t node = 0; node < nodes_.size(); ++node) {
        if (nodes_[node].is_declared) continue;
        return refuse(TopologyErrorKind::unknown_node, nodes_[node].first_line,
                      fmt::format("the edge names a node {} that is not declared; declare it or "
                                  "correct the name",
                                  in_quotes(ids_[node])));
    }
    return {};
}

LabelledGraph::Members LabelledGraph::members_in(NodeOrder order) const {
    Members members(ids_.size());
    std::iota(members.begin(), members.end(), NodeIndex{0});
    const auto is_own_number = [this](const std::string& id) {
        return is_number_below(id, ids_.size());
    };
    if (order == NodeOrder::by_number || std::ranges::all_of(ids_, is_own_number)) {
        std::ranges::sort(members, {}, [this](NodeIndex node) {
            return std::pair{ids_[node].size(), std::string_view{ids_[node]}};
        });
    }
    return members;
}

/// Returns the participant's number of each node, or `left_out`.
std::vector<NodeIndex> LabelledGraph::numbers_of(const Members& members) const {
    std::vector<NodeIndex> numbers(ids_.size(), left_out);
    for (NodeIndex number = 0; number < members.size(); ++number) numbers[members[number]] = number;
    return numbers;
}

/// Returns the graph of the members, which are whole parts of the network.
Graph LabelledGraph::graph_of(const Members& members) const {
    const std::vector<NodeIndex> numbers = numbers_of(members);
    const bool has_traits = std::ranges::any_of(links_.links(), [&](const ListedLink& link) {
        return numbers[link.from] != left_out && link.traits != LinkTraits{};
    });
    std::vector<Edge> edges;
    std::vector<LinkTraits> traits;
    for (const ListedLink& link : links_.links()) {
        const NodeIndex from = numbers[link.from];
        const NodeIndex to = numbers[link.to];
        if (from == left_out) continue;
        edges.push_back(edge_of(from, to));
        if (has_traits) traits.push_back(from < to ? link.traits : turned(link.traits));
    }
    return {static_cast<std::uint32_t>(members.size()), std::move(edges), std::move(traits)};
}

/// Returns the names, and the ids of those that have none; nothing if these are just the numbers.
std::vector<std::string> LabelledGraph::labels_of(const Members& members) const {
    std::vector<std::string> names;
    std::vector<std::string> ids;
    bool are_numbers = true;
    for (const NodeIndex node : members) {
        const std::string& name = nodes_[node].facts.name;
        names.push_back(name.empty() ? ids_[node] : name);
        are_numbers = are_numbers && names.back() == std::to_string(ids.size());
        ids.push_back(ids_[node]);
    }
    return are_numbers ? std::vector<std::string>{} : distinct_labels(names, ids);
}

void LabelledGraph::keep_largest_part(Members& members, Topology& topology) const {
    const auto parts = components(topology.graph);
    if (parts.size() < 2) return;
    const auto largest =
        std::ranges::max_element(parts, {}, [](const auto& part) { return part.size(); });
    const NodeIndex example = members[parts[largest == parts.begin() ? 1 : 0].front()];
    Members kept;
    for (const NodeIndex number : *largest) kept.push_back(members[number]);
    Graph graph = graph_of(kept);
    topology.notes.push_back(
        {nodes_[example].declared_line,
         fmt::format("kept the largest of {} parts, with {}, and dropped {} and {}; the first "
                     "dropped is {}",
                     parts.size(), counted(kept.size(), "participant"),
                     counted(members.size() - kept.size(), "participant"),
                     counted(topology.graph.edges().size() - graph.edges().size(), "link"),
                     in_quotes(ids_[example]))});
    members = std::move(kept);
    topology.graph = std::move(graph);
    topology.is_part = true;
}

void LabelledGraph::add_locations(const Members& members, Topology& topology) const {
    // Returns how many nodes have the attribute, and notes it if only some do.
    const auto count = [&](auto NodeFacts::* fact, std::string_view name, std::string_view result) {
        const auto has_it = [&](NodeIndex node) { return (nodes_[node].facts.*fact).has_value(); };
        const auto having = static_cast<std::size_t>(std::ranges::count_if(members, has_it));
        if (having == 0 || having == members.size()) return having;
        const NodeIndex first = *std::ranges::find_if_not(members, has_it);
        topology.notes.push_back(
            {nodes_[first].declared_line,
             fmt::format("'{}' is missing for {} of {}, so {}; the first is {}", name,
                         members.size() - having, counted(members.size(), "node"), result,
                         in_quotes(ids_[first]))});
        return having;
    };
    const std::size_t regions = count(&NodeFacts::region, "region_number", "it is not read");
    const std::size_t uploads = count(&NodeFacts::upload_bps, "upload_bps", "theirs is unlimited");
    const std::size_t downloads =
        count(&NodeFacts::download_bps, "download_bps", "theirs is unlimited");
    for (const NodeIndex node : members) {
        const NodeFacts& facts = nodes_[node].facts;
        if (regions == members.size()) topology.regions.push_back(facts.region.value());
        if (uploads + downloads == 0) continue;
        topology.bandwidths.push_back({facts.upload_bps.value_or(link_bandwidth_bps_max),
                                       facts.download_bps.value_or(link_bandwidth_bps_max)});
    }
}

LabelledGraph::Status LabelledGraph::add_hash_rates(const Members& members,
                                                    const std::string& attribute,
                                                    Topology& topology) const {
    if (attribute.empty()) return {};
    std::vector<double> rates;
    Members without;
    for (const NodeIndex node : members) {
        rates.push_back(nodes_[node].facts.hash_rate.value_or(0));
        if (!nodes_[node].facts.hash_rate) without.push_back(node);
    }
    if (std::ranges::none_of(rates, [](double rate) { return rate > 0; })) {
        return refuse(
            TopologyErrorKind::out_of_range, 0,
            fmt::format("no node{} has a {} above 0; set topology.hash_rate_attribute to "
                        "the attribute that holds the hash rates",
                        topology.is_part ? " of the largest part" : "", in_quotes(attribute)));
    }
    topology.hash_rates = {attribute, hash_weights_of(rates)};
    if (without.empty()) return {};
    topology.notes.push_back(
        {nodes_[without.front()].declared_line,
         fmt::format("{} is missing for {} of {}, so their hash rate is 0; the first is {}",
                     in_quotes(attribute), without.size(), counted(members.size(), "node"),
                     in_quotes(ids_[without.front()]))});
    return {};
}

void LabelledGraph::note_loops(Topology& topology) const {
    if (loop_count_ == 0) return;
    const auto alone = static_cast<std::uint64_t>(std::ranges::count_if(
        loop_ids_, [this](const std::string& id) { return !numbers_.contains(id); }));
    const std::string also =
        alone == 0 ? "" : fmt::format(", and {} with no other link", counted(alone, "participant"));
    topology.notes.push_back(
        {first_loop_line_,
         fmt::format("dropped {} from a participant to itself{}; the first link is that of {}",
                     counted(loop_count_, "link"), also, in_quotes(first_loop_id_))});
}

/// Notes names that may be two spellings of one.
void LabelledGraph::note_similar_names(const Members& members, Topology& topology) const {
    const auto name_of = [this](NodeIndex node) -> const std::string& {
        return nodes_[node].facts.name.empty() ? ids_[node] : nodes_[node].facts.name;
    };
    boost::unordered_flat_map<std::string, NodeIndex> by_letters;
    std::vector<std::pair<NodeIndex, NodeIndex>> similar;
    constexpr std::size_t decomposed_names_max = 100;  // each is compared with all names
    std::size_t decomposed = 0;
    for (const NodeIndex node : members) {
        const NodeIndex earlier = by_letters.try_emplace(folded(name_of(node)), node).first->second;
        if (name_of(earlier) != name_of(node)) similar.emplace_back(earlier, node);
        if (!has_mark(name_of(node)) || ++decomposed > decomposed_names_max) continue;
        const auto twin = std::ranges::find_if(members, [&](NodeIndex other) {
            return may_be_composed(name_of(other), name_of(node));
        });
        if (twin != members.end()) similar.emplace_back(*twin, node);
    }
    if (similar.empty()) return;
    const auto [earlier, later] = similar.front();
    topology.notes.push_back(
        {nodes_[later].declared_line,
         fmt::format("kept {} whose name differs from another only in case or "
                     "spaces, or in how accents are encoded; the first is {} beside {}; "
                     "spell them alike if they are one",
                     counted(similar.size(), "participant"), in_quotes(name_of(later)),
                     in_quotes(name_of(earlier)))});
}

/// Notes ids that are numbers, but not those by which scenarios and results name the participants.
void LabelledGraph::note_numbering(const Members& members, Topology& topology) const {
    std::size_t count = 0;
    std::size_t first = 0;
    for (std::size_t number = 0; number < members.size(); ++number) {
        const std::string& id = ids_[members[number]];
        if (!is_whole_number(id)) return;
        if (id != std::to_string(number) && count++ == 0) first = number;
    }
    if (count == 0) return;
    topology.notes.push_back(
        {nodes_[members[first]].declared_line,
         fmt::format("renumbered {}, because numbers run from 0 without gaps; the first is {}, "
                     "which is participant {} in scenarios and results",
                     counted(count, "participant"), in_quotes(ids_[members[first]]), first)});
}

/// Notes links that lack a value which other links have, or for which the file has a place.
void LabelledGraph::note_missing(const Members& members, const LinkAttributes& attributes,
                                 Topology& topology) const {
    const std::vector<NodeIndex> numbers = numbers_of(members);
    const std::size_t all = topology.graph.edges().size();
    for (const LinkValueKind& kind : link_value_kinds) {
        const auto lacks = [&](const ListedLink& link) {
            return numbers[link.from] != left_out && !kind.is_in(link.traits);
        };
        const auto count = static_cast<std::size_t>(std::ranges::count_if(links_.links(), lacks));
        if (count == 0 || (count == all && !attributes.is_expected(kind.meaning))) continue;
        const ListedLink& first = *std::ranges::find_if(links_.links(), lacks);
        topology.notes.push_back(
            {first.line, fmt::format("the {} is missing for {} of {}, so the scenario gives it; "
                                     "the first is between {} and {}",
                                     kind.name, count, counted(all, "link"),
                                     in_quotes(ids_[first.from]), in_quotes(ids_[first.to]))});
    }
}

Result<Topology, TopologyError> LabelledGraph::finish(NodeOrder order,
                                                      const LinkAttributes& attributes,
                                                      const ReadingOptions& options) const {
    if (auto checked = check_nodes(); !checked) return unexpected(checked.error());
    Members members = members_in(order);
    Topology topology{graph_of(members), {}, {}};
    topology.notes = links_.notes(ids_);
    note_loops(topology);
    note_similar_names(members, topology);
    if (options.largest_part) keep_largest_part(members, topology);
    if (!options.are_numbers_names) note_numbering(members, topology);
    note_missing(members, attributes, topology);
    if (auto added = add_hash_rates(members, options.hash_rate, topology); !added)
        return unexpected(added.error());
    topology.labels = labels_of(members);
    add_locations(members, topology);
    for (std::string& warning : attributes.warnings())
        topology.notes.push_back({0, std::move(warning)});
    return topology;
}

}  // namespace bezant::sim
