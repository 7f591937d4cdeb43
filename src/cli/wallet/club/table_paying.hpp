// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "cli/wallet/payment_flags.hpp"
#include "club/run.hpp"

namespace bezant::cli {

/// Adds --run, which needs the command's --table.
CLI::Option* add_run_flag(CLI::App& app, RunTerms& run, const std::string& help);

/// Pays the rows of a table that `plan_table` finds unpaid.
[[nodiscard]] Result<void> pay_table(const std::string& path, const PaymentFlags& flags,
                                     const RunTerms& run);

}  // namespace bezant::cli
