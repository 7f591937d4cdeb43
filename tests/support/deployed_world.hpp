// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <algorithm>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "core/base/check.hpp"
#include "core/participant/messages/message_codec.hpp"
#include "node/driver/stored_participant.hpp"
#include "tests/support/block_builder.hpp"
#include "tests/support/temporary_folder.hpp"

namespace bezant::test {

/// Participants as in real nodes, each with its own store and archive, under a virtual clock. They
/// exchange only bytes, in order, on links with a delay and a bandwidth. A test may add peers of
/// its own, which send bytes to a participant and receive its messages.
class DeployedWorld {
public:
    struct Settings {
        Duration delay = milliseconds(50);
        std::size_t bytes_per_second = 10'000'000;  ///< of each link in each direction
        ParticipantOptions options{};
    };
    using Hears = std::function<void(const Bytes&)>;

    DeployedWorld(Parameters parameters, const Settings& settings)
        : parameters_(std::move(parameters)),
          settings_(settings),
          now_(from_unix_seconds(parameters_.genesis.header.time + 1'000'000)) {}

    std::size_t add() {
        nodes_.push_back(std::make_unique<Node>(*this, nodes_.size()));
        nodes_.back()->start();
        return nodes_.size() - 1;
    }
    /// Restarts a participant: it keeps its store, and loses its pool and connections.
    void restart(std::size_t i) {
        while (!nodes_[i]->ends.empty()) cut(i, nodes_[i]->ends.begin()->first);
        nodes_[i]->start();
    }

    [[nodiscard]] const Participant& operator[](std::size_t i) const {
        return nodes_[i]->life->participant();
    }
    [[nodiscard]] Archive& archive(std::size_t i) { return nodes_[i]->life->facts(); }
    [[nodiscard]] const Parameters& parameters() const { return parameters_; }
    [[nodiscard]] std::size_t size() const { return nodes_.size(); }
    [[nodiscard]] Time now() const { return now_; }
    [[nodiscard]] BlockHash tip(std::size_t i) {
        return archive(i).blocks()[(*this)[i].chain().tip()].hash;
    }
    /// Describes the first connection between two participants that one of them ended for
    /// misconduct; empty if there is none. Peers of a test do not count.
    [[nodiscard]] const std::string& blamed() const { return blamed_; }

    /// The memory of a participant and its facts, in bytes.
    [[nodiscard]] std::size_t memory_bytes(std::size_t i) {
        return archive(i).transactions().known_memory_bytes() + (*this)[i].memory_bytes();
    }

    void connect(std::size_t left, std::size_t right) {
        const PeerId at_left = next_peer();
        const PeerId at_right = next_peer();
        nodes_[left]->ends[at_left] = {.node = right, .seen_as = at_right};
        nodes_[right]->ends[at_right] = {.node = left, .seen_as = at_left};
        happen(left, PeerConnected{.peer = at_left, .outbound = true});
        happen(right, PeerConnected{.peer = at_right, .outbound = false});
    }
    [[nodiscard]] bool are_connected(std::size_t left, std::size_t right) const {
        return std::ranges::any_of(nodes_[left]->ends,
                                   [&](const auto& end) { return end.second.node == right; });
    }
    void disconnect(std::size_t left, std::size_t right) {
        for (const auto& [peer, end] : std::map{nodes_[left]->ends})
            if (end.node == right) cut(left, peer);
    }
    /// Connects a peer of the test to a participant, and sends its Hello. `hears` gets each message
    /// that the participant sends to it.
    PeerId dial(std::size_t to, Hears hears) {
        const PeerId peer = next_peer();
        nodes_[to]->ends[peer] = {.node = std::nullopt, .seen_as = {}, .hears = std::move(hears)};
        happen(to, PeerConnected{.peer = peer, .outbound = false});
        say(to, peer,
            encode_message(Hello{.version = protocol_version,
                                 .genesis = parameters_.genesis_hash,
                                 .nonce = peer.value,
                                 .height = {}},
                           archive(to)));
        return peer;
    }
    [[nodiscard]] bool is_connected(std::size_t to, PeerId peer) const {
        return nodes_[to]->ends.contains(peer);
    }
    void say(std::size_t to, PeerId peer, const Bytes& bytes) {
        if (!is_connected(to, peer)) return;
        Message message = decode_message(bytes, archive(to));
        happen(to, MessageArrived{.peer = peer, .message = std::move(message)});
    }

