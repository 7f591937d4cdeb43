// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "class/messages.hpp"
#include "class/room/cables.hpp"
#include "class/room/chronicle.hpp"

namespace bezant::web {

/// Identifies a WebSocket, or the connection of a simulated student. None is used twice.
using ConnectionId = std::uint64_t;

/// What the owner of a room has to do, in this order.
struct RoomOutput {
    std::optional<std::string> state_file;  ///< to replace `class.json` with
    std::string journal;                    ///< to append
    std::vector<std::pair<ConnectionId, std::string>> frames;
    std::vector<ConnectionId> closed;  ///< after their frames
};

/// The teacher's side of a class: it seats students, lays cables between them, and does what the
/// teacher says. It is a deterministic state machine, and has no student's key.
class Room {
public:
    /// `entropy` must be new at each start of the program.
    Room(ClassState state, const Hash256& entropy);
    Room(const Room&) = delete;
    Room& operator=(const Room&) = delete;
    ~Room() = default;

    /// Repeats a line of an earlier program's journal, before all else. False if it is none.
    [[nodiscard]] bool replay(std::string_view line) {
        return chronicle_ && chronicle_->replay(line);
    }

    [[nodiscard]] ConnectionId open(bool is_simulated = false);
    void receive(ConnectionId connection, std::string_view frame);
    void close(ConnectionId connection);
    /// Advances the room by this time. No more than a second counts.
    void advance(Duration passed);
    /// Carries out a page::Command. The start needs the time of day.
    [[nodiscard]] Result<void> command(const json::value& sent, Time time_of_day);
    [[nodiscard]] RoomOutput take_output();

    [[nodiscard]] const ClassState& state() const { return state_; }
    [[nodiscard]] bool is_seated(ConnectionId connection) const;
    /// Null until the class has started.
    [[nodiscard]] const Chronicle* chronicle() const { return chronicle_ ? &*chronicle_ : nullptr; }
    /// Counts the changes of `world`, and differs between programs.
    [[nodiscard]] std::uint64_t edition() const { return edition_; }
    [[nodiscard]] page::World world() const;
    /// The result lacks the addresses.
    [[nodiscard]] page::Wall wall() const;

private:
    struct Connection {
        std::string challenge;
        bool is_simulated = false;
        Duration heard_at;
        std::optional<Seat> seat{};
        Outbox outbox{};
    };
    struct ClaimedTip {
        BlockHash block;
        std::set<TransactionIndex> pool{};
    };
    /// What the room knows of a student's phone, and forgets when the program ends.
    struct Presence {
        std::optional<ConnectionId> connection;
        Budget joins{20, seconds(2)};
        /// For each new block, payment and step of a team.
        Budget budget{40, seconds(1)};
        /// For changes of its tip and its mining that the wall shows. Others wait.
        Budget changes{100, milliseconds(500)};
        /// For the bytes of blocks that the room gives it.
        Budget supplies{500'000, microseconds(20)};
        bool mines = false;
        bool is_changed = false;
        std::optional<ClaimedTip> tip{};
        std::optional<TransactionIndex> last_paid{};
        BlockIndex last_block = genesis_index;  ///< that it has reported
        std::optional<BlockIndex> own_tip{};    ///< the last one that it has reported
        BlockIndex inherited = genesis_index;   ///< the best tip of those who are away
        BlockIndex given = genesis_index;       ///< the last public block that the room has sent
        /// The same of the team's chain. Nothing until the phone has the team's plan.
        std::optional<BlockIndex> given_secret{};
        /// The cheats that it may still answer: the cheater, and its number for the cheat.
        std::set<std::pair<Seat, std::uint32_t>> handed{};
    };
    /// Students who mine a secret chain. The room keeps it, so it outlasts each of their phones.
    struct Team {
        std::vector<Seat> members;  ///< its leader first
        BlockIndex tip = genesis_index;
        TransactionIndex rival = no_transaction;  ///< takes the payment back
        json::object plan;                        ///< the item that tells a member what to mine
        std::int64_t plan_bytes = 0;
        std::uint32_t payment = 0;  ///< the one to take back, as the wall numbers it
    };
    /// The weights of those who mine.
    struct Weights {
        std::uint64_t all = 0;
        std::uint64_t team = 0;
        std::size_t present = 0;
    };

