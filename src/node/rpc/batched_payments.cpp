// SPDX-License-Identifier: Apache-2.0
#include "node/rpc/batched_payments.hpp"

#include "core/text/json.hpp"
#include "node/rpc/chain_lookup.hpp"

namespace bezant::rpc {

namespace {

/// Returns the first argument of sendrawtransaction, which is given by position or by name.
const json::string* payment_in(const json::value& call) {
    if (text_in(call, "method") != "sendrawtransaction") return nullptr;
    const json::value& given = member_of(call, "params");
    const auto list = items_of(given);
    return (list.empty() ? member_of(given, "hexstring") : list.front()).if_string();
}

}  // namespace

std::vector<Transaction> submitted_payments(std::span<const boost::json::value> calls) {
    std::vector<Transaction> payments;
    for (const boost::json::value& call : calls) {
        const json::string* argument = payment_in(call);
        if (argument == nullptr) continue;
        if (auto payment = transaction_from_hex(std::string_view{*argument}))
            payments.push_back(*std::move(payment));
    }
    return payments;
}

}  // namespace bezant::rpc
