// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <fstream>
#include <iterator>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "node/wallet/node_wallet.hpp"
#include "system/private_file.hpp"
#include "tests/support/branches.hpp"
#include "tests/support/temporary_folder.hpp"
#include "tests/unit/core/keys/wallets.hpp"
#include "tests/unit/node/loop.hpp"
#include "tests/unit/node/wallet/naive_wallet.hpp"

namespace bezant::node {

/// A node with a wallet as a user runs it, but without peers: driver, store, wallet and file on one
/// event loop. A test submits blocks and payments. Nothing depends on the clock.
class WalletHost {
public:
    static constexpr std::string_view password = "correct horse";
    /// Maximum number of keys that any test uses.
    static constexpr std::uint32_t keys_in_time = 1'000;

    struct Settings {
        std::uint64_t seed = 1;
        std::size_t coins = 1;  ///< coins of the wallet's first address in the genesis block
        ParticipantOptions participant{};
    };

    explicit WalletHost(const Settings& settings)
        : settings_(settings), parameters_(parameters_of(settings)), branches_(parameters_) {
        start(words());
        unlock();
    }
    ~WalletHost() { stop(); }
    WalletHost(const WalletHost&) = delete;
    WalletHost& operator=(const WalletHost&) = delete;

    [[nodiscard]] NodeWallet& wallet() { return *wallet_; }
    [[nodiscard]] const LiveWallet& live() const { return wallet_->live(); }
    [[nodiscard]] const Mempool& pool() const { return driver_->participant().mempool(); }
    [[nodiscard]] const Parameters& parameters() const { return parameters_; }
    [[nodiscard]] test::Branches& branches() { return branches_; }
    [[nodiscard]] const test::Person& stranger() const { return stranger_; }
    /// Returns a keyring with all keys of the wallet's words, unlocked.
    [[nodiscard]] static const keys::Keyring& all_keys() {
        static const keys::Keyring keys = keys::keyring_of(7, keys_in_time);
        return keys;
    }

    /// Makes a file as `bezant wallet restore` does.
    [[nodiscard]] keys::WalletFile words() const {
        return keys::make_wallet_file(parameters_.genesis_hash, keys::keyring_of(7),
                                      keys::secret_of(7), password, keys::cheap_lock())
            .value();
    }
    /// Returns the file on the disk.
    [[nodiscard]] keys::WalletFile file() const {
        std::ifstream in{folder_.file("my.bzw"), std::ios::binary};
        const Bytes bytes{std::istreambuf_iterator<char>{in}, {}};
        return keys::wallet_file_from_bytes(bytes).value();
    }

    // Actions of a user. Everything that follows has happened when these return.
    void restart() { start(file()); }
    void restart(const keys::WalletFile& other_file) { start(other_file); }
    /// Runs the node without its wallet until the next restart.
    void restart_without_wallet() {
        stop();
        start_node();
        run();
    }
    /// Deletes the store and downloads all blocks again.
    void restart_from_nothing(const keys::WalletFile& other_file) {
        const std::vector<const Block*> chain = branches_.chain(tip());
        store_ = folder_.file("store" + std::to_string(lives_));
        start(other_file);
        for (const Block* block : chain) take(*block);
    }
    void unlock() {
        const auto seed = unsealed_seed(live().file(), password);
        CHECK(seed && wallet_->unlock(*seed, {}, seconds(1'000'000)), "it opens");
        run();
    }
    /// Pays, and returns the payment's id, or nothing if it was refused.
    std::optional<TransactionId> pay(Amount amount, std::uint64_t rate = 1) {
        const auto paid =
            wallet_->pay({.outputs = {{amount, stranger_.owner}}, .units_per_byte = rate}, Time{});
        run();
        return paid ? std::optional{paid->payment} : std::nullopt;
    }
    void hand_in(const Transaction& payment) {
        driver_->handle(PaymentSubmitted{driver_->add_transaction(payment)});
        run();
    }
    /// Returns why the pool would refuse this payment now.
    [[nodiscard]] std::optional<Refusal> refusal_of(const Transaction& payment) {
        const TransactionIndex index = driver_->add_transaction(payment);
        const auto fee = pool().consider(index, driver_->participant().chain().tip());
        return fee ? std::nullopt : std::optional{fee.error()};
    }

