// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/error.hpp"
#include "core/participant/event.hpp"
#include "core/participant/signing/vote_record.hpp"
#include "core/rules/signer_files.hpp"

namespace bezant {

class Turn;
struct ParticipantState;
struct Peer;

/// Payments that wait for longer are reported.
inline constexpr Duration signing_patience = seconds(3);

/// Why a signed chain does not grow here, or this key does not sign (docs/signed.md, "Stops").
enum class SigningStop : std::uint8_t {
    none,
    conflict,
    other_signers,
    missing_blocks,
    split,
    no_record,
    unknown_vote,
    waiting,
};

/// Takes the place of the miner, and of the relay of headers and blocks, on a signed network. It
/// follows certified blocks, and passes proposals and votes on. With a VoteRecord it votes with the
/// participant's key; while mining is switched on, it also proposes. docs/design/signed.md has the
/// invariants.
class SignedChain {
public:
    explicit SignedChain(ParticipantState& self);

    /// Reads the epochs of the participant's stored chain. Linear in its headers.
    void recall();
    /// Handles any event of the participant, and passes on those that are not about blocks.
    void handle(Turn& turn, const Event& event);

    [[nodiscard]] const Epochs& epochs() const { return epochs_; }
    [[nodiscard]] const std::optional<VoteRecord>& record() const { return record_; }
    /// The last one that it has seen, even if that no longer stops it.
    [[nodiscard]] const std::optional<ConflictProof>& proof() const { return proof_; }
    /// Returns what it knows against the signers, or above its tip, and its own certificates that
    /// contradict these.
    [[nodiscard]] std::vector<Certificate> evidence(std::span<const Certificate> shown = {}) const;

    // For the operator (signed_chain_orders.cpp).

    [[nodiscard]] SigningStop stop(Time now) const;
    /// Whether payments have waited too long.
    [[nodiscard]] bool is_late(Time now) const {
        return waits_since_ && now - *waits_since_ >= signing_patience;
    }
    /// Returns the keys whose votes are missing: the proposer's, unless a proposal is open.
    [[nodiscard]] Signers awaited() const;
    /// Whether its key is the whole list, so that no other node can have a later block.
    [[nodiscard]] bool signs_alone() const;
    [[nodiscard]] bool has_heard_peer() const { return !peers_.empty(); }
    /// Whether one of them is a peer that the operator has named.
    [[nodiscard]] bool has_heard_named_peer() const;
    /// Returns the greatest height that a peer claims.
    [[nodiscard]] Height height_of_peers() const;
    /// Whether it knows of blocks above its tip, other than one that is on its way.
    [[nodiscard]] bool lacks_blocks() const;
    /// Whether any peer follows a forced handover that was not accepted here.
    [[nodiscard]] bool has_peer_with_other_signers() const;

    /// Returns the checked epochs up to the one with this name, if it or a peer has them.
    [[nodiscard]] std::optional<Epochs> epochs_up_to(std::string_view name) const;
    /// Returns the height up to which its chain is known to lead to the last of these epochs.
    [[nodiscard]] Height height_kept_by(const Epochs& target) const;

    // These say why a SigningInput of that kind would have no effect.
    [[nodiscard]] Result<void> check_change(const SignerChange& change) const;
    [[nodiscard]] Result<void> check_force(const Signers& signers) const;
    [[nodiscard]] Result<void> check_resume() const;

private:
    /// What a peer has said.
    struct PeerView {
        SigningStatus status;                  ///< always with its handovers
        std::vector<EpochId> epochs;           ///< that these begin
        std::optional<BlockName> asked_after;  ///< of the request that has no answer yet
        std::uint64_t place = 0;               ///< in the queue of those to ask
        bool is_exhausted = false;    ///< to ask it again is useless until it or we have news
        bool has_caused_cut = false;  ///< on the way to the accepted epoch
    };
    struct Proposal {
        BlockIndex block;
        Certificate votes;
        Approvals approvals;
    };
    enum class Verdict : std::uint8_t { taken, skipped, invalid };