    // room.cpp
    [[nodiscard]] Result<Seat> admit(const Connection& connection, const json::value& item);
    [[nodiscard]] Seat add_student(Student student);
    void join(ConnectionId id, const json::value& item);
    void greet(Seat seat);
    void deny(ConnectionId id, const Error& why);
    void tell(Seat seat, const json::value& item);
    void tell_of_start(Seat seat);
    void announce(Seat seat);
    void begin_chronicle();
    /// The links among the students who are there, or among all as if they were.
    [[nodiscard]] std::set<sim::Edge> links(bool with_absent) const;
    [[nodiscard]] sim::Graph network(bool with_absent) const;
    void rewire();
    void note_change() { is_changed_ = is_status_due_ = true; }
    // room_reports.cpp
    void take(Seat seat, const json::value& item);
    void take_block(Seat seat, const json::value& item);
    void take_payment(Seat seat, const json::value& item);
    /// Reads payments in hexadecimal, and charges the new ones. None unless all can be shown.
    [[nodiscard]] std::vector<TransactionIndex> learn_payments(Seat seat,
                                                               std::span<const json::value> list);
    [[nodiscard]] std::optional<BlockIndex> learn_block(Seat seat, const json::value& hex);
    void take_tip(Seat seat, const json::value& item);
    void take_refusal(Seat seat, const json::value& item);
    void take_bank_payment(Seat seat, const json::value& item);
    void show_changes(Seat seat, bool may_ask);
    // room_cheats.cpp
    void take_cheat(Seat seat, const json::value& item);
    void hand_payments(Seat seat, const json::value& item, const json::object& envelope);
    [[nodiscard]] std::vector<Seat> judges_of(Seat seat, std::uint32_t tries) const;
    void pass_verdict(Seat judge, const json::value& item);
    // room_team.cpp
    [[nodiscard]] bool is_member(Seat seat) const;
    void take_team_step(Seat seat, const json::value& item);
    void found_team(Seat leader, const json::value& item);
    void take_secret_block(Seat seat, std::optional<BlockIndex> block);
    void publish();
    void leave_team(Seat seat);
    // room_supply.cpp
    void find_inherited_tips();
    void supply(Seat seat);
    void supply_member(Seat seat);
    [[nodiscard]] BlockIndex give(Seat seat, BlockIndex from, BlockIndex to, bool is_secret);
    // room_commands.cpp
    [[nodiscard]] Result<void> carry_out(const page::Command& command, Time time_of_day);
    [[nodiscard]] Result<void> change_student(const page::Command& command);
    [[nodiscard]] Result<void> change_class(const page::Command& command);
    [[nodiscard]] Result<void> change_links(const page::Command& command);
    [[nodiscard]] Result<void> start(Time time_of_day);
    void remove(Seat seat);
    /// Tells each phone its seat, after seats have moved before the start.
    void reseat();
    void seat_people_first();
    void split();
    void heal();
    // room_views.cpp
    [[nodiscard]] Weights weights() const;
    [[nodiscard]] std::optional<page::Team> shown_team(const Weights& weights) const;
    [[nodiscard]] std::optional<page::EndedTeam> ended_team() const;
    void send_status();

    ClassState state_;
    Hash256 entropy_;
    Duration clock_;  ///< since the program started; it runs in a pause too
    Duration status_at_;
    std::uint64_t edition_;
    bool is_changed_ = true;  ///< the state differs from its file
    bool is_status_due_ = false;
    Budget early_statuses_{10, milliseconds(200)};  ///< each goes to all phones
    bool is_wiring_due_ = true;
    std::map<ConnectionId, Connection> connections_;
    ConnectionId next_connection_ = 1;
    std::uint64_t visits_ = 0;
    /// New students after the start: each one makes the wall draw the network again.
    Budget latecomers_{20, seconds(3)};
    std::vector<Presence> presences_;  ///< by seat
    std::optional<Team> team_;
    std::string stake_;  ///< the id of the payment that the last team set out to take back
    sim::Graph graph_;
    std::optional<Chronicle> chronicle_;
    std::optional<Cables> cables_;
    RoomOutput output_;
};

}  // namespace bezant::web
