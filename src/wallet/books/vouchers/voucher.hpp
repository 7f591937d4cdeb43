// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "core/crypto/secret.hpp"
#include "core/ledger/address.hpp"
#include "core/ledger/transaction.hpp"

namespace bezant {

/// A voucher is money in a link, for whoever redeems it first. The link names a coin, and has the
/// secret from which the coin's key follows (docs/spec/formats.md, "Links").
struct Voucher {
    using Secret = FixedBytes<struct VoucherSecretTag, 16>;

    Secret secret;
    OutPoint coin;

    friend bool operator==(const Voucher&, const Voucher&) = default;
};

/// A voucher's coin holds the voucher's amount plus this reserve for the fee of redeeming it. A
/// network with a currency has no fees, and no such reserve.
inline constexpr Amount voucher_reserve{1'000};

/// On a network without a currency, a payment that funds vouchers also pays this amount to a random
/// owner. That owner's bytes are the salt of the vouchers' secrets.
inline constexpr Amount voucher_salt_amount{10'000};

/// The issuer's note of a voucher's output is this text and the member's name. It is for display;
/// no decision depends on it.
inline constexpr std::string_view voucher_note = "voucher for ";

/// On a network without a currency, the address to which a member redeems vouchers gets this label.
/// It is for display, too.
inline constexpr const char* voucher_label = "Voucher";

/// Derives the secret of the voucher with this number among those of one payment. It follows from
/// the issuer's seed and a salt in the chain, and tells nothing about the seed or other vouchers.
[[nodiscard]] Voucher::Secret voucher_secret(const SecretBytes<64>& seed, const PublicKeyHash& salt,
                                             std::uint32_t number);
/// Returns the owner whom the issuer pays, and whose key follows from the secret.
[[nodiscard]] PublicKeyHash voucher_owner(const Voucher::Secret& secret);

/// Signs a voucher's coin over to a payee. A fee above the reserve comes out of the amount, but
/// takes at most 1% of it. On a network with a currency the payee must have a topic, and gets
/// exactly the amount. The ledger accepts an order id once per payer, so `id` is all zeros for the
/// voucher's own coin, and `id_of_misdirected(coin)` for a coin sent to its key by mistake.
[[nodiscard]] Transaction redemption_of(const Voucher& voucher, Amount amount, const Address& payee,
                                        std::uint64_t fee_rate, const BlockHash& genesis,
                                        const OrderId& id = {});

// These convert between a voucher and its hexadecimal digits in a link.
[[nodiscard]] std::string to_text(const Voucher& voucher);
[[nodiscard]] std::optional<Voucher> voucher_from_text(std::string_view text);

}  // namespace bezant
