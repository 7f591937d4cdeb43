// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "wallet/books/user_wallet.hpp"
#include "wallet/light/excerpt.hpp"
#include "wallet/light/light_ledger.hpp"
#include "wallet/light/link.hpp"
#include "wallet/light/session.hpp"

namespace bezant::light {

/// A request for the driver to POST to `request_path` of a server. It replaces any open request to
/// the same server, which the driver may cancel.
struct Outgoing {
    std::uint64_t number = 0;
    std::string server;
    Bytes body;
    bool is_waiting = false;  ///< a long poll: the server may hold it for `wait_max`
};

/// How far a wallet is from being up to date, in blocks.
struct Progress {
    Height checked;  ///< the tip of its headers
    Height scanned;  ///< up to here the wallet has the payments of all its keys
    Height target;   ///< the highest tip that a server claims
};

/// What the owner is asked to accept before her wallet follows other signers.
struct HandoverTerms {
    Signers signers;
    std::vector<TransactionId> undone;  ///< her payments whose blocks are given up
};

/// A light wallet's source of the chain (Nakamoto 2008, section 8). It checks the headers of its
/// servers, follows the chain with most work, counts a payment as confirmed only with a Merkle
/// proof, and *offers* (submits) unconfirmed payments to servers. It decides nothing for the owner.
///
/// A deterministic state machine: it owns no clock, socket or file. After each change its driver
/// does this, in this order:
///   1. takes `requests`;
///   2. if `take_changed`, stores state and keys so that they survive a crash;
///   3. sends the requests, and gives each outcome to `answered` or `failed`;
///   4. begins again at `next_request_at`, if nothing else happens before.
class Synchronizer {
public:
    /// Both arguments must outlive it, and belong to one wallet (StoredState::first_owner).
    Synchronizer(StoredState& stored, keys::Keyring& keyring);
    Synchronizer(const Synchronizer&) = delete;
    Synchronizer& operator=(const Synchronizer&) = delete;
    ~Synchronizer() = default;

    // For the driver (synchronizer.cpp).

    [[nodiscard]] std::vector<Outgoing> requests(Time now);
    void answered(std::uint64_t request, ByteView reply, Time now);
    /// Says that a request has no reply. `why` is a few words, such as "connection refused".
    void failed(std::uint64_t request, const std::string& why, Time now);
    /// Returns when the next *rest*, the pause between two requests to a server, ends, if any does.
    [[nodiscard]] std::optional<Time> next_request_at() const;
    /// Whether each server has told all that it knows, or has failed. On a signed network with a
    /// synced server, it skips servers that timed out within the last hour. Call `requests` first.
    [[nodiscard]] bool is_settled() const;
    /// Forgets the open requests and all rests, as after sleep or a change of the network.
    void wake();

    /// Returns whether state or keys have changed since the last call.
    [[nodiscard]] bool take_changed();

    /// Asks for all payments again. On a mined network it also checks all headers again.
    void rescan();

    /// Notes that the books are out of date, and that state or keys must be stored.
    void change();
    /// Call this form after an element of StoredState::payments was added or changed.
    void change(const PaymentFacts& stored);
    /// Call this form after records or keys have changed. It asks to store the state only if no
    /// database keeps those (StoredState::is_cache).
    void change_records();
    /// Call this after keys were added or handed out, so that servers are asked for their payments.
    /// Set `has_lacked` if keys within the gap limit were missing; all servers must then sync anew.
    void follow_keys(bool has_lacked = false);

    // Servers (synchronizer_servers.cpp). The wallet adds and removes signers' servers by itself.

    /// Adds a link's server as the owner's choice. If the list is full, it replaces a server that
    /// the wallet added by itself. Fails for another network, a bad URL, or too many servers.
    [[nodiscard]] Result<void> add_server(const Link& link);
    /// The wallet will not add this server again by itself, even at another URL of the same signer.
    void remove_server(std::string_view url);
    /// Returns the servers that the owner might add: those `named` by a link, and those that the
    /// wallet's servers have listed. Nothing shows that they are the club's.
    [[nodiscard]] std::vector<std::string> offered_servers(std::vector<std::string> named) const;
    /// Returns the servers that the wallet has added by itself since the last
    /// `acknowledge_servers`.
    [[nodiscard]] std::vector<std::string> new_servers() const;
    void acknowledge_servers();
    /// Forgets which servers have timed out, so that `is_settled` waits for them again.
    void forget_silence();

    /// Notes the servers of a link that the owner has opened (synchronizer_leads.cpp). While none
    /// of its own servers answers, a wallet of a signed network asks these where the signers serve
    /// wallets. It tells them none of its addresses, and adds only URLs that signers have signed.
    void note_leads(const Link& link);

    // What the wallet knows (synchronizer_view.cpp).

