// SPDX-License-Identifier: Apache-2.0
#include "node/serving/news_watch.hpp"

#include <algorithm>

#include "node/serving/limits.hpp"

namespace bezant::serving {

NewsWatch::Waiter::Waiter(NewsWatch& watch, std::span<const PublicKeyHash> owners,
                          std::vector<TransactionId> told, const Hold& hold)
    : watch_(watch), number_(watch.next_number_++), told_(std::move(told)), hold_(hold) {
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

node::Task<> NewsWatch::Waiter::wait(Pause& pause) {
    pause_ = &pause;
    while (Clock::now() < hold_.end && !pause.is_abandoned()) co_await pause.until(hold_.end);
    pause_ = nullptr;
}

void NewsWatch::Waiter::end_by(Clock::time_point end) {
    if (end >= hold_.end) return;
    hold_.end = end;
    if (pause_ != nullptr) pause_->wake();
}

NewsWatch::NewsWatch(const boost::asio::any_io_executor& executor, node::RunningNode& node)
    : node_(&node),
      pool_(node.participant().mempool()),
      archive_(node.archive()),
      index_(pool_, archive_),
      recent_(node.participant().chain().height()),
      timer_(executor) {
    node.add_listener(*this);
    look_for_evictions_later();
}

void NewsWatch::close() {
    if (node_ != nullptr) std::exchange(node_, nullptr)->remove_listener(*this);
    lifetime_.end();
    timer_.cancel();
}

bool NewsWatch::is_of_concerned(const light::Question& question) const {
    if (const auto* asked = std::get_if<light::GetPayments>(&question)) {
        const Height above{std::max(asked->first.height.value, 1U) - 1};
        return recent_.knows_above(above) && recent_.concerns(asked->owners, above);
    }
    const auto* asked = std::get_if<light::GetStatus>(&question);
    if (asked == nullptr || asked->locator.empty()) return false;
    const Height lately{std::max(recent_.tip().value, concerned_blocks) - concerned_blocks};
    return index_.concerns(asked->owners) ||
           recent_.concerns(asked->owners, std::min(asked->locator.front().height, lately));
}

bool NewsWatch::has_room(std::size_t owners) const {
    return interests_.size() + owners <= watched_owners_max ||
           owners <= watched_owners_max / connections_max;
}

void NewsWatch::noticed(const Notice& notice, Time /*now*/) {
    if (const auto* accepted = std::get_if<PaymentAccepted>(&notice))
        wake_those_of(index_.add(accepted->payment));
    const auto* moved = std::get_if<TipMoved>(&notice);
    if (moved == nullptr) return;
    if (!moved->change.disconnected.empty()) index_.reset();
    for (const TransactionIndex payment : moved->pool.adopted) index_.add(payment);
    const bool concerns_all = !note_blocks(moved->change);
    if (concerns_all) recent_ = RecentOwners{archive_.blocks()[moved->change.to].height};
    for (const auto& [number, waiter] : waiters_)
        waiter->end_by(concerns_all ? Clock::time_point{} : waiter->hold_.end_after_block);
}

/// Remembers the owners of new blocks, and wakes them. Returns false if everybody must hear of the
/// change at once. It reads the blocks, because the mempool may never have held their payments.
bool NewsWatch::note_blocks(const TipChange& change) {
    if (!archive_.parameters().is_signed() || !change.disconnected.empty() ||
        change.connected.size() > recent_blocks_max)
        return false;
    for (const BlockIndex index : change.connected) {
        const BlockNode& block = archive_.blocks()[index];
        if (block.height != next(recent_.tip()) || hands_over(block.header) ||
            !archive_.is_loaded(index))
            return false;
        std::vector<PublicKeyHash> owners;
        for (const TransactionIndex payment : archive_.body(index)) {
            for (const auto& [owner, rank] :
                 ranks_by_owner(archive_.transactions()[payment].transaction))
                owners.push_back(owner);
        }
        recent_.add_block(owners);
        wake_those_of(owners);
    }
    return true;
}

void NewsWatch::wake_those_of(std::span<const PublicKeyHash> owners) {
    for (const PublicKeyHash& owner : owners) {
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
