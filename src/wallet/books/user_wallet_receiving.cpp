// SPDX-License-Identifier: Apache-2.0
// Hands out addresses, makes requests for money, and reports how far each is paid. A *single*
// request is to be paid once, and a *standing* one many times. Without a currency, each request
// takes the next receiving key. With one, all share the lasting key, and differ in their topics.
#include <fmt/format.h>

#include <algorithm>
#include <ranges>

#include "core/base/text_encoding.hpp"
#include "core/ledger/currency.hpp"
#include "wallet/books/order_ids.hpp"
#include "wallet/books/refunds.hpp"
#include "wallet/books/user_wallet.hpp"

namespace bezant {

namespace {

/// A request is paid more than once if it would be paid even without its `smallest` payment.
RequestState state_of(const RequestReport& report, Amount smallest) {
    const std::uint64_t wanted = std::max<std::uint64_t>(report.request.amount.value, 1);
    if (report.received == Amount{}) return RequestState::open;
    if (report.received.value < wanted) return RequestState::paid_in_part;
    return report.received.value - smallest.value < wanted ? RequestState::paid
                                                           : RequestState::paid_more_than_once;
}

/// Adds the unconfirmed payments to the reports, newest first. It includes those in a mempool, the
/// wallet's own without a rival, and those whose block has left the chain (`is_undone`).
void add_waiting(std::vector<RequestReport>& reports, const WalletBooks& books) {
    std::map<PublicKeyHash, RequestReport*> by_key;
    for (RequestReport& report : reports) by_key[report.address().key()] = &report;
    const std::vector<WalletBooks::Payment> waiting = books.waiting();
    for (const PaymentFacts* payment : std::views::reverse(waiting)) {
        if (!books.counts(payment) && !books.item_of(payment).value().is_undone) continue;
        for (std::size_t i = 0; i < payment->transaction.outputs.size(); ++i) {
            const auto address = books.income_at(payment, i);
            const auto found = address ? by_key.find(address->key()) : by_key.end();
            if (found == by_key.end() || found->second->request.is_later_than(*payment)) continue;
            RequestReport& report = *found->second;
            if (report.payments.empty() || report.payments.back() != payment->id)
                report.payments.push_back(payment->id);
            add(report.waiting, payment->transaction.outputs[i].amount);
        }
    }
}

/// Returns how much of this income the wallet has refunded; 0 for a standing request.
Amount refunded_of(const Income& income, const RequestReport& report, const WalletBooks& books) {
    Amount sum;
    const Transaction& payment = income.payment->transaction;
    for (std::size_t i = 0; !report.request.is_standing && i < payment.outputs.size(); ++i)
        if (books.income_at(income.payment, i) == report.address())
            add(sum, refund_for(*income.payment, i, books).value_or(Refund{}).earlier);
    return std::min(sum, income.sum);
}

/// Adds the confirmed payments, newest first. Those with fewer than `confirmations_min` still wait.
void add_confirmed(RequestReport& report, const WalletBooks& books,
                   std::uint32_t confirmations_min) {
    Amount smallest{UINT64_MAX};
    for (const Income& income : std::views::reverse(books.incomes_of(report.address()))) {
        if (report.request.is_later_than(*income.payment)) continue;
        report.payments.push_back(income.payment->id);
        const bool counts = books.next_height().value - income.height.value >= confirmations_min;
        const Amount kept{income.sum.value - refunded_of(income, report, books).value};
        add(counts ? report.received : report.waiting, kept);
        if (counts && kept > Amount{}) smallest = std::min({smallest, income.smallest, kept});
    }
    report.state = state_of(report, smallest);
}

/// Returns a known request, and reopens it if it was withdrawn.
Decided<RequestReport> reused(RequestReport report) {
    ChangeSet changes;
    if (report.state == RequestState::withdrawn) {
        changes.records.set_fact(FactKind::withdrawn, report.address().key().bytes, "");
        report.state = RequestState::open;
    }
    return {std::move(report), std::move(changes)};
}

void label_request(WalletRecords& records, const PublicKeyHash& key, const RequestTerms& terms) {
    if (!terms.note.empty()) records.labels[{LabelKind::address, key.bytes}] = terms.note;
    if (!terms.run.empty()) records.set_fact(FactKind::run_of_request, key.bytes, terms.run);
    if (!terms.member.empty()) records.set_fact(FactKind::debtor, key.bytes, terms.member);
}

}  // namespace

std::string_view to_text(RequestState state) {
    constexpr std::array names{"open", "paid_in_part", "paid", "paid_more_than_once", "withdrawn"};
    return names.at(static_cast<std::size_t>(state));
}

PublicKeyHash UserWallet::address_at(std::uint32_t index) const {
    return public_key_hash(keyring_.public_key({keys::KeyBranch::receiving, index}));
}

/// Returns how many unpaid addresses in a row may be handed out: the keyring's gap limit. The use
/// `one_payer` needs an address that nobody else has got, as a request does. For that use, today's
/// default replaces the old, small limit, because a restore searches that far.
std::uint32_t UserWallet::gap_for(AddressUse use) const {
    const bool uses_default = use == AddressUse::one_payer && keyring_.has_old_gap_limit();
    return uses_default ? keys::gap_limit_default : keyring_.gap_limit();
}

/// Returns the index of the next receiving key. A key with an unconfirmed payment is skipped, but
/// does not use up the keys before it, because a server can invent such a payment.
std::uint32_t UserWallet::next_index(AddressUse use) const {
    const keys::BranchKeys& known = keyring_.keys().front();
    std::set<PublicKeyHash> paid;
    for (const PaymentFacts* payment : books_.waiting())
        for (const Output& output : payment->transaction.outputs) paid.insert(output.owner);
    const auto unpaid_from = [&](std::uint32_t first) {
        while (first < known.keys.size() && paid.contains(address_at(first))) ++first;
        return first;
    };
    const std::uint32_t index = unpaid_from(std::max(known.used, known.issued));
    if (use != AddressUse::one_payer || index == 0) return index;
    const PublicKeyHash previous = address_at(index - 1);
    if (records_.requests.contains(previous) ||
        !records_.label({LabelKind::address, previous.bytes}).empty())
        return index;
    // This device has no record of the previous address. Another device, or this one before a
    // restore, may have handed out that and the next ones. So move `skip` keys ahead, but at most
    // to the middle of the allowed gap, which starts after the last paid key (`known.used`).
    const std::uint32_t skip = addresses_to_skip(keyring_.gap_limit());
    return unpaid_from(std::max(index, std::min(index + skip, known.used + gap_for(use) / 2)));
}

Result<keys::KeyPath, keys::KeyringError> UserWallet::next_address(AddressUse use) const {
    constexpr auto branch = keys::KeyBranch::receiving;
    const std::uint32_t index = next_index(use);
    // A restore must find the address, so the gap starts after the last paid key that it finds.
    if (index >= once_->restorable_keys(branch) + gap_for(use))
        return unexpected{keys::KeyringError::gap_limit};
    if (index >= keyring_.keys().front().keys.size())
        return unexpected{keys::KeyringError::no_key_left};
    return keys::KeyPath{branch, index};
}

std::uint32_t UserWallet::requests_left() const {
    if (currency()) return UINT32_MAX;
    constexpr auto use = AddressUse::one_payer;
    const std::uint32_t end = once_->restorable_keys(keys::KeyBranch::receiving) + gap_for(use);
    return end - std::min(end, next_index(use));
}

bool UserWallet::needs_keys_to_request() const {
    const auto path = next_address(AddressUse::one_payer);
    return !currency() && !path && path.error() == keys::KeyringError::no_key_left;
}

Result<Decided<RequestReport>> UserWallet::request(const RequestTerms& terms) const {
    if (!currency() && (has_unread_blocks(source_.state) || source_.lacks_seen_blocks)) {
        return unexpected{environment_error(
            phrase("the wallet is not up to date, so it cannot know which addresses were paid"),
            phrase("try again when it is"))};
    }
    if (is_fractional(terms.amount, currency()))
        return unexpected{input_error(phrase(to_text(SendError::fractional_amount)))};
    if (terms.amount > Amount{} && terms.amount < source_.dust_limit)
        return unexpected{
            input_error(phrase(to_text(SendError::dust)),
                        phrase("ask for at least {amount} BZT", {{"amount", source_.dust_limit}}))};
    // Reuse an equal standing request or, if allowed, an equal single one that is unpaid.
    const bool has_chosen_key = !terms.key.empty() && !terms.key.starts_with(random_key_prefix);
    if (terms.is_standing || (terms.may_repeat_last && !has_chosen_key)) {
        // `requests(n)` lists all standing requests and the n newest single ones, newest first.
        for (RequestReport& each : requests(terms.is_standing ? 0 : 1)) {
            const bool is_equal = each.request.is_standing == terms.is_standing &&
                                  each.request.amount == terms.amount && each.note == terms.note;
            const bool is_unpaid = each.payments.empty() && each.state == RequestState::open;
            if (is_equal && (terms.is_standing || is_unpaid)) return reused(std::move(each));
            if (!terms.is_standing) break;  // a single request may repeat only the newest entry
        }
    }
    if (currency()) return request_by_topic(terms);
    const auto path = next_address(AddressUse::one_payer);
    if (!path) return unexpected{input_error(phrase(to_text(path.error())))};
    const RequestReport made{
        .owner = address_at(path->index),
        .request = {terms.amount, terms.is_standing,
                    static_cast<std::uint32_t>(unix_seconds(source_.now)), books_.next_height()},
        .note = terms.note,
        .run = terms.run,
        .member = terms.member};
    ChangeSet changes{.issued = *path};
    changes.records.requests[made.owner] = made.request;
    label_request(changes.records, made.owner, terms);
    return Decided<RequestReport>{made, std::move(changes)};
}

/// Makes a request on a network with a currency. Another device, or this one before a restore, may
/// have made it already. So earlier payments with its topic count, and it is dated by the first.
Result<Decided<RequestReport>> UserWallet::request_by_topic(const RequestTerms& terms) const {
    CHECK(terms.is_standing || !terms.key.empty(), "the caller has named or drawn a key");
    const Address address =
        address_for(terms.is_standing ? standing_topic(terms.amount, terms.note)
                                      : topic_of(TopicKind::request, terms.key));
    const PublicKeyHash key = address.key();
    ChangeSet changes;
    if (const auto known = records_.requests.find(key); known != records_.requests.end()) {
        if (known->second.amount == terms.amount)
            return Decided<RequestReport>{reports_on({&key, 1}).front()};
        return unexpected{input_error("a request with this key asks for another amount",
                                      "use a new key for each request")};
    }
    auto time = static_cast<std::uint32_t>(unix_seconds(source_.now));
    if (const auto incomes = books_.incomes_of(address); !incomes.empty())
        time = std::min(time, books_.on_chain(incomes.front().payment)->time);
    changes.records.requests[key] = {terms.amount, terms.is_standing, time, Height{0}};
    label_request(changes.records, key, terms);
    const UserWallet afterwards{books_, keyring_, changes.records, source_};
    return Decided<RequestReport>{afterwards.reports_on({&key, 1}).front(), changes};
}

/// Reports on these requests. `keys` are map keys of `records_.requests`, not public keys.
std::vector<RequestReport> UserWallet::reports_on(std::span<const PublicKeyHash> keys) const {
    std::vector<RequestReport> reports;
    for (const PublicKeyHash& key : keys) {
        const Address address = currency() ? address_of_record(key, keyring_) : Address{key};
        reports.push_back({.owner = address.owner,
                           .request = records_.requests.at(key),
                           .note = records_.label({LabelKind::address, key.bytes}),
                           .topic = address.topic,
                           .run = records_.fact(FactKind::run_of_request, key.bytes),
                           .member = records_.fact(FactKind::debtor, key.bytes)});
    }
    if (reports.empty()) return reports;
    add_waiting(reports, books_);
    // Blocks with unusually little work count for less, so one confirmation may take several.
    const std::uint32_t confirmations_min = books_.confirmations_to_weigh(1);
    for (RequestReport& report : reports) {
        add_confirmed(report, books_, confirmations_min);
        if ((report.request.is_standing || report.state < RequestState::paid) &&
            !records_.fact(FactKind::withdrawn, report.address().key().bytes).empty())
            report.state = RequestState::withdrawn;
    }
    return reports;
}

Result<ChangeSet> UserWallet::withdraw(const Address& request) const {
    const PublicKeyHash key = request.key();
    if (!records_.requests.contains(key))
        return unexpected{input_error(phrase("this wallet has no such request"))};
    const RequestReport report = reports_on({&key, 1}).front();
    if (!report.request.is_standing &&
        (report.state == RequestState::paid || report.state == RequestState::paid_more_than_once))
        return unexpected{input_error(phrase("this request is paid, so it cannot be withdrawn"))};
    ChangeSet changes;
    changes.records.set_fact(FactKind::withdrawn, key.bytes, "yes");
    return changes;
}

// Newest first: by key index, because addresses are handed out in order. With a currency, requests
// have no key of their own, so they are sorted by time, and then by note.
std::vector<RequestReport> UserWallet::requests(std::size_t single_max) const {
    std::vector<std::tuple<std::uint32_t, std::string, PublicKeyHash, bool>> listed;
    for (const auto& [key, request] : records_.requests) {
        listed.emplace_back(
            currency() ? request.time : keyring_.path_of(key).value_or(keys::KeyPath{}).index,
            currency() ? records_.label({LabelKind::address, key.bytes}) : "", key,
            request.is_standing);
    }
    std::ranges::sort(listed, std::greater{});
    std::vector<PublicKeyHash> keys;
    std::size_t singles = 0;
    for (const auto& [place, note, key, is_standing] : listed)
        if (is_standing || singles++ < single_max) keys.push_back(key);
    return reports_on(keys);
}

std::string note_of_dues(std::string_view title, std::string_view run, std::string_view member) {
    return fmt::format("{}{}{}: {}", title, run.empty() ? "" : ", ", run, member);
}

// Recovers the title from a note that `note_of_dues` has made. The title may become public, so an
// edited note, which could have the member's name anywhere, gives only "Dues".
std::string title_of_dues(const RequestReport& request) {
    constexpr std::size_t public_bytes_max = 200;
    const std::string ending = note_of_dues({}, request.run, request.member);
    const bool is_unedited = request.note.ends_with(ending) &&
                             request.note.size() <= public_bytes_max && is_one_line(request.note);
    return is_unedited ? request.note.substr(0, request.note.size() - ending.size()) : "Dues";
}

}  // namespace bezant
