// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <functional>
#include <optional>
#include <span>

#include "core/base/result.hpp"
#include "core/ledger/parameters.hpp"
#include "core/rules/coin_view.hpp"
#include "core/rules/reason.hpp"
#include "core/rules/signature_verifier.hpp"

namespace bezant {

/// Checks the rule id_already_used. On a network with a currency, call it before `check_payment`:
/// an honest repeat of an order often spends the same coins, and must not look like a double spend.
/// `exists` says whether the ledger has the coin that the payment's output of this index creates.
[[nodiscard]] Result<void, Rejection> check_ids_unused(
    const Transaction& payment, const std::function<bool(std::uint32_t)>& exists);

/// Returns the fee of a payment in a block of this height, or the first rule from `locked` to
/// `outputs_exceed_inputs` that it breaks. Each rule is checked for all inputs before the next
/// rule. check_payment_format must have succeeded before.
///
/// `coins` has the state of each input's coin. `sound_fee` is the fee, if the payment is known to
/// be sound (core/rules/sound_payment.hpp); then a valid payment costs no hashing and no
/// allocation. Otherwise the signatures are verified one by one, up to the first invalid one.
[[nodiscard]] Result<Amount, Rejection> check_payment(
    const Transaction& payment, std::span<const CoinLookup> coins, Height height,
    std::optional<Amount> sound_fee, const Parameters& parameters, SignatureVerifier& signatures);

}  // namespace bezant
