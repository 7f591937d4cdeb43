// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string>

#include "core/base/bytes.hpp"
#include "core/base/error.hpp"
#include "core/base/result.hpp"

namespace bezant::light {

/// What a server says of a payment that redeems a voucher.
enum class Redeemed : std::uint8_t {
    now,           ///< it has taken the payment
    coin_is_gone,  ///< the voucher was used, or taken back
};

/// Reads that reply, which is empty if the server was silent. An error says nothing about the
/// voucher, so its holder must keep it.
[[nodiscard]] Result<Redeemed> redeemed_in(ByteView reply, const std::string& server);

}  // namespace bezant::light
