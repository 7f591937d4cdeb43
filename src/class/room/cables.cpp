// SPDX-License-Identifier: Apache-2.0
#include "class/room/cables.hpp"

#include <algorithm>

#include "core/ledger/codec.hpp"
#include "core/participant/messages/message_kind.hpp"

namespace bezant::web {

namespace {

/// Of messages that only announce or request something.
constexpr Duration short_delay = milliseconds(40);
/// A phone drops a neighbour that sends invalid data. After this time it has it back.
constexpr Duration cable_rest = seconds(3);
/// More in one direction of one cable unplugs it.
constexpr std::size_t in_flight_max = 4'000'000;
/// The memory of a parcel apart from its message.
constexpr std::size_t parcel_bytes = 100;

/// Counts the items of a list for which this is true. It stops where the list is malformed.
std::int64_t count_in_list(ByteView list, std::size_t item_bytes,
                           const std::function<bool(ByteView)>& is_counted) {
    Decoder in{list};
    std::int64_t count = 0;
    for (std::size_t left = in.size("items", item_bytes); left > 0 && !in.failed(); --left)
        count += is_counted(in.raw(item_bytes, "item")) ? 1 : 0;
    return count;
}

}  // namespace

void Cables::want(std::set<sim::Edge> wanted, Duration hop) {
    wanted_ = std::move(wanted);
    hop_ = hop;
    for (const auto& [ends, id] : std::map{plugged_})
        if (!wanted_.contains(ends)) remove(id);
}

void Cables::advance() {
    const Duration now = chronicle_.now();
    while (!parcels_.empty() && parcels_.begin()->first <= now) {
        const Parcel parcel = std::move(parcels_.extract(parcels_.begin()).mapped());
        Cable& cable = cables_.at(parcel.cable);
        cable.bytes.at(parcel.to_high ? 1 : 0) -= parcel.hex.size() + parcel_bytes;
        tell_(parcel.to_high ? cable.ends.high : cable.ends.low,
              {{"kind", "bytes"}, {"cable", parcel.cable}, {"hex", parcel.hex}});
    }
    while (!handed_.empty() && handed_.begin()->first <= now) {
        const auto [to, item] = std::move(handed_.extract(handed_.begin()).mapped());
        tell_(to, item);
    }
    std::erase_if(resting_until_, [&](const auto& each) { return each.second <= now; });
    if (plugged_.size() == wanted_.size()) return;
    for (const sim::Edge& ends : wanted_) {
        if (plugged_.contains(ends) || resting_until_.contains(ends)) continue;
        const CableId id = next_id_++;
        plugged_[ends] = id;
        cables_[id] = {.ends = ends};
        chronicle_.note_link(ends, true);
        for (const auto& [to, other] : {std::pair{ends.low, ends.high}, {ends.high, ends.low}})
            tell_(to, {{"kind", "plugged"}, {"cable", id}, {"seat", other}});
    }
}

void Cables::remove(CableId id) {
    const sim::Edge ends = cables_.extract(id).mapped().ends;
    plugged_.erase(ends);
    std::erase_if(parcels_, [id](const auto& each) { return each.second.cable == id; });
    chronicle_.note_link(ends, false);
    for (const Seat seat : {ends.low, ends.high})
        tell_(seat, {{"kind", "unplugged"}, {"cable", id}});
}

void Cables::unplug(Seat seat) {
    for (const auto& [ends, id] : std::map{plugged_})
        if (ends.low == seat || ends.high == seat) remove(id);
}

void Cables::drop(Seat by, CableId id) {
    if (!other_end(by, id)) return;
    resting_until_[cables_.at(id).ends] = chronicle_.now() + cable_rest;
    remove(id);
}

std::optional<Seat> Cables::other_end(Seat seat, CableId id) const {
    const auto found = cables_.find(id);
    if (found == cables_.end()) return std::nullopt;
    const sim::Edge link = found->second.ends;
    if (seat != link.low && seat != link.high) return std::nullopt;
    return seat == link.low ? link.high : link.low;
}

Cables::Load Cables::inspect_payment(ByteView bytes, const Spend& spend) {
    auto index = chronicle_.known(full_transaction_id(bytes));
    if (!index) {
        auto payment = transaction_from_bytes(bytes);
        if (payment && spend(1)) index = chronicle_.learn(*std::move(payment));
    }
    if (!index) return {.fate = Fate::discarded};
    return {.number = chronicle_.show(*index)};
}

Cables::Load Cables::inspect_block(ByteView bytes, const Spend& spend) {
    const auto header = header_from_bytes(bytes.first(std::min(bytes.size(), header_bytes)));
    auto index = header ? chronicle_.known(block_hash(*header)) : std::nullopt;
    if (!index) {
        const auto block = block_from_bytes(bytes);
        if (block && spend(chronicle_.cost_of(*block))) index = chronicle_.learn(*block);
    }
    if (!index) return {.fate = Fate::unplugs};
    return {.is_block = true, .number = chronicle_.show(*index)};
}

/// Only what the chronicle knows reaches a phone. So no phone pays for what it passes on.
Cables::Load Cables::inspect(ByteView message, const Spend& spend) {
    if (message.empty()) return {.fate = Fate::unplugs};
    const auto kind = static_cast<MessageKind>(message.front());
    const ByteView body = message.subspan(1);
    if (kind == MessageKind::payment) return inspect_payment(body, spend);
    if (kind == MessageKind::block) return inspect_block(body, spend);
    if (kind == MessageKind::inventory) {
        const auto is_new = [&](ByteView id) {
            return !chronicle_.known(
                FullTransactionId::from(id.first<FullTransactionId::size()>()));
        };
        return {.fate = spend(count_in_list(body, FullTransactionId::size(), is_new))
                            ? Fate::carried
                            : Fate::discarded};
    }
    const auto is_new_header = [&](ByteView header) {
        return !chronicle_.known(BlockHash{double_sha256(header).bytes});
    };
    // Phones use no compact blocks, in which a block would pass unseen.
    const bool is_refused = kind == MessageKind::headers
                                ? !spend(count_in_list(body, header_bytes, is_new_header))
                                : kind == MessageKind::compact_block;
    return {.fate = is_refused ? Fate::unplugs : Fate::carried};
}

void Cables::carry(Seat from, CableId id, std::string_view hex, const Spend& spend) {
    const auto to = other_end(from, id);
    if (!to) return;
    Cable& cable = cables_.at(id);
    const std::size_t end = *to > from ? 1 : 0;
    if (cable.bytes.at(end) + hex.size() > in_flight_max) return drop(from, id);
    const Load load = inspect(from_hex(hex).value_or(Bytes{}), spend);
    if (load.fate == Fate::unplugs) drop(from, id);
    if (load.fate != Fate::carried) return;
    Duration& arrives = cable.last_arrival.at(end);
    arrives = std::max(arrives, chronicle_.now() + (load.number ? hop_ : short_delay));
    if (load.number) chronicle_.note_transfer(from, *to, load.is_block, *load.number, arrives);
    cable.bytes.at(end) += hex.size() + parcel_bytes;
    parcels_.emplace(arrives, Parcel{.cable = id, .to_high = end == 1, .hex = std::string{hex}});
}

void Cables::hand(Seat from, Seat to, json::value item, bool is_block,
                  std::span<const std::uint32_t> numbers) {
    const Duration arrives = chronicle_.now() + hop_;
    for (const std::uint32_t number : numbers)
        chronicle_.note_transfer(from, to, is_block, number, arrives);
    handed_.emplace(arrives, std::pair{to, std::move(item)});
}

}  // namespace bezant::web
