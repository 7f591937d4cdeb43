// SPDX-License-Identifier: Apache-2.0
#include "sim/topology/link_list.hpp"

#include <fmt/format.h>

#include <utility>

#include "sim/results/wording.hpp"
#include "sim/topology/foreign_text.hpp"

namespace bezant::sim {

namespace {

std::string latency_in_words(const LinkTraits& traits) {
    if (!traits.latency) return "no value";
    return fmt::format("{} ms", static_cast<double>(traits.latency->microseconds) / 1'000);
}

std::string bandwidth_in_words(const LinkTraits& traits) {
    if (!traits.bandwidth) return "no value";
    const auto [there, back] = *traits.bandwidth;
    if (there == back) return fmt::format("{} bit/s", there);
    return fmt::format("{} and back {} bit/s", there, back);
}

}  // namespace

void LinkList::Tally::add(const ListedLink& listing, const ListedLink& link) {
    if (count++ > 0) return;
    later = listing;
    earlier = link;
}

void LinkList::add(const ListedLink& link, bool is_directed) {
    const Edge edge = edge_of(link.from, link.to);
    const auto [place, is_new] =
        places_.try_emplace(std::uint64_t{edge.low} << 32U | edge.high,
                            Place{static_cast<std::uint32_t>(links_.size())});
    if (is_new) return links_.push_back(link);
    merge(place->second, link, is_directed);
}

void LinkList::merge(Place& place, ListedLink link, bool is_directed) {
    ListedLink& kept = links_[place.index];
    const bool is_turned = link.from != kept.from;
    if (is_turned) link = {link.to, link.from, link.line, turned(link.traits)};
    const bool is_opposite = is_directed && is_turned && !std::exchange(place.has_opposite, true);
    (is_opposite ? opposite_ : repeated_).add(link, kept);
    if (link.traits.latency && link.traits.latency != kept.traits.latency)
        other_latency_.add(link, kept);
    const auto& given = link.traits.bandwidth;
    auto& bandwidth = kept.traits.bandwidth;
    if (!given) return;
    if (bandwidth && is_opposite) bandwidth->from_high_bps = given->from_high_bps;
    const auto direction = is_turned ? &LinkBandwidth::from_high_bps : &LinkBandwidth::from_low_bps;
    const bool agrees = bandwidth && (is_directed ? (*bandwidth).*direction == (*given).*direction
                                                  : bandwidth == given);
    if (!agrees) other_bandwidth_.add(link, kept);
}

std::vector<TopologyNote> LinkList::notes(std::span<const std::string> ids) const {
    std::vector<TopologyNote> notes;
    const auto ends = [ids](const Tally& tally) {
        return fmt::format("between {} and {}", in_quotes(ids[tally.earlier.from]),
                           in_quotes(ids[tally.earlier.to]));
    };
    const auto note_merged = [&](const Tally& tally, std::string_view with) {
        if (tally.count == 0) return;
        notes.push_back(
            {tally.later.line,
             fmt::format("merged {} with {}; the first is {}, as on line {}",
                         counted(tally.count, "link"), with, ends(tally), tally.earlier.line)});
    };
    const auto note_lost = [&](const Tally& tally, std::string_view what, auto in_words) {
        if (tally.count == 0) return;
        notes.push_back(
            {tally.later.line,
             fmt::format("dropped the differing {} of {}; the first is {}, where {} on line {} "
                         "counts and {} on this line does not",
                         what, counted(tally.count, "merged link"), ends(tally),
                         in_words(tally.earlier.traits), tally.earlier.line,
                         in_words(tally.later.traits))});
    };
    note_merged(opposite_, "the same link in the other direction");
    note_merged(repeated_, "an earlier link between the same participants");
    note_lost(other_latency_, "latency", latency_in_words);
    note_lost(other_bandwidth_, "bandwidth", bandwidth_in_words);
    return notes;
}

}  // namespace bezant::sim
