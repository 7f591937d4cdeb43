// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "core/books/orders.hpp"
#include "core/light/light_ledger.hpp"
#include "core/light/link.hpp"
#include "core/light/session.hpp"

namespace bezant::light {

/// A request for the driver to POST to `request_path` of a server. It replaces an open one to the
/// same server, which the driver may cancel.
struct Outgoing {
    std::uint64_t number = 0;
    std::string server;
    Bytes body;
    bool is_waiting = false;  ///< the server may hold it for `wait_max`
};

/// How far a wallet is from being up to date, in blocks.
struct Progress {
    Height checked;  ///< the tip of its headers
    Height scanned;  ///< up to here it has the payments of all its keys
    Height target;   ///< the highest tip that a server claims
};

/// A wallet without a node (Nakamoto 2008, section 8). It checks the headers of its servers,
/// follows the chain with most work, and counts a payment as confirmed only with a Merkle proof.
///
/// A deterministic state machine: it owns no clock, socket or file. After each change its driver
/// does this, in this order:
///   1. takes `requests`;
///   2. if `take_changed`, stores `memory` and `keyring` so that they survive a crash;
///   3. sends the requests, and gives each one's end to `answered` or `failed`;
///   4. begins again at `next_request_at`, if nothing else happens before.
class LightWallet {
public:
    /// The memory must be that of these keys (Memory::first_owner).
    LightWallet(Memory memory, keys::Keyring keyring);
    LightWallet(const LightWallet&) = delete;
    LightWallet& operator=(const LightWallet&) = delete;
    ~LightWallet() = default;

    // For the driver (light_wallet.cpp).

    [[nodiscard]] std::vector<Outgoing> requests(Time now);
    void answered(std::uint64_t request, ByteView reply, Time now);
    /// Says that a request has no reply. `why` is a few words, such as "connection refused".
    void failed(std::uint64_t request, const std::string& why, Time now);
    /// Returns when a server is to be asked again after a rest; nothing if none rests.
    [[nodiscard]] std::optional<Time> next_request_at() const;
    /// Whether each server has told all that it knows, or has failed. Ask after `requests`.
    [[nodiscard]] bool is_settled() const;
    /// Forgets the open requests and all rests, as after sleep or a change of the network.
    void wake();

    /// Returns whether memory or keys have changed since the last call.
    [[nodiscard]] bool take_changed() { return std::exchange(has_changed_, false); }
    [[nodiscard]] const Memory& memory() const { return memory_; }
    [[nodiscard]] const keys::Keyring& keyring() const { return keyring_; }

    /// Adds the server of a link, unless it is there. Fails for another network, and for too many.
    [[nodiscard]] Result<void> add_server(const Link& link);
    void remove_server(std::string_view url);
    /// Checks all headers again, and asks for all payments.
    void rescan();

    /// An unlocked wallet signs, and derives keys as it needs them.
    [[nodiscard]] Result<void, keys::KeyringError> unlock(const SecretBytes<64>& seed);
    void lock() { keyring_.lock(); }

    // What it knows (light_wallet_view.cpp).

    [[nodiscard]] WalletState state(Time now) const;
    /// Returns all that the owner should know. It is not empty if the state is `unsure`.
    [[nodiscard]] std::vector<Problem> problems(Time now) const;
    [[nodiscard]] Progress progress() const;
    /// Returns the servers that have the wallet's chain, and have told all their payments.
    [[nodiscard]] std::vector<std::string> level_servers(Time now) const;
    /// Returns balance, coins and history. Valid until anything else of the wallet is called.
    [[nodiscard]] WalletBooks& books() const;
    /// Returns a payment's own note, or else that of the wallet's first address that it pays.
    [[nodiscard]] std::string note_of(const PaymentFacts& payment) const;
    /// Returns an invitation for others, with a checkpoint that this wallet has checked.
    [[nodiscard]] Link invitation(std::string server) const;

    // Receiving and paying (light_wallet_paying.cpp).

    /// Returns an address for one payer, and keeps the note with it. It is the last one again if
    /// that has the same note and is unpaid. At the gap limit it is an unpaid one that was
    /// handed out before, which then has both notes.
    [[nodiscard]] Result<PublicKeyHash> address_for(const std::string& note);
    /// Whether an address was also handed out with another note than this.
    [[nodiscard]] bool is_shared(const PublicKeyHash& owner, const std::string& note) const;
    /// Whether a wallet from the words would find a payment to the first address that is neither
    /// used nor handed out.
    [[nodiscard]] bool has_new_address() const;

