// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <array>
#include <compare>
#include <cstdint>
#include <string>
#include <string_view>

#include "core/base/bytes.hpp"

namespace bezant::keys {

// The position of a key in the tree is m/44'/coin type'/account'/branch'/index' (BIP 44, but with
// all steps hardened, as SLIP-0010 requires for ed25519). See docs/spec/formats.md, "Keys".

/// The purpose of a key.
enum class KeyBranch : Byte {
    receiving,  ///< addresses to give to payers
    change,     ///< change of own payments
};
inline constexpr std::array key_branches{KeyBranch::receiving, KeyBranch::change};

/// An account on one kind of network. Both numbers must be below child_index_end.
struct KeyAccount {
    std::uint32_t coin_type = 0;
    std::uint32_t account = 0;

    friend bool operator==(const KeyAccount&, const KeyAccount&) = default;
};

/// The position of a key in its account.
struct KeyPath {
    KeyBranch branch{};
    std::uint32_t index = 0;

    friend auto operator<=>(const KeyPath&, const KeyPath&) = default;
};

/// Returns the coin type of a network. If its addresses begin with "bzt" it is "BZT" in ASCII, a
/// number that nobody has registered in SLIP-0044. Otherwise it is 1, which SLIP-0044 reserves for
/// all test networks, so words that were used on a test network never lead to the keys of real
/// money.
[[nodiscard]] std::uint32_t coin_type_of(std::string_view address_prefix);

/// Returns the path as text, such as "m/44'/1'/0'/0'/5'".
[[nodiscard]] std::string to_text(const KeyAccount& account, const KeyPath& path);

}  // namespace bezant::keys
