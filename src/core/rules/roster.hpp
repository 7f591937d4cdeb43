// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <map>
#include <optional>
#include <string>

#include "core/ledger/codec.hpp"

namespace bezant {

/// Names a node: the first eight bytes of the key that it proves in each handshake. A node that has
/// lost its data folder has a new id.
using MachineId = std::uint64_t;

/// Returns 16 hexadecimal digits, with which the node's key begins.
[[nodiscard]] std::string machine_id_text(MachineId id);
[[nodiscard]] std::optional<MachineId> machine_id_from_text(std::string_view text);

/// The machines that signers have admitted or dropped. Each signer tells her whole roster, and each
/// node merges those of the present signers. So an admission outlasts the signer who has made it,
/// and a backup cannot undo it.
struct Roster {
    static constexpr std::size_t entries_max = 64;

    struct Entry {
        /// The higher number counts and, if they are equal, a drop. 0 marks a peer that the key had
        /// before an upgrade. Such a peer counts only at this node.
        std::uint32_t number = 0;
        bool is_admitted = false;

        friend bool operator==(const Entry&, const Entry&) = default;
    };

    std::map<MachineId, Entry> entries;

    [[nodiscard]] bool admits(MachineId id) const;
    [[nodiscard]] bool drops(MachineId id) const { return entries.contains(id) && !admits(id); }
    /// Whether `set` can give this machine an entry.
    [[nodiscard]] bool has_room_for(MachineId id) const;
    /// Overrules the machine's entry. A full roster forgets a dropped machine for a new entry.
    void set(MachineId id, bool is_admitted);
    /// Takes the entries that count more. A full roster makes room only for admitted machines, so
    /// two full ones stop changing each other. Returns whether anything has changed.
    bool merge(const Roster& other);

    friend bool operator==(const Roster&, const Roster&) = default;
};

void encode(Encoder& out, const Roster& roster);
[[nodiscard]] Roster decode_roster(Decoder& in);

}  // namespace bezant
