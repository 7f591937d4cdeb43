// SPDX-License-Identifier: Apache-2.0
// `bezant wallet address`, `request`, `requests` and `withdraw`.
#include <fmt/chrono.h>
#include <fmt/format.h>

#include <memory>

#include "cli/client/qr_code.hpp"
#include "cli/common/fitted_text.hpp"
#include "cli/common/terminal.hpp"
#include "cli/wallet/backend/wallet_backend.hpp"
#include "cli/wallet/club/club_driver.hpp"
#include "cli/wallet/club/dues_asking.hpp"
#include "cli/wallet/club/sheet.hpp"
#include "cli/wallet/club/table_file.hpp"
#include "cli/wallet/club/table_paying.hpp"
#include "cli/wallet/typed_amount.hpp"
#include "cli/wallet/wallet_commands.hpp"
#include "cli/wallet/wallet_network.hpp"
#include "club/dues.hpp"
#include "core/ledger/address.hpp"
#include "core/text/shell_word.hpp"
#include "core/text/table.hpp"
#include "node/wallet/light_store.hpp"
#include "system/file_lock.hpp"
#include "system/files.hpp"
#include "system/os/terminal.hpp"

namespace bezant::cli {

namespace {

struct ReceivingFlags {
    WalletLocation location;
    std::string amount;
    std::string note;
    bool is_standing = false;  ///< the request may be paid any number of times
    bool lists = false;
    std::string name;
    std::string table;
    RunTerms run;
    std::string sheet;  ///< the HTML file to write, with a printable QR code for each link

