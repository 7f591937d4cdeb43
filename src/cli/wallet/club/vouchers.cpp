// SPDX-License-Identifier: Apache-2.0
// `bezant wallet vouchers`, `take-back` and `redeem` (docs/design/light.md, "Vouchers and tables").
// Issuing pays one coin to a new key for each name of a list, and prints the keys as links.
// Redeeming and taking back both spend such a coin: to the holder's wallet, or to the issuer's.
#include <fmt/format.h>
#include <thread>
#include "cli/common/fitted_text.hpp"
#include "cli/wallet/backend/wallet_backend.hpp"
#include "cli/wallet/club/club_driver.hpp"
#include "cli/wallet/club/sheet.hpp"
#include "cli/wallet/club/table_file.hpp"
#include "cli/wallet/club/wallet_server.hpp"
#include "cli/wallet/wallet_access.hpp"
#include "cli/wallet/wallet_commands.hpp"
#include "cli/wallet/wallet_network.hpp"
#include "club/voucher_book.hpp"
#include "core/base/hex.hpp"
#include "core/ledger/address.hpp"
#include "system/entropy.hpp"
#include "wallet/books/order_ids.hpp"

namespace bezant::cli {

namespace {

struct VoucherFlags {
    WalletLocation location;
    FeeFlags fee;
    std::string list;
    std::string sheet = "vouchers.html";
    std::vector<std::string> chosen;
    bool is_all = false;
    bool is_only_misdirected = false;
    bool may_repeat = false;
};

/// An unlocked wallet, and its vouchers.
struct Issuer {
    Backend wallet;
    VoucherBook book;
    light::Link invitation;
    std::string prefix;  ///< the network's address prefix
    std::optional<Currency> currency;
    std::unique_ptr<ClubDriver> club;  ///< null without a currency
    std::vector<VoucherOrder> orders{};

    Result<void> read() {
        if (club) {
            const auto settled = club->settle();
            return settled ? club->treasury().read_vouchers(book, club->statement()) : settled;
        }
        const auto rows = wallet->statement();
        return rows ? book.read(*rows) : unexpected{rows.error()};
    }

