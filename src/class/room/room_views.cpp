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

std::optional<page::Team> Room::shown_team(const Weights& weights) const {
    if (!team_ || !chronicle_) return std::nullopt;
    const BlockTree& blocks = chronicle_->archive().blocks();
    const BlockIndex fork = blocks.fork_point(team_->tip, chronicle_->common_tip());
    return page::Team{.leader = team_->members.front(),
                      .size = team_->members.size(),
                      .share = part_of(whole_share, weights.team, weights.all),
                      .height = blocks.height_of(team_->tip),
                      .fork_height = blocks.height_of(fork),
                      .members = team_->members,
                      .payment = team_->payment};
}

/// A team that is gone and was not dissolved has ended with an earlier program.
std::optional<page::EndedTeam> Room::ended_team() const {
    if (team_ || !state_.last_team) return std::nullopt;
    return page::EndedTeam{state_.last_team->leader, !state_.last_team->is_dissolved};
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
    page::Status status{.now = chronicle_ ? chronicle_->now().microseconds / 1'000 : 0,
                        .task = state_.task,
                        .is_paused = state_.is_paused,
                        .present = sums.present,
                        .team = shown_team(sums),
                        .ended_team = ended_team(),
                        .stake = stake_};
    std::set<Seat> present;
    for (Seat seat = 0; seat < presences_.size(); ++seat)
        if (presences_[seat].connection) present.insert(seat);
    const auto sides =
        chronicle_ ? sides_of(network(false), present) : std::vector<std::vector<Seat>>{};
    for (const Seat seat : present) {
        const Presence& presence = presences_[seat];
        status.side.reset();
        for (std::size_t side = 0; side < sides.size(); ++side)
            if (std::ranges::count(sides[side], seat) > 0) status.side = side;
        const std::uint64_t weight = state_.students[seat].weight;
        const std::uint64_t all = presence.mines ? sums.all : sums.all + weight;
        status.rate = part_of(whole_rate, weight, all);
        status.share = part_of(whole_share, weight, all);
        status.heard =
            chronicle_ && presence.last_paid ? chronicle_->holders_of(*presence.last_paid) : 0;
        if (state_.task == bank_task) status.bank = statement_of(state_, seat);
        tell(seat, page_json(status));
    }
}

page::Wall Room::wall() const {
    page::Wall wall{.state = state_,
                    .visits = visits_,
                    .team = shown_team(weights()),
                    .ended_team = ended_team()};
    for (const Presence& each : presences_) wall.present.push_back(each.connection.has_value());
    return wall;
}

page::World Room::world() const {
    CHECK(chronicle_, "the class has started");
    const auto positions = class_positions(graph_, state_.owners);
    double all = 0;
    for (const Student& student : state_.students) all += student.is_removed ? 0 : student.weight;
    const double hashes = hashes_per_block(chronicle_->archive().parameters().target_limit);
    page::World world{.scenario = "class",
                      .description = "Each student's phone is a participant.",
                      .edition = edition_,
                      .hash_rate = hashes / state_.pace_seconds,
                      .hashes_per_block = hashes,
                      .is_searched = true};
    for (Seat seat = 0; seat < state_.students.size(); ++seat) {
        const Student& student = state_.students[seat];
        const double share = student.is_removed || all == 0 ? 0 : student.weight / all;
        world.participants.push_back({student.name, positions[seat].x, positions[seat].y, share});
    }
    for (const sim::Edge link : graph_.edges()) world.links.emplace_back(link.low, link.high);
    return world;
}

}  // namespace bezant::web
