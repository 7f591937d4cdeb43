// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/time.hpp"
#include "sim/results/sentence.hpp"

namespace bezant::sim {

/// A fault or a repair that has just happened.
struct FaultEvent {
    enum class Kind : std::uint8_t {
        partition,
        heal,
        crash,
        restart,
        disconnect,
        reconnect,
        clock_skew,
        leave,
        no_such_link,
        repair_all,
        reconnect_all
    };
    Kind kind{};
    /// The one that it strikes, the ends of a link, or those that a partition cuts off. A healing
    /// has those of the one partition that ends, or none if no partition is left.
    std::vector<std::uint32_t> participants{};
    Duration skew{};
    bool is_by_attack = false;
    /// The faults with a duration that this repair ends, by their numbers. The [[fault]] tables
    /// have the first numbers.
    std::vector<std::size_t> ended{};
};

/// Returns the name of a kind, for programs.
[[nodiscard]] std::string_view to_text(FaultEvent::Kind kind);
[[nodiscard]] Sentence sentence_of(const FaultEvent& event);

}  // namespace bezant::sim
