// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "cli/wallet/payment_flags.hpp"
#include "club/run.hpp"

namespace bezant::cli {

/// Adds --run, which needs the command's --table.
CLI::Option* add_run_flag(CLI::App& app, RunTerms& run, const std::string& help);

/// Pays those rows of a CSV table that the wallet's statement does not show as paid in this run. A
/// long table takes several payments. After a failure, a repeat pays only the remaining rows.
[[nodiscard]] Result<void> pay_table(const std::string& path, const PaymentFlags& flags,
                                     const RunTerms& run);

}  // namespace bezant::cli
