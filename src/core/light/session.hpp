// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <deque>
#include <map>
#include <optional>
#include <set>

#include "core/light/memory.hpp"
#include "core/light/problem.hpp"

namespace bezant::light {

/// Asks one server for the payments of some keys in a range of blocks, a page at a time.
struct Scan {
    Height first;
    BlockName last;
    KeyCounts keys{};                   ///< how many the server will have been asked for at the end
    std::vector<PublicKeyHash> owners;  ///< that are left; each request names the last owners_max
    Place next;                         ///< where the next page begins
    std::deque<ProvenPayment> page{};   ///< received, and not yet checked
    bool is_last_page = false;          ///< for these owners
    std::set<TransactionId> seen{};     ///< for these owners
};

/// What a light wallet knows of one server since its own start.
struct Session {
    /// A request that has no reply yet.
    struct Open {
        std::uint64_t number = 0;
        Question question;
    };

    std::optional<Open> open;
    Time resting_until;
    std::optional<Problem> problem;  ///< a lie stays; all else goes once the server is level
    std::uint32_t failures = 0;      ///< since it was last level
    std::uint32_t stalls = 0;        ///< replies since then that brought the wallet no further

    std::optional<Status> status;
    bool is_status_old = false;
    BlockName shared;                   ///< the newest block that is known to be on both chains
    bool lacks_our_tip = false;         ///< when it gave its status
    std::optional<HeaderChain> branch;  ///< its fork, for as long as that has not more work
    Height fork;                        ///< where the branch began
    std::optional<Scan> scan;
    /// When it last had the wallet's tip, and had been asked for all payments.
    std::optional<Time> level_at;

    // The payments that it was offered since its last block.
    std::set<TransactionId> offered;
    std::set<TransactionId> accepted;  ///< since its last status
    std::map<TransactionId, std::string> refused;

    [[nodiscard]] bool has_lied() const { return problem && is_lie(problem->kind); }
    /// Whether its open request only waits for news.
    [[nodiscard]] bool is_waiting() const {
        const auto* question = open ? std::get_if<GetStatus>(&open->question) : nullptr;
        return question != nullptr && question->seen.has_value();
    }
};

}  // namespace bezant::light
