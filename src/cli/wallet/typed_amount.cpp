// SPDX-License-Identifier: Apache-2.0
// Parses a user's amounts: `written_amount` a table's cell, and `typed_amount` a command's
// argument. A *reading* is an amount that a text may mean, with a decimal point or comma.
#include "cli/wallet/typed_amount.hpp"

#include <fmt/format.h>

#include "core/text/json.hpp"
#include "core/text/table.hpp"

namespace bezant::cli {

Result<Amount> written_amount(const std::string& text, const std::optional<Currency>& currency) {
    const std::vector<Amount> readings = readings_of(text, unit_of(currency));
    if (readings.size() == 1) return readings[0];
    if (readings.empty()) {
        return unexpected{
            input_error(fmt::format("{} is no amount above 0 with at most {} decimals",
                                    json_text(json::value(text)), currency ? "two" : "eight"),
                        "write it as 2.50 or 2,50")};
    }
    // In "1.000" the point may mark decimals or thousands. "1.00" and "1.0000" are unambiguous.
    return unexpected{input_error(
        fmt::format("{} may mean {} or {}", text, to_text(readings[0]), to_text(readings[1])),
        fmt::format("write it without a mark for thousands, or with {} decimals",
                    currency ? "two" : "four"))};
}

Result<Amount> typed_amount(const std::string& text, const std::optional<Currency>& currency) {
    if (currency) {
        const auto amount = written_amount(text, currency);
        return amount ? amount : unexpected{as_kind(ErrorKind::usage, amount.error())};
    }
    if (const auto amount = amount_from_text(text); amount > Amount{}) return *amount;
    return unexpected{usage_error(fmt::format("'{}' is not an amount of BZT", text),
                                  "write a number with a decimal point, such as 1.50")};
}

// Also refuses a club's amount that is not in whole hundredths.
Result<Amount> typed_cents(const std::string& text, const std::optional<Currency>& currency) {
    auto amount = typed_amount(text, currency);
    if (!amount || !is_fractional(*amount, currency)) return amount;
    return unexpected{
        usage_error("amounts on this network have two decimals", "write it as in 2.50")};
}

ValueCheck allow_typed_amount() {
    return allow("an amount above 0, such as 2.50",
                 [](const std::string& text) { return !readings_of(text, "").empty(); });
}

}  // namespace bezant::cli
