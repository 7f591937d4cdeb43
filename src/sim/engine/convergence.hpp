// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <optional>

#include "sim/engine/engine.hpp"

namespace bezant::sim {

/// A run whose tips still differ after so many blocks that were to break their tie has failed.
inline constexpr std::uint32_t tie_breaks_max = 100;

/// Brings all running participants onto one tip: stops mining, and waits until the world is quiet.
/// If tips differ then, they mine one more block, and so on. So they agree also where blocks are
/// found faster than they spread.
class Convergence {
public:
    explicit Convergence(Engine& engine) : engine_(engine) {}

    /// Begins by mining until all share a tip above this height, or many blocks were found.
    void mine_above(Height height);
    /// Begins without mining, until all share a tip above this height. They mine only if the world
    /// is quiet before that.
    void await_above(std::optional<Height> height);

    /// Begins, or begins again, without mining, until all share any tip.
    void begin() { await_above(std::nullopt); }

    /// To be called after each event. Returns true once all are on one tip and the world is quiet.
    /// Failures do not count while a fault is to come, which may be a repair.
    [[nodiscard]] bool is_reached(bool is_fault_to_come);
    /// Whether `tie_breaks_max` blocks have not helped, or messages have been under way for hours
    /// without a new tip.
    [[nodiscard]] bool has_failed() const { return has_failed_; }

private:
    enum class Phase { mining, breaking_tie, waiting };

    void enter(Phase phase);
    [[nodiscard]] bool has_signed_all();
    /// Whether all share a tip that is high enough.
    [[nodiscard]] bool do_all_agree() const;

    Engine& engine_;
    Phase phase_ = Phase::waiting;
    std::optional<Height> above_;  ///< the common tip must be above this height, if it is set
    std::uint64_t changes_ = 0;    ///< of tips, until the last call
    Time changed_at_;
    std::uint32_t tie_breaks_ = 0;
    bool has_failed_ = false;
};

}  // namespace bezant::sim