    /// Reads the vouchers again, without a time limit, until no funding or take-back is pending.
    Result<void> await_confirmations() {
        for (int tries = 1;; ++tries) {
            auto known = read();
            book.recognise(orders);
            if (!known || !book.has_pending()) return known;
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
    const std::string prefix = network_of(location.wallet, *file).address_prefix;
    const auto facts = (*wallet)->run_facts();
    if (!facts) return unexpected{facts.error()};
    auto club =
        facts->currency ? ClubDriver::open(**wallet, location, ClubDriver::Use::decide) : nullptr;
    if (!club) return unexpected{club.error()};
    const auto seed = *club ? (*club)->unlock() : (*wallet)->seed();
    if (!seed) return unexpected{seed.error()};
    Issuer issuer{*std::move(wallet), VoucherBook{*seed, prefix, facts->currency},
                  *invitation,        prefix,
                  facts->currency,    *std::move(club)};
    if (issuer.club) issuer.book.inherit(issuer.club->keys().vouchers);
    if (auto known = issuer.await_confirmations(); !known) return unexpected{known.error()};
    return issuer;
}

/// Fills `issuer.orders` from the rows; in a club, with each member's present name and id. So that
/// nobody gets two vouchers, it refuses a member's former name, and a new name that differs from
/// another only in spelling (equal `outline_of`). `may_repeat` (--again) allows both.
Result<void> collect_orders(Issuer& issuer, const std::vector<ListedRow>& rows, bool may_repeat) {
    std::set<MemberId> ids;
    std::map<std::string, std::string> names_by_outline;
    if (issuer.club)
        for (const KnownMember& each : issuer.club->treasury().members().all())
            names_by_outline.emplace(outline_of(each.name), each.name);
    for (const ListedRow& row : rows) {
        VoucherOrder& order =
            issuer.orders.emplace_back(row.where, row.link.name, row.link.amount.value());
        if (!issuer.club) continue;
        const Treasury& treasury = issuer.club->treasury();
        const auto member = treasury.members().find(order.name);
        if (!member && !may_repeat)
            return row.refusal(member.error().what,
                               member.error().advice + " or, for another person, add --again");
        if (member.value_or(nullptr) != nullptr) {
            order.name = (*member)->shown();
        } else {
            const auto [similar, is_new] =
                names_by_outline.emplace(outline_of(order.name), order.name);
            if (!is_new && !may_repeat)
                return row.refusal(similar->second + " may be the same name, in another spelling",
                                   "correct the row or, for another person, add --again");
        }
        order.member = treasury.member_id(row.link.name);
        if (!ids.insert(order.member).second)
            return row.refusal(order.name + " is in the list twice", "remove one row");
    }
    issuer.book.recognise(issuer.orders);
    return {};
}

/// Prints all orders, asks only at a terminal, and funds the `unfunded` ones in one payment. If the
/// wallet may write the club's register, it first adds the new members to that.
Result<void> fund_vouchers(Issuer& issuer, std::span<const VoucherOrder> orders,
                           std::span<const VoucherOrder> unfunded, const FeeFlags& fee) {
    Amount sum;
    for (const VoucherOrder& each : orders) {
        const IssuedVoucher* const old = issuer.book.named(each.name);
        say_aside(fmt::format(
            "{:>12} {} for {}{}\n", to_text(each.amount), unit_of(issuer.currency), each.name,
            old != nullptr ? ": issued on " + statement_time(old->time) + "; not paid again" : ""));
        if (old == nullptr) add(sum, each.amount);
    }
    fmt::print(stderr, "vouchers to pay for: {}, with {}\n", unfunded.size(),
               money_text(sum, issuer.currency));
    if (unfunded.empty()) return {};
    if (auto agreed = ask_to_go_on("Pay for them?"); !agreed) return agreed;
    if (issuer.club && issuer.club->treasury().may_enter()) {
        if (auto entered = issuer.club->enter(issuer.club->treasury().admit(orders),
                                              ClubDriver::Asking::never);
            !entered)
            return entered;
    }
    const auto key_salt = system::random_bytes<PublicKeyHash>();
    const auto paid = issuer.wallet->send_many(issuer.book.payouts_for(unfunded, key_salt), fee,
                                               issuer.book.next_idempotency_key(), {});
    if (!paid) return unexpected{paid.error()};
    return {};
}

/// Waits until the vouchers of these orders are confirmed, writes their sheet, and returns their
/// links.
Result<std::vector<light::Link>> write_vouchers(Issuer& issuer,
                                                std::span<const VoucherOrder> orders,
                                                const std::string& sheet) {
    const auto with_advice_to_repeat = [](Error failure) {
        failure.advice += fmt::format(
            "{}then repeat this command with the same list: it writes the sheet, and pays for no "
            "name twice",
            failure.advice.empty() ? "" : "; ");
        return unexpected{std::move(failure)};
    };
    if (auto known = issuer.await_confirmations(); !known)
        return with_advice_to_repeat(known.error());
    std::vector<light::Link> links;
    for (const VoucherOrder& order : orders) {
        const IssuedVoucher* const made = issuer.book.named(order.name);
        if (made == nullptr)
            return unexpected{Error{order.where, "the payment for this voucher has failed",
                                    "repeat this command"}};
        if (made->has_secret()) links.push_back(issuer.link_of(*made));
    }
    if (auto written = write_sheet(sheet, links, issuer.currency); !written)
        return with_advice_to_repeat(written.error());
    return links;
}

/// Funds one voucher per name, and writes the sheet (a page to print), whose path it checks first.
/// A failure after the payment loses nothing: the links are derived from the seed and the chain,
/// and a repeat without new names writes all of them.
Result<void> issue_vouchers(VoucherFlags& flags) {
    if (auto found = flags.location.find_file(); !found) return found;
    const auto file = node::read_wallet_file(flags.location.wallet);
    const auto rows = read_members(
        flags.list, {}, file ? network_of(flags.location.wallet, *file).currency : std::nullopt,
        flags.location);
    if (!rows) return unexpected{rows.error()};
    if (auto writable = check_sheet(flags.sheet); !writable) return writable;
    auto issuer = open_issuer(flags.location);
    if (!issuer) return unexpected{issuer.error()};
    if (auto usable = check_server_of_sheet(issuer->invitation.server); !usable) return usable;
    if (auto added = collect_orders(*issuer, *rows, flags.may_repeat); !added) return added;
    const std::vector<VoucherOrder>& orders = issuer->orders;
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
        flags.sheet +
            ": print it, and then delete it. Anybody who sees a code can take its money.\n");
    return {};
}

/// Signs a payment of a voucher's coin to the issuer's wallet.
using SignTakeBack = std::function<Transaction(const Voucher&, Amount, const OrderId&)>;

/// Takes back coins that somebody sent to a voucher's address, mistaking it for a member's, and
/// returns the sum that the server accepted. It skips a coin of at most twice the `reserve`, which
/// is the fee for redeeming (0 in a club).
Result<Amount> take_misdirected(const Issuer& issuer, const BlockHash& genesis,
                                const WalletServer& server, const SignTakeBack& sign_take_back) {
    const VoucherBook& book = issuer.book;
    std::map<PublicKeyHash, Voucher> by_owner;
    std::vector<PublicKeyHash> owners;
    for (const IssuedVoucher& each : book.all())
        if (each.has_secret())
            by_owner[owners.emplace_back(voucher_owner(each.voucher.secret))] = each.voucher;
    const auto chain = issuer.wallet->chain();
    if (!chain) return unexpected{chain.error()};
    const auto fetched = server.payments_of(owners, {Height{0}, genesis}, chain->tip);
    if (!fetched) return unexpected{fetched.error()};
    // Collect the outputs to these addresses, except the vouchers' own coins. Then drop spent ones.
    std::map<OutPoint, Output> coins;
    for (const ChainPayment& each : fetched->payments) {
        const std::vector<Output>& outputs = each.transaction.outputs;
        for (OutPoint coin{each.id, 0}; coin.index < outputs.size(); ++coin.index) {
            const auto voucher = by_owner.find(outputs[coin.index].owner);
            if (voucher != by_owner.end() && voucher->second.coin != coin &&
                outputs[coin.index].amount.value > 2 * book.reserve().value)
                coins[coin] = outputs[coin.index];
        }
    }
    for (const ChainPayment& each : fetched->payments)
        for (const Input& input : each.transaction.inputs) coins.erase(input.previous);
    Amount sum;
    for (const auto& [coin, output] : coins) {
        const auto outcome = server.redeem(sign_take_back(
            {by_owner.at(output.owner).secret, coin},
            Amount{output.amount.value - book.reserve().value}, id_of_misdirected(coin)));
        if (!outcome) return unexpected{outcome.error()};
        if (*outcome == light::Redeemed::now) add(sum, output.amount);
    }
    return sum;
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

/// Returns the vouchers that the flags select, each once. An exact name wins over a number.
Result<std::vector<IssuedVoucher>> chosen_vouchers(const VoucherFlags& flags,
                                                   const VoucherBook& book) {
    if (flags.is_all) return book.issued();
    std::vector<IssuedVoucher> chosen;
    for (const std::string& word : flags.chosen) {
        const IssuedVoucher* found = word.empty() ? nullptr : book.named(word);
        for (const IssuedVoucher& each : book.issued())
            if (found == nullptr && (std::to_string(each.number) == word ||
                                     (!word.empty() && folded(each.name) == folded(word))))
                found = &each;
        if (found == nullptr)
            return unexpected{
                input_error(fmt::format("there is no voucher '{}', or it was taken back", word),
                            "give its name or number as on the sheet")};
        if (std::ranges::count(chosen, found->number, &IssuedVoucher::number) == 0)
            chosen.push_back(*found);
    }
    // The order of the payments is public, so it must reveal nothing about the names.
    std::ranges::sort(chosen, {}, &IssuedVoucher::number);
    return chosen;
}

Result<void> take_vouchers_back(VoucherFlags& flags) {
    if (auto found = flags.location.find_file(); !found) return found;
    const bool has_names = !flags.chosen.empty();
    if (has_names == flags.is_all && !flags.is_only_misdirected)
        return unexpected{
            usage_error("which vouchers are meant?", "give either names and numbers, or --all")};
    auto issuer = open_issuer(flags.location);
    if (!issuer) return unexpected{issuer.error()};
    const auto chosen = chosen_vouchers(flags, issuer->book);
    if (!chosen) return unexpected{chosen.error()};
    if (!chosen->empty()) {
        auto agreed = ask_to_go_on(
            fmt::format("Vouchers: {}. Take back those that are unused?", chosen->size()));
        if (!agreed) return agreed;
    }
    const auto genesis = issuer->wallet->genesis();
    if (!genesis) return unexpected{genesis.error()};
    const auto address = issuer->wallet->new_address("voucher taken back");
    if (!address) return unexpected{address.error()};
    const Address payee = address_from_text(*address, issuer->prefix).value();
    const WalletServer server{issuer->invitation.server, *genesis};
    const auto sign_take_back = [&](const Voucher& voucher, Amount amount, const OrderId& id) {
        return redemption_of(voucher, amount, payee, flags.fee.fee_rate.value_or(0), *genesis, id);
    };
    // A used voucher is no error. A treasurer lacks the secrets of those used before her term.
    for (const IssuedVoucher& each : *chosen) {
        if (!each.has_secret()) continue;
        if (const auto outcome = server.redeem(sign_take_back(each.voucher, each.amount, {}));
            !outcome)
            return unexpected{outcome.error()};
    }
    const auto misdirected = take_misdirected(*issuer, *genesis, server, sign_take_back);
    if (!misdirected) return unexpected{misdirected.error()};
    if (*misdirected > Amount{} || flags.is_only_misdirected)
        say_aside(fmt::format(
            "{} that was sent to the addresses of vouchers is on its way to this wallet\n",
            money_text(*misdirected, issuer->currency)));
    if (auto known = issuer->await_confirmations(); !known) return known;
    if (!flags.is_only_misdirected || flags.location.is_json)
        print_taken_back(*chosen, *issuer, flags.location.is_json);
    return {};
}

/// Returns the address to which a voucher is redeemed. So that the history shows the money as a
/// voucher's, the address gets a special topic in a club, and otherwise a mark in the records.
Result<Address> redeeming_address(WalletBackend& wallet) {
    const auto text = wallet.new_address(wallet.currency() ? "" : voucher_label);
    if (!text) return unexpected{text.error()};
    const Address address = address_from_text(*text, prefix_of_address(*text)).value();
    if (address.has_topic()) return Address{address.owner, topic_of(TopicKind::redemption, {})};
    if (auto marked = wallet.set_entry(*text, {.mark = AddressMark::redeems}); !marked)
        return unexpected{marked.error()};
    return address;
}

Result<void> redeem_voucher(const WalletLocation& location, const std::string& text) {
    const auto link = light::link_from_text(text);
    if (!link || !link->voucher || !link->amount || link->network.empty())
        return unexpected{
            input_error("this is no whole voucher", "copy its link again, in quotes")};
    const auto wallet = open_backend(location.with_link(text), WalletUse::write);
    const auto genesis = wallet ? (*wallet)->genesis() : unexpected{wallet.error()};
    if (!genesis) return unexpected{genesis.error()};
    if (link->network != light::fingerprint_of(*genesis))
        return unexpected{
            input_error("the voucher is for another network",
                        "make a wallet for it: bezant wallet create FILE --server 'LINK'")};
    if (const std::string warning = (*wallet)->epoch_warning(link->epoch); !warning.empty())
        print_warning(warning);
    const auto payee = redeeming_address(**wallet);
    if (!payee) return unexpected{payee.error()};
    const std::string own_server = (*wallet)->invitation().value_or(light::Link{}).server;
    const WalletServer server{own_server.empty() ? link->server : own_server, *genesis};
    const Transaction payment = redemption_of(*link->voucher, *link->amount, *payee, 0, *genesis);
    const auto outcome = server.redeem(payment);
    if (!outcome) return unexpected{outcome.error()};
    if (*outcome == light::Redeemed::coin_is_gone)
        return unexpected{
            input_error("the server says that this voucher was used or taken back",
                        "if it is not in your history, show it to the person who gave it to you")};
    const std::string id = to_hex_reversed(transaction_id(payment).view());
    print_result(
        location.is_json, {{"txid", id}, {"amount", in_json(*link->amount)}},
        fmt::format("{} for this wallet; keep the voucher until the balance has it\npayment {}\n",
                    money_text(*link->amount, (*wallet)->currency()), id));
    return {};
}

}  // namespace

Command add_wallet_vouchers(CLI::App& wallet) {
    CLI::App* app = wallet.add_subcommand(
        "vouchers", "Turn a list of names and amounts into vouchers to print");
    const auto flags = std::make_shared<VoucherFlags>();
    app->add_option("list", flags->list, "CSV file with the columns name and amount")->required();
    add_encoding_flag(*app, flags->location);
    add_sheet_flag(*app, flags->sheet)
        ->description("The page to write or replace (default: vouchers.html)");
    app->add_flag(
        "--again", flags->may_repeat,
        "Go on although the wallet has lost the names of earlier vouchers, or one is similar");
    add_fee_flags(*app, flags->fee);
    flags->location.doubts.add_flag(*app, {Doubt::sum_row});
    add_wallet_location(*app, flags->location);
    app->footer(
        "A name gets one voucher, however often this is repeated.\nExample: bezant wallet vouchers "
        "members.csv --wallet ada.bzw");
    return {app, [flags] { return exit_code_of(issue_vouchers(*flags)); }};
}

Command add_wallet_redeem(CLI::App& wallet) {
    CLI::App* app = wallet.add_subcommand("redeem", "Put the money of a voucher into a wallet");
    const auto location = std::make_shared<WalletLocation>();
    const auto link = std::make_shared<std::string>();
    app->add_option("link", *link, "The link in the voucher's code, in quotes")->required();
    add_wallet_location(*app, *location);
    app->footer("Example: bezant wallet redeem 'http://ada:7434/#network=…' --wallet mia.bzw");
    return {app, [location, link] { return exit_code_of(redeem_voucher(*location, *link)); }};
}

Command add_wallet_take_back(CLI::App& wallet) {
    CLI::App* app = wallet.add_subcommand("take-back", "Take back vouchers that nobody has used");
    const auto flags = std::make_shared<VoucherFlags>();
    app->add_option("voucher", flags->chosen, "Name or number on a voucher");
    app->add_flag("--all", flags->is_all, "Take back all that are unused");
    app->add_flag("--misdirected", flags->is_only_misdirected,
                  "Take back only money that was sent to the addresses of vouchers by mistake")
        ->excludes("voucher", "--all");
    app->add_option("--fee-rate", flags->fee.fee_rate,
                    "Fee for each byte, if the server asks for more than 5 units")
        ->option_text("NUMBER")
        ->check(allow_whole_number(0, UINT32_MAX));
    add_wallet_location(*app, flags->location);
    app->require_option(1, 0);
    app->footer("Example: bezant wallet take-back Mia --wallet ada.bzw");
    return {app, [flags] { return exit_code_of(take_vouchers_back(*flags)); }};
}

}  // namespace bezant::cli