    // Changes of the chain.
    [[nodiscard]] BlockHash tip() const {
        return driver_->archive().blocks()[driver_->participant().chain().tip()].hash;
    }
    /// Makes a block with those payments that are valid there. It need not become the tip.
    BlockHash grow(const BlockHash& parent, const std::vector<Transaction>& offered,
                   const PublicKeyHash& payee) {
        const BlockHash hash = branches_.grow(parent, offered, payee);
        take(branches_.block(hash));
        return hash;
    }
    /// Mines a block with all waiting payments, on the tip.
    BlockHash mine() { return grow(tip(), waiting(), stranger_.owner); }
    /// Replaces the last `blocks` blocks by a branch that is one block longer, with these payments.
    void replace(std::size_t blocks, const std::vector<Transaction>& offered = {}) {
        BlockHash at = branches_.ancestor(tip(), blocks);
        for (std::size_t i = 0; i <= blocks; ++i) at = grow(at, offered, stranger_.owner);
        CHECK(tip() == at, "the longer branch wins");
    }

    [[nodiscard]] std::vector<Transaction> waiting() const {
        std::vector<Transaction> payments;
        for (const TransactionIndex payment : pool().payments())
            payments.push_back(driver_->archive().transactions()[payment].transaction);
        return payments;
    }
    /// Computes the wallet's coins and history from the chain, with all keys.
    [[nodiscard]] NaiveWallet naive() const {
        return {branches_.chain(tip()), owners_of(all_keys().keys())};
    }
    /// Returns the balance according to the chain alone.
    [[nodiscard]] WalletBalance confirmed_balance() const {
        return naive().balance({}, parameters_.coinbase_maturity);
    }

private:
    class NoLinks final : public PeerLinks {
        void send(PeerId, ByteView) override {}
        void send_block(PeerId, BlockIndex) override {}
        void send_payment(PeerId, const FullTransactionId&) override {}
        void send_pong(PeerId, ByteView) override {}
        void disconnect(PeerId, Misconduct) override {}
        void dial(const NetworkAddress&) override {}
    };

    static Parameters parameters_of(const Settings& settings) {
        const PublicKeyHash first = keys::owner_at(all_keys(), keys::receiving(0));
        const std::vector<Output> allocation(settings.coins, {bezants(10), first});
        Parameters parameters = built_in_parameters("local", allocation).value();
        parameters.coinbase_maturity = 2;
        return parameters;
    }

    void stop() {
        wallet_.reset();
        driver_.reset();
    }
    void start_node() {
        driver_ = Driver::open(loop_.get_executor(), parameters_, stranger_.key,
                               {.participant = settings_.participant,
                                .store_folder = store_,
                                .database = {.synced = false},
                                .checking_threads = 1})
                      .value();
        driver_->begin(links_);
    }
    void start(const keys::WalletFile& file) {
        stop();
        const std::string path = folder_.file("my.bzw");
        CHECK(system::write_private_file(path, encoded(file)), "there is room");
        start_node();
        wallet_ = NodeWallet::open(
                      loop_.get_executor(), *driver_, {.path = path, .file = file},
                      [](const WalletNotice&) {}, settings_.seed + ++lives_)
                      .value();
        run();
    }
    void take(const Block& block) {
        driver_->handle(BlockSubmitted{Boxed{Block{block}}});
        run();
    }
    /// Runs everything that is due now.
    void run() {
        loop_.restart();
        loop_.poll();
    }

    Settings settings_;
    Parameters parameters_;
    test::Branches branches_;
    const test::Person stranger_{"stranger"};
    test::TemporaryFolder folder_;
    std::string store_ = folder_.file("store");
    boost::asio::io_context loop_;
    NoLinks links_;
    std::unique_ptr<Driver> driver_;
    std::unique_ptr<NodeWallet> wallet_;
    std::uint64_t lives_ = 0;
};

}  // namespace bezant::node
