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

/// A running download of the wallet's payments from one server. It asks for one *batch* of keys at
/// a time, and the server answers in pages.
struct KeyScan {
    Scan pages;
    KeyCounts keys{};                  ///< the keys that the finished scan will have covered
    std::deque<ProvenPayment> page{};  ///< received, but not yet known to be on the chain
    bool is_last_page = false;         ///< `page` ends the present batch
    std::set<TransactionId> seen{};    ///< the payments of that batch so far
    std::set<OutPoint> spent{};        ///< the coins that the payments in `seen` spend
};

/// What a light wallet has learned of one server since the wallet started. None of it is stored.
struct Session {
    /// A request that has no reply yet.
    struct Open {
        std::uint64_t number = 0;
        Question question;
        Time asked_at;
        KeyCounts keys{};  ///< the keys that the wallet watched in the mempool when it asked
    };
    /// A status at which the server was *synced*: the wallet had its tip, and had scanned up to it.
    struct Synced {
        Time asked_at;
        Height height;
    };

    std::optional<Open> open;
    Time resting_until;  ///< the end of the pause before the next request

    // The server's faults. Being synced clears the first three, except a lie.
    std::optional<Problem> problem;
    std::uint32_t failures = 0;
    std::uint32_t stalls = 0;             ///< replies that brought the wallet no further
    std::uint32_t failed_ancestries = 0;  ///< failures in a row to link an old block to the chain

    // A server that claims more work for too long, and does not deliver it, withholds blocks.
    Uint256 claimed;        ///< the most chain work that the server has claimed
    bool is_ahead = false;  ///< it is not synced, and claims more work than a synced server has
    Duration ahead_for;     ///< grows while `is_ahead`, and otherwise shrinks
    Time watched_at;        ///< when `is_ahead` and `ahead_for` were last set

    /// When the server last proved or accepted a payment of the wallet.
    std::optional<Time> payment_at;
    bool lacks_news = false;  ///< the server is too old to send headers and payments with a status

    std::optional<Status> status;  ///< the latest one; empty after a failure
    Time status_at;                ///< when the wallet asked for `status`
    KeyCounts status_keys{};       ///< the keys that `status` covers
    bool is_status_old = false;    ///< the wallet must ask for a new status first
    /// The server's mempool before its last block. It counts until the wallet has read that block.
    std::map<TransactionId, Transaction> leaving;

    // How the server's chain relates to the wallet's.
    BlockName shared;                   ///< the newest block that is known to be on both chains
    bool lacks_our_tip = false;         ///< according to `status`
    std::optional<HeaderChain> branch;  ///< the server's fork, until the wallet switches to it
    Height fork;                        ///< where `branch` began
    /// The server's verified epochs. While they differ from the wallet's, headers go to `branch`.
    std::optional<Epochs> epochs;
    bool needs_consent = false;  ///< the wallet switches to `branch` only if the owner agrees
    std::optional<KeyScan> scan;
    std::optional<Synced> synced;  ///< the latest one
    /// A cache: below this height, the server has proved all of the wallet's confirmed payments.
    mutable Height told_below;

    /// The server's last list of other servers (GetServers).
    struct Listed {
        Time at;
        EpochId epoch;  ///< of the wallet
        std::vector<std::string> urls{};
    };
    std::optional<Listed> listed;

    // The wallet's payments that it has submitted to the server.
    std::set<TransactionId> offered;               ///< since the server's last block
    std::set<TransactionId> accepted;              ///< since the server's last status
    std::map<TransactionId, std::string> refused;  ///< each with the name of the rule

    [[nodiscard]] bool has_lied() const { return problem && is_lie(problem->kind); }
    /// Whether the open request is a long poll.
    [[nodiscard]] bool is_waiting() const {
        const auto* question = open ? std::get_if<GetStatus>(&open->question) : nullptr;
        return question != nullptr && question->seen.has_value();
    }
};

}  // namespace bezant::light
