// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "club/orders/order.hpp"

namespace bezant {

// Reads the cells that a treasurer has copied from her spreadsheet (docs/club.md, "Move in").

/// So many opening credits fit into one payment.
inline constexpr std::size_t sheet_rows_max = 500;
inline constexpr std::size_t sheet_bytes_max = 500'000;

enum class SheetColumn : std::uint8_t { unclear, unused, name, first_name, balance, debt, rate };
inline constexpr auto sheet_column_names =
    std::to_array<std::string_view>({"", "unused", "name", "firstName", "balance", "debt", "rate"});

struct MemberSheet {
    /// Splits a text, and takes the meaning of each column from its heading. A column stays
    /// `unclear` if it may matter, and no known heading says how.
    [[nodiscard]] static Result<MemberSheet> of(std::string_view text, std::string unit);

    /// Returns the rows below the heading, without a last row of totals. It fails while a column
    /// is unclear, and for any row that it cannot read.
    [[nodiscard]] Result<std::vector<Newcomer>> people() const;
    /// Warns if a last row of totals has another balance than those people together.
    [[nodiscard]] std::optional<Warning> doubt_about_total(std::span<const Newcomer> members) const;

    std::string unit;
    std::vector<std::vector<std::string>> rows{};  ///< none is empty, and all have the same width
    std::size_t heading_rows = 0;                  ///< with any titles above the heading
    std::vector<SheetColumn> columns{};
};

/// Reads an amount as a spreadsheet shows it, such as "-8,30 €", "(8.30)" or "20,-". An empty cell
/// has 0. It refuses a text with two readings, or with more than two decimals.
[[nodiscard]] Result<Cents> cents_in_cell(const std::string& cell, std::string_view unit);

/// What moving in still does for one row.
struct Arrival {
    const KnownMember* member = nullptr;  ///< null if she is new
    bool needs_card = false;
    bool is_left_out = false;       ///< she has left, or the club cannot pay her now
    std::optional<Cents> opened{};  ///< her opening balance, if she has one already
    bool needs_rate = false;
};

/// Returns that for each row. It refuses two rows for one member, a name that a member had
/// earlier, and credits beyond the treasurer's money.
[[nodiscard]] Result<std::vector<Arrival>> arrivals_of(std::span<const Newcomer> people,
                                                       const Treasury& treasury);

/// Returns why the sheet may count twice for a member, and which of its balances do not count.
[[nodiscard]] std::vector<Warning> doubts_about(std::span<const Newcomer> people,
                                                std::span<const Arrival> arrivals,
                                                const Treasury& treasury);

}  // namespace bezant
