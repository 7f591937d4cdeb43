// SPDX-License-Identifier: Apache-2.0
#include "core/participant/signing/machines/link_graph.hpp"

#include <algorithm>
#include <bit>
#include <utility>

namespace bezant {

namespace {

constexpr std::size_t removals_max = 20'000;

constexpr std::uint64_t bit_at(std::size_t index) { return std::uint64_t{1} << index; }
constexpr std::uint64_t lowest_bit_of(std::uint64_t set) { return set & (~set + 1); }
constexpr std::size_t lowest_index_in(std::uint64_t set) {
    return static_cast<std::size_t>(std::countr_zero(set));
}

/// Tries each way to remove `count` of the `candidates` from `present`. Returns whether `holds` is
/// true for the remaining machines each time.
template <class Holds>
bool holds_without_any(int count, std::uint64_t candidates, std::uint64_t present,
                       const Holds& holds) {
    if (count == 0) return holds(present);
    for (; std::popcount(candidates) >= count; candidates &= candidates - 1) {
        const std::uint64_t removed = lowest_bit_of(candidates);
        if (!holds_without_any(count - 1, candidates & ~removed, present & ~removed, holds))
            return false;
    }
    return true;
}

}  // namespace

LinkGraph::LinkGraph(std::span<const MachineId> machines) {
    for (const MachineId id : machines) (void)index_of(id);
}

std::optional<std::size_t> LinkGraph::index_of(MachineId id) {
    const auto index = static_cast<std::size_t>(std::ranges::find(ids_, id) - ids_.begin());
    if (index == machines_max) return std::nullopt;
    if (index == ids_.size()) ids_.push_back(id);
    return index;
}

void LinkGraph::link(MachineId one, MachineId other, std::int64_t ahead) {
    const auto from = index_of(one);
    const auto to = index_of(other);
    if (!from || !to || from == to) return;
    neighbours_.at(*from) |= bit_at(*to);
    neighbours_.at(*to) |= bit_at(*from);
    ahead_.try_emplace({*from, *to}, ahead);
    ahead_.try_emplace({*to, *from}, -ahead);
}

std::map<MachineId, std::int64_t> LinkGraph::reached() const {
    std::map<MachineId, std::int64_t> clocks{{ids_.front(), 0}};
    std::vector<std::size_t> queue{0};
    for (std::size_t next = 0; next < queue.size(); ++next) {
        const std::size_t from = queue[next];
        for (Set left = neighbours_.at(from); left != 0; left &= left - 1) {
            const std::size_t to = lowest_index_in(left);
            if (clocks.try_emplace(ids_[to], clocks.at(ids_[from]) + ahead_.at({from, to})).second)
                queue.push_back(to);
        }
    }
    return clocks;
}

LinkGraph::Set LinkGraph::component_of(Set start, Set present) const {
    Set found = start;
    for (Set visited = 0; visited != found && found != present;) {
        const std::size_t next = lowest_index_in(found & ~visited);
        visited |= bit_at(next);
        found |= neighbours_.at(next) & present;
    }
    return found;
}

LinkGraph::Set LinkGraph::set_of(std::span<const MachineId> machines) const {
    Set found = 0;
    for (std::size_t i = 0; i < ids_.size(); ++i)
        if (std::ranges::count(machines, ids_[i]) > 0) found |= bit_at(i);
    return found;
}

/// Whether one of the `starts` is present, and connected with a quorum.
bool LinkGraph::reaches_quorum(Set starts, Set present, Set signers, std::size_t quorum) const {
    for (Set left = starts & present; left != 0;) {
        const Set component = component_of(lowest_bit_of(left), present);
        if (std::cmp_greater_equal(std::popcount(component & signers), quorum)) return true;
        left &= ~component;
    }
    return false;
}

/// Leaves out each relay whose neighbours are all linked with each other, because no path needs it.
/// The `needed` machines and the first one always stay.
LinkGraph::Set LinkGraph::without_needless_relays(Set needed) const {
    Set kept = ~Set{0} >> (machines_max - ids_.size());
    for (std::size_t relay = 1; relay < ids_.size(); ++relay) {
        const Set around = neighbours_.at(relay) & kept;
        bool is_needed = (needed & bit_at(relay)) != 0;
        for (Set left = around; left != 0 && !is_needed; left &= left - 1)
            is_needed = (around & ~neighbours_.at(lowest_index_in(left))) != lowest_bit_of(left);
        if (!is_needed) kept &= ~bit_at(relay);
    }
    return kept;
}

LinkGraph::Tolerance LinkGraph::tolerance(std::span<const MachineId> signers, std::size_t quorum,
                                          std::span<const MachineId> servers) const {
    const Set signing = set_of(signers);
    const Set serving = set_of(servers);
    const Set all = without_needless_relays(signing | serving);
    const auto works = [&](Set present) {
        return reaches_quorum((present & 1U) != 0 ? 1 : present, present, signing, quorum) &&
               (servers.empty() || reaches_quorum(serving, present, signing, quorum));
    };
    std::size_t removals = 0;
    const auto goes_on = [&](Set present) { return ++removals <= removals_max && works(present); };
    Tolerance found;
    while (holds_without_any(found.failures + 1, all, all, goes_on)) ++found.failures;
    for (std::size_t i = 0; i < ids_.size() && found.failures == 0; ++i)
        if (!works(all & ~bit_at(i))) found.indispensable.push_back(ids_[i]);
    return found;
}

}  // namespace bezant
