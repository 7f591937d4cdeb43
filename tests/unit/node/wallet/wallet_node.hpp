// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "core/participant/messages/message_codec.hpp"
#include "node/store/ledger_storage.hpp"
#include "node/wallet/live_wallet.hpp"
#include "tests/support/temporary_folder.hpp"
#include "tests/support/test_network.hpp"
#include "tests/unit/core/keys/wallets.hpp"
#include "tests/unit/node/wallet/naive_wallet.hpp"

namespace bezant::node {

/// A second copy of participant 0 of a simulated network, as it is deployed: with its own archive
/// and store, and a wallet. It gets every event that participant 0 gets.
class WalletNode {
public:
    static constexpr std::string_view password = "correct horse";

    explicit WalletNode(test::TestNetwork& network) : network_(network) {
        const BlockHash& genesis = network.archive().parameters().genesis_hash;
        file_ = keys::make_wallet_file(genesis, keys::keyring_of(7), keys::secret_of(7), password,
                                       keys::cheap_lock())
                    .value();
        network.witness = [this](std::size_t to, const Event& event, Time now) {
            if (to == 0) happen(event, now);
        };
        start();
        happen(Started{}, network.now());
    }

    [[nodiscard]] LiveWallet& wallet() { return *running_->wallet; }
    [[nodiscard]] Participant& participant() { return *running_->participant; }
    [[nodiscard]] Archive& archive() { return running_->archive; }
    [[nodiscard]] const keys::WalletFile& file() const { return file_; }
    /// Uses this wallet file from the next start on.
    void use(keys::WalletFile file) { file_ = std::move(file); }
    void unlock() {
        const auto seed = keys::secret_of(7).seed();
        CHECK(wallet().unlock(seed, network_.now() + seconds(60)), "it opens");
    }

    /// Restarts the node, both here and in the network.
    void restart() {
        network_.crash(0);
        file_ = wallet().file();
        network_.start(0);
        for (std::size_t other = 1; other < network_.size(); ++other) network_.connect(0, other);
    }

    /// Pays, or returns nothing if that is impossible.
    std::optional<Transaction> pay(const SendOrder& order) {
        auto payment = wallet().pay(order, random_, network_.now());
        if (!payment) return std::nullopt;
        hand_in(*payment);
        return *payment;
    }
    void hand_in(const Transaction& payment) {
        network_.happen(0, PaymentSubmitted{network_.archive().add_transaction(payment)});
    }
    PublicKeyHash address() {
        keys::WalletFile file = wallet().file();
        const auto issued = keys::issue_address(file);
        wallet().note_issued(file.keys);
        if (issued) last_address_ = *issued;
        return last_address_;
    }

    /// Computes what the wallet should know.
    [[nodiscard]] NaiveWallet naive() {
        std::vector<BlockIndex> way;
        const BlockHash& tip = archive().blocks()[participant().chain().tip()].hash;
        BlockIndex block = network_.archive().blocks().find(tip).value();
        for (; block != no_block; block = network_.archive().blocks()[block].parent)
            way.insert(way.begin(), block);
        blocks_.clear();
        for (const BlockIndex each : way) blocks_.push_back(network_.archive().assemble(each));
        std::vector<const Block*> chain;
        for (const Block& each : blocks_) chain.push_back(&each);
        return {chain, owners_of(wallet().keyring().keys())};
    }
    [[nodiscard]] std::vector<Transaction> pool() {
        std::vector<Transaction> payments;
        for (const TransactionIndex payment : participant().mempool().payments())
            payments.push_back(archive().transactions()[payment].transaction);
        return payments;
    }

    std::vector<WalletNotice> notices;
    /// Takes effect at the next start.
    std::size_t waiting_of_others_max = waiting_of_others_default;

private:
    /// Stores blocks and passes notices to the wallet.
    class WalletEffects final : public Effects {
    public:
        explicit WalletEffects(WalletNode& node) : node_(node) {}

        void send(PeerId, Message message) override {
            if (const auto* block = std::get_if<BlockMessage>(&message))
                node_.archive().load(block->block);
        }
        void disconnect(PeerId, Misconduct) override {}
        void set_timer(Timer, Time) override {}
        void store(BlockIndex block) override {
            CHECK(node_.running_->storage.append(block), "it fits");
        }
        void mine(const MiningJob&) override {}
        void stop_mining() override {}
        void charge(Verification) override {}
        void notice(const Notice& notice) override {
            node_.wallet().noticed(notice, node_.network_.now());
        }
        void dial(const NetworkAddress&) override {}

    private:
        WalletNode& node_;
    };

    struct Running {
        explicit Running(WalletNode& node)
            : ledger(store::StoredLedger::open(node.folder_.file("store"),
                                               node.network_.archive().parameters())
                         .value()),
              archive(node.network_.archive().parameters(), verifier, {.stored = ledger.get()}),
              storage(*ledger, archive),
              effects(node) {}

        DirectVerifier verifier;
        std::unique_ptr<store::StoredLedger> ledger;
        Archive archive;
        store::LedgerStorage storage;
        WalletEffects effects;
        std::unique_ptr<LiveWallet> wallet;
        std::optional<Participant> participant;
    };

    void start() {
        running_.reset();
        running_ = std::make_unique<Running>(*this);
        ParticipantOptions options = network_.options();
        options.transactions_in_memory_min = 10;
        const std::vector<BlockIndex> stored = running_->storage.load().value();
        running_->wallet =
            LiveWallet::open(
                file_, *running_->ledger, running_->archive,
                {.on_notice = [this](const WalletNotice& notice) { notices.push_back(notice); },
                 .waiting_of_others_max = waiting_of_others_max})
                .value();
        running_->storage.add_companion(*running_->wallet);
        while (!running_->wallet->scan().value()) continue;
        running_->participant.emplace(running_->archive, test::TestNetwork::person(0).key, options,
                                      network_.random_of(0), stored);
        running_->wallet->join(*running_->participant);
    }

    void happen(const Event& event, Time now) {
        if (std::holds_alternative<Started>(event)) start();
        running_->participant->handle(translated(event), now, running_->effects);
        CHECK(running_->storage.sync(running_->participant->chain().tip()), "it fits");
        running_->participant->forget_buried();
    }

    Event translated(const Event& event) {
        if (const auto* submitted = std::get_if<PaymentSubmitted>(&event)) {
            return PaymentSubmitted{archive().add_transaction(
                network_.archive().transactions()[submitted->payment].transaction)};
        }
        const auto* arrived = std::get_if<MessageArrived>(&event);
        if (arrived == nullptr) return event;
        const Bytes bytes = encode_message(arrived->message, network_.archive());
        return MessageArrived{.peer = arrived->peer, .message = decode_message(bytes, archive())};
    }

    test::TestNetwork& network_;
    test::TemporaryFolder folder_;
    keys::WalletFile file_;
    std::unique_ptr<Running> running_;
    Random random_{11};
    PublicKeyHash last_address_;
    std::vector<Block> blocks_;
};

}  // namespace bezant::node
