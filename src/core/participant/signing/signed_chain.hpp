// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/error.hpp"
#include "core/participant/signing/alarm.hpp"
#include "core/participant/signing/flood_gate.hpp"
#include "core/participant/signing/hindrance.hpp"
#include "core/participant/signing/pending_changes.hpp"
#include "core/participant/signing/rounds/vote_relay.hpp"
#include "core/participant/signing/signer_notes.hpp"
#include "core/participant/signing/vote_record.hpp"

namespace bezant {

/// Payments that wait for longer are reported.
inline constexpr Duration signing_patience = seconds(3);
/// While work waits, a signer gives round r this time, multiplied by r + 1.
inline constexpr Duration round_timeout = seconds(1);
/// After a start, a key signs nothing for so long, counted from the peer that it awaits. Every
/// running node that dials this one has then connected and shown its blocks.
inline constexpr Duration listening_time = seconds(3);
/// The last handovers of a chain are reserved for forced ones, so that a club can still replace a
/// lost quorum.
inline constexpr std::size_t handovers_reserved = 20;

/// Takes the place of the miner, and of the relay of headers and blocks, on a signed network. It
/// follows certified blocks, and passes proposals and votes on. With a VoteRecord it votes with the
/// participant's key; while mining is switched on, it also proposes. docs/design/signed.md has the
/// invariants.
///
/// Its state has four independent parts:
/// - The chain (`Course`) follows certificates, rejoins an accepted epoch, or is halted by a
///   conflict.
/// - The next block (`choice_`) is made by a fixed proposer, or chosen in rounds.
/// - The wait after a start (`Start`) awaits a peer, listens, or is over.
/// - The key (`record_`) is missing, in doubt, or sure of its votes.
///
/// The key votes only if the chain follows, no certificate is ahead, the wait is over, and the
/// record allows it.
class SignedChain {
public:
    explicit SignedChain(ParticipantState& self);

    /// Reads the epochs of the participant's stored chain. Linear in its headers.
    void recall();
    /// Handles any event of the participant, and passes on those that are not about blocks.
    void handle(Turn& turn, const Event& event);

    [[nodiscard]] const Epochs& epochs() const { return epochs_; }
    /// Whether the present signers take turns. Otherwise the first one proposes every block.
    [[nodiscard]] bool has_rounds() const { return rounds() != nullptr; }
    [[nodiscard]] const std::optional<VoteRecord>& record() const { return record_; }
    /// Returns the last proof of a conflict that it has seen, even if that no longer halts it.
    [[nodiscard]] const std::optional<ConflictProof>& proof() const { return proof_; }
    /// Returns what it knows against the signers, or above its tip, and its own certificates that
    /// contradict those that a peer or wallet has shown.
    [[nodiscard]] std::vector<Certificate> evidence(std::span<const Certificate> shown = {}) const;
    [[nodiscard]] const PendingChanges& changes() const { return changes_; }
    /// Returns the verified notices of all known servers of wallets, this node's too: first those
    /// of the present signers in the order of the list, then this node's and those of its peers,
    /// oldest connection first. Anybody can be a peer. No key occurs twice, and only a signer's URL
    /// may be empty.
    [[nodiscard]] std::vector<ServerNotice> servers() const;

    // For the operator (signed_chain_advice.cpp, signed_chain_orders.cpp).

    /// How far the wait after a start has come (signed_chain_start.cpp).
    enum class Start : std::uint8_t { awaits_peer, listens, over };

