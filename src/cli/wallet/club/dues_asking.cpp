// SPDX-License-Identifier: Apache-2.0
// Makes and withdraws payment requests for dues. The wallet records each request. In a club, the
// treasurer also *enters* it: she writes it into the register, so that other devices know it.
#include "cli/wallet/club/dues_asking.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "study/report/text_style.hpp"

namespace bezant::cli {

namespace {

void warn_not_in_register() {
    print_warning(
        "only this device knows that, until you run 'bezant wallet register' with the password");
}

/// Replaces each row's name by its member's present name. An unknown name is refused, unless the
/// wallet knows no member at all, as after a restore. If the wallet can write entries now, this
/// also admits the members whom the register lacks.
Result<void> resolve_member_names(std::vector<Due>& dues, ClubDriver& club) {
    const bool can_enter = club.can_enter();
    if (can_enter)
        if (auto ready = club.prepare_entry(); !ready) return ready;
    const MemberList& members = club.treasury().members();
    std::vector<VoucherOrder> people;
    std::set<std::string> names;
    for (Due& due : dues) {
        if (!members.all().empty()) {
            const auto member = members.known(due.member);
            if (!member)
                return unexpected{Error{due.where, member.error().what, member.error().advice}};
            due.member = (*member)->shown();
            if ((*member)->has_left)
                return unexpected{
                    Error{due.where, due.member + " has left the club", "remove the row"}};
        }
        if (!names.insert(due.member).second)
            return unexpected{
                Error{due.where, due.member + " is in the list twice", "remove one row"}};
        people.push_back({{}, due.member, {}});
    }
    return can_enter ? club.enter(club.treasury().admit(people), ClubDriver::Asking::never)
                     : Result<void>{};
}

/// Returns a payment request for each row. A row reuses the request that an earlier command made
/// for the same dues. The function may call itself once, with `is_retry`, and then asks nothing.
Result<std::vector<ListedRequest>> make_requests(const DuesList& list, WalletBackend& wallet,
                                                 ClubDriver* club, const Doubts& doubts,
                                                 bool is_retry) {
    auto all = requests_of(wallet, club);
    if (!all) return all;
    // Of two requests with one note, `plan_dues` keeps the last, so withdrawn ones go first.
    std::ranges::stable_partition(
        *all, [](const ListedRequest& each) { return each.state == RequestState::withdrawn; });
    if (auto complete = wallet.check_complete("so payments may be missing"); !complete)
        return unexpected{complete.error()};
    const auto facts = wallet.run_facts();
    if (!facts) return unexpected{facts.error()};
    std::vector<KnownRequest> known;
    for (const ListedRequest& each : *all)
        known.push_back({each.note, each.amount.value_or(Amount{}), each.time,
                         !each.txids.empty() || each.received > Amount{}});
    const auto plan = plan_dues(list.dues, known, list.note, list.run, *facts);
    if (!plan) return unexpected{plan.error()};
    say_aside(plan->remarks);
    if (!is_retry && !plan->similar_note.empty()) {
        if (auto meant = doubts.settle(Doubt::repeat,
                                       "there are dues with a similar name: " + plan->similar_note,
                                       "Are these other dues?");
            !meant)
            return unexpected{meant.error()};
    }
    const bool has_new_dues = std::ranges::count(plan->kept, std::optional<std::size_t>{}) > 0;
    if (!is_retry && club != nullptr && club->can_enter() && has_new_dues)
        if (auto agreed = ask_to_go_on("Charge these dues?"); !agreed)
            return unexpected{agreed.error()};
    std::vector<ListedRequest> requests;
    bool is_new_request_paid = false;
    for (std::size_t row = 0; row < list.dues.size(); ++row) {
        const Due& due = list.dues[row];
        const std::optional<std::size_t> reused = plan->kept[row];
        const auto made =
            reused ? all->at(*reused)
                   : wallet.request(club != nullptr
                                        ? club->treasury().dues_of(due, list.note, list.run)
                                        : terms_of(due, list.note, list.run));
        if (!made) return unexpected{made.error()};
        if (!reused && !made->txids.empty()) is_new_request_paid = true;
        if (made->state == RequestState::withdrawn)
            say_aside(fmt::format("{}: that request was withdrawn, and is left out\n", due.where));
        if (made->state != RequestState::withdrawn) requests.push_back(*made);
    }
    if (requests.empty() && !list.dues.empty())
        return unexpected{input_error("all of these dues were withdrawn, so nobody is charged",
                                      "for new dues, give their run a new name")};
    // A new request can be paid already only if the wallet made it before a restore, perhaps last
    // year. Then read the books and plan again, so that an old payment is not taken for these dues.
    if (!is_new_request_paid || is_retry) return requests;
    if (auto settled = club != nullptr ? club->settle() : Result<void>{}; !settled)
        return unexpected{settled.error()};
    return make_requests(list, wallet, club, doubts, true);
}

}  // namespace

Result<std::vector<ListedRequest>> requests_of(WalletBackend& wallet, ClubDriver* club) {
    if (club == nullptr || !club->treasury().is_treasurer()) return wallet.requests();
    std::vector<ListedRequest> requests;
    for (const RequestReport& each : club->treasury().requests())
        requests.push_back(club->listed(each));
    return requests;
}

Result<std::vector<ListedRequest>> ask_for_dues(DuesList list, WalletBackend& wallet,
                                                const WalletLocation& location) {
    const auto currency = wallet.currency();
    if (currency && list.run.name.empty())
        return unexpected{usage_error("on this network, each list of dues needs the name of a run",
                                      "add one, such as --run June")};
    const auto opened =
        currency ? ClubDriver::open(wallet, location, ClubDriver::Use::decide) : nullptr;
    if (!opened) return unexpected{opened.error()};
    ClubDriver* const club = opened->get();
    if (club != nullptr)
        if (auto found = resolve_member_names(list.dues, *club); !found)
            return unexpected{found.error()};
    Amount sum;
    for (const Due& due : list.dues) add(sum, due.amount);
    say_aside(fmt::format("asking for {} in all, from {} of the list\n", money_text(sum, currency),
                          report::counted(list.dues.size(), "member", "members")));
    auto requests = make_requests(list, wallet, club, location.doubts, false);
    if (!requests || club == nullptr || !club->treasury().may_enter()) return requests;
    std::vector<RequestReport> unentered;
    for (const ListedRequest& each : *requests)
        if (!club->treasury().club_register().charges.contains(each.report().topic))
            unentered.push_back(each.report());
    if (unentered.empty()) return requests;
    // The links can be paid without an entry, so a failure to write one is only a warning.
    if (club->can_enter()) {
        const auto entered =
            club->enter(club->treasury().charge(unentered), ClubDriver::Asking::never);
        if (entered) return requests;
        print_warning(to_text(entered.error()));
    }
    warn_not_in_register();
    return requests;
}

Result<std::size_t> withdraw_run(const std::string& run, const WalletLocation& location) {
    const auto opened = open_club(location, WalletUse::pay, ClubDriver::Use::list);
    if (!opened) return unexpected{opened.error()};
    ClubDriver& club = *opened->club;
    const std::vector<RequestReport> open = club.treasury().requests_of_run(run);
    if (auto done = club.carry_out({.kind = ClubOrder::Kind::withdraw, .text = run}); !done)
        return unexpected{done.error()};
    for (const RequestReport& each : open)
        std::ignore = opened->wallet->withdraw(club.listed(each).address);
    return open.size();
}

Result<void> withdraw_everywhere(const std::string& address, WalletBackend& wallet,
                                 const WalletLocation& location) {
    const auto request = address_from_text(address, prefix_of_address(address));
    if (!request || !wallet.currency()) return wallet.withdraw(address);
    const auto opened = ClubDriver::open(wallet, location, ClubDriver::Use::list);
    if (!opened) return unexpected{opened.error()};
    ClubDriver& club = **opened;
    const Register& book = club.treasury().club_register();
    const bool is_in_register =
        book.charges.contains(request->topic) || book.signs.contains(*request);
    if (!club.treasury().is_treasurer() || !is_in_register) return wallet.withdraw(address);
    if (!club.can_enter()) {
        auto done = wallet.withdraw(address);
        if (done) warn_not_in_register();
        if (!done)
            done.error().advice = "the register has it, so repeat this command with the password";
        return done;
    }
    const auto done = club.carry_out({.kind = ClubOrder::Kind::withdraw, .request = *request},
                                     ClubDriver::Asking::never);
    if (!done) return unexpected{done.error()};
    // This may fail, because only the device that made a request has a local record of it.
    std::ignore = wallet.withdraw(address);
    return {};
}

}  // namespace bezant::cli