    [[nodiscard]] WalletState state(Time now) const;
    /// Returns all that the owner should know. It is not empty if the state is `unsure`.
    [[nodiscard]] std::vector<Problem> problems(Time now) const;
    [[nodiscard]] Progress progress() const;
    /// Returns the *synced* servers: the wallet lately had their tip, and all its payments there.
    [[nodiscard]] std::vector<std::string> synced_servers(Time now) const;
    /// Returns balance, coins and history. Valid until anything else of the wallet is called.
    [[nodiscard]] WalletBooks& books() const { return ledger().books(); }
    [[nodiscard]] LightLedger& ledger() const;
    /// Returns an invitation to `server`. On a mined network it names a checkpoint of this wallet.
    /// On a signed network it names the epoch, and the signers' servers that do not fail and that a
    /// page from `server` can ask. It does not reveal other servers that the owner has chosen.
    [[nodiscard]] Link invitation(std::string server) const;
    /// Returns the highest fee rate that a synced server advises, ignoring advice above
    /// `peers_factor_max` times the lowest. Returns nothing if no server is synced.
    [[nodiscard]] std::optional<std::uint64_t> fee_rate(Time now) const;
    /// Whether a server has this payment in its mempool, or has proved it.
    [[nodiscard]] bool is_delivered(const TransactionId& payment) const;
    /// Whether a server refuses this pending payment of the wallet's coins. A server that is not
    /// synced is believed only while the payment is not delivered.
    [[nodiscard]] bool is_refused(const TransactionId& payment, Time now) const;

    // Signed networks (synchronizer_signing.cpp).

    /// Fetches and checks the chain of the epoch that the owner has named; an empty name cancels.
    /// If it needs her consent, as after a forced handover, the wallet does not follow it yet.
    void consider(const std::string& epoch);
    /// Returns what she must consent to; nothing until that chain is checked, or if none is needed.
    [[nodiscard]] std::optional<HandoverTerms> handover() const;
    /// Follows that chain. Fails if it undoes more payments than `undone`, the number she has seen.
    [[nodiscard]] Result<void> accept_handover(std::size_t undone);
    /// Returns what `withdraw_handover` would do; nothing if the chain has no forced handover.
    [[nodiscard]] std::optional<HandoverTerms> withdrawal() const;
    /// Undoes the last forced handover, which must exist, and fetches the old signers' chain again.
    void withdraw_handover();
    /// Returns the proof that signers have signed two blocks for one height, if the wallet has one.
    [[nodiscard]] std::optional<ConflictProof> proof() const;

private:
    // With each server the wallet repeats one cycle. It asks for the *status* (tip and mempool),
    // fetches missing headers, *scans* the new blocks for its payments, submits its waiting ones,
    // and then long-polls the status. `next_question` picks the request; `take` checks the reply.

    /// A checked chain that waits for the owner's consent.
    struct Offer {
        HeaderChain chain;
        Finality finality;
        Height fork;
    };

    /// A server from `note_leads`. It is not trusted, because anybody may have written the link.
    struct Lead {
        std::string url;
        std::optional<std::uint64_t> open{};  ///< the number of its request
        std::optional<Signers> signers{};     ///< the present ones, by its verified handovers
        bool is_done = false;                 ///< until `wake`
    };

    /// One server's stored state, and what it has said since the wallet started.
    struct Server {
        KnownServer& known;
        Session& session;
    };
    using Verdict = Result<void, Problem>;

    [[nodiscard]] Server server(std::size_t index) {
        return {stored_.servers[index], sessions_[index]};
    }
    [[nodiscard]] const HeaderChain& chain() const { return stored_.chain; }
    /// Records a server's failure, forgets its status, and backs off.
    void set_back(Session& session, Problem problem, Time now);
    void end_without_answer(Session& session, bool has_waited, Problem problem, Time now);
    const PaymentFacts* learn(PaymentFacts whole);
    void note(const PaymentFacts& stored);
    bool mark_keys_of(const PaymentFacts& payment);
    void mark_keys();
    void learn_genesis();
    void forget_above(Height height);

    // Questions (synchronizer_asking.cpp).
    [[nodiscard]] std::optional<Question> next_question(Server server, Time now);
    [[nodiscard]] std::optional<Question> reading_question(Server server);
    [[nodiscard]] std::vector<PublicKeyHash> owners_for_news(Server server, Time now) const;
    /// Reports a server that claims more work for too long without sending the headers.
    void watch_claim(Server server, Time now);
    /// Ends a cycle: it may mark the server as synced, and then submits a payment or polls again.
    [[nodiscard]] std::optional<Question> closing_question(Server server, Time now);
    [[nodiscard]] GetStatus status_question(const Session& session, bool waits) const;
    [[nodiscard]] std::optional<Question> headers_question(Session& session) const;
    [[nodiscard]] std::optional<Question> payments_question(Server server);
    [[nodiscard]] std::optional<KeyScan> next_scan(Server server);
    [[nodiscard]] std::optional<Question> offer(Session& session, Time now) const;
    [[nodiscard]] KeyCounts watched() const;
    [[nodiscard]] KeyCounts watched_in_mempool() const;
    [[nodiscard]] std::vector<PublicKeyHash> owners_between(KeyCounts first, KeyCounts end) const;
    [[nodiscard]] bool is_scanned(const KnownServer& server) const;

