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
#include "tests/support/keys.hpp"
#include "tests/support/temporary_folder.hpp"

namespace bezant::test {

/// Participants as in real nodes, each with its own archive, under a virtual clock. They exchange
/// only bytes, in order, on links with a delay and a bandwidth. A test may add strangers: peers
/// whose every message it chooses. Whole nodes are tested in tests/torture.
class ByteWorld {
public:
    struct Settings {
        Duration delay = milliseconds(10);
        std::size_t bytes_per_second = 10'000'000;  ///< of each link in each direction
        bool has_stores = false;
    };
    using Hears = std::function<void(const Bytes&)>;

    explicit ByteWorld(Parameters parameters) : ByteWorld(std::move(parameters), Settings{}) {}
    ByteWorld(Parameters parameters, const Settings& settings)
        : parameters_(std::move(parameters)),
          settings_(settings),
          now_(from_unix_seconds(parameters_.genesis.header.time + 1'000'000)) {}

    /// Parameters of a test network: sampled proof of work, and coins for each person in the
    /// genesis block.
    static Parameters network(std::size_t people, std::size_t coins_each) {
        std::vector<Output> allocation;
        for (std::size_t i = 0; i < people; ++i) {
            for (std::size_t coin = 0; coin < coins_each; ++coin)
                allocation.push_back({.amount = bezants(1), .owner = person(i).owner});
        }
        Parameters parameters = built_in_parameters("local", allocation).value();
        parameters.proof_of_work = ProofOfWork::sampled;
        parameters.coinbase_maturity = 2;
        return parameters;
    }
    static Person person(std::size_t number) { return Person{"person " + std::to_string(number)}; }

    std::size_t add(const ParticipantOptions& options = {}) {
        nodes_.push_back(std::make_unique<Node>(*this, nodes_.size(), options));
        nodes_.back()->start();
        return nodes_.size() - 1;
    }
    /// Restarts a participant: it keeps its store, and loses its pool and connections.
    void restart(std::size_t i) {
        while (!nodes_[i]->ends.empty()) cut(i, nodes_[i]->ends.begin()->first);
        nodes_[i]->start();
    }

    [[nodiscard]] const Participant& operator[](std::size_t i) const {
        return nodes_[i]->participant();
    }
    [[nodiscard]] Archive& archive(std::size_t i) { return nodes_[i]->archive(); }
    [[nodiscard]] const Parameters& parameters() const { return parameters_; }
    [[nodiscard]] std::size_t size() const { return nodes_.size(); }
    [[nodiscard]] Time now() const { return now_; }
    [[nodiscard]] BlockHash tip(std::size_t i) {
        return archive(i).blocks()[(*this)[i].chain().tip()].hash;
    }
    /// Describes the first connection between two participants that one of them ended for
    /// misconduct; empty if there is none. Strangers do not count.
    [[nodiscard]] const std::string& blamed() const { return blamed_; }

    /// The peers that a participant dropped for misconduct, with the reasons.
    [[nodiscard]] const std::map<PeerId, Misconduct>& dropped(std::size_t i) const {
        return nodes_[i]->dropped;
    }

    /// The memory of a participant and its facts, in bytes.
    [[nodiscard]] std::size_t memory_bytes(std::size_t i) {
        return archive(i).transactions().known_memory_bytes() + (*this)[i].memory_bytes();
    }

    /// Returns the id of the right one at the left, and that of the left one at the right.
    std::pair<PeerId, PeerId> connect(std::size_t left, std::size_t right) {
        const PeerId at_left = next_peer();
        const PeerId at_right = next_peer();
        nodes_[left]->ends[at_left] = {.node = right, .seen_as = at_right};
        nodes_[right]->ends[at_right] = {.node = left, .seen_as = at_left};
        happen(left, PeerConnected{.peer = at_left, .outbound = true});
        happen(right, PeerConnected{.peer = at_right, .outbound = false});
        return {at_left, at_right};
    }
    [[nodiscard]] bool are_connected(std::size_t left, std::size_t right) const {
        return std::ranges::any_of(nodes_[left]->ends,
                                   [&](const auto& end) { return end.second.node == right; });
    }
    void disconnect(std::size_t left, std::size_t right) {
        for (const auto& [peer, end] : std::map{nodes_[left]->ends})
            if (end.node == right) cut(left, peer);
    }
    /// Connects a stranger to a participant, and sends its Hello.
    PeerId stranger(std::size_t to, Height height = {},
                    std::optional<NetworkAddress> address = std::nullopt, Hears hears = {}) {
        const PeerId peer = next_peer();
        nodes_[to]->ends[peer] = {.node = std::nullopt, .seen_as = {}, .hears = std::move(hears)};
        happen(to, PeerConnected{.peer = peer, .outbound = false, .address = address});
        says(to, peer,
             Message{Hello{.version = protocol_version,
                           .genesis = parameters_.genesis_hash,
                           .nonce = peer.value,
                           .height = height}});
        return peer;
    }
    [[nodiscard]] bool is_connected(std::size_t to, PeerId stranger) const {
        return nodes_[to]->ends.contains(stranger);
    }
    void says(std::size_t to, PeerId stranger, const Bytes& bytes) {
        if (!is_connected(to, stranger)) return;
        Message message = decode_message(bytes, archive(to));
        happen(to, MessageArrived{.peer = stranger, .message = std::move(message)});
    }
    /// Sends a message of a stranger. It must not refer to facts by index.
    void says(std::size_t to, PeerId stranger, const Message& message) {
        says(to, stranger, encode_message(message, archive(to)));
    }
    /// Takes the messages that a stranger has received since the last call.
    std::vector<Bytes> heard(std::size_t from, PeerId stranger) {
        const auto end = nodes_[from]->ends.find(stranger);
        return end == nodes_[from]->ends.end() ? std::vector<Bytes>{}
                                               : std::exchange(end->second.heard, {});
    }

