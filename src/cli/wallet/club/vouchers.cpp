// SPDX-License-Identifier: Apache-2.0
// `bezant wallet vouchers` and `take-back` (docs/design/light.md, "Vouchers and tables").
#include <fmt/format.h>
#include <thread>
#include "cli/client/web_client.hpp"
#include "cli/wallet/backend/wallet_backend.hpp"
#include "cli/wallet/club/sheet.hpp"
#include "cli/wallet/club/table_file.hpp"
#include "cli/wallet/light/joining.hpp"
#include "cli/wallet/wallet_access.hpp"
#include "cli/wallet/wallet_commands.hpp"
#include "cli/wallet/wallet_network.hpp"
#include "core/books/club/voucher_book.hpp"
#include "core/ledger/address.hpp"
#include "core/light/redemption.hpp"
#include "system/entropy.hpp"

namespace bezant::cli {

namespace {

struct VoucherFlags {
    WalletLocation location;
    FeeFlags fee;
    std::string list;
    std::string sheet = "vouchers.html";
    std::vector<std::string> chosen;
    bool is_all = false;
    bool may_repeat = false;
};

/// An unlocked wallet, and its vouchers.
struct Issuer {
    Backend wallet;
    VoucherBook book;
    light::Link invitation;
    std::string prefix;  ///< of addresses
    std::optional<Currency> currency;

    /// Reads the statement until no payment for a voucher, or back from one, is pending.
    Result<void> settle() {
        for (int tries = 1;; ++tries) {
            const auto rows = wallet->statement();
            if (!rows) return unexpected{rows.error()};
            if (auto known = book.read(*rows); !known || !book.has_pending()) return known;
            if (tries == 2)
                fmt::print(stderr, "waiting for a block; after Ctrl+C, repeat this command\n");
            std::this_thread::sleep_for(std::chrono::seconds{std::min(tries, 3)});
        }
    }

