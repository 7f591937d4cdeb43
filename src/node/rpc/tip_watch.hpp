// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <atomic>
#include <boost/asio/awaitable.hpp>
#include <boost/asio/co_spawn.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/thread_pool.hpp>
#include <boost/asio/use_awaitable.hpp>
#include <optional>
#include <type_traits>
#include <vector>

#include "core/base/time.hpp"
#include "node/running_node.hpp"

namespace bezant::rpc {

/// The error of a call whose wait for the tip has returned false.
inline constexpr const char* ended_wait =
    "the node is stopping, or the caller has closed its connection";

/// The sender of a request, as long as that is answered.
class Caller {
public:
    /// Ends its present wait for the tip, and all later ones.
    void hang_up() {
        has_hung_up_ = true;
        if (timer_ != nullptr) timer_->cancel();
    }
    [[nodiscard]] bool has_hung_up() const { return has_hung_up_; }
    /// Whether the hang-up has cut a wait short. The rest of a batch must not run then.
    [[nodiscard]] bool has_missed_tip() const { return has_hung_up_ && has_waited_; }

private:
    friend class TipWatch;

    bool has_hung_up_ = false;
    bool has_waited_ = false;
    boost::asio::steady_timer* timer_ = nullptr;  ///< of its present wait
};

/// Lets methods wait or compute without blocking the node's only thread. It listens to the node
/// only while a method waits for the tip.
class TipWatch final : public node::NodeListener {
public:
    /// The node must outlive this object, unless `close` is called before the node is destroyed.
    explicit TipWatch(node::RunningNode& node) : node_(&node) {}
    TipWatch(const TipWatch&) = delete;
    TipWatch& operator=(const TipWatch&) = delete;
    ~TipWatch() override { close(); }

    /// Lets all other work on the event loop run first. Returns false if `close` was called
    /// meanwhile: the node may then be gone.
    [[nodiscard]] boost::asio::awaitable<bool> yield();

    /// Waits until the tip changes, but no longer than `length_max`. Returns false if `close` was
    /// called meanwhile: the node may then be gone. It also does once the caller, if there is one,
    /// has hung up.
    [[nodiscard]] boost::asio::awaitable<bool> wait_for_tip(Duration length_max,
                                                            Caller* caller = nullptr);

    /// Runs slow work on a background thread. There is only one such thread, so that callers cannot
    /// occupy all processors and memory. Returns nothing if `close` was called meanwhile. `work`
    /// must own nothing, only refer to what it needs, because GCC 12 destroys temporaries of a
    /// co_await twice.
    template <class Work>
    [[nodiscard]] boost::asio::awaitable<std::optional<std::invoke_result_t<Work>>>
    run_in_background(Work work);

    /// Ends all waiting. The node is not used after this. Blocks until the background thread has
    /// finished its current work.
    void close();

    void noticed(const Notice& notice, Time now) override;
    void peer_connected(const node::PeerReport& /*peer*/) override {}
    void peer_gone(const node::PeerReport& /*peer*/) override {}

private:
    class Waiter;

    void wake_all();

    node::RunningNode* node_;
    std::vector<boost::asio::steady_timer*> waiting_;  ///< oldest first
    std::atomic<bool> is_closed_ = false;
    std::optional<boost::asio::thread_pool> background_;  ///< one thread, started on first use
};

template <class Work>
boost::asio::awaitable<std::optional<std::invoke_result_t<Work>>> TipWatch::run_in_background(
    Work work) {
    static_assert(std::is_trivially_copyable_v<Work>, "the work owns nothing");
    std::optional<std::invoke_result_t<Work>> result;
    if (is_closed_) co_return result;
    if (!background_) background_.emplace(1);
    const auto unless_closed = [&]() -> boost::asio::awaitable<void> {
        if (!is_closed_) result.emplace(work());
        co_return;
    };
    co_await boost::asio::co_spawn(*background_, unless_closed, boost::asio::use_awaitable);
    if (is_closed_) result.reset();
    co_return result;
}

}  // namespace bezant::rpc
