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

// The WebAssembly module of the wallet in a browser. The page's worker does all I/O, and calls
// these functions with JSON requests. A type in backquotes, such as `Club`, is a JSON type of
// page/src/wallet/protocol.ts or desk/protocol.ts. Amounts travel as text, because a JavaScript
// number cannot hold them all. In a club, a *card* is a paper wallet, the *bar* is the wallet that
// sells drinks, a *sign* is a drink's payment code, and the *desk* is the treasurer's page.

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
    /// The reader of the club's books; empty on a network without a currency. It is kept when the
    /// same wallet is loaded again.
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
[[nodiscard]] Answer ask_after_voucher(const Call& call);  ///< a step in learning if it is spent
[[nodiscard]] Answer create(const Call& call);
/// Opens the wallet of a seed phrase, unlocked. If a wallet is open already, the phrase must be its
/// own, and only its password changes.
[[nodiscard]] Answer restore(const Call& call);
/// Decrypts the card's secret in the request's link with the `pin`, and returns it.
[[nodiscard]] Answer unlock_card(const Call& call);
/// Opens the wallet of the secret in the request's `card`. Its wallet file stores no secret.
[[nodiscard]] Answer open_card(const Call& call);
/// Returns a `BlankCard` for the request's `entropy` and `pin`, and keeps nothing of them.
[[nodiscard]] Answer blank_card(const Call& call);
/// Returns the hash of a card's first key, under which the register knows the card.
[[nodiscard]] PublicKeyHash owner_of(const keys::CardSecret& card, const Parameters& network);
/// Opens a wallet from four parts, each after its length (u32): the wallet file, the light wallet's
/// state, its base (a snapshot to which the state adds later changes), and the club's cached books.
/// The last two may be empty. Without any part it only closes the open wallet.
[[nodiscard]] Answer load(const Call& call, ByteView parts);
/// Returns four such parts: wallet file, state, a new base, and the base's checksum. The new base
/// is empty if the stored one, whose checksum is the request's `base`, still serves.
[[nodiscard]] Bytes save(const Call& call);
/// Returns the wallet's seed: the request's `seed`, unless a `password` is given too; else the seed
/// of the request's `card`; else the wallet file's, decrypted with the `password`.
[[nodiscard]] Result<SecretBytes<64>> seed_of(const Call& call);
[[nodiscard]] Answer unlock(const Call& call);
[[nodiscard]] Answer show_words(const Call& call);
/// Returns the seed in hexadecimal. Later requests may give it in place of the password.
[[nodiscard]] Answer show_seed(const Call& call);

// Receiving and paying (wallet_paying.cpp).

/// Parses an amount above 0. If a text is ambiguous, such as "1,000", the page must first ask the
/// user, and send her choice with a decimal point.
[[nodiscard]] Result<Amount> typed_amount(const std::string& typed);
[[nodiscard]] Result<Address> typed_address(const Call& call, const std::string& text);
/// Reads a link of the wallet's network, or an address in any case and with spaces.
[[nodiscard]] Result<light::Link> typed_link(const Call& call, const std::string& text);
/// Unlocks the wallet, signs the order's payment, and locks it again. The payment is only in
/// memory: the worker must store the wallet before it sends the next requests to servers.
[[nodiscard]] Result<Receipt> pay_unlocking(const Call& call, const SendOrder& order);
[[nodiscard]] Answer receive(const Call& call);
[[nodiscard]] Answer read_payee(const Call& call);
/// Returns a warning (`Failure`) if the link names signers that the wallet does not know, or null.
[[nodiscard]] Answer check_link(const Call& call);
/// Returns a `ClubPayee`; null if the register says nothing of the order.
[[nodiscard]] Answer club_payee(const Call& call);
[[nodiscard]] Answer quote(const Call& call);
[[nodiscard]] Answer pay(const Call& call);
/// Pays back what is not yet refunded of the sale in `id` and `output`, so a repeat pays nothing.
/// It also pays nothing if its answer has `needsPassword` set.
[[nodiscard]] Answer refund(const Call& call);
[[nodiscard]] Answer withdraw(const Call& call);  ///< withdraws a request for money
[[nodiscard]] Answer abandon(const Call& call);
[[nodiscard]] Answer read_amount(const Call& call);
[[nodiscard]] Answer payable(const Call& call);  ///< the most that one payment can pay now
[[nodiscard]] Answer picture(const Call& call);  ///< an address's identicon
[[nodiscard]] Answer redeem(const Call& call);
[[nodiscard]] Answer read_redeemed(const Call& call);

