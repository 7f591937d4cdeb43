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

/// What the owner of a wallet is asked to accept.
struct HandoverTerms {
    Signers signers;
    std::vector<TransactionId> undone;  ///< her payments whose blocks are given up
};

/// A light wallet's source of the chain (Nakamoto 2008, section 8). It checks the headers of its
/// servers, follows the chain with most work, counts a payment as confirmed only with a Merkle
/// proof, and offers waiting payments. It decides nothing for the owner.
///
/// A deterministic state machine: it owns no clock, socket or file. After each change its driver
/// does this, in this order:
///   1. takes `requests`;
///   2. if `take_changed`, stores state and keys so that they survive a crash;
///   3. sends the requests, and gives each one's end to `answered` or `failed`;
///   4. begins again at `next_request_at`, if nothing else happens before.
class Synchronizer {
public:
    /// Both must outlive it, and be of one wallet (StoredState::first_owner).
    Synchronizer(StoredState& stored, keys::Keyring& keyring);
    Synchronizer(const Synchronizer&) = delete;
    Synchronizer& operator=(const Synchronizer&) = delete;
    ~Synchronizer() = default;

    // For the driver (synchronizer.cpp).

    [[nodiscard]] std::vector<Outgoing> requests(Time now);
    void answered(std::uint64_t request, ByteView reply, Time now);
    /// Says that a request has no reply. `why` is a few words, such as "connection refused".
    void failed(std::uint64_t request, const std::string& why, Time now);
    /// Returns when a server is to be asked again after a rest; nothing if none rests.
    [[nodiscard]] std::optional<Time> next_request_at() const;
    /// Whether each server has told all that it knows, or has failed. Once one is synced, a server
    /// that was silent lately counts as failed until it answers. Ask after `requests`.
    [[nodiscard]] bool is_settled() const;
    /// Forgets the open requests and all rests, as after sleep or a change of the network.
    void wake();

    /// Returns whether state or keys have changed since the last call.
    [[nodiscard]] bool take_changed();

    /// Checks all headers again, and asks for all payments.
    void rescan();

    /// Notes that the books are out of date, and that state or keys must be stored.
    void change();
    /// Does that after an element of StoredState::payments was added or changed.
    void change(const PaymentFacts& stored);
    /// Does that after records or keys have changed. With StoredState::is_cache the light file has
    /// neither, so it need not be stored.
    void change_records();
    /// Does that after keys were added or handed out, and lets servers be asked for them. If
    /// the wallet `has_lacked` keys, no server is synced until then.
    void follow_keys(bool has_lacked = false);

    // Its servers (synchronizer_servers.cpp). It adds and removes those of the signers by itself.

    /// Adds the server of a link as the owner's choice, if need be in place of one that the wallet
    /// has added. Fails for another network, and for too many.
    [[nodiscard]] Result<void> add_server(const Link& link);
    /// The wallet will not add it again by itself, not even at another URL of the same signer.
    void remove_server(std::string_view url);
    /// Returns the servers that the owner might add: those `named` by a link, and those that the
    /// wallet's servers have listed. Nothing shows that they are the club's.
    [[nodiscard]] std::vector<std::string> offered_servers(std::vector<std::string> named) const;
    /// Returns the servers that the wallet has added by itself since the last
    /// `acknowledge_servers`.
    [[nodiscard]] std::vector<std::string> new_servers() const;
    void acknowledge_servers();
    /// Lets `is_settled` wait for servers that were silent lately.
    void forget_silence();

    /// Notes the servers of a link that the owner has opened (synchronizer_leads.cpp). While none
    /// of its own servers answers, a wallet of a signed network asks these where the signers serve
    /// wallets. It tells them none of its addresses, and adds only URLs that signers have signed.
    void note_leads(const Link& link);

    // What it knows (synchronizer_view.cpp).

