// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <CLI/CLI.hpp>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "cli/common/flag_values.hpp"
#include "cli/wallet/backend/wallet_location.hpp"
#include "core/base/amount.hpp"
#include "core/ledger/currency.hpp"
#include "wallet/books/user_wallet.hpp"
#include "wallet/light/link.hpp"

namespace bezant::cli {

/// The fee flags. By default the node or the servers estimate the rate, and the limit is 0.1 BZT.
struct FeeFlags {
    std::optional<std::uint32_t> fee_rate;  ///< in units of 0.00000001 BZT per byte
    std::string max_fee;
};
void add_fee_flags(CLI::App& app, FeeFlags& flags);
/// Allows an amount above 0.
[[nodiscard]] ValueCheck allow_amount();
[[nodiscard]] ValueCheck allow_payment_id();

struct PaymentFlags {
    WalletLocation location;
    std::string address;  ///< or a payment link, or a club member's name
    std::string amount;
    FeeFlags fee;
    bool fee_included = false;
};
void add_payment_flags(CLI::App& app, PaymentFlags& flags);

/// Whom to pay and how much, as read from the flags and from a payment link.
struct Payee {
    std::string address;  ///< not yet checked
    std::string amount;   ///< a valid amount above 0, or "all"
    std::string note{};
    light::Fingerprint network{};  ///< the start of the link's genesis hash; empty fits any network
    /// The amount of the one-time request that this pays, or 0. The wallet's earlier payments to
    /// the request's address count towards it, so that their sum never exceeds it.
    Amount requested{};
    light::Fingerprint epoch{};  ///< identifies the list of signers that the link names, if any
    std::string member{};        ///< the name by which the user has called the payee, if any
    /// The amount as typed, if its meaning depends on the currency, as for "1,50" or "1.000".
    std::string doubtful_amount{};
    bool is_epoch_unknown = false;  ///< `open_to_pay` sets it if it cannot recognise `epoch`
};
/// Reads the payee and the amount. It opens no wallet; `open_to_pay` makes the remaining checks.
[[nodiscard]] Result<Payee> payee_of(const PaymentFlags& flags);
/// Returns the address in a link. Any other text is returned as it is.
[[nodiscard]] std::string address_or_link(const std::string& text);

/// Refuses a link whose fingerprint is that of another network. An empty one fits all.
[[nodiscard]] Result<void> check_network(const light::Fingerprint& network,
                                         const BlockHash& genesis);

/// Returns how to give a repeated command this idempotency key: "add --idempotency-key KEY". A key
/// that needs quotes is the user's own, and is not printed: a line break within it would make it
/// another key, which pays again.
[[nodiscard]] std::string key_advice(const std::string& key);

/// Returns the error for paying from a watch-only wallet. `subject` begins it: "the node has".
[[nodiscard]] Error watch_only_error(const std::string& subject);

/// Returns "1.50 BZT (fee 0.00000364 BZT) to ADDRESS". A network with a currency has no fee.
[[nodiscard]] std::string cost_text(Amount amount, Amount fee, const Payee& payee,
                                    const std::optional<Currency>& currency);

void add_idempotency_flag(CLI::App& app, std::string& key);

}  // namespace bezant::cli
