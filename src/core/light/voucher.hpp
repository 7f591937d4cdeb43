// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/error.hpp"
#include "core/base/result.hpp"
#include "core/crypto/secret.hpp"
#include "core/ledger/transaction.hpp"

namespace bezant::light {

/// A coin and its key, as a link carries them (docs/formats.md, "Links").
struct Voucher {
    using Secret = FixedBytes<struct VoucherSecretTag, 16>;

    Secret secret;
    OutPoint coin;

    friend bool operator==(const Voucher&, const Voucher&) = default;
};

/// A voucher's coin has so much more than its amount, for the fee of redeeming it.
inline constexpr Amount voucher_reserve{1'000};

/// The secrets follow from the issuer's words and a salt in the chain, and tell nothing about these
/// or each other.
[[nodiscard]] Voucher::Secret voucher_secret(const SecretBytes<64>& seed, const PublicKeyHash& salt,
                                             std::uint32_t number);
[[nodiscard]] PublicKeyHash voucher_owner(const Voucher::Secret& secret);

/// Signs a voucher's coin over to a payee. A fee above the reserve comes out of the amount, but
/// takes at most a hundredth of it.
[[nodiscard]] Transaction redemption_of(const Voucher& voucher, Amount amount,
                                        const PublicKeyHash& payee, std::uint64_t fee_rate,
                                        const BlockHash& genesis);

enum class Redeemed : std::uint8_t { now, coin_is_gone };
/// Reads a server's reply to that payment; none if it is silent. An error says nothing about the
/// voucher.
[[nodiscard]] Result<Redeemed> redeemed_in(ByteView reply, const std::string& server);

[[nodiscard]] std::string to_text(const Voucher& voucher);
[[nodiscard]] std::optional<Voucher> voucher_from_text(std::string_view text);

}  // namespace bezant::light
