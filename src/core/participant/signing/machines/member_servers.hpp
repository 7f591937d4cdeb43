// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/participant/signing/machines/club_links.hpp"

namespace bezant {

/// What a driver has found out about the servers of wallets.
struct ServerTrials {
    static constexpr std::size_t failure_bytes_max = 200;

    std::string page;  ///< the URL that the node's links open; empty if it knows no server
    std::optional<MachineId> page_machine{};  ///< that has signed this URL, if one ever has
    /// For each server that it has tried, a few words on what has failed, or an empty text.
    std::map<ServerId, std::string> failures{};

    friend bool operator==(const ServerTrials&, const ServerTrials&) = default;
};

void encode(Encoder& out, const ServerTrials& trials);
[[nodiscard]] ServerTrials decode_server_trials(Decoder& in);

/// The server of wallets on a machine of the club, or on this one.
struct MemberServer {
    enum class State : std::uint8_t {
        works,   ///< another machine has had its answer, or none can tell
        silent,  ///< its node runs, but its URL does not lead there
        off,
    };

    ServerNotice notice;
    MachineId machine = 0;
    bool is_own = false;
    bool is_signers = false;
    // Only `MemberServers::judged` sets the rest.
    State state{};
    bool is_confirmed = false;             ///< another machine has had its answer
    bool has_page = false;                 ///< another home may have the same URL
    bool is_usable = false;                ///< by members, from their page
    std::optional<std::string> failure{};  ///< of this node's own trial, if it has made one

    [[nodiscard]] bool has_answered_here() const { return failure && failure->empty(); }
};

/// Derives from the notices and the reports which servers the members can use
/// (docs/design/reach.md). Its only state is what the driver has told it last.
class MemberServers {
public:
    MemberServers(const ParticipantState& self, const CertifiedChain& chain, const PeerViews& peers,
                  const Presence& presence, const ClubMachines& machines, const ClubLinks& links)
        : self_(self),
          chain_(chain),
          peers_(peers),
          presence_(presence),
          machines_(machines),
          links_(links) {}

    void take(ServerTrials trials) { trials_ = std::move(trials); }
    [[nodiscard]] const ServerTrials& trials() const { return trials_; }

    /// Returns the servers whose URLs the signers, this node and its admitted peers have signed,
    /// in that order. A node may try no other.
    [[nodiscard]] std::vector<MemberServer> listed() const;
    /// Returns the same servers with their states.
    [[nodiscard]] std::vector<MemberServer> judged() const;
    /// Returns what the node's report says of the others' servers.
    [[nodiscard]] ServerAnswers own_answers() const;
    /// Returns the machines on which members' wallets can rely now: that of the page, and the
    /// signers', because a wallet adds no other server by itself. It returns nothing if nobody
    /// serves wallets, or if the driver tries no servers.
    [[nodiscard]] std::optional<std::vector<MachineId>> serving_machines() const;

private:
    [[nodiscard]] bool is_linked_at_its_url(const MemberServer& server) const;
    [[nodiscard]] const ServerAnswers* answers_of_page_machine() const;

    const ParticipantState& self_;
    const CertifiedChain& chain_;
    const PeerViews& peers_;
    const Presence& presence_;
    const ClubMachines& machines_;
    const ClubLinks& links_;

    ServerTrials trials_;
};

}  // namespace bezant
