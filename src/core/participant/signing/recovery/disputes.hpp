// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/participant/signing/machines/club_links.hpp"

namespace bezant {

/// Signers count as running for so long after their quorum was complete, or their chain has grown.
/// That outlasts a reboot.
inline constexpr Duration quorum_memory = seconds(600);

/// Judges the forced handovers about which this node and its peers disagree: whose word counts, and
/// whether the signers that a handover replaces go on. It changes neither chain nor record.
class Disputes {
public:
    /// The peers that contradict a forced handover of this chain. A dropped machine is none of
    /// them.
    struct Witnesses {
        /// They show that the replaced signers go on: their chain has lately grown beyond the
        /// handover, or they are such signers, sign, and have a later block or are a quorum.
        std::vector<MachineId> of_old_signers;
        /// They only have blocks that the handover has undone, which may be from before it.
        std::vector<MachineId> of_undone_blocks;
    };

    Disputes(const CertifiedChain& chain, const Voter& voter, const PeerViews& peers,
             const ClubMachines& machines, const ClubLinks& links)
        : chain_(chain), voter_(voter), peers_(peers), machines_(machines), links_(links) {}

    /// Looks at the reports, and at the blocks that peers have.
    void review();
    /// Notes that a `watch_interval` has passed.
    void watch();

    /// Returns the peer's first forced epoch that was not accepted here, if it counts. Anybody can
    /// force a handover. So it counts only if the peer is a machine of the club, or if a present
    /// signer has signed it, and is not linked with this node in this epoch.
    [[nodiscard]] std::optional<EpochId> other_epoch_of(const PeerView& view) const;
    /// Returns the peers that have such an epoch.
    [[nodiscard]] std::vector<MachineId> followers_of_other_signers() const;
    [[nodiscard]] Witnesses witnesses() const;
    /// Whether there are such followers, or witnesses of old signers. Wallets are warned then.
    [[nodiscard]] bool has_second_chain() const;

    /// Whether the key signs, and was linked with a signing quorum within the `quorum_memory`. If
    /// that quorum has gone on beside a forced handover, there is no such limit. It ends with each
    /// stop.
    [[nodiscard]] bool is_in_quorum() const { return time_without_quorum_ < quorum_memory; }
    /// Whether so many linked other signers are in a quorum that each quorum has one of them. The
    /// key may then join them, whatever handover a peer follows. It never holds for a lone signer,
    /// or while a whole quorum starts.
    [[nodiscard]] bool sees_running_quorum() const;

private:
    [[nodiscard]] std::size_t count_other_signers(bool MachineReport::* flag) const;
    [[nodiscard]] const Decision* forced_handover_lacked_by(const PeerView& view) const;
    [[nodiscard]] std::optional<Height> undone_height(const PeerView& view,
                                                      const Decision& forced) const;
    [[nodiscard]] bool is_signers_word(const Certificate& forced) const;
    void review_undone_blocks();

    const CertifiedChain& chain_;
    const Voter& voter_;
    const PeerViews& peers_;
    const ClubMachines& machines_;
    const ClubLinks& links_;

    Duration time_without_quorum_ = quorum_memory;
    bool has_outlived_ =
        false;         ///< the last quorum that it has seen signed beside a forced handover
    EpochId epoch_{};  ///< at the last review
    std::optional<Height> highest_undone_;  ///< that any peer has shown in that epoch
    Duration time_without_growth_ = quorum_memory;
};

/// The three parts that know the club's machines, for those that need them together.
struct ClubParts {
    ClubMachines& machines;
    const ClubLinks& links;
    const Disputes& disputes;
};

}  // namespace bezant
