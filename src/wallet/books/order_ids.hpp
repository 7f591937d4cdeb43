// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <set>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include <functional>
#include <optional>
#include "core/base/time.hpp"
#include "core/crypto/hash.hpp"
#include "core/ledger/address.hpp"

namespace bezant {

// On a network with a currency, a payment carries two values of 16 bytes for each payee. The
// *topic* tells the payee what the money is for. The *id* names the order, and the ledger confirms
// it once for each payer. This file derives both (docs/spec/formats.md, "Ids and topics"). Chains
// store the results, and a restored wallet must compute them again, so no function here may change.
//
// An id depends on no amount. A corrected order therefore has the id of the first version, and the
// ledger confirms at most one of the two.

/// Returns the id for the payee at `position`, from 0, of an order with this idempotency key.
[[nodiscard]] OrderId id_of_key(std::string_view key, std::uint32_t position);

/// Returns the id that pays a request for one payment, or a later instalment of it.
[[nodiscard]] OrderId id_of_request(const Address& request, std::uint32_t instalment = 0);

/// Names a member for as long as her club exists. It does not reveal her name.
using MemberId = FixedBytes<struct MemberIdTag, 8>;

/// Returns the id that funds a member's voucher. Her first one has the number 0.
[[nodiscard]] OrderId id_of_voucher(const MemberId& member, std::uint16_t number);

/// Returns the member in an id that `id_of_voucher` has made; nothing for another id.
[[nodiscard]] std::optional<MemberId> member_in(const OrderId& id);

/// Returns the id that release 0.3.0 gave a voucher. Anybody can compute it from a name, so it
/// serves only to recognise old vouchers.
[[nodiscard]] OrderId released_id_of_voucher(std::string_view member, std::uint32_t number);

/// Returns the id of a top-up (club money for cash) with this idempotency key. No payee's link can
/// make a payment look like a top-up, because a link cannot choose the id.
[[nodiscard]] OrderId id_of_top_up(std::string_view key);
[[nodiscard]] bool is_top_up(const OrderId& id);
[[nodiscard]] bool is_refund_of_top_up(const PaymentTopic& topic);

/// Returns the *board* of a club: an owner without a key, whom the register's entries pay.
[[nodiscard]] PublicKeyHash board_of(const BlockHash& genesis);

/// Returns the id in the first reference of the register's next entry, which chains it to `head`:
/// the transaction id of the last entry, or the genesis hash if there is none.
[[nodiscard]] OrderId id_of_entry_after(const Hash256& head);

/// Returns the id that takes back a coin which was sent to a voucher's key by mistake. The all-zero
/// id stays free to redeem the voucher's own coin.
[[nodiscard]] OrderId id_of_misdirected(const OutPoint& coin);

/// Returns an id for each row of a table of payments that is paid under the name `run`. An id
/// follows from the run, the payee and a number. Each payee's rows get the lowest numbers whose ids
/// are not `taken`, by rising amount, so the order of the table does not matter.
[[nodiscard]] std::vector<OrderId> ids_of_rows(const std::string& run, std::span<const Output> rows,
                                               const std::set<OrderId>& taken = {});

/// Returns whether an id is that of a row in this run. Names of runs that differ only in spaces,
/// the case of A to Z, or one accented Latin letter for another, are equal (`likeness_of`).
[[nodiscard]] bool is_of_run(const OrderId& id, const std::string& run);

/// The first byte of a topic.
enum class TopicKind : Byte {
    request = 1,  ///< for one payment or one payer
    standing,     ///< for many payments; the topic has the price in the clear
    voucher,      ///< the payment funds a voucher; the topic is the salt of its secret
    redemption,   ///< the payment redeems a voucher
    refund,       ///< the payment gives a sale back; the rest of the topic is that of the sale's id
    entry,   ///< the payment is an entry of the register; its topics and ids are the entry's bytes
    top_up,  ///< the treasurer has got cash for this payment
    cash_out,  ///< the treasurer gives cash for this payment
};

/// What statements and histories call the payment for an entry.
inline constexpr std::string_view entry_note = "entry in the register";

/// Returns a topic of this kind that follows from a text.
[[nodiscard]] PaymentTopic topic_of(TopicKind kind, std::string_view text);

/// Returns the topic of a new address, from a random text. Later ones compare greater.
[[nodiscard]] PaymentTopic new_topic(Time now, std::string_view random);

/// Returns the topic of a standing request. The price is in whole hundredths, and 0 for any.
[[nodiscard]] PaymentTopic standing_topic(Amount price, std::string_view note);

/// Returns the price in the topic of a standing request; nothing for another topic.
[[nodiscard]] std::optional<Amount> price_in(const PaymentTopic& topic);

/// The next refund of a sale.
struct Refund {
    Address payee;
    OrderId id;
    Amount earlier;  ///< the sum of the sale's refunds so far
};

/// Returns what the seller has paid under an id; nothing if she has not used it.
using PaidUnder = std::function<std::optional<Amount>(const OrderId&)>;

/// Returns the topic by which a payer recognises the refund of her order with this id.
[[nodiscard]] inline PaymentTopic refund_topic(const OrderId& sale) {
    PaymentTopic topic{sale.bytes};
    topic.bytes.front() = static_cast<Byte>(TopicKind::refund);
    return topic;
}

/// Returns the next refund of a sale. `sale` is the first reference after the sale's output, and
/// `payer` owns its first input. A sale's refunds are numbered, and the ledger confirms each number
/// once. Their ids depend on no transaction id, so a sale that was undone and repeated keeps its
/// refunds. Returns nothing if the sale is itself a refund, or redeems a voucher (all-zero id).
[[nodiscard]] std::optional<Refund> refund_of(const PublicKeyHash& payer, const Reference& sale,
                                              const PaidUnder& paid_under);

[[nodiscard]] inline bool is_kind(const PaymentTopic& topic, TopicKind kind) {
    return topic.bytes.front() == static_cast<Byte>(kind);
}

}  // namespace bezant