    /// Always `over` for a node whose key is not in the list.
    [[nodiscard]] Start start() const { return position() ? wait_.stage : Start::over; }
    /// Returns the first reason why the chain does not grow here, or the key does not sign.
    [[nodiscard]] Hindrance hindrance(Time now) const;
    /// Returns the coarser reason that programs rely on. It may name a stop that `hindrance` puts
    /// behind a milder one.
    [[nodiscard]] SigningStop stop(Time now) const;
    /// Returns an epoch that the record has accepted, if the node has no consent for it any more.
    /// The name is the operator's own, so it may be shown as one to accept.
    [[nodiscard]] std::optional<EpochId> lost_epoch() const;
    /// Whether there is a `lost_epoch`, and the key has sealed blocks there or on the way there.
    [[nodiscard]] bool has_sealed_in_lost_epoch() const;
    /// Whether a certificate, an accepted handover or the key's record shows that the chain lacks
    /// a block. The key must not resume then, because it could sign that block's rival.
    [[nodiscard]] bool is_behind() const { return ahead_ || rejoining_ || is_behind_record(); }
    /// Whether the key's files or a verified certificate show signed blocks that a handover would
    /// undo if it were forced here and now. The blocks up to `last_kept_by_force` do not count.
    [[nodiscard]] bool has_proof_of_later_blocks() const;
    /// Whether payments have waited too long.
    [[nodiscard]] bool is_late(Time now) const {
        return waits_since_ && now - *waits_since_ >= signing_patience;
    }
    /// Returns the keys whose next vote or proposal is missing. The list is never empty.
    [[nodiscard]] Signers awaited() const;
    /// Returns the present signers whose nodes are at most three connections away, whose keys are
    /// not stopped and, with rounds, who have voted in the last block or since.
    [[nodiscard]] Signers reachable() const;
    /// Returns how many more signers may fail, whichever they are, before payments wait. It is
    /// negative if they would wait already.
    [[nodiscard]] int failures_tolerated() const;
    /// Returns those of the keys that are not known to run with this version of the protocol.
    [[nodiscard]] Signers absent_of(const Signers& keys) const;
    /// Whether its key is the whole list, so that no other node can have a later block.
    [[nodiscard]] bool signs_alone() const;
    /// Whether a connected peer has sent its status.
    [[nodiscard]] bool has_heard_peer() const { return !peers_.empty(); }
    /// Returns the greatest height that a peer claims.
    [[nodiscard]] Height height_of_peers() const;
    /// Whether it knows of blocks above its tip, other than one that is on its way.
    [[nodiscard]] bool lacks_blocks() const;
    /// Whether any peer has this epoch.
    [[nodiscard]] bool is_followed(const EpochId& epoch) const;
    /// Whether any peer follows a forced handover that was not accepted here.
    [[nodiscard]] bool has_peer_with_other_signers() const;

    /// Returns how many payments this node holds back, because too many free ones are made.
    [[nodiscard]] std::size_t held_payments() const { return floods_ ? floods_->verdict.held : 0; }

    /// Returns the checked epochs up to the one with this name, if it or a peer has them.
    [[nodiscard]] std::optional<Epochs> epochs_up_to(std::string_view name) const;
    /// Returns the height up to which its chain is known to lead to the last of these epochs.
    [[nodiscard]] Height height_kept_by(const Epochs& target) const;
    /// Returns the last block that a handover keeps if it is forced here and now.
    [[nodiscard]] BlockName last_kept_by_force() const;
    /// Whether such a handover keeps this block.
    [[nodiscard]] bool is_kept_by_force(const BlockHash& block) const;

    // These say why a SigningInput of that kind must not be given.
    /// It also refuses what `check_safe` does.
    [[nodiscard]] Result<void> check_change(const SignerChange& change) const;
    [[nodiscard]] Result<void> check_approve(const Signers& signers) const;
    [[nodiscard]] Result<void> check_force(const Signers& signers) const;
    [[nodiscard]] Result<void> check_resume() const;
    /// Refuses a change that the protocol allows, but that would stop the club: one whose signers
    /// do not run, or that takes a reserved place. No honest signer makes a block of it.
    [[nodiscard]] Result<void> check_safe(const SignerChange& change) const;

private:
    enum class Course : std::uint8_t {
        follows,  ///< it connects each certified child of its tip, but no forced handover
        rejoins,  ///< it connects only blocks that lead to the epoch which the operator has
                  ///< accepted
        halted,   ///< it connects nothing, because the present signers have certified two blocks
    };
    enum class Verdict : std::uint8_t { taken, skipped, invalid };

    /// The way to an accepted epoch that the chain has not reached.
    struct Rejoining {
        /// Returns the block that the handovers name for a height, if they name one.
        [[nodiscard]] std::optional<BlockHash> required_at(Height height) const {
            const auto found = required.find(height);
            return found == required.end() ? std::nullopt : std::optional{found->second};
        }

