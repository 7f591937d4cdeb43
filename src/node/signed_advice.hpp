// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string>

#include "core/participant/signing/signed_chain.hpp"

namespace bezant::node {

// What the operator of a node on a signed network reads: what is wrong, and the mildest step
// against it. No text names `force` before the outage has lasted for `outage_before_force`.

/// Returns nothing for `none`, and for `superseded`, whose advice is that on `other_signers`.
[[nodiscard]] std::string advice_on_stall(ConditionKind stall, const SignedChain& chain);
[[nodiscard]] std::string advice_on(const Condition& condition, const SignedChain& chain);
/// Returns the advice on a condition of the servers of wallets (server_advice.cpp).
[[nodiscard]] std::string advice_on_servers(const Condition& condition, const SignedChain& chain);
/// Returns a line for the log: the epoch, who is reachable, and what is pending.
[[nodiscard]] std::string summary_of_signers(const SignedChain& chain);

/// Returns the advice on a full disk, which also holds on a mined network.
[[nodiscard]] std::string advice_on_disk(std::string_view machines);
/// Returns "40 s", "3 min", "23 h 59 min" or "400 days", without the sign.
[[nodiscard]] std::string span_text(std::int64_t signed_seconds);

}  // namespace bezant::node
