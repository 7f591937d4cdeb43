// SPDX-License-Identifier: Apache-2.0
#include "sim/faults/separation.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <span>
#include <utility>

#include "sim/results/wording.hpp"
#include "sim/topology/connectivity.hpp"

namespace bezant::sim {

namespace {

constexpr std::size_t named_parts_max = 4;
constexpr std::size_t named_causes_max = 6;
constexpr std::size_t link_choices_max = 12;

/// Links the running participants that are on the same side of all partitions in a row. With
/// discovery, these can find each other, however they are connected now.
Graph discoverable_links(const Engine& engine) {
    std::vector<Edge> links;
    std::vector<ParticipantId> last;  // the last participant of each side
    for (ParticipantId who = 0; who < engine.size(); ++who) {
        if (!engine.is_running(who)) continue;
        const auto side = std::ranges::find_if(last, [&](ParticipantId other) {
            return !engine.obstacles().is_partitioned(edge_of(who, other));
        });
        if (side == last.end()) {
            last.push_back(who);
        } else {
            links.push_back(edge_of(std::exchange(*side, who), who));
        }
    }
    return Graph{engine.size(), std::move(links)};
}

/// Returns the network without the links that are unusable for good.
Graph usable_links(const Engine& engine) {
    if (engine.has_discovery()) return discoverable_links(engine);
    std::vector<Edge> usable;
    for (Connections::EdgeIndex edge = 0; edge < engine.links().edge_count(); ++edge) {
        if (engine.is_usable(edge)) usable.push_back(engine.links().ends_of(edge));
    }
    return Graph{engine.size(), std::move(usable)};
}

std::vector<std::vector<ParticipantId>> honest_parts(
    const Engine& engine, std::vector<std::vector<ParticipantId>> parts) {
    for (std::vector<ParticipantId>& part : parts)
        std::erase_if(part, [&](ParticipantId who) { return !engine.is_honest(who); });
    std::erase_if(parts, [](const auto& part) { return part.empty(); });
    std::ranges::stable_sort(parts, {}, &std::vector<ParticipantId>::size);
    return parts;
}

/// Returns the number of each participant's part.
std::vector<std::size_t> part_numbers(const std::vector<std::vector<ParticipantId>>& parts,
                                      std::uint32_t participants) {
    std::vector<std::size_t> numbers(participants);
    for (std::size_t part = 0; part < parts.size(); ++part) {
        for (const ParticipantId who : parts[part]) numbers[who] = part;
    }
    return numbers;
}

/// Names a partition between each part and the next.
std::vector<Sentence> partitions_between(const std::vector<std::vector<ParticipantId>>& parts) {
    std::vector<Sentence> causes;
    for (std::size_t i = 1; i < parts.size(); ++i) {
        const std::array both{parts[i - 1].front(), parts[i].front()};
        causes.push_back(sentence("a partition lies between {}", named(both)));
    }
    return causes;
}

/// Says what keeps each link between two parts from being usable, each cause once.
std::vector<Sentence> causes_of(const Engine& engine, const std::vector<std::size_t>& part_of) {
    std::vector<Sentence> causes;
    for (Connections::EdgeIndex edge = 0; edge < engine.links().edge_count(); ++edge) {
        const Edge ends = engine.links().ends_of(edge);
        if (part_of[ends.low] == part_of[ends.high]) continue;
        Sentence cause = engine.obstacle_of(edge);
        if (std::ranges::find(causes, cause) == causes.end()) causes.push_back(std::move(cause));
    }
    return causes;
}

/// Joins the first few texts, and says how many more there are.
Sentence listed(std::span<const Sentence> texts, std::size_t most) {
    Sentence text;
    for (const Sentence& each : texts.first(std::min(most, texts.size())))
        text.add(sentence("{}{}", text.empty() ? "" : "; ", each));
    if (texts.size() > most) text.add(sentence("; and {} more", texts.size() - most));
    return text;
}

}  // namespace

std::optional<Separation> find_separation(const Engine& engine) {
    const auto all_parts = components(usable_links(engine));
    auto honest = honest_parts(engine, all_parts);
    if (honest.size() < 2) return std::nullopt;
    auto causes = engine.has_discovery()
                      ? partitions_between(honest)
                      : causes_of(engine, part_numbers(all_parts, engine.size()));
    return Separation{.parts = std::move(honest), .causes = std::move(causes)};
}

std::vector<LinkChoice> link_choices(ParticipantId who, const Graph& graph, const Engine& engine) {
    std::vector<LinkChoice> choices;
    if (engine.has_discovery()) return choices;
    for (const ParticipantId other : graph.neighbours(who)) {
        if (choices.size() == link_choices_max) break;
        const Edge pair = edge_of(who, other);
        const auto links = engine.links().links_between(pair);
        if (links.empty()) continue;
        LinkChoice& choice = choices.emplace_back(LinkChoice{.neighbour = other});
        if (engine.is_usable(links.front()) || engine.is_crossing(links.front())) continue;
        choice.obstacle = engine.obstacle_of(links.front());
        choice.can_be_mended = engine.is_running(who) && engine.is_running(other) &&
                               !engine.obstacles().is_partitioned(pair);
    }
    return choices;
}

PartCounts count_parts(const Engine& engine) {
    const auto count = [&](const Graph& links) {
        return static_cast<std::size_t>(std::ranges::count_if(
            components(links), [&](const auto& part) { return engine.is_running(part.front()); }));
    };
    return {.sides = count(discoverable_links(engine)), .parts = count(usable_links(engine))};
}

Sentence to_text(const Separation& separation) {
    std::vector<Sentence> parts;
    for (const auto& part : separation.parts) parts.push_back(named(part));
    const Sentence most = std::move(parts.back());
    parts.pop_back();
    return sentence("permanently cut off from {}: {}. Why: {}", most,
                    listed(parts, named_parts_max), listed(separation.causes, named_causes_max));
}

}  // namespace bezant::sim
