// SPDX-License-Identifier: Apache-2.0
// `bezant club`: founds or joins a club, and runs its node.
#include <fmt/format.h>

#include <algorithm>
#include <filesystem>

#include <utility>
#include "cli/client/secret_input.hpp"
#include "cli/common/command.hpp"
#include "cli/common/commands.hpp"
#include "cli/common/flag_values.hpp"
#include "cli/network/club_folder.hpp"
#include "cli/network/network_command.hpp"
#include "cli/network/network_file.hpp"
#include "cli/wallet/payment_flags.hpp"
#include "cli/wallet/wallet_access.hpp"
#include "node/rpc/client/address_file.hpp"
#include "system/files.hpp"
#include "system/os/terminal.hpp"
#include "system/private_file.hpp"

namespace bezant::cli {

namespace {

/// The file in which a machine that has joined keeps its invitation.
constexpr const char* club_invitation_name = "invitation.txt";

constexpr std::size_t invitation_bytes_max = 10'000;

struct ClubFlags {
    std::string folder;
    Currency currency;
    std::string money = "1000000";
    std::string invitation;
    std::string password_file;
    std::vector<std::string> for_node;

    [[nodiscard]] std::string file(const char* name) const {
        return (std::filesystem::path{folder} / name).string();
    }
};

/// Asks on the terminal for a text that no flag has given.
Result<void> ask_unless_given(std::string& text, std::string_view question) {
    if (!text.empty()) return {};
    const auto answer =
        system::is_terminal(system::standard_input) ? ask_line(question) : std::nullopt;
    if (!answer)
        return unexpected{usage_error(
            "this folder has no club yet",
            R"(found one with --name "Chess Club" --unit Pawn, or join one with --join 'INVITATION')")};
    const std::size_t first = std::min(answer->find_first_not_of(" \t\r"), answer->size());
    text = answer->substr(first, answer->find_last_not_of(" \t\r") + 1 - first);
    return {};
}

/// Founds a club, or leaves its invitation in the flags.
Result<void> begin_club(ClubFlags& flags) {
    if (!flags.invitation.empty()) return {};
    std::string& title = flags.currency.title;
    const bool is_asked = title.empty();
    auto done =
        ask_unless_given(title, "Name of a new club, such as Chess Club, or an invitation: ");
    if (is_asked && title.contains("://")) {
        flags.invitation = std::exchange(title, {});
        return {};
    }
    if (done) done = ask_unless_given(flags.currency.unit, "Name of its money, such as Pawn: ");
    if (done) done = system::make_private_folder(flags.folder);
    if (done) done = found_club(flags.folder, flags.currency, flags.money, flags.password_file);
    (void)std::fflush(stdout);
    // The node's log would soon push the seed phrase off the screen.
    if (done && system::is_terminal(system::standard_input))
        (void)ask_line("Press Enter when you have written the seed phrase down: ");
    return done;
}

/// The same command line starts a club again, but must not seem to change it.
Result<void> check_unchanged(const ClubFlags& flags) {
    const auto file = read_network_file(flags.file(club_network_name));
    if (!file) return unexpected{file.error()};
    const Currency known = file->currency.value_or(Currency{file->name, "BZT"});
    const auto& [title, unit] = flags.currency;
    if ((title.empty() || title == known.title) && (unit.empty() || unit == known.unit)) return {};
    return unexpected{usage_error(
        fmt::format("{} has the club {}, whose money is {}", flags.folder, known.title, known.unit),
        "neither can change; for another club, name another folder")};
}

/// Returns the flags of the node. One that the user gives replaces the usual one.
std::vector<std::string> node_words(const ClubFlags& flags) {
    std::vector<std::string> words{"bezant", "node", "--data", flags.folder};
    const auto add = [&](const std::string& flag, const std::string& value) {
        const auto is_given = [&](const std::string& word) {
            return word == flag || word.starts_with(flag + '=');
        };
        if (std::ranges::none_of(flags.for_node, is_given))
            words.insert(words.end(), {flag, value});
    };
    if (flags.invitation.empty()) {
        words.emplace_back("--index");
        add("--network", flags.file(club_network_name));
        add("--sign", flags.file(club_key_name));
        add("--serve-wallets", "0.0.0.0:7434");
    } else {
        add("--join", flags.invitation);
    }
    if (system::is_taken(flags.file(club_wallet_name)))
        add("--wallet", flags.file(club_wallet_name));
    words.insert(words.end(), flags.for_node.begin(), flags.for_node.end());
    return words;
}

/// Completes the flags. An invitation is kept, unless the folder has a club of another network.
Result<void> prepare_club(ClubFlags& flags) {
    const bool is_known = system::is_taken(flags.file(club_network_name));
    if (auto ready = is_known ? check_unchanged(flags) : begin_club(flags); !ready) return ready;
    const std::string kept = flags.file(club_invitation_name);
    if (flags.invitation.empty()) {
        const Bytes text = system::read_file(kept, invitation_bytes_max).value_or(Bytes{});
        flags.invitation.assign(text.begin(), text.end());
        return {};
    }
    auto link = light::link_from_text(flags.invitation);
    if (!link) return unexpected{link.error()};
    if (is_known) {
        const auto rules = parameters_of(read_network_file(flags.file(club_network_name)).value());
        if (link->network != light::fingerprint_of(rules.value().genesis_hash))
            return unexpected{
                input_error(flags.folder + " has another club", "name another folder")};
    }
    if (auto made = system::make_private_folder(flags.folder); !made) return made;
    // A voucher is an invitation, too, but its secret does not belong on this disk.
    link->voucher.reset();
    return system::write_private_file(kept, as_bytes(to_text(*link)));
}

ExitCode run_club(ClubFlags& flags) {
    if (auto ready = prepare_club(flags); !ready) return print_failure(ready.error());
    const std::filesystem::path earlier = usual_club_folder();
    remember_club(flags.folder);
    std::vector<std::string> words = node_words(flags);
    std::vector<char*> arguments;
    arguments.reserve(words.size());
    for (std::string& word : words) arguments.push_back(word.data());
    constexpr std::array<AddCommand, 1> node{add_node};
    const ExitCode code = run_command(static_cast<int>(arguments.size()), arguments.data(), node);
    // A club that could not start must not hide one that runs.
    if (code != ExitCode::good && !earlier.empty() && rpc::AddressFile::read(earlier))
        remember_club(earlier);
    return code;
}

}  // namespace

Command add_club(CLI::App& program) {
    CLI::App* app =
        program.add_subcommand("club", "Found or join a club with its own money, and run its node");
    const auto flags = std::make_shared<ClubFlags>();
    app->add_option("FOLDER", flags->folder,
                    "Folder for all of the club's files; it is made at first")
        ->required()
        ->check(allow_name_of("folder"));
    app->add_option("NODE_FLAGS", flags->for_node, "After --, further flags of 'bezant node'");
    app->add_option("--name", flags->currency.title, "Name of a new club, such as \"Chess Club\"")
        ->option_text("TEXT");
    app->add_option("--unit", flags->currency.unit, "Name of its money, such as Pawn")
        ->option_text("TEXT");
    app->add_option("--money", flags->money, "All money that it will ever have (default: 1000000)")
        ->option_text("AMOUNT")
        ->check(allow_amount());
    app->add_option("--join", flags->invitation, "Join a club by its invitation, in quotes")
        ->option_text("INVITATION")
        ->check(
            allow("an invitation, in quotes",
                  [](const std::string& text) { return light::link_from_text(text).has_value(); }))
        ->excludes("--name", "--unit", "--money");
    add_password_file(*app, flags->password_file);
    app->footer(
        "At its first start the command asks for the club's name, unit and password. Ctrl+C stops "
        "the node, and the same command starts it again. 'bezant status' and the wallet's commands "
        "find the club without flags.\n"
        "Example: bezant club chess");
    return {app, [flags] { return run_club(*flags); }};
}

}  // namespace bezant::cli
