// SPDX-License-Identifier: Apache-2.0
// `bezant signers`: shows and changes who signs the blocks of a network. Light wallets need `show`
// and `accept`, so the program without nodes has this folder, too (cli/without_nodes.cpp).
#include "cli/network/signers/signers.hpp"

#include <fmt/format.h>

#include <thread>
#include <utility>

#include "cli/client/node_answer.hpp"
#include "cli/client/secret_input.hpp"
#include "cli/common/commands.hpp"
#include "cli/common/failure.hpp"
#include "cli/wallet/light/joining.hpp"
#include "cli/wallet/light/light_driver.hpp"
#include "core/base/hex.hpp"
#include "node/rpc/json/ledger_json.hpp"
#include "study/report/wrapped_text.hpp"
#include "system/private_file.hpp"

namespace bezant::cli {

namespace {

Result<void> print_signer_key(const SignersFlags& flags) {
    const auto named = signers_named({flags.key}, MissingKey::make);
    if (!named) return unexpected{named.error()};
    const std::string key = to_hex(named->list.front().view());
    print_result(flags.is_json, json::object{{"key", key}}, key + '\n');
    return {};
}

Result<void> show_conflict(const SignersFlags& flags, const Bytes& file) {
    const auto proof = content_in<ConflictProof>(file);
    if (proof) print_fact("has seen", conflict_text(proof->culprits(), proof->conflict));
    if (flags.file.empty()) return {};
    if (!proof)
        return unexpected{input_error("no conflict was seen here, so there is no proof",
                                      "ask at a node or wallet that has stopped for a conflict")};
    return system::write_private_file(flags.file, file, system::Existing::keep);
}

Result<void> show_signers_of_wallet(const SignersFlags& flags) {
    const auto driver = LightDriver::open({flags.wallet, flags.servers}, LightDriver::Use::look);
    if (!driver) return unexpected{driver.error()};
    if (auto refreshed = (*driver)->refresh(); !refreshed) return refreshed;
    const light::LightWallet& wallet = (*driver)->wallet();
    const auto& finality = wallet.stored().finality;
    if (!finality)
        return unexpected{input_error("this network is mined, and has no signers",
                                      "name a wallet of a signed network")};
    if (!flags.is_json) {
        print_fact("epoch", epoch_name(finality->epochs.current().id));
        print_signers(finality->epochs.current().signers, Proposers::unknown);
        print_fact("height", std::to_string(wallet.stored().chain.tip().height().value));
    }
    (*driver)->warn();
    print_epoch_as_json(flags, wallet);
    const auto proof = wallet.source().proof();
    return show_conflict(flags, proof ? file_with(*proof) : Bytes{});
}

/// Says who answers, how many more may fail, and how the club could be safer.
void print_safety(const json::value& info) {
    const Signers all = signers_in(info);
    const Signers reachable = signers_in(info, "reachable");
    Signers absent = all;
    std::erase_if(absent, [&](const PublicKey& key) { return position_in(reachable, key); });
    print_fact("reachable", fmt::format("{} of {}{}", reachable.size(), all.size(),
                                        absent.empty() ? "" : "; not " + short_keys(absent)));
    const std::int64_t spare = count_in(info, "may_fail");
    print_fact("may fail", spare > 0    ? fmt::format("{} more, and payments go on", spare)
                           : spare == 0 ? "none; payments would wait"
                                        : "none; payments wait until a signer returns");
    if (all.size() > 3 && proposers_in(info) == Proposers::first) {
        print_fact("note",
                   "the proposer can stop the club. Run 'bezant signers renew' at a quorum of "
                   "the signers' nodes: then they take turns");
    }
}

void print_signing_info(const json::value& info) {
    print_fact("epoch", text_in(info, "epoch"));
    print_signers(signers_in(info), proposers_in(info));
    print_safety(info);
    print_machines(info);
    print_changes(info);
    print_fact("height", std::to_string(count_in(info, "blocks")));
    const auto key = fixed_from_hex<PublicKey>(text_in(info, "key"));
    print_fact("own key", !key ? "none"
                               : short_keys({*key}) + (position_in(signers_in(info), *key)
                                                           ? ""
                                                           : ", which is not in the list"));
    print_fact("state", text_in(info, text_in(info, "stop") == "none" ? "state" : "stop"));
    print_advice(info);
    if (!text_in(info, "way_out").empty() &&
        std::cmp_less_equal(count_in(info, "handovers_left"), handovers_max / 4))
        print_fact("warning", fmt::format("this chain has room for only {} more handovers",
                                          count_in(info, "handovers_left")));
}

Result<void> show_signers(const SignersFlags& flags) {
    if (!flags.wallet.empty()) return show_signers_of_wallet(flags);
    const auto info = ask_node(flags, "getsigninginfo");
    if (!info) return with_advice_of_wallet(info.error());
    if (!flags.is_json) print_signing_info(*info);
    return show_conflict(flags, from_hex(text_in(*info, "proof")).value_or(Bytes{}));
}

Result<void> resume_signer(const SignersFlags& flags) {
    const auto info = settled_info(flags);
    if (!info) return unexpected{info.error()};
    if (text_in(*info, "way_out") != "resume") print_advice(*info);
    say(fmt::format(
        "This node is at height {}. If its key has signed later blocks, or still runs on another "
        "machine, it will sign two blocks for one height. Later payments are then undone, and the "
        "network stops when a member shows one.\n",
        count_in(*info, "blocks")));
    if (auto agreed = ask_consent(flags, "Sign again?"); !agreed) return agreed;
    if (const auto resumed = ask_node(flags, "resumesigning"); !resumed)
        return unexpected{resumed.error()};
    say("The key may sign.\n");
    return {};
}

struct SignersCommand {
    const char* name;
    const char* help;
    const char* example;
    Result<void> (*run)(const SignersFlags&);
    bool prints_own_json = false;  ///< otherwise its result is the node's getsigninginfo
};

constexpr auto signers_commands = std::to_array<SignersCommand>({
    {"key", "Print the public key of a signer's key file, which is created if missing", "ben.key",
     print_signer_key, true},
    {"show", "List the signers, which are reachable, and which hold up payments",
     "--network club.toml", show_signers},
    {"add", "Approve adding signers; takes effect once a quorum approves", "KEY", add_signer_keys},
    {"remove", "Approve removing signers; takes effect once a quorum approves", "KEY",
     remove_signer_keys},
    {"replace", "Approve replacing a signer's key with a new one", "OLD NEW", replace_signer},
    {"admit", "Let a member's machine count as one of the club's", "ID", admit_machines},
    {"drop", "Let a machine no longer count as one of the club's", "ID", drop_machines},
    {"renew",
     "Approve a new epoch of the same signers, with rotating proposers; voids pending changes",
     "--network club.toml", renew_signers},
    {"change", "Write a new signer set to a file, for approval by offline keys",
     "next.bzh --signer ada.key --signer ben.key", begin_change, true},
    {"approve", "Add a key's approval to the file of a change", "next.bzh ben.key", approve_change,
     true},
    {"submit", "Submit the approved file to a node, and wait for the handover (change of signers)",
     "next.bzh --network club.toml", submit_change},
    {"force", "Force a handover to new signers without the old quorum; each member must accept it",
     "--network club.toml --signer ben.key", force_signers},
    {"accept", "Follow a forced handover with a node or a light wallet",
     "INVITATION --wallet mia.bzw", accept_signers},
    {"return", "Leave a forced handover, and follow the previous signers", "--network club.toml",
     return_to_signers},
    {"resume", "Resume signing after a restore from backup, a lost record of votes, or lost peers",
     "--network club.toml", resume_signer},
});

Result<void> run_signers_command(const SignersCommand& command, const SignersFlags& flags) {
    auto done = command.run(flags);
    if (!done || !flags.is_json || command.prints_own_json || !flags.wallet.empty()) return done;
    const auto info = ask_node(flags, "getsigninginfo");
    if (!info) return unexpected{info.error()};
    print_result(true, *info, {});
    return {};
}

void add_signers_flags(CLI::App& app, SignersFlags& flags) {
    const auto of = [&](std::initializer_list<const char*> names) {
        std::vector<CLI::App*> commands;
        for (const char* name : names) commands.push_back(app.get_subcommand(name));
        return commands;
    };
    for (CLI::App* each : app.get_subcommands({})) add_json_flag(*each, flags.is_json);
    for (CLI::App* each : of({"change", "approve", "submit"}))
        each->add_option("FILE", flags.file, "File of the change, such as next.bzh")->required();
    for (CLI::App* each : of({"key", "approve"}))
        each->add_option("KEY", flags.key, "File of a signer's key, such as ben.key")
            ->required()
            ->check(allow_signer());
    for (CLI::App* each : of({"add", "remove"})) {
        each->add_option(
                "KEY", flags.signers,
                "Public keys or their files; the first eight digits of a present signer are enough")
            ->required();
    }
    CLI::App* const replace = app.get_subcommand("replace");
    replace
        ->add_option("OLD", flags.leaving,
                     "The signer to replace; the first eight digits are enough")
        ->required();
    replace->add_option("NEW", flags.key, "The new public key, or its file")->required();
    for (CLI::App* each : of({"admit", "drop"}))
        each->add_option("ID", flags.machines, "Ids of machines, as 'bezant status' shows them")
            ->required();
    app.get_subcommand("accept")
        ->add_option("EPOCH", flags.epoch, "Name of the new epoch, or an invitation that has it")
        ->required();
    app.get_subcommand("show")
        ->add_option("--proof", flags.file, "Save the proof of a conflict, for 'bezant verify'")
        ->option_text("FILE");
    for (CLI::App* each : of({"change", "force"}))
        add_signer_flag(*each, flags.signers, "File or public key of each signer of the new list")
            ->required();
    for (CLI::App* each : of({"show", "accept", "return"})) {
        CLI::Option* const wallet =
            each->add_option("--wallet", flags.wallet, "Use this light wallet, and no node")
                ->option_text("FILE");
        add_server_flag(*each, flags.servers, "Add this server to the wallet")->needs(wallet);
    }
    for (CLI::App* each : of({"add", "remove", "replace", "renew", "approve", "force", "accept",
                              "return", "resume"}))
        each->add_flag("--yes", flags.yes, "Do not ask");
    for (CLI::App* each : of({"show", "add", "remove", "replace", "admit", "drop", "renew",
                              "change", "submit", "force", "accept", "return", "resume"}))
        add_node_location(*each, flags.node);
}

}  // namespace

Result<json::value> ask_node(const SignersFlags& flags, std::string_view method,
                             const std::vector<std::string>& words) {
    auto node = connect_to_node(flags.node);
    if (!node) return unexpected{node.error()};
    const auto answer = call(*node, method, words);
    if (!answer) return unexpected{answer.error()};
    return json_or_null(*answer);
}

Result<json::value> settled_info(const SignersFlags& flags) {
    constexpr int polls_max = 200;
    for (int polls = 0;; ++polls) {
        auto info = ask_node(flags, "getsigninginfo");
        if (!info || text_in(*info, "way_out") != "wait" || polls == polls_max) return info;
        std::this_thread::sleep_for(std::chrono::milliseconds{50});
    }
}

void print_epoch_as_json(const SignersFlags& flags, const light::LightWallet& wallet) {
    const auto& epoch = wallet.stored().finality.value().epochs.current();
    print_result(flags.is_json,
                 {{"epoch", epoch_name(epoch.id)},
                  {"signers", rpc::keys_in_json(epoch.signers)},
                  {"blocks", wallet.stored().chain.tip().height().value}},
                 {});
}

void print_advice(const json::value& info) {
    if (const std::string advice = text_in(info, "advice"); !advice.empty())
        print_fact("advice", advice);
}

unexpected<Error> with_advice_of_wallet(Error failure) {
    if (failure.kind == ErrorKind::environment && !failure.advice.empty())
        failure.advice += "; or name a light wallet with --wallet FILE";
    return unexpected{std::move(failure)};
}

Proposers proposers_in(const json::value& info) {
    return proposers_of(member_of(info, "rounds") == json::value(true));
}

Signers signers_in(const json::value& answer, std::string_view member) {
    Signers signers;
    for (const json::value& each : items_of(member_of(answer, member)))
        if (const auto key =
                each.is_string() ? fixed_from_hex<PublicKey>(each.get_string()) : std::nullopt)
            signers.push_back(*key);
    return signers;
}

Result<void> ask_consent(const SignersFlags& flags, std::string_view question) {
    (void)std::fflush(stdout);
    if (flags.yes || confirm(fmt::format("{} [y/N] ", question))) return {};
    return unexpected{usage_error("nothing was changed", "answer y, or add --yes")};
}

Command add_signers(CLI::App& program) {
    CLI::App* app =
        program.add_subcommand("signers", "Show and change the signers (validators) of a network");
    app->require_subcommand(1);
    app->footer(
        "'bezant man' also has the commands for keys that run no node.\nExample: bezant signers "
        "show --network club.toml");
    for (const SignersCommand& each : signers_commands)
        app->add_subcommand(each.name, each.help)
            ->footer(fmt::format("Example: bezant signers {} {}", each.name, each.example));
    const auto flags = std::make_shared<SignersFlags>();
    add_signers_flags(*app, *flags);
    return {app, [app, flags] {
                const std::string& name = app->get_subcommands().front()->get_name();
                return exit_code_of(run_signers_command(
                    *std::ranges::find(signers_commands, name, &SignersCommand::name), *flags));
            }};
}

}  // namespace bezant::cli
