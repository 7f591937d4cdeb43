// SPDX-License-Identifier: Apache-2.0
#include "core/rules/transaction_format.hpp"

#include <algorithm>
#include <numeric>
#include <set>
#include <vector>

#include "core/ledger/codec.hpp"
#include "core/ledger/reference.hpp"
#include "core/rules/money.hpp"
#include "core/rules/refusal.hpp"

namespace bezant {

namespace {

constexpr std::uint32_t transaction_version = 1;

Result<void, Rejection> check_size_and_version(const Transaction& transaction,
                                               const Parameters& parameters) {
    const std::size_t size = encoded_size(transaction);
    if (size > parameters.transaction_bytes_max) {
        return refuse(Reason::oversized_transaction, shown(size) + " bytes",
                      "at most " + shown(parameters.transaction_bytes_max));
    }
    if (transaction.version != transaction_version) {
        return refuse(Reason::unknown_transaction_version, shown(transaction.version),
                      shown(transaction_version));
    }
    return {};
}

/// Checks the sum after each addition, since a sum that wraps around could meet a bound on the
/// total (Bitcoin's CVE-2010-5139 created 184 billion bitcoins that way). Each paying output may be
/// followed by `references_max` outputs of amount 0.
Result<void, Rejection> check_amounts(const std::vector<Output>& outputs, Amount supply_max,
                                      std::size_t references_max) {
    for (std::size_t i = 0, allowed = 0; i < outputs.size(); ++i) {
        if (outputs[i].amount > Amount{})
            allowed = references_max;
        else if (allowed-- == 0)
            return refuse_at(i, Reason::zero_output, shown(Amount{}), "more");
    }
    MoneySum sum{supply_max};
    for (std::size_t i = 0; i < outputs.size(); ++i) {
        if (!sum.add(outputs[i].amount)) {
            return refuse_at(i, Reason::amount_overflow,
                             shown(outputs[i].amount) + " on top of " + shown(sum.total()),
                             "at most " + shown(supply_max) + " in all");
        }
    }
    return {};
}

/// Checks the outputs of a payment on a network with a currency.
Result<void, Rejection> check_hundredths_and_ids(const std::vector<Output>& outputs) {
    for (std::size_t i = 0; i < outputs.size(); ++i) {
        if (outputs[i].amount.value % hundredth.value != 0)
            return refuse_at(i, Reason::fractional_amount, shown(outputs[i].amount),
                             "at most two decimals");
    }
    std::set<OrderId> ids;
    for (std::size_t i = 0; i < outputs.size(); ++i) {
        if (outputs[i].amount == Amount{} && !ids.insert(reference_in(outputs[i]).id).second)
            return refuse_at(i, Reason::duplicate_id, "the id of an earlier output", "another");
    }
    return {};
}

/// The position of the first input that names the same coin as an earlier one, or the number of
/// inputs. It sorts the inputs, since comparing all pairs of a large payment would take too long.
/// (Bitcoin's CVE-2018-17144 came from leaving this check out to save time.)
std::size_t first_repeated_input(const std::vector<Input>& inputs) {
    if (inputs.size() < 2) return inputs.size();
    std::vector<std::uint32_t> order(inputs.size());
    std::iota(order.begin(), order.end(), 0U);
    std::ranges::sort(order, [&](std::uint32_t left, std::uint32_t right) {
        const auto compared = inputs[left].previous <=> inputs[right].previous;
        return compared != 0 ? compared < 0 : left < right;
    });
    std::size_t first = inputs.size();
    for (std::size_t i = 1; i < order.size(); ++i) {
        if (inputs[order[i]].previous == inputs[order[i - 1]].previous)
            first = std::min<std::size_t>(first, order[i]);
    }
    return first;
}

Result<void, Rejection> check_inputs(const std::vector<Input>& inputs) {
    const std::size_t repeated = first_repeated_input(inputs);
    if (repeated < inputs.size()) {
        return refuse_at(repeated, Reason::duplicate_input, shown(inputs[repeated].previous),
                         "a coin that no input before it names");
    }
    for (std::size_t i = 0; i < inputs.size(); ++i) {
        if (inputs[i].previous.index == coinbase_output_index)
            return refuse_at(i, Reason::unexpected_coinbase, "the mark of a coinbase", "a coin");
    }
    return {};
}

}  // namespace

Result<void, Rejection> check_payment_format(const Transaction& payment,
                                             const Parameters& parameters, Amount supply_max) {
    if (auto checked = check_size_and_version(payment, parameters); !checked) return checked;
    if (payment.inputs.empty()) return refuse(Reason::no_inputs, "0 inputs", "at least 1");
    if (payment.outputs.empty()) return refuse(Reason::no_outputs, "0 outputs", "at least 1");
    const std::size_t references_max = parameters.currency ? references_in_a_row_max : 0;
    if (auto checked = check_amounts(payment.outputs, supply_max, references_max); !checked)
        return checked;
    if (auto checked = check_inputs(payment.inputs); !checked || !parameters.currency)
        return checked;
    return check_hundredths_and_ids(payment.outputs);
}

Result<void, Rejection> check_coinbase_format(const Transaction& coinbase,
                                              const Parameters& parameters, Amount supply_max) {
    if (auto checked = check_size_and_version(coinbase, parameters); !checked) return checked;
    return check_amounts(coinbase.outputs, supply_max, 0);
}

}  // namespace bezant
