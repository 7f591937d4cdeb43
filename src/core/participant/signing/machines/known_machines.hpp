// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/participant/addresses/network_address.hpp"
#include "core/rules/machine_report.hpp"

namespace bezant {

/// What a node remembers of the club's machines. A node with a key keeps it in its notes.
struct KnownMachines {
    static constexpr std::size_t reports_max = 48;
    static constexpr std::size_t hosts_max = reports_max + Roster::entries_max;

    Roster roster{};
    /// The newest verified report of each other signer, and of former ones as far as there is room.
    std::map<PublicKey, MachineReport> reports{};
    std::map<MachineId, Host> hosts{};  ///< where each was at its last connection

    friend bool operator==(const KnownMachines&, const KnownMachines&) = default;
};

void encode(Encoder& out, const KnownMachines& known);
[[nodiscard]] KnownMachines decode_known_machines(Decoder& in);

}  // namespace bezant
