// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "wallet/light/message_values.hpp"

namespace bezant::rpc {

// The results of Bezant's own methods of a wallet; docs/api.md explains their members. The terminal
// gets the same from a light wallet.

/// A PaymentKind, in bitcoind's words.
enum class Category : std::uint8_t { receive, generate, send };
[[nodiscard]] std::string_view to_text(Category category);

/// The state of a payment, as in HistoryItem. gettransaction has only the first four members, and
/// -1 confirmations for a payment that is lost.
struct PaymentProgress {
    PaymentStatus status{};
    std::int64_t confirmations = 0;
    std::uint32_t weighed_confirmations = 0;
    bool final = false;
    Omitted<bool> stuck{};
    Omitted<bool> undone{};
};
BOOST_DESCRIBE_STRUCT(PaymentProgress, (),
                      (status, confirmations, weighed_confirmations, final, stuck, undone))
[[nodiscard]] PaymentProgress progress_of(const HistoryItem& item);

/// A payer, a payee, or an address of the wallet.
struct Party {
    std::string address;
    Amount amount;
    std::string label;
};
BOOST_DESCRIBE_STRUCT(Party, (), (address, amount, label))

struct ListedPayment : PaymentProgress {
    TransactionId txid{};
    std::int64_t time = 0;
    Category category{};
    Amount received{};
    Amount sent{};
    Omitted<Amount> fee{};
    std::vector<Party> counterparts{};
    std::vector<Party> addresses{};
    Omitted<std::uint32_t> blockheight{};
    std::vector<TransactionId> walletconflicts{};
    std::string comment{};
    std::string to{};
};
BOOST_DESCRIBE_STRUCT(ListedPayment, (),
                      (txid, time, category, received, sent, fee, counterparts, addresses, status,
                       confirmations, weighed_confirmations, final, stuck, undone, blockheight,
                       walletconflicts, comment, to))
/// The payment must concern the wallet.
[[nodiscard]] ListedPayment listed_payment(const PaymentFacts& facts, const WalletBooks& books,
                                           const keys::Keyring& keyring,
                                           const WalletRecords& records);

/// A RequestReport with its link.
struct ListedRequest {
    std::string address;
    light::Link link;
    light::Link::Kind kind{};
    std::optional<Amount> amount;
    std::string note;
    std::uint32_t time = 0;
    RequestState state{};
    Amount received;
    Amount waiting;
    std::vector<TransactionId> txids;
    Omitted<std::string> run{};
    Omitted<std::string> member{};

    /// The result lacks the request's height.
    [[nodiscard]] RequestReport report() const;
};
BOOST_DESCRIBE_STRUCT(ListedRequest, (),
                      (address, link, kind, amount, note, time, state, received, waiting, txids,
                       run, member))
[[nodiscard]] ListedRequest listed_request(const RequestReport& report,
                                           const light::Link& invitation, std::string_view prefix);
[[nodiscard]] std::vector<ListedRequest> listed_requests(std::span<const RequestReport> reports,
                                                         const light::Link& invitation,
                                                         std::string_view prefix);

/// A WalletBalance.
struct OwnMoney {
    Amount trusted;
    Amount change;
    Amount untrusted_pending;
    Amount immature;
};
BOOST_DESCRIBE_STRUCT(OwnMoney, (), (trusted, change, untrusted_pending, immature))

struct Balances {
    OwnMoney mine;
    Amount spendable_change;  ///< a part of `mine.change`
    std::vector<std::string> warnings;
};
BOOST_DESCRIBE_STRUCT(Balances, (), (mine, spendable_change, warnings))
[[nodiscard]] Balances balances_of(const WalletBooks& books, std::vector<std::string> warnings);

struct ListedPayee {
    std::string address;
    std::string label;
    Omitted<AddressMark> mark{};
};
BOOST_DESCRIBE_STRUCT(ListedPayee, (), (address, label, mark))
/// Returns the addresses of others that have a name and, `with_marks`, those that have a mark.
[[nodiscard]] std::vector<ListedPayee> listed_payees(const WalletRecords& records,
                                                     const keys::Keyring& keyring,
                                                     std::string_view prefix, bool with_marks);

/// What a payment would cost and, of preparepayment, the unsigned payment in hexadecimal.
struct QuotedPayment {
    Amount amount;
    Amount fee;
    Omitted<std::string> payment{};
};
BOOST_DESCRIBE_STRUCT(QuotedPayment, (), (amount, fee, payment))

/// A payment that a wallet has signed and stored. One to the wallet itself has `coins` and
/// `fee_rate`, and any other `repeated` and `stuck`.
struct MadePayment {
    TransactionId txid;
    Omitted<std::size_t> coins{};
    Amount amount{};
    Amount fee{};
    Omitted<bool> repeated{};  ///< an earlier call has made it, so nothing more was paid
    Omitted<bool> stuck{};
    Omitted<std::uint64_t> fee_rate{};
};
BOOST_DESCRIBE_STRUCT(MadePayment, (), (txid, coins, amount, fee, repeated, stuck, fee_rate))
[[nodiscard]] MadePayment payment_to_itself(const Receipt& receipt, const FeeOrder& fee,
                                            const Transaction& payment);

struct StuckPayment {
    TransactionId txid;
    std::string reason;
    std::uint64_t fee_rate = 0;
    std::string advice;
};
BOOST_DESCRIBE_STRUCT(StuckPayment, (), (txid, reason, fee_rate, advice))

/// The result of getwalletinfo. Only a network with a currency has the members from `title` to
/// `file`.
struct WalletInfo {
    std::size_t keypoolsize = 0;
    std::uint32_t gap_limit = 0;
    bool private_keys_enabled = false;
    std::uint32_t scanned_height = 0;
    bool scanning = false;
    std::string state{};
    std::vector<StuckPayment> stuck{};
    std::vector<std::string> warnings{};
    Omitted<std::vector<std::string>> own_warnings{};  ///< a node of 0.4.0 has none
    std::int64_t time = 0;
    std::uint32_t requests_left = 0;
    bool undone_blocks = false;
    Omitted<std::string> title{};
    Omitted<std::string> unit{};
    Omitted<std::string> lasting_address{};
    Omitted<std::string> file{};
    std::int64_t unlocked_until = 0;
};
BOOST_DESCRIBE_STRUCT(WalletInfo, (),
                      (keypoolsize, gap_limit, private_keys_enabled, scanned_height, scanning,
                       state, stuck, warnings, own_warnings, time, requests_left, undone_blocks,
                       title, unit, lasting_address, file, unlocked_until))

}  // namespace bezant::rpc

template <>
inline constexpr auto bezant::last_of<bezant::rpc::Category> = bezant::rpc::Category::send;
