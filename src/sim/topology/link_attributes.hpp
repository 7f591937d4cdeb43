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
#include "sim/topology/graph.hpp"
#include "sim/topology/topology_error.hpp"

namespace bezant::sim {

/// What a user says of how a network's file is to be read.
struct ReadingOptions {
    /// The attributes of links that have their latency and bandwidth; empty: the usual ones.
    std::string latency{};
    std::string bandwidth{};
    std::string hash_rate{};    ///< the attribute of nodes that has their hash rates; empty: none
    bool largest_part = false;  ///< of parts of equal size, the one with the lowest number counts
    bool are_numbers_names = false;  ///< keys name participants as the text does, also by digits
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

    /// An attribute that a file has.
    struct Attribute {
        Meaning meaning{};
        std::size_t unread = 0;  ///< its number among those that mean nothing
    };

    explicit LinkAttributes(const ReadingOptions& options)
        : latency_name_(options.latency), bandwidth_name_(options.bandwidth) {}

    [[nodiscard]] Meaning meaning_of(std::string_view name) const;
    /// Remembers that the file has an attribute of this name.
    Attribute declare(std::string_view name);
    /// Remembers that this value of an attribute without a meaning is not read.
    void skip(Attribute attribute, std::string_view value);

    /// Remembers that the file has a place for this value on every link.
    void expect(Meaning meaning) { expected_.at(static_cast<std::size_t>(meaning)) = true; }
    /// Whether the file has such a place, or has the attribute that the user named for the value.
    [[nodiscard]] bool is_expected(Meaning meaning) const {
        return expected_.at(static_cast<std::size_t>(meaning));
    }

    /// Names the attributes that the user named and the file lacks, and those with numbers that
    /// were not read. It advises reading one only if its name and all its values fit. Attributes
    /// that just number the links are left out.
    [[nodiscard]] std::vector<std::string> warnings() const;

private:
    struct Unread {
        std::string name;
        bool is_identifier = false;
        bool has_numbers = false;
        bool may_be_latency = false;
        bool may_be_bandwidth = false;
    };

    [[nodiscard]] std::string advice() const;
    [[nodiscard]] bool is_declared(Meaning meaning) const {
        return declared_.at(static_cast<std::size_t>(meaning));
    }

    std::string latency_name_;
    std::string bandwidth_name_;
    std::array<bool, 4> declared_{};  // by meaning
    std::array<bool, 4> expected_{};  // by meaning
    boost::unordered_flat_map<std::string, Attribute> by_name_;
    std::vector<Unread> unread_;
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
