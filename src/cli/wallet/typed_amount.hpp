// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <optional>
#include <string>

#include "cli/common/flag_values.hpp"
#include "core/ledger/currency.hpp"

namespace bezant::cli {

/// Reads an amount above 0 as people and spreadsheets write it, with a decimal point or comma. It
/// refuses a text with two readings, such as 1.000.
[[nodiscard]] Result<Amount> written_amount(const std::string& text,
                                            const std::optional<Currency>& currency);

/// Reads an amount of a command line. A club's money is read as in a table. BZT has eight decimals,
/// so there 1.000 is one, and only the point counts.
[[nodiscard]] Result<Amount> typed_amount(const std::string& text,
                                          const std::optional<Currency>& currency);

/// Does the same, and refuses more than two decimals of a club's money.
[[nodiscard]] Result<Amount> typed_cents(const std::string& text,
                                         const std::optional<Currency>& currency);

/// Allows what `typed_amount` may take for some currency.
[[nodiscard]] ValueCheck allow_typed_amount();

}  // namespace bezant::cli
