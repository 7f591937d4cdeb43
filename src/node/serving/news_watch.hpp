// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <map>
#include <set>
#include <span>
#include <utility>
#include <vector>

#include "node/lifetime.hpp"
#include "node/running_node.hpp"
#include "node/serving/news_timing.hpp"
#include "node/serving/pool_index.hpp"

namespace bezant::serving {

/// Listens to a node, keeps the owners of its mempool and its newest blocks, and wakes the requests
/// whose status may have changed. A new payment costs a look-up for each of its owners, however
/// many requests wait.
class NewsWatch final : public node::NodeListener {
public:
    class Waiter;

    /// The node must outlive the watch, or its `close`.
    NewsWatch(const boost::asio::any_io_executor& executor, node::RunningNode& node);
    ~NewsWatch() override { close(); }
    void close();

    [[nodiscard]] PoolIndex& pool_index() { return index_; }
    /// It remembers no block of a mined network.
    [[nodiscard]] const RecentOwners& recent() const { return recent_; }

    /// Whether a question is of somebody who has just paid or been paid. It reads only memory.
    [[nodiscard]] bool is_of_concerned(const light::Question& question) const;
    /// Whether a request with so many owners may wait now.
    [[nodiscard]] bool has_room(std::size_t owners) const;
    [[nodiscard]] std::size_t waiting() const { return waiters_.size(); }

    void noticed(const Notice& notice, Time now) override;
    void peer_connected(const node::PeerReport& /*peer*/) override {}
    void peer_gone(const node::PeerReport& /*peer*/) override {}

private:
    /// The first bytes of an owner, and who waits for it. Equal bytes cost only a needless turn.
    using Interest = std::pair<std::size_t, std::uint64_t>;

    [[nodiscard]] bool note_blocks(const TipChange& change);
    void wake_those_of(std::span<const PublicKeyHash> owners);
    void look_for_evictions_later();

    node::RunningNode* node_;  ///< null once it is closed
    const Mempool& pool_;
    const Archive& archive_;
    PoolIndex index_;
    RecentOwners recent_;
    /// By their numbers, so that they wake in the order in which they came.
    std::map<std::uint64_t, Waiter*> waiters_;
    std::uint64_t next_number_ = 0;
    std::set<Interest> interests_;
    boost::asio::steady_timer timer_;
    node::Lifetime lifetime_;
};

/// Learns of news from when it is made: a new tip, a new payment of its owners, or that one of the
/// `told` payments has left the mempool. A block of other people only shortens its hold.
class NewsWatch::Waiter {
public:
    Waiter(NewsWatch& watch, std::span<const PublicKeyHash> owners, std::vector<TransactionId> told,
           const Hold& hold);
    Waiter(const Waiter&) = delete;
    Waiter& operator=(const Waiter&) = delete;
    ~Waiter();

    /// Waits until there is news, or the hold ends.
    [[nodiscard]] node::Task<> wait(Pause& pause);

private:
    friend class NewsWatch;

    void end_by(Clock::time_point end);
    void wake() { end_by({}); }

    NewsWatch& watch_;
    std::uint64_t number_;
    std::vector<TransactionId> told_;
    Hold hold_;
    std::vector<std::set<Interest>::iterator> places_;
    Pause* pause_ = nullptr;  ///< while it waits
};

}  // namespace bezant::serving
