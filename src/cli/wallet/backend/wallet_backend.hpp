// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <chrono>
#include <functional>
#include <memory>

#include "cli/wallet/payment_flags.hpp"
#include "club/club_chain.hpp"
#include "club/payout_table.hpp"
#include "node/rpc/json/wallet_json.hpp"

namespace bezant::cli {

using rpc::ListedPayment;
using rpc::ListedRequest;
using rpc::MadePayment;

/// Is called once a payment is stored, so the user gets its id even if its delivery then fails.
using PaymentReport = std::function<void(const MadePayment&)>;

/// Selects a page of the history, which lists the newest payments first.
struct HistoryQuery {
    std::size_t count = 0;
    std::optional<TransactionId> after{};  ///< the last payment of the page before
    std::optional<std::uint32_t> since{};  ///< in seconds since 1970, inclusive
    std::optional<std::uint32_t> until{};  ///< likewise
};
BOOST_DESCRIBE_STRUCT(HistoryQuery, (), (count, after, since, until))

/// A payment of the wallet to itself. With a `pending` payment it is a child that speeds that up
/// (PaymentPlanner::bump). Otherwise it turns the smallest coins into one (PaymentPlanner::merge).
struct OwnPayment {
    std::optional<TransactionId> pending{};
    std::optional<Amount> largest_coin{};  ///< a merge takes no larger coin
    FeeFlags fee{};
};

/// The wallet's chain, as it was at one call.
struct ChainFacts {
    BlockName tip{};
    bool is_signed = false;  ///< signers make its blocks
};

/// The wallet of one command: that of a running node, or a light wallet with its servers. A method
/// that signs asks for the password if it needs one.
///
/// The two backends differ in the following, and released programs rely on it:
/// - A node gives its warnings with each answer, and its balance lists them on standard output. A
///   light wallet prints them last, on standard error.
/// - If a light wallet is not up to date, a command prints what it knows and then fails
///   (`check_complete`). A node either answers or refuses.
/// - A node's errors are those of its methods, with their codes.
/// - A node takes any comment. A light wallet takes one short line (light::check_note).
/// - Even if a payment is a repeat that pays nothing, a node shows its cost and needs the password.
/// - A node has a payment in its mempool when it returns it. A light wallet fails if no server
///   takes the payment, but keeps it.
class WalletBackend {
public:
    virtual ~WalletBackend() = default;

    // The network.

    /// Returns the hash of the genesis block, which identifies the wallet's network.
    [[nodiscard]] virtual Result<BlockHash> genesis() = 0;
    /// Returns the currency of the wallet's network. It is empty for BZT, and if a node does not
    /// answer; in that case all later questions to it fail.
    [[nodiscard]] virtual std::optional<Currency> currency() = 0;
    /// Returns the tip that the wallet knows now. A light wallet asks no server for it.
    [[nodiscard]] virtual Result<ChainFacts> chain() = 0;
    /// Returns an invitation to the wallet's network. It fails for a node that serves no wallets.
    [[nodiscard]] virtual Result<light::Link> invitation() = 0;
    /// Returns a warning if a link's epoch is unknown to the wallet, and otherwise an empty text.
    [[nodiscard]] virtual std::string epoch_warning(const light::Fingerprint& epoch) = 0;

    // What the wallet knows.

    [[nodiscard]] virtual Result<rpc::Balances> balances() = 0;
    [[nodiscard]] virtual Result<std::vector<ListedPayment>> history(const HistoryQuery& query) = 0;
    /// Returns all requests, newest first.
    [[nodiscard]] virtual Result<std::vector<ListedRequest>> requests() = 0;
    /// Call it after printing one of those three. It prints the warnings that are left, and fails
    /// unless the result was complete. `consequence` continues "the wallet is not up to date,".
    [[nodiscard]] virtual Result<void> check_complete(std::string_view consequence) = 0;
    /// Returns the statement: a row for each amount that was paid or received, oldest first. It
    /// fails unless the wallet is up to date.
    [[nodiscard]] virtual Result<WalletStatement> statement() = 0;
    /// Returns the same statement as JSON, in the form that `--json` prints.
    [[nodiscard]] virtual Result<json::value> printed_statement() = 0;
    /// Returns the wallet's time, its limits and its kind of chain. With them a *run*, such as the
    /// payouts or dues of June, decides which of its rows are done.
    [[nodiscard]] virtual Result<RunFacts> run_facts() = 0;
    /// Returns the state of a payment; nothing if it is unknown or a node does not answer.
    [[nodiscard]] virtual std::optional<rpc::PaymentProgress> payment(const TransactionId& id) = 0;
    /// Returns how many confirmed coins are free; 0 if a node does not answer.
    [[nodiscard]] virtual std::size_t coin_count() = 0;
    /// Whether the wallet has the key of an address. It fails for an invalid address.
    [[nodiscard]] virtual Result<bool> owns(const std::string& address) = 0;
    /// Asks a light wallet's servers once more, but waits for no answer beyond `end`. After a
    /// failure the wallet knows what it knew before.
    virtual void fetch_news(std::chrono::steady_clock::time_point end) = 0;
    /// Reads the whole chain again, and returns its height.
    [[nodiscard]] virtual Result<std::int64_t> rescan() = 0;

