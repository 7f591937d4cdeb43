// SPDX-License-Identifier: Apache-2.0
#include "web/recording.hpp"

#include <algorithm>
#include <cstdint>
#include <utility>

#include "web/api/target.hpp"

namespace bezant::web {

namespace {

/// Maximum number of events and of transfers in one part: about 2 MB of each.
constexpr std::size_t part_max = 20'000;

}  // namespace

Seen seen_in(std::string_view target) {
    const auto count = [target](std::string_view name) {
        return static_cast<std::size_t>(
            std::min<std::uint64_t>(number_of(target, name), UINT32_MAX));
    };
    return {.events = count("events"),
            .blocks = count("blocks"),
            .payments = count("payments"),
            .transfers = count("transfers")};
}

std::size_t Recording::Timed::end_of_part(std::size_t first) const {
    return std::min(at.size(), first + part_max);
}

void Recording::set_world(const page::World& world) {
    exclusively_([&] { world_.emplace(page_json(world)); });
}

void Recording::add_block(const page::Block& block) {
    exclusively_([&] { blocks_.add(page_json(block)); });
}

void Recording::add_payment(const page::Payment& payment) {
    exclusively_([&] { payments_.add(page_json(payment)); });
}

void Recording::add_event(Duration at, Written<page::Happening> event) {
    // This is the JSON of a page::Event, without a copy of the event.
    json::value time = page_json(decltype(page::Event::second){at});
    const json::value whole = joined_objects(std::move(event.json), std::move(time));
    exclusively_([&] {
        events_.values.add(whole);
        events_.at.push_back(at);
        now_ = at;
    });
}

void Recording::add_transfer(Duration at, const page::Transfer& transfer) {
    exclusively_([&] {
        transfers_.values.add(page_json(transfer));
        transfers_.at.push_back(at);
    });
}

void Recording::advance(Duration to) {
    exclusively_([&] { now_ = to; });
}

void Recording::end(Duration at, const page::Result& result) {
    exclusively_([&] {
        now_ = at;
        result_.emplace(page_json(result));
    });
}

void Recording::end(Duration at, const page::Failure& failure) {
    exclusively_([&] {
        now_ = at;
        failure_.emplace(page_json(failure));
    });
}

bool Recording::has_ended() const {
    bool ended = false;
    exclusively_([&] { ended = result_ || failure_; });
    return ended;
}

bool Recording::is_full() const {
    std::size_t records = 0;
    exclusively_([&] { records = events_.at.size() + transfers_.at.size(); });
    return records >= records_max;
}

std::string Recording::part(const Seen& seen, const page::World* world) const {
    page::Part part;
    exclusively_([&] { part = part_after(seen); });
    if (world != nullptr) part.world.emplace(page_json(*world));
    return page_text(part);
}

page::Part Recording::part_after(const Seen& seen) const {
    const Seen from{.events = std::min(seen.events, events_.at.size()),
                    .blocks = std::min(seen.blocks, blocks_.size()),
                    .payments = std::min(seen.payments, payments_.size()),
                    .transfers = std::min(seen.transfers, transfers_.at.size())};
    const std::size_t events = events_.end_of_part(from.events);
    const std::size_t transfers = transfers_.end_of_part(from.transfers);
    const bool is_all = events == events_.at.size() && transfers == transfers_.at.size();
    page::Part part{.events = {events_.values.slice(from.events, events)},
                    .blocks = {blocks_.slice(from.blocks, blocks_.size())},
                    .payments = {payments_.slice(from.payments, payments_.size())},
                    .transfers = {transfers_.values.slice(from.transfers, transfers)},
                    .now = std::min(events_.known(events, now_), transfers_.known(transfers, now_)),
                    .is_over = is_all && (result_ || failure_)};
    if (from.events == 0) part.world = world_;
    if (!part.is_over) return part;
    part.result = result_;
    part.failure = failure_;
    return part;
}

}  // namespace bezant::web
