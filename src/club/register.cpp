// SPDX-License-Identifier: Apache-2.0
#include "club/register.hpp"

#include <algorithm>
#include <utility>

#include "core/base/hex.hpp"

namespace bezant {

namespace {

/// Applies the records of one entry. Each call returns whether its record is valid.
struct RecordApplier {
    Register& book;
    const ChainPayment& entry;

    void withdraw(Register::Sign& sign) const {
        if (!std::exchange(sign.is_withdrawn, true)) sign.withdrawn_in = entry.height;
    }

    /// A write-off of withdrawn dues would become a credit, so it is reversed with them.
    void withdraw(Register::Charge& charge) const {
        const auto& [member, amount, topic] = charge.line;
        if (charge.written_off > 0)
            (*this)(BookingRecord{id_of_booking("write-off\n" + to_hex(topic.view())),
                                  RowKind::write_off, true, 0, amount_of(charge.written_off),
                                  member, topic});
        charge.withdrawn_at = charge.withdrawn_at.value_or(entry.place());
    }

    bool operator()(const NameRecord& record) const {
        Register::Member& member = book.members[record.member];
        member.sealed_names.push_back(record.sealed_name);
        member.has_left = false;
        return true;
    }

    bool operator()(const PayeeRecord& record) const {
        const auto found = book.members.find(record.member);
        if (found == book.members.end()) return false;
        Register::Member& member = found->second;
        if (record.owner.is_zero()) {
            member.address.reset();
            return true;
        }
        if (book.is_free(record.owner)) {
            book.member_at[record.owner] = record.member;
            member.addresses.push_back(record.owner);
        }
        if (std::ranges::count(member.addresses, record.owner) == 0) return false;
        member.address = record.owner;
        return true;
    }

    bool operator()(const LeaveRecord& record) const {
        const auto found = book.members.find(record.member);
        if (found != book.members.end()) found->second.has_left = true;
        return found != book.members.end();
    }

    bool operator()(const ChargeRecord& record) const {
        bool is_whole = true;
        for (const ChargeRecord::Line& line : record.lines) {
            if (!book.members.contains(line.member) || !is_kind(line.topic, TopicKind::request) ||
                !book.charges
                     .emplace(line.topic, Register::Charge{line, record.note, record.run,
                                                           entry.time, entry.place()})
                     .second)
                is_whole = false;
        }
        return is_whole;
    }

    bool operator()(const WithdrawalRecord& record) const {
        const auto sign = book.signs.find(record.request);
        const auto charge = book.charges.find(record.request.topic);
        if (sign != book.signs.end()) withdraw(sign->second);
        if (charge != book.charges.end()) withdraw(charge->second);
        return sign != book.signs.end() || charge != book.charges.end();
    }

    bool operator()(const BarRecord& record) const {
        if (!book.is_free(record.owner) && !book.is_bar(record.owner)) return false;
        book.bars.push_back(record);
        for (auto& [address, sign] : book.signs)
            if (address.owner != record.owner && book.is_bar(address.owner)) withdraw(sign);
        return true;
    }

    bool operator()(const SignRecord& record) const {
        if (!book.is_bar(record.owner) && !book.is_office(record.owner)) return false;
        book.signs[{record.owner, standing_topic(record.price, record.note)}] = {record};
        return true;
    }

    bool operator()(const CashRecord& cash) const {
        const auto charge = book.charges.find(cash.dues);
        RowKind kind = cash.is_out ? RowKind::cash_spent : RowKind::cash_in;
        if (cash.id == id_of_booking(opening_cash_key)) kind = RowKind::opening_cash;
        if (!cash.dues.is_zero()) kind = RowKind::dues_in_cash;
        return (*this)(
            BookingRecord{cash.id, kind, cash.is_out && kind != RowKind::cash_spent, 0, cash.amount,
                          charge == book.charges.end() ? MemberId{} : charge->second.line.member,
                          cash.dues, cash.sealed_note});
    }