    [[nodiscard]] WalletState state(Time now) const;
    /// Returns all that the owner should know. It is not empty if the state is `unsure`.
    [[nodiscard]] std::vector<Problem> problems(Time now) const;
    [[nodiscard]] Progress progress() const;
    /// Returns the servers that have the wallet's chain, and have told all their payments.
    [[nodiscard]] std::vector<std::string> synced_servers(Time now) const;
    /// Returns balance, coins and history. Valid until anything else of the wallet is called.
    [[nodiscard]] WalletBooks& books() const { return ledger().books(); }
    [[nodiscard]] LightLedger& ledger() const;
    /// Returns an invitation for others, with a checkpoint that this wallet has checked, or with
    /// those of the signers' servers that its page can ask, and that do not fail. It does not
    /// reveal the other servers that the owner has chosen.
    [[nodiscard]] Link invitation(std::string server) const;
    /// Returns the highest fee rate that a synced server advises, unless that is more than
    /// `peers_factor_max` times the lowest; nothing if none is synced.
    [[nodiscard]] std::optional<std::uint64_t> fee_rate(Time now) const;
    /// Whether a server has this payment in its mempool, or has proved it.
    [[nodiscard]] bool is_delivered(const TransactionId& payment) const;
    /// Whether a server refuses it, and is believed.
    [[nodiscard]] bool is_refused(const TransactionId& payment, Time now) const;

    // Signed networks (synchronizer_signing.cpp).

    /// Fetches the chain of the epoch with this name, which the owner has given. That changes
    /// nothing that needs her consent. An empty name ends it.
    void consider(const std::string& epoch);
    /// Returns nothing until that chain is checked, and if no consent is needed.
    [[nodiscard]] std::optional<HandoverTerms> handover() const;
    /// Follows that chain, unless it undoes more payments than the owner has seen.
    [[nodiscard]] Result<void> accept_handover(std::size_t undone);
    /// Returns the terms of leaving the last forced handover, if the chain has one.
    [[nodiscard]] std::optional<HandoverTerms> withdrawal() const;
    /// Leaves that handover, and fetches the chain of the signers before it anew.
    void withdraw_handover();
    [[nodiscard]] std::optional<ConflictProof> proof() const;

private:
    /// A checked chain that waits for the owner's consent.
    struct Offer {
        HeaderChain chain;
        Finality finality;
        Height fork;
    };

    /// A server that a link names. Anybody may have written the link.
    struct Lead {
        std::string url;
        std::optional<std::uint64_t> open{};  ///< the number of its request
        std::optional<Signers> signers{};     ///< whom its verified handovers lead to
        bool is_done = false;                 ///< until `wake`
    };

    /// One server, as the wallet remembers it and as it knows it now.
    struct Server {
        KnownServer& known;
        Session& session;
    };
    using Verdict = Result<void, Problem>;

    [[nodiscard]] Server server(std::size_t index) {
        return {stored_.servers[index], sessions_[index]};
    }
    [[nodiscard]] const HeaderChain& chain() const { return stored_.chain; }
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
    void watch_claim(Server server, Time now);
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
    [[nodiscard]] static Verdict stall(Server server);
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
    std::optional<Time> leads_due_at_;  ///< if its own servers stay silent until then
    std::uint64_t requests_ = 0;
    std::string considered_;
    std::optional<Offer> offer_;
    Time now_;  ///< of the last reply
    bool has_changed_ = false;
    std::size_t unsaved_payments_ = 0;  ///< that scans have added since `take_changed`
    std::optional<PaymentTrimmer> trimmer_;
    /// Stored payments of which no block counted when their keys were last marked.
    std::set<const PaymentFacts*> unmarked_;
    std::size_t marked_key_count_ = 0;  ///< of the keyring, when all other payments were marked
    mutable std::unique_ptr<LightLedger> ledger_;  ///< null until it is needed, also after a fork
    mutable bool is_ledger_old_ = true;
};

}  // namespace bezant::light
