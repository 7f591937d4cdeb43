// SPDX-License-Identifier: Apache-2.0
// `bezant wallet members`, `name` and `refund`, on a network with a currency.
#include <fmt/format.h>

#include <algorithm>

#include "cli/wallet/club/members.hpp"
#include "cli/wallet/payment_state.hpp"
#include "cli/wallet/wallet_commands.hpp"
#include "core/base/hex.hpp"
#include "core/books/order_ids.hpp"

namespace bezant::cli {

namespace {

struct MemberFlags {
    WalletLocation location;
    std::string subject;  ///< a name, or the id of a payment
    std::string address;
    std::optional<std::uint32_t> output;
};

Result<Backend> open_with_currency(const WalletLocation& location, WalletUse use) {
    auto wallet = open_backend(location, use);
    const auto facts = wallet ? (*wallet)->run_facts() : unexpected{wallet.error()};
    if (!facts) return unexpected{facts.error()};
    if (facts->currency) return wallet;
    return unexpected{input_error("members have no lasting address on this network",
                                  "that needs a club with its own unit; see 'bezant club'")};
}

/// Returns what each member has yet to pay of her dues, oldest first.
std::map<std::string, json::array> debts_in(const json::value& requests) {
    std::map<std::string, json::array> debts;
    for (const json::value& each : items_of(requests)) {
        const Amount asked = amount_in(each, "amount").value_or(Amount{});
        const Amount paid = amount_in(each, "received").value_or(Amount{});
        if (text_in(each, "member").empty() || text_in(each, "state") == "withdrawn" ||
            paid >= asked)
            continue;
        json::array& own = debts[text_in(each, "member")];
        own.insert(own.begin(), json::object{{"run", text_in(each, "run")},
                                             {"note", text_in(each, "note")},
                                             {"amount", in_json(Amount{asked.value - paid.value})},
                                             {"link", text_in(each, "link")}});
    }
    return debts;
}

Result<void> list_members(const WalletLocation& location) {
    const auto wallet = open_with_currency(location, WalletUse::write);
    if (!wallet) return unexpected{wallet.error()};
    const auto members = Members::of(**wallet);
    const auto requests = members ? (*wallet)->requests() : unexpected{members.error()};
    if (!requests) return unexpected{requests.error()};
    std::map<std::string, json::array> debts = debts_in(*requests);
    auto all = members->all();
    for (const auto& [name, owed] : debts)
        if (!all.contains(name))
            all.emplace(name, Members::Member{.obstacle = "has no known address"});
    json::array list;
    std::string text;
    for (const auto& [name, member] : all) {
        list.push_back({{"name", name}, {"address", member.address}, {"owes", debts[name]}});
        text += fmt::format("{}  {}{}\n", name, member.address, member.obstacle);
        for (const json::value& debt : debts[name]) {
            text +=
                fmt::format("    owes {} for {}\n",
                            money_text(amount_in(debt, "amount").value(), (*wallet)->currency()),
                            json_text(member_of(debt, "note")));
        }
    }
    print_result(location.is_json, list,
                 text.empty() ? "this wallet knows no members; 'bezant wallet vouchers' invites "
                                "new ones, and 'bezant wallet name' adds others\n"
                              : text);
    return {};
}

/// A name belongs to one address, so an earlier address loses it.
Result<void> name_member(const MemberFlags& flags) {
    const std::string& name = flags.subject;
    if (name.empty() || !is_name(name) || !light::check_note(name))
        return unexpected{usage_error("a name is one short line without # and /",
                                      "write it first, as in: bezant wallet name Mia ADDRESS")};
    const auto wallet = open_with_currency(flags.location, WalletUse::write);
    if (!wallet) return unexpected{wallet.error()};
    const std::string given = address_or_link(flags.address);
    const auto is_own = (*wallet)->owns(given);
    if (!is_own) return unexpected{is_own.error()};
    const std::string prefix{prefix_of_address(given)};
    const Address read = address_from_text(given, prefix).value_or(Address{});
    if (*is_own || read == Address{} || is_kind(read.topic, TopicKind::voucher))
        return unexpected{
            input_error("this address is this wallet's own, or that of a voucher",
                        "ask the member for the one that her wallet shows to receive")};
    const std::string address = address_of(read.owner, prefix);
    const auto payees = (*wallet)->payees();
    if (!payees) return unexpected{payees.error()};
    for (const json::value& each : items_of(*payees)) {
        const std::string known = text_in(each, "label");
        if (text_in(each, "address") == address && known != name && is_name(known))
            print_warning("this address had the name " + known + ", which it now loses");
        if (known != name) continue;
        if (auto freed = (*wallet)->name_payee(text_in(each, "address"), {}); !freed) return freed;
    }
    if (auto named = (*wallet)->name_payee(address, name); !named) return named;
    print_result(flags.location.is_json, json::object{{"name", name}, {"address", address}},
                 fmt::format("{}  {}\n", name, address));
    return {};
}

/// Returns the one row of a payment that another wallet has paid to this one.
Result<StatementRow> sale_in(const WalletStatement& statement, const MemberFlags& flags) {
    const auto id = fixed_from_hex_reversed<TransactionId>(flags.subject).value();
    WalletStatement rows;
    std::ranges::copy_if(statement, std::back_inserter(rows), [&](const StatementRow& row) {
        return row.payment == id && !row.payer.empty() &&
               (!flags.output || row.output == flags.output);
    });
    if (rows.empty() || rows.front().status != PaymentStatus::confirmed)
        return unexpected{input_error("this wallet has got no confirmed payment with this id",
                                      "copy the id from 'bezant wallet history'")};
    if (rows.size() == 1) return rows.front();
    return unexpected{usage_error("this payment has several sales",
                                  "choose one with --output, as the statement numbers them")};
}

Result<void> refund_sale(const MemberFlags& flags) {
    const auto wallet = open_with_currency(flags.location, WalletUse::pay);
    const auto statement = wallet ? (*wallet)->statement() : unexpected{wallet.error()};
    const auto sale = statement ? sale_in(*statement, flags) : unexpected{statement.error()};
    if (!sale) return unexpected{sale.error()};
    const std::string prefix{prefix_of_address(sale->payer)};
    const auto refund =
        refund_of(address_from_text(sale->payer, prefix).value_or(Address{}).owner,
                  {address_from_text(sale->address, prefix).value_or(Address{}).topic,
                   sale->ids.empty() ? OrderId{} : sale->ids.front()});
    if (!refund)
        return unexpected{
            input_error("this is a voucher or a refund, or names no order of its payer",
                        "ask the payer for her address, and pay that")};
    const bool is_repeated = used_ids(*statement).contains(refund->id);
    const std::string note = refund_note(sale->note);
    const Payout payout{.address = address_of(refund->payee, prefix),
                        .amount = sale->amount,
                        .note = light::check_note(note) ? note : refund_note({}),
                        .id = refund->id};
    const auto paid = (*wallet)->send_many({&payout, 1}, {}, {}, {});
    if (!paid) return unexpected{paid.error()};
    const std::string id = to_hex_reversed(paid->view());
    print_result(flags.location.is_json,
                 {{"txid", id}, {"amount", in_json(sale->amount)}, {"repeated", is_repeated}},
                 fmt::format("{} {} back to {}\npayment {}\n",
                             money_text(sale->amount, (*wallet)->currency()),
                             is_repeated ? "has already gone" : "goes",
                             sale->name.empty() ? sale->payer : sale->name, id));
    if (!flags.location.is_json) say_finality(**wallet, {&*paid, 1});
    return {};
}

}  // namespace

Command add_wallet_members(CLI::App& wallet) {
    CLI::App* app =
        wallet.add_subcommand("members", "List a club's members, and which dues they owe");
    const auto location = std::make_shared<WalletLocation>();
    add_wallet_location(*app, *location);
    app->footer(
        "The wallet learns a member's address when she has used her voucher.\nExample: bezant "
        "wallet members");
    return {app, [location] { return exit_code_of(list_members(*location)); }};
}

Command add_wallet_name(CLI::App& wallet) {
    CLI::App* app = wallet.add_subcommand("name", "Give a member's address a name to pay her by");
    const auto flags = std::make_shared<MemberFlags>();
    app->add_option("name", flags->subject,
                    "The member's name; an address that had this name before loses it")
        ->required();
    app->add_option("address", flags->address, "Her address; or, in quotes, a link with it")
        ->required();
    add_wallet_location(*app, flags->location);
    app->footer("Example: bezant wallet name Mia tbzt1example");
    return {app, [flags] { return exit_code_of(name_member(*flags)); }};
}

Command add_wallet_refund(CLI::App& wallet) {
    CLI::App* app = wallet.add_subcommand("refund", "Give a payment back to its payer, once");
    const auto flags = std::make_shared<MemberFlags>();
    app->add_option("payment", flags->subject, "Id of the payment, as the history shows it")
        ->required()
        ->check(allow_payment_id());
    app->add_option("--output", flags->output,
                    "Which of its outputs, if it has paid several things")
        ->option_text("NUMBER")
        ->check(allow_whole_number(0, UINT32_MAX));
    add_wallet_location(*app, flags->location);
    app->footer("Example: bezant wallet refund 65a6…13a4");
    return {app, [flags] { return exit_code_of(refund_sale(*flags)); }};
}

}  // namespace bezant::cli
