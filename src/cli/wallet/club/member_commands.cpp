// SPDX-License-Identifier: Apache-2.0
// `bezant wallet members`, `name`, `bar` and `register`, on a network with a currency.
#include <fmt/format.h>

#include <algorithm>
#include <boost/json.hpp>

#include "cli/wallet/club/club_driver.hpp"
#include "cli/wallet/typed_amount.hpp"
#include "cli/wallet/wallet_commands.hpp"
#include "core/base/hex.hpp"

namespace bezant::cli {

namespace {

struct MemberFlags {
    WalletLocation location;
    std::string name;
    std::string address;
    std::string former_name;
    std::string cash;
    std::string wrong_member;  ///< --not: the address has used her voucher, but is not hers
    bool has_lost = false;
    bool has_left = false;
    bool is_agreed = false;
};

/// Adds a member to the JSON list and the text. It skips one who has left, with no money or debt.
void describe_member(const KnownMember& member, ClubDriver& club, json::array& list,
                     std::string& text) {
    const ClubBooks& books = club.treasury().books();
    const std::string address =
        member.address ? address_of(*member.address, books.club.prefix) : "";
    const Amount balance = member.address ? books.balance_of(*member.address) : Amount{};
    if (club.treasury().is_settled(member)) return;
    const MemberAccount& account = club.treasury().account_of(member);
    text += fmt::format("{}  {}{}\n", member.shown(), address, member.obstacle);
    if (member.has_left) text += "    has left the club\n";
    if (member.is_ambiguous)
        text += "    cannot be paid by name, because another address has this name, too\n";
    if (member.address) {
        text += fmt::format("    has {}{}\n", club.money(balance),
                            member.is_confirmed || !club.treasury().may_enter()
                                ? ""
                                : "; the address is not confirmed yet");
    }
    if (const Amount stranded = club.treasury().stranded_of(member); stranded > Amount{})
        text += fmt::format("    has {} in former wallets\n", club.money(stranded));
    json::array owes;
    for (const auto& [request, amount] : account.debts) {
        owes.push_back({{"run", request.run},
                        {"note", request.note},
                        {"amount", in_json(amount)},
                        {"link", to_text(club.listed(request).link)}});
        text += fmt::format("    owes {} for {}\n", club.money(amount),
                            json_text(json::value(request.note)));
    }
    if (account.credit > Amount{})
        text += fmt::format("    has paid {} more than her dues; a refund gives that back\n",
                            club.money(account.credit));
    list.push_back({{"name", member.shown()},
                    {"address", address},
                    {"owes", std::move(owes)},
                    {"id", member.id ? to_hex(member.id->view()) : ""},
                    {"confirmed", member.is_confirmed},
                    {"left", member.has_left},
                    {"balance", in_json(balance)},
                    {"credit", in_json(account.credit)}});
}

Result<void> list_members(const WalletLocation& location) {
    const auto opened = open_club(location, WalletUse::write, ClubDriver::Use::list);
    if (!opened) return unexpected{opened.error()};
    if (!opened->club->first_reading()) return opened->club->first_reading();
    const Treasury& treasury = opened->club->treasury();
    std::multimap<std::string, const KnownMember*> sorted;
    for (const KnownMember& member : treasury.members().all())
        sorted.emplace(member.shown(), &member);
    json::array list;
    std::string text;
    for (const auto& [name, member] : sorted) describe_member(*member, *opened->club, list, text);
    print_result(location.is_json, list,
                 text.empty() ? "this wallet knows no members; 'bezant wallet vouchers' invites "
                                "new ones, and 'bezant wallet name' adds others\n"
                              : text);
    if (treasury.members().has_unread_names())
        print_warning(
            "this device cannot read the register's names yet; repeat this command with the "
            "password");
    return opened->wallet->check_complete("so payments may be missing");
}

/// Reads the address of somebody else's wallet, or a link with it.
Result<Address> foreign_address(const std::string& text, WalletBackend& wallet) {
    const std::string given = address_or_link(text);
    const auto is_own = wallet.owns(given);
    if (!is_own) return unexpected{is_own.error()};
    const Address read = address_from_text(given, prefix_of_address(given)).value_or(Address{});
    if (!*is_own && read != Address{} && !is_kind(read.topic, TopicKind::voucher)) return read;
    return unexpected{input_error("this address is this wallet's own, or that of a voucher",
                                  "ask for the one that the other wallet shows to receive")};
}

/// Gives an address a member's name, in the register and as a local label. Without the password, or
/// if the entry fails for lack of a server or signers, it stores only the label.
Result<void> name_address(const MemberFlags& flags, const MemberName& name,
                          const OpenClub& opened) {
    ClubDriver& club = *opened.club;
    const auto given = foreign_address(flags.address, *opened.wallet);
    if (!given) return unexpected{given.error()};
    const std::string prefix = club.treasury().books().club.prefix;
    const KnownMember* const holder = club.treasury().members().at(given->owner);
    // Redeeming a member's voucher only *proposes* an address as hers; --not denies that.
    const bool is_misused = !flags.wrong_member.empty();
    const auto is_under_wrong_name = [&] {
        return holder != nullptr && holder == club.treasury().members().called(flags.wrong_member);
    };
    // A repeated command finds the address under the new name.
    const bool is_corrected = holder != nullptr && folded(holder->shown()) == name.key();
    if (is_misused && !is_under_wrong_name() && !is_corrected)
        return unexpected{
            input_error("this address is not proposed for " + quoted_name(flags.wrong_member),
                        "leave --not out")};
    bool is_entered = false;
    if (club.can_enter()) {
        const auto done = club.carry_out({.kind = ClubOrder::Kind::address,
                                          .text = name.text(),
                                          .card = given->owner,
                                          .is_misused = is_misused});
        if (!done && done.error().kind != ErrorKind::environment) return unexpected{done.error()};
        if (!done) print_warning(to_text(done.error()));
        is_entered = done.has_value();
    } else if (holder != nullptr && holder->shown() != name.text()) {
        print_warning("this address had the name " + holder->shown() + ", which it now loses");
    }
    if (!is_entered) {  // otherwise `carry_out` has asked about the doubts
        const auto doubts = club.treasury().doubts_about(name, given->owner, is_misused);
        if (auto accepted = flags.location.doubts.settle(doubts); !accepted) return accepted;
    }
    const auto entries = club.treasury().label_address(name, given->owner);
    if (!entries) return unexpected{entries.error()};
    for (const auto& [owner, entry] : *entries)
        if (auto stored = opened.wallet->set_entry(address_of(owner, prefix), entry); !stored)
            return stored;
    if (!is_entered && club.treasury().may_enter())
        print_warning(
            "only this device knows that, until you run 'bezant wallet register' with the "
            "password");
    const std::string address = address_of(given->owner, prefix);
    print_result(flags.location.is_json, json::object{{"name", name.text()}, {"address", address}},
                 fmt::format("{}  {}\n", name.text(), address));
    return {};
}

/// Runs `wallet name`: sets a member's address, renames her, or records --lost or --left.
Result<void> name_member(const MemberFlags& flags) {
    const auto name = MemberName::of(flags.name);
    if (!name) return unexpected{as_kind(ErrorKind::usage, name.error())};
    if (flags.address.empty() && flags.former_name.empty() && !flags.has_lost && !flags.has_left)
        return unexpected{
            usage_error("no address is named",
                        "write it after the name, as in: bezant wallet name Mia ADDRESS")};
    const auto opened = open_club(flags.location, WalletUse::write, ClubDriver::Use::list);
    if (!opened) return unexpected{opened.error()};
    if (!flags.address.empty()) return name_address(flags, *name, *opened);
    ClubDriver& club = *opened->club;
    using enum ClubOrder::Kind;
    const bool is_rename = !flags.former_name.empty();
    const auto kind = flags.has_left ? leave : lose;
    if (auto done = club.carry_out({.kind = is_rename ? rename : kind,
                                    .name = is_rename ? flags.former_name : name->text(),
                                    .text = name->text()});
        !done)
        return unexpected{done.error()};
    print_result(flags.location.is_json, json::object{{"name", name->text()}},
                 "the register has it\n");
    return {};
}

/// Prints the address of the club's bar, and its signs: requests that anybody can pay many times.
void print_bar(const ClubDriver& club, bool is_json) {
    const Register& book = club.treasury().club_register();
    const std::string& prefix = club.treasury().books().club.prefix;
    const std::string bar = book.bars.empty() ? "" : address_of(book.bars.back().owner, prefix);
    std::string text = bar.empty() ? "the register has no wallet of the bar\n"
                                   : fmt::format("the bar's wallet is {}\n", bar);
    json::array signs;
    for (const auto& [address, sign] : book.signs) {
        if (sign.is_withdrawn) continue;
        signs.push_back({{"address", address_of(address, prefix)},
                         {"amount", in_json(sign.record.price)},
                         {"note", sign.record.note}});
        text +=
            fmt::format("{:>16}  {}\n    {}\n",
                        sign.record.price > Amount{} ? club.money(sign.record.price) : "any amount",
                        json_text(json::value(sign.record.note)), address_of(address, prefix));
    }
    print_result(is_json, {{"address", bar}, {"signs", std::move(signs)}}, text);
}

/// Runs `wallet bar`: enters the given wallet or sign of the bar, if any, and lists all signs.
Result<void> name_bar(const MemberFlags& flags) {
    const bool only_lists = flags.address.empty();
    const auto opened = open_club(flags.location, only_lists ? WalletUse::read : WalletUse::pay,
                                  only_lists ? ClubDriver::Use::glance : ClubDriver::Use::list);
    if (!opened) return unexpected{opened.error()};
    ClubDriver& club = *opened->club;
    if (!only_lists) {
        const auto link = looks_like_link(flags.address)
                              ? light::link_from_text(flags.address)
                              : light::Link{.server = {}, .address = flags.address};
        if (!link) return unexpected{link.error()};
        const auto parsed = address_from_text(link->address, club.treasury().books().club.prefix);
        const bool is_own = parsed && parsed->owner == club.treasury().books().club.own;
        const auto address = is_own ? *parsed : foreign_address(link->address, *opened->wallet);
        if (!address) return unexpected{address.error()};
        std::optional<SignRecord> sign;
        // A sign's topic is derived from its price and note, so it reveals a truncated link.
        if (price_in(address->topic))
            sign = {address->owner, link->amount.value_or(Amount{}), link->note};
        if (sign && standing_topic(sign->price, sign->note) != address->topic)
            return unexpected{input_error("this is not the whole link of a sign",
                                          "copy it again, and put it in quotes")};
        const auto done = club.carry_out({.kind = ClubOrder::Kind::sign,
                                          .text = link->name,
                                          .card = address->owner,
                                          .sign = sign});
        if (!done) return unexpected{done.error()};
    }
    print_bar(club, flags.location.is_json);
    return opened->wallet->check_complete("so signs may be missing");
}

/// Runs `wallet register`: enters the names, addresses, dues, signs and notes that only this device
/// has. With --cash, the cash that the books lack becomes the opening sum, which can be set once.
Result<void> enter_drafts(const MemberFlags& flags) {
    const auto opened = open_club(flags.location, WalletUse::pay, ClubDriver::Use::decide);
    if (!opened) return unexpected{opened.error()};
    ClubDriver& club = *opened->club;
    const auto cash =
        flags.cash.empty() ? Amount{} : typed_cents(flags.cash, opened->wallet->currency());
    if (!cash) return unexpected{cash.error()};
    if (auto ready = club.prepare_entry(); !ready) return ready;
    auto change = club.treasury().drafts(club.statement());
    if (!change) return unexpected{change.error()};
    const Cents unbooked =
        *cash > Amount{} ? cents_of(*cash) - sums_of(club.treasury().books())[Account::cash_box]
                         : 0;
    const BookingRecord opening{.id = id_of_booking(opening_cash_key),
                                .kind = RowKind::opening_cash,
                                .is_reversal = unbooked < 0,
                                .amount = amount_of(std::abs(unbooked))};
    if (unbooked != 0 && club.treasury().club_register().bookings.contains(opening.id))
        return unexpected{
            input_error("the register has an opening sum",
                        "leave --cash out, and correct the sum with 'bezant wallet cash-box'")};
    const bool lacks_register = !club.treasury().may_enter();
    if (unbooked != 0 || lacks_register) {  // without cash, an empty ZoneRecord starts the register
        change->add(unbooked != 0 ? club.treasury().booking(opening, opening_cash_key)
                                  : RegisterChange{{ZoneRecord{}}});
        change->description += fmt::format("the cash box opens with {}\n", cents_text(unbooked));
    }
    const std::size_t count = change->records.size();
    if (auto done = club.enter(
            change, flags.is_agreed ? ClubDriver::Asking::told : ClubDriver::Asking::always);
        !done)
        return done;
    print_result(flags.location.is_json, json::object{{"records", count}},
                 "the register has all that this device knows\n");
    return {};
}

}  // namespace

Command add_wallet_members(CLI::App& wallet) {
    CLI::App* app = wallet.add_subcommand(
        "members", "List a club's members, their balances, and the dues that they owe");
    const auto location = std::make_shared<WalletLocation>();
    add_wallet_location(*app, *location);
    app->footer(
        "A voucher that a member has used proposes her address.\nExample: bezant wallet members");
    return {app, [location] { return exit_code_of(list_members(*location)); }};
}

Command add_wallet_name(CLI::App& wallet) {
    CLI::App* app = wallet.add_subcommand("name", "Add a member, or change her name or address");
    const auto flags = std::make_shared<MemberFlags>();
    app->add_option("name", flags->name,
                    "The member's name. A new name for a known address renames its member")
        ->required();
    CLI::Option* const address =
        app->add_option("address", flags->address, "Her address; or, in quotes, a link with it");
    app->add_option("--not", flags->wrong_member,
                    "The address is not that of this member, although it has used her voucher")
        ->option_text("NAME")
        ->needs(address);
    CLI::Option* const was =
        app->add_option("--was", flags->former_name, "Rename the member who has this name")
            ->option_text("NAME")
            ->excludes(address);
    CLI::Option* const lost =
        app->add_flag("--lost", flags->has_lost,
                      "She has lost her wallet, so pay her nothing until she has a new address")
            ->excludes(address, was);
    app->add_flag("--left", flags->has_left, "She has left the club")->excludes(address, was, lost);
    flags->location.doubts.add_flag(*app, {Doubt::similar_name, Doubt::lost_wallet});
    add_wallet_location(*app, flags->location);
    app->footer("Example: bezant wallet name Mia ADDRESS");
    return {app, [flags] { return exit_code_of(name_member(*flags)); }};
}

Command add_wallet_bar(CLI::App& wallet) {
    CLI::App* app = wallet.add_subcommand(
        "bar", "Enter the bar's wallet and a sign in the register, or list them");
    const auto flags = std::make_shared<MemberFlags>();
    app->add_option("sign", flags->address,
                    "The link of a sign, in quotes; or the address of the bar's wallet");
    add_wallet_location(*app, flags->location);
    app->footer(
        "'bezant wallet withdraw' takes a sign off the list.\n"
        "Example: bezant wallet bar ADDRESS");
    return {app, [flags] { return exit_code_of(name_bar(*flags)); }};
}

Command add_wallet_register(CLI::App& wallet) {
    CLI::App* app = wallet.add_subcommand(
        "register", "Enter the names, addresses and dues that only this device knows");
    const auto flags = std::make_shared<MemberFlags>();
    app->add_option("--cash", flags->cash, "What the cash box holds now, for its opening sum")
        ->option_text("AMOUNT")
        ->check(allow_typed_amount());
    app->add_flag("--yes", flags->is_agreed, "Do not ask");
    add_wallet_location(*app, flags->location);
    app->footer(
        "This also gives a club of version 0.3.0 its register. A name in it can never be "
        "erased.\nExample: bezant wallet register --cash 250");
    return {app, [flags] { return exit_code_of(enter_drafts(*flags)); }};
}

}  // namespace bezant::cli
