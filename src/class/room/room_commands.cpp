// SPDX-License-Identifier: Apache-2.0
// What the teacher can do in a room.
#include <fmt/format.h>

#include <algorithm>

#include "class/room/bank.hpp"
#include "class/room/room.hpp"

namespace bezant::web {

namespace {

Result<void> set_number(std::uint32_t& setting, std::optional<std::uint32_t> number,
                        std::uint32_t low, std::uint32_t high) {
    if (!number || *number < low || *number > high) {
        return unexpected(
            input_error(phrase("This number cannot be used"),
                        phrase("Choose a whole one from {low} to {high}",
                               {{"low", std::to_string(low)}, {"high", std::to_string(high)}})));
    }
    setting = *number;
    return {};
}

/// The students that a walk from `seat` reaches without passing `avoided`.
void reach(const sim::Graph& tree, Seat seat, Seat avoided, std::vector<Seat>& reached) {
    std::vector<std::pair<Seat, Seat>> open{{seat, avoided}};
    while (!open.empty()) {
        const auto [at, from] = open.back();
        open.pop_back();
        reached.push_back(at);
        for (const Seat neighbour : tree.neighbours(at))
            if (neighbour != from) open.emplace_back(neighbour, at);
    }
}

}  // namespace

Result<void> Room::command(const json::value& sent, Time time_of_day) {
    const std::uint32_t task_before = state_.task;
    const auto done = carry_out(lenient_message<page::Command>(sent), time_of_day);
    if (!done) return done;
    // The team races one class, so a cut that was left from the task before is healed.
    const bool is_cut =
        !state_.cuts.empty() || std::ranges::any_of(state_.students, &Student::is_beyond_split);
    if (is_cut && state_.task == team_task && task_before != team_task) heal();
    if (state_.task != team_task && team_) leave_team(team_->members.front());
    note_change();
    is_wiring_due_ = true;
    for (Presence& presence : presences_) presence.is_changed = presence.connection.has_value();
    return {};
}

Result<void> Room::carry_out(const page::Command& command, Time time_of_day) {
    if (command.student) return change_student(command);
    if (command.kind == "start") return start(time_of_day);
    if (command.kind == "pace")
        return set_number(state_.pace_seconds, command.seconds, pace_seconds_min, pace_seconds_max);
    if (command.kind == "door") {
        state_.is_door_open = command.is_open.or_empty();
        return {};
    }
    if (command.kind == "simulate") {
        if (state_.simulated == simulated_max)
            return unexpected(input_error(plural_phrase(
                "A class can have at most {count} simulated student",
                "A class can have at most {count} simulated students", simulated_max)));
        ++state_.simulated;
        return {};
    }
    if (state_.has_started()) return change_class(command);
    if (command.kind != "empty")
        return unexpected(input_error(phrase("The class has not started"), phrase("Start it")));
    while (!connections_.empty())
        deny(connections_.begin()->first,
             input_error(phrase("The teacher has emptied the list"), phrase("Join again")));
    state_.students.clear();
    state_.banned.clear();
    state_.simulated = 0;
    presences_.clear();
    return {};
}

/// The low seats are the inner ones of the network, which have several neighbours.
void Room::seat_people_first() {
    std::vector<Student> students;
    std::vector<Presence> presences;
    for (const bool is_simulated : {false, true}) {
        for (Seat seat = 0; seat < presences_.size(); ++seat) {
            if (state_.students[seat].is_simulated != is_simulated) continue;
            students.push_back(state_.students[seat]);
            presences.push_back(presences_[seat]);
        }
    }
    const bool is_same = std::ranges::is_sorted(state_.students, {}, &Student::is_simulated);
    state_.students = std::move(students);
    presences_ = std::move(presences);
    if (!is_same) reseat();
}

Result<void> Room::start(Time time_of_day) {
    if (state_.has_started()) return {};
    if (state_.students.size() < 2)
        return unexpected(input_error(phrase("A class needs two students"),
                                      phrase("Wait for them, or add simulated ones")));
    seat_people_first();
    state_.owners = static_cast<Seat>(state_.students.size());
    state_.start_time = static_cast<std::uint32_t>(unix_seconds(time_of_day));
    begin_chronicle();
    for (Seat seat = 0; seat < state_.owners; ++seat) tell_of_start(seat);
    return {};
}

Result<void> Room::change_class(const page::Command& command) {
    if (command.kind == "task") return set_number(state_.task, command.task, 1, end_task);
    if (command.kind == "undo") return undo_at_bank(state_);
    if (command.kind != "pause") return change_links(command);
    state_.is_paused = command.is_on.or_empty();
    return {};
}

Result<void> Room::change_links(const page::Command& command) {
    CHECK(chronicle_, "the class has started");
    if (command.kind == "split") {
        split();
        chronicle_->record(Chronicle::Action::split);
        return {};
    }
    if (command.kind == "heal") {
        heal();
        return {};
    }
    const sim::Edge link =
        sim::edge_of(command.one.value_or(UINT32_MAX), command.other.value_or(UINT32_MAX));
    if (command.kind != "cut" || link.high >= state_.students.size() || link.low == link.high)
        return unexpected(
            input_error(phrase("The class has no such command"), phrase("Reload the page")));
    const bool is_cut = command.is_on.or_empty();
    state_.cuts.erase(link);
    if (is_cut) state_.cuts.insert(link);
    if (!is_cut &&
        state_.students[link.low].is_beyond_split != state_.students[link.high].is_beyond_split)
        for (Student& student : state_.students) student.is_beyond_split = false;
    chronicle_->record(is_cut ? Chronicle::Action::cut_link : Chronicle::Action::heal_link,
                       {link.low, link.high});
    return {};
}

void Room::heal() {
    for (Student& student : state_.students) student.is_beyond_split = false;
    state_.cuts.clear();
    if (chronicle_) chronicle_->record(Chronicle::Action::heal);
}

/// Cuts the link that divides those who are there most evenly. The network is a tree.
void Room::split() {
    const auto present = static_cast<std::int64_t>(weights().present);
    std::vector<Seat> best;
    std::int64_t least_difference = INT64_MAX;
    for (const sim::Edge link : graph_.edges()) {
        std::vector<Seat> beyond;
        reach(graph_, link.high, link.low, beyond);
        const std::int64_t there = std::ranges::count_if(
            beyond, [&](Seat seat) { return presences_[seat].connection.has_value(); });
        if (std::abs(present - 2 * there) >= least_difference) continue;
        least_difference = std::abs(present - 2 * there);
        best = std::move(beyond);
    }
    for (Student& student : state_.students) student.is_beyond_split = false;
    for (const Seat seat : best) state_.students[seat].is_beyond_split = true;
}

/// A command names a student by its key, because seats move up before the start.
Result<void> Room::change_student(const page::Command& command) {
    const auto seat =
        state_.seat_of(fixed_from_hex<PublicKey>(*command.student).value_or(PublicKey{}));
    if (!seat) return unexpected(input_error(phrase("This student is not in the class")));
    Student& student = state_.students[*seat];
    if (command.kind == "weight") {
        ++edition_;
        return set_number(student.weight, command.weight, 0, weight_max);
    }
    if (command.kind == "rename") {
        auto name = checked_name(command.name.or_empty(), state_, seat);
        if (!name) return unexpected(name.error());
        student.name = *std::move(name);
        announce(*seat);
    } else if (command.kind == "remove") {
        remove(*seat);
    } else if (command.kind == "freeze") {
        student.is_frozen = command.is_on.or_empty();
    } else if (command.kind == "balance" && command.amount &&
               *command.amount <= bank_balance_max.value) {
        student.at_bank = Amount{*command.amount};
    } else {
        return unexpected(input_error(phrase("This is no balance"),
                                      phrase("Type an amount from 0 to 1000000, such as 2.50")));
    }
    return {};
}

/// After the start a student keeps its seat, since the ledger knows its key.
void Room::remove(Seat seat) {
    if (const auto id = presences_[seat].connection)
        deny(*id, input_error(phrase("The teacher has removed you from the class")));
    Student& student = state_.students[seat];
    if (state_.has_started()) {
        leave_team(seat);
        student.is_removed = true;
        student.name = fmt::format("removed {}", seat + 1);
        return announce(seat);
    }
    state_.banned.insert(student.key);
    state_.students.erase(state_.students.begin() + static_cast<std::ptrdiff_t>(seat));
    presences_.erase(presences_.begin() + static_cast<std::ptrdiff_t>(seat));
    reseat();
}

void Room::reseat() {
    for (Seat each = 0; each < presences_.size(); ++each) {
        if (const auto id = presences_[each].connection) connections_.at(*id).seat = each;
        greet(each);
    }
}

}  // namespace bezant::web
