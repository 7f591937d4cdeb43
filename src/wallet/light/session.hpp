// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <deque>
#include <map>
#include <optional>
#include <set>

#include "wallet/light/scan.hpp"
#include "wallet/light/stored_state.hpp"

namespace bezant::light {

/// A *status* is a server's report of its tip, and of the wallet's payments in its mempool. It
/// counts for this long after its request: two long polls, and a little more.
inline constexpr Duration status_age_max = seconds(60);

/// A Scan for the wallet's keys, and what is left to check of it.
struct KeyScan {
    Scan pages;
    KeyCounts keys{};                  ///< the keys that the finished scan will have covered
    std::deque<ProvenPayment> page{};  ///< received, but not yet known to be on the chain
    bool is_last_page = false;         ///< of the present batch: the keys that one request names
    std::set<TransactionId> seen{};    ///< the payments of that batch so far
    std::set<OutPoint> spent{};        ///< the coins that the payments in `seen` spend
};

/// What a light wallet has learned of one server since the wallet started. None of it is stored. In
/// the members' comments, "it" is the server.
struct Session {
    /// A request that has no reply yet.
    struct Open {
        std::uint64_t number = 0;
        Question question;
        Time asked_at;
        KeyCounts keys{};  ///< that the wallet watched in the mempool then
    };
    /// A status at which the server was *synced*: the wallet had its tip, and had scanned up to it.
    struct Synced {
        Time asked_at;
        Height height;
    };

    std::optional<Open> open;
    Time resting_until;                   ///< the end of the pause before the next request
    std::optional<Problem> problem;       ///< cleared once it is synced, unless it has lied
    std::uint32_t failures = 0;           ///< since it was last synced
    std::uint32_t stalls = 0;             ///< replies since then that brought the wallet no further
    std::uint32_t failed_ancestries = 0;  ///< proofs in a row whose block is not on the chain
    Uint256 claimed;                      ///< the most work that it has claimed for its chain
    bool is_ahead = false;  ///< it claims more work than a synced server has, and is not synced
    Duration ahead_for;     ///< shrinks while it is not ahead; too long counts as withholding
    Time watched_at;        ///< when `is_ahead` and `ahead_for` were last set

    /// When it last proved or accepted a payment of the wallet.
    std::optional<Time> payment_at;
    bool lacks_news = false;  ///< its release cannot add headers and payments to a status

    std::optional<Status> status;  ///< its last one; empty after a failure
    Time status_at;  ///< when the request was sent; the reply may have waited during a sleep
    KeyCounts status_keys{};     ///< the keys that this request covered
    bool is_status_old = false;  ///< the wallet must ask for a new status first
    /// What its mempool held before its last block, until the wallet has read that block.
    std::map<TransactionId, Transaction> leaving;
    BlockName shared;                   ///< the newest block that is known to be on both chains
    bool lacks_our_tip = false;         ///< when it gave its status
    std::optional<HeaderChain> branch;  ///< its fork, while the wallet does not follow that
    Height fork;                        ///< where the branch began
    /// Its checked epochs. While they differ from the wallet's, its headers go to `branch`.
    std::optional<Epochs> epochs;
    bool needs_consent = false;  ///< the wallet follows its branch only if the owner accepts that
    std::optional<KeyScan> scan;
    std::optional<Synced> synced;  ///< the last one
    /// It is known to have proved each stored payment of the chain below this height.
    mutable Height told_below;

    /// Its last answer to the question which other servers it knows of (GetServers).
    struct Listed {
        Time at;
        EpochId epoch;  ///< of the wallet
        std::vector<std::string> urls{};
    };
    std::optional<Listed> listed;

    // The payments that the wallet has submitted to it since its last block.
    std::set<TransactionId> offered;
    std::set<TransactionId> accepted;              ///< since its last status
    std::map<TransactionId, std::string> refused;  ///< each with the name of the rule

    [[nodiscard]] bool has_lied() const { return problem && is_lie(problem->kind); }
    /// Whether the open request is a long poll.
    [[nodiscard]] bool is_waiting() const {
        const auto* question = open ? std::get_if<GetStatus>(&open->question) : nullptr;
        return question != nullptr && question->seen.has_value();
    }
};

}  // namespace bezant::light
