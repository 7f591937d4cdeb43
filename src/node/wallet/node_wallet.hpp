// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <boost/asio/steady_timer.hpp>
#include <cstdint>
#include <filesystem>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <variant>

#include "core/base/result.hpp"
#include "core/mempool/refusal.hpp"
#include "node/driver/driver.hpp"
#include "node/lifetime.hpp"
#include "node/portioned_work.hpp"
#include "node/wallet/live_wallet.hpp"
#include "node/wallet/shared_wallet_file.hpp"
#include "system/entropy.hpp"

namespace bezant::node {

/// A wallet and the path of its file.
struct WalletSource {
    std::filesystem::path path;
    keys::WalletFile file;
};

/// Why a payment is not made: the wallet cannot make it, or the node's pool refuses it.
using PaymentError = std::variant<SendError, Refusal>;

/// The wallet of a running node, with all that it needs to work by itself: reads new blocks,
/// resubmits waiting payments, locks itself in time, and updates its file. It lives on the
/// participant's thread.
class NodeWallet final : private NodeListener {
public:
    using OnNotice = std::function<void(const WalletNotice&)>;

    /// Opens the wallet. The driver must outlive it and have started before the event loop runs.
    /// The seed determines the choice of coins.
    [[nodiscard]] static Result<std::unique_ptr<NodeWallet>> open(
        const boost::asio::any_io_executor& executor, Driver& driver, WalletSource source,
        OnNotice on_notice, std::uint64_t seed = system::fresh_number());
    ~NodeWallet() override;

    [[nodiscard]] const LiveWallet& live() const { return *live_; }

    /// Unlocks the wallet for this time. The seed comes from unsealed_seed.
    [[nodiscard]] Result<void> unlock(const SecretBytes<64>& seed, Time now, Duration length);
    void lock();

    /// Returns a new address that is given to one payer only. When this succeeds, the wallet's file
    /// records it.
    [[nodiscard]] Result<PublicKeyHash> issue_address();
    /// Returns the coins that `pay` or `prepare` would choose next for this order, if nothing
    /// changes before.
    [[nodiscard]] Result<keys::CoinChoice, SendError> quote(const SendOrder& order);
    /// Returns the same as LiveWallet::payable.
    [[nodiscard]] Amount payable(const SendOrder& order) { return live_->payable(order); }
    /// Makes a payment for another machine to sign.
    [[nodiscard]] Result<keys::UnsignedPayment, SendError> prepare(const SendOrder& order);
    /// Makes a payment. When this succeeds, the payment is in the node's pool, and the wallet
    /// resubmits it until it is confirmed or given up. Otherwise the payment does not exist.
    [[nodiscard]] Result<Receipt, PaymentError> pay(const SendOrder& order, Time now);
    /// Does the same as LiveWallet::give_up.
    Result<void, GiveUpError> give_up(const TransactionId& payment);

private:
    NodeWallet(const boost::asio::any_io_executor& executor, Driver& driver, SharedWalletFile file,
               std::unique_ptr<LiveWallet> live, std::uint64_t seed);

    void noticed(const Notice& notice, Time now) override;
    void peer_connected(const PeerReport&) override {}
    void peer_gone(const PeerReport&) override {}

    [[nodiscard]] bool follow();
    void resubmit();
    [[nodiscard]] std::optional<Refusal> submit(Transaction payment);
    [[nodiscard]] Result<Transaction, SendError> signed_payment(const SendOrder& order, Time now);
    void save_used_keys();
    [[nodiscard]] bool save_issued_keys();
    [[nodiscard]] bool save();

    Driver& driver_;
    SharedWalletFile file_;
    std::unique_ptr<LiveWallet> live_;
    std::vector<std::size_t> saved_;  ///< numbers of keys in the file, and of used ones
    Random random_;
    std::uint64_t next_choice_;  ///< seed for the choice of coins of the next payment
    PortionedWork following_;
    boost::asio::steady_timer locking_;
    Lifetime lifetime_;
};

}  // namespace bezant::node