    // Blocks (signed_chain.cpp).
    void route(Turn& turn, const Event& event);
    void advance(Turn& turn);
    [[nodiscard]] Verdict take_block(Turn& turn, const SignedBlock& given);
    [[nodiscard]] bool may_take(const Certificate& certificate) const;
    [[nodiscard]] bool is_proposed(const SignedBlock& given) const;
    void connect(Turn& turn, BlockIndex block, const Certificate& certificate);
    void cut_at(Turn& turn, Height height);
    void begin_height();
    [[nodiscard]] BlockName tip() const;
    [[nodiscard]] bool is_on_chain(const BlockName& block) const;
    [[nodiscard]] bool is_halted() const;

    // Votes (signed_chain_voting.cpp).
    [[nodiscard]] std::optional<std::size_t> position() const;
    [[nodiscard]] Decision next_decision() const;
    [[nodiscard]] bool may_vote(const Decision& decision) const;
    [[nodiscard]] bool is_vote_due() const;
    [[nodiscard]] bool is_proposal_due() const;
    void propose(Turn& turn);
    void vote(Turn& turn);
    void keep_record(Turn& turn) const;
    void watch_own_vote(Turn& turn, const Certificate& certificate);
    // These return false if a vote is forged.
    [[nodiscard]] bool examine(Turn& turn, std::span<const Certificate> certificates);
    [[nodiscard]] bool examine(Turn& turn, const Certificate& certificate);
    [[nodiscard]] bool examine_open(Turn& turn, const Certificate& certificate);
    [[nodiscard]] bool note_conflict(Turn& turn, const Equivocation& conflict);
    [[nodiscard]] std::optional<Certificate> rival_of(const Certificate& certificate) const;

    // Peers (signed_chain_gossip.cpp).
    void take(Turn& turn, Peer& peer, const SigningStatus& status);
    void take(Turn& turn, Peer& peer, const GetSignedBlocks& request);
    void take(Turn& turn, Peer& peer, const SignedBlocks& answer);
    void examine_peer(Turn& turn, Peer& peer, bool with_handovers);
    [[nodiscard]] SigningStatus status(bool with_handovers) const;
    [[nodiscard]] std::optional<Height> unaccepted_height(const PeerView& view) const;
    [[nodiscard]] bool has_news(const PeerView& view) const;
    void fetch(Turn& turn);

    // Orders (signed_chain_orders.cpp).
    void obey(Turn& turn, const SigningInput& input);
    void accept(Turn& turn, const Consent& consent);
    void force(Turn& turn, const Signers& signers);
    [[nodiscard]] bool is_behind_record() const;
    [[nodiscard]] bool has_closed_epoch() const;
    [[nodiscard]] bool is_named(PeerId peer) const;

    ParticipantState& self_;
    Epochs epochs_;
    std::optional<Certificate> tip_;
    std::optional<Proposal> open_;
    std::optional<Certificate> rival_;  ///< a second proposal for that height
    std::optional<Certificate> ahead_;  ///< the highest one above the tip, in this epoch
    std::optional<ConflictProof> proof_;
    std::optional<Epochs> accepted_;        ///< until the chain has reached the last of them
    std::map<Height, BlockHash> required_;  ///< the blocks that these name
    std::optional<VoteRecord> record_;
    std::optional<SignerChange> change_;
    std::map<PeerId, PeerView> peers_;
    std::optional<PeerId> asked_;  ///< no other peer is asked until its answer, or the timer
    std::uint64_t last_place_ = 0;
    std::optional<Time> waits_since_;
    bool is_signing_timed_ = false;
    bool is_fetching_timed_ = false;

    // What has happened in this turn.
    bool has_moved_ = false;
    bool is_review_due_ = false;  ///< what peers have said may mean more now
    bool is_status_due_ = false;
    bool has_new_epoch_ = false;
};

}  // namespace bezant