        Epochs epochs;
        std::map<Height, BlockHash> required;  ///< the blocks that their handovers name
    };
    /// The next block of an epoch with a fixed proposer, or a lone signer.
    struct FixedChoice {
        struct Proposal {
            BlockIndex block;
            Certificate votes;
            Approvals approvals;
        };
        std::optional<Proposal> open;
        std::optional<Certificate> rival;  ///< the proposer's second one; only beside `open`
    };
    /// The next block of an epoch with rounds.
    struct RoundsChoice {
        HeightRounds rounds;
        std::map<PeerId, VoteRelay> peers{};
        RoundNumber timed_round = 0;  ///< the one for which the alarms run
    };
    struct StartWait {
        Start stage = Start::over;
        std::optional<AwaitedPeer> awaited_peer{};  ///< empty if the driver has asked for no wait
        /// Forced epochs that hold up the start until the operator decides, even if their peer
        /// leaves.
        std::set<EpochId> other_epochs{};
        bool has_declined = false;    ///< such epochs; anybody can invent more, so none counts then
        bool has_kept_notes = false;  ///< false for a key from before notes, or one moved without
    };
    /// What the node tells its peers of who runs, and where wallets are served.
    struct Presence {
        RunningKeys told_keys{};
        std::optional<ServerNotice> own_server{};
        std::map<PublicKey, ServerNotice> servers_of_signers{};  ///< also when they are off
        WalletServers told_servers{};
        bool has_outbid = false;  ///< a notice of an earlier run with a higher number
        bool has_changed = false;
    };
    /// What a peer has said.
    struct PeerView {
        SigningStatus status;                  ///< always with its handovers
        std::vector<EpochId> epochs;           ///< that these begin
        std::optional<BlockName> asked_after;  ///< of the request that has no answer yet
        /// Those epochs once they were verified, which is dear and seldom needed; ours if they are
        /// false.
        mutable std::optional<Epochs> checked_epochs;
        RunningKeys keys;
        WalletServers servers;           ///< verified
        std::uint64_t changes_told = 0;  ///< the last stamp of PendingChanges that it was sent
        std::size_t repeats = 0;         ///< its messages of votes without news, at this height
        std::uint64_t place = 0;         ///< in the queue of those to ask
        bool is_noted = false;  ///< whether the notes have had their chance to remember the peer
        bool is_exhausted = false;    ///< to ask it again is useless until it or we have news
        bool has_caused_cut = false;  ///< on the way to the accepted epoch
    };
    /// What has happened in the present event, and what `advance` must still do for it.
    struct Agenda {
        bool has_moved = false;      ///< the tip, whose block is on the disk only after the event
        bool is_review_due = false;  ///< what record and peers have said may mean more now
        bool is_status_due = false;
        bool has_new_epoch = false;
        bool is_relay_due = false;  ///< votes or blocks may be due for a peer, or from one
        bool is_flush_due = false;  ///< and the votes that were withheld, too
    };

    // Blocks (signed_chain.cpp).
    void route(Turn& turn, const Event& event);
    void on_timer(Turn& turn, const Timer& timer);
    void advance(Turn& turn);
    void review(Turn& turn);
    void take_own_blocks(Turn& turn);
    [[nodiscard]] bool is_required(const BlockName& block) const;
    [[nodiscard]] bool has_own_child(Height height) const;
    [[nodiscard]] Verdict take_block(Turn& turn, const SignedBlock& given);
    [[nodiscard]] bool may_take(const Certificate& certificate) const;
    [[nodiscard]] bool is_approved(const SignedBlock& given) const;
    [[nodiscard]] std::optional<BlockIndex> validate(Turn& turn, const SignedBlock& given);
    [[nodiscard]] std::optional<ProposedBlock> make_block(Turn& turn);
    [[nodiscard]] Duration gathering_time(Time now) const;
    void connect(Turn& turn, BlockIndex block, const Certificate& certificate);
    void cut_at(Turn& turn, Height height);
    void begin_height(std::optional<HeightRounds::Silence> silence);
    void reset_choice(std::optional<HeightRounds::Silence> silence);
    [[nodiscard]] BlockName tip() const;
    [[nodiscard]] bool is_on_chain(const BlockName& block) const;
    [[nodiscard]] Course course() const;
    [[nodiscard]] bool has_work() const { return has_passing_payment() || has_open_business(); }
    [[nodiscard]] bool has_open_business() const;

