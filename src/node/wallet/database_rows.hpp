// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string>
#include <vector>

#include "core/ledger/codec.hpp"
#include "system/sqlite/database.hpp"

namespace bezant::node {

/// Reads the columns of the rows of a query in their order, and notes whether all were valid.
class Rows {
public:
    Rows(sqlite::Database& database, const std::string& query) : row_(database.prepare(query)) {}

    [[nodiscard]] bool step() {
        column_ = 0;
        return is_valid && row_.step();
    }
    [[nodiscard]] std::int64_t integer() { return row_.integer(column_++); }
    [[nodiscard]] Amount amount() { return Amount{static_cast<std::uint64_t>(integer())}; }
    [[nodiscard]] std::uint32_t number(std::uint32_t most = UINT32_MAX) {
        const std::int64_t value = integer();
        is_valid = is_valid && value >= 0 && value <= most;
        return is_valid ? static_cast<std::uint32_t>(value) : 0;
    }
    [[nodiscard]] std::string text() { return row_.text(column_++); }
    /// Reads bytes that are a whole number of items.
    template <class Item>
    [[nodiscard]] std::vector<Item> list(Item (*decode)(Decoder&)) {
        Decoder in{row_.bytes(column_++)};  // NOLINT(misc-const-correctness): `decode` changes it
        std::vector<Item> items;
        while (in.left() > 0 && !in.failed()) items.push_back(decode(in));
        is_valid = is_valid && !in.failed();
        return items;
    }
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

[[nodiscard]] inline std::int64_t first_integer(sqlite::Database& database,
                                                const std::string& query) {
    Rows rows{database, query};
    return rows.step() ? rows.integer() : 0;
}

}  // namespace bezant::node
