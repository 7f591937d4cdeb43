// SPDX-License-Identifier: Apache-2.0
#include "cli/club/club_making.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "cli/client/secret_input.hpp"
#include "cli/common/fitted_text.hpp"
#include "cli/common/guessed_commands.hpp"
#include "cli/network/club_folder.hpp"
#include "cli/network/network_command.hpp"
#include "cli/network/served_network.hpp"
#include "cli/node/node_joining.hpp"
#include "cli/wallet/typed_amount.hpp"
#include "core/text/shell_word.hpp"
#include "system/files.hpp"
#include "system/os/terminal.hpp"
#include "system/private_file.hpp"

namespace bezant::cli {

namespace {

bool can_ask() { return system::is_terminal(system::standard_input); }

/// Whether the flags answer every question, so that nothing is asked.
bool is_scripted(const ClubOrigin& origin) {
    return !origin.currency.title.empty() && !origin.currency.unit.empty() &&
           !origin.password_file.empty();
}

/// Whether a text is a link, a part of one, or a server with its port. No club has such a name.
bool is_meant_as_link(const std::string& text) {
    const std::size_t colon = text.rfind(':');
    const bool has_port = colon != std::string::npos && text.size() - colon > 2 &&
                          !text.contains(' ') &&
                          text.find_first_not_of("0123456789/", colon + 1) == std::string::npos;
    return text.contains("://") || text.contains("network=") || has_port;
}

/// Asks on the terminal for a text that no flag has given.
Result<void> ask_unless_given(std::string& text, std::string_view question) {
    if (!text.empty()) return {};
    const auto answer = can_ask() ? ask_line(question) : std::nullopt;
    if (!answer)
        return unexpected{usage_error(
            "this folder has no club yet",
            R"(found one with --name "Chess Club" --unit Pawn, or join one with --join 'INVITATION')")};
    const std::size_t first = std::min(answer->find_first_not_of(" \t\r"), answer->size());
    text = answer->substr(first, answer->find_last_not_of(" \t\r") + 1 - first);
    return {};
}

Currency currency_of(const NetworkFile& file) {
    return file.currency.value_or(Currency{file.name, "BZT"});
}

/// Names the club that this user has already, because she may only be in another directory.
Result<void> confirm_second_club(const ClubOrigin& origin) {
    const std::filesystem::path last = last_club_folder();
    if (last.empty()) return {};
    const auto file = read_network_file((last / club_network_name).string());
    const std::string known =
        file ? fmt::format("the club {} is in {}", currency_of(*file).title, last.string())
             : fmt::format("a club was in {}", last.string());
    const std::string start =
        file ? "to start that club, run: bezant club " + shell_word(last.string())
             : "if you have moved it, name its new folder; if it is lost, put its backup in place";
    const std::string place = whole_path_of(origin.folder).string();
    if (is_scripted(origin) || (!can_ask() && !origin.currency.title.empty())) {
        if (file) print_warning(fmt::format("this founds a second club in {}; {}", place, known));
        return {};
    }
    if (can_ask()) say_aside(fmt::format("{} has no club, but {}.\n", place, known));
    if (can_ask() && confirm("Found or join a second club? [y/N] ")) return {};
    return unexpected{usage_error(
        can_ask() ? "nothing was changed" : fmt::format("{} has no club, but {}", place, known),
        start)};
}

Result<void> found(ClubOrigin& origin, const std::filesystem::path& copy, bool asks) {
    if (!copy.empty() && system::is_taken(copy / node::copy_network_name)) {
        return unexpected{usage_error(copy.string() + " is the copy of a club that exists",
                                      "to bring that club back, put its backup in place; for a new "
                                      "club, name another folder")};
    }
    if (auto given = ask_unless_given(origin.currency.unit, "Name of its money, such as Pawn: ");
        !given)
        return given;
    auto sum = typed_amount(origin.money, origin.currency);
    if (!sum) {
        sum.error().where = "--money";
        return unexpected{sum.error()};
    }
    say_aside(
        fmt::format("The club {} gets {} {}. Its name, its unit and this sum can never change.\n",
                    origin.currency.title, to_text(*sum), origin.currency.unit));
    if (asks && !confirm("Found it? [y/N] "))
        return unexpected{usage_error("nothing was founded", "answer y; --money sets another sum")};
    auto done = system::make_private_folder(origin.folder);
    if (done) done = found_club(origin.folder, origin.currency, origin.money, origin.password_file);
    (void)std::fflush(stdout);
    // The node's log would soon push the seed phrase off the screen.
    if (done && can_ask())
        (void)ask_line("Press Enter when you have written the seed phrase down: ");
    return done;
}

/// Founds a club, or leaves the invitation that was typed in `origin`.
Result<void> found_or_ask(ClubOrigin& origin, const std::filesystem::path& copy) {
    if (system::is_taken(origin.folder / "store")) {
        return unexpected{input_error(
            fmt::format("{} has a ledger, but no {}", origin.folder.string(), club_network_name),
            "put that file back from a backup or another machine, or add --join 'INVITATION'")};
    }
    const bool asks = asks_questions(origin);
    std::string& title = origin.currency.title;
    const bool is_asked = title.empty();
    auto done = confirm_second_club(origin);
    if (done)
        done =
            ask_unless_given(title, "Name of a new club, such as Chess Club, or an invitation: ");
    if (!done) return done;
    if (!is_meant_as_link(title)) return found(origin, copy, asks);
    if (!is_asked)
        return unexpected{usage_error("--name: this is an invitation or an address",
                                      "join a club with --join 'INVITATION'")};
    origin.join = std::exchange(title, {});
    return {};
}

/// The same command line starts a club again, but must not seem to change it.
Result<void> check_unchanged(const ClubOrigin& origin, const NetworkFile& file) {
    const Currency known = currency_of(file);
    const auto& [title, unit] = origin.currency;
    if ((title.empty() || title == known.title) && (unit.empty() || unit == known.unit)) return {};
    return unexpected{usage_error(fmt::format("{} has the club {}, whose money is {}",
                                              origin.folder.string(), known.title, known.unit),
                                  "neither can change; for another club, name another folder")};
}

unexpected<Error> other_club_in(const std::filesystem::path& folder) {
    return unexpected{input_error(folder.string() + " has another club", "name another folder")};
}

/// Joins without asking any server, so the club's other machines must dial this one.
Result<void> join_by_file(const ClubOrigin& origin, const std::optional<NetworkFile>& known) {
    const auto file = read_network_file(origin.join);
    if (!file) return unexpected{file.error()};
    if (known)
        return fingerprint_of(*known) == fingerprint_of(*file) ? Result<void>{}
                                                               : other_club_in(origin.folder);
    if (auto made = system::make_private_folder(origin.folder); !made) return made;
    if (!file->signers.empty()) {
        const auto seed = node::load_or_make_signing_key(origin.folder / club_key_name);
        if (!seed) return unexpected{seed.error()};
    }
    return write_club_network(origin.folder, *file);
}

/// Asks the invitation's servers for the network file, or for the peers that it lacks. The
/// invitation is kept first, so that the command without flags tries again after a failure.
/// Returns whether the node knows a peer at the invitation's server.
Result<bool> join_at(const light::Link& link, const std::filesystem::path& folder,
                     ClubSettings& settings, const std::vector<std::string>& named_peers) {
    const auto before = read_network_file((folder / club_network_name).string());
    auto done = system::make_private_folder(folder);
    if (done) done = settings.change({{"join", {to_text(link)}}});
    if (done) done = settings.write();
    const auto file =
        done ? join_into(folder.string(), link, named_peers) : unexpected{done.error()};
    if (!file) return unexpected{file.error()};
    return !before || file->peers != before->peers ||
           std::ranges::count(file->peers, host_of_url(link.server), &node::PeerName::host) > 0;
}

Result<void> join_by_link(const ClubOrigin& origin, const std::optional<NetworkFile>& known,
                          ClubSettings& settings, const std::vector<std::string>& named_peers) {
    auto link = light::link_from_text(origin.join);
    if (!link) return unexpected{link.error()};
    if (link->server.empty() || link->network.empty()) {
        return unexpected{
            usage_error(fmt::format("--join: {} is only a part of an invitation",
                                    link->server.empty() ? "this" : link->server),
                        "write all of it, in single quotes, as 'bezant status' shows it")};
    }
    if (known && link->network != fingerprint_of(*known)) return other_club_in(origin.folder);
    // A voucher or a card is an invitation, too, but its secret does not belong on this disk.
    link->voucher.reset();
    link->card.reset();
    std::vector<light::Link> readings{*link};
    // A name without scheme and port is more often that of a public machine.
    if (const std::string host{host_of_url(link->server)};
        link->server == "http://" + host && !origin.join.starts_with("http:"))
        readings.insert(readings.begin(), *link)->server = "https://" + host;
    const auto is_kept = [&](const light::Link& each) {
        return settings.value_of("join") == to_text(each);
    };
    if (known && std::ranges::any_of(readings, is_kept)) return {};
    Result<bool> has_peer = false;
    for (const light::Link& each : readings)
        if (!has_peer.value_or(false))
            has_peer = join_at(each, origin.folder, settings, named_peers);
    if (!has_peer) return unexpected{has_peer.error()};
    if (!*has_peer)
        print_warning(
            link->server +
            " has named no new peer. If it is off, this node asks it again at its next start");
    return {};
}

/// Refuses to run a node in the folder of --copy, which must get no key.
Result<void> check_not_copy(const std::filesystem::path& folder) {
    std::error_code error;
    bool has_blocks = false;
    for (std::filesystem::directory_iterator each{folder, error};
         !error && each != std::filesystem::directory_iterator{}; each.increment(error))
        has_blocks = has_blocks || each->path().extension() == node::copy_file_ending;
    if (!has_blocks || system::is_taken(folder / "store")) return {};
    return unexpected{
        usage_error(folder.string() + " is the copy of a club's blocks, and no club's folder",
                    fmt::format("put the club's backup in place. Without one, run: bezant club "
                                "FOLDER --join {} --copy {}",
                                shell_word((folder / club_network_name).string()),
                                shell_word(folder.string())))};
}

}  // namespace

bool asks_questions(const ClubOrigin& origin) { return can_ask() && !is_scripted(origin); }

bool is_network_file(const std::string& join) {
    return join.ends_with(".toml") && !join.contains('#');
}

Result<void> check_folder_name(const ClubOrigin& origin, const std::vector<std::string>& commands) {
    const std::string name = origin.folder.string();
    if (system::is_taken(origin.folder)) return check_not_copy(origin.folder);
    if (name.contains("://") || name.contains("#network="))
        return unexpected{usage_error("an invitation is no folder",
                                      "write: bezant club FOLDER --join 'INVITATION'")};
    if (is_scripted(origin)) return {};
    const std::string what = fmt::format(
        "'{0}' is no command of 'bezant club', and no folder here. For a new folder with that "
        "name, write ./{0}",
        name);
    if (std::ranges::count(commands, name) > 0 && origin.join.empty())
        return unexpected{usage_error(what, fmt::format("did you mean 'bezant {}'?", name))};
    // A machine that joins may well be called "desk".
    const bool is_meant =
        !origin.currency.title.empty() || (!origin.join.empty() && name != "join");
    const auto advice = advice_on_guess("club", name);
    if (advice && !is_meant) return unexpected{usage_error(what, *advice)};
    return {};
}

Result<void> make_club(ClubOrigin origin, ClubSettings& settings,
                       const std::vector<std::string>& named_peers,
                       const std::filesystem::path& copy) {
    std::optional<NetworkFile> known;
    if (const std::filesystem::path path = origin.folder / club_network_name;
        system::is_taken(path)) {
        auto file = read_network_file(path.string());
        if (!file) return unexpected{file.error()};
        if (auto same = check_unchanged(origin, *file); !same) return same;
        known = *std::move(file);
    } else if (origin.join.empty() && settings.has("join") && origin.currency.title.empty()) {
        origin.join = settings.value_of("join");
    } else if (origin.join.empty()) {
        if (auto done = found_or_ask(origin, copy); !done) return done;
    }
    if (!origin.join.empty() && !is_network_file(origin.join))
        return join_by_link(origin, known, settings, named_peers);
    if (!origin.join.empty())
        if (auto done = join_by_file(origin, known); !done) return done;
    // The invitation of a join that has failed is not one to this club.
    if (known || !settings.has("join")) return {};
    const auto changed = settings.change({{"join", {}}});
    return changed ? settings.write() : changed;
}

}  // namespace bezant::cli
