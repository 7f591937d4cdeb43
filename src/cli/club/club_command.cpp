// SPDX-License-Identifier: Apache-2.0
// `bezant club`: founds or joins a club, keeps its settings, and runs its node.
#include <fmt/format.h>

#include <algorithm>
#include <thread>
#include <tuple>

#include "cli/client/node_answer.hpp"
#include "cli/client/node_call.hpp"
#include "cli/club/club_changes.hpp"
#include "cli/club/club_making.hpp"
#include "cli/club/club_service.hpp"
#include "cli/common/command.hpp"
#include "cli/common/fitted_text.hpp"
#include "cli/common/flag_values.hpp"
#include "cli/network/club_folder.hpp"
#include "cli/node/public_name.hpp"
#include "cli/node/wallet_serving.hpp"
#include "cli/wallet/typed_amount.hpp"
#include "cli/wallet/wallet_access.hpp"
#include "core/version/version.hpp"
#include "node/rpc/client/address_file.hpp"
#include "system/file_lock.hpp"
#include "system/files.hpp"
#include "system/os/machine.hpp"
#include "system/private_file.hpp"
#include "wallet/light/link.hpp"

namespace bezant::cli {

namespace {

constexpr std::size_t kept_peers_max = 16;

struct ClubFlags {
    ClubOrigin origin;
    std::string public_name;
    std::string copy;
    std::vector<std::string> assignments;
    bool shows_settings = false;
    bool installs_service = false;
    bool is_foreground = false;
    bool yes = false;
    std::vector<std::string> for_node;

    [[nodiscard]] std::string file(const char* name) const {
        return (origin.folder / name).string();
    }
    [[nodiscard]] bool only_sets() const {
        return (shows_settings || !assignments.empty()) && !installs_service;
    }
};

/// A club's folder after the command has changed it.
struct PreparedClub {
    ClubSettings before;  ///< it has any new invitation already
    ClubSettings after;
    SortedNodeFlags node;
    bool has_new_invitation = false;
    bool is_made_public = false;
    // What `take_back` must know.
    bool is_published = false;
    bool has_used_service = false;

