// SPDX-License-Identifier: Apache-2.0
// Connections and seats of a room.
#include "class/room/room.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "class/room/wiring.hpp"

namespace bezant::web {

namespace {

/// A phone answers each status. One that is silent for this long has locked its screen, or has
/// gone.
constexpr Duration phone_silence_max = seconds(8);
constexpr Duration status_interval = seconds(1);
/// How long a block or payment takes over one cable. A large class has many more hops.
constexpr Duration watchable_hop = milliseconds(400);
constexpr Duration quick_hop = milliseconds(100);
constexpr std::size_t watchable_students_max = 40;

/// People type the code in either case, and with a space in the middle.
bool is_code(std::string typed, std::string_view code) {
    std::erase_if(typed, [](char letter) { return letter == ' ' || letter == '-'; });
    for (char& letter : typed)
        if (letter >= 'a' && letter <= 'z') letter = static_cast<char>(letter - 'a' + 'A');
    return typed == code;
}

json::value student_item(const ClassState& state, Seat seat) {
    const Student& student = state.students[seat];
    return {{"kind", "student"},
            {"seat", seat},
            {"name", student.name},
            {"key", to_hex(student.key.view())},
            {"isRemoved", student.is_removed}};
}

}  // namespace

Room::Room(ClassState state, const Hash256& entropy)
    : state_(std::move(state)),
      entropy_(entropy),
      edition_(1 +
               DigestHasher{}(tagged_hash("bezant/class/edition", entropy.view())) % UINT32_MAX),
      presences_(state_.students.size()) {
    if (state_.has_started()) begin_chronicle();
}

void Room::begin_chronicle() {
    graph_ = class_graph(state_.owners, static_cast<Seat>(state_.students.size()));
    cables_.emplace(chronicle_.emplace(state_),
                    [this](Seat seat, const json::value& item) { tell(seat, item); });
}

ConnectionId Room::open(bool is_simulated) {
    const ConnectionId id = next_connection_++;
    const Hash256 drawn = tagged_hash("bezant/class/challenge",
                                      as_bytes(fmt::format("{} {}", to_hex(entropy_.view()), id)));
    Connection& connection = connections_[id] = {
        .challenge = to_hex(drawn.view()), .is_simulated = is_simulated, .heard_at = clock_};
    connection.outbox.add(
        {{"kind", "challenge"}, {"class", state_.id}, {"challenge", connection.challenge}});
    if (!is_simulated) ++visits_;
    return id;
}

bool Room::is_seated(ConnectionId connection) const {
    const auto found = connections_.find(connection);
    return found != connections_.end() && found->second.seat;
}

void Room::receive(ConnectionId connection, std::string_view frame) {
    const json::value items = json_or_null(frame);
    if (items_of(items).empty()) return close(connection);
    for (const json::value& item : items_of(items)) {
        const auto found = connections_.find(connection);
        if (found == connections_.end()) return;
        found->second.heard_at = clock_;
        const auto seat = found->second.seat;
        if (seat) {
            take(*seat, item);
        } else {
            join(connection, item);
        }
    }
}

Result<Seat> Room::admit(const Connection& connection, const json::value& item) {
    const auto key = fixed_in<PublicKey>(member_of(item, "key"));
    const auto known = state_.seat_of(key);
    if (!is_code(text_in(item, "code"), state_.code))
        return unexpected(input_error(phrase("This is not the code of the class"),
                                      phrase("Read it on the wall")));
    if (!verify(key, joining_message(connection.challenge).view(),
                fixed_in<Signature>(member_of(item, "signature"))))
        return unexpected(
            input_error(phrase("Your device has not shown its key"), phrase("Reload the page")));
    const bool is_removed =
        known ? state_.students[*known].is_removed : state_.banned.contains(key);
    // A phone that comes back by itself has not told its student yet.
    if (is_removed && (connection.is_simulated || !is_true_in(item, "isTyped")))
        return unexpected(input_error(phrase("The teacher has removed you from the class")));
    if (known && !is_removed) return *known;
    if (!state_.is_door_open && !connection.is_simulated)
        return unexpected(input_error(phrase("The class takes nobody new"),
                                      phrase("Ask the teacher to let you in")));
    if (!known && state_.students.size() >= seats_max)
        return unexpected(
            input_error(plural_phrase("The class is full: it has {count} seat",
                                      "The class is full: it has {count} seats", seats_max)));
    auto name = checked_name(text_in(item, "name"), state_, known);
    if (!name) return unexpected(name.error());
    if (state_.has_started() && !connection.is_simulated && !latecomers_.spend(clock_))
        return unexpected(
            input_error(phrase("Many are joining just now"), phrase("Try again in a few seconds")));
    state_.banned.erase(key);
    if (!known)
        return add_student(
            {.name = *std::move(name), .key = key, .is_simulated = connection.is_simulated});
    state_.students[*known].name = *std::move(name);
    state_.students[*known].is_removed = false;
    announce(*known);
    return *known;
}

Seat Room::add_student(Student student) {
    const auto seat = static_cast<Seat>(state_.students.size());
    state_.students.push_back(std::move(student));
    presences_.emplace_back();
    if (state_.has_started()) {
        graph_ = class_graph(state_.owners, seat + 1);
        state_.students[seat].is_beyond_split =
            state_.students[graph_.neighbours(seat).front()].is_beyond_split;
    }
    announce(seat);
    return seat;
}

void Room::join(ConnectionId id, const json::value& item) {
    const auto seat = admit(connections_.at(id), item);
    if (!seat) return deny(id, seat.error());
    // The phone tries again by itself.
    if (!presences_[*seat].joins.spend(clock_)) return close(id);
    if (const auto earlier = presences_[*seat].connection)
        deny(*earlier, input_error(phrase("You have opened the class in another tab"),
                                   phrase("Use that one")));
    connections_.at(id).seat = *seat;
    presences_[*seat].connection = id;
    greet(*seat);
    is_wiring_due_ = true;
}

void Room::greet(Seat seat) {
    tell(seat, {{"kind", "seat"}, {"seat", seat}});
    for (Seat each = 0; each < state_.students.size(); ++each)
        tell(seat, student_item(state_, each));
    if (state_.has_started()) tell_of_start(seat);
    if (!is_member(seat)) tell(seat, {{"kind", "dismissed"}});
    is_status_due_ = true;
}

void Room::tell_of_start(Seat seat) {
    CHECK(chronicle_, "the class has started");
    tell(seat, {{"kind", "ledger"},
                {"time", state_.start_time},
                {"owners", state_.owners},
                {"now", chronicle_->now().microseconds / 1'000}});
}

void Room::announce(Seat seat) {
    const json::value item = student_item(state_, seat);
    for (Seat each = 0; each < presences_.size(); ++each) tell(each, item);
    ++edition_;
    note_change();
}

void Room::tell(Seat seat, const json::value& item) {
    if (const auto id = presences_[seat].connection) connections_.at(*id).outbox.add(item);
}

void Room::deny(ConnectionId id, const Error& why) {
    Outbox& outbox = connections_.at(id).outbox;
    outbox.add(failure_item("denied", why));
    for (std::string& frame : outbox.take()) output_.frames.emplace_back(id, std::move(frame));
    close(id);
}

void Room::close(ConnectionId connection) {
    const auto closed = connections_.extract(connection);
    if (!closed) return;
    output_.closed.push_back(connection);
    const auto seat = closed.mapped().seat;
    if (!seat) return;
    Presence& presence = presences_[*seat];
    presence.connection.reset();
    if (chronicle_) show_changes(*seat, false);
    presence = {.connection = {},
                .joins = presence.joins,
                .budget = presence.budget,
                .changes = presence.changes,
                .supplies = presence.supplies};
    if (cables_) cables_->unplug(*seat);
    is_wiring_due_ = true;
}

std::set<sim::Edge> Room::links(bool with_absent) const {
    std::vector<std::optional<bool>> sides(presences_.size());
    for (Seat seat = 0; seat < presences_.size(); ++seat)
        if (with_absent || presences_[seat].connection)
            sides[seat] = state_.students[seat].is_beyond_split;
    return live_links(without_cuts(graph_, state_.cuts), sides);
}

sim::Graph Room::network(bool with_absent) const {
    const std::set<sim::Edge> live = links(with_absent);
    return {graph_.node_count(), std::vector(live.begin(), live.end())};
}

void Room::rewire() {
    if (!chronicle_ || !cables_) return;
    for (Seat seat = 0; seat < presences_.size(); ++seat)
        chronicle_->note_presence(seat, presences_[seat].connection.has_value());
    cables_->want(links(false),
                  presences_.size() > watchable_students_max ? quick_hop : watchable_hop);
    find_inherited_tips();
}

void Room::advance(Duration passed) {
    if (clock_ == Duration{} && chronicle_) chronicle_->note_all_away();
    passed = std::clamp(passed, microseconds(1), seconds(1));
    clock_ = clock_ + passed;
    const bool is_second_over = clock_ >= status_at_ + status_interval;
    if (is_second_over) {
        std::vector<ConnectionId> silent;
        for (const auto& [id, connection] : connections_)
            if (clock_ > connection.heard_at + phone_silence_max) silent.push_back(id);
        for (const ConnectionId id : silent) close(id);
        status_at_ = clock_;
    }
    if (chronicle_ && cables_) {
        if (std::exchange(is_wiring_due_, false)) rewire();
        cables_->advance();
        for (Seat seat = 0; seat < presences_.size(); ++seat) {
            show_changes(seat, is_second_over);
            supply(seat);
        }
        if (!state_.is_paused) chronicle_->advance(passed);
    }
    if (!is_second_over && (!is_status_due_ || !early_statuses_.spend(clock_))) return;
    is_status_due_ = false;
    send_status();
}

RoomOutput Room::take_output() {
    if (std::exchange(is_changed_, false)) output_.state_file = state_file_of(state_);
    if (chronicle_) output_.journal = chronicle_->take_journal();
    for (auto& [id, connection] : connections_)
        for (std::string& frame : connection.outbox.take())
            output_.frames.emplace_back(id, std::move(frame));
    return std::exchange(output_, {});
}

}  // namespace bezant::web
