// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "club/club_payment.hpp"
#include "club/club_reader.hpp"
#include "core/base/time_zone.hpp"
#include "core/text/message_reader.hpp"
#include "wallet/books/vouchers/voucher.hpp"
#include "wallet/keys/wallet_file.hpp"
#include "wallet/light/light_wallet.hpp"
#include "wasm/wallet_messages.hpp"

namespace bezant::web::wallet {

// The WebAssembly module of the wallet in a browser. The page's worker does all I/O, and calls the
// functions of `Routes` with JSON. The types `page::...` are those messages (wallet_messages.hpp),
// and `Only<"x">` is a message with the one member x. After `Routes` come the helpers that the
// module's files share.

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
    page::Context context;  ///< what the worker adds: password, settings, random bytes
    Time now;

    /// A wallet must be open.
    [[nodiscard]] LoadedWallet& wallet() const;
    [[nodiscard]] light::LightWallet& light() const { return wallet().light; }
    [[nodiscard]] UserWallet decider() const { return light().at(now); }
    [[nodiscard]] const Parameters& parameters() const { return light().stored().parameters; }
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

/// The requests that the module answers. The worker calls each by its name in camelCase.
struct Routes {
    using LinkText = Only<"link">;

    // Servers (wallet.cpp).

    /// Returns the worker's next work: HTTP requests, what to store, and when to call again.
    static Result<page::Turn> turn(const Call& call, const LinkText& opened);
    /// Reports that one of those HTTP requests has failed.
    static Result<void> failed(const Call& call, const page::FailedPost& post);
    /// Retries all servers at once, as after the device has slept.
    static Result<void> wake(const Call& call);
    static Result<void> add_server(const Call& call, const LinkText& text);
    static Result<void> remove_server(const Call& call, const Only<"url">& url);
    static Result<void> acknowledge_servers(const Call& call);
    /// Starts to check the forced handover that an invitation names, so that the user can `accept`
    /// it. A payment link is ignored: a user who only means to pay might accept by habit.
    static Result<void> consider(const Call& call, const LinkText& text);
    /// Accepts that handover, given the number of undone payments that the user was shown.
    static Result<void> accept(const Call& call, const Only<"undone", std::size_t>& undone);
    static Result<std::string> invite(const Call& call, const Only<"server">& server);

    // Making a wallet, and using its password (wallet_keys.cpp).

    /// Parses a link. The result has a request for its server, whose reply goes into `Joining`.
    static Result<page::Link> link(const Call& call, const LinkText& text);
    static Result<page::Network> network(const Call& call, const page::Joining& joining);
    /// Returns whether the link's voucher is spent, or the next server request to find that out.
    static Result<page::VoucherStep> voucher(const Call& call,
                                             const page::VoucherQuestion& question);
    static Result<page::Words> create(const Call& call, const page::Joining& joining);
    /// Opens the wallet of a seed phrase, unlocked. If a wallet is open already, the phrase must be
    /// its own, and only its password changes.
    static Result<void> restore(const Call& call, const page::Restoring& request);
    /// Decrypts the card's secret in a link with its PIN, and returns it.
    static Result<std::string> unlock_card(const Call& call,
                                           const Joined<LinkText, Only<"pin">>& request);
    /// Opens the wallet of the card secret in `context.card`. Its wallet file stores no secret.
    static Result<void> card(const Call& call, const page::Joining& joining);
    /// Makes a new card to print, from `context.entropy` and a random PIN. It stores neither.
    static Result<page::BlankCard> blank_card(const Call& call,
                                              const Joined<page::Joining, Only<"pin">>& request);
    static Result<void> unlock(const Call& call);
    static Result<page::Words> words(const Call& call);  ///< returns the seed phrase
    /// Returns the seed in hexadecimal. Later requests may give it in place of the password.
    static Result<std::string> seed(const Call& call);

    // Receiving and paying (wallet_paying.cpp).

