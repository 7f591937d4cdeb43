// SPDX-License-Identifier: Apache-2.0
// Derives order ids and topics, 16 bytes each. Chains store them, so no derivation may change.
#include "wallet/books/order_ids.hpp"

#include <algorithm>
#include <map>
#include <numeric>

#include "core/base/hex.hpp"
#include "core/crypto/hash.hpp"
#include "core/ledger/codec.hpp"
#include "core/text/table.hpp"

namespace bezant {

namespace {

/// The number of bytes that a row's id takes from its run's hash. The rest are the row's own.
constexpr std::size_t run_bytes = 8;

/// After its kind's byte, the topic of a standing (reusable) request has the price in these bytes.
constexpr std::size_t price_bytes = 6;

template <class Short>
Short short_hash(std::string_view tag, ByteView bytes) {
    return Short::from(tagged_hash(tag, bytes).view().template first<Short::size_bytes>());
}

/// The length of a *mark*: the start of an id, by which anybody can tell the kind of its order.
constexpr std::size_t mark_bytes = 6;

/// Returns the mark that follows from `tag`, and then `rest`, which must have the other 10 bytes.
OrderId marked_id(std::string_view tag, ByteView rest) {
    auto id = short_hash<OrderId>(tag, {});
    std::ranges::copy(rest, id.bytes.begin() + mark_bytes);
    return id;
}

OrderId id_of_run(const std::string& run) {
    return short_hash<OrderId>("bezant/id/run", as_bytes(likeness_of(run)));
}

OrderId id_of_row(OrderId of_run, const PublicKeyHash& payee, std::uint32_t number) {
    Bytes row;
    Encoder{row}.fields(of_run, payee, number);
    const auto own = short_hash<OrderId>("bezant/id/row", row);
    std::ranges::copy_backward(own.view().subspan(run_bytes), of_run.bytes.end());
    return of_run;
}

OrderId numbered_id(std::string_view tag, std::uint32_t number, std::string_view text) {
    Bytes bytes;
    Encoder out{bytes};
    out.u32(number);
    out.raw(as_bytes(text));
    return short_hash<OrderId>(tag, bytes);
}

}  // namespace

OrderId id_of_key(std::string_view key, std::uint32_t position) {
    return numbered_id("bezant/id/key", position, key);
}

OrderId id_of_voucher(const MemberId& member, std::uint16_t number) {
    Bytes rest;
    Encoder{rest}.fields(member, number);
    return marked_id("bezant/id/member-voucher", rest);
}

std::optional<MemberId> member_in(const OrderId& id) {
    const ByteView rest = id.view().subspan(mark_bytes);
    if (id != marked_id("bezant/id/member-voucher", rest)) return std::nullopt;
    return MemberId::from(rest.first<MemberId::size_bytes>());
}

OrderId id_of_top_up(std::string_view key) {
    return marked_id("bezant/id/top-up", id_of_key(key, 0).view().subspan(mark_bytes));
}

bool is_top_up(const OrderId& id) {
    return id == marked_id("bezant/id/top-up", id.view().subspan(mark_bytes));
}

bool is_refund_of_top_up(const PaymentTopic& topic) {
    return std::ranges::equal(topic.view().first(mark_bytes),
                              refund_topic(id_of_top_up({})).view().first(mark_bytes));
}

PublicKeyHash board_of(const BlockHash& genesis) {
    return {tagged_hash("bezant/board", genesis.view()).bytes};
}

OrderId id_of_entry_after(const Hash256& head) {
    return short_hash<OrderId>("bezant/id/entry", head.view());
}

// Release 0.3.0 gave vouchers this id. It serves only to recognise them.
OrderId released_id_of_voucher(std::string_view member, std::uint32_t number) {
    return numbered_id("bezant/id/voucher", number, member);
}

// This id takes back a coin that was sent to a voucher's key by mistake.
OrderId id_of_misdirected(const OutPoint& coin) {
    return numbered_id("bezant/id/misdirected", coin.index, to_hex(coin.transaction.view()));
}

OrderId id_of_request(const Address& request, std::uint32_t instalment) {
    Bytes bytes;
    Encoder{bytes}.fields(request.owner, request.topic);
    if (instalment > 0) Encoder{bytes}.u32(instalment);
    return short_hash<OrderId>("bezant/id/request", bytes);
}

// Each payee's rows are numbered by rising amount, so the order of the table does not matter.
std::vector<OrderId> ids_of_rows(const std::string& run, std::span<const Output> rows,
                                 const std::set<OrderId>& taken) {
    std::vector<std::size_t> by_amount(rows.size());
    std::iota(by_amount.begin(), by_amount.end(), std::size_t{0});
    std::ranges::stable_sort(by_amount, {}, [&](std::size_t at) { return rows[at].amount; });
    const OrderId of_run = id_of_run(run);
    std::map<PublicKeyHash, std::uint32_t> numbers;
    std::vector<OrderId> ids(rows.size());
    for (const std::size_t at : by_amount) {
        do {
            ids[at] = id_of_row(of_run, rows[at].owner, numbers[rows[at].owner]++);
        } while (taken.contains(ids[at]));
    }
    return ids;
}

bool is_of_run(const OrderId& id, const std::string& run) {
    const OrderId of_run = id_of_run(run);
    return std::ranges::equal(id.view().first(run_bytes), of_run.view().first(run_bytes));
}

PaymentTopic topic_of(TopicKind kind, std::string_view text) {
    auto topic = short_hash<PaymentTopic>("bezant/topic", as_bytes(text));
    topic.bytes.front() = static_cast<Byte>(kind);
    return topic;
}

std::optional<Amount> price_in(const PaymentTopic& topic) {
    if (!is_kind(topic, TopicKind::standing)) return std::nullopt;
    std::uint64_t hundredths = 0;
    for (std::size_t i = price_bytes; i > 0; --i) hundredths = hundredths << 8U | topic.bytes.at(i);
    return Amount{std::min(hundredths, UINT64_MAX / hundredth.value) * hundredth.value};
}

// Finds a sale's first unpaid refund. A voucher's redemption (all-zero id) and a refund have none.
std::optional<Refund> refund_of(const PublicKeyHash& payer, const Reference& sale,
                                const PaidUnder& paid_under) {
    if (sale.id == OrderId{} || is_kind(sale.topic, TopicKind::refund)) return std::nullopt;
    Refund next{{payer, refund_topic(sale.id)}, {}, {}};
    for (std::uint32_t number = 0;; ++number) {
        Bytes bytes;
        Encoder{bytes}.fields(payer, sale.id);
        if (number > 0) Encoder{bytes}.u32(number);
        next.id = short_hash<OrderId>("bezant/id/refund", bytes);
        const std::optional<Amount> paid = paid_under(next.id);
        if (!paid) return next;
        next.earlier.value += paid->value;
    }
}

PaymentTopic new_topic(Time now, std::string_view random) {
    // The time follows the kind's byte, big-endian, so that topics sort by it.
    constexpr std::size_t time_bytes = 7;
    PaymentTopic topic = topic_of(TopicKind::request, random);
    for (std::size_t i = 0; i < time_bytes; ++i)
        topic.bytes.at(time_bytes - i) = static_cast<Byte>(now.microseconds >> 8 * i);
    return topic;
}

PaymentTopic standing_topic(Amount price, std::string_view note) {
    PaymentTopic topic = topic_of(TopicKind::standing, note);
    for (std::size_t i = 0; i < price_bytes; ++i)
        topic.bytes.at(1 + i) = static_cast<Byte>(price.value / hundredth.value >> 8 * i);
    return topic;
}

}  // namespace bezant
