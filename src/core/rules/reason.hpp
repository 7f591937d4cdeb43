// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace bezant {

/// The rules that a block or a transaction can break, in the order in which they are checked. A
/// rejection names the first one that is broken.
enum class Reason : std::uint8_t {
    // A block on its own.
    malformed_block,  ///< the bytes cannot be decoded
    oversized_block,
    unknown_block_version,
    malformed_target,   ///< the compact target is not a canonical positive number
    insufficient_work,  ///< the hash is above the block's own target
    // A header on its parent.
    unknown_parent,
    invalid_parent,  ///< an ancestor broke a rule
    wrong_target,    ///< the target is not the scheduled one
    time_too_early,  ///< the time is not above the median of the last 11 blocks
    time_too_late,   ///< the time is too far ahead of the participant's clock
    // A block's contents.
    merkle_root_mismatch,
    missing_coinbase,  ///< no transactions, or the first is not a coinbase
    extra_coinbase,    ///< a coinbase that is not the first
    coinbase_wrong_height,
    coinbase_bad_signature,
    // A transaction on its own.
    malformed_transaction,  ///< the bytes cannot be decoded
    oversized_transaction,
    unknown_transaction_version,
    no_inputs,
    no_outputs,
    zero_output,      ///< an output has the amount 0
    amount_overflow,  ///< an output or the sum of outputs exceeds the maximum supply
    duplicate_input,
    unexpected_coinbase,  ///< a coinbase was offered as a payment
    // A payment on the ledger.
    locked,  ///< the lock height is not reached
    unknown_coin,
    coin_already_spent,
    immature_coinbase,
    wrong_owner,  ///< the key is not the one that the coin was paid to
    bad_signature,
    outputs_exceed_inputs,
    // A block's sums.
    coinbase_overclaims,  ///< the coinbase claims more than subsidy and fees
    // Only on a network with a currency. docs/spec/rules.md says when they are checked.
    fractional_amount,  ///< an amount is no multiple of 0.01
    duplicate_id,       ///< two references of a payment have one id
    id_already_used,    ///< the chain has a reference with this payer and id
    fee_paid,           ///< the inputs are worth more than the outputs
};

/// The number of the reasons that all networks have. They come first.
inline constexpr std::size_t reason_count =
    static_cast<std::size_t>(Reason::coinbase_overclaims) + 1;

/// The reason's name in messages and JSON, such as "coin_already_spent".
[[nodiscard]] std::string_view to_text(Reason reason);

/// Why a block or transaction is refused: the first broken rule, its location, and what was found.
struct Rejection {
    Reason reason{};
    std::string got;
    std::string expected;
    std::optional<std::uint32_t> transaction;  ///< its position in the block
    std::optional<std::uint32_t> input;        ///< position of the wrong input or output

    friend bool operator==(const Rejection&, const Rejection&) = default;
};

/// "coin_already_spent: transaction 3, input 0: got …, expected …".
[[nodiscard]] std::string to_text(const Rejection& rejection);

}  // namespace bezant