    void happen(std::size_t to, const Event& event) { nodes_[to]->handle(event); }
    void mine(std::size_t miner) { happen(miner, BlockGranted{}); }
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
        std::optional<std::size_t> node;  ///< nothing: a stranger
        PeerId seen_as;                   ///< this node's id at the other end
        Hears hears{};
        std::vector<Bytes> heard{};  ///< by a stranger without `hears`
        Time free_at{};              ///< when the link has sent all bytes so far
    };

    class Node final : public Effects {
    public:
        Node(ByteWorld& world, std::size_t number, const ParticipantOptions& options)
            : world_(world), number_(number), options_(options) {}

        void start() {
            ++lives_;
            if (world_.settings_.has_stores) {
                open_store();
            } else {
                unstored_.reset();
                archive_.emplace(world_.parameters_, verifier_);
                unstored_.emplace(*archive_, person(number_).key, options_, Random{number_ + 1});
            }
            handle(Started{});
        }
        void handle(const Event& event) {
            if (stored_) return stored_->handle(event, world_.now_, *this);
            unstored_->handle(event, world_.now_, *this);
        }
        [[nodiscard]] const Participant& participant() const {
            return stored_ ? stored_->participant() : *unstored_;
        }
        [[nodiscard]] Archive& archive() { return stored_ ? stored_->facts() : *archive_; }

        void send(PeerId peer, Message message) override {
            const auto end = ends.find(peer);
            if (end == ends.end()) return;
            const auto* block = std::get_if<BlockMessage>(&message);
            if (block != nullptr && stored_) archive().load(block->block);
            world_.deliver(end->second, encode_message(message, archive()));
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
        void store(BlockIndex block) override {
            if (stored_) stored_->store(block);
        }
        void notice(const Notice& notice) override {
            if (const auto* drop = std::get_if<PeerDropped>(&notice))
                dropped.emplace(drop->peer, drop->misconduct);
        }
        void mine(const MiningJob&) override {}
        void stop_mining() override {}
        void charge(Verification) override {}
        void dial(const NetworkAddress&) override {}

        std::map<PeerId, End> ends;
        std::map<PeerId, Misconduct> dropped;

    private:
        void open_store() {
            stored_.reset();
            if (!folder_) folder_.emplace();
            store::DatabaseOptions database;
            database.synced = false;
            auto ledger =
                store::StoredLedger::open(folder_->path(), world_.parameters_, database).value();
            node::ParticipantStart start{
                .signer = std::make_unique<SigningKey>(Person{std::to_string(number_)}.key),
                .options = options_,
                .seed = 1'000 * number_ + lives_,
                .peers = {AddressBook{AddressSecret{}, AddressBookLimits{}, AddressRealm::internet},
                          {}}};
            stored_ = node::StoredParticipant::open(std::move(ledger), world_.parameters_,
                                                    std::move(start))
                          .value();
        }

        ByteWorld& world_;
        std::size_t number_;
        ParticipantOptions options_;
        std::uint64_t lives_ = 0;
        std::optional<TemporaryFolder> folder_;
        std::unique_ptr<node::StoredParticipant> stored_;
        DirectVerifier verifier_;
        std::optional<Archive> archive_;
        std::optional<Participant> unstored_;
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
        if (!end.node && !end.hears) {
            end.heard.push_back(std::move(bytes));
        } else if (!end.node) {
            after(at - now_, [hears = end.hears, bytes = std::move(bytes)] { hears(bytes); });
        } else {
            after(at - now_, [this, node = *end.node, peer = end.seen_as,
                              bytes = std::move(bytes)] { says(node, peer, bytes); });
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
