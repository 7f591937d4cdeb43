// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/participant/condition.hpp"
#include "core/participant/signing/gossip/block_gossip.hpp"
#include "core/participant/signing/gossip/report_gossip.hpp"
#include "core/participant/signing/gossip/vote_gossip.hpp"
#include "core/participant/signing/recovery/recovery.hpp"

namespace bezant {

/// Payments that wait for longer are reported.
inline constexpr Duration signing_patience = seconds(3);
/// No advice names `force` before an outage has lasted so long.
inline constexpr Duration outage_before_force = seconds(3'600);

/// Takes the place of the miner, and of the relay of headers and blocks, on a signed network. It
/// only connects its parts: it gives each event to one of them, and then lets all do what is due.
/// Each part uses only those that are declared before it. docs/design/signed.md has the invariants.
class SignedChain {
public:
    explicit SignedChain(ParticipantState& self);
    SignedChain(const SignedChain&) = delete;
    SignedChain& operator=(const SignedChain&) = delete;
    ~SignedChain() = default;

    /// Reads the epochs of the participant's stored chain. Linear in its headers.
    void recall();
    /// Handles any event of the participant, and passes on those that are not about blocks.
    void handle(Turn& turn, const Event& event);

    [[nodiscard]] const CertifiedChain& certified() const { return chain_; }
    [[nodiscard]] const Epochs& epochs() const { return chain_.epochs(); }
    [[nodiscard]] const Voter& voter() const { return voter_; }
    [[nodiscard]] const PeerViews& peers() const { return peers_; }
    [[nodiscard]] const Presence& presence() const { return presence_; }
    [[nodiscard]] const ClubMachines& machines() const { return machines_; }
    [[nodiscard]] const ClubLinks& links() const { return links_; }
    [[nodiscard]] const MemberServers& servers() const { return servers_; }
    [[nodiscard]] const Disputes& disputes() const { return disputes_; }
    [[nodiscard]] const FloodWatch& floods() const { return floods_; }
    [[nodiscard]] const Handovers& handovers() const { return handovers_; }
    [[nodiscard]] const Consensus& consensus() const { return consensus_; }
    [[nodiscard]] const Recovery& recovery() const { return recovery_; }

    // Which signers are needed, and which answer (signed_chain_quorum.cpp).

    /// Whether payments have waited too long.
    [[nodiscard]] bool is_late(Time now) const {
        return waits_since_ && now - *waits_since_ >= signing_patience;
    }
    /// Returns the keys whose next vote or proposal is missing. The list is never empty.
    [[nodiscard]] Signers awaited() const;
    /// Returns the present signers whose nodes answer, and are at most three connections away,
    /// whose keys sign in this epoch and, with rounds, who have voted in the last block or since. A
    /// follower gets few votes, and asks for them only of signers who make no reports.
    [[nodiscard]] Signers reachable() const;
    /// Returns how many more machines may fail, whichever they are, before payments at this node
    /// wait, or members have no server left. It is negative if payments would wait already.
    [[nodiscard]] int failures_tolerated() const;
    /// Whether a payment waits for signers, rather than for the flood gate.
    [[nodiscard]] bool awaits_signers(Time now) const;

    // The node's health (signed_chain_conditions.cpp).

    /// Whether it knows of blocks above its tip, other than one that is on its way.
    [[nodiscard]] bool lacks_blocks() const;
    /// Returns all stalls that apply, in the order in which the operator must mend them.
    [[nodiscard]] std::vector<ConditionKind> stalls(Time now) const;
    /// Returns the first stall and all other conditions, by the order of the kinds. If none is a
    /// problem, a payment at this node becomes final. It costs more than `stalls`.
    [[nodiscard]] std::vector<Condition> conditions(Time now) const;
    /// Returns for how long the node has had a stall or no quorum, since its start at most. No
    /// clock decides that.
    [[nodiscard]] Duration outage() const { return outage_; }

private:
    [[nodiscard]] CertifiedChain::Hooks chain_hooks();
    void route(Turn& turn, const Event& event);
    void take(Turn& turn, Peer& peer, const SigningContent& content);
    void on_timer(Turn& turn, const Timer& timer);
    void obey(Turn& turn, const SigningInput& input);
    void advance(Turn& turn);
    void begin_height();
    void overrule_stop(Turn& turn, const SigningInput& input);
    void obey_about_machine(Turn& turn, const SigningInput& input);
    void obey_about_servers(const Turn& turn, const SigningInput& input);
    void obey_about_copy(Turn& turn, const SigningInput& input);
    [[nodiscard]] bool lacks_running_signers() const;
    [[nodiscard]] int spare_among(const Signers& keys) const;
    [[nodiscard]] bool lacks_quorum() const { return spare_among(reachable()) < 0; }
    [[nodiscard]] std::optional<Condition> condition_of_quorum() const;
    [[nodiscard]] std::vector<Condition> conditions_of_servers() const;

    ParticipantState& self_;
    Agenda agenda_;
    CertifiedChain chain_;
    Voter voter_;
    PeerViews peers_{self_, chain_};
    Presence presence_{self_, agenda_, chain_, voter_, peers_};
    FloodWatch floods_{self_, chain_};
    ClubMachines machines_{chain_, voter_, peers_};
    ClubLinks links_{self_, chain_, peers_, presence_, machines_};
    MemberServers servers_{self_, chain_, peers_, presence_, machines_, links_};
    Disputes disputes_{chain_, voter_, peers_, machines_, links_};
    Handovers handovers_{chain_, voter_, peers_, presence_, [this] { return reachable(); }};
    Consensus consensus_{self_, agenda_, chain_, voter_, floods_, {handovers_, peers_, links_}};
    BlockGossip block_gossip_{self_, agenda_, chain_, consensus_, peers_};
    VoteGossip vote_gossip_{self_, agenda_, chain_, voter_, consensus_, peers_};
    ReportGossip report_gossip_{
        self_, agenda_, chain_, voter_, peers_, {machines_, links_, disputes_}, servers_};
    Recovery recovery_{
        self_, chain_, voter_, consensus_, peers_, presence_, {machines_, links_, disputes_}};
    Duration outage_;
    std::optional<Time> waits_since_;  ///< when work began to wait at this height
};

}  // namespace bezant
