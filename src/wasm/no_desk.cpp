// SPDX-License-Identifier: Apache-2.0
// Takes the place of the treasurer's desk in a member's module.
#include "wasm/wallet.hpp"

namespace bezant::web::wallet {

std::optional<Answer> desk_answer(std::string_view /*name*/, const Call& /*call*/,
                                  const json::value& /*request*/) {
    return std::nullopt;
}

}  // namespace bezant::web::wallet
