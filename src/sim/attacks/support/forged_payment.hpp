// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string_view>

#include "core/chain/archive.hpp"
#include "core/crypto/ed25519.hpp"

namespace bezant::sim {

/// A payment that its maker has no right to make.
struct Forgery {
    std::string_view what;  ///< "a payment of another's coin, signed with its own key"
    bool of_victims_coin = false;
    bool under_victims_key = false;
    enum class Worth : std::uint8_t { fair, far_more, a_little_more } worth = Worth::fair;
};

/// Returns all forgeries, in order. Each breaks another rule.
[[nodiscard]] std::span<const Forgery> forgeries();

/// Makes the forged payment, of the largest coin that its owner has on this tip, to the forger.
/// Nothing if there is no coin. Takes time linear in the number of all coins.
[[nodiscard]] std::optional<Transaction> forge(const Forgery& forgery, const Archive& archive,
                                               BlockIndex tip, const SigningKey& forger,
                                               const PublicKey& victim);

}  // namespace bezant::sim
