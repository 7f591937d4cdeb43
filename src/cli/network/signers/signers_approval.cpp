// SPDX-License-Identifier: Apache-2.0
// `bezant signers add`, `remove`, `replace` and `renew`.
#include <fmt/format.h>

#include <algorithm>
#include <functional>
#include <thread>

#include "cli/network/signers/signers.hpp"
#include "core/base/hex.hpp"
#include "node/rpc/json/ledger_json.hpp"

namespace bezant::cli {

namespace {

/// Returns the keys of one list that the other lacks.
Signers keys_only_in(const Signers& given, const Signers& other) {
    Signers list = given;
    std::erase_if(list, [&](const PublicKey& key) { return position_in(other, key); });
    return list;
}

std::string difference_of(const Signers& current, const Signers& next) {
    const Signers added = keys_only_in(next, current);
    const Signers removed = keys_only_in(current, next);
    if (added.empty() && removed.empty()) return "renew";
    return fmt::format("{}{}{}", added.empty() ? "" : "add " + short_keys(added),
                       added.empty() || removed.empty() ? "" : " and ",
                       removed.empty() ? "" : "remove " + short_keys(removed));
}

bool is_ready(const json::value& change) {
    return signers_in(change, "awaited").empty() && text_in(change, "advice").empty();
}

/// Returns the keys that are named by file, in full, or by the first digits of a present one.
Result<Signers> keys_named(std::vector<std::string> names, const Signers& current) {
    constexpr std::size_t digits_min = 8;
    for (std::string& name : names) {
        const auto begins = [&](const PublicKey& key) {
            return name.size() >= digits_min && to_hex(key.view()).starts_with(name);
        };
        if (std::ranges::count_if(current, begins) == 1)
            name = to_hex(std::ranges::find_if(current, begins)->view());
        if (!fixed_from_hex<PublicKey>(name) && name.find_first_of("./") == std::string::npos)
            return unexpected{usage_error(
                fmt::format("'{}' is no public key, and begins that of no signer", name),
                "'bezant signers show' lists the present ones; a new key needs all 64 digits")};
    }
    const auto named = signers_named(names, MissingKey::refuse);
    if (!named) return unexpected{named.error()};
    return named->list;
}

/// Lets the node's key approve the list, and says what the handover still needs.
Result<void> approve_list(const SignersFlags& flags, const json::value& before,
                          const Signers& next) {
    const std::string epoch = text_in(before, "epoch");
    print_signers(next, proposers_of(next.size() > 1));
    if (auto agreed = ask_consent(flags, "An approval cannot be withdrawn. Approve these signers?");
        !agreed)
        return agreed;
    auto info = ask_node(flags, "approvesigners", {json_text(rpc::keys_in_json(next)), epoch});
    if (info) info = await_handover(flags, epoch);
    if (!info) return unexpected{info.error()};
    if (text_in(*info, "epoch") == epoch) {
        say("Approved. The nodes hand over by themselves once nothing is missing:\n");
        print_changes(*info);
        print_advice(*info);
        return {};
    }
    if (signers_in(*info) != next)
        return unexpected{environment_error("another change of signers has come first",
                                            "look at 'bezant signers show', and approve again")};
    say("These sign now. Nodes and wallets follow by themselves.\n");
    return {};
}

/// Approves the list that `edit` makes of the present one and the named keys.
Result<void> approve_edited(
    const SignersFlags& flags, const std::vector<std::string>& names,
    const std::function<Result<Signers>(const Signers&, const Signers&)>& edit) {
    const auto info = settled_info(flags);
    if (!info) return unexpected{info.error()};
    const Signers current = signers_in(*info);
    const auto named = keys_named(names, current);
    if (!named) return unexpected{named.error()};
    const auto edited = edit(current, *named);
    if (!edited) return unexpected{edited.error()};
    const Signers& next = *edited;
    if (!is_valid_list(next))
        return unexpected{usage_error(fmt::format("that would leave {} signers", next.size()),
                                      fmt::format("a network has 1 to {}", signers_max))};
    if (next != current) return approve_list(flags, *info, next);
    print_signers(current, proposers_in(*info));
    say("These are the signers already, so nothing was approved.\n");
    return {};
}

}  // namespace

// A new key approves by itself, which takes a moment after the quorum's last approval.
Result<json::value> await_handover(const SignersFlags& flags, const std::string& epoch) {
    constexpr int idle_polls_max = 10;
    constexpr int polls_max = 200;
    for (int polls = 0, idle_polls = 0;; ++polls) {
        auto info = ask_node(flags, "getsigninginfo");
        if (!info || polls == polls_max || text_in(*info, "epoch") != epoch ||
            text_in(*info, "state") != "up_to_date")
            return info;
        if (std::ranges::none_of(items_of(member_of(*info, "changes")), is_ready) &&
            ++idle_polls > idle_polls_max)
            return info;
        std::this_thread::sleep_for(std::chrono::milliseconds{50});
    }
}

void print_changes(const json::value& info) {
    const Signers current = signers_in(info);
    for (const json::value& change : items_of(member_of(info, "changes"))) {
        const Signers awaited = signers_in(change, "awaited");
        const Signers added = keys_only_in(awaited, current);
        const Signers present = keys_only_in(awaited, added);
        std::string needs = text_in(change, "advice");
        if (!present.empty()) {
            needs = fmt::format("needs the approval of {} more of {}",
                                present.size() - (current.size() - quorum_of(current.size())),
                                short_keys(present));
        } else if (!added.empty()) {
            needs = "needs the approval of " + short_keys(added);
        }
        // All digits, because a mistyped key may begin like the right one.
        for (const PublicKey& key : keys_only_in(signers_in(change, "absent"), current))
            needs += fmt::format("; no connected node has the key {}, which is off or mistyped",
                                 to_hex(key.view()));
        print_fact("pending", fmt::format("{}: {}", difference_of(current, signers_in(change)),
                                          needs.empty() ? "is being signed" : needs));
    }
}

// The new keys are sorted, so that each approver may name them in another order.
Result<void> add_signer_keys(const SignersFlags& flags) {
    return approve_edited(flags, flags.signers, [](const Signers& current, const Signers& named) {
        Signers next = keys_only_in(named, current);
        std::ranges::sort(next);
        next.insert(next.begin(), current.begin(), current.end());
        return next;
    });
}

Result<void> remove_signer_keys(const SignersFlags& flags) {
    return approve_edited(flags, flags.signers, keys_only_in);
}

// A signer who comes last, when a quorum has approved already, finds the change made.
Result<void> replace_signer(const SignersFlags& flags) {
    const auto edit = [&](const Signers& current, const Signers& named) -> Result<Signers> {
        const auto old = keys_named({flags.leaving}, current);
        const auto place = old ? position_in(current, old->front()) : std::nullopt;
        const bool signs_already = position_in(current, named.front()).has_value();
        if (!place && signs_already) return current;
        if (!place || signs_already) {
            return unexpected{
                usage_error(place ? "the new key signs already"
                                  : fmt::format("'{}' is no present signer", flags.leaving),
                            "name the signer who leaves, and then the new key; 'bezant signers "
                            "show' lists the signers")};
        }
        Signers next = current;
        next[*place] = named.front();
        return next;
    };
    return approve_edited(flags, {flags.key}, edit);
}

Result<void> renew_signers(const SignersFlags& flags) {
    const auto info = settled_info(flags);
    if (!info) return unexpected{info.error()};
    return approve_list(flags, *info, signers_in(*info));
}

}  // namespace bezant::cli
