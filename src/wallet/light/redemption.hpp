// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string>

#include "core/base/bytes.hpp"
#include "core/base/error.hpp"
#include "core/base/result.hpp"

namespace bezant::light {

/// What a server says of a payment that redeems a voucher, which is a link with a coin and its key.
enum class Redeemed : std::uint8_t {
    now,           ///< it has taken the payment
    coin_is_gone,  ///< the voucher was used, or taken back
};

/// Reads the server's reply to the Submit of such a payment; `reply` is empty if none came. An
/// error says nothing about the voucher, so its holder must keep the voucher.
[[nodiscard]] Result<Redeemed> redeemed_in(ByteView reply, const std::string& server);

}  // namespace bezant::light
