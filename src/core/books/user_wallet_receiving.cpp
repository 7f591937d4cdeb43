// SPDX-License-Identifier: Apache-2.0
// Which address a payer gets, and what has become of requests.
#include <algorithm>
#include <ranges>

#include "core/books/user_wallet.hpp"

namespace bezant {

namespace {

/// `smallest` is the smallest of the payments that were received.
RequestState state_of(const RequestReport& report, Amount smallest) {
    const std::uint64_t wanted = std::max<std::uint64_t>(report.request.amount.value, 1);
    if (report.received == Amount{}) return RequestState::open;
    if (report.received.value < wanted) return RequestState::paid_in_part;
    return report.received.value - smallest.value < wanted ? RequestState::paid
                                                           : RequestState::paid_more_than_once;
}

/// Adds the outputs of waiting payments that count or are undone, newest first.
void add_waiting(std::vector<RequestReport>& reports, const WalletBooks& books) {
    std::map<PublicKeyHash, RequestReport*> by_owner;
    for (RequestReport& report : reports) by_owner[report.owner] = &report;
    const std::vector<WalletBooks::Payment> waiting = books.waiting();
    for (const PaymentFacts* payment : std::views::reverse(waiting)) {
        if (!books.counts(payment) && !books.item_of(payment).value().is_undone) continue;
        for (const auto& [amount, owner] : payment->transaction.outputs) {
            const auto found = by_owner.find(owner);
            if (found == by_owner.end() || found->second->request.is_later_than(*payment)) continue;
            RequestReport& report = *found->second;
            if (report.payments.empty() || report.payments.back() != payment->id)
                report.payments.push_back(payment->id);
            add(report.waiting, amount);
        }
    }
}

/// Adds the confirmed payments, newest first. Those with fewer than `confirmations_min` still wait.
void add_confirmed(RequestReport& report, const WalletBooks& books,
                   std::uint32_t confirmations_min) {
    Amount smallest{UINT64_MAX};
    for (const Income& income : std::views::reverse(books.incomes_of(report.owner))) {
        if (report.request.is_later_than(*income.payment)) continue;
        report.payments.push_back(income.payment->id);
        const bool counts = books.next_height().value - income.height.value >= confirmations_min;
        add(counts ? report.received : report.waiting, income.sum);
        if (counts) smallest = std::min(smallest, income.smallest);
    }
    report.state = state_of(report, smallest);
}

}  // namespace

std::string_view to_text(RequestState state) {
    constexpr std::array names{"open", "paid_in_part", "paid", "paid_more_than_once"};
    return names.at(static_cast<std::size_t>(state));
}

PublicKeyHash UserWallet::address_at(std::uint32_t index) const {
    return public_key_hash(keyring_.public_key({keys::KeyBranch::receiving, index}));
}

/// The words of an older wallet are restored with the present default.
std::uint32_t UserWallet::gap_for(AddressUse use) const {
    const bool is_older = use == AddressUse::one_payer && keyring_.has_old_gap_limit();
    return is_older ? keys::gap_limit_default : keyring_.gap_limit();
}

// If the records know nothing of the last address, another device or a forgotten past has handed
// it out, and perhaps the next ones. A server can invent waiting payments, so only the very
// addresses that they pay are skipped.
std::uint32_t UserWallet::next_index(AddressUse use) const {
    const keys::BranchKeys& known = keyring_.keys().front();
    std::set<PublicKeyHash> paid;
    for (const PaymentFacts* payment : books_.waiting())
        for (const Output& output : payment->transaction.outputs) paid.insert(output.owner);
    const auto unpaid_from = [&](std::uint32_t first) {
        while (first < known.keys.size() && paid.contains(address_at(first))) ++first;
        return first;
    };
    std::uint32_t index = unpaid_from(std::max(known.used, known.issued));
    const std::uint32_t skip = addresses_to_skip(keyring_.gap_limit());
    if (use == AddressUse::one_payer && index > 0 &&
        !records_.requests.contains(address_at(index - 1)) &&
        records_.label({LabelKind::address, address_at(index - 1).bytes}).empty())
        index = unpaid_from(std::max(index, std::min(index + skip, known.used + gap_for(use) / 2)));
    return index;
}

Result<keys::KeyPath, keys::KeyringError> UserWallet::next_address(AddressUse use) const {
    constexpr auto branch = keys::KeyBranch::receiving;
    const std::uint32_t index = next_index(use);
    if (index >= restorable_keys(branch) + gap_for(use))
        return unexpected{keys::KeyringError::gap_limit};
    if (index >= keyring_.keys().front().keys.size())
        return unexpected{keys::KeyringError::no_key_left};
    return keys::KeyPath{branch, index};
}

std::uint32_t UserWallet::requests_left() const {
    constexpr auto use = AddressUse::one_payer;
    const std::uint32_t end = restorable_keys(keys::KeyBranch::receiving) + gap_for(use);
    return end - std::min(end, next_index(use));
}

bool UserWallet::needs_keys_to_request() const {
    const auto path = next_address(AddressUse::one_payer);
    return !path && path.error() == keys::KeyringError::no_key_left;
}

Result<Decided<RequestReport>> UserWallet::request(const RequestTerms& terms) const {
    if (has_unread_blocks(source_.state) || source_.lacks_seen_blocks) {
        return unexpected{environment_error(
            phrase("the wallet is not up to date, so it cannot know which addresses were paid"),
            phrase("try again when it is"))};
    }
    if (terms.amount > Amount{} && terms.amount < source_.dust_limit)
        return unexpected{
            input_error(phrase(to_text(SendError::dust)),
                        phrase("ask for at least {amount} BZT", {{"amount", source_.dust_limit}}))};
    if (terms.is_standing || terms.may_repeat_last) {
        for (RequestReport& each : requests(terms.is_standing ? 0 : 1)) {
            if (each.request.is_standing == terms.is_standing &&
                each.request.amount == terms.amount && each.note == terms.note &&
                (terms.is_standing || each.payments.empty()))
                return Decided<RequestReport>{std::move(each)};
            if (!terms.is_standing) break;
        }
    }
    const auto path = next_address(AddressUse::one_payer);
    if (!path) return unexpected{input_error(phrase(to_text(path.error())))};
    const RequestReport made{
        .owner = address_at(path->index),
        .request = {terms.amount, terms.is_standing,
                    static_cast<std::uint32_t>(unix_seconds(source_.now)), books_.next_height()},
        .note = terms.note};
    ChangeSet changes{.issued = *path};
    changes.records.requests[made.owner] = made.request;
    if (!terms.note.empty())
        changes.records.labels[{LabelKind::address, made.owner.bytes}] = terms.note;
    return Decided<RequestReport>{made, std::move(changes)};
}

std::vector<RequestReport> UserWallet::requests(std::size_t single_max) const {
    using Listed = std::pair<std::uint32_t, const decltype(records_.requests)::value_type*>;
    std::vector<Listed> listed;
    for (const auto& each : records_.requests)
        listed.emplace_back(keyring_.path_of(each.first).value_or(keys::KeyPath{}).index, &each);
    std::ranges::stable_sort(listed, std::greater{}, &Listed::first);
    std::vector<RequestReport> reports;
    std::size_t singles = 0;
    for (const auto& [index, each] : listed) {
        const auto& [owner, request] = *each;
        if (request.is_standing || singles++ < single_max)
            reports.push_back({owner, request, records_.label({LabelKind::address, owner.bytes})});
    }
    if (reports.empty()) return reports;
    add_waiting(reports, books_);
    const std::uint32_t confirmations_min = books_.confirmations_to_weigh(1);
    for (RequestReport& report : reports) add_confirmed(report, books_, confirmations_min);
    return reports;
}

}  // namespace bezant
