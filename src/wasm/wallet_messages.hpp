// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "wallet/light/message_values.hpp"
#include "web/api/failure_json.hpp"

// The JSON messages between the wallet in a browser and its WebAssembly module. The page sends
// requests through a worker, which does all I/O; `Routes` in wasm/wallet.hpp answers them.
// `Only<"x", T>` is an object with one member x (by default a string), `Joined` has the members of
// two objects, `OneOf` is a string enum, and an empty `Omitted` member is left out.
// Amounts are text in the network's unit, such as "2.50", because a JavaScript number cannot hold
// them all. Times are seconds since 1970.
namespace bezant::web::page {

/// Secrets, randomness and settings that any request may have beside its own members.
struct Context {
    std::string password;
    std::string seed;   ///< in hexadecimal; it serves in place of the password
    std::string card;   ///< the secret of a paper wallet, in hexadecimal; it needs no password
    std::string limit;  ///< what the owner may pay in a day without her password
    /// These are random bytes in hexadecimal.
    std::string entropy;
    std::string salt;
    std::string nonce;
    bool is_desk = false;    ///< a new password is that of a treasurer
    std::string base;        ///< the checksum of the snapshot that the browser has stored
    std::string page;        ///< the URL of the page's own server
    std::string invitation;  ///< the link with which others join the network
    std::string own_name;    ///< that the owner's links state
    std::string device_zone;
    std::string zone;  ///< the time zone in which days are counted
    /// From each time on, that zone is so many seconds ahead of UTC.
    std::vector<std::pair<std::uint32_t, std::int32_t>> zone_changes;
};
BOOST_DESCRIBE_STRUCT(Context, (),
                      (password, seed, card, limit, entropy, salt, nonce, is_desk, base, page,
                       invitation, own_name, device_zone, zone, zone_changes))

// Servers and links.

/// An HTTP request that the worker makes. The body is in hexadecimal.
struct Post {
    std::string url;
    std::string body;
};
BOOST_DESCRIBE_STRUCT(Post, (), (url, body))

struct Outgoing : Post {
    std::uint64_t number = 0;
    bool is_waiting = false;  ///< the server may hold it until there is news
};
BOOST_DESCRIBE_STRUCT(Outgoing, (Post), (number, is_waiting))
using FailedPost = Joined<Only<"number", std::uint64_t>, Only<"why">>;

/// The worker's next work: what to post, whether to store wallet and books, and when to ask again.
struct Turn {
    std::vector<Outgoing> requests;
    bool is_changed = false;
    bool are_books_changed = false;
    std::string zone;                     ///< of the club's days; empty if it has none
    bool is_settled = false;              ///< each server has told all that it knows, or has failed
    std::optional<std::int64_t> next_at;  ///< in milliseconds since 1970
};
BOOST_DESCRIBE_STRUCT(Turn, (),
                      (requests, is_changed, are_books_changed, zone, is_settled, next_at))

/// What a link asks for, or what the payer has typed. What is missing is empty.
struct Payee {
    std::string address;
    std::string amount;
    std::string note;
    light::Link::Kind kind{};
    std::string claimed_name;  ///< as the link states it. Nothing verifies it
    std::string epoch;  ///< the signers that the link names. Nothing verifies it, so never show it
};
BOOST_DESCRIBE_STRUCT(Payee, (), (address, amount, note, kind, claimed_name, epoch))

/// A parsed link. Its Post asks the link's server which network it serves.
struct Link : Payee, Post {
    std::string server{};
    std::vector<std::string> further_servers{};
    std::string network{};
    bool is_voucher = false;
    std::string card{};     ///< the secret of a card without a PIN; or empty
    std::string card_id{};  ///< names any card, without revealing its secret; or empty
};
BOOST_DESCRIBE_STRUCT(Link, (Payee, Post),
                      (server, further_servers, network, is_voucher, card, card_id))

/// A link's text, and the server's reply to that Post. A new wallet is made from these.
struct Joining {
    std::string link;
    std::string reply;
    Omitted<std::string> stand_in;  ///< a further server that has replied in place of the first
};
BOOST_DESCRIBE_STRUCT(Joining, (), (link, reply, stand_in))

struct Network {
    std::string network;  ///< its fingerprint
    std::string name;
    std::string unit;  ///< of a club's own money; empty for BZT
};
BOOST_DESCRIBE_STRUCT(Network, (), (network, name, unit))

// Keys and vouchers.

struct Restoring : Joining {
    std::string words;
    std::string passphrase;
    std::uint32_t gap_limit = 0;
};
BOOST_DESCRIBE_STRUCT(Restoring, (Joining), (words, passphrase, gap_limit))

struct Words {
    std::string words;
    bool has_passphrase = false;
};
BOOST_DESCRIBE_STRUCT(Words, (), (words, has_passphrase))

/// A new paper wallet, to be printed.
struct BlankCard {
    std::string secret_link;
    std::string pin;  ///< without it, the secret link opens nothing
    std::string public_link;
    std::string address;
    std::string words;
};
BOOST_DESCRIBE_STRUCT(BlankCard, (), (secret_link, pin, public_link, address, words))

/// How a card relates to the open wallet. A "replacement" is the present wallet of the same member,
/// or of the same bar. A "locked" card first needs its PIN.
using OtherCard = OneOf<"locked", "same", "bar", "replacement", "other">;

// The page learns in steps whether a voucher is spent. It posts each step's `body` to the server,
// and passes the reply back as `last`. An empty `body` means that `is_used` is the answer.
using VoucherQuestion = Joined<Joining, Only<"last", Omitted<std::string>>>;
using VoucherStep = Joined<Only<"body">, Only<"is_used", bool>>;

struct Redemption {
    std::string link;
    bool is_warned = false;  ///< the owner has seen the warning of `check_link`
    bool is_meant = false;   ///< she has agreed that the voucher is for this wallet
};
BOOST_DESCRIBE_STRUCT(Redemption, (), (link, is_warned, is_meant))

// Receiving and paying.

/// Asks the wallet to make a PaymentRequest.
struct Receiving {
    std::string amount;  ///< empty if the payer chooses
    std::string note;
    bool is_standing = false;
    std::string key;  ///< random; a repeat with the same key makes no second request
};
BOOST_DESCRIBE_STRUCT(Receiving, (), (amount, note, is_standing, key))

struct PaymentRequest : Payee {
    std::string fragment{};  ///< the link from its # on
    std::uint32_t time = 0;
    RequestState state{};
    std::string received{};                 ///< with a confirmation; empty if it is 0
    std::string waiting{};                  ///< without one; empty if it is 0
    std::vector<TransactionId> payments{};  ///< those that the history lists
};
BOOST_DESCRIBE_STRUCT(PaymentRequest, (Payee), (fragment, time, state, received, waiting, payments))

/// A payment to make. The page gets a Quote for it, sends a QuotedOrder, and gets Paid. A browser's
/// history stores orders, so the members' names must not change.
struct Order : Payee {
    std::string key;                  ///< the idempotency key
    bool may_repeat = false;          ///< pay even if an equal payment exists
    Omitted<std::uint32_t> quantity;  ///< of a drink with a price; at most quantity_max
};
BOOST_DESCRIBE_STRUCT(Order, (Payee), (key, may_repeat, quantity))

/// An order with the figures of the Quote that the owner has seen.
struct QuotedOrder : Order {
    std::string fee;
    std::string total;
    std::uint64_t fee_rate = 0;
};
BOOST_DESCRIBE_STRUCT(QuotedOrder, (Order), (fee, total, fee_rate))

/// The sale to refund: a payment's id, and the position of one of its outputs.
using SaleName = Joined<Only<"id", TransactionId>, Only<"output", std::optional<std::uint32_t>>>;
using Refunded = Only<"needs_password", bool>;

/// A payee for whom the register vouches, as in ClubPayment.
struct ClubPayee {
    OneOf<"sign", "dues", "cashOut"> kind;
    std::string bar;  ///< empty for the club itself
    std::string note;
    std::string run;
    std::string price;  ///< a sign costs this times the order's quantity, whatever its link says
    bool is_for_other = false;  ///< the dues are charged to another member than this wallet's
};
BOOST_DESCRIBE_STRUCT(ClubPayee, (), (kind, bar, note, run, price, is_for_other))

/// As bezant::PaymentState.
using PaymentState = OneOf<"not_sent", "on_its_way", "final", "failed", "abandoned">;

/// A payment in the history.
struct Entry {
    TransactionId id;
    bool is_outgoing = false;
    bool is_reward = false;
    bool is_voucher = false;  ///< it redeems a voucher. The stored note is then English
    bool is_refund = false;   ///< it gives a sale back. Name and note are those of the purchase
    PaymentState state;
    PaymentStatus status{};    ///< says why it has that state
    bool can_abandon = false;  ///< the owner may abandon it now
    bool is_undone = false;    ///< its block has left the chain, and no server has it now
    bool is_final = false;     ///< its block is signed
    std::string amount;        ///< without the fee
    std::string fee;           ///< empty unless this wallet pays it
    std::string address;       ///< of the payee; empty if the wallet pays only itself
    std::string note;
    std::string name;  ///< under which the payee was paid
    /// What the club's register says it is. For dues, name and note are the charge and its run.
    OneOf<"", "dues", "topUp", "cashOut", "fromClub", "takings", "move"> purpose{};
    std::uint64_t quantity = 1;  ///< how often it has paid a sign's price
    std::int64_t time = 0;
    std::uint32_t confirmations = 0;
    std::uint32_t weighed_confirmations = 0;
    std::optional<Height> height;
};
BOOST_DESCRIBE_STRUCT(Entry, (),
                      (id, is_outgoing, is_reward, is_voucher, is_refund, state, status,
                       can_abandon, is_undone, is_final, amount, fee, address, note, name, purpose,
                       quantity, time, confirmations, weighed_confirmations, height))

/// What the wallet knows of a payee.
struct Acquaintance {
    bool was_paid = false;
    std::string name;  ///< under which she was paid: the claimed name if it is one, or the first
    bool is_name_taken = false;  ///< the wallet has paid the claimed name, but only to others
};
BOOST_DESCRIBE_STRUCT(Acquaintance, (), (was_paid, name, is_name_taken))

/// What an order would cost, for the owner to confirm.
struct Quote {
    Acquaintance payee;
    bool needs_password = false;
    std::string amount;
    std::string fee;
    std::string total;
    std::uint64_t fee_rate = 0;
    bool is_own = false;
    std::optional<Entry> earlier{};  ///< the last payment of this amount to this address
};
BOOST_DESCRIBE_STRUCT(Quote, (),
                      (payee, needs_password, amount, fee, total, fee_rate, is_own, earlier))

struct Paid {
    Entry paid;
    /// Whether this call made the payment, an earlier call for this order, or another order.
    OneOf<"call", "order", "other"> by;
};
BOOST_DESCRIBE_STRUCT(Paid, (), (paid, by))

// What the page shows.

/// A payment to a standing request. Amount and note are those of this output.
struct Sale : Entry {
    std::size_t output = 0;
    std::string price{};  ///< empty if the payer chooses
    bool is_short = false;
    /// The wallet has standing requests, and this is none of them, so its price proves nothing.
    bool is_foreign = false;
    bool is_outdated = false;              ///< the register had withdrawn its sign
    std::optional<PaymentState> refund{};  ///< empty if none was tried
    bool can_refund = false;
    bool is_fresh = false;  ///< it was made in the last minutes
};
BOOST_DESCRIBE_STRUCT(Sale, (Entry),
                      (output, price, is_short, is_foreign, is_outdated, refund, can_refund,
                       is_fresh))

/// The final sales of a day, less their final refunds.
struct DayTotal {
    std::size_t count = 0;
    std::string sum;
};
BOOST_DESCRIBE_STRUCT(DayTotal, (), (count, sum))

/// The sales of all standing requests.
struct Till {
    std::vector<Sale> sales;  ///< newest first, by the order of the chain
    std::int64_t hour = 0;    ///< at which a day begins in that `zone`
    std::string zone;
    DayTotal today;
    DayTotal yesterday;
    /// The wallet's money, less the last hour's sales, which may need a refund; empty if it is 0.
    std::string spare;
    /// By how much the newest sale's block differs from this phone's clock; 0 if that is little.
    std::int64_t clock_error_minutes = 0;
};
BOOST_DESCRIBE_STRUCT(Till, (), (sales, hour, zone, today, yesterday, spare, clock_error_minutes))

/// A wallet that the register has replaced, or calls lost. Its amounts are empty if they are 0.
struct FormerCard {
    std::string successor;  ///< the address of the present card; empty while there is none
    std::string holds;      ///< what the chain has on it, also while a move is pending
    std::string movable;    ///< what one payment can move now
};
BOOST_DESCRIBE_STRUCT(FormerCard, (), (successor, holds, movable))

struct Dues {
    std::string address;
    std::string amount;
    std::string note;
    std::string run;
};
BOOST_DESCRIBE_STRUCT(Dues, (), (address, amount, note, run))

/// What a club's register says of this wallet.
struct Club {
    OneOf<"", "member", "bar", "replaced"> role;  ///< the last is a member's or bar's former card
    std::optional<FormerCard> former{};           ///< only if it is replaced
    bool has_former = false;                      ///< it may have replaced another wallet
    bool is_read = false;                         ///< if false, the other fields may be out of date
    bool is_outdated = false;  ///< a later version has written what this page cannot read
    std::string address;
    std::string bar;                          ///< the bar's name
    std::string treasurer;                    ///< her address
    std::optional<std::vector<Dues>> dues{};  ///< still to pay; empty while the books are behind
};
BOOST_DESCRIBE_STRUCT(Club, (),
                      (role, former, has_former, is_read, is_outdated, address, bar, treasurer,
                       dues))

struct Problem {
    std::string_view kind;
    std::string text;  ///< in English; it may have a technical reason that the phrase leaves out
    Written<Phrase> phrase;
};
BOOST_DESCRIBE_STRUCT(Problem, (), (kind, text, phrase))

struct Progress {
    Height start;  ///< the wallet has checked the headers from here to `checked`
    Height checked;
    Height scanned;  ///< it has its payments up to here
    Height target;
};
BOOST_DESCRIBE_STRUCT(Progress, (), (start, checked, scanned, target))

struct Balance {
    std::string own;
    std::string incoming;  ///< empty if it is 0
    std::string immature;  ///< empty if it is 0
};
BOOST_DESCRIBE_STRUCT(Balance, (), (own, incoming, immature))

using Server = Joined<Only<"url">, Only<"is_synced", bool>>;

/// The forced handover that the opened link names, until the owner decides.
struct Handover {
    std::vector<std::string> signers;
    std::vector<Entry> undone;
};
BOOST_DESCRIBE_STRUCT(Handover, (), (signers, undone))

/// Asks for a View.
struct Viewing {
    std::uint32_t entries = 0;  ///< how many payments, and how many single requests, to list
    std::vector<std::string> further_servers;         ///< that the opened link names
    Omitted<std::vector<std::string>> seen_failures;  ///< the ids of those that the owner has seen
};
BOOST_DESCRIBE_STRUCT(Viewing, (), (entries, further_servers, seen_failures))

/// All that the wallet's page displays.
struct View {
    std::string name;  ///< of the network
    std::string unit;  ///< of a club's own money; empty for BZT
    WalletState state{};
    std::vector<Problem> problems;
    Progress progress;
    Balance balance;
    std::vector<Server> servers;
    std::vector<std::string> new_servers;      ///< of signers; added, but not yet acknowledged
    std::vector<std::string> offered_servers;  ///< that a link or a server names; not verified
    std::uint32_t entries = 0;                 ///< as in the request
    /// The newest payments. Crumbs from others do not count, and a tenth as many of them are
    /// listed.
    std::vector<Entry> history;
    std::vector<Entry> failures;  ///< own lost payments, however old, until the owner has seen them
    bool has_older = false;
    std::size_t unlisted_crumbs = 0;  ///< tiny payments of others between the listed ones
    std::optional<Handover> handover;
    std::string proof;  ///< the file that proves a conflict of signers, in hexadecimal; or empty
    std::vector<PaymentRequest> requests;  ///< all standing and some others, newest first
    bool has_older_requests = false;
    Till till;
    std::optional<Club> club;  ///< empty on a network of BZT
    bool needs_keys = false;   ///< the next request needs the password
};
BOOST_DESCRIBE_STRUCT(View, (),
                      (name, unit, state, problems, progress, balance, servers, new_servers,
                       offered_servers, entries, history, failures, has_older, unlisted_crumbs,
                       handover, proof, requests, has_older_requests, till, club, needs_keys))

}  // namespace bezant::web::page
