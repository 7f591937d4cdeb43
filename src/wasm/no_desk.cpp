// SPDX-License-Identifier: Apache-2.0
// Takes the place of the treasurer's desk in a member's module.
#include "wasm/wallet.hpp"

namespace bezant::web::wallet {

std::span<const Route> desk_routes() { return {}; }

}  // namespace bezant::web::wallet
