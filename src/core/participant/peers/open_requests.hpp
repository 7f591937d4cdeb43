// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <algorithm>
#include <boost/container/small_vector.hpp>
#include <cstdint>
#include <ranges>
#include <vector>

#include "core/base/time.hpp"

namespace bezant {

/// The state of one request to a peer.
enum class RequestStage : std::uint8_t {
    asked,
    given_up,  ///< took too long: other peers are asked, but this answer is still accepted
    probed,    ///< a ping was sent after it, so the answer must arrive before the pong
};

/// The unanswered requests to one peer, oldest first. Peers answer requests in order, so nearly
/// every answer belongs to the first one. The waiting time restarts with each answer in order. This
/// distinguishes a slow link from a peer that answers nothing. `Index` identifies what was
/// requested.
template <class Index>
class OpenRequests {
public:
    void add(Index what, Time now) {
        if (requests_.empty()) waiting_since_ = now;
        requests_.push_back({what, RequestStage::asked});
    }

    /// Removes a request that was answered. Returns false if there was none.
    bool close(Index what, Time now) {
        const auto found = std::ranges::find(requests_, what, &Request::what);
        if (found == requests_.end()) return false;
        if (found == requests_.begin()) waiting_since_ = now;
        requests_.erase(found);
        return true;
    }

    [[nodiscard]] bool contains(Index what) const {
        return std::ranges::find(requests_, what, &Request::what) != requests_.end();
    }
    [[nodiscard]] bool empty() const { return requests_.empty(); }
    [[nodiscard]] std::size_t size() const { return requests_.size(); }
    /// Whether the oldest request was given up.
    [[nodiscard]] bool stalled() const {
        return !requests_.empty() && requests_.front().stage != RequestStage::asked;
    }
    /// Whether a request is open that was not given up. Given-up requests are always older.
    [[nodiscard]] bool is_asking() const {
        return !requests_.empty() && requests_.back().stage == RequestStage::asked;
    }
    /// Whether a request was given up, but no ping was sent after it.
    [[nodiscard]] bool has_given_up() const {
        return std::ranges::find(requests_, RequestStage::given_up, &Request::stage) !=
               requests_.end();
    }
    /// Since when the oldest request has been waiting; meaningless if there is none.
    [[nodiscard]] Time waiting_since() const { return waiting_since_; }

    /// Gives up all open requests, and returns those that were not given up before, oldest first.
    std::vector<Index> give_up() {
        std::vector<Index> given_up;
        for (Request& request : requests_) {
            if (request.stage != RequestStage::asked) continue;
            request.stage = RequestStage::given_up;
            given_up.push_back(request.what);
        }
        return given_up;
    }

    /// Records that a ping is sent now.
    void probe() {
        for (Request& request : requests_) {
            if (request.stage == RequestStage::given_up) request.stage = RequestStage::probed;
        }
    }

    /// Removes the requests that the peer should have answered before its pong. Returns their
    /// number.
    std::size_t close_probed(Time now) {
        const auto probed = std::ranges::remove(requests_, RequestStage::probed, &Request::stage);
        const std::size_t closed = probed.size();
        requests_.erase(probed.begin(), probed.end());
        if (closed != 0) waiting_since_ = now;
        return closed;
    }

    /// Returns all requests that were not given up, oldest first.
    [[nodiscard]] std::vector<Index> asked() const {
        std::vector<Index> open;
        for (const Request& request : requests_) {
            if (request.stage == RequestStage::asked) open.push_back(request.what);
        }
        return open;
    }

    /// Returns all unanswered requests, oldest first.
    [[nodiscard]] auto all() const { return requests_ | std::views::transform(&Request::what); }

    [[nodiscard]] std::size_t memory_bytes() const {
        return requests_.capacity() * sizeof(Request);
    }

private:
    struct Request {
        Index what;
        RequestStage stage;
    };

    boost::container::small_vector<Request, 1> requests_;  ///< mostly there is only one
    Time waiting_since_;
};

}  // namespace bezant
