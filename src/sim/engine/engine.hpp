// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "core/chain/archive.hpp"
#include "sim/engine/agreement.hpp"
#include "sim/engine/awaited_events.hpp"
#include "sim/engine/engine_listener.hpp"
#include "sim/engine/machine.hpp"
#include "sim/engine/timeline.hpp"
#include "sim/links/address_directory.hpp"
#include "sim/links/connected_peer.hpp"
#include "sim/links/connections.hpp"
#include "sim/links/obstacles.hpp"
#include "sim/mining/mining.hpp"
#include "sim/results/digest.hpp"
#include "sim/scenario.hpp"
#include "sim/workload/keys.hpp"

namespace bezant::sim {

/// How long after a disconnection for which an honest peer can be the reason the link is tried
/// again.
inline constexpr Duration reconnect_after = seconds(60);

/// How long a participant waits for an answer to its dial; as a deployed node.
inline constexpr Duration dial_time_max = seconds(5);

/// Drives the participants of a world: gives each its events in order, and carries out its effects.
/// It simulates links, restarts, disks, clocks and miners. It knows nothing of rounds, payments and
/// faults; other classes bring these about through its functions.
///
/// Connections are made where the graph has links. Where participants find each other
/// (DiscoverySettings), the graph only says whom each one knows at first, and connections are made
/// when participants dial each other. A pair may then have several connections, each over a link of
/// its own; the links are removed when the pair has no connection left.
///
/// A participant handles one event at a time. Verification and writing to disk take virtual time
/// (CostSettings): what the participant sends afterwards leaves that much later, and events that
/// arrive meanwhile wait.
class Engine {
public:
    /// All arguments must outlive the engine; the graph has a node for each participant.
    Engine(const Scenario& scenario, const Graph& graph, Archive& archive, const Keys& keys,
           EngineListener& listener);
    ~Engine();
    Engine(const Engine&) = delete;
    Engine& operator=(const Engine&) = delete;

    // State

    [[nodiscard]] const Scenario& scenario() const { return scenario_; }
    [[nodiscard]] Timeline& timeline() { return timeline_; }
    [[nodiscard]] const Timeline& timeline() const { return timeline_; }
    [[nodiscard]] Archive& archive() const { return archive_; }
    [[nodiscard]] const Agreement& agreement() const { return agreement_; }
    [[nodiscard]] std::uint32_t size() const {
        return static_cast<std::uint32_t>(machines_.size());
    }
    [[nodiscard]] bool is_running(ParticipantId who) const {
        return machines_[who].actor != nullptr;
    }
    /// Null while the participant does not run.
    [[nodiscard]] Actor* actor(ParticipantId who) const { return machines_[who].actor.get(); }
    /// Null while it does not run, and for an actor without a participant inside.
    [[nodiscard]] const Participant* participant(ParticipantId who) const;
    [[nodiscard]] bool is_honest(ParticipantId who) const;
    [[nodiscard]] std::uint64_t events() const { return events_; }
    [[nodiscard]] std::string digest() const { return digest_.to_text(); }
    /// The number of nonces that all miners have really tried.
    [[nodiscard]] std::uint64_t hashes_tried() const { return mining_->hashes_tried(); }
    [[nodiscard]] bool is_mining() const { return mining_on_; }
    /// How often all miners were switched off.
    [[nodiscard]] std::uint64_t mining_stops() const { return mining_stops_; }
    /// Whether a participant has seen two certified blocks of one height.
    [[nodiscard]] bool has_conflict() const { return has_conflict_; }
    /// Whether nothing is under way that will change anything by itself: no message but pings and
    /// addresses, no user's request, no event that waits for a busy participant.
    ///
    /// Where participants find each other, some are always dialling others. There, connections do
    /// not count, nor does what new peers tell each other of a ledger that both know (is_relevant).
    [[nodiscard]] bool is_quiet() const { return awaited_.empty(); }
    /// Whether this link carries messages, or will when it is tried again: both ends run, and it is
    /// neither cut, nor partitioned, nor refused for good by either end.
    [[nodiscard]] bool is_usable(Connections::EdgeIndex edge) const;
    /// Whether only a partition is in the way of this link, and an attacker at one end may cross
    /// it.
    [[nodiscard]] bool is_crossing(Connections::EdgeIndex edge) const;
    /// Says in plain words what keeps a link from being usable.
    [[nodiscard]] Sentence obstacle_of(Connections::EdgeIndex edge) const;
    /// Whether participants find each other, instead of having the graph's links.
    [[nodiscard]] bool has_discovery() const { return scenario_.discovery.on; }
    [[nodiscard]] const Obstacles& obstacles() const { return obstacles_; }
    /// The peers that a participant has open connections with, by their numbers.
    [[nodiscard]] std::vector<ConnectedPeer> neighbours(ParticipantId who) const {
        return connections_.peers_of(who);
    }
    /// The participant at the other end of a connection; nothing if this end is closed.
    [[nodiscard]] std::optional<ParticipantId> other_end(Connections::End end) const {
        if (!connections_.is_open(end)) return std::nullopt;
        const Edge ends = connections_.ends_of(connections_.edge(end));
        return ends.low == end.who ? ends.high : ends.low;
    }
    [[nodiscard]] const NetworkAddress& address_of(ParticipantId who) const {
        return directory_.home(who);
    }
    /// The number of links that exist, with a connection or without.
    [[nodiscard]] std::size_t link_count() const { return connections_.link_count(); }
    /// Grows whenever a link may have become unusable.
    [[nodiscard]] std::uint64_t links_lost() const { return links_lost_; }

