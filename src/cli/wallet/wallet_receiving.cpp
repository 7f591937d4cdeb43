// SPDX-License-Identifier: Apache-2.0
// `bezant wallet address`, `request` and `requests`.
#include <fmt/chrono.h>
#include <fmt/format.h>

#include <memory>

#include "cli/client/node_answer.hpp"
#include "cli/client/qr_code.hpp"
#include "cli/common/fitted_text.hpp"
#include "cli/common/terminal.hpp"
#include "cli/wallet/backend/wallet_backend.hpp"
#include "cli/wallet/club/members.hpp"
#include "cli/wallet/club/sheet.hpp"
#include "cli/wallet/club/table_file.hpp"
#include "cli/wallet/club/table_paying.hpp"
#include "cli/wallet/typed_amount.hpp"
#include "cli/wallet/wallet_commands.hpp"
#include "cli/wallet/wallet_network.hpp"
#include "core/books/club/dues.hpp"
#include "core/ledger/address.hpp"
#include "node/wallet/light_store.hpp"
#include "study/report/text_style.hpp"
#include "system/file_lock.hpp"
#include "system/os/terminal.hpp"

namespace bezant::cli {

namespace {

struct ReceivingFlags {
    WalletLocation location;
    std::string amount;
    std::string note;
    bool is_standing = false;
    bool is_link = false;  ///< the released form of a request, `address --link`
    bool lists = false;
    std::string name;
    std::string table;
    RunTerms run;
    std::string sheet;

