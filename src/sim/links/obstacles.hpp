// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <array>
#include <cstddef>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "core/participant/effects.hpp"
#include "sim/links/open_connections.hpp"
#include "sim/observer.hpp"
#include "sim/results/sentence.hpp"
#include "sim/topology/graph.hpp"

namespace bezant::sim {

/// What keeps running participants from having a connection: partitions, cuts, and ends that refuse
/// each other.
class Obstacles {
public:
    using EdgeIndex = OpenConnections::EdgeIndex;

    explicit Obstacles(std::size_t links) : links_(links) {}

    /// Adds a partition. `side` says for each participant on which side it is.
    void partition(const std::vector<bool>& side) { partitions_.push_back(side); }
    /// Removes one partition that has these sides, which must exist; or all if `side` is empty.
    void heal(const std::vector<bool>& side = {});
    /// Whether there is a partition with these sides, or any if `side` is empty.
    [[nodiscard]] bool has_partition(const std::vector<bool>& side = {}) const;
    [[nodiscard]] bool is_partitioned(Edge pair) const;

    /// Lets a participant cross partitions, except to another one that may.
    void let_cross(std::uint32_t who) { crossers_.insert(who); }
    /// Whether a partition lies between this pair, but no cut, and one of them may cross it.
    [[nodiscard]] bool may_cross(Edge pair) const {
        return crossers_.contains(pair.low) != crossers_.contains(pair.high) &&
               is_partitioned(pair) && !cuts_.contains(pair);
    }

    /// Cuts all links of a pair, those included that are made later.
    void cut(Edge pair) { cuts_.insert(pair); }
    void restore(Edge pair) { cuts_.erase(pair); }
    void restore_all() { cuts_.clear(); }
    [[nodiscard]] const std::set<Edge>& cuts() const { return cuts_; }
    [[nodiscard]] bool is_cut(Edge pair) const { return cuts_.contains(pair); }

    /// Whether there is any cut or partition.
    [[nodiscard]] bool separate_any() const { return has_partition() || !cuts_.empty(); }
    /// Whether a cut or a partition separates this pair.
    [[nodiscard]] bool separate(Edge pair) const {
        return cuts_.contains(pair) || is_partitioned(pair);
    }

    /// Begins the state of a new link, which may have the number of one that was removed.
    void add_link(EdgeIndex link);

    /// The link rests until it is tried again.
    void rest(EdgeIndex link) { links_[link].is_resting = true; }
    void end_rest(EdgeIndex link) { links_[link].is_resting = false; }
    [[nodiscard]] bool is_resting(EdgeIndex link) const { return links_[link].is_resting; }

    /// One end (0: the lower, 1: the higher) refuses the other for good.
    void refuse(EdgeIndex link, std::size_t end, Misconduct why) {
        links_[link].refusals[end] = why;
    }
    void forget_refusal(EdgeIndex link, std::size_t end) { links_[link].refusals[end].reset(); }
    void forget_refusals(EdgeIndex link) { links_[link].refusals = {}; }
    [[nodiscard]] bool is_refused(EdgeIndex link) const {
        return links_[link].refusals[0] || links_[link].refusals[1];
    }

    /// Says in plain words what keeps this link, which has these ends, from being used for good.
    [[nodiscard]] Sentence describe(EdgeIndex link, Edge ends) const;

private:
    struct LinkState {
        bool is_resting = false;
        std::array<std::optional<Misconduct>, 2> refusals{};  ///< by the lower end, by the higher
    };

    std::vector<LinkState> links_;
    std::set<Edge> cuts_;
    std::set<std::uint32_t> crossers_;
    std::vector<std::vector<bool>> partitions_;  ///< the side of each participant, by partition
};

}  // namespace bezant::sim