    // Actions. All of them take effect by events, now or later.

    /// Starts a participant with what its disk has kept, and connects it to its running peers.
    void start(ParticipantId who);
    /// Stops a participant at once. What was under way to and from it is lost. It keeps what
    /// core/participant/keeping.hpp says.
    void crash(ParticipantId who);
    /// Stops a participant in good order: it saves all first.
    void leave(ParticipantId who);
    /// Sets how far the participant's clock is ahead of virtual time.
    void set_skew(ParticipantId who, Duration skew);
    /// Links between the two sides carry nothing until `heal`. `side` has the side of each
    /// participant.
    void partition(const std::vector<bool>& side);
    /// Ends the one partition that has these sides, or all if `side` is empty.
    void heal(const std::vector<bool>& side = {});
    /// Lets an attacker connect with honest participants across every partition. These connections
    /// end with the partition, and count as no path for others.
    void let_cross_partitions(ParticipantId who) { obstacles_.let_cross(who); }
    /// Cuts all links of a pair, or restores them. On a restored link both ends begin anew, even if
    /// one had refused the other for good: the dialler may have another identity.
    void set_cut(Edge pair, bool cut);
    // These change the network, which must be without discovery. A new link is not cut.
    void add_link(Edge pair, const LinkTraits& traits);
    void remove_link(Edge pair);
    [[nodiscard]] const Connections& links() const { return connections_; }
    /// Restores all links that are cut or refused. Partitions stay.
    void restore_all_links();
    /// Lets the participant answer at this address, too.
    void claim(ParticipantId who, const NetworkAddress& address) { directory_.claim(who, address); }
    /// Lets a participant's user tell it of these addresses.
    void introduce(ParticipantId who, std::vector<NetworkAddress> addresses);
    /// Switches the miners of all participants, those included that start later. Signers are always
    /// on.
    void switch_mining(bool on);
    /// Switches the miner of one participant.
    void switch_miner(ParticipantId who, bool on);
    /// Switches a miner off, and drops the blocks that it finds until it has learned of that.
    void stop_miner(ParticipantId who);
    /// Changes the hash rate of one participant (Mining::set_rate).
    void set_hash_rate(ParticipantId who, HashRate rate) { mining_->set_rate(who, rate); }
    void order(ParticipantId payer, const PayOrder& order, Time at);
    void submit(ParticipantId at_whom, TransactionIndex payment, Time at);
    void poke(ParticipantId who, std::uint64_t tag, Time at);
    /// Lets the listener hear of this event at `at`.
    void schedule_for_world(Time at, const WorldEvent& event);

    /// Handles the next event; there must be one.
    void step();

    /// Lets the archive forget what is below `block`, on which all running participants must build
    /// (Agreement::common_ancestor), but for what they or events to come refer to. To be called
    /// between two events.
    void prune_below(BlockIndex block);

private:
    friend class EventPrefetch;
    class EventEffects;