    void happen(std::size_t to, const Event& event) {
        nodes_[to]->life->handle(event, now_, *nodes_[to]);
    }
    void pay(std::size_t to, const Transaction& payment) {
        happen(to, PaymentSubmitted{archive(to).add_transaction(payment)});
    }
    void run_for(Duration span) {
        const Time end = now_ + span;
        while (!queue_.empty() && queue_.begin()->first.first <= end) {
            now_ = queue_.begin()->first.first;
            const auto action = std::move(queue_.begin()->second);
            queue_.erase(queue_.begin());
            action();
        }
        now_ = end;
    }
    void after(Duration span, std::function<void()> action) {
        queue_.emplace(std::pair{now_ + span, ++sequence_}, std::move(action));
    }

private:
    struct End {
        std::optional<std::size_t> node;  ///< nothing: a peer of the test
        PeerId seen_as;                   ///< this node's id at the other end
        Hears hears{};
        Time free_at{};  ///< when the link has sent all bytes so far
    };

    class Node final : public Effects {
    public:
        Node(DeployedWorld& world, std::size_t number) : world_(world), number_(number) {}

        void start() {
            life.reset();
            ++lives_;
            store::DatabaseOptions database;
            database.synced = false;
            auto ledger =
                store::StoredLedger::open(folder_.path(), world_.parameters_, database).value();
            node::ParticipantStart start{
                .signer = std::make_unique<SigningKey>(Person{std::to_string(number_)}.key),
                .options = world_.settings_.options,
                .seed = 1'000 * number_ + lives_,
                .peers = {AddressBook{AddressSecret{}, AddressBookLimits{}, AddressRealm::internet},
                          {}}};
            life = node::StoredParticipant::open(std::move(ledger), world_.parameters_,
                                                 std::move(start))
                       .value();
            world_.happen(number_, Started{});
        }

        void send(PeerId peer, Message message) override {
            const auto end = ends.find(peer);
            if (end == ends.end()) return;
            if (const auto* block = std::get_if<BlockMessage>(&message))
                life->facts().load(block->block);
            world_.deliver(end->second, encode_message(message, life->archive()));
        }
        void disconnect(PeerId peer, Misconduct why) override {
            if (!ends.contains(peer)) return;
            if (ends.at(peer).node && world_.blamed_.empty())
                world_.blamed_ = std::to_string(number_) + " ended the connection with " +
                                 std::to_string(*ends.at(peer).node) + ": " +
                                 std::string{to_text(why)};
            world_.hang_up(ends.at(peer));
            ends.erase(peer);
        }
        void set_timer(Timer timer, Time at) override {
            world_.after(std::max(at - world_.now_, Duration{}), [this, timer, life = lives_] {
                if (life == lives_) world_.happen(number_, TimerFired{timer});
            });
        }
        void store(BlockIndex block) override { life->store(block); }
        void notice(const Notice&) override {}
        void mine(const MiningJob&) override {}
        void stop_mining() override {}
        void charge(Verification) override {}
        void dial(const NetworkAddress&) override {}

        std::map<PeerId, End> ends;
        std::unique_ptr<node::StoredParticipant> life;

    private:
        DeployedWorld& world_;
        std::size_t number_;
        TemporaryFolder folder_;
        std::uint64_t lives_ = 0;
    };

    PeerId next_peer() { return PeerId{++peers_}; }

    /// Sends so many bytes on a link, and returns when they arrive.
    Time carry(End& end, std::size_t bytes) {
        const auto taken =
            static_cast<std::int64_t>(bytes * 1'000'000 / settings_.bytes_per_second);
        end.free_at = std::max(end.free_at, now_) + Duration{taken};
        return end.free_at + settings_.delay;
    }
    void deliver(End& end, Bytes bytes) {
        const Time at = carry(end, bytes.size());
        if (!end.node) {
            after(at - now_, [hears = end.hears, bytes = std::move(bytes)] { hears(bytes); });
        } else {
            after(at - now_, [this, node = *end.node, peer = end.seen_as,
                              bytes = std::move(bytes)] { say(node, peer, bytes); });
        }
    }
    /// Tells the other side that the connection has ended, after all that was sent before has
    /// arrived.
    void hang_up(End& end) {
        if (!end.node) return;
        after(carry(end, 0) - now_, [this, node = *end.node, peer = end.seen_as] {
            if (nodes_[node]->ends.erase(peer) != 0) happen(node, PeerDisconnected{.peer = peer});
        });
    }
    void cut(std::size_t node, PeerId peer) {
        hang_up(nodes_[node]->ends.at(peer));
        nodes_[node]->ends.erase(peer);
        happen(node, PeerDisconnected{.peer = peer});
    }

    Parameters parameters_;
    Settings settings_;
    Time now_;
    std::string blamed_;
    std::vector<std::unique_ptr<Node>> nodes_;
    std::map<std::pair<Time, std::uint64_t>, std::function<void()>> queue_;
    std::uint64_t sequence_ = 0;
    std::uint32_t peers_ = 0;
};

}  // namespace bezant::test
