// SPDX-License-Identifier: Apache-2.0
// Accounts, and the payments that depend on the register.
#include "club/treasury.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <boost/unordered/unordered_flat_set.hpp>
#include <deque>
#include <ranges>

namespace bezant {

namespace {

/// Returns the account of a member with these requests, oldest first. What she has paid `ahead`
/// counts as received for the oldest ones, and what she has paid too much covers the next.
MemberAccount settled(std::span<RequestReport* const> requests, Amount ahead) {
    const auto take = [](Amount& from, std::uint64_t most) {
        const std::uint64_t taken = std::min(from.value, most);
        from.value -= taken;
        return taken;
    };
    MemberAccount account;
    for (RequestReport* request : requests) {
        Amount open =
            request->state == RequestState::withdrawn ? Amount{} : request->request.amount;
        account.credit.value += request->received.value - take(open, request->received.value);
        if (const std::uint64_t covered = take(open, take(ahead, open.value)); covered > 0) {
            request->received.value += covered;
            request->state = open > Amount{} ? RequestState::paid_in_part : RequestState::paid;
        }
        if (open > Amount{}) account.debts.push_back({*request, open});
    }
    add(account.credit, ahead);
    for (MemberAccount::Debt& debt : account.debts)
        debt.amount.value -= take(account.credit, debt.amount.value);
    std::erase_if(account.debts,
                  [](const MemberAccount::Debt& each) { return each.amount == Amount{}; });
    return account;
}

/// Charges of one second have the order of their entries.
bool is_charged_earlier(const Register::Charge* one, const Register::Charge* other) {
    return std::tie(one->time, one->place, one->line.topic) <
           std::tie(other->time, other->place, other->line.topic);
}

/// Returns the outgoing payments of a statement that the books lack. It passes once over the books,
/// which have far more payments.
auto missing_in(const ClubBooks& books, const WalletStatement& statement) {
    boost::unordered_flat_set<TransactionId, DigestHasher> missing;
    for (const StatementRow& row : statement)
        if (row.is_outgoing) missing.insert(row.payment);
    missing.erase(transaction_id(books.club.first_coins));
    for (const ChainPayment& payment : books.payments) missing.erase(payment.id);
    return missing;
}

}  // namespace

Treasury::Treasury(const ClubBooks& books, RegisterKeys keys, DeviceRecords device)
    : books_(books),
      keys_(std::move(keys)),
      device_(std::move(device)),
      members_(books_, keys_, device_) {
    list_requests();
    settle_accounts();
}

bool Treasury::may_enter() const {
    const auto is_open = [](const ClubBooks::Funding& each) { return !each.is_back; };
    const auto is_due = [](const RequestReport& each) { return !each.member.empty(); };
    return is_treasurer() &&
           (!club_register().entries.empty() ||
            (members_.all().empty() && std::ranges::none_of(books_.vouchers, is_open) &&
             std::ranges::none_of(device_.requests, is_due)));
}

std::string Treasury::text_of(const Address& address) const {
    return address_of(address, books_.club.prefix);
}

Result<const StatementRow*> Treasury::check(const WalletStatement& statement) const {
    if (is_treasurer() && club_register().needs_later_version)
        return unexpected{
            input_error(phrase("a later version of this program has written into the register"),
                        phrase("update it"))};
    const auto missing = missing_in(books_, statement);
    const Address board{club_register().board};
    const StatementRow* pending = nullptr;
    bool has_gap = books_.has_gap;
    for (const StatementRow& row : statement) {
        if (!row.is_outgoing || row.ids.empty() || !missing.contains(row.payment)) continue;
        has_gap = has_gap || row.status == PaymentStatus::confirmed;
        if (row.address != board || row.status != PaymentStatus::waiting) continue;
        if (row.is_stuck) return unexpected{error_of_stuck(row)};
        pending = &row;
    }
    if (!has_gap) return pending;
    Error gap = input_error(phrase("the server has left payments of the club out"),
                            phrase("try again; if this stays, use another server"));
    // A page fetches all again by itself.
    gap.advice = "run 'bezant wallet rescan'; if this stays, use another server";
    return unexpected{as_kind(ErrorKind::check, gap)};
}

// The order of records is public, and must not follow the names or a table. Ids come from a secret
// key, so their order tells nothing. One member's records keep theirs, and so do all others.
// Bookings come last, because they may settle a new charge.
std::vector<Payout> Treasury::entry_of(std::vector<RegisterRecord>& records) const {
    const auto is_zone = [](const RegisterRecord& each) {
        return std::holds_alternative<ZoneRecord>(each);
    };
    if (!club_register().strict_from && std::ranges::none_of(records, is_zone)) {
        const bool is_new = club_register().entries.empty() && may_enter();
        records.insert(records.begin(), ZoneRecord{is_new ? device_.zone : ""});
    }
    const auto place = [](const auto& record) -> std::pair<int, MemberId> {
        if constexpr (requires { record.day; })
            return {2, record.member};
        else if constexpr (requires { record.member; })
            return {0, record.member};
        else
            return {1, {}};
    };
    std::ranges::stable_sort(records, {},
                             [&](const RegisterRecord& each) { return std::visit(place, each); });
    const EntryRows entry = entry_after(club_register().head, records);
    records.erase(records.begin(), records.begin() + static_cast<std::ptrdiff_t>(entry.records));
    std::vector<Payout> payouts;
    payouts.reserve(entry.rows.size());
    for (const auto& [topic, id] : entry.rows)
        payouts.push_back({.address = text_of({club_register().board, topic}),
                           .amount = entry_row_amount,
                           .id = id});
    return payouts;
}

RequestReport Treasury::report_on(const Register::Charge& charge) const {
    Cents paid = 0;
    Cents smallest = INT64_MAX;  // of the payments that were not wholly refunded
    std::vector<TransactionId> payments;
    for (const JournalRow* row : books_.paid_for(charge.line.topic)) {
        const Cents kept = row->signed_amount() - row->refunded;
        paid += kept;
        if (is_booking(row->kind)) continue;
        if (kept > 0) smallest = std::min(smallest, kept);
        if (payments.empty() || payments.back() != row->coin.transaction)
            payments.push_back(row->coin.transaction);
    }
    const KnownMember* const person = members_.with_id(charge.line.member);
    const std::string name = person != nullptr ? person->shown() : "";
    const std::string text =
        charge.booking ? text_of(club_register().bookings.at(*charge.booking).record) : "";
    const Cents asked = cents_of(charge.line.amount);
    RequestState state = paid > 0 ? RequestState::paid_in_part : RequestState::open;
    if (charge.withdrawn_at) state = RequestState::withdrawn;
    if (paid >= asked && !charge.withdrawn_at)
        state = paid - asked < smallest ? RequestState::paid : RequestState::paid_more_than_once;
    return {.owner = club_register().treasurer(),
            .request = {charge.line.amount, false, charge.time, {}},
            .note = note_of_dues(charge.note, charge.booking ? text : charge.run, name),
            .state = state,
            .received = amount_of(paid),
            .payments = {payments.rbegin(), payments.rend()},
            .topic = charge.line.topic,
            .run = charge.run,
            .member = name};
}

void Treasury::list_requests() {
    const std::map<PaymentTopic, Register::Charge> none;
    const auto& charges = is_treasurer() ? club_register().charges : none;
    std::set<const Register::Charge*> listed;
    std::set<std::string> charged;  // is filled on demand, because few requests need it
    const auto is_charged = [&](const std::string& key) {
        if (charged.empty())
            for (const auto& [topic, charge] : charges)
                charged.insert(key_of_dues(charge.line.member, charge.note, charge.run));
        return charged.contains(key);
    };
    for (RequestReport request : device_.requests) {
        const KnownMember* const person = debtor_of(request);
        if (const auto charge = charges.find(request.topic);
            charge != charges.end() && listed.insert(&charge->second).second) {
            RequestReport entered = report_on(charge->second);
            entered.request.time = request.request.time;
            entered.waiting = request.waiting;
            // Only this device knows of a withdrawal without the password.
            if (request.state == RequestState::withdrawn && entered.state < RequestState::paid)
                entered.state = request.state;
            if (request.waiting > Amount{}) entered.payments = request.payments;
            request = std::move(entered);
        } else if (person != nullptr && request.note.ends_with(": " + request.member)) {
            // Another device has charged these dues by another link. What this one gets is a
            // credit.
            if (person->id &&
                is_charged(key_of_dues(*person->id, title_of_dues(request), request.run)))
                request.state = RequestState::withdrawn;
            request.note.resize(request.note.size() - request.member.size());
            request.note += request.member = person->shown();
        } else if (const auto sign = club_register().signs.find(request.address());
                   is_treasurer() && sign != club_register().signs.end() &&
                   sign->second.is_withdrawn) {
            request.state = RequestState::withdrawn;
        }
        requests_.push_back(std::move(request));
    }
    std::vector<const Register::Charge*> rest;
    for (const auto& [topic, charge] : charges)
        if (!listed.contains(&charge)) rest.push_back(&charge);
    std::ranges::sort(rest, is_charged_earlier);
    for (const Register::Charge* each : std::views::reverse(rest))
        requests_.push_back(report_on(*each));
    std::ranges::stable_sort(requests_, std::greater{},
                             [](const RequestReport& each) { return each.request.time; });
}

const KnownMember* Treasury::debtor_of(const RequestReport& request) const {
    const auto charge = club_register().charges.find(request.topic);
    if (is_treasurer() && charge != club_register().charges.end())
        return members_.with_id(charge->second.line.member);
    return members_.debtor_of(request);
}

void Treasury::settle_accounts() {
    std::map<const KnownMember*, std::vector<RequestReport*>> dues;
    for (RequestReport& request : std::views::reverse(requests_))
        dues[debtor_of(request)].push_back(&request);
    for (const KnownMember& each : members_.all())
        accounts_[&each] = settled(dues[&each], books_.paid_ahead_by(each.id.value_or(MemberId{})));
    // A write-off settles a request, but nobody has received it.
    for (RequestReport& request : requests_)
        if (const auto charge = club_register().charges.find(request.topic);
            is_treasurer() && charge != club_register().charges.end())
            request.received = amount_of(cents_of(request.received) - charge->second.written_off);
}

MemberAccount Treasury::account_of(const MemberId& member) const {
    std::vector<const Register::Charge*> charges;
    for (const auto& [topic, charge] : club_register().charges)
        if (charge.line.member == member) charges.push_back(&charge);
    std::ranges::sort(charges, is_charged_earlier);
    std::deque<RequestReport> reports;
    std::vector<RequestReport*> dues;
    for (const Register::Charge* each : charges)
        dues.push_back(&reports.emplace_back(report_on(*each)));
    return settled(dues, books_.paid_ahead_by(member));
}

Amount Treasury::stranded_of(const KnownMember& member) const {
    Amount sum;
    if (!member.id) return sum;
    for (const PublicKeyHash& owner : club_register().members.at(*member.id).addresses)
        if (owner != member.address) add(sum, books_.balance_of(owner));
    return sum;
}

bool Treasury::is_settled(const KnownMember& member) const {
    const MemberAccount& account = account_of(member);
    return member.has_left && account.debts.empty() && account.credit == Amount{} &&
           stranded_of(member) == Amount{} &&
           (!member.address || books_.balance_of(*member.address) == Amount{});
}

std::map<MemberId, Amount> Treasury::rates() const {
    std::map<MemberId, Amount> rates;
    std::map<MemberId, ChainPlace> since;
    for (const auto& [id, member] : club_register().members)
        if (member.rate) std::tie(rates[id], since[id]) = std::tie(*member.rate, member.rated_at);
    for (const auto& [topic, charge] : club_register().charges) {
        const auto& [id, amount, link] = charge.line;
        if (!charge.booking && !charge.withdrawn_at && charge.place > since[id])
            std::tie(rates[id], since[id]) = std::tie(amount, charge.place);
    }
    return rates;
}

std::vector<RequestReport> Treasury::requests_of_run(const std::string& run) const {
    std::vector<RequestReport> all;
    for (const RequestReport& each : requests_)
        if (!each.run.empty() && run_spelling(each.run) == run_spelling(run) &&
            each.state != RequestState::withdrawn)
            all.push_back(each);
    return all;
}

RequestReport Treasury::cash_out(Amount amount, std::string_view key) const {
    return {.owner = club_register().treasurer(),
            .request = {amount, false, 0, {}},
            .note = "Cash out",
            .topic = topic_of(TopicKind::cash_out, key)};
}

// The topic of 0.3.0 is kept if it has got money before the register began. Later, anybody could
// pay it only to see to which member's id it leads.
RequestTerms Treasury::dues_of(const Due& due, const std::string& note, const RunTerms& run) const {
    RequestTerms terms = terms_of(due, note, run, true);
    const KnownMember* const person = members_.once_called(due.member);
    if (person == nullptr || !person->id) return terms;
    std::vector<std::string> names = person->former_names;
    names.push_back(person->name);
    for (const std::string& name : names) {
        const std::string released = terms_of({{}, name, {}}, note, run, true).key;
        const auto paid = books_.paid_for(topic_of(TopicKind::request, released));
        if (paid.empty() || paid.front()->height >= club_register().opened) continue;
        terms.key = released;
        return terms;
    }
    terms.key = key_of_dues(*person->id, note, run.name);
    return terms;
}

// Without a register, an address that the treasurer has typed cannot be confirmed any further.
std::vector<Warning> Treasury::doubts_about(std::span<const KnownMember* const> payees) const {
    std::set<std::optional<PublicKeyHash>> by_voucher;
    for (const ClubBooks::Funding& each : books_.vouchers) by_voucher.insert(each.user);
    std::vector<Warning> doubts;
    std::set<std::string> proposed;
    for (const KnownMember* each : payees) {
        if (each->has_left)
            doubts.push_back(
                {phrase("{name} has left the club.", {{"name", each->shown()}}), Doubt::left});
        if (!each->is_confirmed && is_treasurer() &&
            (may_enter() || by_voucher.contains(each->address)))
            proposed.insert(each->shown());
    }
    if (!proposed.empty()) {
        doubts.push_back(
            {phrase("The wallet of {name} is not confirmed, so a stranger who has used "
                    "the voucher would get the money.",
                    {{"name", fmt::to_string(fmt::join(proposed, ", "))}}),
             Doubt::unconfirmed});
    }
    return doubts;
}

std::string Treasury::name_of(const MemberId& member) const {
    if (member.is_zero()) return {};
    const KnownMember* const person = members_.with_id(member);
    return person != nullptr ? person->shown() : KnownMember{.id = member}.shown();
}

std::string Treasury::text_of(const JournalRow& row) const {
    if (row.refunds > 0) return text_of(books_.journal[row.refunds]);
    const auto& [topic, id] = row.reference;
    if (const auto sign = club_register().signs.find({row.payee, topic});
        sign != club_register().signs.end())
        return sign->second.record.note;
    if (const auto purpose = club_register().purposes.find(id);
        row.kind == RowKind::expense && purpose != club_register().purposes.end())
        return keys_.open(id_of_purpose(id), purpose->second).value_or("");
    std::vector<std::string> parts;
    if (const auto charge = club_register().charges.find(topic);
        row.kind >= RowKind::dues && charge != club_register().charges.end()) {
        const Register::Charge& dues = charge->second;
        parts = {
            dues.note == dues_note ? "" : dues.note,
            dues.booking ? text_of(club_register().bookings.at(*dues.booking).record) : dues.run};
    }
    if (const auto booking = club_register().bookings.find(row.booking());
        is_booking(row.kind) && booking != club_register().bookings.end())
        parts.push_back(text_of(booking->second.record));
    std::erase(parts, "");
    return fmt::to_string(fmt::join(parts, ", "));
}

MemberId Treasury::member_id(const std::string& name) const {
    const KnownMember* const person = members_.called(name);
    if (person != nullptr && person->id) return *person->id;
    for (std::uint32_t number = 0;; ++number)
        if (const MemberId id = keys_.member_id(folded(name), number);
            !club_register().members.contains(id))
            return id;
}

}  // namespace bezant
