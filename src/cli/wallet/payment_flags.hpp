// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <CLI/CLI.hpp>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "cli/client/node_call.hpp"
#include "cli/common/flag_values.hpp"
#include "core/base/amount.hpp"

namespace bezant::cli {

/// Limits on the fee. Those that are not given are left to the node.
struct FeeFlags {
    std::optional<std::uint32_t> fee_rate;
    std::string max_fee;
};
void add_fee_flags(CLI::App& app, FeeFlags& flags);
/// Allows an amount of BZT above 0.
[[nodiscard]] ValueCheck allow_amount();

/// The flags of a payment from the wallet of a running node.
struct PaymentFlags {
    NodeLocation location;
    std::string address;
    std::string amount;
    FeeFlags fee;
    bool fee_included = false;
};
void add_payment_flags(CLI::App& app, PaymentFlags& flags);

/// These convert flags to arguments of the node's payment methods, each in the form NAME=VALUE.
[[nodiscard]] std::vector<std::string> arguments_of(const FeeFlags& flags);
[[nodiscard]] Result<std::vector<std::string>> arguments_of(const PaymentFlags& flags);

struct PaymentCost {
    Amount amount;
    Amount fee;
};

/// Reads amount and fee from a node's answer to `method`.
[[nodiscard]] Result<PaymentCost> cost_in(std::string_view answer, std::string_view method);

}  // namespace bezant::cli