    /// Returns the highest fee rate that a level server advises, unless that is more than
    /// `peers_factor_max` times the lowest; nothing if none is level.
    [[nodiscard]] std::optional<std::uint64_t> fee_rate(Time now) const;
    /// Returns the payment that was made for the order's idempotency key, unless that is lost or
    /// given up.
    [[nodiscard]] Result<std::optional<Receipt>, SendError> made_before(
        const SendOrder& order) const;
    /// Returns what `pay` would spend now. Fails with `scanning` unless a server is level.
    [[nodiscard]] PaymentPlanner::Plan quote(const SendOrder& order, Time now) const;
    /// Makes a payment, unless it was made before. Its label must pass `check_note`. The wallet
    /// offers it to all servers until it is confirmed, is given up, or has waited for two weeks.
    [[nodiscard]] Result<Receipt, SendError> pay(const SendOrder& order, Time now);
    /// Signs and keeps what a PaymentPlanner has planned on `books`, such as a bump or a merge.
    [[nodiscard]] Result<Receipt, SendError> carry_out(const PaymentPlanner::Plan& plan,
                                                       const SendOrder& order, Time now);
    /// Makes a payment for another machine to sign. Its coins are not reserved.
    [[nodiscard]] Result<keys::UnsignedPayment, SendError> prepare(const SendOrder& order,
                                                                   Time now);
    /// Keeps and offers a payment of the wallet's coins that was signed elsewhere.
    [[nodiscard]] Result<void> submit(const Transaction& payment, Time now);
    /// Whether a server has this payment in its mempool, or has proved it.
    [[nodiscard]] bool is_delivered(const TransactionId& payment) const;
    /// Gives up an own payment that no server holds, or that a level one refuses, and frees its
    /// coins. A server that has got it could still have it confirmed; so paying the same again
    /// spends one of its coins.
    [[nodiscard]] Result<void> give_up(const TransactionId& payment, Time now);
    [[nodiscard]] Result<void> check_giving_up(const TransactionId& payment, Time now) const;

private:
    /// One server, as the wallet remembers it and as it knows it now.
    struct Server {
        KnownServer& known;
        Session& session;
    };
    using Verdict = Result<void, Problem>;

    [[nodiscard]] Server server(std::size_t index) {
        return {memory_.servers[index], sessions_[index]};
    }
    [[nodiscard]] const HeaderChain& chain() const { return memory_.chain; }
    /// Notes that the books are out of date, and that memory or keys must be stored.
    void change();
    void set_back(Session& session, Problem problem, Time now);
    void end_without_answer(Session& session, bool has_waited, Problem problem, Time now);
    /// Adds facts that are true, and marks the keys as used that a block shows to be so.
    void learn(PaymentFacts facts);
    void mark_keys_of(const PaymentFacts& payment);
    void learn_genesis();
    void forget_above(Height height);

    // Questions (light_wallet_asking.cpp).
    [[nodiscard]] std::optional<Question> next_question(Server server, Time now);
    void watch_claim(Server server, Time now);
    [[nodiscard]] std::optional<Question> closing_question(Server server, Time now);
    [[nodiscard]] GetStatus status_question(const Session& session, bool waits) const;
    [[nodiscard]] std::optional<Question> headers_question(Session& session) const;
    [[nodiscard]] std::optional<Question> payments_question(Server server);
    [[nodiscard]] std::optional<Scan> next_scan(Server server);
    [[nodiscard]] std::optional<Question> offer(Session& session, Time now) const;
    [[nodiscard]] KeyCounts watched() const;
    [[nodiscard]] std::vector<PublicKeyHash> owners_between(KeyCounts first, KeyCounts end) const;
    [[nodiscard]] bool is_scanned(const KnownServer& server) const;

    // Replies (light_wallet_checking.cpp).
    [[nodiscard]] Verdict take(Server server, const Question& question, Reply reply, Time now);
    [[nodiscard]] Verdict take_refusal(Server server, const Question& question,
                                       const Refusal& refusal);
    [[nodiscard]] Verdict take_status(Server server, const GetStatus& question, Status status);
    [[nodiscard]] Verdict take_headers(Server server, const GetHeaders& question,
                                       const Headers& reply, Time now);
    [[nodiscard]] Verdict take_old_headers(Server server, const BlockName& block,
                                           const Headers& reply);
    [[nodiscard]] Verdict take_payments(Server server, const GetPayments& question, Payments reply);
    [[nodiscard]] Verdict check_page(Server server);
    [[nodiscard]] static Verdict stall(Server server);
    [[nodiscard]] static Verdict break_link(Server server);
    [[nodiscard]] bool has_forged(const Session& session) const;

    [[nodiscard]] bool is_level(const Session& session, Time now) const;
    [[nodiscard]] std::optional<Problem> difference_of(std::size_t index, Time now) const;
    [[nodiscard]] std::optional<Height> omission_of(const KnownServer& server) const;
    [[nodiscard]] std::vector<Problem> own_problems(Time now) const;
    [[nodiscard]] bool is_refused(const Session& session, const TransactionId& payment,
                                  Time now) const;
    [[nodiscard]] keys::Keyring restorable_keys() const;
    [[nodiscard]] Result<keys::UnsignedPayment, SendError> draw_up(const keys::CoinChoice& choice,
                                                                   const SendOrder& order);
    void keep_own(const Transaction& payment, Time now);
    [[nodiscard]] Random random_for(const SendOrder& order) const;

    Memory memory_;
    keys::Keyring keyring_;
    std::vector<Session> sessions_;  ///< by server
    std::uint64_t requests_ = 0;
    Time now_;  ///< of the last reply
    bool has_changed_ = false;
    mutable std::unique_ptr<LightLedger> ledger_;  ///< null while it is out of date
};

}  // namespace bezant::light
