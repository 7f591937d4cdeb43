// SPDX-License-Identifier: Apache-2.0
// What a room tells the phones and the wall about the class.
#include <algorithm>

#include "class/room/bank.hpp"
#include "class/room/room.hpp"
#include "class/room/wiring.hpp"
#include "web/calculation.hpp"

namespace bezant::web {

namespace {

/// Shares are sent in parts of this.
constexpr std::uint64_t whole_share = 1'000;

std::uint64_t part_of(std::uint64_t whole, std::uint64_t weight, std::uint64_t all) {
    return all == 0 ? 0 : whole * weight / all;
}

/// Returns the two largest groups of those who are present, the one with the lowest seat first, as
/// the wall orders them. Returns none if all are connected.
std::vector<std::vector<Seat>> sides_of(const sim::Graph& links, std::set<Seat> present) {
    std::vector<std::vector<Seat>> groups;
    while (!present.empty()) {
        auto& group = groups.emplace_back(nearest_to(*present.begin(), links));
        group.insert(group.begin(), *present.begin());
        for (const Seat seat : group) present.erase(seat);
    }
    std::ranges::stable_sort(groups, std::greater{},
                             [](const auto& group) { return group.size(); });
    groups.resize(groups.size() < 2 ? 0 : 2);
    std::ranges::sort(groups, {}, [](const auto& group) { return group.front(); });
    return groups;
}

}  // namespace

Room::Weights Room::weights() const {
    Weights sums;
    for (Seat seat = 0; seat < presences_.size(); ++seat) {
        if (presences_[seat].connection) ++sums.present;
        if (presences_[seat].mines) sums.all += state_.students[seat].weight;
        if (presences_[seat].mines && is_member(seat)) sums.team += state_.students[seat].weight;
    }
    return sums;
}

json::value Room::team_in_json(const Weights& weights) const {
    if (!team_ || !chronicle_) return nullptr;
    const BlockTree& blocks = chronicle_->archive().blocks();
    const BlockIndex fork = blocks.fork_point(team_->tip, chronicle_->common_tip());
    return {{"leader", team_->members.front()},
            {"payment", team_->payment},
            {"size", team_->members.size()},
            {"members", json::array(team_->members.begin(), team_->members.end())},
            {"height", blocks.height_of(team_->tip).value},
            {"forkHeight", blocks.height_of(fork).value},
            {"share", part_of(whole_share, weights.team, weights.all)}};
}

/// A team that is gone and was not dissolved has ended with an earlier program.
json::value Room::ended_team_in_json() const {
    if (team_ || !state_.last_team) return nullptr;
    return {{"leader", state_.last_team->leader}, {"isByRestart", !state_.last_team->is_dissolved}};
}

/// Those who mine share the hash rate that gives the pace, as if the difficulty had followed them.
void Room::send_status() {
    const Weights sums = weights();
    const bool is_mined = chronicle_ && state_.has_mining();
    const std::uint64_t whole_rate =
        is_mined ? static_cast<std::uint64_t>(
                       hashes_per_block(chronicle_->archive().parameters().target_limit)) *
                       rate_seconds / state_.pace_seconds
                 : 0;
    json::object status{
        {"kind", "status"},        {"now", chronicle_ ? chronicle_->now().microseconds / 1'000 : 0},
        {"task", state_.task},     {"isPaused", state_.is_paused},
        {"present", sums.present}, {"team", team_in_json(sums)},
        {"stake", stake_},         {"endedTeam", ended_team_in_json()}};
    std::set<Seat> present;
    for (Seat seat = 0; seat < presences_.size(); ++seat)
        if (presences_[seat].connection) present.insert(seat);
    const auto sides =
        chronicle_ ? sides_of(network(false), present) : std::vector<std::vector<Seat>>{};
    for (const Seat seat : present) {
        const Presence& presence = presences_[seat];
        status["side"] = nullptr;
        for (std::size_t side = 0; side < sides.size(); ++side)
            if (std::ranges::count(sides[side], seat) > 0) status["side"] = side;
        const std::uint64_t weight = state_.students[seat].weight;
        const std::uint64_t all = presence.mines ? sums.all : sums.all + weight;
        status["rate"] = part_of(whole_rate, weight, all);
        status["share"] = part_of(whole_share, weight, all);
        status["heard"] =
            chronicle_ && presence.last_paid ? chronicle_->holders_of(*presence.last_paid) : 0;
        if (state_.task == bank_task) status["bank"] = statement_of(state_, seat);
        tell(seat, status);
    }
}

json::object Room::wall_in_json() const {
    json::array present;
    for (const Presence& presence : presences_)
        present.emplace_back(presence.connection.has_value());
    return {{"state", state_in_json(state_)},
            {"present", std::move(present)},
            {"visits", visits_},
            {"team", team_in_json(weights())},
            {"endedTeam", ended_team_in_json()}};
}

json::object Room::world_in_json() const {
    CHECK(chronicle_, "the class has started");
    const auto positions = class_positions(graph_, state_.owners);
    double all = 0;
    for (const Student& student : state_.students) all += student.is_removed ? 0 : student.weight;
    json::array participants;
    for (Seat seat = 0; seat < state_.students.size(); ++seat) {
        const Student& student = state_.students[seat];
        participants.push_back(
            {{"name", student.name},
             {"x", positions[seat].x},
             {"y", positions[seat].y},
             {"hashShare", student.is_removed || all == 0 ? 0 : student.weight / all},
             {"isAttacker", false}});
    }
    json::array links;
    for (const sim::Edge link : graph_.edges()) links.push_back(json::array{link.low, link.high});
    const double hashes = hashes_per_block(chronicle_->archive().parameters().target_limit);
    return {{"scenario", "class"},
            {"description", "Each student's phone is a participant."},
            {"seed", 0},
            {"edition", edition_},
            {"participants", std::move(participants)},
            {"links", std::move(links)},
            {"hashRate", hashes / state_.pace_seconds},
            {"hashesPerBlock", hashes},
            {"isSearched", true},
            {"signers", 0},
            {"attack", ""}};
}

}  // namespace bezant::web