    // Replies (synchronizer_checking.cpp).
    [[nodiscard]] Verdict take(Server server, const Question& question, Reply reply, Time now);
    [[nodiscard]] Verdict take_refusal(Server server, const Question& question,
                                       const Refusal& refusal);
    [[nodiscard]] Verdict take_status(Server server, const GetStatus& question, Status status);
    [[nodiscard]] Verdict take_news(Server server, const GetStatus& question, News news, Time now);
    [[nodiscard]] Verdict take_headers(Server server, const GetHeaders& question,
                                       const Headers& reply, Time now);
    [[nodiscard]] Verdict take_old_headers(Server server, const BlockName& block,
                                           const Headers& reply);
    [[nodiscard]] Verdict take_payments(Server server, Payments reply);
    [[nodiscard]] Verdict check_page(Server server);
    /// Counts a reply that brought no progress. After `stalls_max` of them it blames the server.
    [[nodiscard]] static Verdict stall(Server server);
    /// Restarts the scan, because the server has not linked a payment's block to the chain.
    [[nodiscard]] static Verdict fail_ancestry(Server server);
    [[nodiscard]] bool has_forged(const Session& session) const;

    // Certificates (synchronizer_signing.cpp).
    [[nodiscard]] GetStatus::Shown shown() const;
    [[nodiscard]] Verdict take_epochs(Server server, const GetStatus& question,
                                      const Status& status);
    [[nodiscard]] std::vector<TransactionId> payments_above(Height height,
                                                            const HeaderChain* kept) const;
    void look_for_conflict(std::vector<Certificate> known, std::span<const Certificate> given);
    [[nodiscard]] std::optional<ProblemKind> objection_to(const Epochs& theirs,
                                                          const GetStatus& question,
                                                          const Status& status) const;
    [[nodiscard]] Verdict take_signed_headers(Server server, const GetHeaders& question,
                                              const Headers& reply);
    [[nodiscard]] Verdict end_branch(Server server, const Certificate& tip);

    // Servers (synchronizer_servers.cpp).
    [[nodiscard]] bool is_list_due(const Session& session, Time now) const;
    void take_servers(Session& session, const Servers& reply);
    void follow_notices();
    [[nodiscard]] bool may_add_unasked(const ServerNotice& notice) const;
    [[nodiscard]] bool is_new_url(const std::string& url) const;
    void append_server(KnownServer known);
    void erase_server(std::size_t index);
    void note_silence(Server server, Time now);
    [[nodiscard]] static bool was_silent(const KnownServer& server, Time now);

    // Leads (synchronizer_leads.cpp).
    void ask_leads(std::vector<Outgoing>& requests, Time now);
    void take_from_lead(std::uint64_t request, ByteView reply);
    [[nodiscard]] std::optional<Signers> signers_shown_in(const Status& status) const;
    void add_signed_servers(const Signers& signers, const Servers& reply);

    [[nodiscard]] bool is_synced(const Session& session, Time now) const;
    [[nodiscard]] std::optional<Problem> difference_of(std::size_t index, Time now) const;
    [[nodiscard]] std::optional<Height> omission_of(std::size_t index) const;
    [[nodiscard]] std::vector<Problem> own_problems(Time now) const;
    [[nodiscard]] bool is_refused(const Session& session, const TransactionId& payment,
                                  Time now) const;

    StoredState& stored_;
    keys::Keyring& keyring_;
    std::vector<Session> sessions_;  ///< by server
    std::vector<Lead> leads_;
    std::optional<Time> leads_due_at_;  ///< when to ask leads if the servers stay silent
    std::uint64_t requests_ = 0;        ///< the number of the last request
    std::string considered_;            ///< the epoch that was given to `consider`
    std::optional<Offer> offer_;
    Time now_;  ///< of the last reply
    bool has_changed_ = false;
    std::size_t unsaved_payments_ = 0;  ///< that scans have added since `take_changed`
    std::optional<PaymentTrimmer> trimmer_;
    /// Stored payments that were in no confirming block when keys were last marked as used.
    std::set<const PaymentFacts*> unmarked_;
    std::size_t marked_key_count_ = 0;             ///< the keyring's size at the last `mark_keys`
    mutable std::unique_ptr<LightLedger> ledger_;  ///< null until it is needed, also after a fork
    mutable bool is_ledger_old_ = true;
};

}  // namespace bezant::light