// What a member's or the bar's phone knows of its club (wallet_club.cpp).

/// Gives the open wallet a reader of its club, from a books file, unless it has one.
void open_club(const Call& call, ByteView books_file);
/// Succeeds once the register or, with `whole`, all books that this wallet follows are read up to
/// its tip. Until then it fails with `too_early`, or with a real error if no server can deliver.
[[nodiscard]] Result<void> await_club(const Call& call, bool whole);
/// Returns what the register says of a payment, or why it must not be made. It waits (`too_early`)
/// for the register, and for dues also for the books. If no server delivers, it uses the old copy
/// of the register, and treats dues as an ordinary request.
[[nodiscard]] Result<ClubPayment> ask_register(const Call& call, const Address& payee,
                                               Amount amount);
/// Returns the request's `zone` with its `zoneChanges`, which the browser knows.
[[nodiscard]] TimeZone zone_of(const Call& call);
/// Returns a `Club`; null on a network without a currency.
[[nodiscard]] json::value club_json(const Call& call);
/// Returns `club_json`, but waits (`too_early`) until the register is read or no server delivers.
[[nodiscard]] Answer read_club(const Call& call);
/// Tells how the card in `link` relates to the open wallet (`OtherCard`). `card` is its secret.
[[nodiscard]] Answer read_other_card(const Call& call);
/// Returns the request's `invitation` (a link for joining the network), shortened for a QR code.
/// Its first server becomes the request's `page`, unless that is a loopback URL.
[[nodiscard]] Result<light::Link> printed_invitation(const Call& call);

// The treasurer's desk (wallet_desk.cpp and wallet_desk_view.cpp). Each request has the `seed`.

/// Returns the desk's routes. Only desk.wasm has any, so that a member's phone loads less.
[[nodiscard]] std::span<const Route> desk_routes();
/// Reads the request's `amount`, which must be in whole hundredths.
[[nodiscard]] Result<Amount> typed_cents(const Call& call);
/// Returns the club's books at the wallet's tip, with the names that the request's seed decrypts.
/// It waits like `await_club`. The result is valid only during this call.
[[nodiscard]] Result<Treasury> named_treasury(const Call& call);
/// Returns the next step of an order (`DeskStep`), and makes its payment if `isAgreed` is set.
/// Steps follow from the chain, so the caller repeats the order until `isDone` or `isLast`. It
/// fails with `too_early` while a payment of this wallet is unconfirmed.
[[nodiscard]] Answer desk_step(const Call& call);
/// Encrypts the `text` of an order, which may be a name, so that the browser's history may keep it.
/// Only this treasurer's seed opens the result, which an order has as its `sealedText`.
[[nodiscard]] Answer seal_text(const Call& call);
/// Signs the request's `challenge` with the wallet's first key, to prove who is asking.
[[nodiscard]] Answer sign_challenge(const Call& call);
[[nodiscard]] Answer desk_view(const Call& call);
[[nodiscard]] Answer cash_out(const Call& call);
[[nodiscard]] Answer report(const Call& call);
/// Returns the journal as text: in hledger's format if `isForHledger` is set, and else as CSV.
[[nodiscard]] Answer journal(const Call& call);

// What the page shows (wallet_view.cpp).

[[nodiscard]] Answer view(const Call& call);
/// Returns an `Entry` of the history. The payment must concern the wallet.
[[nodiscard]] json::value entry_of(const Call& call, const PaymentFacts& payment);
/// Returns a `PaymentRequest`.
[[nodiscard]] json::value request_of(const Call& call, const RequestReport& report);

}  // namespace bezant::web::wallet
