// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <set>
#include <variant>

#include "core/participant/signing/rounds/ballot.hpp"
#include "core/rules/machine_report.hpp"
#include "core/rules/server_notice.hpp"
#include "core/rules/signer_files.hpp"

namespace bezant {

// What the peers of a signed network send instead of headers and blocks (docs/spec/formats.md,
// "Signed networks").

/// All that the sender knows of its newest heights. It replaces the one before.
struct SigningStatus {
    std::optional<std::vector<Certificate>> handovers{};  ///< left out if they are as before
    std::optional<Certificate> tip{};                     ///< genesis has none
    std::optional<Certificate> open{};  ///< the votes for a fixed proposer's block that it has
    std::vector<Certificate> evidence{};

    friend bool operator==(const SigningStatus&, const SigningStatus&) = default;
};

struct GetSignedBlocks {
    BlockName after;

    friend bool operator==(const GetSignedBlocks&, const GetSignedBlocks&) = default;
};

/// The next blocks, and after the last one the open proposal. Empty if the sender is on another
/// branch.
struct SignedBlocks {
    static constexpr std::size_t count_max = 200;

    std::vector<SignedBlock> blocks;

    friend bool operator==(const SignedBlocks&, const SignedBlocks&) = default;
};

/// The keys with which nodes near the sender run. It replaces the one before. Nothing proves it, so
/// it guards only against accidents.
struct RunningKeys {
    static constexpr std::size_t count_max = 64;
    static constexpr std::uint8_t distance_max = 2;

    /// The number of connections from the sender to each key's node. Nodes of 0.4.0 may list
    /// the key of zeros, which means nothing here.
    std::map<PublicKey, std::uint8_t> distances;
    std::set<PublicKey> stopped{};  ///< those of them that do not sign until they are resumed

    friend bool operator==(const RunningKeys&, const RunningKeys&) = default;
};

/// Votes for the height above the receiver's tip. The sender holds each block that they name.
struct RoundVotes {
    std::vector<Ballot> ballots{};
    std::optional<SignedBlock> block{};  ///< the sender's proposal, or one that was asked for

    friend bool operator==(const RoundVotes&, const RoundVotes&) = default;
};

/// Asks for a block that the receiver has sent votes for.
struct GetProposedBlock {
    Hash256 subject;  ///< the `vote_message` of its decision

    friend bool operator==(const GetProposedBlock&, const GetProposedBlock&) = default;
};

/// Where the sender and the present signers serve wallets. It replaces the one before.
struct WalletServers {
    std::optional<ServerNotice> own{};
    std::vector<ServerNotice> of_signers{};

    friend bool operator==(const WalletServers&, const WalletServers&) = default;
};

using SigningContent =
    std::variant<SigningStatus, GetSignedBlocks, SignedBlocks, RunningKeys, RoundVotes,
                 GetProposedBlock, SignerChange, WalletServers, MachineReport>;

/// A message may be so much longer than a block.
inline constexpr std::size_t signing_overhead_max =
    (handovers_max + evidence_max + 2) * certificate_bytes_max;

void encode(Encoder& out, const SigningContent& content);
[[nodiscard]] SigningContent decode_signing_content(Decoder& in);

}  // namespace bezant
