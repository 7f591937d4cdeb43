// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <memory>

#include "sim/actor.hpp"
#include "sim/scenario.hpp"

// A payment has no field for padding. With `workload.payment_bytes` it spends one coin, and splits
// its change into as many outputs as give it that size (docs/spec/formats.md, "Transaction").

namespace bezant::sim {

inline constexpr std::uint32_t payment_bytes_min = 222;  ///< one input and two outputs
inline constexpr std::uint32_t payment_bytes_step = 40;  ///< one output

/// Returns the largest size of this form that the network's blocks take.
[[nodiscard]] std::uint32_t payment_bytes_max(const Parameters& parameters);

/// Whether the scenario's payments have the size `workload.payment_bytes`.
[[nodiscard]] bool has_sized_payments(const Scenario& scenario);

/// Returns the least change of a payment: the smallest amount for each of its change outputs. It is
/// 0 if payments have no set size.
[[nodiscard]] Amount change_min_of(const Scenario& scenario);

/// Returns an honest participant whose ordered payments have the scenario's size, unless one coin
/// is not enough for them.
[[nodiscard]] std::unique_ptr<Actor> make_sized_payer(Seat seat, const Scenario& scenario);

}  // namespace bezant::sim
