// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <CLI/CLI.hpp>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "cli/common/flag_values.hpp"
#include "cli/wallet/wallet_location.hpp"
#include "core/base/amount.hpp"

namespace bezant::cli {

/// Limits on the fee. Those that are not given are left to the node or the servers.
struct FeeFlags {
    std::optional<std::uint32_t> fee_rate;
    std::string max_fee;
};
void add_fee_flags(CLI::App& app, FeeFlags& flags);
/// Allows an amount of BZT above 0.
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
};
[[nodiscard]] Result<Payee> payee_of(const PaymentFlags& flags);
/// Refuses a link that is for another network.
[[nodiscard]] Result<void> check_network(const Payee& payee, const BlockHash& genesis);
/// Finds the wallet's node, if it has one, and checks that it has the payee's network.
[[nodiscard]] Result<std::optional<rpc::HttpClient>> node_to_pay(const PaymentFlags& flags,
                                                                 const Payee& payee);

/// These print a warning if a link's epoch is unknown to the wallet, and return whether it is.
bool warn_of_epoch(const light::Fingerprint& epoch, const light::LightWallet& wallet);
bool warn_of_epoch(const light::Fingerprint& epoch, rpc::HttpClient& node);

/// `subject` is the beginning of a sentence, such as "the node has".
[[nodiscard]] Error watch_only_error(const std::string& subject);

/// These convert flags to arguments of the node's payment methods, each in the form NAME=VALUE.
[[nodiscard]] std::vector<std::string> arguments_of(const FeeFlags& flags);
[[nodiscard]] std::vector<std::string> arguments_of(const PaymentFlags& flags, const Payee& payee);

/// The passwords to try on the node's wallet; none if it is unlocked.
[[nodiscard]] Result<std::vector<SecretBuffer>> passwords_for(rpc::HttpClient& node,
                                                              const std::string& file);
/// Pays with the first password that unlocks the wallet. The node unlocks it for this payment only,
/// even if other callers lock or unlock it at the same time.
[[nodiscard]] Result<std::string> pay_by_node(rpc::HttpClient& node, std::string_view method,
                                              std::vector<std::string>& arguments,
                                              std::span<const SecretBuffer> passwords);

struct PaymentCost {
    Amount amount;
    Amount fee;
};

/// Reads amount and fee from a node's answer to `method`.
[[nodiscard]] Result<PaymentCost> cost_in(std::string_view answer, std::string_view method);

}  // namespace bezant::cli
