// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <array>
#include <cstdint>
#include <string_view>

namespace bezant {

/// Whether a wallet knows the network's chain, from best to worst (docs/wallet-reference.md).
enum class WalletState : std::uint8_t {
    up_to_date,
    unsure,       ///< newer blocks may exist, but none is on its way
    catching_up,  ///< the node knows that it lacks blocks
    scanning,     ///< the wallet has not read all blocks of the node, for all keys
};

/// Whether the wallet knows of blocks that it has not read. It may then miss coins, payments and
/// used addresses, so it neither pays nor hands out an address.
[[nodiscard]] constexpr bool has_unread_blocks(WalletState state) {
    return state == WalletState::catching_up || state == WalletState::scanning;
}

[[nodiscard]] inline std::string_view to_text(WalletState state) {
    constexpr std::array names{"up_to_date", "unsure", "catching_up", "scanning"};
    return names.at(static_cast<std::size_t>(state));
}

}  // namespace bezant
