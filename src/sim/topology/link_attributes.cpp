// SPDX-License-Identifier: Apache-2.0
#include "sim/topology/link_attributes.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <initializer_list>

#include "sim/topology/foreign_text.hpp"
#include "sim/topology/link_value.hpp"

namespace bezant::sim {

namespace {

constexpr std::size_t unread_named_max = 20;
constexpr std::size_t advised_name_bytes_max = 40;

bool has_any_word(std::string_view title, std::initializer_list<std::string_view> words) {
    return title.size() <= advised_name_bytes_max &&
           std::ranges::any_of(words, [title](auto word) { return title.contains(word); });
}

/// Whether an attribute numbers the links, as the index of pandas and the key of NetworkX do.
bool names_identifier(std::string_view name) {
    constexpr std::array<std::string_view, 7> titles{"id",     "key",    "index",  "unnamed0",
                                                     "edgeid", "linkid", "edgekey"};
    return name.empty() || std::ranges::find(titles, plain_title(name)) != titles.end();
}

/// Whether a title ends with another unit than milliseconds or bits a second, as "Latency (s)"
/// does.
bool names_other_unit(std::string_view name) {
    constexpr std::array<std::string_view, 12> units{
        "s", "sec", "seconds", "us", "ns", "kbps", "mbps", "gbps", "kbit", "mbit", "gbit", "mb"};
    const std::size_t start = name.find_last_of("_ ([");
    return start != name.npos &&
           std::ranges::find(units, plain_title(name.substr(start))) != units.end();
}

/// Returns a name of the attribute that needs no quotes in a shell.
std::string name_for_flag(const std::string& name) {
    std::string plain = plain_title(name);
    const auto underscores = static_cast<std::size_t>(std::ranges::count(name, '_'));
    if (plain.size() + underscores == name.size()) return name;
    return plain;
}

}  // namespace

std::string plain_title(std::string_view title) {
    std::string letters;
    for (const char letter : title) {
        if (letter >= 'A' && letter <= 'Z') letters += static_cast<char>(letter - 'A' + 'a');
        if ((letter >= 'a' && letter <= 'z') || (letter >= '0' && letter <= '9')) letters += letter;
    }
    return letters;
}

LinkAttributes::Meaning LinkAttributes::meaning_of(std::string_view name) const {
    const std::string plain = plain_title(name);
    const auto is = [&plain](std::string_view known) {
        return !known.empty() && plain == plain_title(known);
    };
    // A name that the user gave replaces the usual ones.
    if (is(latency_name_)) return Meaning::latency;
    if (is(bandwidth_name_)) return Meaning::bandwidth;
    if (latency_name_.empty() && (is("latency_ms") || is("latency"))) return Meaning::latency;
    if (is("bandwidth_back_bps")) return Meaning::bandwidth_back;
    if (bandwidth_name_.empty() && (is("bandwidth_bps") || is("bandwidth")))
        return Meaning::bandwidth;
    return Meaning::nothing;
}

LinkAttributes::Attribute LinkAttributes::declare(std::string_view name) {
    const auto [known, is_new] = by_name_.try_emplace(std::string{name});
    if (!is_new) return known->second;
    const Meaning meaning = meaning_of(name);
    known->second = {meaning, unread_.size()};
    declared_.at(static_cast<std::size_t>(meaning)) = true;
    if (meaning == Meaning::latency && !latency_name_.empty()) expect(meaning);
    if (meaning == Meaning::bandwidth && !bandwidth_name_.empty()) expect(meaning);
    if (meaning != Meaning::nothing) return known->second;
    const bool has_our_unit = !names_other_unit(name);
    const std::string title = plain_title(name);
    unread_.push_back(
        {.name = std::string{name},
         .is_identifier = names_identifier(name),
         .may_be_latency =
             has_our_unit && (has_any_word(title, {"weight", "delay", "latenc", "rtt", "pingms"}) ||
                              title == "ping"),
         .may_be_bandwidth = has_our_unit && has_any_word(title, {"bandwidth", "speed", "bps"})});
    return known->second;
}

void LinkAttributes::skip(Attribute attribute, std::string_view value) {
    Unread& unread = unread_.at(attribute.unread);
    if (value.empty() || unread.is_identifier) return;
    unread.may_be_latency = unread.may_be_latency && link_latency_from_text(value, 0);
    unread.may_be_bandwidth = unread.may_be_bandwidth && link_bandwidth_from_text(value, 0);
    unread.has_numbers = unread.has_numbers || unread.may_be_latency || unread.may_be_bandwidth ||
                         is_plain_number(value);
}

std::string LinkAttributes::advice() const {
    std::string advice;
    const auto advise = [&](Meaning meaning, bool Unread::* fits, std::string_view what,
                            std::string_view key) {
        const auto found = std::ranges::find_if(
            unread_, [fits](const Unread& unread) { return unread.has_numbers && unread.*fits; });
        if (is_declared(meaning) || found == unread_.end()) return;
        advice += fmt::format("; if {} is the {}, set topology.{}_attribute={}",
                              in_quotes(found->name), what, key, name_for_flag(found->name));
    };
    advise(Meaning::latency, &Unread::may_be_latency, "one-way latency in milliseconds", "latency");
    advise(Meaning::bandwidth, &Unread::may_be_bandwidth, "bandwidth in bits a second",
           "bandwidth");
    return advice;
}

std::vector<std::string> LinkAttributes::warnings() const {
    std::vector<std::string> warnings;
    const auto need = [&](Meaning meaning, const std::string& name, std::string_view key) {
        if (is_declared(meaning) && names_other_unit(name)) {
            warnings.push_back(fmt::format(
                "{} names a unit, but bare numbers are read as milliseconds or bits a second; "
                "convert them, or write the unit behind each",
                in_quotes(name)));
        }
        if (name.empty() || is_declared(meaning)) return;
        warnings.push_back(
            fmt::format("topology.{}_attribute changes nothing: the links have no attribute {}",
                        key, in_quotes(name)));
    };
    need(Meaning::latency, latency_name_, "latency");
    need(Meaning::bandwidth, bandwidth_name_, "bandwidth");
    std::string names;
    std::size_t count = 0;
    for (const Unread& unread : unread_) {
        if (unread.has_numbers && ++count <= unread_named_max)
            names += (names.empty() ? "" : ", ") + in_quotes(unread.name);
    }
    if (count > unread_named_max) names += fmt::format(" and {} more", count - unread_named_max);
    if (count > 0) {
        warnings.push_back(
            fmt::format("the links' {} {} not read{}", names, count == 1 ? "is" : "are", advice()));
    }
    return warnings;
}

void LinkTexts::complete(const LinkTexts& other) {
    for (std::size_t i = 0; i < texts_.size(); ++i)
        if (!texts_.at(i)) texts_.at(i) = other.texts_.at(i);
}

Result<LinkTraits, TopologyError> LinkTexts::traits() const {
    using Meaning = LinkAttributes::Meaning;
    LinkTraits traits;
    if (const auto& latency = of(Meaning::latency)) {
        const auto read = link_latency_from_text(latency->text, latency->line);
        if (!read) return unexpected(read.error());
        traits.latency = *read;
    }
    if (const auto& bandwidth = of(Meaning::bandwidth)) {
        const auto read = link_bandwidth_from_text(bandwidth->text, bandwidth->line);
        if (!read) return unexpected(read.error());
        traits.bandwidth = both_ways(*read);
    }
    if (const auto& back = of(Meaning::bandwidth_back); back) {
        if (!traits.bandwidth) {
            return unexpected(TopologyError{
                TopologyErrorKind::malformed, back->line,
                "the link has bandwidth_back_bps but no bandwidth; give both, or neither"});
        }
        const auto read = link_bandwidth_from_text(back->text, back->line);
        if (!read) return unexpected(read.error());
        traits.bandwidth->from_high_bps = *read;
    }
    return traits;
}

}  // namespace bezant::sim
