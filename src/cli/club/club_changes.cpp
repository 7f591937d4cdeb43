// SPDX-License-Identifier: Apache-2.0
#include "cli/club/club_changes.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "cli/client/secret_input.hpp"
#include "cli/club/caddy_site.hpp"
#include "cli/common/fitted_text.hpp"
#include "cli/network/club_folder.hpp"
#include "cli/network/served_network.hpp"
#include "cli/node/public_name.hpp"
#include "cli/node/wallet_serving.hpp"
#include "cli/view/flag_address.hpp"
#include "core/text/shell_word.hpp"
#include "system/files.hpp"
#include "system/os/terminal.hpp"

namespace bezant::cli {

Result<void> confirm_public(const ClubSettings& before, const ClubSettings& after, bool asks) {
    const auto name = public_name_in(after.value_of("public"));
    if (!name)
        return unexpected{
            usage_error(fmt::format("--public: {} is no host name", after.value_of("public")),
                        "write a name such as pay.example.org")};
    if (auto installed = check_caddy(); !installed) return installed;
    if (before.value_of("public") == after.value_of("public")) return {};
    say_aside(
        fmt::format("Anybody who finds https://{} can read the whole ledger: each address's "
                    "balance, and the time and amount of each payment. Its certificate publishes "
                    "that name at once. Tell the members.\n",
                    *name));
    if (!asks || !system::is_terminal(system::standard_input) ||
        confirm("Make the club public? [y/N] "))
        return {};
    return unexpected{usage_error("nothing was changed", "answer y, or add --yes")};
}

Result<void> keep_plain_if_used(const ClubSettings& before, ClubSettings& after) {
    const std::filesystem::path folder = after.path().parent_path();
    const UrlHistory history = UrlHistory::of(folder);
    if (before.has("public") || after.has("keep-plain") || !history.is_plain_used) return {};
    print_warning(
        fmt::format("members have used {}, and a browser keeps a wallet for one address. So that "
                    "address stays open on the local network. "
                    "Let them restore their wallets at https://{}, and then close it: bezant club "
                    "{} --set keep-plain=false",
                    history.url, after.value_of("public"), shell_word(folder.string())));
    return after.change({{"keep-plain", {"true"}}});
}

Result<void> publish(const ClubSettings& settings) {
    const auto address = flag_address("serve-wallets", settings.has("serve-wallets")
                                                           ? settings.value_of("serve-wallets")
                                                           : usual_wallets_address);
    if (!address) return unexpected{address.error()};
    if (address->port == 0)
        return unexpected{
            usage_error("--public: Caddy needs a fixed port, and serve-wallets has none",
                        "add --set serve-wallets=")};
    return add_caddy_site(public_name_in(settings.value_of("public")).value(), address->port,
                          settings.path().parent_path());
}

void warn_of_left_site(const ClubSettings& before, const ClubSettings& after) {
    const std::string name = before.value_of("public");
    if (name.empty() || name == after.value_of("public") ||
        after.value_of("wallets-url") == "https://" + name)
        return;
    print_warning(fmt::format(
        "Caddy still passes https://{} on to this machine's node, for members who keep their "
        "wallets there. To end that, delete the site "
        "from /etc/caddy/Caddyfile, and run 'sudo systemctl reload caddy'{}",
        name,
        after.has("public") ? "" : ". Without --public, the node also serves wallets without TLS"));
}

Result<void> check_copy_place(const std::filesystem::path& copy,
                              const std::filesystem::path& club) {
    std::error_code error;
    const std::filesystem::path within =
        std::filesystem::weakly_canonical(copy, error)
            .lexically_relative(std::filesystem::weakly_canonical(whole_path_of(club), error));
    if (!within.empty() && *within.begin() != "..")
        return unexpected{usage_error("--copy: that is in the club's own folder",
                                      "name a folder on a stick or a synced drive")};
    if (std::filesystem::is_directory(copy.parent_path(), error)) return {};
    return unexpected{
        environment_error(fmt::format("--copy: there is no folder {}", copy.parent_path().string()),
                          "plug the stick in, and check its path")};
}

Result<void> offer_copy(ClubSettings& settings, const std::filesystem::path& club) {
    say_aside(
        "If this disk dies, all payments since your last backup are lost. A second copy, such as "
        "on a stick, keeps them.\n");
    for (;;) {
        const std::string typed =
            ask_line("Folder for a second copy, or Enter for none: ").value_or("");
        if (typed.empty() || typed == "n" || typed == "no") return {};
        const std::filesystem::path copy = whole_path_of(typed);
        auto usable = check_copy_place(copy, club);
        if (!typed.contains('/'))
            usable = unexpected{
                usage_error(typed + " is no path", "write one such as /media/stick/chess")};
        if (usable && system::is_taken(copy / node::copy_network_name))
            usable = unexpected{
                usage_error(typed + " is the copy of another club", "name another folder")};
        if (usable) return settings.change({{"copy", {copy.string()}}});
        print_warning(to_text(usable.error()));
    }
}

Result<void> begin_copy(const std::filesystem::path& copy, const std::filesystem::path& club) {
    const auto own = read_network_file((club / club_network_name).string());
    if (!own) return unexpected{own.error()};
    if (own->signers.empty())
        return unexpected{usage_error("--copy: the blocks of this network are mined",
                                      "run a second node instead")};
    if (const std::filesystem::path path = copy / node::copy_network_name; system::is_taken(path)) {
        const auto theirs = read_network_file(path.string());
        if (!theirs) return unexpected{theirs.error()};
        if (fingerprint_of(*theirs) == fingerprint_of(*own)) return {};
        return unexpected{
            input_error(copy.string() + " is the copy of another club", "name another folder")};
    }
    if (auto written = write_club_network(copy, *own); !written) return written;
    say_aside(
        fmt::format("{} gets a copy of each block, but no key. So back up {} once more, and keep "
                    "that backup in another place.\n",
                    copy.string(), club.string()));
    if (system::is_same_device(copy, club))
        print_warning(
            copy.string() +
            " is on the same disk as the club, so it helps only if it is synced to another place");
    return {};
}

}  // namespace bezant::cli