    // Floods (signed_chain_floods.cpp).
    void watch_floods(Turn& turn, bool is_proposing = false);
    [[nodiscard]] const PaymentSet* passing_payments() const;
    [[nodiscard]] bool has_passing_payment() const;
    [[nodiscard]] bool has_due_payment() const;

    // The key, and certificates that others show (signed_chain_certificates.cpp).
    [[nodiscard]] std::optional<std::size_t> position() const;
    [[nodiscard]] Decision next_decision() const;
    [[nodiscard]] bool is_key_active() const;
    void keep_record(Turn& turn) const;
    void detect_unknown_seal(Turn& turn, const Certificate& certificate);
    [[nodiscard]] bool learn_from(Turn& turn, std::span<const Certificate> certificates);
    [[nodiscard]] bool learn_from(Turn& turn, const Certificate& certificate);
    [[nodiscard]] bool note_conflict(Turn& turn, const Equivocation& conflict);
    [[nodiscard]] std::optional<Certificate> rival_of(const Certificate& certificate) const;

    // Epochs with a fixed proposer (signed_chain_fixed.cpp).
    [[nodiscard]] const FixedChoice::Proposal* open_proposal() const;
    [[nodiscard]] const FixedChoice::Proposal* proposal_for(const Peer& peer) const;
    [[nodiscard]] bool is_fixed_vote_due() const;
    [[nodiscard]] bool is_fixed_proposal_due() const;
    void propose_fixed(Turn& turn, FixedChoice& choice);
    void advance_fixed(Turn& turn, FixedChoice& choice);
    void time_fixed(Turn& turn);
    [[nodiscard]] bool learn_votes(Turn& turn, FixedChoice& choice, const Certificate& certificate);

    // Epochs with rounds (signed_chain_rounds.cpp).
    [[nodiscard]] const HeightRounds* rounds() const;
    [[nodiscard]] std::optional<std::size_t> voter() const;
    [[nodiscard]] std::optional<Ballot> due_vote(const HeightRounds& rounds) const;
    [[nodiscard]] bool is_proposal_due(const HeightRounds& rounds) const;
    void cast(Turn& turn, HeightRounds& rounds, Ballot ballot);
    void keep_rounds(Turn& turn, const HeightRounds& rounds);
    void restore_rounds(HeightRounds& rounds) const;
    void propose(Turn& turn, HeightRounds& rounds);
    void time_out(Turn& turn, HeightRounds& rounds);
    void advance_rounds(Turn& turn, HeightRounds& rounds);
    void time_rounds(Turn& turn, RoundsChoice& choice);
    [[nodiscard]] Verdict take_ballot(Turn& turn, HeightRounds& rounds, const Ballot& ballot);
    [[nodiscard]] Verdict take_proposed(Turn& turn, HeightRounds& rounds, const SignedBlock& given);

    // Votes of rounds between peers (signed_chain_relay.cpp).
    void take(Turn& turn, Peer& peer, const RoundVotes& message);
    void take(Turn& turn, Peer& peer, const GetProposedBlock& request);
    void charge_repeat(Turn& turn, Peer& peer, PeerView& view) const;
    void relay_votes(Turn& turn, RoundsChoice& choice);
    void send_votes(Turn& turn, const Peer& peer, RoundsChoice& choice,
                    std::vector<Ballot> ballots);
    void fetch_proposed(Turn& turn, RoundsChoice& choice, const Hash256& subject);

    // Statuses and certified blocks between peers (signed_chain_gossip.cpp).
    void take(Turn& turn, Peer& peer, const SigningStatus& status);
    void take(Turn& turn, Peer& peer, const GetSignedBlocks& request);
    void take(Turn& turn, Peer& peer, const SignedBlocks& answer);
    void learn_from_peer(Turn& turn, Peer& peer, bool with_handovers);
    [[nodiscard]] SigningStatus status_for(const Peer& peer, bool with_handovers) const;
    [[nodiscard]] PeerView* view_of_current(Turn& turn, Peer& peer);
    [[nodiscard]] bool is_current(const Peer& peer) const;
    [[nodiscard]] std::optional<Height> unaccepted_height(const PeerView& view) const;
    [[nodiscard]] bool has_news(const PeerView& view) const;
    void fetch(Turn& turn);
    void forget_gone_peers();

