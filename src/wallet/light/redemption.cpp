// SPDX-License-Identifier: Apache-2.0
#include "wallet/light/redemption.hpp"

#include "wallet/light/messages.hpp"
#include "wallet/light/problem.hpp"

namespace bezant::light {

Result<Redeemed> redeemed_in(ByteView reply, const std::string& server) {
    const auto read = reply_from_bytes(reply);
    if (read && std::holds_alternative<Accepted>(*read)) return Redeemed::now;
    const Refusal* const refusal = read ? std::get_if<Refusal>(&*read) : nullptr;
    if (refusal == nullptr)
        return unexpected{environment_error(server + " does not answer", "try again")};
    if (refusal->why != Refusal::Why::payment)
        return unexpected{environment_error(problem_of(problem_with(*refusal), server).text)};
    // The refused payment spends a voucher's coin. These rules say that the coin is spent or
    // unknown, or that the voucher's key has already paid under the same order id.
    for (const std::string_view rule :
         {"conflict", "missing_parents", "unknown_coin", "coin_already_spent", "id_already_used"})
        if (refusal->rule == rule) return Redeemed::coin_is_gone;
    return unexpected{environment_error(server + " refuses the voucher now (" + refusal->rule + ")",
                                        "keep it, and try again later")};
}

}  // namespace bezant::light
