// SPDX-License-Identifier: Apache-2.0
#include "view/recording.hpp"

#include <algorithm>
#include <utility>

namespace bezant::view {

namespace {

/// Maximum number of events and of transfers in one part: about 2 MB of each.
constexpr std::size_t part_max = 20'000;

}  // namespace

std::size_t Recording::Timed::end_of_part(std::size_t first) const {
    return std::min(at.size(), first + part_max);
}

void Recording::set_world(json::value world) {
    const std::lock_guard lock{mutex_};
    world_ = std::move(world);
}

void Recording::add_block(const json::value& block) {
    const std::lock_guard lock{mutex_};
    blocks_.add(block);
}

void Recording::add_payment(const json::value& payment) {
    const std::lock_guard lock{mutex_};
    payments_.add(payment);
}

void Recording::add_event(Duration at, const json::value& event) {
    const std::lock_guard lock{mutex_};
    events_.values.add(event);
    events_.at.push_back(at);
    now_ = at;
}

void Recording::add_transfer(Duration at, const json::value& transfer) {
    const std::lock_guard lock{mutex_};
    transfers_.values.add(transfer);
    transfers_.at.push_back(at);
}

void Recording::advance(Duration to) {
    const std::lock_guard lock{mutex_};
    now_ = to;
}

void Recording::end(Duration at, json::object outcome) {
    const std::lock_guard lock{mutex_};
    now_ = at;
    outcome_ = std::move(outcome);
}

bool Recording::is_full() const {
    const std::lock_guard lock{mutex_};
    return events_.at.size() + transfers_.at.size() >= records_max;
}

std::string Recording::part(const Seen& seen) const {
    const std::lock_guard lock{mutex_};
    const Seen from{.events = std::min(seen.events, events_.at.size()),
                    .blocks = std::min(seen.blocks, blocks_.size()),
                    .payments = std::min(seen.payments, payments_.size()),
                    .transfers = std::min(seen.transfers, transfers_.at.size())};
    const std::size_t events = events_.end_of_part(from.events);
    const std::size_t transfers = transfers_.end_of_part(from.transfers);
    const bool is_all = events == events_.at.size() && transfers == transfers_.at.size();
    const bool is_over = is_all && !outcome_.empty();
    const Duration known = std::min(events_.known(events, now_), transfers_.known(transfers, now_));
    json::object object;
    if (from.events == 0) object["world"] = world_;
    object["events"] = events_.values.slice(from.events, events);
    object["blocks"] = blocks_.slice(from.blocks, blocks_.size());
    object["payments"] = payments_.slice(from.payments, payments_.size());
    object["transfers"] = transfers_.values.slice(from.transfers, transfers);
    object["now"] = seconds_in_json(known);
    object["isOver"] = is_over;
    if (is_over) object.insert(outcome_.begin(), outcome_.end());
    return json_text(std::move(object));
}

}  // namespace bezant::view