    // Which signers run, and where wallets are served (signed_chain_presence.cpp).
    void take(Turn& turn, Peer& peer, const RunningKeys& keys);
    void take(Turn& turn, Peer& peer, const WalletServers& told);
    void note_server(const ServerNotice& notice);
    void serve_at(std::uint64_t number, std::string url);
    void tell_presence(Turn& turn);
    void tell_servers(Turn& turn);
    void greet(Turn& turn, const Peer& peer) const;
    [[nodiscard]] RunningKeys running_keys() const;
    [[nodiscard]] bool sees_old_node() const;

    // Ordinary handovers (signed_chain_changes.cpp).
    void take(Turn& turn, Peer& peer, const SignerChange& change);
    void approve(Turn& turn, const Signers& signers);
    void restore_changes();
    void advance_changes(Turn& turn);
    [[nodiscard]] const SignerChange* ready_change() const;
    [[nodiscard]] bool keeps_rounds(const SignerChange& change) const;
    [[nodiscard]] Result<void> check_approvals(const SignerChange& change) const;

    // The wait after a start (signed_chain_start.cpp).
    void advance_start(Turn& turn);
    [[nodiscard]] bool has_met_awaited_peer() const;
    void note_other_epochs();
    void remember_peers(Turn& turn);
    void stop_awaiting(Turn& turn);
    void keep_notes(Turn& turn);

    // Files, and forced handovers (signed_chain_orders.cpp).
    void obey(Turn& turn, const SigningInput& input);
    void accept(Turn& turn, const Consent& consent);
    void force(Turn& turn, const Signers& signers);
    void resume(Turn& turn);
    void note_block(Turn& turn, const SignedBlock& block);
    [[nodiscard]] std::vector<SignedBlock> final_blocks_in_files() const;
    [[nodiscard]] Result<void> check_room() const;

    // Advice (signed_chain_advice.cpp).
    [[nodiscard]] bool is_conflict_settled_elsewhere() const;
    [[nodiscard]] bool is_behind_record() const;
    [[nodiscard]] bool has_closed_epoch() const;
    [[nodiscard]] bool is_named(PeerId peer) const;
    [[nodiscard]] bool is_split() const;
    [[nodiscard]] bool lacks_running_signers() const;

    ParticipantState& self_;

    // The chain.
    Epochs epochs_;
    std::optional<Certificate> tip_certificate_;  ///< genesis has none
    std::optional<Certificate> ahead_;  ///< the highest verified one above the tip, in this epoch
    std::optional<ConflictProof> proof_;
    std::optional<Rejoining> rejoining_;

    // The next block.
    std::variant<FixedChoice, RoundsChoice> choice_;
    PendingChanges changes_;
    Time gathers_until_;  ///< no new block is made before
    std::optional<Time> waits_since_;

    /// The gate of a network with a currency, and its last verdict.
    struct Floods {
        Floods(const Archive& archive, Time now) : gate(archive, now) {}

        FloodGate gate;
        FloodGate::Verdict verdict;
        std::pair<BlockIndex, std::size_t> seen{no_block, 0};  ///< tip, and size of the mempool
    };
    std::optional<Floods> floods_;

    // The key.
    std::optional<VoteRecord> record_;
    SignerNotes notes_;
    StartWait wait_;

    // The peers.
    std::map<PeerId, PeerView> peers_;
    std::optional<PeerId> asked_;  ///< no other peer is asked until its answer, or the alarm
    std::uint64_t last_place_ = 0;
    Presence presence_;

    Alarm sign_alarm_{TimerKind::sign};
    Alarm round_alarm_{TimerKind::end_round};
    Alarm flush_alarm_{TimerKind::flush_votes};
    Alarm fetch_alarm_{TimerKind::fetch_signed};
    Alarm presence_alarm_{TimerKind::tell_keys};
    Alarm hold_alarm_{TimerKind::end_hold};
    Agenda agenda_;
};

}  // namespace bezant
