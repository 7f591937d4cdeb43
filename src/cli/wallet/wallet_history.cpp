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
#include "cli/client/node_answer.hpp"
#include "cli/common/flag_values.hpp"
#include "cli/wallet/backend/wallet_backend.hpp"
#include "cli/wallet/payment_state.hpp"
#include "cli/wallet/wallet_commands.hpp"
#include "core/base/hex.hpp"
#include "core/text/csv.hpp"
#include "core/text/json.hpp"

namespace bezant::cli {

namespace {

struct HistoryFlags {
    WalletLocation location;
    std::optional<std::uint32_t> count;
    std::string since;
    std::string until;
    bool is_csv = false;
};

/// Reads a date with or without a time of day, in UTC. Missing parts are those of the first second,
/// or with `is_end` of the last. The result is in seconds since 1970.
std::optional<std::uint32_t> moment_from_text(std::string text, bool is_end) {
    const std::string whole = is_end ? "0000-00-00 23:59:59" : "0000-00-00 00:00:00";
    if (text.ends_with('Z')) text.pop_back();
    if (text.size() != 10 && text.size() != 16 && text.size() != 19) return std::nullopt;
    text += whole.substr(text.size());
    if (text[10] == 'T') text[10] = ' ';
    const auto is_digit = [](char letter) { return letter >= '0' && letter <= '9'; };
    for (std::size_t i = 0; i < whole.size(); ++i)
        if (is_digit(whole[i]) ? !is_digit(text[i]) : text[i] != whole[i]) return std::nullopt;
    const auto part = [&](std::size_t at) {
        return static_cast<unsigned>(std::stoi(text.substr(at, 2)));
    };
    namespace chrono = std::chrono;
    const chrono::year_month_day date{chrono::year{std::stoi(text)}, chrono::month{part(5)},
                                      chrono::day{part(8)}};
    if (!date.ok() || part(11) > 23 || part(14) > 59 || part(17) > 59) return std::nullopt;
    const auto moment = chrono::sys_days{date} + chrono::hours{part(11)} +
                        chrono::minutes{part(14)} + chrono::seconds{part(17)};
    return static_cast<std::uint32_t>(
        std::clamp<std::int64_t>(moment.time_since_epoch().count(), 0, UINT32_MAX));
}

std::string time_text(const json::value& item) {
    const auto time = static_cast<std::time_t>(count_in(item, "time"));
    return fmt::format("{:%Y-%m-%d %H:%M:%S}", fmt::gmtime(time));
}

Amount amount_or_zero(const json::value& item, std::string_view name) {
    return amount_in(item, name).value_or(Amount{});
}

/// What the wallet gains by a payment, as "1.50" or "-0.25". `refund` is not counted as spent.
std::string gain_text(const json::value& item, Amount refund) {
    const std::uint64_t in = amount_or_zero(item, "received").value + refund.value;
    const std::uint64_t out = amount_or_zero(item, "sent").value;
    return in >= out ? to_text(Amount{in - out}) : '-' + to_text(Amount{out - in});
}

/// A text in quotes after two spaces, with its control characters escaped; nothing for none.
std::string remark_in(const json::value& object, std::string_view name) {
    return text_in(object, name).empty() ? "" : "  " + json_text(member_of(object, name));
}

void print_for_people(const json::value& item, const std::string& unit) {
    const std::string gain = gain_text(item, {});
    const std::string category = text_in(item, "category");
    const char* const earned = member_of(item, "final") == json::value(true) ? "fees, " : "mined, ";
    const char* const source =
        member_of(item, "blockheight") == json::value(0) ? "as a first owner, " : earned;
    std::string text = fmt::format("{}  {:>16} {}  {}{}{}{}\n", time_text(item),
                                   gain.starts_with('-') ? gain : '+' + gain, unit,
                                   category == "generate" ? source : "", state_text(item),
                                   remark_in(item, "comment"), remark_in(item, "to"));
    std::set<std::string> shown;  // a payer with several coins is listed for each
    for (const json::value& other : items_of(member_of(item, "counterparts"))) {
        if (!shown.insert(text_in(other, "address")).second) continue;
        text +=
            fmt::format("    {} {}{}\n", amount_or_zero(item, "sent") > Amount{} ? "to  " : "from",
                        text_in(other, "address"), remark_in(other, "label"));
    }
    for (const json::value& own : items_of(member_of(item, "addresses")))
        if (!remark_in(own, "label").empty()) text += "    for" + remark_in(own, "label") + '\n';
    say(text + "    payment " + text_in(item, "txid") + '\n');
}

/// The addresses that a payment pays, or their labels, in one field.
std::string payees_field(const json::value& item, std::string_view member) {
    std::string field;
    for (const char* list : {"counterparts", "addresses"}) {
        if (list == std::string_view{"counterparts"} && amount_or_zero(item, "sent") == Amount{})
            continue;
        for (const json::value& payee : items_of(member_of(item, list)))
            if (const std::string text = text_in(payee, member); !text.empty())
                field += (field.empty() ? "" : " | ") + text;
    }
    return spreadsheet_text(field);
}

constexpr std::string_view csv_head =
    "time,txid,category,status,confirmations,height,amount,fee,addresses,labels,comment,to\n";

void print_as_csv(const json::value& item) {
    const bool is_confirmed = text_in(item, "status") == "confirmed";
    const Amount fee = amount_or_zero(item, "fee");
    fmt::print("{}",
               csv_line_of(time_text(item), text_in(item, "txid"), text_in(item, "category"),
                           text_in(item, "status"), count_in(item, "confirmations"),
                           is_confirmed ? std::to_string(count_in(item, "blockheight")) : "",
                           gain_text(item, fee), to_text(fee), payees_field(item, "address"),
                           payees_field(item, "label"), spreadsheet_text(text_in(item, "comment")),
                           spreadsheet_text(text_in(item, "to"))));
}

void print_as_json(json::value item, bool is_first) {
    item.get_object()["date"] = time_text(item).replace(10, 1, "T") + 'Z';
    fmt::print("{}\n{}", is_first ? "" : ",", json_text(item));
}

Result<void> print_history(const HistoryFlags& flags, HistoryQuery query, WalletBackend& wallet) {
    constexpr std::size_t page_max = 2'000;
    const bool has_range = !flags.since.empty() || !flags.until.empty();
    const std::size_t wanted =
        flags.count.value_or(flags.is_csv || flags.location.is_json || has_range ? UINT32_MAX : 10);
    std::size_t shown = 0;
    do {
        query.count = std::min(page_max, wanted - shown);
        const auto page = wallet.history(query);
        if (!page) return unexpected{page.error()};
        if (shown == 0)
            fmt::print("{}", flags.is_csv ? csv_head : flags.location.is_json ? "[" : "");
        for (const json::value& item : items_of(*page)) {
            if (flags.location.is_json) {
                print_as_json(item, shown == 0);
            } else if (flags.is_csv) {
                print_as_csv(item);
            } else {
                print_for_people(item, unit_of(wallet.currency()));
            }
            query.after = fixed_from_hex_reversed<TransactionId>(text_in(item, "txid"));
            ++shown;
        }
        if (items_of(*page).size() < page_max) break;
    } while (shown < wanted);
    if (flags.location.is_json) fmt::print("\n]\n");
    if (shown == 0 && wanted > 0 && !flags.is_csv && !flags.location.is_json)
        fmt::print("no payments {}\n", has_range ? "in this time" : "yet");
    return {};
}

Result<void> show_history(const HistoryFlags& flags) {
    const HistoryQuery query{.since = moment_from_text(flags.since, false),
                             .until = moment_from_text(flags.until, true)};
    if (query.since > query.until.value_or(UINT32_MAX))
        return unexpected{usage_error("--since is later than --until", "exchange the two")};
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
    const ValueCheck is_date =
        allow("a date in UTC, such as 2026-12-31 or 2026-12-31T18:30",
              [](const std::string& text) { return moment_from_text(text, false).has_value(); });
    app->add_option("--since", flags->since, "First day or moment to list, in UTC")
        ->option_text("DATE")
        ->check(is_date);
    app->add_option("--until", flags->until, "Last day or moment to list, in UTC")
        ->option_text("DATE")
        ->check(is_date);
    CLI::Option* const csv =
        app->add_flag("--csv", flags->is_csv, "Print a table for a spreadsheet");
    add_wallet_location(*app, flags->location);
    csv->excludes("--json");
    app->footer("Example: bezant wallet history --since 2026-01-01 --until 2026-12-31 --csv");
    return {app, [flags] { return exit_code_of(show_history(*flags)); }};
}

}  // namespace bezant::cli
