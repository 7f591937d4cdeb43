// SPDX-License-Identifier: Apache-2.0
#include "core/rules/reason.hpp"

#include <array>

namespace bezant {

namespace {

struct ReasonText {
    Reason reason;
    std::string_view name;
};

constexpr std::array<ReasonText, static_cast<std::size_t>(Reason::fee_paid) + 1> reason_texts{{
    {Reason::malformed_block, "malformed_block"},
    {Reason::oversized_block, "oversized_block"},
    {Reason::unknown_block_version, "unknown_block_version"},
    {Reason::malformed_target, "malformed_target"},
    {Reason::insufficient_work, "insufficient_work"},
    {Reason::unknown_parent, "unknown_parent"},
    {Reason::invalid_parent, "invalid_parent"},
    {Reason::wrong_target, "wrong_target"},
    {Reason::time_too_early, "time_too_early"},
    {Reason::time_too_late, "time_too_late"},
    {Reason::merkle_root_mismatch, "merkle_root_mismatch"},
    {Reason::missing_coinbase, "missing_coinbase"},
    {Reason::extra_coinbase, "extra_coinbase"},
    {Reason::coinbase_wrong_height, "coinbase_wrong_height"},
    {Reason::coinbase_bad_signature, "coinbase_bad_signature"},
    {Reason::malformed_transaction, "malformed_transaction"},
    {Reason::oversized_transaction, "oversized_transaction"},
    {Reason::unknown_transaction_version, "unknown_transaction_version"},
    {Reason::no_inputs, "no_inputs"},
    {Reason::no_outputs, "no_outputs"},
    {Reason::zero_output, "zero_output"},
    {Reason::amount_overflow, "amount_overflow"},
    {Reason::duplicate_input, "duplicate_input"},
    {Reason::unexpected_coinbase, "unexpected_coinbase"},
    {Reason::locked, "locked"},
    {Reason::unknown_coin, "unknown_coin"},
    {Reason::coin_already_spent, "coin_already_spent"},
    {Reason::immature_coinbase, "immature_coinbase"},
    {Reason::wrong_owner, "wrong_owner"},
    {Reason::bad_signature, "bad_signature"},
    {Reason::outputs_exceed_inputs, "outputs_exceed_inputs"},
    {Reason::coinbase_overclaims, "coinbase_overclaims"},
    {Reason::fractional_amount, "fractional_amount"},
    {Reason::duplicate_id, "duplicate_id"},
    {Reason::id_already_used, "id_already_used"},
    {Reason::fee_paid, "fee_paid"},
}};

constexpr bool in_order_of_the_enum() {
    for (std::size_t i = 0; i < reason_texts.size(); ++i) {
        if (static_cast<std::size_t>(reason_texts[i].reason) != i) return false;
    }
    return true;
}
static_assert(in_order_of_the_enum());

constexpr const ReasonText& text_of(Reason reason) {
    return reason_texts[static_cast<std::size_t>(reason)];
}

bool is_about_outputs(Reason reason) {
    return reason == Reason::zero_output || reason == Reason::amount_overflow ||
           reason == Reason::fractional_amount || reason == Reason::duplicate_id ||
           reason == Reason::id_already_used;
}

}  // namespace

std::string_view to_text(Reason reason) { return text_of(reason).name; }

std::string to_text(const Rejection& rejection) {
    std::string where;
    if (rejection.transaction) where = "transaction " + std::to_string(*rejection.transaction);
    if (rejection.input) {
        if (!where.empty()) where += ", ";
        where += is_about_outputs(rejection.reason) ? "output " : "input ";
        where += std::to_string(*rejection.input);
    }
    if (!where.empty()) where += ": ";
    return std::string{to_text(rejection.reason)} + ": " + where + "got " + rejection.got +
           ", expected " + rejection.expected;
}

}  // namespace bezant