    /// Schedules an event whose content is a `Content` with these members. It is constructed in its
    /// slot in the queue.
    template <class Content, class... Members>
    void schedule(Time at, EventKind kind, ParticipantId to, ParticipantId from,
                  Members&&... members) {
        EventContent& content = timeline_.schedule(at, kind, to, from);
        awaited_.add(content.emplace<Content>(std::forward<Members>(members)...));
    }
    /// Frees the slot of an event that has been handled or dropped.
    void release(const Timeline::Queue::Popped& popped);

    // Events that no participant is given
    void react(ParticipantId who, const DiskSynced& synced);
    void react(ParticipantId who, const DialArrival& dial);
    void react(ParticipantId who, const WorkDone& done);
    void react(ParticipantId who, const SearchSlice& slice);
    void react(ParticipantId who, const LinkRetry& retry);
    void react(ParticipantId who, const WorldEvent& event);

    // Whether an event still reaches the participant, which runs
    [[nodiscard]] bool reaches(ParticipantId who, const UserRequest& request) const;
    [[nodiscard]] bool reaches(ParticipantId who, const LocalEvent& local) const;
    [[nodiscard]] bool reaches(ParticipantId who, const ConnectionChange& change);
    [[nodiscard]] bool reaches(ParticipantId who, const Delivery& delivery) const;
    [[nodiscard]] bool reaches(ParticipantId who, const MiningSuccess& success);
    [[nodiscard]] bool reaches(ParticipantId who, const Poke& poke) const;

    // Events on their way to participants
    void arrive(const Timeline::Queue::Popped& popped);
    void handle(const Timeline::Queue::Popped& popped);
    void deliver(const EventOrder& order, Delivery& delivery);
    void give(const EventOrder& order, const Event& event);
    void give(const EventOrder& order, const Poke& poke);
    template <class Action>
    void let_act(ParticipantId who, const Action& action);
    void retarget(ParticipantId who);
    void miner_switched(ParticipantId who, bool on);
    void take_from_inbox(ParticipantId who);
    void wait_until_idle(ParticipantId who);
    void note_tip(ParticipantId who);

    // Messages that keep the world from being quiet
    [[nodiscard]] bool is_relevant(ParticipantId from, ParticipantId to,
                                   const Message& message) const;
    [[nodiscard]] bool lacks_tip_of(ParticipantId who, ParticipantId other) const;

    // Restarts
    void seat_actor(ParticipantId who);
    void give_signing_files(ParticipantId who);
    void restore_payments(const EventOrder& order);
    void save_when_due(ParticipantId who);
    void save(ParticipantId who);
    void save_addresses(ParticipantId who, const Participant& participant);
    void drop_inbox(ParticipantId who);

    // Connections
    [[nodiscard]] bool can_connect(Edge pair) const;
    void connect_if_possible(Connections::EdgeIndex edge);
    void disconnect(Connections::EdgeIndex edge);
    void note_closing(Connections::EdgeIndex edge);
    void drop_peer(Connections::End end, Misconduct why, Time leave);

    // Discovery: participants that find each other
    void prepare_discovery(ParticipantId who, Seat& seat);
    void introduce_by_graph(ParticipantId who);
    void dial(ParticipantId who, const NetworkAddress& address, Time at);
    void finish_dial(ParticipantId dialler, const NetworkAddress& address);
    void connect_dial(Connections::EdgeIndex edge, ParticipantId dialler,
                      const NetworkAddress& address);
    [[nodiscard]] LinkTraits traits_of(Edge pair) const;
    [[nodiscard]] Connections::EdgeIndex idle_link(Edge pair);
    void remove_idle_links(Edge pair);

    const Scenario& scenario_;
    const Graph& graph_;
    Archive& archive_;
    const Keys& keys_;
    EngineListener& listener_;
    Random random_;
    Random disk_random_;
    Timeline timeline_;
    Connections connections_;
    Obstacles obstacles_;
    Agreement agreement_;
    RunDigest digest_;
    std::unique_ptr<Mining> mining_;
    std::vector<Machine> machines_;
    AddressDirectory directory_;
    AwaitedEvents awaited_;
    std::uint64_t events_ = 0;
    std::uint64_t links_lost_ = 0;
    std::uint64_t mining_stops_ = 0;
    bool mining_on_;
    bool has_conflict_ = false;
    bool is_restoring_ = false;  ///< a participant gets the payments that it has kept
};

}  // namespace bezant::sim
