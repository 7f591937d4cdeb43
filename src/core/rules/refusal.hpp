// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <concepts>
#include <cstdint>
#include <string>
#include <utility>

#include "core/base/amount.hpp"
#include "core/base/hex.hpp"
#include "core/base/result.hpp"
#include "core/base/strong_integer.hpp"
#include "core/ledger/target.hpp"
#include "core/ledger/transaction.hpp"
#include "core/rules/reason.hpp"

namespace bezant {

/// The failure of a check.
[[nodiscard]] inline unexpected<Rejection> refuse(Reason reason, std::string got,
                                                  std::string expected) {
    return unexpected{Rejection{reason, std::move(got), std::move(expected), {}, {}}};
}

/// The failure of a check at one input or output of a transaction.
[[nodiscard]] inline unexpected<Rejection> refuse_at(std::size_t position, Reason reason,
                                                     std::string got, std::string expected) {
    return unexpected{Rejection{
        reason, std::move(got), std::move(expected), {}, static_cast<std::uint32_t>(position)}};
}

/// The failure of a check at one transaction of a block.
[[nodiscard]] inline unexpected<Rejection> refuse_in(std::size_t transaction, Reason reason,
                                                     std::string got, std::string expected) {
    return unexpected{Rejection{
        reason, std::move(got), std::move(expected), static_cast<std::uint32_t>(transaction), {}}};
}

/// Adds to a transaction's rejection its position in the block.
[[nodiscard]] inline unexpected<Rejection> in_transaction(std::size_t position,
                                                          Rejection rejection) {
    rejection.transaction = static_cast<std::uint32_t>(position);
    return unexpected{std::move(rejection)};
}

// These format values for a rejection.
[[nodiscard]] inline std::string shown(Amount amount) { return to_text(amount) + " BZT"; }
[[nodiscard]] inline std::string shown(Height height) {
    return "height " + std::to_string(height.value);
}
[[nodiscard]] inline std::string shown(std::unsigned_integral auto number) {
    return std::to_string(number);
}
template <class Tag>
[[nodiscard]] std::string shown(const FixedBytes<Tag, 32>& hash) {
    return to_hex_reversed(hash.view());
}
[[nodiscard]] std::string shown(const OutPoint& outpoint);
/// Formats a header's target field as eight hexadecimal digits.
[[nodiscard]] std::string shown(CompactTarget target);
/// Describes the signature that was expected.
[[nodiscard]] std::string shown_signature(const PublicKey& key, const Hash256& message);

}  // namespace bezant
