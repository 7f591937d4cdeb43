// SPDX-License-Identifier: Apache-2.0
#include "cli/wallet/club/table_paying.hpp"

#include <fmt/format.h>
#include "cli/wallet/club/table_file.hpp"
#include "cli/wallet/club/treasury.hpp"
#include "cli/wallet/wallet_access.hpp"
#include "core/base/hex.hpp"
#include "core/text/table.hpp"

namespace bezant::cli {

namespace {

/// The rows that are still to be paid.
struct TablePlan {
    std::vector<light::Link> links;
    std::vector<std::string> names;  ///< tell each from all other rows, also from equal ones
    std::string remarks;
    Amount sum;
};

/// Returns the rows of others. Their addresses are then checked.
Result<std::vector<ListedRow>> foreign_rows(const std::vector<ListedRow>& rows, Treasury& wallet) {
    std::vector<ListedRow> foreign;
    std::map<std::string, std::size_t> times;
    for (const ListedRow& row : rows) ++times[row.link.address];
    for (const ListedRow& row : rows) {
        if (auto fits = check_network({{}, {}, {}, row.link.network}, wallet.genesis()); !fits)
            return row.refusal(fits.error().what, fits.error().advice);
        if (row.link.kind == light::Link::Kind::once && times[row.link.address] > 1)
            return row.refusal("this link asks for one payment, but another row has its address",
                               "remove one");
        const auto is_own = wallet.owns(row.link.address);
        if (!is_own)
            return is_own.error().kind == ErrorKind::environment
                       ? unexpected{is_own.error()}
                       : row.refusal(is_own.error().what, "copy the whole address");
        if (*is_own)
            print_warning(row.where + ": this is the wallet's own address, so the money stays");
        if (!*is_own) foreign.push_back(row);
    }
    // If any row is dust, the first payment must be the one that is refused.
    if (foreign.size() > payees_max)
        std::ranges::stable_sort(foreign, {}, [](const ListedRow& row) { return row.link.amount; });
    return foreign;
}

/// Rows of the statement, by address, amount and the likeness of the note.
using EarlierRows = std::multimap<std::tuple<std::string, Amount, std::string>, const json::value*>;

/// Refuses a row that may be an edit of one that was paid.
Result<void> check_novelty(const std::vector<const ListedRow*>& rows, const EarlierRows& unmatched,
                           bool may_repeat) {
    EarlierRows alike;
    for (const auto& [key, each] : unmatched) {
        const auto& [address, amount, note] = key;
        alike.insert({{{address, {}, ""}, each},
                      {{address, amount, ""}, each},
                      {{address, {}, note}, each}});
    }
    for (const ListedRow* row : rows) {
        const light::Link& link = row->link;
        const bool is_once = link.kind == light::Link::Kind::once;
        auto like = alike.find({link.address, is_once ? Amount{} : link.amount.value(), ""});
        if (like == alike.end() && !link.note.empty())
            like = alike.find({link.address, {}, likeness_of(link.note)});
        if (like == alike.end() || (may_repeat && !is_once)) continue;
        return row->refusal(
            fmt::format("this address got {} BZT on {}, with the note {}",
                        to_text(outgoing_in(*like->second)), text_in(*like->second, "time"),
                        json_text(member_of(*like->second, "note"))),
            is_once ? "the link asks for one payment, so remove the row"
                    : "remove the row or, if all such rows are new payments, add --again");
    }
    return {};
}

Amount balance_in(const json::value& statement) {
    std::uint64_t units = 0;
    for (const json::value& row : items_of(statement)) {
        const auto in = [&](std::string_view name) {
            return amount_from_text(text_in(row, name)).value_or(Amount{}).value;
        };
        if (text_in(row, "unpaid").empty())
            units += in("amount") - outgoing_in(row).value - in("fee");
    }
    return Amount{units};
}

Result<TablePlan> plan_table(const std::vector<ListedRow>& rows, Treasury& wallet,
                             bool may_repeat) {
    const auto statement = wallet.statement();
    if (!statement) return unexpected{statement.error()};
    // The wallet itself keeps a failed payment and its repeat from both being confirmed.
    EarlierRows earlier;
    for (const json::value& each : items_of(*statement)) {
        if (outgoing_in(each) > Amount{} && text_in(each, "status") != "lost" &&
            text_in(each, "status") != "abandoned")
            earlier.insert(
                {{text_in(each, "address"), outgoing_in(each), likeness_of(text_in(each, "note"))},
                 &each});
    }
    TablePlan plan;
    std::vector<const ListedRow*> open;
    std::map<std::string, std::size_t> times;
    for (const ListedRow& row : rows) {
        const light::Link& link = row.link;
        const std::string note = likeness_of(link.note);
        const std::string name =
            fmt::format("{} {} {}\n", link.address, link.amount.value().value, note);
        const std::size_t number = ++times[name];
        if (const auto found = earlier.find({link.address, link.amount.value(), note});
            found != earlier.end()) {
            const std::string status = text_in(*found->second, "status");
            if (status == "stuck") return unexpected{error_of_stuck(*found->second)};
            plan.remarks += fmt::format("{}: paid on {}, {}\n", row.where,
                                        text_in(*found->second, "time"), status);
            earlier.erase(found);
            continue;
        }
        if (number > 1)
            plan.remarks += row.where + ": this row equals an earlier one, and is paid, too\n";
        open.push_back(&row);
        plan.links.push_back(link);
        plan.names.push_back(fmt::format("{} {}", number, name));
        add(plan.sum, link.amount.value());
    }
    if (auto novel = check_novelty(open, earlier, may_repeat); !novel)
        return unexpected{novel.error()};
    if (plan.sum <= balance_in(*statement)) return plan;
    return unexpected{input_error(fmt::format("the table asks for {} BZT, and the wallet has {}",
                                              to_text(plan.sum), to_text(balance_in(*statement))))};
}

/// Prints the links to be paid, each after the warning about its epoch, and returns whether there
/// was one.
bool print_links(const TablePlan& plan, Treasury& wallet) {
    bool is_epoch_unknown = false;
    for (const light::Link& link : plan.links) {
        if (wallet.warn_of_epoch(link.epoch)) is_epoch_unknown = true;
        fmt::print(stderr, "{:>12} BZT to {}  {}\n", to_text(link.amount.value()), link.address,
                   link.note);
    }
    return is_epoch_unknown;
}

Result<json::array> pay_in_parts(const TablePlan& plan, Treasury& wallet,
                                 const PaymentFlags& flags) {
    json::array ids;
    for (std::size_t at = 0; at < plan.links.size(); at += payees_max) {
        const std::size_t count = std::min(payees_max, plan.links.size() - at);
        Sha256 key;
        for (const std::string& name : std::span{plan.names}.subspan(at, count))
            key.update(as_bytes(name));
        auto id = wallet.pay(std::span{plan.links}.subspan(at, count), flags.fee,
                             "table-" + to_hex(key.finish().view()));
        if (!id) {
            id.error().advice += fmt::format("{}this command can be repeated: it pays no row twice",
                                             id.error().advice.empty() ? "" : "; ");
            return unexpected{id.error()};
        }
        if (!flags.location.is_json) fmt::print("payment {}\n", *id);
        ids.emplace_back(*id);
    }
    return ids;
}

}  // namespace

Result<void> pay_table(const std::string& path, const PaymentFlags& flags, bool may_repeat) {
    const auto all = read_payees(path);
    if (!all) return unexpected{all.error()};
    auto wallet = Treasury::open(flags.location, LightDriver::Use::change);
    if (!wallet) return unexpected{wallet.error()};
    const auto rows = foreign_rows(*all, *wallet);
    if (!rows) return unexpected{rows.error()};
    const auto plan = plan_table(*rows, *wallet, may_repeat);
    if (!plan) return unexpected{plan.error()};
    const Amount sum = plan->sum;
    const bool is_epoch_unknown = print_links(*plan, *wallet);
    const std::string summary =
        fmt::format("{} BZT for {} of {} rows", to_text(sum), plan->links.size(), all->size());
    fmt::print(stderr, "{}paying {}\n", plan->remarks, summary);
    if (!plan->links.empty()) {
        if (auto agreed = ask_to_go_on("Pay?"); !agreed) return agreed;
        if (auto unlocked = wallet->unlock(); !unlocked) return unlocked;
        const auto now = plan_table(*rows, *wallet, may_repeat);
        if (!now) return unexpected{now.error()};
        if (now->names != plan->names)
            return unexpected{environment_error("the wallet's payments have changed meanwhile",
                                                "repeat this command")};
    }
    const auto ids = pay_in_parts(*plan, *wallet, flags);
    if (!ids) return unexpected{ids.error()};
    print_result(flags.location.is_json,
                 {{"txids", *ids},
                  {"amount", in_json(sum)},
                  {"rows", plan->links.size()},
                  {"unknown_epoch", is_epoch_unknown}},
                 "paid " + summary + '\n');
    return {};
}

}  // namespace bezant::cli
