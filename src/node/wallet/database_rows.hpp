// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string>
#include <vector>

#include "core/ledger/codec.hpp"
#include "system/sqlite/database.hpp"

namespace bezant::node {

/// Reads the result of a query on a wallet's database. `step` goes to the next row, and each other
/// call takes that row's next column. So several calls may share braces, which C++ evaluates from
/// left to right, but not the arguments of a function. A bad value clears `is_valid`, and ends the
/// rows; the caller checks that once, at the end.
class Rows {
public:
    Rows(sqlite::Database& database, const std::string& query) : row_(database.prepare(query)) {}

    [[nodiscard]] bool step() {
        column_ = 0;
        return is_valid && row_.step();
    }
    [[nodiscard]] std::int64_t integer() { return row_.integer(column_++); }
    [[nodiscard]] Amount amount() { return Amount{static_cast<std::uint64_t>(integer())}; }
    /// Reads an integer. One below 0 or above `most` is invalid, and gives 0.
    [[nodiscard]] std::uint32_t number(std::uint32_t most = UINT32_MAX) {
        const std::int64_t value = integer();
        is_valid = is_valid && value >= 0 && value <= most;
        return is_valid ? static_cast<std::uint32_t>(value) : 0;
    }
    [[nodiscard]] std::string text() { return row_.text(column_++); }
    /// Decodes items until the blob ends. A partial item is invalid.
    template <class Item>
    [[nodiscard]] std::vector<Item> list(Item (*decode)(Decoder&)) {
        Decoder in{row_.bytes(column_++)};  // NOLINT(misc-const-correctness): `decode` changes it
        std::vector<Item> items;
        while (in.left() > 0 && !in.failed()) items.push_back(decode(in));
        is_valid = is_valid && !in.failed();
        return items;
    }
    /// Decodes one value, which must use up the blob.
    template <class Value>
    [[nodiscard]] Value one(Value (*decode)(Decoder&)) {
        auto value = whole(row_.bytes(column_++), decode);
        is_valid = is_valid && value;
        return std::move(value).value_or(Value{});
    }
    template <class Fixed>
    [[nodiscard]] Fixed fixed() {
        return one(decode_fixed<Fixed>);
    }
    template <class Fixed>
    [[nodiscard]] static Fixed decode_fixed(Decoder& in) {
        return in.fixed<Fixed>("hash");
    }

    bool is_valid = true;

private:
    sqlite::Statement row_;
    int column_ = 0;
};

/// Returns the first column of a query's first row, or 0 if there is no row.
[[nodiscard]] inline std::int64_t first_integer(sqlite::Database& database,
                                                const std::string& query) {
    Rows rows{database, query};
    return rows.step() ? rows.integer() : 0;
}

}  // namespace bezant::node
