// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <filesystem>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "node/wallet/node_wallet.hpp"
#include "system/private_file.hpp"
#include "tests/support/branches.hpp"
#include "tests/support/temporary_folder.hpp"
#include "tests/unit/node/loop.hpp"
#include "tests/unit/node/wallet/naive_wallet.hpp"
#include "tests/unit/wallet/keys/wallets.hpp"
#include "wallet/keys/signing.hpp"

namespace bezant::node {

/// A node with a wallet as a user runs it, but without peers: driver, store, wallet, its file and
/// its database on one event loop. A test submits blocks and payments, and sets the wallet's clock.
class WalletHost final : private NodeListener {
public:
    static constexpr std::string_view password = "correct horse";
    /// Maximum number of keys that any test uses.
    static constexpr std::uint32_t keys_in_time = 1'200;
    static constexpr std::uint32_t stranger_coins = 6;

    struct Settings {
        std::size_t coins = 1;  ///< of 10 BZT, of the wallet's first address in the genesis block
        ParticipantOptions participant{};
        WalletLimits limits{};
        std::size_t payment_bytes_max = 0;  ///< 0: as on the local network
    };

    explicit WalletHost(const Settings& settings)
        : settings_(settings), parameters_(parameters_of(settings)), branches_(parameters_) {
        restart(words());
        unlock();
    }
    ~WalletHost() override { stop(); }

    /// Returns the wallet as a call finds it.
    [[nodiscard]] NodeWallet& wallet() {
        wallet_->update();
        return *wallet_;
    }
    [[nodiscard]] const WalletBooks& books() { return wallet().books(); }
    [[nodiscard]] Driver& driver() { return *driver_; }
    [[nodiscard]] const Mempool& pool() const { return driver_->participant().mempool(); }
    [[nodiscard]] const Parameters& parameters() const { return parameters_; }
    [[nodiscard]] test::Branches& branches() { return branches_; }
    [[nodiscard]] const test::Person& stranger() const { return stranger_; }
    /// Returns a keyring with all keys of the wallet's words, unlocked.
    [[nodiscard]] static const keys::Keyring& all_keys() {
        static const keys::Keyring keys = keys::keyring_of(7, keys_in_time);
        return keys;
    }
    [[nodiscard]] static PublicKeyHash address(std::uint32_t index) {
        return keys::owner_at(all_keys(), keys::receiving(index));
    }

    [[nodiscard]] std::string path() const { return folder_.file("my.bzw"); }
    [[nodiscard]] std::filesystem::path store_path() const { return folder_.file("store"); }
    /// Makes a file as `bezant wallet restore` does.
    [[nodiscard]] keys::WalletFile words() const {
        return keys::make_wallet_file(parameters_.genesis_hash, keys::keyring_of(7),
                                      keys::secret_of(7), password, keys::cheap_lock())
            .value();
    }
    /// Returns the file on the disk.
    [[nodiscard]] keys::WalletFile file() const { return read_wallet_file(path()).value(); }

    // Actions of a user. Everything that follows has happened when these return, unless the host
    // `is_lazy`.
    void stop() {
        wallet_.reset();
        driver_.reset();
    }
    /// Runs the node without its wallet until the next restart.
    void restart_without_wallet() {
        stop();
        driver_ = Driver::open(loop_.get_executor(), parameters_, stranger_.key,
                               {.participant = settings_.participant,
                                .store_folder = store_path(),
                                .database = {.synced = false},
                                .checking_threads = 1})
                      .value();
        driver_->add_listener(*this);
        driver_->begin(links_);
        run();
    }
    [[nodiscard]] Result<void> try_restart(const keys::WalletFile& file) {
        restart_without_wallet();
        CHECK(system::write_private_file(path(), encoded(file)), "there is room");
        return open_wallet(file);
    }
    void close_wallet() { wallet_.reset(); }
    [[nodiscard]] Result<void> open_wallet(const keys::WalletFile& file) {
        auto opened =
            NodeWallet::open(loop_.get_executor(), *driver_, {.path = path(), .file = file},
                             {.spare_folder = folder_.path(),
                              .limits = settings_.limits,
                              .clock = [this] { return now = now + microseconds(1); },
                              .expects_peers = [this] { return expects_peers; }});
        if (!opened) return unexpected{opened.error()};
        wallet_ = *std::move(opened);
        run();
        return {};
    }
    void restart(const keys::WalletFile& other_file) { CHECK(try_restart(other_file), "it opens"); }
    void restart() { restart(file()); }
    /// Stops the node and deletes its store. Returns the blocks that it had, without the first.
    std::vector<const Block*> lose_store() {
        const std::vector<const Block*> chain = branches_.chain(tip());
        stop();
        std::filesystem::remove_all(store_path());
        return {chain.begin() + 1, chain.end()};
    }
    void lose_database() {
        stop();
        CHECK(std::filesystem::remove(database_beside(path())), "there is one");
    }
    void unlock(Duration length = seconds(100'000'000)) {
        const auto seed = unsealed_seed(wallet().file(), password);
        CHECK(seed && wallet_->unlock(*seed, length), "it opens");
        run();
    }