    // Its records.

    /// Hands out an address, and gives it the label unless that is empty.
    [[nodiscard]] virtual Result<std::string> new_address(const std::string& label) = 0;
    /// Makes a request for money.
    [[nodiscard]] virtual Result<ListedRequest> request(const RequestTerms& terms) = 0;
    /// Withdraws the request with this address (UserWallet::withdraw).
    [[nodiscard]] virtual Result<void> withdraw(const std::string& address) = 0;
    /// Gives an address without a topic a name or a *mark*, such as "a member's former address".
    /// See WalletRecords::changes_for.
    [[nodiscard]] virtual Result<void> set_entry(const std::string& address,
                                                 const AddressEntry& entry) = 0;
    /// Replaces the comment of a payment that the wallet knows.
    [[nodiscard]] virtual Result<void> comment(const TransactionId& id,
                                               const std::string& text) = 0;
    /// Gives up a stuck payment: one that waits, but that no mempool holds (UserWallet::abandon).
    [[nodiscard]] virtual Result<void> abandon(const TransactionId& id) = 0;

    // What only a ClubDriver asks.

    /// Returns what identifies the club (its genesis block, which names the first treasurer) and
    /// this wallet in it (its permanent address). The network must have a currency.
    [[nodiscard]] virtual Result<ClubIdentity> identity() = 0;
    /// Returns the path of the wallet's file; an empty one if it is not on this machine.
    [[nodiscard]] virtual std::string file() = 0;
    /// Returns the addresses of others that have a name or a mark. It fails with a node of 0.4.0,
    /// which tells no marks.
    [[nodiscard]] virtual Result<std::vector<rpc::ListedPayee>> payees() = 0;
    /// Returns the confirmed payments that concern these owners, in the blocks above `after` and up
    /// to `last`. The result may also have payments of other owners.
    [[nodiscard]] virtual Result<FetchedPayments> payments_of(std::span<const PublicKeyHash> owners,
                                                              const BlockName& after,
                                                              const BlockName& last) = 0;
    /// Whether a payment needs no password.
    [[nodiscard]] virtual bool is_unlocked() = 0;

    // Paying.

    /// Gets the password now, unless it is known or needless, so that no later method asks.
    [[nodiscard]] virtual Result<void> unlock() = 0;
    /// Decrypts and returns the seed in the wallet's `file`, and unlocks with the same password.
    [[nodiscard]] virtual Result<SecretBytes<64>> seed() = 0;
    /// Makes a payment for another machine to sign. Its coins are not reserved.
    [[nodiscard]] virtual Result<rpc::QuotedPayment> prepare(const PaymentFlags& flags,
                                                             const Payee& payee) = 0;
    /// Sends a payment that was signed elsewhere. `report` is called once the wallet has it.
    [[nodiscard]] virtual Result<void> submit(const Transaction& payment,
                                              const std::function<void()>& report) = 0;
    /// Prints the cost and pays, unless the idempotency key or the payee's request was paid before.
    /// An error after which the payment may have been made says how to repeat it safely.
    [[nodiscard]] virtual Result<void> send(const PaymentFlags& flags, const Payee& payee,
                                            const std::string& key,
                                            const PaymentReport& report) = 0;
    /// Pays all payouts by one payment, and returns that payment's id. It pays nothing if the
    /// idempotency key has a payment; payouts with ids of their own are recognised by those
    /// instead. The statement shows the name of the `run`, unless that is empty.
    [[nodiscard]] virtual Result<TransactionId> send_many(std::span<const Payout> payouts,
                                                          const FeeFlags& fee,
                                                          const std::string& key,
                                                          const std::string& run) = 0;
    [[nodiscard]] virtual Result<void> pay_itself(const OwnPayment& payment,
                                                  const PaymentReport& report) = 0;
};

using Backend = std::unique_ptr<WalletBackend>;

/// Connects to the running node that has the wallet, or else opens it as a light wallet.
[[nodiscard]] Result<Backend> open_backend(const WalletLocation& location, WalletUse use);
[[nodiscard]] Backend node_backend(rpc::HttpClient node, const WalletLocation& location);
/// Locks the wallet's files until the backend is destroyed, and asks its servers for news. It
/// succeeds even if none answers.
[[nodiscard]] Result<Backend> server_backend(const WalletLocation& location, WalletUse use);

}  // namespace bezant::cli
