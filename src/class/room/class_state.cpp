// SPDX-License-Identifier: Apache-2.0
#include "class/room/class_state.hpp"

#include <algorithm>

#include "class/messages.hpp"

namespace bezant::web {

namespace {

constexpr std::uint64_t state_version = 1;
constexpr std::size_t code_letters = 6;

/// Reads members, and remembers whether one was wrong.
struct StateReader {
    bool is_good = true;

    std::uint32_t number(const json::value& object, std::string_view name, std::uint32_t low,
                         std::uint32_t high) {
        const auto value = number_in(object, name, high);
        is_good = is_good && value && *value >= low;
        return static_cast<std::uint32_t>(value.value_or(0));
    }
    Amount amount(const json::value& object, std::string_view name) {
        const auto value = number_in(object, name);
        is_good = is_good && value;
        return Amount{value.value_or(0)};
    }
    Student student(const json::value& item) {
        const auto key = fixed_in<PublicKey>(member_of(item, "key"));
        is_good = is_good && !key.is_zero();
        return {.name = text_in(item, "name"),
                .key = key,
                .is_simulated = is_true_in(item, "isSimulated"),
                .is_removed = is_true_in(item, "isRemoved"),
                .weight = number(item, "weight", 0, weight_max),
                .is_beyond_split = is_true_in(item, "isBeyondSplit"),
                .at_bank = amount(item, "atBank"),
                .is_frozen = is_true_in(item, "isFrozen")};
    }
};

}  // namespace

std::optional<Seat> ClassState::seat_of(const PublicKey& key) const {
    const auto found = std::ranges::find(students, key, &Student::key);
    if (found == students.end()) return std::nullopt;
    return static_cast<Seat>(found - students.begin());
}

ClassState new_class(const Hash256& entropy) {
    // No vowels, so that it spells no word.
    constexpr std::string_view letters = "BCDFGHJKLMNPQRSTVWXZ";
    const Hash256 drawn = tagged_hash("bezant/class/code", entropy.view());
    std::string code;
    for (const Byte byte : drawn.view().first(code_letters)) code += letters[byte % letters.size()];
    return {.id = to_hex(tagged_hash("bezant/class/id", entropy.view()).view().first(16)),
            .code = std::move(code),
            .secret = tagged_hash("bezant/class/secret", entropy.view())};
}

std::string state_file_of(const ClassState& state) {
    json::object object = page_json(state).as_object();
    json::array& cuts = object["cuts"].emplace_array();
    for (const sim::Edge edge : state.cuts)
        cuts.push_back({{"one", edge.low}, {"other", edge.high}});
    object["banned"] = page_json(state.banned);
    if (const auto& team = state.last_team)
        object["lastTeam"] = {{"leader", team->leader}, {"isDissolved", team->is_dissolved}};
    object["secret"] = to_hex(state.secret.view());
    object["version"] = state_version;
    return json_text(object) + "\n";
}

Result<ClassState> state_from_file(std::string_view text) {
    const json::value file = json_or_null(text);
    if (number_in(file, "version").value_or(0) > state_version)
        return unexpected(input_error("a later version of Bezant has written it", "use that one"));
    StateReader read;
    ClassState state{.id = text_in(file, "id"),
                     .code = text_in(file, "code"),
                     .secret = fixed_in<Hash256>(member_of(file, "secret"))};
    for (const json::value& item : items_of(member_of(file, "students")))
        state.students.push_back(read.student(item));
    for (const json::value& key : items_of(member_of(file, "banned")))
        state.banned.insert(fixed_in<PublicKey>(key));
    const auto seats = static_cast<Seat>(state.students.size());
    const auto seat = [&](const json::value& item, std::string_view name) {
        read.is_good = read.is_good && seats > 0;
        return read.number(item, name, 0, seats - 1);
    };
    for (const json::value& item : items_of(member_of(file, "cuts")))
        state.cuts.insert(sim::edge_of(seat(item, "one"), seat(item, "other")));
    for (const json::value& item : items_of(member_of(file, "bankPayments")))
        state.bank_payments.push_back({.from = seat(item, "from"),
                                       .to = seat(item, "to"),
                                       .amount = read.amount(item, "amount")});
    if (const json::value& team = member_of(file, "lastTeam"); !team.is_null())
        state.last_team = {.leader = seat(team, "leader"),
                           .is_dissolved = is_true_in(team, "isDissolved")};
    state.simulated = read.number(file, "simulated", 0, simulated_max);
    state.is_door_open = is_true_in(file, "isDoorOpen");
    state.start_time = read.number(file, "startTime", 0, UINT32_MAX);
    state.owners = read.number(file, "owners", 0, seats);
    state.task = read.number(file, "task", 1, end_task);
    state.pace_seconds = read.number(file, "paceSeconds", pace_seconds_min, pace_seconds_max);
    state.is_paused = is_true_in(file, "isPaused");
    if (!read.is_good || seats > seats_max || state.id.empty() || state.code.empty())
        return unexpected(input_error("it is damaged, or describes no class",
                                      "name another folder to begin a new class"));
    return state;
}

}  // namespace bezant::web
