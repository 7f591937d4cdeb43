// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string>
#include "core/ledger/transaction.hpp"

namespace bezant::light {

/// Returns an address's identicon as SVG. It has 19 bits, so it shows a mix-up, but a forger can
/// match it.
[[nodiscard]] std::string picture_of(const PublicKeyHash& owner);

}  // namespace bezant::light
