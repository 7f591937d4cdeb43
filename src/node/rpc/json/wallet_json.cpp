// SPDX-License-Identifier: Apache-2.0
#include "node/rpc/json/wallet_json.hpp"

#include "core/ledger/address.hpp"
#include "wallet/books/order_ids.hpp"

namespace bezant::rpc {

std::string_view to_text(Category category) {
    return std::array{"receive", "generate", "send"}.at(std::to_underlying(category));
}

PaymentProgress progress_of(const HistoryItem& item) {
    return {item.status,   item.confirmations, item.weighed_confirmations,
            item.is_final, item.is_stuck,      item.is_undone};
}

ListedPayment listed_payment(const PaymentFacts& facts, const WalletBooks& books,
                             const keys::Keyring& keyring, const WalletRecords& records) {
    const auto party = [&](const Address& address, Amount amount) {
        return Party{bezant::address_of(address, books.ledger().parameters().address_prefix),
                     amount, records.label_in(facts, record_key_of(address, keyring))};
    };
    const HistoryItem item = books.item_of(&facts).value();
    const WalletPayment& payment = item.payment;
    ListedPayment listed{progress_of(item), facts.id,
                         item.time,         Category{std::to_underlying(payment.kind)},
                         payment.received,  payment.sent};
    if (payment.kind == PaymentKind::ours) listed.fee = payment.fee;
    if (item.block) listed.blockheight = item.block->height.value;
    listed.walletconflicts = item.rivals;
    listed.comment = records.label({LabelKind::payment, facts.id.bytes});
    listed.to = records.label({LabelKind::payee, facts.id.bytes});
    const std::vector<Output>& outputs = facts.transaction.outputs;
    for (auto next = outputs.begin(); const Output& output : payment.counterparts) {
        Address address{output.owner};
        if (payment.sent > Amount{}) {
            next = std::find(next, outputs.end(), output);
            address = address_paid_by(facts.transaction,
                                      static_cast<std::size_t>(next++ - outputs.begin()));
        }
        // The rows of a register's entry only carry its bytes.
        if (is_kind(address.topic, TopicKind::entry)) {
            listed.counterparts = {
                {bezant::address_of(address.owner, books.ledger().parameters().address_prefix),
                 Amount{payment.sent.value - payment.received.value}, std::string{entry_note}}};
            break;
        }
        listed.counterparts.push_back(party(address, output.amount));
    }
    for (std::size_t i = 0; i < outputs.size(); ++i)
        if (const auto address = books.income_at(&facts, i); address && !books.is_change(&facts, i))
            listed.addresses.push_back(party(*address, outputs[i].amount));
    return listed;
}

RequestReport ListedRequest::report() const {
    const Address own = address_from_text(address, prefix_of_address(address)).value_or(Address{});
    return {.owner = own.owner,
            .request = {amount.value_or(Amount{}), kind == light::Link::Kind::standing, time, {}},
            .note = note,
            .state = state,
            .received = received,
            .waiting = waiting,
            .payments = txids,
            .topic = own.topic,
            .run = run.value_or(""),
            .member = member.value_or("")};
}

ListedRequest listed_request(const RequestReport& report, const light::Link& invitation,
                             std::string_view prefix) {
    const light::Link link = link_to(report, invitation, prefix);
    ListedRequest listed{.address = link.address,
                         .link = link,
                         .kind = link.kind,
                         .amount = link.amount,
                         .note = report.note,
                         .time = report.request.time,
                         .state = report.state,
                         .received = report.received,
                         .waiting = report.waiting,
                         .txids = report.payments};
    if (!report.run.empty()) listed.run = report.run;
    if (!report.member.empty()) listed.member = report.member;
    return listed;
}

std::vector<ListedRequest> listed_requests(std::span<const RequestReport> reports,
                                           const light::Link& invitation, std::string_view prefix) {
    std::vector<ListedRequest> list;
    for (const RequestReport& each : reports)
        list.push_back(listed_request(each, invitation, prefix));
    return list;
}

Balances balances_of(const WalletBooks& books, std::vector<std::string> warnings) {
    const WalletBalance money = books.balance();
    Amount usable;
    for (const keys::SpentCoin& coin : books.free_change())
        if (books.is_usable(coin.coin)) add(usable, coin.output.amount);
    return {{money.spendable, money.waiting_change, money.waiting_incoming, money.immature},
            usable,
            std::move(warnings)};
}

std::vector<ListedPayee> listed_payees(const WalletRecords& records, const keys::Keyring& keyring,
                                       std::string_view prefix, bool with_marks) {
    std::vector<ListedPayee> payees;
    for (const auto& [subject, label] : records.labels) {
        if (subject.first != LabelKind::address) break;
        const Address address = address_of_record({subject.second}, keyring);
        if (keyring.path_of(address.owner)) continue;
        const AddressMark mark =
            label.empty() ? records.mark_of({subject.second}) : AddressMark::none;
        if (label.empty() &&
            (!with_marks || mark == AddressMark::none || mark == AddressMark::redeems))
            continue;
        payees.push_back({bezant::address_of(address.owner, prefix), label});
        if (with_marks) payees.back().mark = mark;
    }
    return payees;
}

MadePayment payment_to_itself(const Receipt& receipt, const FeeOrder& fee,
                              const Transaction& payment) {
    return {.txid = receipt.payment,
            .coins = payment.inputs.size(),
            .amount = payment.outputs.front().amount,
            .fee = receipt.fee,
            .fee_rate = fee.units_per_byte};
}

}  // namespace bezant::rpc
