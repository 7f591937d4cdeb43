// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/error.hpp"
#include "core/participant/event.hpp"
#include "core/participant/signing/hindrance.hpp"
#include "core/participant/signing/signer_notes.hpp"
#include "core/participant/signing/vote_record.hpp"
#include "core/rules/signer_files.hpp"

namespace bezant {

class Turn;
struct ParticipantState;
struct Peer;

/// Payments that wait for longer are reported.
inline constexpr Duration signing_patience = seconds(3);

/// After a start, a key signs nothing for so long, counted from the peer that it awaits. Every
/// running node that dials this one has then connected and shown its blocks.
inline constexpr Duration listening_time = seconds(3);
/// So many of a chain's last handovers must be forced ones, so that a lost quorum ends no club.
inline constexpr std::size_t handovers_reserved = 20;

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

    // For the operator (signed_chain_advice.cpp, signed_chain_orders.cpp).

    /// How far the wait after a start has come (signed_chain_start.cpp).
    enum class Start : std::uint8_t { awaits_peer, listens, over };

    /// Always `over` for a node whose key is not in the list.
    [[nodiscard]] Start start() const { return position() ? start_ : Start::over; }
    [[nodiscard]] Hindrance hindrance(Time now) const;
    [[nodiscard]] SigningStop stop(Time now) const;
    /// Returns an epoch that the record has accepted, if the node has no consent for it any more.
    /// The name is the operator's own, so it may be shown as one to accept.
    [[nodiscard]] std::optional<EpochId> lost_epoch() const;
    /// Whether payments have waited too long.
    [[nodiscard]] bool is_late(Time now) const {
        return waits_since_ && now - *waits_since_ >= signing_patience;
    }
    /// Returns the keys whose votes are missing: the proposer's, unless a proposal is open.
    [[nodiscard]] Signers awaited() const;
    /// Whether its key is the whole list, so that no other node can have a later block.
    [[nodiscard]] bool signs_alone() const;
    [[nodiscard]] bool has_heard_peer() const { return !peers_.empty(); }
    /// Returns the greatest height that a peer claims.
    [[nodiscard]] Height height_of_peers() const;
    /// Whether it knows of blocks above its tip, other than one that is on its way.
    [[nodiscard]] bool lacks_blocks() const;
    /// Whether any peer has this epoch.
    [[nodiscard]] bool is_followed(const EpochId& epoch) const;
    /// Whether any peer follows a forced handover that was not accepted here.
    [[nodiscard]] bool has_peer_with_other_signers() const;

    /// Returns the checked epochs up to the one with this name, if it or a peer has them.
    [[nodiscard]] std::optional<Epochs> epochs_up_to(std::string_view name) const;
    /// Returns the height up to which its chain is known to lead to the last of these epochs.
    [[nodiscard]] Height height_kept_by(const Epochs& target) const;

    // These say why a SigningInput of that kind must not be given.
    /// It also refuses a change that the protocol allows, but that would stop the club: one whose
    /// proposer or quorum does not run, or that takes a reserved place.
    [[nodiscard]] Result<void> check_change(const SignerChange& change) const;
    [[nodiscard]] Result<void> check_force(const Signers& signers) const;
    [[nodiscard]] Result<void> check_resume() const;

private:
    /// What a peer has said.
    struct PeerView {
        SigningStatus status;                  ///< always with its handovers
        std::vector<EpochId> epochs;           ///< that these begin
        std::optional<BlockName> asked_after;  ///< of the request that has no answer yet
        /// Those epochs once they were verified, which is dear and seldom needed; ours if they are
        /// false.
        mutable std::optional<Epochs> checked_epochs;
        RunningKeys keys;
        bool is_noted = false;    ///< whether the notes have had their chance to remember the peer
        std::uint64_t place = 0;  ///< in the queue of those to ask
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
    void take_own_blocks(Turn& turn);
    [[nodiscard]] bool has_own_child(Height height) const;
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
    void forget_gone_peers();

    // Which signers run (signed_chain_keys.cpp).
    void take(Turn& turn, Peer& peer, const RunningKeys& keys);
    void tell_keys(Turn& turn);
    [[nodiscard]] RunningKeys running_keys() const;
    [[nodiscard]] Signers absent_of(const Signers& keys) const;

    // The wait after a start (signed_chain_start.cpp).
    void advance_start(Turn& turn);
    [[nodiscard]] bool has_met_awaited_peer() const;
    void note_other_epochs();
    void remember_peers(Turn& turn);
    void stop_awaiting(Turn& turn);
    void keep_notes(Turn& turn);

    // Orders (signed_chain_orders.cpp).
    void obey(Turn& turn, const SigningInput& input);
    void accept(Turn& turn, const Consent& consent);
    void force(Turn& turn, const Signers& signers);
    void resume(Turn& turn);
    void note_block(Turn& turn, const SignedBlock& block);
    [[nodiscard]] Result<void> check_approvals(const SignerChange& change) const;

    // Advice (signed_chain_advice.cpp).
    [[nodiscard]] bool is_conflict_settled_elsewhere() const;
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
    SignerNotes notes_;
    bool has_kept_notes_ = false;  ///< false for a key from before notes, or that was moved without
    Start start_ = Start::over;
    std::optional<AwaitedPeer> awaited_peer_;
    /// Forced epochs that hold up the start until the operator decides, even if their peer leaves.
    std::set<EpochId> other_epochs_;
    bool has_declined_ =
        false;  ///< such epochs; anybody can invent more, so none counts after that
    RunningKeys told_keys_;
    std::optional<SignerChange> change_;
    std::map<PeerId, PeerView> peers_;
    std::optional<PeerId> asked_;  ///< no other peer is asked until its answer, or the timer
    std::uint64_t last_place_ = 0;
    std::optional<Time> waits_since_;
    bool is_signing_timed_ = false;
    bool is_fetching_timed_ = false;
    bool are_keys_timed_ = false;
    bool have_keys_changed_ = false;

    // What has happened in this turn.
    bool has_moved_ = false;
    bool is_review_due_ = false;  ///< what peers have said may mean more now
    bool is_status_due_ = false;
    bool has_new_epoch_ = false;
};

}  // namespace bezant
