// SPDX-License-Identifier: Apache-2.0
// How the chronicle records, and repeats what it has recorded. A line of the journal is an object
// with the time `at` in microseconds, and one of `block`, `payment`, `event` and `transfer`.
#include "class/room/chronicle.hpp"
#include "core/ledger/codec.hpp"

namespace bezant::web {

void Chronicle::write(std::string_view what, json::value value) {
    journal_ += json_text({{"at", now_.microseconds}, {what, std::move(value)}}) + "\n";
}

void Chronicle::add(const page::Happening& event) {
    const json::value written = page_json(event);
    write("event", written);
    const bool is_good = apply(written);
    CHECK(is_good, "an event names a student, and blocks and payments that were shown");
}

bool Chronicle::apply_to(Standing& standing, const json::value& event) const {
    const std::string kind = text_in(event, "kind");
    if (kind == "started") standing.is_there = true;
    if (kind == "stopped") {
        standing.is_there = standing.mines = false;
        standing.pool.clear();
    }
    if (kind == "mines" || kind == "rests") standing.mines = kind == "mines";
    const std::size_t payments = facts_.payments().size();
    if (kind == "paid" || kind == "held")
        return *standing.pool.insert(index_in(event, "payment")).first < payments;
    if (kind == "cheat") {
        const bool is_block = !member_of(event, "block").is_null();
        const std::uint32_t number = index_in(event, is_block ? "block" : "payment");
        standing.cheats.emplace(is_block, number);
        return number < (is_block ? facts_.blocks().size() : payments);
    }
    if (kind != "tip") return true;
    standing.tip = index_in(event, "block");
    for (const bool is_added : {false, true}) {
        for (const json::value& item : items_of(member_of(event, is_added ? "added" : "removed"))) {
            const auto number =
                static_cast<std::uint32_t>(whole_number_in(item, UINT32_MAX).value_or(UINT32_MAX));
            if (number >= payments) return false;
            standing.pool.erase(number);
            if (is_added) standing.pool.insert(number);
        }
    }
    return standing.tip < facts_.blocks().size();
}

void Chronicle::count_deeds(const json::value& event) {
    const std::string kind = text_in(event, "kind");
    const Seat who = index_in(event, "who");
    const std::uint32_t block = index_in(event, "block");
    if (kind == "cheat") ++standings_[who].deeds.cheats[text_in(event, "cheat")];
    if (kind == "mined" && block < blocks().size() && is_valid(blocks()[block]))
        standings_[who].deeds.mined.push_back(blocks()[block]);
    for (const json::value& member : items_of(member_of(event, "team")))
        if (const auto seat = whole_number_in(member, seats_max - 1))
            ++standings_[static_cast<Seat>(*seat)].deeds.cheats["team"];
}

bool Chronicle::apply(const json::value& event) {
    const std::string kind = text_in(event, "kind");
    const Seat who = index_in(event, "who");
    if (kind == "fault") {
        said_.emplace_back(now_, text_in(event, "detail"));
    } else if (who >= state_.students.size() || !apply_to(standings_[who], event)) {
        return false;
    }
    if (kind == "tip" && archive_.validate_block(facts_.blocks()[standings_[who].tip]) != nullptr)
        return false;
    count_deeds(event);
    if (kind == "connected") links_.insert({who, index_in(event, "other")});
    if (kind == "disconnected") links_.erase({who, index_in(event, "other")});
    if (recording_.has_ended()) return true;
    recording_.add_event(now_, {event});
    if (++records_ >= records_max) {
        const Error full =
            input_error(phrase("The wall cannot show more of this class"),
                        phrase("The phones go on, and you can still save the ledger."));
        recording_.end(now_, failure_of(full));
    }
    return true;
}

bool Chronicle::apply_transfer(const json::value& transfer) {
    const bool is_block = is_true_in(transfer, "isBlock");
    const std::uint32_t number = index_in(transfer, "number");
    const Seat from = index_in(transfer, "from");
    const Seat to = index_in(transfer, "to");
    if (std::max(from, to) >= state_.students.size() || recording_.has_ended() ||
        number >= (is_block ? facts_.blocks().size() : facts_.payments().size()))
        return false;
    const auto arrives = static_cast<std::int64_t>(number_in(transfer, "arrives").value_or(0));
    const bool is_new =
        facts_.add_transfer({from, to, now_, microseconds(arrives)}, is_block, number);
    records_ += is_new ? 1 : 0;
    return is_new;
}

bool Chronicle::replay(std::string_view line) {
    const json::value record = json_or_null(line);
    const auto at = number_in(record, "at");
    if (!at || static_cast<std::int64_t>(*at) < now_.microseconds) return false;
    advance(microseconds(static_cast<std::int64_t>(*at)) - now_);
    if (const json::value& event = member_of(record, "event"); event.is_object())
        return apply(event);
    if (const json::value& transfer = member_of(record, "transfer"); !transfer.is_null())
        return apply_transfer(transfer);
    if (const auto block = block_from_bytes(bytes_in(member_of(record, "block")))) {
        const auto index = keep(*block);
        if (index) facts_.number_of(*index);
        return index.has_value();
    }
    auto payment = transaction_from_bytes(bytes_in(member_of(record, "payment")));
    const auto index = payment ? keep(*std::move(payment)) : std::nullopt;
    if (index) facts_.number_of(*index);
    return index.has_value();
}

}  // namespace bezant::web
