// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <memory>
#include <optional>

#include "lab/judge/examiner.hpp"
#include "lab/simulated/interpreter.hpp"
#include "lab/trial.hpp"
#include "sim/attack.hpp"

namespace bezant::lab {

/// What the seats of one run share.
struct Sitting {
    Stage stage{};
    Launcher launcher;
    std::optional<Trial::Failed> failed{};  ///< the first mistake of any copy
    std::string culprit{};                  ///< the name of that copy
    std::optional<Error> error{};           ///< why a copy could not be started
};

/// A copy of a student's node as a participant of a simulation. An examiner judges each of its
/// answers; after a mistake the run must end.
///
/// Workload, reports and the page read a Participant. So the seat has one without peers, its
/// mirror, to which it submits what the student's node has got. The mirror decides nothing.
class StudentSeat final : public sim::Actor {
public:
    /// Both references must outlive the seat.
    StudentSeat(const sim::Seat& seat, sim::AttackControl& control, Sitting& sitting);

    void handle(const Event& event, Time now, Effects& effects) override;
    [[nodiscard]] const Participant* participant() const override { return &mirror_; }
    [[nodiscard]] bool is_honest() const override { return true; }

private:
    /// The moment and the effects of the event that is being handled.
    struct Turn {
        Time now;
        Effects& effects;
        std::optional<PeerId> from{};
        bool has_mined = false;
    };

    void start(const Turn& turn);
    [[nodiscard]] Setting setting() const;
    void connect(PeerId peer, const Turn& turn);
    /// Gives the node an event, and carries out its answer. Returns nothing after a mistake.
    std::optional<Answer> tell(const NodeEvent& event, const Turn& turn);
    void mirror(const NodeEvent& event, const Turn& turn);
    void pay(const PayOrder& order, const Turn& turn);
    void mine(const Turn& turn);
    void fail(const Mistake& mistake);

    sim::ParticipantId id_;
    Archive& archive_;
    sim::AttackControl& control_;
    Sitting& sitting_;
    std::vector<BlockIndex> stored_;
    Participant mirror_;
    Interpreter interpreter_;
    std::unique_ptr<Program> program_;
    std::optional<Examiner> examiner_;  ///< empty before the start and after a mistake
    bool is_mining_ = false;
    std::uint64_t job_ = 0;
    std::optional<Block> mined_;  ///< counts when the simulator has tried as many nonces
};

}  // namespace bezant::lab
