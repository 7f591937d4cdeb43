// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "club/club_payment.hpp"
#include "club/club_reader.hpp"
#include "core/base/time_zone.hpp"
#include "core/text/json.hpp"
#include "wallet/books/vouchers/voucher.hpp"
#include "wallet/keys/wallet_file.hpp"
#include "wallet/light/light_wallet.hpp"

namespace bezant::web::wallet {

// The module of the wallet on a phone. page/src/wallet/protocol.ts has its requests and answers.
// Amounts travel as text, because a number of JavaScript cannot hold them all.

/// A wallet file and the light wallet of its keys.
struct LoadedWallet {
    LoadedWallet(keys::WalletFile opened, light::StoredState stored, keys::Keyring keyring)
        : file(std::move(opened)), light(std::move(stored), std::move(keyring)) {}

    keys::WalletFile file;  ///< its keys may be older than those of `light`
    light::LightWallet light;
};

/// One request of the page.
struct Call {
    std::optional<LoadedWallet>& open;
    /// The books of the open wallet's club, if it has one. They outlast loading the same wallet
    /// again.
    std::optional<light::ClubReader>& club;
    const json::value& request;
    Time now;

    /// A wallet must be open.
    [[nodiscard]] LoadedWallet& wallet() const;
    [[nodiscard]] light::LightWallet& light() const { return wallet().light; }
    [[nodiscard]] UserWallet decider() const { return light().at(now); }
    [[nodiscard]] const Parameters& parameters() const { return light().stored().parameters; }
    [[nodiscard]] std::string text(std::string_view name) const { return text_in(request, name); }
    [[nodiscard]] std::string text_of(const Address& address) const {
        return address_of(address, parameters().address_prefix);
    }
    [[nodiscard]] WalletStatement statement() const {
        return wallet_statement(light().books(), light().keyring(), light().stored().records);
    }
    [[nodiscard]] BlockName tip() const {
        const light::Checkpoint& top = light().stored().chain.tip();
        return {top.height(), top.hash};
    }
};
using Answer = Result<json::value>;

struct Route {
    std::string_view path;
    Answer (*answer)(const Call&);
};

/// Says that a request cannot be answered yet. The worker repeats it after the next reply of a
/// server.
[[nodiscard]] inline unexpected<Error> too_early() {
    return unexpected{Error{.kind = ErrorKind::interrupted}};
}

[[nodiscard]] inline std::string text_unless_zero(Amount amount) {
    return amount == Amount{} ? "" : to_text(amount);
}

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
/// Returns the secret of the locked card in the request's link, given its `pin`.
[[nodiscard]] Answer unlock_card(const Call& call);
/// Opens the wallet of the request's `card`, which is a secret. Its file has none.
[[nodiscard]] Answer open_card(const Call& call);
/// Returns a `BlankCard` for the request's `entropy` and `pin`, and keeps nothing of them.
[[nodiscard]] Answer blank_card(const Call& call);
/// Returns the lasting owner of a card.
[[nodiscard]] PublicKeyHash owner_of(const keys::CardSecret& card, const Parameters& network);
/// Opens the wallet of four parts: wallet file, light file, its base and the books file. The last
/// two may be empty. Each part follows its length (u32). Without any part it only closes the wallet
/// that is open.
[[nodiscard]] Answer load(const Call& call, ByteView parts);
/// Returns four such parts: wallet file, light file, a new base, and the checksum of the base. The
/// request has the checksum of the `base` that is stored (light::SplitFile).
[[nodiscard]] Bytes save(const Call& call);
/// Returns the seed of the request's `password`, or else of its `card`, or else its `seed`.
[[nodiscard]] Result<SecretBytes<64>> seed_of(const Call& call);
[[nodiscard]] Answer unlock(const Call& call);
[[nodiscard]] Answer show_words(const Call& call);
/// Returns what `unlock` takes in place of the password.
[[nodiscard]] Answer show_seed(const Call& call);

// Receiving and paying (wallet_paying.cpp).

/// Reads an amount above 0. The page has asked about one with two readings, and writes it with a
/// point.
[[nodiscard]] Result<Amount> typed_amount(const std::string& typed);
[[nodiscard]] Result<Address> typed_address(const Call& call, const std::string& text);
/// Reads a link of the wallet's network, or an address in any case and with spaces.
[[nodiscard]] Result<light::Link> typed_link(const Call& call, const std::string& text);
/// Signs and keeps a payment, and locks the wallet again.
[[nodiscard]] Result<Receipt> pay_unlocking(const Call& call, const SendOrder& order);
[[nodiscard]] Answer receive(const Call& call);
[[nodiscard]] Answer read_payee(const Call& call);
/// Returns null, or a `Failure` to be shown as a warning.
[[nodiscard]] Answer check_link(const Call& call);
/// Returns a `ClubPayee`; null if the register says nothing of the order.
[[nodiscard]] Answer club_payee(const Call& call);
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

// What a member's or the bar's phone knows of its club (wallet_club.cpp).

/// Gives the open wallet a reader of its club, from a books file, unless it has one.
void open_club(const Call& call, ByteView books_file);
/// Fails with `too_early` until the register is read or, if they must be `whole`, the books are at
/// the wallet's tip. It fails otherwise if no server will tell that now.
[[nodiscard]] Result<void> await_club(const Call& call, bool whole);
/// Returns what the register says of a payment. It waits for the register, and for dues also for
/// the books. It judges by what it has if no server tells more.
[[nodiscard]] Result<ClubPayment> ask_register(const Call& call, const Address& payee,
                                               Amount amount);
/// Returns the request's `zone` with its `zoneChanges`, which the browser knows.
[[nodiscard]] TimeZone zone_of(const Call& call);
/// Returns a `Club`; null on a network without a currency.
[[nodiscard]] json::value club_json(const Call& call);
/// Does the same once the register is read, or no server will tell it now.
[[nodiscard]] Answer read_club(const Call& call);
/// Returns an `OtherCard` for the request's `link`, and for its secret `card` if that is known.
[[nodiscard]] Answer read_other_card(const Call& call);
/// Returns the request's `invitation` as a printed code needs it. It names the `page`, unless
/// that is on loopback.
[[nodiscard]] Result<light::Link> printed_invitation(const Call& call);

// The treasurer's desk (wallet_desk.cpp and wallet_desk_view.cpp). Each request has the `seed`.

/// Returns its requests. Only desk.wasm has any, so that a member's phone loads less.
[[nodiscard]] std::span<const Route> desk_routes();
/// Reads the request's `amount`, which must be in whole hundredths.
[[nodiscard]] Result<Amount> typed_cents(const Call& call);
/// Returns the books with all names, once they are at the wallet's tip. They are valid for this
/// call.
[[nodiscard]] Result<Treasury> named_treasury(const Call& call);
/// Returns a `DeskStep`. If the request `isAgreed`, it makes the step's payment.
[[nodiscard]] Answer desk_step(const Call& call);
/// Encrypts the `text` of an order, which may be a name, so that the browser's history may keep it.
/// Only this treasurer's seed opens the result, which an order has as its `sealedText`.
[[nodiscard]] Answer seal_text(const Call& call);
[[nodiscard]] Answer sign_challenge(const Call& call);
[[nodiscard]] Answer desk_view(const Call& call);
[[nodiscard]] Answer cash_out(const Call& call);
[[nodiscard]] Answer report(const Call& call);
/// Returns the text of a file, which `isForHledger` or else CSV.
[[nodiscard]] Answer journal(const Call& call);

// What the page shows (wallet_view.cpp).

[[nodiscard]] Answer view(const Call& call);
/// Returns an `Entry` of the history. The payment must concern the wallet.
[[nodiscard]] json::value entry_of(const Call& call, const PaymentFacts& payment);
/// Returns a `PaymentRequest`.
[[nodiscard]] json::value request_of(const Call& call, const RequestReport& report);

}  // namespace bezant::web::wallet
