// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string>
#include <string_view>

#include "core/base/bytes.hpp"
#include "core/ledger/block.hpp"
#include "core/ledger/parameters.hpp"

namespace bezant {

/// Writes bytes in the form of the examples in docs/spec/formats.md: each field on a line,
/// hexadecimal digits on the left, name and value on the right. It shares no code with the
/// encoders, so that tests can compare the two.
class Annotated {
public:
    void u8(std::uint8_t value, std::string_view name);
    void u16(std::uint16_t value, std::string_view name);
    void u32(std::uint32_t value, std::string_view name);
    void u64(std::uint64_t value, std::string_view name);
    void amount(Amount value, std::string_view name);
    void target(CompactTarget value, std::string_view name);
    void count(std::size_t value, std::string_view name);  ///< must be below 253
    void text(std::string_view value, std::string_view name);
    void raw(ByteView bytes, std::string_view name);
    /// Adds a line about a value that is computed from the bytes and is not among them.
    void derived(std::string_view name, std::string_view value);

    void header(const BlockHeader& header);
    void transaction(const Transaction& transaction);
    void block(const Block& block);
    void parameters(const Parameters& parameters);

    [[nodiscard]] const std::string& lines() const { return lines_; }
    [[nodiscard]] const Bytes& bytes() const { return bytes_; }

private:
    void field(ByteView bytes, std::string_view note);
    void integer(std::uint64_t value, std::size_t width, std::string_view name,
                 std::string_view shown);

    std::string lines_;
    Bytes bytes_;
};

}  // namespace bezant
