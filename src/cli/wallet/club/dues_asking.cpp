// SPDX-License-Identifier: Apache-2.0
#include "cli/wallet/club/dues_asking.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "study/report/text_style.hpp"

namespace bezant::cli {

namespace {

void warn_of_draft() {
    print_warning(
        "only this device knows that, until you run 'bezant wallet register' with the password");
}

/// Gives each row its member's present name. If this wallet can write entries now, it also adds the
/// members whom only this device knows to the register. It refuses an unknown name, unless the
/// wallet knows no member, as after a restore without a register.
Result<void> find_debtors(std::vector<Due>& dues, ClubDriver& club) {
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

/// Returns a payment request for each row, and reuses those of an earlier command for the same dues
/// (`kept`). `is_second_look` marks the one retry, which asks the user nothing.
Result<std::vector<ListedRequest>> make_requests(const DuesList& list, WalletBackend& wallet,
                                                 ClubDriver* club, const Doubts& doubts,
                                                 bool is_second_look) {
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
    if (!is_second_look && !plan->similar_note.empty()) {
        if (auto meant = doubts.settle(Doubt::repeat,
                                       "there are dues with a similar name: " + plan->similar_note,
                                       "Are these other dues?");
            !meant)
            return unexpected{meant.error()};
    }
    if (!is_second_look && club != nullptr && club->can_enter() &&
        std::ranges::count(plan->kept, std::optional<std::size_t>{}) > 0)
        if (auto agreed = ask_to_go_on("Charge these dues?"); !agreed)
            return unexpected{agreed.error()};
    std::vector<ListedRequest> requests;
    bool has_found_money = false;
    for (std::size_t row = 0; row < list.dues.size(); ++row) {
        const Due& due = list.dues[row];
        const std::optional<std::size_t> kept = plan->kept[row];
        const auto made =
            kept ? all->at(*kept)
                 : wallet.request(club != nullptr
                                      ? club->treasury().dues_of(due, list.note, list.run)
                                      : terms_of(due, list.note, list.run));
        if (!made) return unexpected{made.error()};
        has_found_money = has_found_money || (!kept && !made->txids.empty());
        if (made->state == RequestState::withdrawn)
            say_aside(fmt::format("{}: that request was withdrawn, and is left out\n", due.where));
        if (made->state != RequestState::withdrawn) requests.push_back(*made);
    }
    if (requests.empty() && !list.dues.empty())
        return unexpected{input_error("all of these dues were withdrawn, so nobody is charged",
                                      "for new dues, give their run a new name")};
    // If a new request is already paid, this is a restored wallet that made it before, perhaps last
    // year. Plan again, so that an old payment is not taken for these dues.
    if (!has_found_money || is_second_look) return requests;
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
    if (auto found = club != nullptr ? find_debtors(list.dues, *club) : Result<void>{}; !found)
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
    const auto entered = club->can_enter()
                             ? std::optional{club->enter(club->treasury().charge(unentered),
                                                         ClubDriver::Asking::never)}
                             : std::nullopt;
    if (entered && !*entered) print_warning(to_text(entered->error()));
    if (!entered || !*entered) warn_of_draft();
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
    // The register lists dues as `charges`, and requests for many payments as `signs`.
    const Register& book = club.treasury().club_register();
    if (!club.treasury().is_treasurer() ||
        (!book.charges.contains(request->topic) && !book.signs.contains(*request)))
        return wallet.withdraw(address);
    if (!club.can_enter()) {
        auto done = wallet.withdraw(address);
        if (done) warn_of_draft();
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