    /// A booking that makes a member owe something is also a charge, so that she can pay it. Only a
    /// withdrawal takes it back.
    bool operator()(const BookingRecord& record) const {
        if (!is_booking(record.kind) || book.bookings.contains(record.id)) return false;
        const RowRule& rule = rule_of(record.kind);
        const auto settled = book.charges.find(record.dues);
        if (rule.has(Account::dues_owed) ? !book.members.contains(record.member)
                                         : !record.member.is_zero())
            return false;
        if (!record.dues.is_zero() &&
            (rule.credit != Account::dues_owed || settled == book.charges.end() ||
             settled->second.line.member != record.member))
            return false;
        if (record.kind == RowKind::write_off) {
            if (settled == book.charges.end() || settled->second.withdrawn_at) return false;
            settled->second.written_off += (record.is_reversal ? -1 : 1) * cents_of(record.amount);
        }
        if (rule.debit == Account::dues_owed) {
            const PaymentTopic topic = topic_of_booking(record.id);
            if (record.is_reversal || book.charges.contains(topic)) return false;
            const std::string_view note = record.kind == RowKind::opening_debt
                                              ? phrase_id("Opening balance")
                                              : phrase_id("Charge");
            book.charges[topic] = {{record.member, record.amount, topic},
                                   std::string{note},
                                   {},
                                   entry.time,
                                   entry.place(),
                                   {},
                                   record.id};
        }
        book.bookings[record.id] = {record, entry.time, entry.place()};
        return true;
    }

    bool operator()(const RateRecord& record) const {
        const auto found = book.members.find(record.member);
        if (found == book.members.end()) return false;
        found->second.rate = record.amount;
        found->second.rated_at = entry.place();
        return true;
    }

    bool operator()(const HandoverRecord& record) const {
        if (!book.is_free(record.successor) && !book.is_office(record.successor)) return false;
        book.terms.push_back({record.successor, book.head, entry.place(), record.box});
        return true;
    }

    bool operator()(const ZoneRecord& record) const {
        if (!record.name.empty()) book.zone = record.name;
        book.strict_from = book.strict_from.value_or(entry.place());
        return true;
    }

    bool operator()(const PurposeRecord& record) const {
        book.purposes[record.expense] = record.sealed_text;
        return true;
    }

    bool operator()(const CashOutRecord& record) const {
        return book.cash_outs.insert(record).second;
    }
};

}  // namespace

PaymentTopic topic_of_booking(const MemberId& booking) {
    return topic_of(TopicKind::request, "booking\n" + to_hex(booking.view()));
}

Register Register::of(const ClubIdentity& club, std::span<const ChainPayment> payments) {
    Register book{.board = board_of(club.genesis), .head = {club.genesis.bytes}};
    book.terms.push_back({club.first_coins.outputs.front().owner, book.head});
    std::map<std::pair<PublicKeyHash, OrderId>, const ChainPayment*> by_first_id;
    for (const ChainPayment& payment : payments) {
        const std::vector<Output>& outputs = payment.transaction.outputs;
        if (outputs.size() > 1 && outputs.front().owner == book.board &&
            is_reference(payment.transaction, 1))
            by_first_id[{payment.payer, reference_in(outputs[1]).id}] = &payment;
    }
    while (const auto next =
               by_first_id.extract({book.treasurer(), id_of_entry_after(book.head)})) {
        const ChainPayment& entry = *next.mapped();
        book.head = {entry.id.bytes};
        book.entries.push_back(entry.id);
        book.opened = book.opened.value_or(entry.height);
        const EntryContent content = content_of(entry.transaction);
        book.skipped += content.skipped;
        book.needs_later_version = book.needs_later_version || content.needs_later_version;
        for (const RegisterRecord& record : content.records)
            if (!std::visit(RecordApplier{book, entry}, record)) ++book.skipped;
    }
    book.has_unlinked_entry = std::ranges::any_of(
        by_first_id, [&](const auto& each) { return each.first.first == book.treasurer(); });
    return book;
}

const PublicKeyHash& Register::treasurer_at(ChainPlace place) const {
    const auto has_begun = [&](const Term& each) { return each.place <= place; };
    return std::ranges::find_if(terms.rbegin(), terms.rend(), has_begun)->treasurer;
}

bool Register::is_office(const PublicKeyHash& owner) const {
    return std::ranges::count(terms, owner, &Term::treasurer) > 0;
}

bool Register::is_bar(const PublicKeyHash& owner) const {
    return std::ranges::count(bars, owner, &BarRecord::owner) > 0;
}

bool Register::is_official(const ChainPayment& payment) const {
    for (std::size_t i = 0; i < terms.size(); ++i)
        if (terms[i].treasurer == payment.payer &&
            (i + 1 == terms.size() || payment.place() <= terms[i + 1].place))
            return true;
    return false;
}

}  // namespace bezant
