// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <optional>

#include "core/base/phrase.hpp"

namespace bezant {

/// A reason to think that an order is not what its user means (docs/wallet-reference.md, "Doubts").
enum class Doubt : std::uint8_t {
    repeat,
    old_run,
    sum_row,
    unconfirmed,
    left,
    lost_wallet,
    similar_name,
    paid_dues,
    paid_ahead,
    cash_box,
    other_signers,
    unread_books,
};

/// A sentence on why somebody may not want what she has ordered.
struct Warning {
    Phrase text;
    std::optional<Doubt> doubt{};  ///< if there is one, a script must accept it by name
};

}  // namespace bezant
