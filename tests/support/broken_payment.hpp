// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <array>
#include <cstdint>

#include "core/ledger/codec.hpp"
#include "core/rules/reason.hpp"
#include "tests/support/chain_builder.hpp"

namespace bezant::test {

/// A change that makes a valid payment invalid, and the rule that it then breaks.
struct PaymentBreach {
    Reason reason;
    void (*commit)(Transaction& payment, const ChainBuilder& builder);
};

inline constexpr std::array payment_breaches{
    PaymentBreach{Reason::oversized_transaction,
                  [](Transaction& payment, const ChainBuilder& builder) {
                      payment.outputs.assign(
                          builder.parameters().transaction_bytes_max / output_bytes,
                          {Amount{1}, payment.outputs.front().owner});
                  }},
    PaymentBreach{Reason::unknown_transaction_version,
                  [](Transaction& payment, const ChainBuilder&) { ++payment.version; }},
    PaymentBreach{Reason::no_inputs,
                  [](Transaction& payment, const ChainBuilder&) {
                      payment.inputs.clear();
                      payment.outputs.clear();
                  }},
    PaymentBreach{Reason::no_outputs,
                  [](Transaction& payment, const ChainBuilder&) { payment.outputs.clear(); }},
    PaymentBreach{Reason::zero_output,
                  [](Transaction& payment, const ChainBuilder&) {
                      payment.outputs.push_back({{}, payment.outputs.front().owner});
                  }},
    // The two amounts add up to 0 modulo 2^64.
    PaymentBreach{Reason::amount_overflow,
                  [](Transaction& payment, const ChainBuilder&) {
                      const PublicKeyHash owner = payment.outputs.front().owner;
                      payment.outputs.insert(payment.outputs.end(), 2,
                                             {Amount{UINT64_MAX / 2 + 1}, owner});
                  }},
    PaymentBreach{Reason::duplicate_input,
                  [](Transaction& payment, const ChainBuilder&) {
                      payment.inputs.push_back(Input{payment.inputs.front()});
                  }},
    PaymentBreach{Reason::unexpected_coinbase,
                  [](Transaction& payment, const ChainBuilder&) {
                      payment.inputs.push_back(Input{payment.inputs.front()});
                      payment.inputs.back().previous.index = coinbase_output_index;
                  }},
    PaymentBreach{Reason::locked,
                  [](Transaction& payment, const ChainBuilder&) {
                      payment.lock_height = Height{payment.lock_height.value + 1'000};
                  }},
    PaymentBreach{Reason::unknown_coin,
                  [](Transaction& payment, const ChainBuilder&) {
                      payment.inputs.back().previous.transaction.bytes[9] ^= 1U;
                  }},
    PaymentBreach{Reason::wrong_owner,
                  [](Transaction& payment, const ChainBuilder& builder) {
                      PublicKey& key = payment.inputs.back().public_key;
                      const PublicKey& thief = builder.person(0).public_key;
                      key = key == thief ? builder.person(1).public_key : thief;
                  }},
    PaymentBreach{Reason::bad_signature,
                  [](Transaction& payment, const ChainBuilder&) {
                      payment.inputs.back().signature.bytes[1] ^= 4U;
                  }},
    PaymentBreach{Reason::outputs_exceed_inputs,
                  [](Transaction& payment, const ChainBuilder& builder) {
                      std::uint64_t excess = 1;
                      for (const Input& input : payment.inputs)
                          excess += builder.output_of(input.previous).amount.value;
                      for (const Output& output : payment.outputs) excess -= output.amount.value;
                      payment.outputs.front().amount.value += excess;
                  }},
};

/// Breaks one of the builder's payments. Its payers then sign it again, because a wrong signature
/// would hide the broken rule.
inline void break_payment(Transaction& payment, const PaymentBreach& breach,
                          const ChainBuilder& builder) {
    breach.commit(payment, builder);
    if (breach.reason != Reason::bad_signature) builder.sign_again(payment);
}

}  // namespace bezant::test
