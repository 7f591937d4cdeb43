// SPDX-License-Identifier: Apache-2.0
#include "core/rules/roster.hpp"

#include <algorithm>

#include "core/base/hex.hpp"
#include "core/ledger/list_codec.hpp"

namespace bezant {

namespace {

bool is_drop(const std::pair<const MachineId, Roster::Entry>& each) {
    return !each.second.is_admitted;
}

/// Gives a machine this entry, if necessary in the place of a dropped one.
void put_entry(Roster& roster, MachineId id, const Roster::Entry& entry) {
    if (roster.entries.size() == Roster::entries_max && !roster.entries.contains(id))
        roster.entries.erase(std::ranges::find_if(roster.entries, is_drop));
    roster.entries[id] = entry;
}

}  // namespace

std::string machine_id_text(MachineId id) {
    Bytes bytes;
    Encoder{bytes}.u64(id);
    return to_hex(bytes);
}

std::optional<MachineId> machine_id_from_text(std::string_view text) {
    const Bytes bytes = from_hex(text).value_or(Bytes{});
    if (bytes.size() != sizeof(MachineId)) return std::nullopt;
    return Decoder{bytes}.u64("id");
}

bool Roster::admits(MachineId id) const {
    const auto found = entries.find(id);
    return found != entries.end() && found->second.is_admitted;
}

bool Roster::has_room_for(MachineId id) const {
    return entries.size() < entries_max || entries.contains(id) ||
           std::ranges::any_of(entries, is_drop);
}

void Roster::set(MachineId id, bool is_admitted) {
    if (!has_room_for(id)) return;
    const std::uint32_t last = entries.contains(id) ? entries.at(id).number : 0;
    put_entry(*this, id, {std::min(last, UINT32_MAX - 1) + 1, is_admitted});
}

bool Roster::merge(const Roster& other) {
    const auto rank = [](const Entry& entry) {
        return std::pair{entry.number, !entry.is_admitted};
    };
    bool has_changed = false;
    for (const auto& [id, entry] : other.entries) {
        const auto own = entries.find(id);
        const bool fits = entries.size() < entries_max || (entry.is_admitted && has_room_for(id));
        if (own != entries.end() ? rank(entry) <= rank(own->second) : !fits) continue;
        put_entry(*this, id, entry);
        has_changed = true;
    }
    return has_changed;
}

void encode(Encoder& out, const Roster& roster) {
    out.size(roster.entries.size());
    for (const auto& [id, entry] : roster.entries) {
        out.fields(id, entry.number);
        write_flag(out, entry.is_admitted);
    }
}

Roster decode_roster(Decoder& in) {
    return {read_map(in, "machine count", Roster::entries_max, [](Decoder& each) {
        return std::pair<MachineId, Roster::Entry>{
            each.u64("id"), {each.u32("number"), read_flag(each, "is admitted")}};
    })};
}

}  // namespace bezant
