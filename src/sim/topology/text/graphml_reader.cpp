// SPDX-License-Identifier: Apache-2.0
#include "sim/topology/text/graphml_reader.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cmath>
#include <utility>

#include "core/base/check.hpp"
#include "sim/topology/foreign_text.hpp"
#include "sim/topology/link_value.hpp"
#include "sim/topology/node_hash_rates.hpp"

namespace bezant::sim {

namespace {

constexpr std::uint64_t region_numbers_max = 256;
constexpr std::size_t node_numbers_named_max = 20;

/// Returns the text without blanks around it, and with one blank for several.
std::string in_one_line(std::string_view text) {
    constexpr std::string_view blanks = " \t\r\n";
    std::string result;
    while (true) {
        const std::size_t first = text.find_first_not_of(blanks);
        if (first == text.npos) return result;
        const std::size_t end = std::min(text.find_first_of(blanks, first), text.size());
        if (!result.empty()) result += ' ';
        result += text.substr(first, end - first);
        text.remove_prefix(end);
    }
}

/// pandas and NetworkX write a missing number as "nan".
bool has_value(std::string_view text) { return !text.empty() && plain_title(text) != "nan"; }

/// Whether an attribute only numbers the nodes, or says how a program such as Gephi draws them.
bool is_of_drawing(std::string_view name) {
    constexpr std::array<std::string_view, 10> titles{"",  "id", "x", "y", "z",
                                                      "r", "g",  "b", "a", "size"};
    return std::ranges::count(titles, name) > 0;
}

}  // namespace

std::optional<std::string_view> XmlAttributes::find(std::string_view name) const {
    for (const char* const* pair = pairs_; *pair != nullptr; pair += 2) {
        if (name == pair[0]) return pair[1];
    }
    return std::nullopt;
}

unexpected<TopologyError> GraphmlReader::refuse(TopologyErrorKind kind, std::string message) const {
    return unexpected(TopologyError{kind, line_, std::move(message)});
}

GraphmlReader::Status GraphmlReader::open(std::string_view name, XmlAttributes attributes,
                                          std::size_t line) {
    line_ = line;
    const auto element = enter(name, attributes);
    if (!element) return unexpected(element.error());
    elements_.push_back(*element);
    if (*element != Element::skipped) {
        text_.clear();
        text_line_ = line;
    }
    return {};
}

GraphmlReader::Entered GraphmlReader::enter(std::string_view name, XmlAttributes attributes) {
    const Element parent = elements_.back();
    if (parent == Element::document) return enter_graphml(name);
    if (name == "NodeLabel" && !node_.empty()) return Element::node_label;  // of yEd
    // Descriptions, and elements that other programs keep for themselves, are skipped.
    if (parent == Element::skipped || parent == Element::key_default ||
        parent == Element::edge_data || parent == Element::node_data ||
        parent == Element::node_label || name == "desc") {
        return Element::skipped;
    }
    if (parent == Element::graphml && name == "key") return enter_key(attributes);
    if (parent == Element::graphml && name == "graph") return enter_graph(attributes);
    if (parent == Element::key && name == "default") return Element::key_default;
    if (parent == Element::graph && name == "node") return enter_node(attributes);
    if (parent == Element::graph && name == "edge") return enter_edge(attributes);
    if (parent == Element::edge && name == "data") return enter_edge_data(attributes);
    if (parent == Element::node && name == "data") return enter_node_data(attributes);
    if (parent != Element::key && name == "data") return Element::skipped;
    return refuse_element(name);
}

GraphmlReader::Entered GraphmlReader::enter_graphml(std::string_view name) const {
    if (name == "graphml") return Element::graphml;
    return refuse(
        TopologyErrorKind::malformed,
        fmt::format("the document is a {}, not a 'graphml'; give a GraphML file", in_quotes(name)));
}

GraphmlReader::Entered GraphmlReader::enter_key(XmlAttributes attributes) {
    const auto id = attributes.find("id");
    if (!id) return refuse(TopologyErrorKind::malformed, "a <key> has no id; give it one");
    key_ = key_of(attributes);
    if (!keys_.emplace(*id, key_).second) {
        return refuse(TopologyErrorKind::malformed,
                      fmt::format("the key {} is declared twice; give each an id of its own",
                                  in_quotes(*id)));
    }
    return Element::key;
}

GraphmlReader::Entered GraphmlReader::enter_graph(XmlAttributes attributes) {
    if (has_graph_) {
        return refuse(TopologyErrorKind::unsupported, "a second graph; keep one graph in the file");
    }
    has_graph_ = true;
    const auto kind = attributes.find("edgedefault");
    is_directed_ = kind == "directed";
    if (kind == "undirected" || kind == "directed") return Element::graph;
    return refuse(TopologyErrorKind::malformed,
                  "the graph does not say edgedefault=\"undirected\"; add it");
}

GraphmlReader::Entered GraphmlReader::enter_node(XmlAttributes attributes) {
    const auto id = attributes.find("id");
    if (!id) return refuse(TopologyErrorKind::malformed, "a <node> has no id; give it one");
    if (auto declared = network_.declare(*id, line_); !declared) {
        return unexpected(declared.error());
    }
    node_ = *id;
    facts_ = default_facts_;
    hash_rate_ = default_hash_rate_;
    return Element::node;
}

GraphmlReader::Entered GraphmlReader::enter_edge(XmlAttributes attributes) {
    const auto from = attributes.find("source");
    const auto to = attributes.find("target");
    if (!from || !to) {
        return refuse(TopologyErrorKind::malformed,
                      "an <edge> needs a source and a target; add them");
    }
    if (attributes.find("directed").value_or("false") != "false") is_directed_ = true;
    if (attributes.find("sourceport") || attributes.find("targetport")) {
        return refuse(TopologyErrorKind::unsupported, "the edge uses ports; remove them");
    }
    edge_from_ = *from;
    edge_to_ = *to;
    edge_line_ = line_;
    values_ = {};
    return Element::edge;
}

GraphmlReader::Entered GraphmlReader::enter_edge_data(XmlAttributes attributes) {
    const auto id = attributes.find("key");
    if (!id) return refuse(TopologyErrorKind::malformed, "a <data> has no key; give it one");
    const auto key = keys_.find(std::string{*id});
    if (key == keys_.end()) {
        return refuse(
            TopologyErrorKind::malformed,
            fmt::format("the key {} is not declared; declare it before the graph", in_quotes(*id)));
    }
    key_ = key->second;
    return Element::edge_data;
}

GraphmlReader::Entered GraphmlReader::enter_node_data(XmlAttributes attributes) {
    const auto key = keys_.find(std::string{attributes.find("key").value_or("")});
    if (key == keys_.end()) return Element::skipped;
    if (key->second.fact == Fact::nothing && !key->second.is_hash_rate) return Element::skipped;
    key_ = key->second;
    return Element::node_data;
}

GraphmlReader::Entered GraphmlReader::refuse_element(std::string_view name) const {
    if (name == "graph") {
        return refuse(TopologyErrorKind::unsupported, "a graph inside a graph; flatten it");
    }
    if (name == "hyperedge") {
        return refuse(TopologyErrorKind::unsupported,
                      "a hyperedge; replace it by edges between pairs");
    }
    if (name == "port") return refuse(TopologyErrorKind::unsupported, "a port; remove it");
    return refuse(TopologyErrorKind::malformed,
                  fmt::format("an element {} does not belong here; remove it", in_quotes(name)));
}

void GraphmlReader::text(std::string_view piece) {
    const Element element = elements_.back();
    if (element == Element::key_default || element == Element::edge_data ||
        element == Element::node_data || element == Element::node_label)
        text_ += piece;
}

GraphmlReader::Status GraphmlReader::close() {
    CHECK(elements_.size() > 1, "only an open element can end");
    const Element element = elements_.back();
    elements_.pop_back();
    close_value(element);
    if (element == Element::node) return close_node();
    return element == Element::edge ? close_edge() : close_hash_rate(element);
}

GraphmlReader::Status GraphmlReader::close_hash_rate(Element element) {
    const bool is_default = element == Element::key_default;
    if (!key_.is_hash_rate || (!is_default && element != Element::node_data)) return {};
    const auto rate = node_hash_rate_from_text(trimmed(text_), text_line_);
    if (!rate) return unexpected(rate.error());
    (is_default ? default_hash_rate_ : hash_rate_) = *rate;
    return {};
}

void GraphmlReader::close_value(Element element) {
    if (element == Element::node_data || element == Element::node_label) {
        const Fact fact = element == Element::node_label ? Fact::label : key_.fact;
        if (std::string text = in_one_line(text_); !text.empty())
            facts_.at(static_cast<std::size_t>(fact)) = std::move(text);
        return;
    }
    if (element != Element::key_default && element != Element::edge_data) return;
    if (element == Element::key_default && key_.fact >= Fact::region)
        default_facts_.at(static_cast<std::size_t>(key_.fact)) = in_one_line(text_);
    if (!key_.attribute) return;
    if (key_.attribute->meaning == LinkAttributes::Meaning::nothing)
        return attributes_.skip(*key_.attribute, trimmed(text_));
    LinkTexts& texts = element == Element::key_default ? defaults_ : values_;
    texts.set(key_.attribute->meaning, in_one_line(text_), text_line_);
}

GraphmlReader::Status GraphmlReader::close_node() {
    const auto fact = [this](Fact which) -> std::string& {
        return facts_.at(static_cast<std::size_t>(which));
    };
    NodeFacts facts{.name = std::move(fact(fact(Fact::label).empty() ? Fact::name : Fact::label)),
                    .hash_rate = hash_rate_};
    if (const std::string& text = fact(Fact::region); has_value(text)) {
        const auto number = node_hash_rate_from_text(text, line_);
        const double region = number ? number->value_or(-1) : -1;
        if (region >= 0 && region < region_numbers_max && region == std::floor(region)) {
            facts.region = static_cast<std::uint32_t>(region);
        } else if (!wrong_region_) {
            wrong_region_ = {
                line_, fmt::format("region_number is not read: {} is no whole number from 0 to {}",
                                   in_quotes(text), region_numbers_max - 1)};
        }
    }
    for (const auto& [which, field] :
         {std::pair{Fact::upload, &facts.upload_bps}, {Fact::download, &facts.download_bps}}) {
        if (!has_value(fact(which))) continue;
        const auto bps = link_bandwidth_from_text(fact(which), line_);
        if (!bps) return unexpected(bps.error());
        *field = *bps;
    }
    network_.describe(std::exchange(node_, {}), std::move(facts));
    return {};
}

GraphmlReader::Status GraphmlReader::close_edge() {
    values_.complete(defaults_);
    const auto traits = values_.traits();
    if (!traits) return unexpected(traits.error());
    return network_.link(edge_from_, edge_to_, edge_line_, *traits, is_directed_);
}

GraphmlReader::Key GraphmlReader::key_of(XmlAttributes attributes) {
    const std::string_view domain = attributes.find("for").value_or("all");
    const std::string_view name = attributes.find("attr.name").value_or("");
    const std::string_view type = attributes.find("attr.type").value_or("double");
    const bool has_numbers = type != "string" && type != "boolean";
    Key key;
    if (domain == "edge" || domain == "all") {
        if (has_numbers || attributes_.meaning_of(name) != LinkAttributes::Meaning::nothing)
            key.attribute = attributes_.declare(name);
    }
    if ((domain == "node" || domain == "all") && !name.empty()) {
        const std::string title = plain_title(name);
        key.is_hash_rate = name == options_.hash_rate ||
                           (!title.empty() && title == plain_title(options_.hash_rate));
        has_hash_rate_key_ = has_hash_rate_key_ || key.is_hash_rate;
        if (has_numbers && node_numbers_.size() < node_numbers_named_max)
            node_numbers_.push_back(in_quotes(name));
    }
    constexpr std::array<std::pair<std::string_view, Fact>, 5> facts{
        {{"name", Fact::name},
         {"label", Fact::label},
         {"region_number", Fact::region},
         {"upload_bps", Fact::upload},
         {"download_bps", Fact::download}}};
    for (const auto& [known, fact] : facts)
        if (domain != "edge" && name == known) key.fact = fact;
    const bool is_unread = domain == "node" && has_numbers && key.fact == Fact::nothing &&
                           !key.is_hash_rate && !is_of_drawing(name);
    if (is_unread && unread_numbers_.size() < node_numbers_named_max)
        unread_numbers_.push_back(in_quotes(name));
    return key;
}

GraphmlReader::Status GraphmlReader::check_hash_rate_key() const {
    if (options_.hash_rate.empty() || has_hash_rate_key_) return {};
    const std::string advice =
        node_numbers_.empty()
            ? "add it, or remove topology.hash_rate_attribute"
            : fmt::format("set topology.hash_rate_attribute to one that they have: {}",
                          fmt::join(node_numbers_, ", "));
    return unexpected(TopologyError{
        TopologyErrorKind::unknown_name, 0,
        fmt::format("the nodes have no attribute {}; {}", in_quotes(options_.hash_rate), advice)});
}

Result<Topology, TopologyError> GraphmlReader::finish() {
    if (!has_graph_) {
        return unexpected(TopologyError{TopologyErrorKind::no_edges, 0,
                                        "the file has no graph; give a GraphML file with one"});
    }
    if (auto checked = check_hash_rate_key(); !checked) return unexpected(checked.error());
    auto topology = network_.finish(NodeOrder::by_appearance, attributes_, options_);
    if (topology && wrong_region_) topology->notes.push_back(*wrong_region_);
    if (topology && !unread_numbers_.empty()) {
        const bool is_one = unread_numbers_.size() == 1;
        const std::string advice =
            fmt::format("; if {} is their hash rate, name it in topology.hash_rate_attribute",
                        is_one ? "it" : "one");
        topology->notes.push_back(
            {0, fmt::format("the nodes' {} {} not read{}", fmt::join(unread_numbers_, ", "),
                            is_one ? "is" : "are", options_.hash_rate.empty() ? advice : "")});
    }
    return topology;
}

}  // namespace bezant::sim
