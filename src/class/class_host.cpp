// SPDX-License-Identifier: Apache-2.0
#include "class/class_host.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "class/room/class_report.hpp"
#include "sim/scenario/exercise/participant_lookup.hpp"
#include "study/report/run_ledger.hpp"
#include "web/api/target.hpp"
#include "web/recording.hpp"

namespace bezant::web {

namespace {

/// The mean time between the payments of one simulated student.
constexpr Duration simulated_payment_interval = seconds(60);

Hash256 simulated_seed(const ClassState& state, std::uint32_t number) {
    return tagged_hash("bezant/class/simulated",
                       as_bytes(fmt::format("{} {}", to_hex(state.secret.view()), number)));
}

}  // namespace

ClassHost::Simulated::Simulated(const ClassState& state, std::uint32_t number)
    : random(DigestHasher{}(sha256(simulated_seed(state, number).view()))),
      phone(SecretSeed{simulated_seed(state, number).bytes}, Random{random.next()}, {}),
      until_payment(random.exponential(simulated_payment_interval)) {
    phone.introduce(state.code, sim::labels_of(simulated_max, {}).at(number) + " (sim)", true);
}

void ClassHost::let_act(Simulated& student, Duration passed) {
    const ClassState& state = room_.state();
    student.phone.advance(passed);
    if (!state.has_started() || state.is_paused || state.task == end_task) return;
    if (!student.is_mining)
        student.is_mining = student.phone.act({.kind = "mine", .is_on = true}).has_value();
    student.until_payment = student.until_payment - passed;
    if (student.until_payment > Duration{}) return;
    const page::PhoneAction payment{
        .kind = state.task == bank_task ? "bank" : "pay",
        .to = static_cast<Seat>(student.random.below(state.students.size())),
        .amount = fmt::format("0.{}", student.random.between(10, 99)),
        .fee = "0.01"};
    const bool is_paid = student.phone.act(payment).has_value();
    student.until_payment =
        student.random.exponential(is_paid ? simulated_payment_interval : seconds(10));
}

RoomOutput ClassHost::advance(Duration passed) {
    room_.advance(passed);
    // The teacher may have emptied the list.
    if (simulated_.size() > room_.state().simulated) simulated_.clear();
    while (simulated_.size() < room_.state().simulated)
        simulated_.emplace_back(room_.state(), simulated_.size());
    for (Simulated& student : simulated_) {
        if (!student.connection && !student.phone.is_denied())
            student.connection = room_.open(true);
        if (!student.connection) continue;
        let_act(student, passed);
        for (const std::string& frame : student.phone.take_frames())
            room_.receive(*student.connection, frame);
    }
    RoomOutput output = room_.take_output();
    for (Simulated& student : simulated_) {
        if (!student.connection) continue;
        std::erase_if(output.frames, [&](const auto& frame) {
            if (frame.first == student.connection) student.phone.receive(frame.second);
            return frame.first == student.connection;
        });
        // The journal has the blocks, and the room gives them back.
        student.phone.take_kept();
        if (std::erase(output.closed, *student.connection) == 0) continue;
        student.phone.lose_connection();
        student.connection.reset();
    }
    return output;
}

Reply ClassHost::answer(std::string_view target) const {
    const std::string_view path = path_of(target);
    const Chronicle* chronicle = room_.chronicle();
    if (chronicle == nullptr)
        return failure_reply(409, input_error("the class has not started", "start it"));
    if (path == "/api/run") {
        const Recording& recording = chronicle->recording();
        if (number_of(target, "run") == room_.edition())
            return {.body = recording.part(seen_in(target))};
        const page::World world = room_.world();
        return {.body = recording.part(seen_in(target), &world)};
    }
    if (path == "/api/report")
        return {.form = Reply::Form::report, .body = class_report(room_.state(), *chronicle)};
    if (path == "/api/results")
        return {.form = Reply::Form::csv, .body = class_results(room_.state(), *chronicle)};
    if (path != "/api/ledger")
        return failure_reply(404, input_error("there is nothing at this path", "open /"));
    const Bytes bytes = report::ledger_file_of(chronicle->archive(), chronicle->common_tip());
    return {.form = Reply::Form::ledger, .body = {bytes.begin(), bytes.end()}};
}

}  // namespace bezant::web