    [[nodiscard]] bool is_changed() const { return has_new_invitation || before != after; }
    [[nodiscard]] std::string new_copy() const {
        return after.value_of("copy") != before.value_of("copy") ? after.value_of("copy") : "";
    }
};

Result<SettingChanges> changes_of(const ClubFlags& flags, const SortedNodeFlags& node,
                                  const ClubSettings& settings) {
    auto changes = changes_in(flags.assignments);
    if (!changes) return changes;
    if (!flags.public_name.empty()) changes->try_emplace("public", 1, flags.public_name);
    if (!flags.copy.empty()) changes->try_emplace("copy", 1, flags.copy);
    changes->insert(node.kept.begin(), node.kept.end());
    if (changes->contains("public")) {
        for (std::string& name : changes->at("public")) name = public_name_in(name).value_or(name);
    }
    for (const std::string& host : node.connect) {
        std::vector<std::string>& peers =
            changes->try_emplace("peer", settings.values_of("peer")).first->second;
        if (std::ranges::count(peers, host) == 0) peers.push_back(host);
        if (peers.size() > kept_peers_max) peers.erase(peers.begin());
    }
    return changes;
}

/// A service may start before the network does, so a terminal decides this once.
bool needs_ipv6(const ClubFlags& flags, const ClubSettings& settings) {
    const std::vector<system::OwnAddress> own = system::own_addresses();
    return !flags.is_foreground && !flags.shows_settings && !own.empty() && own.front().is_ipv6() &&
           !settings.has("serve-wallets");
}

/// Returns the settings that the flags ask for. It stores none of them, and refuses what it can.
Result<PreparedClub> plan_club(const ClubFlags& flags) {
    const std::filesystem::path& folder = flags.origin.folder;
    const auto settings = ClubSettings::read(folder);
    if (!settings) return unexpected{settings.error()};
    PreparedClub club{*settings, *settings, sort_node_flags(flags.for_node)};
    auto changes = changes_of(flags, club.node, club.before);
    if (!changes) return unexpected{changes.error()};
    if ((flags.only_sets() || flags.installs_service) && !club.node.for_one_start.empty())
        return unexpected{
            usage_error(club.node.for_one_start + " holds only for one start in a terminal",
                        "leave it out; --set KEY=VALUE keeps a flag")};
    if (flags.only_sets() && flags.origin.join.empty() && flags.origin.currency.title.empty() &&
        !system::is_taken(flags.file(club_network_name)))
        return unexpected{usage_error(folder.string() + " has no club", "name the club's folder")};
    const bool names_address = changes->contains("public") || changes->contains("serve-wallets");
    if (needs_ipv6(flags, club.before)) changes->try_emplace("serve-wallets", 1, "[::]:7434");
    auto done = club.after.change(*changes);
    club.is_made_public = names_address && club.after.has("public");
    if (done && !club.new_copy().empty()) done = check_copy_place(club.new_copy(), folder);
    if (done && club.is_made_public)
        done = confirm_public(club.before, club.after,
                              !flags.yes && flags.origin.password_file.empty());
    if (!done) return unexpected{done.error()};
    // An empty folder may be the mount point of a missing stick, so the same flag begins no new
    // copy.
    if (const std::filesystem::path copy = club.after.value_of("copy");
        changes->contains("copy") && !copy.empty() && club.new_copy().empty() &&
        !system::is_taken(copy / club_network_name))
        print_warning(fmt::format(
            "{} has no copy: plug the stick in. For a new stick, put {} into that folder",
            copy.string(), flags.file(club_network_name)));
    return club;
}

/// A node that has never run has no members yet, so nobody loses access. The setting also stays if
/// this command fails.
Result<void> serve_locally(PreparedClub& club) {
    if (club.before.has("plain-http")) return {};
    const SettingChanges local{{"plain-http", {"local"}}};
    auto done = club.before.change(local);
    if (done) done = club.before.write();
    return done && !club.after.has("plain-http") ? club.after.change(local) : done;
}

/// Founds or joins the club if need be, and writes its settings.
Result<void> write_club(const ClubFlags& flags, PreparedClub& club) {
    const std::vector<std::string> invitation = club.before.values_of("join");
    const bool is_founding = !system::is_taken(flags.file(club_network_name));
    auto done = make_club(flags.origin, club.before, club.node.connect, club.new_copy());
    if (done) system::close_to_others(flags.origin.folder);
    if (done && !system::is_taken(flags.file("store")) &&
        !system::is_taken(flags.file("identity.key")))
        done = serve_locally(club);
    if (done && is_founding && flags.origin.join.empty() && !club.before.has("join") &&
        !club.after.has("copy") && asks_questions(flags.origin))
        done = offer_copy(club.after, flags.origin.folder);
    club.has_new_invitation = club.before.values_of("join") != invitation;
    if (done) done = club.after.change({{"join", club.before.values_of("join")}});
    if (done && !club.new_copy().empty()) done = begin_copy(club.new_copy(), flags.origin.folder);
    if (done && club.is_made_public) done = keep_plain_if_used(club.before, club.after);
    return done && club.is_changed() ? club.after.write() : done;
}

/// Returns the flags of the node. A flag or a setting of the user replaces the usual one.
std::vector<std::string> node_words(const ClubFlags& flags, const ClubSettings& settings) {
    std::vector<std::string> words{"bezant", "node", "--data", flags.origin.folder.string()};
    const auto is_given = [&](const std::string& key) {
        return std::ranges::any_of(flags.for_node, [&](const std::string& word) {
            return word == "--" + key || word.starts_with("--" + key + '=');
        });
    };
    const auto add = [&](const std::string& key, const std::string& value) {
        if (!is_given(key) && !settings.has(key)) words.insert(words.end(), {"--" + key, value});
    };
    if (system::is_taken(settings.path()) && !settings.is_empty())
        words.insert(words.end(), {"--club-settings", settings.path().string()});
    if (!settings.has("join")) {
        words.emplace_back("--index");
        add("network", flags.file(club_network_name));
        const auto network = read_network_file(flags.file(club_network_name));
        if (!network || !network->signers.empty()) add("sign", flags.file(club_key_name));
        add("serve-wallets", usual_wallets_address);
    } else if (!is_given("join")) {
        words.insert(words.end(), {"--join", settings.value_of("join")});
    }
    if (system::is_taken(flags.file(club_wallet_name))) add("wallet", flags.file(club_wallet_name));
    words.insert(words.end(), flags.for_node.begin(), flags.for_node.end());
    return words;
}

ExitCode run_node_as(AddCommand command, const ClubFlags& flags, const ClubSettings& settings) {
    std::vector<std::string> words = node_words(flags, settings);
    std::vector<char*> arguments;
    arguments.reserve(words.size());
    for (std::string& word : words) arguments.push_back(word.data());
    return run_command(static_cast<int>(arguments.size()), arguments.data(), {&command, 1});
}

// A service starts at each boot, and must not take the place of the club that the user has chosen.
ExitCode run_in_terminal(const ClubFlags& flags, const PreparedClub& club) {
    const std::filesystem::path earlier = last_club_folder();
    if (!flags.is_foreground || earlier.empty()) remember_club(flags.origin.folder);
    const ExitCode code = run_node_as(add_node, flags, club.after);
    // A club that could not start must not hide one that runs.
    if (code != ExitCode::good && !earlier.empty() && rpc::AddressFile::read(earlier))
        remember_club(earlier);
    return code;
}

// A signer listens for three seconds after its start, and `bezant status` would report that.
void print_service(const ClubFlags& flags, const ClubService& service) {
    constexpr int looks_max = 25;
    NodeLocation location;
    location.data = flags.origin.folder.string();
    auto node = connect_to_node(location);
    const auto ask = [&](const char* method, const char* member) {
        return node ? text_in(json_or_null(call(*node, method).value_or("")), member) : "";
    };
    for (int looks = 0; looks < looks_max && ask("getsigninginfo", "way_out") == "wait"; ++looks)
        std::this_thread::sleep_for(std::chrono::milliseconds{200});
    say(fmt::format("The club runs as the service {}. 'bezant status' checks it.\n",
                    service.name()));
    print_fact("log", "journalctl --user -u " + service.name());
    print_fact("stop", "systemctl --user stop " + service.name());
    if (const std::string key = ask("getsigninginfo", "key"); !key.empty())
        print_fact("signer key", key);
    if (const std::string link = ask("getinvitation", "desk"); !link.empty())
        print_fact("desk", link);
    if (const std::string link = ask("getinvitation", "invitation"); !link.empty())
        print_fact("invitation", link);
}

bool runs_in_terminal(const ClubFlags& flags, const ClubService& service) {
    return system::FileLock::note_of_user(flags.file(club_key_name)) && !service.is_running();
}

/// Whether the folder's node runs, and is not this program, as after an upgrade in place.
bool runs_other_version(const ClubFlags& flags) {
    NodeLocation location;
    location.data = flags.origin.folder.string();
    auto node = connect_to_node(location);
    const auto about = node ? call(*node, "getnetworkinfo") : unexpected{node.error()};
    return about && text_in(json_or_null(*about), "subversion") !=
                        fmt::format("/Bezant:{}/", program_version());
}

Result<void> run_as_service(const ClubFlags& flags, const PreparedClub& club,
                            const ClubService& service) {
    const bool is_new = !service.is_enabled();
    const bool installs = flags.installs_service || service.names_other_program();
    auto done = installs ? service.install() : Result<void>{};
    if (done) done = service.start(installs || club.is_changed() || runs_other_version(flags));
    if (!done && is_new) service.disable();
    if (!done) return done;
    remember_club(flags.origin.folder);
    print_service(flags, service);
    return {};
}

Result<void> show_settings(const ClubFlags& flags, const PreparedClub& club,
                           const ClubService& service) {
    const bool restarts = club.is_changed() && service.is_running();
    auto started = restarts && service.names_other_program() ? service.install() : Result<void>{};
    if (started && restarts) started = service.start(true);
    if (!started) return started;
    fmt::print(
        "# {}\n{}", club.after.path().string(),
        club.after.is_empty() ? "# All settings are the usual ones.\n" : club.after.summary());
    (void)std::fflush(stdout);
    if (restarts) say_aside("The service has started again with these settings.\n");
    if (club.is_changed() && runs_in_terminal(flags, service))
        say_aside("They hold once you start the club again.\n");
    return {};
}

/// Checks the written settings, gives Caddy its site, and starts the node where it belongs.
ExitCode put_to_work(const ClubFlags& flags, PreparedClub& club, const ClubService& service) {
    const bool is_for_one_start =
        flags.is_foreground || !club.node.for_one_start.empty() || !club.node.connect.empty();
    const bool is_here = !flags.only_sets() && !flags.installs_service &&
                         (is_for_one_start || !service.is_enabled());
    if (!flags.only_sets() && (!is_here || club.is_made_public) && runs_in_terminal(flags, service))
        return print_failure(environment_error(
            "the club runs in a terminal", "stop it there with Ctrl+C, and repeat this command"));
    if (is_here && !flags.is_foreground && service.is_running())
        return print_failure(
            environment_error("the club runs as a service",
                              "stop it first: systemctl --user stop " + service.name()));
    if (club.is_made_public || (!is_here && (club.is_changed() || flags.installs_service))) {
        if (const ExitCode code = run_node_as(add_node_check, flags, club.after);
            code != ExitCode::good)
            return code;
    }
    if (auto published = club.is_made_public ? publish(club.after) : Result<void>{}; !published)
        return print_failure(published.error());
    club.is_published = club.is_made_public;
    warn_of_left_site(club.before, club.after);
    if (is_here && service.is_stale())
        print_warning(fmt::format(
            "the service {} names a folder that is gone; if this is its club, add --service",
            service.name()));
    if (is_here) return run_in_terminal(flags, club);
    club.has_used_service = flags.only_sets() ? service.is_running() : service.is_enabled();
    return exit_code_of(flags.only_sets() ? show_settings(flags, club, service)
                                          : run_as_service(flags, club, service));
}

/// Settings with which the node cannot start must not outlast the command.
void take_back(PreparedClub& club, const ClubService& service) {
    if (club.before == club.after) return;
    if (const auto written = club.before.write(); !written)
        return print_warning(written.error().what);
    say_aside("The settings are as they were before this command.\n");
    if (club.is_published) warn_of_left_site(club.after, club.before);
    if (club.has_used_service) std::ignore = service.start(true);
}

ExitCode run_club(const ClubFlags& flags, const CLI::App& program) {
    std::vector<std::string> commands;
    for (const CLI::App* const each : program.get_subcommands({}))
        if (each->get_name() != "club") commands.push_back(each->get_name());
    if (auto named = check_folder_name(flags.origin, commands); !named)
        return print_failure(named.error());
    auto club = plan_club(flags);
    if (const auto written = club ? write_club(flags, *club) : unexpected{club.error()}; !written)
        return print_failure(written.error());
    const ClubService service{flags.origin.folder};
    const ExitCode code = put_to_work(flags, *club, service);
    if (code != ExitCode::good) take_back(*club, service);
    return code == ExitCode::good && flags.installs_service ? exit_code_of(start_services_at_boot())
                                                            : code;
}

void add_origin_flags(CLI::App& app, ClubOrigin& origin) {
    app.add_option("--name", origin.currency.title, "Name of a new club, such as \"Chess Club\"")
        ->option_text("TEXT");
    app.add_option("--unit", origin.currency.unit, "Name of its money, such as Pawn")
        ->option_text("TEXT");
    app.add_option("--money", origin.money, "All money that it will ever have (default: 1000000)")
        ->option_text("AMOUNT")
        ->check(allow_typed_amount());
    app.add_option("--join", origin.join,
                   "Join a club by its invitation, in quotes, or by a copy of its network.toml")
        ->option_text("INVITATION")
        ->check(allow("an invitation, in quotes",
                      [](const std::string& text) {
                          return is_network_file(text) || light::link_from_text(text).has_value();
                      }))
        ->excludes("--name", "--unit", "--money");
    add_password_file(app, origin.password_file);
}

void add_setting_flags(CLI::App& app, ClubFlags& flags) {
    app.add_option("--public", flags.public_name,
                   "Serve members at https://NAME from now on; Caddy gets the certificate")
        ->option_text("NAME")
        ->check(allow_public_name());
    app.add_option(
           "--copy", flags.copy,
           "Keep a second copy of all payments in this folder from now on, such as one on a stick")
        ->option_text("FOLDER")
        ->check(allow_name_of("folder"));
    app.add_flag("--service", flags.installs_service,
                 "Run the node as a systemd service, now and after each boot");
    app.add_flag("--settings", flags.shows_settings,
                 "Show the folder's settings, and start nothing");
    app.add_option("--set", flags.assignments,
                   "Change a setting, and start nothing. KEY is a flag of 'bezant node', and KEY= "
                   "removes it; may be repeated")
        ->option_text("KEY=VALUE")
        ->allow_extra_args(false);
    app.add_flag("--foreground", flags.is_foreground,
                 "Run the node here, although it has a service")
        ->excludes("--service", "--settings", "--set");
    app.add_flag("--yes", flags.yes, "Do not ask before the club becomes public");
}

}  // namespace

Command add_club(CLI::App& program) {
    CLI::App* app =
        program.add_subcommand("club", "Found or join a club with its own money, and run its node");
    const auto flags = std::make_shared<ClubFlags>();
    app->add_option_function<std::string>(
           "FOLDER", [flags](const std::string& name) { flags->origin.folder = name; },
           "Folder for all of the club's files; it is made at first")
        ->required()
        ->check(allow_name_of("folder"));
    app->add_option("NODE_FLAGS", flags->for_node,
                    "After --, further flags of 'bezant node'. The folder keeps addresses; other "
                    "flags hold for one start");
    add_origin_flags(*app, flags->origin);
    add_setting_flags(*app, *flags);
    app->footer(
        "At its first start the command asks for the club's name, unit and password. Ctrl+C stops "
        "the node, and the same command starts it again. 'bezant status' and the wallet's commands "
        "find the club without flags.\n"
        "Example: bezant club chess");
    return {app, [flags, &program] { return run_club(*flags, program); }};
}

}  // namespace bezant::cli
