// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/crypto/ed25519.hpp"
#include "core/ledger/certificate.hpp"
#include "core/rules/roster.hpp"
#include "core/rules/server_notice.hpp"

namespace bezant {

/// What has come of one node's request to another's server of wallets.
enum class ServerAnswer : std::uint8_t {
    answered,
    silent,
    elsewhere,  ///< no answer, but the address is private, and may be of another network
};
using ServerAnswers = std::map<ServerId, ServerAnswer>;

/// What a node says of itself, signed by its key (docs/design/machines.md). Nodes pass on the
/// reports of signers. Any other report counts only on the connection with its node.
struct MachineReport {
    static constexpr std::size_t links_max = signers_max + Roster::entries_max;
    static constexpr std::size_t copies_max = 16;
    static constexpr std::int64_t clock_seconds_max = UINT32_MAX;

    /// The ids of linked machines, each with the seconds by which its clock is ahead.
    using Links = std::map<MachineId, std::int64_t>;

    PublicKey key;
    MachineId id = 0;
    std::uint64_t number = 0;  ///< a report replaces those of its key with lower numbers
    std::uint64_t run = 0;     ///< drawn at each start of the node
    /// The last other run of this key whose report the node has had to outbid, or 0.
    std::uint64_t outbid_run = 0;
    EpochId epoch{};  ///< that it follows, or is on its way to
    bool is_signing = false;
    bool is_in_quorum = false;  ///< see Disputes::is_in_quorum
    bool is_disk_low = false;
    std::vector<MachineId> copies{};  ///< machines whose keys it has lately seen run twice
    Links links{};                    ///< to the club's machines that answer, and follow that epoch
    ServerAnswers servers{};          ///< of the club's other machines
    Roster roster{};                  ///< empty unless the key is a signer's
    Signature signature{};

    /// Returns the report with its signature, for the network with this genesis block.
    [[nodiscard]] MachineReport signed_by(const Signer& signer, const BlockHash& genesis) const;
    [[nodiscard]] bool is_valid(const BlockHash& genesis) const;

    friend bool operator==(const MachineReport&, const MachineReport&) = default;
};

void encode(Encoder& out, const MachineReport& report);
[[nodiscard]] MachineReport decode_machine_report(Decoder& in);

}  // namespace bezant
