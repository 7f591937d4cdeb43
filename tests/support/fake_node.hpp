// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <algorithm>
#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "node/running_node.hpp"
#include "tests/support/block_builder.hpp"
#include "tests/support/keys.hpp"

namespace bezant::test {

/// A node without network, disk and clock: one participant on an archive in memory, with coins of 1
/// BZT in the genesis block of the network `local`, or of another built-in one. Requests to
/// connect, ban and so on are only recorded.
class FakeNode final : public node::RunningNode {
public:
    explicit FakeNode(std::size_t coins = 10, std::string_view network = "local")
        : archive_(parameters_with(coins, network), verifier_),
          participant_(archive_, owner.key, ParticipantOptions{}, Random{1}),
          effects_(*this) {
        about_ = {.version = "1.2.3",
                  .data_folder = "/nowhere",
                  .identity = owner.public_key,
                  .started_at = now_,
                  .listens_at = {{.host = ipv4_host(127, 0, 0, 1), .port = 27'333}}};
        handle(Started{});
    }

    [[nodiscard]] const node::NodeAbout& about() const override { return about_; }
    [[nodiscard]] Time now() const override { return now_; }
    [[nodiscard]] const Participant& participant() const override { return participant_; }
    [[nodiscard]] const Archive& archive() const override { return archive_; }
    std::optional<std::vector<SpentCoin>> spent_by(BlockIndex block) override {
        if (!participant_.chain().is_on_best_chain(block)) return std::nullopt;
        return archive_.effect_of(block).spent;
    }
    /// Visits no coin: the functional tests compare those of real stores.
    void each_coin(const std::function<bool(const OutPoint&, const Coin&)>& /*visit*/) override {}
    [[nodiscard]] bool withholds_work() const override { return participant_.is_catching_up(); }
    void load(BlockIndex block) override { archive_.load(block); }
    TransactionIndex add_transaction(Transaction transaction) override {
        return archive_.add_transaction(std::move(transaction));
    }
    void verify_together(std::span<const Transaction> /*payments*/) override {}
    std::optional<CoinIndex> find_coin(const OutPoint& outpoint) override {
        return archive_.find_coin(outpoint);
    }
    void handle(const Event& event) override { participant_.handle(event, now_, effects_); }
    [[nodiscard]] std::vector<node::PeerReport> peers() const override { return neighbours; }
    void keep_dialling(const node::PeerName& address) override {
        dials.push_back(address);
        dialled_.push_back(address);
    }
    void dial_once(const node::PeerName& address) override { dials.push_back(address); }
    bool stop_dialling(const node::PeerName& address) override {
        return std::erase(dialled_, address) != 0;
    }
    [[nodiscard]] std::vector<node::PeerName> dialled() const override { return dialled_; }
    bool disconnect(PeerId peer) override {
        return std::erase_if(neighbours, [&](const auto& each) { return each.id == peer; }) != 0;
    }
    [[nodiscard]] std::vector<node::BanReport> bans() const override { return bans_; }
    void ban(const Host& host, Duration length) override {
        bans_.push_back({.host = host, .since = now_, .until = now_ + length});
    }
    bool lift_ban(const Host& host) override {
        return std::erase_if(bans_, [&](const auto& each) { return each.host == host; }) != 0;
    }
    [[nodiscard]] node::MiningReport mining() const override {
        return {.threads = threads_, .hashes_per_second = 1'000.0 * threads_};
    }
    node::NodeWallet* wallet() override { return nullptr; }
    const store::LedgerIndex* index() override { return kept_index; }
    void mine(unsigned threads) override { threads_ = threads; }
    void add_listener(node::NodeListener& listener) override { listeners.push_back(&listener); }
    void remove_listener(node::NodeListener& listener) override {
        std::erase(listeners, &listener);
    }
    void stop() override { stopped = true; }

    // What a test can let happen.
    void wait(Duration span) { now_ = now_ + span; }
    /// Makes a valid block on this parent, and lets it arrive from a peer.
    BlockIndex extend(BlockIndex parent, std::vector<Transaction> payments = {}, Amount fees = {}) {
        const BlockNode& node = archive_.blocks()[parent];
        const Block block = make_block({node.hash, next(node.height), node.header.time + ++blocks_,
                                        archive_.parameters().target_limit},
                                       miner, std::move(payments), fees, archive_.parameters());
        const BlockIndex index = archive_.add_block(block).value();
        arrive(BlockMessage{.block = index});
        return index;
    }
    BlockIndex extend(std::vector<Transaction> payments = {}, Amount fees = {}) {
        return extend(participant_.chain().tip(), std::move(payments), fees);
    }
    /// Makes a block on this parent, and lets only its header arrive.
    BlockIndex announce(BlockIndex parent) {
        const BlockNode& node = archive_.blocks()[parent];
        const Block block = make_block({node.hash, next(node.height), node.header.time + ++blocks_,
                                        archive_.parameters().target_limit},
                                       miner, {}, {}, archive_.parameters());
        const BlockIndex index = archive_.add_header(block.header).value();
        arrive(Headers{.headers = {index}});
        return index;
    }
    /// Removes the bodies of the blocks below this one from memory. There is no disk that has them.
    void forget_below(BlockIndex block) { archive_.forget_settled(block, {}); }
    [[nodiscard]] Spend coin(std::uint32_t number) const {
        return coin_of(archive_.parameters().genesis.transactions.front(), number, owner);
    }
    /// A payment of a whole coin, less the fee.
    [[nodiscard]] Transaction payment(const Spend& spend, const Person& to,
                                      Amount fee = Amount{1'000}) const {
        return make_payment(std::span{&spend, 1},
                            {{Amount{spend.coin.amount.value - fee.value}, to.owner}},
                            archive_.parameters());
    }
    node::PeerReport& neighbour(std::uint32_t id, const NetworkAddress& address) {
        node::PeerReport peer;
        peer.id = PeerId{id};
        peer.address = address;
        peer.connected_at = now_;
        return neighbours.emplace_back(peer);
    }

    const Person owner{"owner"};
    const Person miner{"miner"};
    std::vector<node::PeerReport> neighbours;
    std::vector<node::PeerName> dials;  ///< all addresses that the node was asked to connect to
    std::vector<node::NodeListener*> listeners;
    const store::LedgerIndex* kept_index = nullptr;
    bool stopped = false;

private:
    /// Passes notices to the listeners, and ignores all other effects.
    class Sink final : public Effects {
    public:
        explicit Sink(FakeNode& node) : node_(node) {}

        void send(PeerId /*peer*/, Message /*message*/) override {}
        void disconnect(PeerId /*peer*/, Misconduct /*why*/) override {}
        void set_timer(Timer /*timer*/, Time /*at*/) override {}
        void store(BlockIndex /*block*/) override {}
        void mine(const MiningJob& /*job*/) override {}
        void stop_mining() override {}
        void charge(Verification /*work*/) override {}
        void notice(const Notice& notice) override {
            for (node::NodeListener* listener : node_.listeners)
                listener->noticed(notice, node_.now_);
        }
        void dial(const NetworkAddress& /*address*/) override {}

    private:
        FakeNode& node_;
    };

    Parameters parameters_with(std::size_t coins, std::string_view network) const {
        const std::vector<Output> allocation(coins, Output{bezants(1), owner.owner});
        return built_in_parameters(network, allocation).value();
    }

    /// Lets a message arrive from a peer, which is connected first if necessary.
    void arrive(Message message) {
        if (!met_) {
            handle(PeerConnected{.peer = stranger_});
            handle(MessageArrived{stranger_, Hello{.version = protocol_version,
                                                   .genesis = archive_.parameters().genesis_hash,
                                                   .nonce = 4711,
                                                   .height = {}}});
            met_ = true;
        }
        handle(MessageArrived{stranger_, std::move(message)});
    }

    static constexpr PeerId stranger_{1'000};

    DirectVerifier verifier_;
    Archive archive_;
    Participant participant_;
    Sink effects_;
    node::NodeAbout about_;
    Time now_ = from_unix_seconds(1'767'230'000);
    bool met_ = false;
    std::uint32_t blocks_ = 0;
    unsigned threads_ = 0;
    std::vector<node::PeerName> dialled_;
    std::vector<node::BanReport> bans_;
};

}  // namespace bezant::test
