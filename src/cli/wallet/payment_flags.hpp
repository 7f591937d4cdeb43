// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <CLI/CLI.hpp>
#include <cstdint>
#include <string>
#include <vector>

#include "cli/client/node_call.hpp"
#include "core/base/amount.hpp"

namespace bezant::cli {

/// The flags of a payment from the wallet of a running node.
struct PaymentFlags {
    NodeLocation location;
    std::string address;
    std::string amount;
    std::uint32_t fee_rate = 2;
    bool fee_included = false;
    std::string max_fee = "0.1";
};
void add_payment_flags(CLI::App& app, PaymentFlags& flags);

/// Converts the flags to arguments of the node's payment methods, each in the form NAME=VALUE.
[[nodiscard]] Result<std::vector<std::string>> arguments_of(const PaymentFlags& flags);

struct PaymentCost {
    Amount amount;
    Amount fee;
};

/// Reads amount and fee from a node's answer to `method`.
[[nodiscard]] Result<PaymentCost> cost_in(std::string_view answer, std::string_view method);

}  // namespace bezant::cli
