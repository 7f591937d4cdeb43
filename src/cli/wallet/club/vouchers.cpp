// SPDX-License-Identifier: Apache-2.0
// `bezant wallet vouchers` and `take-back` (docs/design/light.md, "Vouchers and tables").
#include <fmt/format.h>
#include <thread>
#include "cli/client/web_client.hpp"
#include "cli/wallet/club/sheet.hpp"
#include "cli/wallet/club/table_file.hpp"
#include "cli/wallet/club/treasury.hpp"
#include "cli/wallet/light/joining.hpp"
#include "cli/wallet/wallet_access.hpp"
#include "cli/wallet/wallet_commands.hpp"
#include "cli/wallet/wallet_network.hpp"
#include "core/base/hex.hpp"
#include "core/ledger/address.hpp"
#include "core/text/table.hpp"
#include "system/entropy.hpp"

namespace bezant::cli {

namespace {

constexpr std::string_view voucher_note = "voucher for ";
/// A payment for vouchers first pays so much to a random owner, the salt of their secrets.
constexpr Amount salt_amount{10'000};

struct VoucherFlags {
    WalletLocation location;
    FeeFlags fee;
    std::string list;
    std::string sheet = "vouchers.html";
    std::vector<std::string> chosen;
    bool is_all = false;
    bool may_repeat = false;
};

/// A voucher whose payment is confirmed.
struct Issued {
    std::uint32_t number = 0;
    light::Link link;  ///< without a name after the wallet was restored from its words
    std::string time;
};

/// The vouchers of a wallet. Its statement is their only record.
struct Issuer {
    Treasury wallet;
    SecretBytes<64> seed;
    light::Link invitation;
    std::string prefix;
    std::vector<Issued> issued{};  ///< without those that were taken back
    std::size_t payments = 0;      ///< for vouchers, with those that have failed
    bool waits = false;            ///< a payment for a voucher, or back from one, is in a mempool

    [[nodiscard]] std::string address(const PublicKeyHash& salt, std::uint32_t index) const {
        return address_of(light::voucher_owner(light::voucher_secret(seed, salt, index)), prefix);
    }

    /// Reads the statement until none of those payments waits.
    Result<void> settle() {
        for (int tries = 1;; ++tries) {
            const auto rows = wallet.statement();
            if (!rows) return unexpected{rows.error()};
            if (auto known = read(*rows); !known || !waits) return known;
            if (tries == 2)
                fmt::print(stderr, "waiting for a block; after Ctrl+C, repeat this command\n");
            std::this_thread::sleep_for(std::chrono::seconds{std::min(tries, 3)});
        }
    }

    Result<void> read(const json::value& rows) {
        std::multimap<std::string, const json::value*> income;
        for (const json::value& row : items_of(rows)) income.emplace(text_in(row, "from"), &row);
        issued.clear();
        payments = 0;
        waits = false;
        std::string payment;
        PublicKeyHash salt;
        std::uint32_t index = 0;
        std::uint32_t number = 0;
        for (const json::value& row : items_of(rows)) {
            const std::string paid = text_in(row, "address");
            if (std::exchange(payment, text_in(row, "txid")) != text_in(row, "txid")) {
                salt = owner_of_address(paid, prefix).value_or(PublicKeyHash{});
                index = 0;
                continue;
            }
            if (outgoing_in(row) <= light::voucher_reserve || paid != address(salt, index))
                continue;
            const auto secret = light::voucher_secret(seed, salt, index);
            if (++index == 1) ++payments;
            const std::string status = text_in(row, "status");
            if (status == "stuck") return unexpected{error_of_stuck(row)};
            waits = waits || status == "waiting";
            if (status != "confirmed") continue;
            const Issued made{++number, link_of(row, secret), text_in(row, "time")};
            // Its holder could send a little back, and keep the rest.
            const auto [first, end] = income.equal_range(paid);
            const auto back = std::find_if(first, end, [&](const auto& each) {
                return amount_from_text(text_in(*each.second, "amount")) >=
                       Amount{made.link.amount.value().value / 100 * 99};
            });
            waits = waits || (back != end && text_in(*back->second, "status") != "confirmed");
            if (back == end)
                issued.emplace_back(made).link.note = fmt::format("Voucher {}", number);
        }
        return {};
    }

    [[nodiscard]] light::Link link_of(const json::value& row,
                                      const light::Voucher::Secret& secret) const {
        light::Link link = light::with_few_servers(invitation);
        link.amount = Amount{outgoing_in(row).value - light::voucher_reserve.value};
        if (const std::string text = text_in(row, "note"); text.starts_with(voucher_note))
            link.name = text.substr(voucher_note.size());
        link.voucher = {
            secret,
            {fixed_from_hex_reversed<TransactionId>(text_in(row, "txid")).value_or(TransactionId{}),
             static_cast<std::uint32_t>(std::stoul(text_in(row, "output")))}};
        return link;
    }

    [[nodiscard]] const Issued* named(const std::string& name) const {
        const auto found = std::ranges::find_if(
            issued, [&](const Issued& each) { return each.link.name == name; });
        return found == issued.end() ? nullptr : &*found;
    }
};

Result<Issuer> open_issuer(const WalletLocation& location) {
    const auto file = node::read_wallet_file(location.wallet);
    if (!file) return unexpected{file.error()};
    auto wallet = Treasury::open(location, LightDriver::Use::change);
    if (!wallet) return unexpected{wallet.error()};
    const auto invitation = wallet->invitation();
    if (!invitation) return unexpected{invitation.error()};
    const auto seed = wallet->seed();
    if (!seed) return unexpected{seed.error()};
    Issuer issuer{*std::move(wallet), *seed, *invitation,
                  network_of(location.wallet, *file).address_prefix};
    if (auto known = issuer.settle(); !known) return unexpected{known.error()};
    return issuer;
}

Result<void> fund_vouchers(Issuer& issuer, const std::vector<ListedRow>& rows,
                           const VoucherFlags& flags) {
    constexpr Amount amount_min{units_per_bezant / 100};
    const auto salt = system::random_bytes<PublicKeyHash>();
    std::map<std::string, std::string> unlisted;
    for (const Issued& each : issuer.issued)
        if (std::ranges::none_of(
                rows, [&](const ListedRow& row) { return row.link.name == each.link.name; }))
            unlisted[likeness_of(each.link.name)] = each.link.name;
    std::vector<light::Link> links;
    Amount sum;
    for (const ListedRow& row : rows) {
        Amount amount = row.link.amount.value();
        if (amount < amount_min)
            return row.refusal("a voucher has at least 0.01 BZT", "raise the amount");
        const Issued* const old = issuer.named(row.link.name);
        if (old != nullptr && old->link.amount != amount)
            return row.refusal(fmt::format("{} has got a voucher of {} BZT", row.link.name,
                                           to_text(old->link.amount.value())),
                               "take that back, or give the second one another name");
        fmt::print(stderr, "{:>12} BZT for {}{}\n", to_text(amount), row.link.name,
                   old != nullptr ? ": issued on " + old->time + ", and perhaps used" : "");
        if (old != nullptr) continue;
        if (const auto like = unlisted.find(likeness_of(row.link.name));
            like != unlisted.end() && !flags.may_repeat)
            return row.refusal(
                like->second + " has got a voucher, with this name in another spelling",
                "remove the row or, for another person, add --again");
        add(sum, amount);
        add(amount, light::voucher_reserve);
        links.push_back({.server = {},
                         .address = issuer.address(salt, static_cast<std::uint32_t>(links.size())),
                         .amount = amount,
                         .note = std::string{voucher_note} + row.link.name});
    }
    fmt::print(stderr, "vouchers to pay for: {}, with {} BZT\n", links.size(), to_text(sum));
    if (links.empty()) return {};
    if (issuer.named("") != nullptr && !flags.may_repeat)
        return unexpected{input_error(
            "this wallet has vouchers whose names it does not know, as after a restoration",
            "if nobody in this list has got one, add --again")};
    if (auto agreed = ask_to_go_on("Pay for them?"); !agreed) return agreed;
    links.insert(links.begin(), {.server = {},
                                 .address = address_of(salt, issuer.prefix),
                                 .amount = salt_amount,
                                 .note = "salt of vouchers"});
    if (const auto paid =
            issuer.wallet.pay(links, flags.fee, fmt::format("vouchers-{}", issuer.payments));
        !paid)
        return unexpected{paid.error()};
    return {};
}

/// Waits until the vouchers of these rows are confirmed, writes their sheet, and returns their
/// links.
Result<std::vector<light::Link>> write_vouchers(Issuer& issuer, const std::vector<ListedRow>& rows,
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
    for (const ListedRow& row : rows) {
        const Issued* const made = issuer.named(row.link.name);
        if (made == nullptr)
            return row.refusal("the payment for this voucher has failed", "repeat this command");
        links.push_back(made->link);
    }
    if (auto written = write_sheet(sheet, links); !written) return repeatable(written.error());
    return links;
}

/// Checks the sheet before it pays. A failure after the payment loses nothing: the links follow
/// from the seed and the chain, and a repeat without new names writes all of them.
Result<void> issue_vouchers(const VoucherFlags& flags) {
    const auto rows = read_members(flags.list, {});
    if (!rows) return unexpected{rows.error()};
    if (auto writable = check_sheet(flags.sheet); !writable) return writable;
    auto issuer = open_issuer(flags.location);
    if (!issuer) return unexpected{issuer.error()};
    if (auto usable = check_server_of_sheet(issuer->invitation.server); !usable) return usable;
    std::vector<ListedRow> printed = *rows;
    std::erase_if(printed,
                  [&](const ListedRow& row) { return issuer->named(row.link.name) != nullptr; });
    if (auto funded = fund_vouchers(*issuer, *rows, flags); !funded) return funded;
    const auto links = write_vouchers(*issuer, printed.empty() ? *rows : printed, flags.sheet);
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

/// Offers a voucher's coin to a server, as a member's phone would.
Result<light::Redeemed> redeem_at_server(const light::Link& link, const PublicKeyHash& payee,
                                         std::uint64_t fee_rate, const BlockHash& genesis) {
    WebClient client{light::reply_bytes_max};
    client.post(0, link.server + std::string{light::request_path},
                encoded(light::Request{
                    genesis, light::Submit{redemption_of(link.voucher.value(), link.amount.value(),
                                                         payee, fee_rate, genesis)}}));
    std::vector<WebClient::Ended> ended;
    while (ended.empty()) ended = client.wait(patience_with_only_server);
    return light::redeemed_in(ended[0].reply.value_or(Bytes{}), link.server);
}

void print_taken_back(const std::vector<Issued>& chosen, const Issuer& issuer, bool is_json) {
    json::array list;
    std::string text;
    Amount sum;
    for (const Issued& each : chosen) {
        const Amount amount = each.link.amount.value();
        const bool is_back = std::ranges::count(issuer.issued, each.number, &Issued::number) == 0;
        if (is_back) add(sum, amount);
        list.push_back({{"number", each.number},
                        {"name", each.link.name},
                        {"amount", in_json(amount)},
                        {"taken_back", is_back}});
        text += fmt::format("{:>5} {:>12} BZT  {:<10}  {}\n", each.number, to_text(amount),
                            is_back ? "taken back" : "used", each.link.name);
    }
    print_result(is_json, list, text + to_text(sum) + " BZT came back\n");
}

Result<void> take_vouchers_back(const VoucherFlags& flags) {
    if (flags.chosen.empty() == !flags.is_all)
        return unexpected{
            usage_error("which vouchers are meant?", "give either names and numbers, or --all")};
    auto issuer = open_issuer(flags.location);
    if (!issuer) return unexpected{issuer.error()};
    std::vector<Issued> chosen = flags.is_all ? issuer->issued : std::vector<Issued>{};
    for (const std::string& word : flags.chosen) {
        const Issued* found = word.empty() ? nullptr : issuer->named(word);
        for (const Issued& each : issuer->issued)
            if (found == nullptr && std::to_string(each.number) == word) found = &each;
        if (found == nullptr)
            return unexpected{
                input_error(fmt::format("there is no voucher '{}', or it was taken back", word),
                            "give its name or number as on the sheet")};
        if (std::ranges::count(chosen, found->number, &Issued::number) == 0)
            chosen.push_back(*found);
    }
    if (auto agreed = ask_to_go_on(
            fmt::format("Vouchers: {}. Take back those that are unused?", chosen.size()));
        !agreed)
        return agreed;
    const auto address = issuer->wallet.new_address("voucher taken back");
    if (!address) return unexpected{address.error()};
    for (const Issued& each : chosen) {
        const auto outcome =
            redeem_at_server(each.link, owner_of_address(*address, issuer->prefix).value(),
                             flags.fee.fee_rate.value_or(0), issuer->wallet.genesis());
        if (!outcome) return unexpected{outcome.error()};
    }
    if (auto known = issuer->settle(); !known) return known;
    print_taken_back(chosen, *issuer, flags.location.is_json);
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
