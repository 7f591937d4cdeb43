// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/text/json.hpp"
#include "sim/workload/order.hpp"

namespace bezant::report {

/// Returns what an order asked for and whether it was refused (docs/output.md, "Orders").
[[nodiscard]] inline json::object order_object(const sim::OrderResult& result) {
    const sim::Order& order = result.order;
    json::object object{
        {"source", to_text(order.source)}, {"table", order.table}, {"kind", kind_of(order)}};
    if (const auto* action = std::get_if<sim::Action>(&order.what)) {
        object["participant"] = action->participant;
        if (is_payment(order))
            object.insert({{"payee", action->payee}, {"amount", action->amount.value}});
    }
    object["done"] = !result.refusal;
    if (result.refusal) {
        object["reason"] = to_text(*result.refusal);
        object["what"] = std::string_view{refusal_text(result)};
    }
    return object;
}

}  // namespace bezant::report