    static Result<page::PaymentRequest> receive(const Call& call, const page::Receiving& request);
    static Result<page::Payee> payee(const Call& call, const Only<"text">& typed);
    /// Returns a warning if the link names signers that the wallet does not know.
    static Result<std::optional<page::Failure>> check_link(const Call& call, const LinkText& text);
    /// Returns what the register says of the order, if anything. Fails for withdrawn signs or dues.
    static Result<std::optional<page::ClubPayee>> club_payee(const Call& call,
                                                             const page::Order& sent);
    /// Returns what an order would cost, or the earlier payment that seems to have paid it.
    static Result<std::variant<page::Quote, page::Paid>> quote(const Call& call,
                                                               const page::Order& sent);
    static Result<page::Paid> pay(const Call& call, const page::QuotedOrder& sent);
    /// Refunds the rest of a sale, so a repeat pays nothing. If the sum needs a password and none
    /// is given, it only says so.
    static Result<page::Refunded> refund(const Call& call, const page::SaleName& name);
    /// Withdraws a request for money.
    static Result<void> withdraw(const Call& call, const Only<"address">& typed);
    static Result<void> abandon(const Call& call, const Only<"id", TransactionId>& id);
    /// Returns the one or two amounts that a text such as "1,000" may mean.
    static Result<std::vector<std::string>> amount(const Call& call, const Only<"text">& typed);
    /// Returns the most that one payment can pay now.
    static Result<std::string> payable(const Call& call);
    /// Returns an address's identicon in SVG.
    static Result<std::string> picture(const Call& call, const Only<"address">& typed);
    /// Returns the HTTP requests that redeem a voucher. `redeemed` checks their replies.
    static Result<std::vector<page::Post>> redeem(const Call& call,
                                                  const page::Redemption& request);
    static Result<void> redeemed(const Call& call,
                                 const Only<"replies", std::vector<std::string>>& replies);

    // What the page shows (wallet_view.cpp and wallet_club.cpp).

