// SPDX-License-Identifier: Apache-2.0
// `bezant signers admit` and `drop`.
#include <fmt/format.h>

#include "cli/client/node_answer.hpp"
#include "cli/network/signers/signers.hpp"
#include "core/base/hex.hpp"
#include "core/rules/roster.hpp"

namespace bezant::cli {

namespace {

constexpr std::size_t followers_shown_max = 8;

bool is_true(const json::value& object, std::string_view member) {
    return member_of(object, member) == json::value(true);
}

/// Returns the id of the machine that a word names, by its id or its whole signer key. A part of
/// either could be that of a stranger's key which was made to look alike.
Result<std::string> id_named(const std::string& word, const json::value& info) {
    if (const auto id = machine_id_from_text(word)) return machine_id_text(*id);
    const auto key = fixed_from_hex<PublicKey>(word);
    for (const json::value& machine : items_of(member_of(info, "machines")))
        if (key && text_in(machine, "key") == to_hex(key->view())) return text_in(machine, "id");
    return unexpected{usage_error(key ? "no connected machine has the key " + word
                                      : fmt::format("'{}' is no machine's id", word),
                                  "give the 16 digits that 'bezant status' shows on that machine")};
}

std::string outcome_for(const std::string& id, const json::value& info, bool is_admitted) {
    for (const json::value& machine : items_of(member_of(info, "machines"))) {
        if (text_in(machine, "id") != id ||
            !(is_true(machine, "connected") || is_true(machine, "own")))
            continue;
        return fmt::format(is_admitted
                               ? fmt::runtime("Admitted {}.\n")
                               : fmt::runtime("Dropped {}. It can still follow the chain.\n"),
                           text_in(machine, "name"));
    }
    return fmt::format("{} the machine {}, which is not connected with this node now.\n",
                       is_admitted ? "Admitted" : "Dropped", id);
}

Result<void> set_machines(const SignersFlags& flags, bool is_admitted) {
    auto info = ask_node(flags, "getsigninginfo");
    if (!info) return unexpected{info.error()};
    std::vector<std::string> ids;
    for (const std::string& word : flags.machines) {
        const auto id = id_named(word, *info);
        if (!id) return unexpected{id.error()};
        ids.push_back(*id);
    }
    for (const std::string& id : ids) {
        info = ask_node(flags, "admitmachine", {id, is_admitted ? "true" : "false"});
        if (!info) return unexpected{info.error()};
        say(outcome_for(id, *info, is_admitted));
    }
    return {};
}

}  // namespace

Result<void> admit_machines(const SignersFlags& flags) { return set_machines(flags, true); }

Result<void> drop_machines(const SignersFlags& flags) { return set_machines(flags, false); }

void print_machines(const json::value& info) {
    std::size_t followers = 0;
    for (const json::value& machine : items_of(member_of(info, "machines"))) {
        const std::string role = text_in(machine, "role");
        if (is_true(machine, "own")) {
            print_fact("machine id",
                       text_in(machine, "id") + (role == "signer"     ? ""
                                                 : role == "admitted" ? ", admitted"
                                                                      : ", not admitted"));
        } else if (role == "admitted") {
            print_fact("admitted", text_in(machine, "name") +
                                       (is_true(machine, "connected") ? "" : ", not connected"));
        } else if (role == "follower" && ++followers <= followers_shown_max) {
            print_fact("follows", text_in(machine, "name"));
        }
    }
    if (followers > followers_shown_max)
        print_fact("follows", fmt::format("{} more; 'bezant signers show --json' lists all",
                                          followers - followers_shown_max));
    if (followers > 0)
        print_fact("", "a signer admits a member's machine: bezant signers admit ID");
    if (items_of(member_of(info, "servers")).size() < 2) return;
    for (const json::value& server : items_of(member_of(info, "servers"))) {
        const std::string state = text_in(server, "state");
        print_fact("server",
                   fmt::format("{}: {}{}", text_in(server, "url"),
                               state == "unusable" ? "not for members' phones" : state,
                               is_true(server, "page") ? ", and has the members' page" : ""));
    }
}

}  // namespace bezant::cli
