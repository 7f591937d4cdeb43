// SPDX-License-Identifier: Apache-2.0
// `bezant status`: says on one screen whether a node is well, and what to do if not.
#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <chrono>
#include <cstdlib>

#include "cli/client/node_answer.hpp"
#include "cli/client/node_call.hpp"
#include "cli/common/command.hpp"
#include "cli/common/commands.hpp"
#include "cli/common/flag_values.hpp"
#include "cli/network/chosen_network.hpp"
#include "cli/network/club_folder.hpp"
#include "cli/network/signers/signers.hpp"
#include "cli/wallet/wallet_access.hpp"
#include "cli/wallet/wallet_commands.hpp"
#include "node/condition_table.hpp"
#include "study/report/wrapped_text.hpp"
#include "system/files.hpp"

namespace bezant::cli {

namespace {

constexpr std::int64_t patience_seconds = 10;

/// What a node says. A part that it does not have, such as a wallet, is null.
struct NodeAnswers {
    json::value chain;
    json::value wallet;
    json::value balances;
    json::value invitation;
    json::value coins;
    json::value signing;
    std::string peers;
};

Result<NodeAnswers> answers_of(rpc::HttpClient& node) {
    const auto began = std::chrono::steady_clock::now();
    const auto chain = call(node, "getblockchaininfo");
    if (!chain && chain.error().kind == ErrorKind::environment &&
        std::chrono::steady_clock::now() - began >= std::chrono::seconds{patience_seconds})
        return unexpected{environment_error("the node runs, but does not answer",
                                            "check its machine, and restart it")};
    if (!chain) return unexpected{chain.error()};
    const auto ask = [&](std::string_view method) {
        return json_or_null(call(node, method).value_or(""));
    };
    NodeAnswers answers{json_or_null(*chain),
                        ask("getwalletinfo"),
                        ask("getbalances"),
                        ask("getinvitation"),
                        {},
                        {},
                        call(node, "getconnectioncount").value_or("?")};
    if (!member_of(answers.chain, "signers").is_null()) answers.signing = ask("getsigninginfo");
    if (!text_in(answers.chain, "reserve").empty()) answers.coins = ask("gettxoutsetinfo");
    return answers;
}

/// Returns the advice on the node's conditions that are problems, or on those that are not.
json::array advice_on_conditions(const json::value& chain, bool of_problems) {
    json::array texts;
    for (const json::value& each : items_of(member_of(chain, "conditions")))
        if (member_of(each, "problem") == json::value(of_problems))
            texts.push_back(member_of(each, "advice"));
    return texts;
}

/// Returns what is wrong with the node or its wallet, each with what to do.
json::array problems_in(const NodeAnswers& answers) {
    json::array problems = advice_on_conditions(answers.chain, true);
    for (const json::value& warning : items_of(member_of(answers.wallet, "own_warnings")))
        if (warning.is_string()) problems.push_back(warning);
    if (const std::string reserve = text_in(answers.coins, "warning"); !reserve.empty())
        problems.emplace_back(reserve);
    return problems;
}

std::string signers_text(const json::value& chain) {
    const std::size_t all = items_of(member_of(chain, "signers")).size();
    const std::int64_t spare = count_in(chain, "may_fail");
    if (all == 1 && spare == 0) return "1";
    const std::string reachable =
        fmt::format("{} of {} answer", items_of(member_of(chain, "reachable")).size(), all);
    if (spare < 0) return reachable + "; payments wait";
    return spare == 0 ? reachable + "; if one more fails, payments wait"
                      : fmt::format("{}; {} more may fail", reachable, spare);
}

void print_facts(const NodeAnswers& answers) {
    const json::value& chain = answers.chain;
    const bool is_club = !text_in(chain, "unit").empty();
    const std::string unit = is_club ? text_in(chain, "unit") : "BZT";
    print_fact(is_club ? "club" : "network", text_in(chain, is_club ? "title" : "chain"));
    print_fact("blocks", std::to_string(count_in(chain, "blocks")));
    print_fact("other nodes", answers.peers);
    if (!member_of(chain, "signers").is_null()) print_fact("signers", signers_text(chain));
    if (const std::string key = text_in(answers.signing, "key"); !key.empty())
        print_fact("signer key", key);
    print_machines(answers.signing);
    print_changes(answers.signing);
    const json::value& mine = member_of(answers.balances, "mine");
    if (const auto own = amount_in(mine, "trusted")) {
        const Amount change = amount_in(mine, "change").value_or(Amount{});
        print_fact("wallet", fmt::format("{} {}{}", to_text(*own), unit,
                                         change == Amount{}
                                             ? ""
                                             : fmt::format(", and {} of change that is pending",
                                                           to_text(change))));
    }
    if (const auto others = amount_in(answers.coins, "owed"))
        print_fact("members have", fmt::format("{} {}", to_text(*others), unit));
    for (const json::value& each : advice_on_conditions(chain, false))
        print_fact("note", each.get_string());
    if (const std::string link = text_in(answers.invitation, "desk"); !link.empty())
        print_fact("desk", link);
    if (const std::string link = text_in(answers.invitation, "invitation"); !link.empty())
        print_fact("invitation", link);
}

std::string advice_without_club() {
    const std::filesystem::path last = last_club_folder();
    if (last.empty() || system::is_taken(last / club_network_name))
        return "; 'bezant club FOLDER' starts a club";
    return fmt::format(
        "; your club was in {}: if you have moved it, run 'bezant club' with its new folder",
        last.string());
}

struct ConditionMeaning {
    std::string_view name;
    std::string_view text;
};

constexpr auto condition_meanings = std::to_array<ConditionMeaning>({
    {"stalled", "The node is not up to date, or has stopped"},
    {"no_quorum", "Too few signers are reachable"},
    {"no_server", "Wallets can reach no server"},
    {"other_signers",
     "A machine of the club follows a forced handover that this node has not accepted"},
    {"old_signers", "This node follows a forced handover, but the replaced signers go on"},
    {"copied_key",
     "Two nodes run with the same key or directory. A key stops signing only when its own node has "
     "the proof"},
    {"no_spare", "A signer is unreachable, and one more failure would stop payments"},
    {"few_signers", "There are only two or three signers, or they do not take turns"},
    {"single_point", "One failure would cut the others off from a quorum"},
    {"unlinked", "A needed signer is connected only through machines that are not admitted"},
    {"no_page", "The server of the members' page does not answer"},
    {"single_server", "One failure would leave wallets without a server"},
    {"copy",
     "The directory of --copy is missing, full, too slow or unreadable, or a restored node cannot "
     "use its blocks"},
    {"disk", "A machine has less than 100 MB and less than 5 % of its disk free"},
    {"clock", "A machine's clock differs from the signers' by two minutes or more"},
    {"flood", "Signers rate-limit free payments, and hold some"},
    {"overloaded", "This node has refused a wallet as busy within the last minute"},
    {"absent_signers", "A signer is unreachable, but the club can bear another failure"},
    {"undone_blocks", "A peer still has blocks that a forced handover has undone"},
    {"silent_server", "A node runs, but does not answer wallets"},
    {"own_address", "Other machines can open this one's web address, but it cannot"},
    {"untried", "No other machine has tried this one's public address"},
    {"only_copy", "The lone signer's disk has the only copy of new payments"},
    {"lone_signer", "The club has one signer"},
});

constexpr std::string_view meaning_of(const node::ConditionRow& row) {
    for (const ConditionMeaning& each : condition_meanings)
        if (each.name == row.name) return each.text;
    return {};
}

static_assert(std::ranges::all_of(node::condition_table,
                                  [](const node::ConditionRow& row) {
                                      return row.kind == ConditionKind::none ||
                                             !meaning_of(row).empty();
                                  }),
              "the help explains each condition");

/// Returns the help's list of the conditions that JSON and metrics name.
std::string help_on_conditions() {
    std::string problems = "Problems, by their names in JSON and metrics:\n";
    std::string notes = "Notes:\n";
    std::string_view previous;
    for (const node::ConditionRow& row : node::condition_table) {
        if (row.name == previous) continue;  // all stalls have one name, and `none` has no name
        previous = row.name;
        (is_problem(row.kind) ? problems : notes) += report::wrapped(
            {}, fmt::format("  {:<17}", std::string{row.name} + ':'), meaning_of(row));
    }
    return problems + '\n' + notes;
}

ExitCode show_status(const NodeLocation& location, bool is_json) {
    auto node = connect_to_node(location);
    auto answers = node ? answers_of(*node) : unexpected{node.error()};
    if (!answers && location.data.empty() && location.network.empty() &&
        usual_club_folder().empty())
        answers.error().advice += advice_without_club();
    if (!answers) return print_failure(answers.error());
    const json::array problems = problems_in(*answers);
    if (is_json) {
        print_result(true,
                     {{"well", problems.empty()},
                      {"problems", problems},
                      {"notes", advice_on_conditions(answers->chain, false)},
                      {"machines", member_of(answers->signing, "machines")},
                      {"chain", answers->chain}},
                     {});
    } else {
        fmt::print("{}\n", problems.empty() ? "All is well." : "Problems:");
        for (const json::value& each : problems)
            fmt::print("{}", report::wrapped({}, "  - ", std::string{each.get_string()}));
        fmt::print("\n");
        print_facts(*answers);
    }
    return problems.empty() ? ExitCode::good : ExitCode::check_failed;
}

}  // namespace

Command add_status(CLI::App& program) {
    CLI::App* app = program.add_subcommand(
        "status", "Check the health of a club or a node, and say how to fix problems");
    const auto location = std::make_shared<NodeLocation>();
    location->answer_wait_max = seconds(patience_seconds);
    const auto is_json = std::make_shared<bool>();
    const auto folder = std::make_shared<std::string>();
    app->add_option("FOLDER", *folder, "Data directory of the club or node, in place of --data")
        ->check(allow_name_of("folder"));
    add_json_flag(*app, *is_json);
    add_node_location(*app, *location);
    app->footer(help_on_conditions);
    app->footer(
        "The exit code is 1 if a problem stops or endangers payments now.\n"
        "Example: bezant status");
    return {app, [location, folder, is_json] {
                const char* const usual = std::getenv(data_variable);
                if (!folder->empty() && !location->data.empty() && location->data != *folder &&
                    (usual == nullptr || location->data != usual))
                    return print_failure(
                        usage_error("FOLDER cannot be used with --data", "leave one of them out"));
                if (!folder->empty()) location->data = *folder;
                return show_status(*location, *is_json);
            }};
}

}  // namespace bezant::cli
