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

/// Limits on the fee. Those that are not given are left to the node or the servers.
struct FeeFlags {
    std::optional<std::uint32_t> fee_rate;
    std::string max_fee;
};
void add_fee_flags(CLI::App& app, FeeFlags& flags);
/// Allows an amount above 0.
[[nodiscard]] ValueCheck allow_amount();
[[nodiscard]] ValueCheck allow_payment_id();

/// The flags of a payment.
struct PaymentFlags {
    WalletLocation location;
    std::string address;  ///< or a link
    std::string amount;
    FeeFlags fee;
    bool fee_included = false;
};
void add_payment_flags(CLI::App& app, PaymentFlags& flags);

/// What the flags ask to pay, by an address or by a link.
struct Payee {
    std::string address;  ///< not yet checked
    std::string amount;   ///< a valid one, or "all"
    std::string note{};
    light::Fingerprint network{};  ///< empty if any will do
    Amount requested{};            ///< as in SendOrder
    light::Fingerprint epoch{};
    std::string member{};  ///< the name by which the user has called the payee, if any
    /// The amount as it was typed, if BZT and a club's money read that text differently.
    std::string doubtful_amount{};
    bool is_epoch_unknown = false;  ///< `open_to_pay` sets it
};
[[nodiscard]] Result<Payee> payee_of(const PaymentFlags& flags);
/// Returns the address in a link. Any other text is returned as it is.
[[nodiscard]] std::string address_or_link(const std::string& text);

/// Refuses a link whose fingerprint is that of another network. An empty one fits all.
[[nodiscard]] Result<void> check_network(const light::Fingerprint& network,
                                         const BlockHash& genesis);

/// `subject` is the beginning of a sentence, such as "the node has".
[[nodiscard]] Error watch_only_error(const std::string& subject);

/// Returns "1.50 BZT (fee 0.00000364 BZT) to ADDRESS". A network with a currency has no fee.
[[nodiscard]] std::string cost_text(Amount amount, Amount fee, const Payee& payee,
                                    const std::optional<Currency>& currency);

/// Adds --idempotency-key.
void add_idempotency_flag(CLI::App& app, std::string& key);

}  // namespace bezant::cli
