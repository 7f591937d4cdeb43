// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "core/books/club/voucher.hpp"
#include "core/keys/wallet_file.hpp"
#include "core/light/light_wallet.hpp"
#include "core/text/json.hpp"

namespace bezant::web::wallet {

// The module of the wallet on a phone. page/src/wallet/protocol.ts has its requests and answers.
// Amounts travel as text, because a number of JavaScript cannot hold them all.

/// A wallet file and the light wallet of its keys.
struct OpenWallet {
    OpenWallet(keys::WalletFile opened, light::StoredState stored, keys::Keyring keyring)
        : file(std::move(opened)), light(std::move(stored), std::move(keyring)) {}

    keys::WalletFile file;  ///< its keys may be older than those of `light`
    light::LightWallet light;
};

/// One request of the page.
struct Call {
    std::optional<OpenWallet>& open;
    const json::value& request;
    Time now;

    /// A wallet must be open.
    [[nodiscard]] OpenWallet& wallet() const;
    [[nodiscard]] light::LightWallet& light() const { return wallet().light; }
    [[nodiscard]] UserWallet decider() const { return light().at(now); }
    [[nodiscard]] const Parameters& parameters() const { return light().stored().parameters; }
    [[nodiscard]] std::string text(std::string_view name) const { return text_in(request, name); }
};
using Answer = Result<json::value>;

/// Returns the unit of a network with a currency, and else an empty text.
[[nodiscard]] inline std::string own_unit_of(const Parameters& network) {
    return network.currency.value_or(Currency{}).unit;
}

// Making a wallet, and using its password (wallet_keys.cpp).

[[nodiscard]] Answer read_link(const Call& call);
[[nodiscard]] Answer read_network(const Call& call);
[[nodiscard]] Answer ask_after_voucher(const Call& call);
[[nodiscard]] Answer create(const Call& call);
/// Opens the wallet of some words, unlocked. If theirs is open already, only its password changes.
[[nodiscard]] Answer restore(const Call& call);
/// Opens the wallet of three parts: wallet file, light file and its base, which may be empty. Each
/// part follows its length (u32). Without any part it only closes the wallet that is open.
[[nodiscard]] Answer load(const Call& call, ByteView parts);
/// Returns four such parts: wallet file, light file, a new base, and the checksum of the base. The
/// request has the checksum of the `base` that is stored (light::SplitFile).
[[nodiscard]] Bytes save(const Call& call);
[[nodiscard]] Answer unlock(const Call& call);
[[nodiscard]] Answer show_words(const Call& call);
/// Returns what `unlock` takes in place of the password.
[[nodiscard]] Answer show_seed(const Call& call);

// Receiving and paying (wallet_paying.cpp).

[[nodiscard]] Answer receive(const Call& call);
[[nodiscard]] Answer read_payee(const Call& call);
/// Returns null, or a `Failure` to be shown as a warning.
[[nodiscard]] Answer check_link(const Call& call);
[[nodiscard]] Answer quote(const Call& call);
[[nodiscard]] Answer pay(const Call& call);
/// Gives a sale back, unless that was done. It pays nothing if it answers `needsPassword`.
[[nodiscard]] Answer refund(const Call& call);
[[nodiscard]] Answer withdraw(const Call& call);
[[nodiscard]] Answer abandon(const Call& call);
[[nodiscard]] Answer read_amount(const Call& call);
[[nodiscard]] Answer payable(const Call& call);
[[nodiscard]] Answer picture(const Call& call);
[[nodiscard]] Answer redeem(const Call& call);
[[nodiscard]] Answer read_redeemed(const Call& call);

// What the page shows (wallet_view.cpp).

[[nodiscard]] Answer view(const Call& call);
/// Returns an `Entry` of the history. The payment must concern the wallet.
[[nodiscard]] json::value entry_of(const Call& call, const PaymentFacts& payment);
/// Returns a `PaymentRequest`.
[[nodiscard]] json::value request_of(const Call& call, const RequestReport& report);

}  // namespace bezant::web::wallet