    static Result<page::View> view(const Call& call, const page::Viewing& request);
    /// Returns all payments in CSV.
    static Result<std::string> statement(const Call& call);
    /// Returns `club_of`. It fails with `too_early` while the register is still being fetched.
    static Result<std::optional<page::Club>> club(const Call& call);
    /// Tells how a link's card relates to the open wallet. `context.card` has the card's secret.
    static Result<page::OtherCard> other_card(const Call& call, const LinkText& text);
};
BOOST_DESCRIBE_STRUCT(Routes, (),
                      (turn, failed, wake, add_server, remove_server, acknowledge_servers, consider,
                       accept, invite, link, network, voucher, create, restore, unlock_card, card,
                       blank_card, unlock, words, seed, receive, payee, check_link, club_payee,
                       quote, pay, refund, withdraw, abandon, amount, payable, picture, redeem,
                       redeemed, view, statement, club, other_card))

using Answer = Result<json::value>;

/// Reads a request. A member that is missing or wrong keeps its default. But a wrong item of a list
/// stops the module, because an order without its members may concern all of them.
template <class Request>
[[nodiscard]] Request request_in(const json::value& value) {
    Request request{};
    Misfit misfit;
    read_message<Dialect::page>(value, request, misfit);
    CHECK(!misfit.has_broken_list, "the page's lists have items of the right type");
    return request;
}

/// Dispatches a request to the function of `Table` with this name. Returns nothing if none has it.
template <class Table>
[[nodiscard]] std::optional<Answer> answer_by(std::string_view name, const Call& call,
                                              const json::value& request) {
    std::optional<Answer> answer;
    visit_route<Table>(name, [&]<class Value, class... Request>(
                                 Result<Value> (*route)(const Call&, const Request&...)) {
        const Result<Value> result = route(call, request_in<Request>(request)...);
        answer = result ? Answer{} : unexpected{result.error()};
        if constexpr (!std::is_void_v<Value>)
            if (result) answer = page_json(*result);
    });
    return answer;
}
/// Dispatches to `DeskRoutes` in desk.wasm. In a member's module it returns nothing.
[[nodiscard]] std::optional<Answer> desk_answer(std::string_view name, const Call& call,
                                                const json::value& request);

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

/// Decodes hexadecimal text, and gives no bytes for any other.
[[nodiscard]] inline Bytes bytes_of(std::string_view hex) {
    return from_hex(hex).value_or(Bytes{});
}

// wallet_keys.cpp

/// Returns the hash of a card's first key, under which the register knows the card.
[[nodiscard]] PublicKeyHash owner_of(const keys::CardSecret& card, const Parameters& network);
/// Opens a wallet from four parts, each after its length (u32): the wallet file, the light wallet's
/// state, its base (a snapshot to which the state adds later changes), and the club's cached books.
/// The last two may be empty. Without any part it only closes the open wallet.
[[nodiscard]] Result<void> load(const Call& call, ByteView parts);
/// Returns four such parts: wallet file, state, a new base, and the base's checksum. The new base
/// is empty if the browser's stored one (checksum `context.base`) is still valid.
[[nodiscard]] Bytes save(const Call& call);
/// Returns the wallet's seed from the first that applies: `context.seed` if no password is given,
/// `context.card`, or the wallet file, decrypted with `context.password`.
[[nodiscard]] Result<SecretBytes<64>> seed_of(const Call& call);

// wallet_paying.cpp

/// Parses an amount above 0. If a text is ambiguous, such as "1,000", the page must first ask the
/// user, and send her choice with a decimal point.
[[nodiscard]] Result<Amount> typed_amount(const std::string& typed);
[[nodiscard]] Result<Address> typed_address(const Call& call, const std::string& text);
/// Reads a link of the wallet's network, or an address in any case and with spaces.
[[nodiscard]] Result<light::Link> typed_link(const Call& call, const std::string& text);
/// Unlocks the wallet, signs the order's payment, and locks it again. The payment is only in
/// memory: the worker must store the wallet before it sends the next requests to servers.
[[nodiscard]] Result<Receipt> pay_unlocking(const Call& call, const SendOrder& order);
[[nodiscard]] page::Payee payee_of(const light::Link& link);

// wallet_club.cpp

/// Gives the open wallet a reader of its club, from a books file, unless it has one.
void open_club(const Call& call, ByteView books_file);
/// Succeeds once the register is read up to the wallet's tip; `whole` also requires the other
/// books. Until then it fails with `too_early`, or with a real error if no server can deliver.
[[nodiscard]] Result<void> await_club(const Call& call, bool whole);
/// Returns what the register says of a payment, or why it must not be made. It waits (`too_early`)
/// for the register, and for dues also for the books. If no server delivers, it uses the old copy
/// of the register, and treats dues as an ordinary request.
[[nodiscard]] Result<ClubPayment> ask_register(const Call& call, const Address& payee,
                                               Amount amount, std::uint32_t quantity);
/// Returns the time zone in the context, with the UTC offsets that the browser has supplied.
[[nodiscard]] TimeZone zone_of(const Call& call);
/// Returns what the register says of this wallet; nothing on a network without a currency.
[[nodiscard]] std::optional<page::Club> club_of(const Call& call);
/// Returns `context.invitation`, shortened for a QR code. `context.page`, the URL of the page's
/// server, replaces its first server, unless that URL is a loopback one.
[[nodiscard]] Result<light::Link> printed_invitation(const Call& call);

// wallet_view.cpp

/// Returns a payment's row in the history. The payment must concern the wallet.
[[nodiscard]] page::Entry entry_of(const Call& call, const PaymentFacts& payment);
[[nodiscard]] page::PaymentRequest request_of(const Call& call, const RequestReport& report);

}  // namespace bezant::web::wallet