    [[nodiscard]] light::Link link_of(const IssuedVoucher& issued) const {
        light::Link link = light::with_few_servers(invitation);
        link.amount = issued.amount;
        link.name = issued.name;
        link.note = fmt::format("Voucher {}", issued.number);
        link.voucher = issued.voucher;
        return link;
    }
};

Result<Issuer> open_issuer(const WalletLocation& location) {
    const auto file = node::read_wallet_file(location.wallet);
    if (!file) return unexpected{file.error()};
    auto wallet = open_backend(location, WalletUse::pay);
    if (!wallet) return unexpected{wallet.error()};
    const auto invitation = (*wallet)->invitation();
    if (!invitation) return unexpected{invitation.error()};
    const auto seed = (*wallet)->seed();
    if (!seed) return unexpected{seed.error()};
    const std::string prefix = network_of(location.wallet, *file).address_prefix;
    const auto facts = (*wallet)->run_facts();
    if (!facts) return unexpected{facts.error()};
    Issuer issuer{*std::move(wallet), VoucherBook{*seed, prefix, facts->currency}, *invitation,
                  prefix, facts->currency};
    if (auto known = issuer.settle(); !known) return unexpected{known.error()};
    return issuer;
}

/// Lists all orders, and pays for the `unfunded` ones.
Result<void> fund_vouchers(Issuer& issuer, std::span<const VoucherOrder> orders,
                           std::span<const VoucherOrder> unfunded, const FeeFlags& fee) {
    Amount sum;
    for (const VoucherOrder& each : orders) {
        const IssuedVoucher* const old = issuer.book.named(each.name);
        fmt::print(stderr, "{:>12} {} for {}{}\n", to_text(each.amount), unit_of(issuer.currency),
                   each.name,
                   old != nullptr ? ": issued on " + old->time + ", and perhaps used" : "");
        if (old == nullptr) add(sum, each.amount);
    }
    fmt::print(stderr, "vouchers to pay for: {}, with {}\n", unfunded.size(),
               money_text(sum, issuer.currency));
    if (unfunded.empty()) return {};
    if (auto agreed = ask_to_go_on("Pay for them?"); !agreed) return agreed;
    const auto paid = issuer.wallet->send_many(
        issuer.book.payouts_for(unfunded, system::random_bytes<PublicKeyHash>()), fee,
        issuer.book.next_idempotency_key(), {});
    if (!paid) return unexpected{paid.error()};
    return {};
}

/// Waits until the vouchers of these orders are confirmed, writes their sheet, and returns their
/// links.
Result<std::vector<light::Link>> write_vouchers(Issuer& issuer,
                                                std::span<const VoucherOrder> orders,
                                                const std::string& sheet) {
    const auto repeatable = [](Error failure) {
        failure.advice += fmt::format(
            "{}then repeat this command with the same list: it writes the sheet, and pays for no "
            "name twice",
            failure.advice.empty() ? "" : "; ");
        return unexpected{std::move(failure)};
    };
    if (auto known = issuer.settle(); !known) return repeatable(known.error());
    std::vector<light::Link> links;
    for (const VoucherOrder& order : orders) {
        const IssuedVoucher* const made = issuer.book.named(order.name);
        if (made == nullptr)
            return unexpected{Error{order.where, "the payment for this voucher has failed",
                                    "repeat this command"}};
        links.push_back(issuer.link_of(*made));
    }
    if (auto written = write_sheet(sheet, links, issuer.currency); !written)
        return repeatable(written.error());
    return links;
}

/// Checks the sheet before it pays. A failure after the payment loses nothing: the links follow
/// from the seed and the chain, and a repeat without new names writes all of them.
Result<void> issue_vouchers(const VoucherFlags& flags) {
    const auto file = node::read_wallet_file(flags.location.wallet);
    const auto rows = read_members(
        flags.list, {}, file ? network_of(flags.location.wallet, *file).currency : std::nullopt);
    if (!rows) return unexpected{rows.error()};
    if (auto writable = check_sheet(flags.sheet); !writable) return writable;
    auto issuer = open_issuer(flags.location);
    if (!issuer) return unexpected{issuer.error()};
    if (auto usable = check_server_of_sheet(issuer->invitation.server); !usable) return usable;
    std::vector<VoucherOrder> orders;
    for (const ListedRow& row : *rows)
        orders.push_back({row.where, row.link.name, row.link.amount.value()});
    const auto unfunded = issuer->book.unfunded(orders, flags.may_repeat);
    if (!unfunded) return unexpected{unfunded.error()};
    if (auto funded = fund_vouchers(*issuer, orders, *unfunded, flags.fee); !funded) return funded;
    const auto links = write_vouchers(*issuer, unfunded->empty() ? orders : *unfunded, flags.sheet);
    if (!links) return unexpected{links.error()};
    json::array list;
    for (const light::Link& link : *links)
        list.push_back({{"name", link.name},
                        {"amount", in_json(link.amount.value())},
                        {"link", to_text(link)}});
    print_result(
        flags.location.is_json, list,
        flags.sheet + ": print it, and then delete it. Whoever sees a code can take its money.\n");
    return {};
}

/// Offers the payment that redeems a voucher to a server, as a member's phone would.
Result<light::Redeemed> redeem_at_server(const std::string& server, const Transaction& redemption,
                                         const BlockHash& genesis) {
    WebClient client{light::reply_bytes_max};
    client.post(0, server + std::string{light::request_path},
                encoded(light::Request{genesis, light::Submit{redemption}}));
    std::vector<WebClient::Ended> ended;
    while (ended.empty()) ended = client.wait(patience_with_only_server);
    return light::redeemed_in(ended[0].reply.value_or(Bytes{}), server);
}

void print_taken_back(const std::vector<IssuedVoucher>& chosen, const Issuer& issuer,
                      bool is_json) {
    json::array list;
    std::string text;
    Amount sum;
    for (const IssuedVoucher& each : chosen) {
        const bool is_back =
            std::ranges::count(issuer.book.issued(), each.number, &IssuedVoucher::number) == 0;
        if (is_back) add(sum, each.amount);
        list.push_back({{"number", each.number},
                        {"name", each.name},
                        {"amount", in_json(each.amount)},
                        {"taken_back", is_back}});
        text += fmt::format("{:>5} {:>12} {}  {:<10}  {}\n", each.number, to_text(each.amount),
                            unit_of(issuer.currency), is_back ? "taken back" : "used", each.name);
    }
    print_result(is_json, list, text + money_text(sum, issuer.currency) + " came back\n");
}

/// Returns the vouchers that the flags name, each once. A word is a name before it is a number.
Result<std::vector<IssuedVoucher>> chosen_vouchers(const VoucherFlags& flags,
                                                   const VoucherBook& book) {
    if (flags.is_all) return book.issued();
    std::vector<IssuedVoucher> chosen;
    for (const std::string& word : flags.chosen) {
        const IssuedVoucher* found = word.empty() ? nullptr : book.named(word);
        for (const IssuedVoucher& each : book.issued())
            if (found == nullptr && std::to_string(each.number) == word) found = &each;
        if (found == nullptr)
            return unexpected{
                input_error(fmt::format("there is no voucher '{}', or it was taken back", word),
                            "give its name or number as on the sheet")};
        if (std::ranges::count(chosen, found->number, &IssuedVoucher::number) == 0)
            chosen.push_back(*found);
    }
    return chosen;
}

Result<void> take_vouchers_back(const VoucherFlags& flags) {
    if (flags.chosen.empty() == !flags.is_all)
        return unexpected{
            usage_error("which vouchers are meant?", "give either names and numbers, or --all")};
    auto issuer = open_issuer(flags.location);
    if (!issuer) return unexpected{issuer.error()};
    const auto chosen = chosen_vouchers(flags, issuer->book);
    if (!chosen) return unexpected{chosen.error()};
    if (auto agreed = ask_to_go_on(
            fmt::format("Vouchers: {}. Take back those that are unused?", chosen->size()));
        !agreed)
        return agreed;
    const auto genesis = issuer->wallet->genesis();
    if (!genesis) return unexpected{genesis.error()};
    const auto address = issuer->wallet->new_address("voucher taken back");
    if (!address) return unexpected{address.error()};
    const Address payee = address_from_text(*address, issuer->prefix).value();
    for (const IssuedVoucher& each : *chosen) {
        const auto outcome =
            redeem_at_server(issuer->invitation.server,
                             redemption_of(each.voucher, each.amount, payee,
                                           flags.fee.fee_rate.value_or(0), *genesis),
                             *genesis);
        if (!outcome) return unexpected{outcome.error()};
    }
    if (auto known = issuer->settle(); !known) return known;
    print_taken_back(*chosen, *issuer, flags.location.is_json);
    return {};
}

}  // namespace

Command add_wallet_vouchers(CLI::App& wallet) {
    CLI::App* app = wallet.add_subcommand(
        "vouchers", "Turn a list of names and amounts into vouchers to print");
    const auto flags = std::make_shared<VoucherFlags>();
    app->add_option("list", flags->list, "CSV file with the columns name and amount")->required();
    add_sheet_flag(*app, flags->sheet)
        ->description("The page to write or replace (default: vouchers.html)");
    app->add_flag(
        "--again", flags->may_repeat,
        "Go on although the wallet has lost the names of earlier vouchers, or one is similar");
    add_fee_flags(*app, flags->fee);
    add_wallet_location(*app, flags->location);
    app->get_option("--wallet")->required();
    app->footer(
        "A name gets one voucher, however often this is repeated.\nExample: bezant wallet vouchers "
        "members.csv --wallet ada.bzw");
    return {app, [flags] { return exit_code_of(issue_vouchers(*flags)); }};
}

Command add_wallet_take_back(CLI::App& wallet) {
    CLI::App* app = wallet.add_subcommand("take-back", "Take back vouchers that nobody has used");
    const auto flags = std::make_shared<VoucherFlags>();
    app->add_option("voucher", flags->chosen, "Name or number on a voucher");
    app->add_flag("--all", flags->is_all, "Take back all that are unused");
    app->add_option("--fee-rate", flags->fee.fee_rate,
                    "Fee for each byte, if the server asks for more than 5 units")
        ->option_text("NUMBER")
        ->check(allow_whole_number(0, UINT32_MAX));
    add_wallet_location(*app, flags->location);
    app->get_option("--wallet")->required();
    app->footer("Example: bezant wallet take-back Mia --wallet ada.bzw");
    return {app, [flags] { return exit_code_of(take_vouchers_back(*flags)); }};
}

}  // namespace bezant::cli
