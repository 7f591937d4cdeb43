// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <span>
#include <string>

#include "core/participant/signing/signed_chain.hpp"

namespace bezant::node {

/// What people are told of a machine on a signed network.
struct MachineFacts {
    MachineId id = 0;
    std::optional<PublicKey> key{};  ///< if it has reported one, or is a signer's
    std::string address{};           ///< where it was last, or serves wallets; empty if unknown
    bool is_own = false;
    bool is_signers = false;  ///< its key is in the present list
    bool is_admitted = false;
    bool is_connected = false;  ///< with this node
};

[[nodiscard]] MachineFacts facts_of_machine(const SignedChain& chain, MachineId id);
/// Returns this machine, those of the signers, the admitted ones, and then all other peers.
[[nodiscard]] std::vector<MachineFacts> all_machines(const SignedChain& chain);

/// Returns "this machine", or the address with what a command needs: "10.0.0.2 (signer 45f1fc1b)"
/// or "10.0.0.9 (machine 9e190e192a0a96d2)".
[[nodiscard]] std::string name_of(const MachineFacts& machine);
/// Returns the names as a part of a sentence.
[[nodiscard]] std::string names_of(const SignedChain& chain, std::span<const MachineId> ids);
/// Does the same for the machines of present signers.
[[nodiscard]] std::string names_of_signers(const SignedChain& chain, const Signers& keys);

}  // namespace bezant::node
