// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <deque>
#include <string_view>

#include "class/phone/phone.hpp"
#include "class/room/room.hpp"
#include "web/run_reply.hpp"

namespace bezant::web {

/// Holds a room and its simulated students, and answers the wall. Its owner has the sockets, the
/// clock and the files.
class ClassHost {
public:
    ClassHost(ClassState state, const Hash256& entropy) : room_(std::move(state), entropy) {}

    [[nodiscard]] Room& room() { return room_; }
    /// Lets time pass in the room and on the simulated phones. Returns what the owner has to do.
    [[nodiscard]] RoomOutput advance(Duration passed);
    /// Answers a request of the wall that changes nothing; page::Wall lists them.
    [[nodiscard]] Reply answer(std::string_view target) const;

private:
    /// The same phone as a student's. It mines steadily, and pays a classmate now and then.
    struct Simulated {
        Simulated(const ClassState& state, std::uint32_t number);

        Random random;
        Phone phone;
        std::optional<ConnectionId> connection;
        bool is_mining = false;
        Duration until_payment;
    };

    void let_act(Simulated& student, Duration passed);

    Room room_;
    std::deque<Simulated> simulated_;
};

}  // namespace bezant::web
