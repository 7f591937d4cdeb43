// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/result.hpp"
#include "sim/topology/graph.hpp"
#include "sim/topology/topology_error.hpp"

namespace bezant::sim {

/// The attributes of links that a user names because a file calls them otherwise; empty: none.
struct LinkAttributeNames {
    std::string latency;
    std::string bandwidth;
};

/// Returns the letters and digits of a name, in lower case: "Node 1" and "node_1" are the same.
[[nodiscard]] std::string plain_title(std::string_view title);

/// What an attribute of a link means, by its name. In files of other programs that is the attr.name
/// of GraphML, the title of a column, or a key in braces as NetworkX writes them.
///
/// | name | value |
/// |---|---|
/// | `latency_ms`, `latency` | one way, in milliseconds or with a unit: "12.5", "0.5 s" |
/// | `bandwidth_bps`, `bandwidth` | bits a second, or with a unit: "1000000", "10 Mbit" |
/// | `bandwidth_back_bps` | the same from the second end, if it differs |
///
/// All others are ignored, among them `weight`, which other programs write on every link.
class LinkAttributes {
public:
    enum class Meaning : std::uint8_t { nothing, latency, bandwidth, bandwidth_back };

    explicit LinkAttributes(LinkAttributeNames names = {}) : names_(std::move(names)) {}

    [[nodiscard]] Meaning meaning_of(std::string_view name) const;
    /// Remembers that values of this attribute are not read.
    void ignore(std::string_view name);
    /// The names of ignored attributes, in the order of their first mention.
    [[nodiscard]] const std::vector<std::string>& ignored() const { return ignored_; }

private:
    LinkAttributeNames names_;
    std::vector<std::string> ignored_;
};

/// The texts of the attributes of one link, and the lines on which they stand.
class LinkTexts {
public:
    struct Text {
        std::string text;
        std::size_t line = 0;
    };

    void set(LinkAttributes::Meaning meaning, std::string text, std::size_t line) {
        texts_.at(static_cast<std::size_t>(meaning)) = Text{std::move(text), line};
    }
    /// Takes the other link's texts where this one has none.
    void complete(const LinkTexts& other);
    [[nodiscard]] Result<LinkTraits, TopologyError> traits() const;

private:
    [[nodiscard]] const std::optional<Text>& of(LinkAttributes::Meaning meaning) const {
        return texts_.at(static_cast<std::size_t>(meaning));
    }

    std::array<std::optional<Text>, 4> texts_;  ///< by meaning
};

}  // namespace bezant::sim
