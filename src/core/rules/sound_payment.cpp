// SPDX-License-Identifier: Apache-2.0
#include "core/rules/sound_payment.hpp"

#include <utility>

#include "core/base/check.hpp"
#include "core/rules/money.hpp"
#include "core/rules/refusal.hpp"
#include "core/rules/transaction_format.hpp"

namespace bezant {

namespace {

Result<void, Rejection> check_owners(const Transaction& payment, std::span<const Output> spent) {
    CHECK(spent.size() == payment.inputs.size(), "each input comes with the coin it spends");
    for (std::size_t i = 0; i < spent.size(); ++i) {
        const PublicKeyHash owner = public_key_hash(payment.inputs[i].public_key);
        if (owner != spent[i].owner) {
            return refuse_at(i, Reason::wrong_owner, "a key of owner " + shown(owner),
                             "owner " + shown(spent[i].owner));
        }
    }
    return {};
}

Result<Amount, Rejection> check_sums(const Transaction& payment, std::span<const Output> spent) {
    MoneySum in{Amount{UINT64_MAX}};
    for (const Output& output : spent) {
        if (!in.add(output.amount))
            return refuse(Reason::amount_overflow, "inputs above 64 bits", "coins that exist");
    }
    const Amount out = sum_of_checked(payment.outputs, &Output::amount);
    if (const auto fee = checked_subtract(in.total(), out)) return *fee;
    return refuse(Reason::outputs_exceed_inputs, shown(out), "at most " + shown(in.total()));
}

/// Checks the rules on a well-formed payment and the outputs that it spends, except for its
/// signatures. Returns the fee.
Result<Amount, Rejection> check_but_signatures(const Transaction& payment,
                                               std::span<const Output> spent,
                                               const Parameters& parameters) {
    if (auto owned = check_owners(payment, spent); !owned)
        return unexpected{std::move(owned).error()};
    auto fee = check_sums(payment, spent);
    if (!parameters.currency || !fee || *fee == Amount{}) return fee;
    return refuse(Reason::fee_paid, shown(*fee), "no fee");
}

/// Returns the fee of a payment that is sound if its signatures are valid.
std::optional<Amount> fee_if_signed(const Transaction& payment, std::span<const Output> spent,
                                    const Parameters& parameters, Amount supply_max) {
    if (!check_payment_format(payment, parameters, supply_max)) return std::nullopt;
    const auto fee = check_but_signatures(payment, spent, parameters);
    return fee ? std::optional{*fee} : std::nullopt;
}

}  // namespace

Result<Amount, Rejection> check_spending(const Transaction& payment, std::span<const Output> spent,
                                         const Parameters& parameters,
                                         SignatureVerifier& signatures) {
    auto fee = check_but_signatures(payment, spent, parameters);
    CHECK(fee || fee.error().reason != Reason::amount_overflow,
          "parts of the money there is add up to no more than all of it");
    if (!fee && fee.error().reason < Reason::bad_signature) return fee;
    const Hash256 message = signature_message(payment, spent, parameters.genesis_hash);
    for (std::size_t i = 0; i < payment.inputs.size(); ++i) {
        const Input& input = payment.inputs[i];
        if (!signatures.is_valid(input.public_key, message, input.signature)) {
            return refuse_at(i, Reason::bad_signature, "an invalid signature",
                             shown_signature(input.public_key, message));
        }
    }
    return fee;
}

std::optional<Amount> fee_of_own(const Transaction& payment, std::span<const Output> spent,
                                 const Parameters& parameters, Amount supply_max,
                                 SignatureVerifier& signatures) {
    const auto fee = fee_if_signed(payment, spent, parameters, supply_max);
    if (!fee) return std::nullopt;
    const Hash256 message = signature_message(payment, spent, parameters.genesis_hash);
    for (const Input& input : payment.inputs)
        signatures.expect_valid(input.public_key, message, input.signature);
    return fee;
}

bool PaymentBatch::add(std::size_t number, const Transaction& payment,
                       std::span<const Output> spent) {
    const auto fee = fee_if_signed(payment, spent, parameters_, supply_max_);
    if (!fee) return false;
    const Hash256 message = signature_message(payment, spent, parameters_.genesis_hash);
    for (const Input& input : payment.inputs)
        signatures_.push_back({input.public_key, message, input.signature});
    payments_.push_back({{.number = number, .fee = *fee}, signatures_.size()});
    return true;
}

std::vector<PaymentBatch::Sound> PaymentBatch::verify(SignatureVerifier& verifier) {
    const std::vector<bool> verdicts = verifier.are_valid(signatures_);
    std::vector<Sound> sound;
    sound.reserve(payments_.size());
    for (std::size_t at = 0; const Waiting& payment : payments_) {
        bool is_signed = true;
        for (; at < payment.signatures_end; ++at) is_signed = is_signed && verdicts[at];
        if (is_signed) sound.push_back(payment.if_signed);
    }
    payments_.clear();
    signatures_.clear();
    return sound;
}

}  // namespace bezant
