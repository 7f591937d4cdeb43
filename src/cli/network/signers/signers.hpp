// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "cli/client/node_call.hpp"
#include "cli/client/printed_result.hpp"
#include "cli/network/signers/signer_list.hpp"
#include "core/text/json.hpp"
#include "wallet/light/light_wallet.hpp"

namespace bezant::cli {

/// The flags of the subcommands of `bezant signers`.
struct SignersFlags {
    NodeLocation node;
    std::string wallet;  ///< a light wallet, in place of the node
    std::vector<std::string> servers;
    std::string file;
    std::string key;
    std::string leaving;  ///< the signer whom `key` replaces
    std::string epoch;    ///< a name or a link
    std::vector<std::string> signers;
    std::vector<std::string> machines;
    bool yes = false;
    bool is_json = false;
};

[[nodiscard]] Result<json::value> ask_node(const SignersFlags& flags, std::string_view method,
                                           const std::vector<std::string>& words = {});
/// Returns the node's getsigninginfo once its advice is no longer to wait, or after ten seconds.
[[nodiscard]] Result<json::value> settled_info(const SignersFlags& flags);
/// With --json, prints the epoch, signers and height of a light wallet on a signed network.
void print_epoch_as_json(const SignersFlags& flags, const light::LightWallet& wallet);

/// Prints the advice in that answer, if it has any.
void print_advice(const json::value& info);
/// Adds --wallet to the advice of a failed call, for the commands that take a light wallet.
[[nodiscard]] unexpected<Error> with_advice_of_wallet(Error failure);
/// Returns a list of keys in a node's answer.
[[nodiscard]] Signers signers_in(const json::value& answer, std::string_view member = "signers");
/// Returns who proposes, by an answer of getsigninginfo.
[[nodiscard]] Proposers proposers_in(const json::value& info);
/// Succeeds with --yes, or if the person at the terminal agrees.
[[nodiscard]] Result<void> ask_consent(const SignersFlags& flags, std::string_view question);

// An ordinary handover, whose approvals the nodes collect (signers_approval.cpp).
[[nodiscard]] Result<void> add_signer_keys(const SignersFlags& flags);
[[nodiscard]] Result<void> remove_signer_keys(const SignersFlags& flags);
[[nodiscard]] Result<void> replace_signer(const SignersFlags& flags);
[[nodiscard]] Result<void> renew_signers(const SignersFlags& flags);
/// Returns getsigninginfo once this epoch has ended, the node says what it waits for, no change has
/// all that it needs, or ten seconds have passed.
[[nodiscard]] Result<json::value> await_handover(const SignersFlags& flags,
                                                 const std::string& epoch);
/// Prints the pending changes in an answer of getsigninginfo, and what each waits for.
void print_changes(const json::value& info);

// One whose approvals people collect in a file (signers_change.cpp).
[[nodiscard]] Result<void> begin_change(const SignersFlags& flags);
[[nodiscard]] Result<void> approve_change(const SignersFlags& flags);
[[nodiscard]] Result<void> submit_change(const SignersFlags& flags);

// A forced one (signers_force.cpp).
[[nodiscard]] Result<void> force_signers(const SignersFlags& flags);
[[nodiscard]] Result<void> accept_signers(const SignersFlags& flags);
[[nodiscard]] Result<void> return_to_signers(const SignersFlags& flags);

// The club's machines (signers_machines.cpp).
[[nodiscard]] Result<void> admit_machines(const SignersFlags& flags);
[[nodiscard]] Result<void> drop_machines(const SignersFlags& flags);
/// Prints the machines in an answer of getsigninginfo that do not sign, and the node's own id.
void print_machines(const json::value& info);

}  // namespace bezant::cli
