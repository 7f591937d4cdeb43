// SPDX-License-Identifier: Apache-2.0
// What the treasurer writes into the register.
#include <fmt/format.h>

#include <algorithm>

#include "club/treasury.hpp"
#include "core/text/shell_word.hpp"
#include "wallet/light/link.hpp"

namespace bezant {

namespace {

void describe(RegisterChange& change, const std::string& line) {
    change.description += line + '\n';
}

}  // namespace

void Treasury::add_name(const MemberId& id, const std::string& name, RegisterChange& change) const {
    change.records.emplace_back(NameRecord{id, keys_.seal(id, name)});
}

/// Returns the id of the person with this name, and admits her unless the register or the change
/// has her. A label of a released wallet may be no valid MemberName, so this takes any text.
MemberId Treasury::enrol(const std::string& name, RegisterChange& change) const {
    const KnownMember* const person = members_.called(name);
    const MemberId id = member_id(name);
    if (club_register().members.contains(id)) return id;
    const auto is_hers = [&](const RegisterRecord& each) {
        return std::holds_alternative<NameRecord>(each) && std::get<NameRecord>(each).member == id;
    };
    if (std::ranges::any_of(change.records, is_hers)) return id;
    add_name(id, person != nullptr ? person->name : name, change);
    describe(change, fmt::format("{} becomes a member", name));
    return id;
}

// A name alone would admit a member again who has left.
void Treasury::add_new_name(const KnownMember& person, const std::string& name,
                            RegisterChange& change) const {
    const MemberId id = enrol(person.name, change);
    add_name(id, name, change);
    if (person.has_left) change.records.emplace_back(LeaveRecord{id});
    describe(change, fmt::format("{} is now called {}", person.name, name));
}

RegisterChange Treasury::admit(std::span<const VoucherOrder> people) const {
    RegisterChange change;
    for (const VoucherOrder& each : people) enrol(each.name, change);
    return change;
}

Result<void> Treasury::check_address(const PublicKeyHash& owner, const KnownMember* person) const {
    const auto member = club_register().member_at.find(owner);
    if (club_register().is_free(owner) || (member != club_register().member_at.end() &&
                                           person != nullptr && person->id == member->second))
        return {};
    const std::string holder = member == club_register().member_at.end()
                                   ? "the bar or a treasurer"
                                   : members_.with_id(member->second)->shown();
    return unexpected{input_error(
        fmt::format("this address is or was that of {}, and an address serves nobody else", holder),
        "check it; if it is right, its owner needs a new wallet")};
}

Result<RegisterChange> Treasury::name_address(const MemberName& name, const PublicKeyHash& owner,
                                              bool is_misused) const {
    const KnownMember* person = members_.called(name.text());
    const KnownMember* const holder = members_.at(owner);
    const bool is_known = person != nullptr;
    if (!is_known && !is_misused) person = holder;
    if (holder != nullptr && holder != person && !is_misused && club_register().is_free(owner))
        return unexpected{input_error(
            fmt::format("this address is proposed for {}", holder->shown()),
            fmt::format("check it; if it is not hers, add --not {}", shell_word(holder->shown())))};
    if (auto free = check_address(owner, person); !free) return unexpected{free.error()};
    RegisterChange change;
    const MemberId id = person != nullptr && person->id
                            ? *person->id
                            : enrol(person != nullptr ? person->name : name.text(), change);
    if (person != nullptr && (person->name != name.text() || person->has_left)) {
        add_name(id, name.text(), change);
    }
    if (const auto known = club_register().members.find(id);
        known == club_register().members.end() || known->second.address != owner) {
        const bool has_other = person != nullptr && person->address && person->address != owner;
        // A proposed wallet may have bought and been paid as hers, and may now be a thief's.
        if (has_other && !person->is_confirmed && club_register().is_free(*person->address))
            change.records.emplace_back(PayeeRecord{id, *person->address});
        change.records.emplace_back(PayeeRecord{id, owner});
    }
    return change;
}

std::vector<Warning> Treasury::doubts_about(const MemberName& name,
                                            const KnownMember* person) const {
    const KnownMember* const other = members_.resembling(name.text());
    if (other == nullptr || other == person || members_.called(name.text()) != nullptr) return {};
    return {{phrase("There is a member called {other}.", {{"other", other->shown()}}),
             Doubt::similar_name}};
}

std::vector<Warning> Treasury::doubts_about(const MemberName& name, const PublicKeyHash& owner,
                                            bool is_misused) const {
    const KnownMember* const holder = members_.at(owner);
    const KnownMember* const named = members_.called(name.text());
    const auto member = club_register().member_at.find(owner);
    std::vector<Warning> doubts = doubts_about(name, holder);
    if (is_treasurer() && member != club_register().member_at.end() &&
        club_register().members.at(member->second).address != owner && !is_misused &&
        (named == nullptr || named == holder))
        doubts.push_back(
            {phrase("That wallet was reported as lost, or was replaced."), Doubt::lost_wallet});
    return doubts;
}

Result<PayeeChanges> Treasury::label_address(const MemberName& name,
                                             const PublicKeyHash& owner) const {
    const KnownMember* const person = members_.called(name.text());
    const auto member = club_register().member_at.find(owner);
    const bool is_present = member != club_register().member_at.end() &&
                            club_register().members.at(member->second).address == owner;
    if (is_treasurer() && !club_register().is_free(owner) &&
        (!is_present || (person != nullptr && person->id != member->second)))
        return unexpected{
            input_error("the register has this address for somebody else, or has replaced it",
                        "check it, and repeat this command with the password")};
    PayeeChanges changes;
    if (person != nullptr && person->is_confirmed && person->address != owner)
        changes.emplace_back(person->address.value(), AddressEntry{.mark = AddressMark::replaced});
    for (const auto& [other, entry] : device_.payees) {
        if (other != owner && (!is_treasurer() || club_register().is_free(other)) &&
            (folded(entry.name) == name.key() ||
             (person != nullptr && members_.at(other) == person)))
            changes.emplace_back(other, AddressEntry{});
    }
    changes.emplace_back(owner, AddressEntry{name.text()});
    return changes;
}

Result<RegisterChange> Treasury::rename(const KnownMember& person, const MemberName& name) const {
    const KnownMember* const other = members_.called(name.text());
    if (other != nullptr && other != &person)
        return unexpected{
            input_error(phrase("there is a member called {name}", {{"name", other->shown()}}),
                        phrase("choose another name"))};
    RegisterChange change;
    if (person.id && person.name == name.text()) return change;
    add_new_name(person, name.text(), change);
    return change;
}

// A proposed address is entered first, so that no device proposes it again.
RegisterChange Treasury::lose_wallet(const KnownMember& person) const {
    RegisterChange change;
    const MemberId id = enrol(person.name, change);
    if (person.address && !person.is_confirmed)
        change.records.emplace_back(PayeeRecord{id, *person.address});
    if (!person.address && !(person.id && club_register().members.at(id).address)) return change;
    change.records.emplace_back(PayeeRecord{id, {}});
    return change;
}

RegisterChange Treasury::leave(const KnownMember& person) const {
    RegisterChange change;
    if (person.has_left) return change;
    change.records.emplace_back(LeaveRecord{enrol(person.name, change)});
    return change;
}

Result<RegisterChange> Treasury::confirm(std::span<const KnownMember* const> people) const {
    RegisterChange change;
    std::set<const KnownMember*> done;
    for (const KnownMember* person : people) {
        if (!person->address || person->is_confirmed || !done.insert(person).second) continue;
        if (auto free = check_address(*person->address, person); !free)
            return unexpected{free.error()};
        const MemberId id = enrol(person->name, change);
        change.records.emplace_back(PayeeRecord{id, *person->address});
        describe(change,
                 fmt::format("{} is paid at {}", person->shown(), text_of({*person->address})));
    }
    return change;
}

void Treasury::add_charges(std::span<const RequestReport> requests, RegisterChange& change) const {
    std::map<std::pair<std::string, std::string>, std::vector<ChargeRecord::Line>> runs;
    std::vector<WithdrawalRecord> withdrawals;
    for (const RequestReport& request : requests) {
        const auto known = club_register().charges.find(request.topic);
        const bool is_charged = known != club_register().charges.end();
        const bool is_withdrawn = request.state == RequestState::withdrawn;
        if (request.member.empty() || request.request.is_standing ||
            request.request.amount == Amount{})
            continue;
        if (!is_charged) {
            const KnownMember* const person = debtor_of(request);
            const MemberId id =
                person != nullptr && person->id ? *person->id : enrol(request.member, change);
            runs[{title_of_dues(request), request.run}].push_back(
                {id, request.request.amount, request.topic});
        }
        if (is_withdrawn && !(is_charged && known->second.withdrawn_at)) {
            withdrawals.push_back({request.address()});
            describe(change, json_text(json::value(request.note)) + " is withdrawn");
        }
    }
    // The order of records is public, and must not follow the names or a table.
    std::ranges::sort(withdrawals, {}, &WithdrawalRecord::request);
    for (auto& [title, lines] : runs) {
        std::ranges::stable_sort(lines, {}, &ChargeRecord::Line::member);
        for (std::size_t at = 0; at < lines.size(); at += charge_lines_max) {
            const auto part =
                std::span{lines}.subspan(at, std::min(charge_lines_max, lines.size() - at));
            change.records.emplace_back(
                ChargeRecord{title.first, title.second, {part.begin(), part.end()}});
        }
        const auto [least, most] = std::ranges::minmax(lines, {}, &ChargeRecord::Line::amount);
        describe(
            change,
            fmt::format("{}, {} is charged to {} member{}: {}{} each", title.first, title.second,
                        lines.size(), lines.size() == 1 ? "" : "s", to_text(least.amount),
                        least.amount == most.amount ? "" : " to " + to_text(most.amount)));
    }
    change.records.insert(change.records.end(), withdrawals.begin(), withdrawals.end());
}

RegisterChange Treasury::charge(std::span<const RequestReport> requests) const {
    RegisterChange change;
    add_charges(requests, change);
    return change;
}

RegisterChange Treasury::withdraw(const Address& request) const {
    const auto charge = club_register().charges.find(request.topic);
    const auto sign = club_register().signs.find(request);
    const bool is_charge = charge != club_register().charges.end() &&
                           club_register().is_office(request.owner) && !charge->second.withdrawn_at;
    if (!is_charge && (sign == club_register().signs.end() || sign->second.is_withdrawn))
        return RegisterChange{};
    return RegisterChange{{WithdrawalRecord{request}}, "the request is withdrawn\n"};
}

Result<RegisterChange> Treasury::name_bar(const BarRecord& bar,
                                          const std::optional<SignRecord>& sign) const {
    RegisterChange change;
    const bool is_known = !club_register().bars.empty() &&
                          club_register().bars.back().owner == bar.owner &&
                          (bar.name.empty() || club_register().bars.back().name == bar.name);
    if (!is_known && bar.owner != books_.club.own) {
        if (auto free = check_address(bar.owner, nullptr);
            !free && !club_register().is_bar(bar.owner))
            return unexpected{free.error()};
        // An entry is for ever, and would make her money the club's.
        const KnownMember* const holder = members_.at(bar.owner);
        const bool has_used_voucher = std::ranges::any_of(
            books_.vouchers, [&](const auto& voucher) { return voucher.user == bar.owner; });
        if (club_register().is_free(bar.owner) && (holder != nullptr || has_used_voucher)) {
            return unexpected{input_error(
                fmt::format("this wallet is proposed for {}, and the bar needs one of its own",
                            holder != nullptr ? holder->shown() : "a member"),
                "make the sign in a new wallet")};
        }
        change.records.emplace_back(bar);
    }
    if (!sign) return change;
    const auto listed =
        club_register().signs.find({sign->owner, standing_topic(sign->price, sign->note)});
    if (listed != club_register().signs.end() && !listed->second.is_withdrawn) return change;
    change.records.emplace_back(*sign);
    describe(change, fmt::format("the sign {} asks for {}", json_text(json::value(sign->note)),
                                 sign->price > Amount{} ? to_text(sign->price) : "any amount"));
    return change;
}

RegisterChange Treasury::booking(BookingRecord record, const std::string& text) const {
    if (!text.empty()) record.sealed_text = keys_.seal(record.id, text);
    return {{std::move(record)}};
}

RegisterChange Treasury::explain(const OrderId& expense, const std::string& text) const {
    if (text.empty() || !light::check_note(text) || club_register().purposes.contains(expense))
        return {};
    return {{PurposeRecord{expense, keys_.seal(id_of_purpose(expense), text)}},
            fmt::format("an expense was for {}\n", json_text(json::value(text)))};
}

// The order of records is public, and must not follow a table.
RegisterChange Treasury::explain(std::span<const StatementRow> rows) const {
    std::map<OrderId, std::string> notes;
    for (const StatementRow& row : rows) {
        if (!row.is_outgoing || has_failed(row.status) || row.ids.empty() || row.note.empty())
            continue;
        const auto& [owner, topic] = row.address;
        if (!club_register().is_club(owner) &&
            kind_of_spending({topic, row.ids.front()}) == RowKind::expense)
            notes[row.ids.front()] = row.note;
    }
    RegisterChange change;
    for (const auto& [id, note] : notes) change.add(explain(id, note));
    return change;
}

Result<RegisterChange> Treasury::drafts(const WalletStatement& statement) const {
    std::vector<const KnownMember*> people;
    std::set<std::string> keys;
    for (const KnownMember& person : members_.all()) {
        if (!person.id && (person.is_ambiguous || !MemberName::of(person.name) ||
                           !keys.insert(folded(person.name)).second)) {
            return unexpected{
                input_error(fmt::format("two members are called {}, or that is no name",
                                        quoted_name(person.name)),
                            "give each a name of her own with 'bezant wallet name NAME ADDRESS'")};
        }
        if (!person.is_ambiguous) people.push_back(&person);
    }
    std::ranges::stable_sort(people, {}, &KnownMember::name);
    auto change = confirm(people);
    if (!change) return change;
    for (const KnownMember* person : people) {
        if (!person->id) enrol(person->name, *change);
        if (person->alias.empty() || !MemberName::of(person->alias) ||
            members_.find(person->alias).value_or(nullptr) != person)
            continue;
        add_new_name(*person, person->alias, *change);
    }
    add_charges(requests_, *change);
    for (const RequestReport& each : requests_) {
        const auto listed = club_register().signs.find(each.address());
        const bool is_listed =
            listed != club_register().signs.end() && !listed->second.is_withdrawn;
        if (!each.request.is_standing ||
            each.topic != standing_topic(each.request.amount, each.note) ||
            is_listed == (each.state != RequestState::withdrawn))
            continue;
        const auto sign = is_listed
                              ? Result<RegisterChange>{withdraw(each.address())}
                              : name_bar({each.owner, {}},
                                         SignRecord{each.owner, each.request.amount, each.note});
        change->add(sign.value());
    }
    change->add(explain(statement));
    return change;
}

Result<RegisterChange> Treasury::hand_over(const PublicKey& successor, const SecretBytes<64>& seed,
                                           const VoucherBook& vouchers) const {
    const PublicKeyHash owner = public_key_hash(successor);
    if (owner == books_.club.own)
        return unexpected{input_error(phrase("this is the code of this wallet"),
                                      phrase("ask your successor for hers"))};
    if (!club_register().is_office(owner) &&
        (!club_register().is_free(owner) || members_.at(owner) != nullptr)) {
        return unexpected{input_error(
            phrase("this is the wallet of a member or of the bar, and the club's money needs "
                   "one of its own"),
            phrase("ask your successor to create a new wallet, and for the code of that"))};
    }
    std::set<OutPoint> unused;
    for (const ClubBooks::Funding& voucher : books_.vouchers)
        if (!voucher.user) unused.insert(voucher.coin);
    std::vector<Voucher::Secret> secrets;
    for (const IssuedVoucher& each : vouchers.issued())
        if (each.has_secret() && unused.contains(each.voucher.coin))
            secrets.push_back(each.voucher.secret);
    auto record = handover_to(successor, seed, keys_, secrets);
    if (!record) return unexpected{input_error("this code has no valid key", "ask for it again")};
    return RegisterChange{{*std::move(record)}};
}

}  // namespace bezant
