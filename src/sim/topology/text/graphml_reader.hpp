// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <array>
#include <boost/unordered/unordered_flat_map.hpp>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/result.hpp"
#include "sim/topology/labelled_graph.hpp"
#include "sim/topology/link_attributes.hpp"
#include "sim/topology/topology.hpp"
#include "sim/topology/topology_error.hpp"

namespace bezant::sim {

/// The attributes of an XML element as Expat passes them: name, value, name, value, ..., null.
class XmlAttributes {
public:
    explicit XmlAttributes(const char* const* pairs) : pairs_(pairs) {}

    [[nodiscard]] std::optional<std::string_view> find(std::string_view name) const;

private:
    const char* const* pairs_;
};

/// Makes a network of the elements of a GraphML document, which it takes one after the other.
/// topology_from_graphml says what is understood and what is refused. After an error the reader
/// must not be used again.
class GraphmlReader {
public:
    using Status = Result<void, TopologyError>;

    explicit GraphmlReader(const ReadingOptions& options)
        : options_(options), attributes_(options) {}

    /// Begins an element; `name` is without its namespace.
    Status open(std::string_view name, XmlAttributes attributes, std::size_t line);

    /// Adds a piece of text to the innermost open element.
    void text(std::string_view piece);

    /// Ends the innermost open element.
    Status close();

    /// Ends the document and returns the network.
    Result<Topology, TopologyError> finish();

private:
    /// The kind of an open element. Everything inside a skipped element is skipped too.
    enum class Element : std::uint8_t {
        document,
        graphml,
        key,
        key_default,
        graph,
        node,
        node_data,
        node_label,
        edge,
        edge_data,
        skipped,
    };

    /// What is known of a node. A label counts more than a name. The others are what Bezant writes
    /// of participants in regions.
    enum class Fact : std::uint8_t { nothing, name, label, region, upload, download };
    using Facts = std::array<std::string, 6>;  ///< by Fact

    /// The meaning of a key's data.
    struct Key {
        /// Of edges' data; nothing if that is neither read nor declared as numbers.
        std::optional<LinkAttributes::Attribute> attribute;
        Fact fact{};                ///< of nodes' data
        bool is_hash_rate = false;  ///< of nodes' data
    };

    using Entered = Result<Element, TopologyError>;
    [[nodiscard]] Entered enter(std::string_view name, XmlAttributes attributes);
    [[nodiscard]] Entered enter_graphml(std::string_view name) const;
    [[nodiscard]] Entered enter_key(XmlAttributes attributes);
    [[nodiscard]] Entered enter_graph(XmlAttributes attributes);
    [[nodiscard]] Entered enter_node(XmlAttributes attributes);
    [[nodiscard]] Entered enter_edge(XmlAttributes attributes);
    [[nodiscard]] Entered enter_edge_data(XmlAttributes attributes);
    [[nodiscard]] Entered enter_node_data(XmlAttributes attributes);
    [[nodiscard]] Entered refuse_element(std::string_view name) const;
    [[nodiscard]] unexpected<TopologyError> refuse(TopologyErrorKind kind,
                                                   std::string message) const;

    [[nodiscard]] Key key_of(XmlAttributes attributes);
    [[nodiscard]] Status check_hash_rate_key() const;
    Status close_node();
    Status close_edge();
    void close_value(Element element);
    Status close_hash_rate(Element element);

    std::vector<Element> elements_ = {Element::document};
    std::size_t line_ = 0;  // where the last element began
    bool has_graph_ = false;
    bool is_directed_ = false;  // whether the graph or any edge so far has a direction
    LabelledGraph network_;

    ReadingOptions options_;
    LinkAttributes attributes_;
    boost::unordered_flat_map<std::string, Key> keys_;
    Key key_;                    // of the open key or data
    std::string text_;           // of the open key or data so far
    std::size_t text_line_ = 0;  // where it began
    LinkTexts defaults_;         // the keys' defaults, for edges without a value
    LinkTexts values_;           // of the open edge

    std::optional<TopologyNote> wrong_region_;
    bool has_hash_rate_key_ = false;
    std::vector<std::string> node_numbers_;    // names of the nodes' attributes that have numbers
    std::vector<std::string> unread_numbers_;  // those of them that are not read
    Facts default_facts_;                      // for nodes without a value
    std::optional<double> default_hash_rate_;  // for nodes without a value
    std::optional<double> hash_rate_;          // of the open node

    std::string node_;  // the id of the open node
    Facts facts_;       // of it, so far
    std::string edge_from_;
    std::string edge_to_;
    std::size_t edge_line_ = 0;
};

}  // namespace bezant::sim