    [[nodiscard]] SendOrder order_of(Amount amount, std::uint64_t rate = 1) const {
        return {.outputs = {{amount, stranger_.owner}}, .fee = {.units_per_byte = rate}};
    }
    /// Pays, and returns the payment's id, or nothing if it was refused.
    std::optional<TransactionId> pay(Amount amount, std::uint64_t rate = 1) {
        const auto paid = wallet().pay(order_of(amount, rate));
        run();
        return paid ? std::optional{paid->payment} : std::nullopt;
    }
    /// Returns a payment of the stranger, from one of its coins in the genesis block.
    [[nodiscard]] Transaction strangers_payment(std::uint32_t coin, const PublicKeyHash& to,
                                                std::uint64_t fee = 1'000) const {
        const auto index = static_cast<std::uint32_t>(settings_.coins) + coin;
        return passed_on(parameters_.genesis.transactions.front(), index, to, fee);
    }
    /// Returns a payment of all of a coin of the stranger, less the fee.
    [[nodiscard]] Transaction passed_on(const Transaction& parent, std::uint32_t index,
                                        const PublicKeyHash& to, std::uint64_t fee = 1'000) const {
        const test::Spend coin = test::coin_of(parent, index, stranger_);
        return test::make_payment(std::span{&coin, 1}, {{Amount{coin.coin.amount.value - fee}, to}},
                                  parameters_);
    }
    /// Returns a payment of a whole coin of the wallet to the stranger, signed elsewhere.
    [[nodiscard]] Transaction paid_elsewhere(const UnspentCoin& coin) const {
        const keys::SpentCoin spent{coin.outpoint, coin.output};
        const auto payment =
            keys::prepare_payment(std::span{&spent, 1}, {{coin.output.amount, stranger_.owner}},
                                  all_keys(), parameters_.genesis_hash);
        return keys::sign(payment, all_keys(), parameters_.genesis_hash).value().transaction;
    }
    TransactionId hand_in(const Transaction& payment) {
        driver_->handle(PaymentSubmitted{driver_->add_transaction(payment)});
        run();
        return transaction_id(payment);
    }
    /// Removes a payment from the pool, as an eviction does.
    void evict(const TransactionId& payment) {
        driver_->handle(PaymentExpired{pool().find(payment).value()});
    }
    void empty_pool() {
        while (!waiting().empty()) evict(transaction_id(waiting().front()));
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
    void take(const Block& block) {
        driver_->handle(BlockSubmitted{Boxed{Block{block}}});
        run();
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
    /// Runs everything that is due now.
    void run() {
        if (is_lazy) return;
        loop_.restart();
        loop_.poll();
    }

    [[nodiscard]] std::vector<Transaction> waiting() const {
        std::vector<Transaction> payments;
        for (const TransactionIndex payment : pool().payments())
            payments.push_back(driver_->archive().transactions()[payment].transaction);
        return payments;
    }
    [[nodiscard]] std::optional<HistoryItem> item_of(const TransactionId& id) {
        return books().item_of(wallet().scanner().graph().find(id));
    }
    [[nodiscard]] std::optional<PaymentStatus> status_of(const TransactionId& id) {
        return item_of(id).transform([](const HistoryItem& item) { return item.status; });
    }
    /// Returns the ids of the history, after a payment or from its beginning.
    [[nodiscard]] std::vector<TransactionId> history(const PaymentFacts* after = nullptr) {
        std::vector<TransactionId> ids;
        books().visit_history(after, [&](const PaymentFacts* payment) {
            ids.push_back(payment->id);
            return true;
        });
        return ids;
    }
    /// Returns what the plain function needs to know of the chain alone, with all keys.
    [[nodiscard]] NaiveWallet::Inputs chain_alone() const {
        static const Owners all = owners_of(all_keys().keys());
        return {.chain = branches_.chain(tip()),
                .owners = all,
                .maturity = parameters_.coinbase_maturity};
    }
    /// Returns the balance according to the chain alone.
    [[nodiscard]] WalletBalance confirmed_balance() const {
        return NaiveWallet{chain_alone()}.balance();
    }
    /// Returns the warnings since the last call.
    [[nodiscard]] std::vector<std::string> take_warnings() {
        std::vector<std::string> warnings;
        for (const WalletNotice& notice : std::exchange(notices, {}))
            if (auto warning = warning_of(notice, parameters_))
                warnings.push_back(*std::move(warning));
        return warnings;
    }

    Time now = from_unix_seconds(1'800'000'000);  ///< goes on a little whenever the wallet asks
    bool is_lazy = false;                         ///< the event loop does not run
    bool expects_peers = false;
    std::vector<WalletNotice> notices;

private:
    class NoLinks final : public PeerLinks {
        void send(PeerId, ByteView) override {}
        void send_block(PeerId, BlockIndex) override {}
        void send_payment(PeerId, const FullTransactionId&) override {}
        void send_pong(PeerId, ByteView) override {}
        void disconnect(PeerId, Misconduct) override {}
        void dial(const NetworkAddress&) override {}
    };

    void noticed(const Notice&, Time) override {}
    void peer_connected(const PeerReport&) override {}
    void peer_gone(const PeerReport&) override {}
    void wallet_noticed(const WalletNotice& notice) override { notices.push_back(notice); }

    static Parameters parameters_of(const Settings& settings) {
        std::vector<Output> allocation(settings.coins, {bezants(10), address(0)});
        allocation.insert(allocation.end(), stranger_coins,
                          {bezants(1), test::Person{"stranger"}.owner});
        Parameters parameters = built_in_parameters("local", allocation).value();
        parameters.coinbase_maturity = 2;
        if (settings.payment_bytes_max > 0)
            parameters.transaction_bytes_max =
                static_cast<std::uint32_t>(settings.payment_bytes_max);
        return parameters;
    }

    Settings settings_;
    Parameters parameters_;
    test::Branches branches_;
    const test::Person stranger_{"stranger"};
    test::TemporaryFolder folder_;
    boost::asio::io_context loop_;
    NoLinks links_;
    std::unique_ptr<Driver> driver_;
    std::unique_ptr<NodeWallet> wallet_;
};

}  // namespace bezant::node
