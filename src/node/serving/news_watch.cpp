// SPDX-License-Identifier: Apache-2.0
#include "node/serving/news_watch.hpp"

#include <algorithm>

#include "node/serving/limits.hpp"

namespace bezant::serving {

NewsWatch::Waiter::Waiter(NewsWatch& watch, std::span<const PublicKeyHash> owners,
                          std::vector<TransactionId> told)
    : watch_(watch), number_(watch.next_number_++), told_(std::move(told)) {
    watch_.waiters_.emplace(number_, this);
    places_.reserve(owners.size());
    for (const PublicKeyHash& owner : owners) {
        const auto [place, is_new] = watch_.interests_.emplace(DigestHasher{}(owner), number_);
        if (is_new) places_.push_back(place);
    }
}

NewsWatch::Waiter::~Waiter() {
    for (const auto& place : places_) watch_.interests_.erase(place);
    watch_.waiters_.erase(number_);
}

node::Task<> NewsWatch::Waiter::wait(Pause& pause, Clock::time_point end) {
    if (has_news_) co_return;
    pause_ = &pause;
    co_await pause.until(end);
    pause_ = nullptr;
}

void NewsWatch::Waiter::wake() {
    has_news_ = true;
    if (pause_ != nullptr) std::exchange(pause_, nullptr)->wake();
}

NewsWatch::NewsWatch(const boost::asio::any_io_executor& executor, node::RunningNode& node)
    : node_(&node),
      pool_(node.participant().mempool()),
      index_(pool_, node.archive()),
      timer_(executor) {
    node.add_listener(*this);
    look_for_evictions_later();
}

void NewsWatch::close() {
    if (node_ != nullptr) std::exchange(node_, nullptr)->remove_listener(*this);
    lifetime_.end();
    timer_.cancel();
}

bool NewsWatch::has_room(std::size_t owners) const {
    return interests_.size() + owners <= watched_owners_max ||
           owners <= watched_owners_max / connections_max;
}

void NewsWatch::noticed(const Notice& notice, Time /*now*/) {
    if (const auto* accepted = std::get_if<PaymentAccepted>(&notice))
        note_payment(accepted->payment);
    const auto* moved = std::get_if<TipMoved>(&notice);
    if (moved == nullptr) return;
    if (!moved->change.disconnected.empty()) index_.reset();
    for (const TransactionIndex payment : moved->pool.adopted) index_.add(payment);
    for (const auto& [number, waiter] : waiters_) waiter->wake();
}

void NewsWatch::note_payment(TransactionIndex payment) {
    for (const PublicKeyHash& owner : index_.add(payment)) {
        const std::size_t bytes = DigestHasher{}(owner);
        for (auto each = interests_.lower_bound({bytes, 0});
             each != interests_.end() && each->first == bytes; ++each)
            waiters_.at(each->second)->wake();
    }
}

// No notice tells that a payment was evicted or has expired.
void NewsWatch::look_for_evictions_later() {
    timer_.expires_after(node::real(seconds(1)));
    timer_.async_wait([this, alive = lifetime_.watch()](const auto& cancelled) {
        if (cancelled || !*alive) return;
        const auto is_held = [this](const TransactionId& id) { return pool_.find(id).has_value(); };
        for (const auto& [number, waiter] : waiters_) {
            if (!std::ranges::all_of(waiter->told_, is_held)) waiter->wake();
        }
        look_for_evictions_later();
    });
}

}  // namespace bezant::serving
