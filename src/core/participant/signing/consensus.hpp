// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/mempool/block_template.hpp"
#include "core/participant/signing/agenda.hpp"
#include "core/participant/signing/flood_watch.hpp"
#include "core/participant/signing/handovers.hpp"
#include "core/participant/signing/machines/club_links.hpp"
#include "core/participant/signing/rounds/proposal_size.hpp"
#include "core/participant/signing/voter.hpp"

namespace bezant {

/// Chooses the block after the tip, in rounds or by a fixed proposer, and connects it once it has a
/// certificate. It takes the votes and blocks that peers or files bring, asks the Voter for the
/// node's own votes, and proposes while mining is switched on. It sends nothing.
class Consensus {
public:
    enum class Verdict : std::uint8_t { taken, skipped, invalid };

    /// The block that a fixed proposer has proposed, with its seals.
    struct OpenProposal {
        BlockIndex block;
        Certificate votes;
        Approvals approvals;
    };

    /// The parts that Consensus reads, and never changes.
    struct Advisers {
        const Handovers& handovers;
        const PeerViews& peers;
        const ClubLinks& links;
    };

    Consensus(ParticipantState& self, Agenda& agenda, CertifiedChain& chain, Voter& voter,
              FloodWatch& floods, const Advisers& advisers);

    /// Begins a height in the way of the present epoch, and knows nothing of the one before.
    void begin_height() { reset_choice(std::nullopt); }
    /// Begins the height after this block. Both end all references to the rounds and the proposal.
    void begin_height_after(Time now, BlockIndex block, const Certificate& certificate);
    void on_timer(Turn& turn, const Timer& timer);
    /// Notes that a connection has ended, while the peer's view still exists. If the peer was a
    /// signer's node, the key does not wait for her proposal in round 0 of this height and the
    /// next, unless she is a peer again and signs.
    void note_closed(PeerId peer);
    /// Counts the votes that the key's record has kept of this height. It may be repeated.
    void restore_votes();
    /// Casts the votes that are due, and connects a block that has a certificate. While a review is
    /// due, the key casts none, so it never forgets one of an earlier run.
    void advance(Turn& turn);
    /// Sets the alarms for the next proposal, vote and timeout.
    void set_alarms(Turn& turn);

    /// Connects a certified child of the tip, or opens the proposal of a fixed proposer.
    [[nodiscard]] Verdict take_block(Turn& turn, const SignedBlock& given);
    /// With rounds, holds a proposed child of the tip if it is valid, and counts its seals.
    [[nodiscard]] Verdict take_proposed(Turn& turn, const SignedBlock& given);
    /// With rounds, verifies and counts the new votes in a peer's ballot.
    [[nodiscard]] Verdict take_ballot(Turn& turn, const Ballot& ballot);
    /// Learns of a conflict, of a block above the tip, or of votes for a fixed proposer's block. It
    /// verifies only what would be news, so repeats cost little. Returns false if a vote is forged.
    [[nodiscard]] bool learn_from(Turn& turn, const Certificate& certificate);
    /// Does that for each certificate. Neighbours may conflict.
    [[nodiscard]] bool learn_from(Turn& turn, std::span<const Certificate> certificates);

    /// Returns null in an epoch without rounds.
    [[nodiscard]] const HeightRounds* rounds() const { return std::get_if<HeightRounds>(&choice_); }
    /// Returns null in an epoch with rounds, and before the proposal.
    [[nodiscard]] const OpenProposal* open_proposal() const;
    /// Whether a change of signers or a proposed block waits. Alarms run only then, or while a
    /// payment may be proposed, so an idle chain costs nothing.
    [[nodiscard]] bool has_open_business() const;
    /// Whether the key will propose, vote or leave its round at some time, without any news.
    [[nodiscard]] bool is_timing() const { return sign_alarm_.is_set() || round_alarm_.is_set(); }
    /// Whether the key has wished to leave a round of this height because it took too long.
    [[nodiscard]] bool has_timed_out() const { return has_timed_out_; }
    /// Returns how many payments the node may have requested from one peer. With rounds, that is
    /// only one while its mempool has enough for the next blocks, so that gossip leaves the links
    /// to votes and blocks.
    [[nodiscard]] std::size_t payments_to_fetch_max() const;
    /// Whether votes that cannot be withdrawn are divided between two blocks.
    [[nodiscard]] bool is_split() const;
    /// Returns what it knows against the signers, or above its tip, and its own certificates that
    /// contradict those that a peer or wallet has shown.
    [[nodiscard]] std::vector<Certificate> evidence(std::span<const Certificate> shown = {}) const;

private:
    /// The next block of an epoch with a fixed proposer, or a lone signer.
    struct FixedChoice {
        std::optional<OpenProposal> open;
        std::optional<Certificate> rival;  ///< the proposer's second one; only beside `open`
    };

    void reset_choice(std::optional<HeightRounds::Silence> silence);
    [[nodiscard]] bool has_work() const { return floods_.has_passing() || has_open_business(); }
    [[nodiscard]] std::optional<ProposedBlock> make_block(Turn& turn, PaymentBytes bytes);
    [[nodiscard]] std::size_t payment_bytes_in(BlockIndex block) const;
    [[nodiscard]] Duration gathering_time(Time now) const;

    // consensus_fixed.cpp
    [[nodiscard]] bool is_seal_due() const;
    [[nodiscard]] bool is_proposal_due(const FixedChoice& choice) const;
    void propose(Turn& turn, FixedChoice& choice);
    void advance(Turn& turn, FixedChoice& choice);
    void set_alarms(Turn& turn, const FixedChoice& choice);
    [[nodiscard]] bool learn_votes(Turn& turn, FixedChoice& choice, const Certificate& certificate);

    // consensus_rounds.cpp
    [[nodiscard]] std::optional<std::size_t> active_position() const;
    [[nodiscard]] SignerSet gone_signers() const;
    [[nodiscard]] std::optional<Ballot> due_vote(const HeightRounds& rounds) const;
    [[nodiscard]] bool is_proposal_due(const HeightRounds& rounds) const;
    [[nodiscard]] PaymentBytes proposal_bytes(const HeightRounds& rounds) const;
    bool cast(Turn& turn, HeightRounds& rounds, Ballot ballot);
    void propose(Turn& turn, HeightRounds& rounds);
    void time_out(Turn& turn, HeightRounds& rounds);
    void advance(Turn& turn, HeightRounds& rounds);
    void set_alarms(Turn& turn, const HeightRounds& rounds);

    ParticipantState& self_;
    Agenda& agenda_;
    CertifiedChain& chain_;
    Voter& voter_;
    FloodWatch& floods_;
    const Handovers& handovers_;
    const PeerViews& peers_;
    const ClubLinks& links_;

    std::variant<FixedChoice, HeightRounds> choice_;
    RoundNumber timed_round_ = 0;  ///< the one for which the alarms run
    Time gathers_until_;           ///< no new block is made before
    bool has_timed_out_ = false;
    SignerSet closed_;                 ///< those whose links have closed at this height
    SignerSet closed_before_;          ///< the same of the height before, in this epoch
    std::size_t recent_payments_ = 0;  ///< of the largest of the last few blocks
    ProposalSize size_;
    /// The first block that it has made in this height's rounds, and when.
    std::optional<std::pair<BlockIndex, Time>> proposed_;
    std::optional<Time> works_since_;  ///< when the key first had work in this height's rounds
    Alarm sign_alarm_{TimerKind::sign};
    Alarm round_alarm_{TimerKind::end_round};
};

}  // namespace bezant
