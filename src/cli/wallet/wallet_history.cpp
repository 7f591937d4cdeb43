// SPDX-License-Identifier: Apache-2.0
#include <fmt/chrono.h>
#include <fmt/format.h>

#include <array>
#include <chrono>
#include <cstdio>
#include <memory>
#include <optional>
#include <string>

#include <set>
#include "cli/common/flag_values.hpp"
#include "cli/wallet/backend/wallet_backend.hpp"
#include "cli/wallet/payment_state.hpp"
#include "cli/wallet/period_flags.hpp"
#include "cli/wallet/wallet_commands.hpp"
#include "core/base/hex.hpp"
#include "core/text/csv.hpp"
#include "core/text/json.hpp"

namespace bezant::cli {

namespace {

struct HistoryFlags {
    WalletLocation location;
    std::optional<std::uint32_t> count;
    PeriodFlags period;
    bool is_csv = false;
};

std::string time_text(const ListedPayment& listed) { return statement_time(listed.time); }

/// Returns what the wallet gains by a payment, as "1.50" or "-0.25". `refund` is added to that; the
/// CSV passes the fee here, because it shows the fee in a column of its own.
std::string gain_text(const ListedPayment& payment, Amount refund) {
    const std::uint64_t in = payment.received.value + refund.value;
    const std::uint64_t out = payment.sent.value;
    return in >= out ? to_text(Amount{in - out}) : '-' + to_text(Amount{out - in});
}

/// Returns two spaces and the text as a JSON string, or nothing for an empty text.
std::string remark_of(const std::string& text) {
    return text.empty() ? "" : "  " + json_text(json::value(text));
}

void print_for_people(const ListedPayment& listed, const std::string& unit) {
    const std::string gain = gain_text(listed, {});
    // A coinbase pays fees in a signed (`final`) block, a mining reward in any other, and the
    // initial money at height 0.
    const char* const earned = listed.final ? "fees, " : "mined, ";
    const char* const source = listed.blockheight.value_or(1) == 0 ? "as a first owner, " : earned;
    std::string text = fmt::format(
        "{}  {:>16} {}  {}{}{}{}\n", time_text(listed), gain.starts_with('-') ? gain : '+' + gain,
        unit, listed.category == rpc::Category::generate ? source : "", state_text(listed),
        remark_of(listed.comment), remark_of(listed.to));
    std::set<std::string> shown;  // a payer with several coins is listed for each
    for (const rpc::Party& other : listed.counterparts)
        if (shown.insert(other.address).second)
            text += fmt::format("    {} {}{}\n", listed.sent > Amount{} ? "to  " : "from",
                                other.address, remark_of(other.label));
    for (const rpc::Party& own : listed.addresses)
        if (!own.label.empty()) text += "    for" + remark_of(own.label) + '\n';
    say(text + "    payment " + to_hex_reversed(listed.txid.view()) + '\n');
}

/// Joins the addresses or the labels (`member`) of a payment's payees into one CSV field. If the
/// wallet sent nothing, the `counterparts` are the payers, and are left out.
std::string payees_field(const ListedPayment& listed, std::string rpc::Party::* member) {
    std::string field;
    for (const auto* list : {&listed.counterparts, &listed.addresses}) {
        if (list == &listed.counterparts && listed.sent == Amount{}) continue;
        for (const rpc::Party& payee : *list)
            if (!(payee.*member).empty()) field += (field.empty() ? "" : " | ") + payee.*member;
    }
    return spreadsheet_text(field);
}

constexpr std::string_view csv_head =
    "time,txid,category,status,confirmations,height,amount,fee,addresses,labels,comment,to\n";

void print_as_csv(const ListedPayment& listed) {
    const Amount fee = listed.fee.value_or(Amount{});
    fmt::print("{}",
               csv_line_of(time_text(listed), to_hex_reversed(listed.txid.view()),
                           to_text(listed.category), to_text(listed.status), listed.confirmations,
                           listed.blockheight ? std::to_string(*listed.blockheight) : "",
                           gain_text(listed, fee), to_text(fee),
                           payees_field(listed, &rpc::Party::address),
                           payees_field(listed, &rpc::Party::label),
                           spreadsheet_text(listed.comment), spreadsheet_text(listed.to)));
}

void print_as_json(const ListedPayment& listed, bool is_first) {
    json::value item = message_json(listed);
    item.get_object()["date"] = time_text(listed).replace(10, 1, "T") + 'Z';  // ISO 8601
    fmt::print("{}\n{}", is_first ? "" : ",", json_text(item));
}

Result<void> print_history(const HistoryFlags& flags, HistoryQuery query, WalletBackend& wallet) {
    constexpr std::size_t page_max = 2'000;
    const bool has_range = !flags.period.since.empty() || !flags.period.until.empty();
    const std::size_t wanted =
        flags.count.value_or(flags.is_csv || flags.location.is_json || has_range ? UINT32_MAX : 10);
    std::size_t shown = 0;
    do {
        query.count = std::min(page_max, wanted - shown);
        const auto page = wallet.history(query);
        if (!page) return unexpected{page.error()};
        if (shown == 0)
            fmt::print("{}", flags.is_csv ? csv_head : flags.location.is_json ? "[" : "");
        for (const ListedPayment& item : *page) {
            if (flags.location.is_json) {
                print_as_json(item, shown == 0);
            } else if (flags.is_csv) {
                print_as_csv(item);
            } else {
                print_for_people(item, unit_of(wallet.currency()));
            }
            query.after = item.txid;
            ++shown;
        }
        if (page->size() < page_max) break;
    } while (shown < wanted);
    if (flags.location.is_json) fmt::print("\n]\n");
    if (shown == 0 && wanted > 0 && !flags.is_csv && !flags.location.is_json)
        fmt::print("no payments {}\n", has_range ? "in this time" : "yet");
    return {};
}

Result<void> show_history(const HistoryFlags& flags) {
    const auto period = flags.period.read();
    if (!period) return unexpected{period.error()};
    const HistoryQuery query{.since = period->since, .until = period->until};
    const auto wallet = open_backend(flags.location, WalletUse::read);
    if (!wallet) return unexpected{wallet.error()};
    if (auto printed = print_history(flags, query, **wallet); !printed) return printed;
    return (*wallet)->check_complete("so payments may be missing");
}

}  // namespace

Command add_wallet_history(CLI::App& wallet) {
    CLI::App* app = wallet.add_subcommand("history", "List the payments of a wallet, newest first");
    const auto flags = std::make_shared<HistoryFlags>();
    app->add_option("--count", flags->count,
                    "Number of payments to list (default: 10; all with any of the next four flags)")
        ->option_text("NUMBER")
        ->check(allow_whole_number(0, UINT32_MAX));
    flags->period.add_to(*app);
    CLI::Option* const csv =
        app->add_flag("--csv", flags->is_csv, "Print a table for a spreadsheet");
    add_wallet_location(*app, flags->location);
    csv->excludes("--json");
    app->footer("Example: bezant wallet history --since 2026-01-01 --until 2026-12-31 --csv");
    return {app, [flags] { return exit_code_of(show_history(*flags)); }};
}

}  // namespace bezant::cli