    [[nodiscard]] RequestTerms terms() const {
        return {amount_from_text(amount).value_or(Amount{}), note, is_standing, is_link};
    }
};

/// Returns the first server of the wallet's light file, or an empty text. Links name it if the
/// wallet's node serves no wallets.
std::string stored_server(const std::string& wallet) {
    const auto file = node::read_wallet_file(wallet);
    const auto stored = file ? node::read_light_file(wallet, *file) : unexpected{file.error()};
    return stored && !stored->servers.empty() ? stored->servers.front().url : "";
}

/// Refuses a sheet whose links would name no server, before its requests use up addresses.
Result<void> check_server_of_links(const ReceivingFlags& flags, WalletBackend& wallet) {
    if (flags.sheet.empty()) return {};
    const auto invitation = wallet.invitation();
    if (!invitation && invitation.error().kind == ErrorKind::environment)
        return unexpected{invitation.error()};
    // A light wallet without a server has advice of its own.
    if (invitation && invitation->server.empty()) {
        if (auto complete = wallet.check_complete("so it makes no request"); !complete)
            return complete;
    }
    return check_server_of_sheet(invitation ? invitation->server
                                            : stored_server(flags.location.wallet));
}

/// Completes the links with the payee's name and a server. It prints them before it writes the
/// sheet, so that a full disk loses none.
Result<void> hand_out_requests(const ReceivingFlags& flags, json::array requests,
                               WalletBackend& wallet) {
    std::vector<light::Link> links;
    std::string text;
    std::optional<std::string> server;
    for (json::value& each : requests) {
        auto link = light::link_from_text(text_in(each, "link"));
        if (!link) return unexpected{link.error()};
        if (link->server.empty()) {
            if (!server) server = stored_server(flags.location.wallet);
            link->server = *server;
        }
        link->name = flags.name;
        // Scripts for the released form may pay one link several times.
        if (flags.is_link && !flags.is_standing) link->kind = light::Link::Kind::unknown;
        each.as_object()["link"] = to_text(*link);
        text += to_text(*link) + '\n';
        links.push_back(*std::move(link));
    }
    print_result(flags.location.is_json,
                 flags.table.empty() ? requests.front() : json::value(requests), text);
    if (flags.table.empty() && flags.sheet.empty() && !flags.location.is_json && draws_qr_codes() &&
        !links.front().server.empty() && system::is_terminal(system::standard_output))
        fmt::print("{}", qr_code_text(to_text(links.front()), output_style(Colour::automatic)));
    return flags.sheet.empty() ? Result<void>{}
                               : write_sheet(flags.sheet, links, wallet.currency());
}

void print_requests(const json::value& requests, const std::optional<Currency>& currency,
                    bool is_json) {
    std::string text;
    for (const json::value& each : items_of(requests)) {
        const auto amount = [&](std::string_view name) {
            return amount_in(each, name).value_or(Amount{});
        };
        std::string state = text_in(each, "state");
        if (text_in(each, "kind") == "standing" && state != "withdrawn") state = "open";
        std::ranges::replace(state, '_', ' ');
        text += fmt::format(
            "{:%Y-%m-%d %H:%M}  {:>14}  {:<8}  {}",
            fmt::gmtime(static_cast<std::time_t>(count_in(each, "time"))),
            amount("amount") == Amount{} ? "any amount" : money_text(amount("amount"), currency),
            text_in(each, "kind"), state);
        if (amount("received") > Amount{})
            text += fmt::format(", {} received", to_text(amount("received")));
        if (amount("waiting") > Amount{})
            text += fmt::format(", {} pending", to_text(amount("waiting")));
        if (!text_in(each, "note").empty()) text += "  " + json_text(member_of(each, "note"));
        text += fmt::format("\n    {}\n", text_in(each, "link"));
    }
    print_result(is_json, requests, text.empty() ? "no requests yet\n" : text);
}

/// Shows the requests even if the wallet is not up to date, and then fails.
Result<void> list_requests(const WalletLocation& location) {
    const auto wallet = open_backend(location, WalletUse::read);
    if (!wallet) return unexpected{wallet.error()};
    const auto all = (*wallet)->requests();
    if (!all) return unexpected{all.error()};
    print_requests(*all, (*wallet)->currency(), location.is_json);
    return (*wallet)->check_complete("so payments may be missing");
}

Result<std::vector<Due>> read_dues(const ReceivingFlags& flags,
                                   const std::optional<Currency>& currency) {
    if (flags.table.empty()) return {};
    const auto rows = read_members(flags.table, amount_from_text(flags.amount), currency);
    if (!rows) return unexpected{rows.error()};
    std::vector<Due> dues;
    for (const ListedRow& row : *rows) {
        dues.push_back({row.where, row.link.name, row.link.amount.value()});
        if (const auto plain = light::check_note(terms_of(dues.back(), flags.note, flags.run).note);
            !plain)
            return row.refusal(plain.error().what, plain.error().advice);
    }
    return dues;
}

/// Refuses a name that the wallet does not know, unless it knows none, as after a restoration.
Result<void> check_members(const std::vector<Due>& dues, WalletBackend& wallet) {
    if (!wallet.currency()) return {};
    const auto members = Members::of(wallet);
    if (!members) return unexpected{members.error()};
    for (const Due& due : dues) {
        if (auto known = members->check(due.member); !known && !members->all().empty())
            return unexpected{Error{due.where, known.error().what, known.error().advice}};
    }
    return {};
}

/// The whole list is checked before the first request is made.
Result<void> request_of_members(const ReceivingFlags& flags, const std::vector<Due>& dues,
                                WalletBackend& wallet, bool is_second_look = false) {
    const auto all = wallet.requests();
    if (!all) return unexpected{all.error()};
    if (auto complete = wallet.check_complete("so payments may be missing"); !complete)
        return complete;
    const auto facts = wallet.run_facts();
    if (!facts) return unexpected{facts.error()};
    std::vector<KnownRequest> known;
    for (const json::value& each : items_of(*all)) {
        known.push_back({text_in(each, "note"), amount_in(each, "amount").value_or(Amount{}),
                         count_in(each, "time"), !items_of(member_of(each, "txids")).empty()});
    }
    const auto plan = plan_dues(dues, known, flags.note, flags.run, *facts);
    if (!plan) return unexpected{plan.error()};
    say_aside(plan->remarks);
    json::array requests;
    bool has_found_money = false;
    for (std::size_t row = 0; row < dues.size(); ++row) {
        const std::optional<std::size_t> kept = plan->kept[row];
        const auto made = kept ? Result<json::value>{all->at(*kept)}
                               : wallet.request(terms_of(dues[row], flags.note, flags.run,
                                                         facts->currency.has_value()));
        if (!made) return unexpected{made.error()};
        has_found_money =
            has_found_money || (!kept && !items_of(member_of(*made, "txids")).empty());
        if (text_in(*made, "state") == "withdrawn") {
            say_aside(
                fmt::format("{}: that request was withdrawn, and is left out\n", dues[row].where));
        } else {
            requests.push_back(*made);
        }
    }
    // A restored wallet has just learned that it made these requests before, perhaps last year.
    if (has_found_money && !is_second_look) return request_of_members(flags, dues, wallet, true);
    return hand_out_requests(flags, std::move(requests), wallet);
}

Result<void> make_request(ReceivingFlags flags) {
    for (const std::string& text : {flags.note, flags.name})
        if (auto plain = light::check_note(text); !plain) return plain;
    if (auto usable = flags.sheet.empty() ? Result<void>{} : check_sheet(flags.sheet); !usable)
        return usable;
    const auto wallet = open_backend(flags.location, WalletUse::write);
    if (wallet && !flags.amount.empty()) {
        const auto amount = typed_amount(flags.amount, (*wallet)->currency());
        if (!amount) return unexpected{amount.error()};
        flags.amount = to_text(*amount);
    }
    const auto members = read_dues(flags, wallet ? (*wallet)->currency() : std::nullopt);
    if (!members) return unexpected{members.error()};
    if (!wallet) return unexpected{wallet.error()};
    if (auto usable = check_server_of_links(flags, **wallet); !usable) return usable;
    if (!flags.table.empty()) {
        if (auto known = check_members(*members, **wallet); !known) return known;
        Amount sum;
        for (const Due& due : *members) add(sum, due.amount);
        say_aside(fmt::format("asking for {} in all, from {} of the list\n",
                              money_text(sum, (*wallet)->currency()),
                              report::counted(members->size(), "member", "members")));
        return request_of_members(flags, *members, **wallet);
    }
    const auto made = (*wallet)->request(flags.terms());
    if (!made) return unexpected{made.error()};
    return hand_out_requests(flags, json::array(1, *made), **wallet);
}

void list_addresses(const keys::BranchKeys& keys, std::string_view prefix, bool is_json) {
    json::array list;
    std::string text;
    for (std::uint32_t i = 0; i < std::max(keys.issued, keys.used); ++i) {
        const std::string address = address_of(public_key_hash(keys.keys[i]), prefix);
        list.emplace_back(address);
        text += fmt::format("{:>5}  {}\n", i, address);
    }
    print_result(is_json, list, text);
}

/// A network with a currency has one lasting address. Elsewhere a running node keeps the file up to
/// date. Without one, the wallet asks its servers, if it has
/// any.
Result<std::string> new_address(const WalletLocation& location, const keys::WalletFile& file,
                                const WalletNetwork& network) {
    const std::string& prefix = network.address_prefix;
    if (network.currency && !file.keys.front().keys.empty())
        return address_of(public_key_hash(file.keys.front().keys.front()), prefix);
    if (node::has_light_file(location.wallet) &&
        system::FileLock::note_of_user(location.wallet).value_or("").empty()) {
        const auto wallet = server_backend(location, WalletUse::write);
        if (!wallet) return unexpected{wallet.error()};
        return (*wallet)->new_address({});
    }
    keys::Keyring keyring = file.keyring();
    const auto database = database_of(location.wallet);
    if (!database) return unexpected{database.error()};
    const auto owner = node::issue_address(location.wallet, database->get(), keyring);
    if (!owner) return unexpected{owner.error()};
    return address_of(*owner, prefix);
}

Result<void> withdraw_request(const WalletLocation& location, const std::string& request) {
    const auto wallet = open_backend(location, WalletUse::write);
    if (!wallet) return unexpected{wallet.error()};
    const std::string address = address_or_link(request);
    if (auto done = (*wallet)->withdraw(address); !done) {
        if (done.error().advice.empty())
            done.error().advice =
                "give the link of an open request, as 'bezant wallet requests --json' lists it";
        return done;
    }
    print_result(location.is_json, json::object{{"address", address}},
                 "the request is withdrawn; a payer who has its link can still pay it\n");
    return {};
}

Result<void> print_address(const Result<std::string>& address, bool is_json) {
    if (!address) return unexpected{address.error()};
    print_result(is_json, json::object{{"address", *address}}, *address + '\n');
    return {};
}

Result<void> hand_out(ReceivingFlags& flags) {
    if (auto found = flags.location.find_file(); !found) {
        if (flags.lists || flags.is_link) return found;
        const auto wallet = open_backend(flags.location, WalletUse::write);
        if (!wallet) return unexpected{wallet.error()};
        return print_address((*wallet)->new_address({}), flags.location.is_json);
    }
    if (flags.is_link) return make_request(flags);
    const auto file = node::read_wallet_file(flags.location.wallet);
    if (!file) return unexpected{file.error()};
    const WalletNetwork network = network_of(flags.location.wallet, *file);
    if (flags.lists) {
        list_addresses(file->keys.front(), network.address_prefix, flags.location.is_json);
        return {};
    }
    return print_address(new_address(flags.location, *file, network), flags.location.is_json);
}

std::array<CLI::Option*, 3> add_terms(CLI::App& app, ReceivingFlags& flags) {
    return {
        app.add_option("--amount", flags.amount, "Amount to ask for (default: the payer chooses)")
            ->option_text("AMOUNT")
            ->check(allow_typed_amount()),
        app.add_option("--note", flags.note, "What the payment is for")->option_text("TEXT"),
        app.add_flag("--standing", flags.is_standing,
                     "Ask for any number of payments, as with a code that is printed")};
}

}  // namespace

Command add_wallet_address(CLI::App& wallet) {
    CLI::App* app = wallet.add_subcommand("address", "Print an address to receive a payment");
    const auto flags = std::make_shared<ReceivingFlags>();
    add_wallet_file(*app, flags->location.wallet)->check(allow_name_of("file"));
    app->add_flag("--list", flags->lists, "List the addresses given out so far instead");
    add_json_flag(*app, flags->location.is_json);
    add_password_file(*app, flags->location.password_file);
    add_node_location(*app, flags->location.node);
    app->get_option("--wallet")->excludes("--network", "--host", "--rpc-port");
    CLI::Option* const link =
        app->add_flag("--link", flags->is_link)->excludes("--list")->group("");
    for (CLI::Option* const term : add_terms(*app, *flags)) term->needs(link)->group("");
    app->footer(
        "For a link with amount and note, use 'bezant wallet request'.\nExample: bezant wallet "
        "address --wallet my.bzw");
    return {app, [flags] { return exit_code_of(hand_out(*flags)); }};
}

Command add_wallet_request(CLI::App& wallet) {
    CLI::App* app = wallet.add_subcommand("request", "Ask for money: print a link for the payer");
    const auto flags = std::make_shared<ReceivingFlags>();
    add_terms(*app, *flags);
    app->add_option("--name", flags->name, "Your name, which the payer's phone shows")
        ->option_text("TEXT");
    app->add_option("--table", flags->table,
                    "Make a request for each name in a CSV file, with the amount of --amount or of "
                    "its column amount")
        ->option_text("FILE")
        ->needs("--note")
        ->excludes("--standing");
    add_run_flag(*app, flags->run,
                 "Name of this use of the list, such as June. A repeat keeps its requests, and a "
                 "new name makes new ones");
    add_sheet_flag(*app, flags->sheet);
    add_wallet_location(*app, flags->location);
    app->footer(
        "Example: bezant wallet request --wallet my.bzw --amount 20 --note \"dues of Mia\"");
    return {app, [flags] { return exit_code_of(make_request(*flags)); }};
}

Command add_wallet_withdraw(CLI::App& wallet) {
    CLI::App* app = wallet.add_subcommand("withdraw", "Withdraw a request for money");
    const auto location = std::make_shared<WalletLocation>();
    const auto request = std::make_shared<std::string>();
    app->add_option("request", *request, "Its address or, in quotes, its link")->required();
    add_wallet_location(*app, *location);
    app->footer("Example: bezant wallet withdraw tbzt1example --wallet my.bzw");
    return {app,
            [location, request] { return exit_code_of(withdraw_request(*location, *request)); }};
}

Command add_wallet_requests(CLI::App& wallet) {
    CLI::App* app =
        wallet.add_subcommand("requests", "List the requests for money, and which are paid");
    const auto location = std::make_shared<WalletLocation>();
    add_wallet_location(*app, *location);
    app->footer("Example: bezant wallet requests --wallet my.bzw");
    return {app, [location] { return exit_code_of(list_requests(*location)); }};
}

}  // namespace bezant::cli
