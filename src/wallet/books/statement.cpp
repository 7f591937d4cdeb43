// SPDX-License-Identifier: Apache-2.0
// Makes a wallet's statement, which has a row for each amount paid or received, as a bank's does.
#include "wallet/books/statement.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "core/base/hex.hpp"
#include "core/ledger/address.hpp"
#include "wallet/books/refunds.hpp"

namespace bezant {

namespace {

/// Returns the user's comment on a payment. A coinbase without one says how it was earned.
std::string comment_on(const PaymentFacts& payment, const WalletRecords& records) {
    std::string comment = records.label({LabelKind::payment, payment.id.bytes});
    if (!comment.empty() || !payment.transaction.is_coinbase()) return comment;
    return payment.transaction.lock_height == Height{0} ? "as a first owner" : "for making a block";
}

std::string note_of_topic(const PaymentTopic& topic) {
    if (is_kind(topic, TopicKind::top_up)) return "Top-up";
    return is_kind(topic, TopicKind::cash_out) ? "Cash out" : "";
}

/// Returns the note of an outgoing row: the output's own note, or else the payment's `comment`, or
/// else what the topic says.
std::string outgoing_note(const OutPoint& output, const PaymentTopic& topic,
                          const std::string& comment, const WalletRecords& records) {
    if (std::string note = records.label(subject_of(output)); !note.empty()) return note;
    if (!comment.empty()) return comment;
    return is_kind(topic, TopicKind::refund) ? refund_note({}) : note_of_topic(topic);
}

/// Adds the payer to an incoming row. With a currency it also adds her name, and a default note.
void add_payer(StatementRow& row, const PaymentFacts& payment, std::size_t output,
               const WalletBooks& books, const WalletRecords& records) {
    const Parameters& rules = books.ledger().parameters();
    const Input& first = payment.transaction.inputs.front();
    const PublicKeyHash payer = public_key_hash(first.public_key);
    row.payer = payer;
    row.coin = first.previous;
    if (!rules.currency) return;
    row.name = records.label({LabelKind::address, payer.bytes});
    if (row.note.empty())
        row.note = note_of_topic(address_paid_by(payment.transaction, output).topic);
    if (const PaymentFacts* const purchase = purchase_refunded_by(payment, output, books);
        purchase != nullptr && row.note.empty())
        row.note = refund_note(comment_on(*purchase, records));
}

}  // namespace

std::string refund_note(const std::string& purchase) {
    return purchase.empty() ? "refund" : "refund of " + purchase;
}

WalletStatement statement_of(const PaymentFacts& payment, const WalletBooks& books,
                             const keys::Keyring& keyring, const WalletRecords& records) {
    const HistoryItem item = books.item_of(&payment).value();
    const bool is_outgoing = item.payment.kind == PaymentKind::ours;
    const Parameters& rules = books.ledger().parameters();
    const StatementRow common{
        .payment = payment.id,
        .time = item.time,
        .status = item.status,
        .is_stuck = item.status == PaymentStatus::waiting && !books.ledger().holds(payment.id),
        .is_counted = books.counts(&payment),
        .note = comment_on(payment, records),
        .run = is_outgoing ? records.fact(FactKind::run_of_payment, payment.id.bytes) : ""};
    WalletStatement rows;
    const auto add_row = [&](Amount amount, bool leaves_wallet) -> StatementRow& {
        StatementRow& row = rows.emplace_back(common);
        row.amount = amount;
        row.is_outgoing = leaves_wallet;
        return row;
    };
    const std::vector<Output>& outputs = payment.transaction.outputs;
    std::map<PublicKeyHash, std::size_t> shared_rows;  // the index in `rows`, by owner
    for (std::uint32_t i = 0; i < outputs.size(); ++i) {
        // An outgoing payment lists the outputs to others, and an incoming one those to the wallet.
        if (is_reference(payment.transaction, i) || is_ours(outputs[i], keyring) == is_outgoing)
            continue;
        const Address address = address_paid_by(payment.transaction, i);
        const bool is_entry = is_outgoing && is_kind(address.topic, TopicKind::entry) &&
                              address.owner == board_of(rules.genesis_hash);
        // The outputs of a register's entry share one row, as do incoming crumbs to one owner.
        if (is_entry || (!is_outgoing && keys::is_crumb(outputs[i].amount))) {
            const auto [shared, is_new] = shared_rows.emplace(outputs[i].owner, rows.size());
            if (!is_new) {
                add(rows[shared->second].amount, outputs[i].amount);
                continue;
            }
        }
        StatementRow& row = add_row(outputs[i].amount, is_outgoing);
        row.output = payment.coin_at(i).index;  // not `i` if the wallet keeps only some outputs
        row.address = is_entry ? Address{address.owner} : address;
        row.ids = ids_after(payment.transaction, i);
        const std::string label = records.label_in(payment, record_key_of(address, keyring));
        if (is_outgoing) {
            row.name = label.empty() ? records.label({LabelKind::payee, payment.id.bytes}) : label;
            row.note = outgoing_note({payment.id, i}, address.topic, common.note, records);
            if (is_entry) row.note = entry_note;
            // Release 0.4.0 stored voucher names as notes, so a note may be mistaken for one.
            if (!rules.currency || is_kind(address.topic, TopicKind::voucher))
                row.voucher_name = records.voucher_name({payment.id, i});
        }
        if (!is_outgoing && !label.empty()) row.note = label;
        if (item.payment.kind == PaymentKind::others) add_payer(row, payment, i, books, records);
    }
    const bool is_joint_payment = !is_outgoing && item.payment.sent > Amount{};
    if (is_joint_payment) add_row(item.payment.sent, true);  // the wallet's contribution
    if (rows.empty()) add_row(Amount{}, false);              // the wallet has paid itself
    if (is_outgoing && common.is_counted && !rules.currency) rows.front().fee = item.payment.fee;
    return rows;
}

WalletStatement wallet_statement(const WalletBooks& books, const keys::Keyring& keyring,
                                 const WalletRecords& records) {
    WalletStatement rows;
    for (const PaymentFacts* payment : books.history())
        std::ranges::move(statement_of(*payment, books, keyring, records),
                          std::back_inserter(rows));
    return rows;
}

// A partial sum may wrap around, but the whole one does not.
Amount balance_of(const WalletStatement& statement) {
    std::uint64_t units = 0;
    for (const StatementRow& row : statement) {
        if (!row.is_counted) continue;
        units = row.is_outgoing ? units - row.amount.value : units + row.amount.value;
        units -= row.fee.value_or(Amount{}).value;
    }
    return Amount{units};
}

std::set<OrderId> used_ids(const WalletStatement& statement) {
    std::set<OrderId> used;
    for (const StatementRow& row : statement)
        if (row.is_outgoing && !has_failed(row.status)) used.insert(row.ids.begin(), row.ids.end());
    return used;
}

std::string_view status_text(const StatementRow& row) {
    return row.is_stuck ? "stuck" : to_text(row.status);
}

Error error_of_stuck(const StatementRow& row) {
    return check_error(
        "an earlier payment for this is neither confirmed nor in a mempool",
        fmt::format("wait, or abandon it with 'bezant wallet abandon {}'; then repeat this command",
                    to_hex_reversed(row.payment.view())));
}

}  // namespace bezant
