// SPDX-License-Identifier: Apache-2.0
#include "web/choice.hpp"

#include <array>
#include <cmath>
#include <cstdint>

#include "sim/topology/graph.hpp"
#include "web/json_reader.hpp"

namespace bezant::web {

namespace {

constexpr std::size_t actions_max = 1'000;
constexpr std::size_t settings_max = 1'000;

constexpr auto fault_kinds = std::to_array<std::pair<std::string_view, sim::FaultKind>>({
    {"partition", sim::FaultKind::partition},
    {"heal", sim::FaultKind::heal},
    {"crash", sim::FaultKind::crash},
    {"restart", sim::FaultKind::restart},
    {"disconnect", sim::FaultKind::disconnect},
    {"reconnect", sim::FaultKind::reconnect},
});

std::uint32_t participant(JsonReader& reader, std::string_view member) {
    return static_cast<std::uint32_t>(reader.whole_number(member, sim::participants_max));
}

std::vector<std::uint32_t> participants(JsonReader& reader) {
    std::vector<std::uint32_t> list;
    for (const auto& item : reader.list("participants")) {
        const auto number = whole_number_in(item, UINT32_MAX);
        if (!number) {
            reader.fail("participants", "give a list of participants' numbers");
            break;
        }
        list.push_back(static_cast<std::uint32_t>(*number));
    }
    return list;
}

void read_fault(JsonReader& reader, sim::FaultKind kind, Duration at, Choice& choice) {
    sim::Fault fault{.kind = kind, .at = at, .participants = {}, .neighbour = {}};
    if (kind == sim::FaultKind::partition) {
        fault.participants = participants(reader);
    } else if (kind != sim::FaultKind::heal) {
        fault.participants = {participant(reader, "participant")};
    }
    if (kind == sim::FaultKind::disconnect || kind == sim::FaultKind::reconnect)
        fault.neighbour = participant(reader, "neighbour");
    choice.faults.push_back(std::move(fault));
}

Result<void> read_action(const boost::json::value& value, Choice& choice) {
    JsonReader reader{value, "an action"};
    const std::string kind = reader.text("kind");
    const Duration at{std::llround(reader.seconds("at") * 1e6)};
    if (kind == "pay") {
        choice.actions.push_back(
            {.kind = sim::ActionKind::pay,
             .at = at,
             .participant = participant(reader, "participant"),
             .payee = participant(reader, "payee"),
             .amount = Amount{reader.whole_number("amount", exact_number_max)}});
    } else if (kind == "mine") {
        choice.actions.push_back({.kind = sim::ActionKind::mine,
                                  .at = at,
                                  .participant = participant(reader, "participant")});
    } else {
        const auto* const known = std::ranges::find(
            fault_kinds, kind, &std::pair<std::string_view, sim::FaultKind>::first);
        if (known == fault_kinds.end()) {
            reader.fail("kind",
                        "give pay, mine, partition, heal, crash, restart, disconnect or "
                        "reconnect");
        } else {
            read_fault(reader, known->second, at, choice);
        }
    }
    return reader.outcome();
}

}  // namespace

Result<Choice> choice_from_json(std::string_view text) {
    const auto value = json_from_text(text);
    if (!value) return unexpected(value.error());
    JsonReader reader{*value, "the choice"};
    Choice choice{.scenario = reader.text("scenario"), .settings = {}, .faults = {}, .actions = {}};
    for (const auto& setting : reader.list("settings")) {
        if (!setting.is_string()) reader.fail("settings", "give a list of texts KEY=VALUE");
        if (!reader.outcome()) break;
        choice.settings.emplace_back(setting.get_string());
    }
    if (choice.settings.size() > settings_max) reader.fail("settings", "give at most 1,000");
    const auto& actions = reader.list("actions");
    if (actions.size() > actions_max) reader.fail("actions", "give at most 1,000");
    if (!reader.outcome()) return unexpected(reader.outcome().error());
    for (const auto& action : actions)
        if (auto done = read_action(action, choice); !done) return unexpected(done.error());
    return choice;
}

}  // namespace bezant::web