    [[nodiscard]] RequestTerms terms() const {
        return {amount_from_text(amount).value_or(Amount{}), note, is_standing};
    }
};

/// Returns the first server that the wallet has stored as a light wallet, or an empty text. A link
/// names that server if the wallet's node does not serve light wallets.
std::string stored_server(const std::string& wallet) {
    const auto file = node::read_wallet_file(wallet);
    const auto stored = file ? node::read_light_file(wallet, *file) : unexpected{file.error()};
    return stored && !stored->servers.empty() ? stored->servers.front().url : "";
}

/// Fails if the links on the printed sheet would name no server, because a phone cannot open those.
/// Call it before making the requests, which use up addresses.
Result<void> check_server_of_links(const ReceivingFlags& flags, WalletBackend& wallet) {
    if (flags.sheet.empty()) return {};
    const auto invitation = wallet.invitation();
    if (!invitation && invitation.error().kind == ErrorKind::environment)
        return unexpected{invitation.error()};
    // An invitation is a link to the wallet's network. If it names no server, this may be a light
    // wallet that has none. Its own error then helps more than the advice below, to start a node.
    if (invitation && invitation->server.empty()) {
        if (auto complete = wallet.check_complete("so it makes no request"); !complete)
            return complete;
    }
    return check_server_of_sheet(invitation ? invitation->server
                                            : stored_server(flags.location.wallet));
}

/// Completes the links with the payee's name and a server, and prints them. It writes the sheet
/// last, so that the user has the links even if the disk is full.
Result<void> hand_out_requests(const ReceivingFlags& flags, std::vector<ListedRequest> listed,
                               WalletBackend& wallet) {
    std::vector<light::Link> links;
    std::string text;
    std::optional<std::string> server;
    for (ListedRequest& each : listed) {
        light::Link& link = each.link;
        if (link.server.empty()) {
            if (!server) server = stored_server(flags.location.wallet);
            link.server = *server;
        }
        link.name = flags.name;
        link.member = each.member.value_or("");
        if (!link.member.empty() && system::is_terminal(system::standard_output))
            text += link.member + ": ";
        else if (!link.member.empty() && !flags.location.is_json)
            say_aside(fmt::format("link {} is for {}\n", links.size() + 1, link.member));
        text += to_text(link) + '\n';
        links.push_back(link);
    }
    print_result(flags.location.is_json,
                 flags.table.empty() ? message_json(listed.front()) : message_json(listed), text);
    if (flags.table.empty() && flags.sheet.empty() && !flags.location.is_json &&
        !links.front().server.empty() && system::is_terminal(system::standard_output))
        fmt::print("{}", qr_code_text(to_text(links.front()), output_style(Colour::automatic)));
    return flags.sheet.empty() ? Result<void>{}
                               : write_sheet(flags.sheet, links, wallet.currency());
}

void print_requests(const std::vector<ListedRequest>& requests,
                    const std::optional<Currency>& currency, bool is_json) {
    std::string text;
    for (const ListedRequest& each : requests) {
        // A standing request is shown as open until it is withdrawn, however often it was paid.
        std::string state{to_text(each.kind == light::Link::Kind::standing &&
                                          each.state != RequestState::withdrawn
                                      ? RequestState::open
                                      : each.state)};
        std::ranges::replace(state, '_', ' ');
        text += fmt::format("{:%Y-%m-%d %H:%M}  {:>14}  {:<8}  {}",
                            fmt::gmtime(static_cast<std::time_t>(each.time)),
                            each.amount ? money_text(*each.amount, currency) : "any amount",
                            to_text(each.kind), state);
        if (each.received > Amount{}) text += fmt::format(", {} received", to_text(each.received));
        if (each.waiting > Amount{}) text += fmt::format(", {} pending", to_text(each.waiting));
        if (!each.note.empty()) text += "  " + json_text(json::value(each.note));
        text += fmt::format("\n    {}\n", to_text(each.link));
    }
    print_result(is_json, message_json(requests), text.empty() ? "no requests yet\n" : text);
}

/// Shows the requests even if the wallet is not up to date, and then fails.
Result<void> list_requests(const WalletLocation& location) {
    const auto wallet = open_backend(location, WalletUse::read);
    if (!wallet) return unexpected{wallet.error()};
    // `club` is a Result. Without a currency it holds a null pointer, which is no error.
    const auto club = (*wallet)->currency()
                          ? ClubDriver::open(**wallet, location, ClubDriver::Use::glance)
                          : nullptr;
    if (!club) print_warning("this list may lack dues of the register: " + club.error().what);
    const auto all = requests_of(**wallet, club ? club->get() : nullptr);
    if (!all) return unexpected{all.error()};
    print_requests(*all, (*wallet)->currency(), location.is_json);
    return (*wallet)->check_complete("so payments may be missing");
}

Result<std::vector<Due>> read_dues(const ReceivingFlags& flags,
                                   const std::optional<Currency>& currency) {
    if (flags.table.empty()) return {};
    const auto rows =
        read_members(flags.table, amount_from_text(flags.amount), currency, flags.location);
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
    // An error in the table is reported first, even if the wallet could not be opened.
    const auto members = read_dues(flags, wallet ? (*wallet)->currency() : std::nullopt);
    if (!members) return unexpected{members.error()};
    if (!wallet) return unexpected{wallet.error()};
    if (auto usable = check_server_of_links(flags, **wallet); !usable) return usable;
    if (!flags.table.empty()) {
        auto made = ask_for_dues({*members, flags.note, flags.run}, **wallet, flags.location);
        if (!made) return unexpected{made.error()};
        return hand_out_requests(flags, *std::move(made), **wallet);
    }
    const auto made = (*wallet)->request(flags.terms());
    if (!made) return unexpected{made.error()};
    return hand_out_requests(flags, {*made}, **wallet);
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

/// Returns an address to receive a payment. With a currency that is always the wallet's first one.
/// Otherwise a light wallet that no node has open asks its servers which addresses were paid. Any
/// other wallet takes the next key of its file, which a running node keeps up to date.
Result<std::string> new_address(const WalletLocation& location, const keys::WalletFile& file,
                                const WalletNetwork& network) {
    const std::string& prefix = network.address_prefix;
    if (network.currency && !file.keys.front().keys.empty())
        return address_of(public_key_hash(file.keys.front().keys.front()), prefix);
    // A node that has the wallet open writes a note into its lock file, unless it is an older one
    // or may not write there. A command writes none.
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

Result<void> withdraw_request(const WalletLocation& location, const std::string& request,
                              const std::string& run) {
    if (request.empty() && run.empty())
        return unexpected{
            usage_error("no request is named", "give its link in quotes, or use --run")};
    if (!run.empty()) {
        const auto count = withdraw_run(run, location);
        if (!count) return unexpected{count.error()};
        print_result(location.is_json, json::object{{"withdrawn", *count}},
                     fmt::format("dues of this run that are now withdrawn: {}\n", *count));
        return {};
    }
    const auto wallet = open_backend(location, WalletUse::write);
    if (!wallet) return unexpected{wallet.error()};
    const std::string address = address_or_link(request);
    if (auto done = withdraw_everywhere(address, **wallet, location); !done) {
        if (done.error().advice.empty())
            done.error().advice =
                "give the link of an open request, as 'bezant wallet requests --json' lists it";
        return done;
    }
    print_result(
        location.is_json, json::object{{"address", address}},
        "the request is withdrawn; unless a club's register has that, its link still works\n");
    return {};
}

Result<void> print_address(const Result<std::string>& address, bool is_json) {
    if (!address) return unexpected{address.error()};
    print_result(is_json, json::object{{"address", *address}}, *address + '\n');
    return {};
}

/// Runs `bezant wallet address`. Without a wallet file it asks the running node.
Result<void> hand_out(ReceivingFlags& flags) {
    if (auto found = flags.location.find_file(); !found) {
        if (flags.lists) return found;
        const auto wallet = open_backend(flags.location, WalletUse::write);
        if (!wallet) return unexpected{wallet.error()};
        return print_address((*wallet)->new_address({}), flags.location.is_json);
    }
    const auto file = node::read_wallet_file(flags.location.wallet);
    if (!file) return unexpected{file.error()};
    const WalletNetwork network = network_of(flags.location.wallet, *file);
    if (flags.lists) {
        list_addresses(file->keys.front(), network.address_prefix, flags.location.is_json);
        return {};
    }
    return print_address(new_address(flags.location, *file, network), flags.location.is_json);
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
    app->footer(
        "For a link with amount and note, use 'bezant wallet request'.\nExample: bezant wallet "
        "address --wallet my.bzw");
    return {app, [flags] { return exit_code_of(hand_out(*flags)); }};
}

Command add_wallet_request(CLI::App& wallet) {
    CLI::App* app = wallet.add_subcommand("request", "Ask for money: print a link for the payer");
    const auto flags = std::make_shared<ReceivingFlags>();
    app->add_option("--amount", flags->amount, "Amount to ask for (default: the payer chooses)")
        ->option_text("AMOUNT")
        ->check(allow_typed_amount());
    app->add_option("--note", flags->note, "What the payment is for")->option_text("TEXT");
    app->add_flag("--standing", flags->is_standing,
                  "Ask for any number of payments, as with a code that is printed");
    app->add_option("--name", flags->name, "Your name, which the payer's phone shows")
        ->option_text("TEXT");
    app->add_option("--table", flags->table,
                    "Make a request for each name in a CSV file, with the amount of --amount or of "
                    "its column amount")
        ->option_text("FILE")
        ->needs("--note")
        ->excludes("--standing");
    add_encoding_flag(*app, flags->location);
    add_run_flag(*app, flags->run,
                 "Name of this use of the list, such as June. A repeat keeps its requests, and a "
                 "new name makes new ones");
    add_sheet_flag(*app, flags->sheet);
    flags->location.doubts.add_flag(*app, {Doubt::repeat, Doubt::sum_row});
    add_wallet_location(*app, flags->location);
    app->footer(
        "Example: bezant wallet request --wallet my.bzw --amount 20 --note \"dues of Mia\"");
    return {app, [flags] {
                const std::string& file = flags->location.wallet;
                // In `wallet request 20`, the amount was parsed as the name of the wallet file.
                if (!readings_of(file).empty() && !system::is_taken(file))
                    return print_failure(
                        usage_error("there is no wallet file " + file,
                                    "to ask for this amount, write --amount " + shell_word(file)));
                return exit_code_of(make_request(*flags));
            }};
}

Command add_wallet_withdraw(CLI::App& wallet) {
    CLI::App* app = wallet.add_subcommand("withdraw", "Withdraw a request for money");
    const auto location = std::make_shared<WalletLocation>();
    const auto request = std::make_shared<std::string>();
    const auto run = std::make_shared<std::string>();
    app->add_option("request", *request, "Its address or, in quotes, its link");
    app->add_option("--run", *run, "Withdraw all dues of this run from a club's register")
        ->option_text("NAME")
        ->excludes("request");
    location->doubts.add_flag(*app, {Doubt::paid_dues});
    add_wallet_location(*app, *location);
    app->footer("Example: bezant wallet withdraw ADDRESS --wallet my.bzw");
    return {app, [location, request, run] {
                return exit_code_of(withdraw_request(*location, *request, *run));
            }};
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
