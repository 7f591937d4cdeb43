// SPDX-License-Identifier: Apache-2.0
// `bezant signers change`, `approve` and `submit`.
#include <fmt/format.h>

#include "cli/network/signers/signers.hpp"
#include "core/base/hex.hpp"
#include "core/rules/signer_files.hpp"
#include "core/text/shell_word.hpp"
#include "node/rpc/json/ledger_json.hpp"
#include "system/files.hpp"
#include "system/private_file.hpp"

namespace bezant::cli {

namespace {

Result<SignerChange> read_change(const std::string& path) {
    constexpr std::size_t bytes_max = 100'000;
    const auto bytes = system::read_file(path, bytes_max);
    if (!bytes) return unexpected{bytes.error()};
    auto change = content_in<SignerChange>(*bytes);
    if (change) return *std::move(change);
    return unexpected{
        input_error(fmt::format("{} is no change of signers: {}", path, to_text(change.error())),
                    "'bezant signers change' writes one")};
}

Result<void> write_change(const SignersFlags& flags, const SignerChange& change,
                          system::Existing existing) {
    const std::string& path = flags.file;
    if (auto written = system::write_private_file(path, file_with(change), existing); !written)
        return written;
    const Signers keys = change.awaited();
    print_result(flags.is_json,
                 {{"file", path},
                  {"signers", rpc::keys_in_json(change.next)},
                  {"awaited", rpc::keys_in_json(keys)}},
                 keys.empty()
                     ? fmt::format("It is approved. At any node: bezant signers submit {}\n",
                                   shell_word(path))
                     : fmt::format("It needs each new key, and {} of the {} present ones. Not yet "
                                   "there: {}\nPass the "
                                   "file on for: bezant signers approve {} KEY\n",
                                   quorum_of(change.current.size()), change.current.size(),
                                   short_keys(keys), shell_word(path)));
    return {};
}

}  // namespace

Result<void> begin_change(const SignersFlags& flags) {
    const auto named = signers_named(flags.signers, MissingKey::refuse);
    if (!named) return unexpected{named.error()};
    const auto info = ask_node(flags, "getsigninginfo");
    if (!info) return unexpected{info.error()};
    SignerChange change = SignerChange::to(
        named->list, fixed_from_hex<EpochId>(text_in(*info, "epoch_id")).value_or(EpochId{}),
        signers_in(*info));
    if (change.current == change.next && proposers_in(*info) == proposers_of(change.has_rounds))
        return unexpected{usage_error("these are the signers already", "name another list")};
    for (const SigningKey& key : named->at_hand) change.approve(key);
    print_signers(change.next, proposers_of(change.has_rounds));
    return write_change(flags, change, system::Existing::keep);
}

Result<void> approve_change(const SignersFlags& flags) {
    auto change = read_change(flags.file);
    if (!change) return unexpected{change.error()};
    const auto named = signers_named({flags.key}, MissingKey::refuse);
    if (!named) return unexpected{named.error()};
    const auto is_stranger = [&](const PublicKey& key) {
        return !position_in(change->current, key) && !position_in(change->next, key);
    };
    if (named->at_hand.empty() || is_stranger(named->list.front()))
        return unexpected{input_error(flags.key + " is not the file of a present or new signer",
                                      "name your own key's file")};
    say("After the epoch " + epoch_name(change->epoch) + ", these are to sign:\n");
    print_signers(change->next, proposers_of(change->has_rounds));
    if (auto agreed = ask_consent(flags, "An approval cannot be withdrawn. Approve?"); !agreed)
        return agreed;
    std::erase_if(change->approvals, [&](const auto& each) { return is_stranger(each.first); });
    change->approve(named->at_hand.front());
    return write_change(flags, *change, system::Existing::replace);
}

Result<void> submit_change(const SignersFlags& flags) {
    const auto change = read_change(flags.file);
    if (!change) return unexpected{change.error()};
    auto info = settled_info(flags);
    const auto is_open = [&] {
        return info && (signers_in(*info) != change->next ||
                        text_in(*info, "epoch") == epoch_name(change->epoch));
    };
    if (is_open()) info = ask_node(flags, "changesigners", {to_hex(file_with(*change))});
    if (is_open()) info = await_handover(flags, epoch_name(change->epoch));
    if (!info) return unexpected{info.error()};
    if (is_open() && text_in(*info, "epoch") != epoch_name(change->epoch))
        return unexpected{environment_error("another change of signers has come first",
                                            "look at 'bezant signers show', and begin a new one")};
    if (is_open())
        return unexpected{environment_error(
            "the handover is not signed yet; repeat this command to see when it is",
            text_in(*info, "advice"))};
    print_signers(change->next, proposers_of(change->has_rounds));
    say("These sign now. Nodes and wallets follow by themselves.\n");
    return {};
}

}  // namespace bezant::cli
