// SPDX-License-Identifier: Apache-2.0
#include "web/choice.hpp"

#include <array>
#include <cmath>
#include <cstdint>

#include "core/crypto/base64.hpp"
#include "sim/topology/graph.hpp"
#include "web/api/json_reader.hpp"

namespace bezant::web {

namespace {

constexpr std::size_t actions_max = 1'000;
constexpr std::size_t settings_max = 1'000;
constexpr std::uint64_t seeds_max = 1'000;

constexpr auto fault_kinds = std::to_array<std::pair<std::string_view, sim::FaultKind>>({
    {"partition", sim::FaultKind::partition},
    {"heal", sim::FaultKind::heal},
    {"crash", sim::FaultKind::crash},
    {"restart", sim::FaultKind::restart},
    {"disconnect", sim::FaultKind::disconnect},
    {"reconnect", sim::FaultKind::reconnect},
    {"reconnect_all", sim::FaultKind::reconnect_all},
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

Duration span(JsonReader& reader, std::string_view member) {
    return Duration{std::llround(reader.seconds(member) * 1e6)};
}

sim::Fault fault_of(JsonReader& reader, sim::FaultKind kind, Duration at) {
    using enum sim::FaultKind;
    sim::Fault fault{.kind = kind, .at = at, .participants = {}, .neighbour = {}};
    if (kind == partition) {
        fault.participants = participants(reader);
    } else if (!fault.is_for_whole_network()) {
        fault.participants = {participant(reader, "participant")};
    }
    if (kind == disconnect || kind == reconnect) fault.neighbour = participant(reader, "neighbour");
    if (reader.has("duration")) fault.duration = span(reader, "duration");
    return fault;
}

sim::Action action_of(JsonReader& reader, std::string_view kind, Duration at) {
    sim::Action action{
        .kind = sim::ActionKind::mine, .at = at, .participant = participant(reader, "participant")};
    if (kind == "mine") return action;
    action.kind = kind == "pay" ? sim::ActionKind::pay : sim::ActionKind::hand;
    action.payee = participant(reader, "payee");
    action.amount = Amount{reader.whole_number("amount", exact_number_max)};
    if (kind == "hand") action.owner = participant(reader, "owner");
    return action;
}

Result<void> read_action(const boost::json::value& value, Choice& choice) {
    JsonReader reader{value, "an action"};
    const std::string kind = reader.text("kind");
    const Duration at = span(reader, "at");
    const auto fault =
        std::ranges::find(fault_kinds, kind, &std::pair<std::string_view, sim::FaultKind>::first);
    if (fault != fault_kinds.end()) {
        choice.orders.emplace_back(fault_of(reader, fault->second, at));
    } else if (kind == "pay" || kind == "hand" || kind == "mine") {
        choice.orders.emplace_back(action_of(reader, kind, at));
    } else {
        reader.fail("kind",
                    "give pay, mine, hand, partition, heal, crash, restart, disconnect, reconnect "
                    "or reconnect_all");
    }
    return reader.outcome();
}

Result<VisitorFiles> read_files(const boost::json::array& list) {
    VisitorFiles files;
    std::size_t total = 0;
    for (const auto& value : list) {
        JsonReader reader{value, "a file"};
        std::string name = reader.text("name");
        if (name.empty() || name.contains('/') || files.contains(name))
            reader.fail("name", "give each file a name of its own, without a folder");
        const std::string text = reader.text("base64");
        const auto bytes = bytes_of_base64(text);
        if (!bytes) reader.fail("base64", "give the file's bytes in Base64");
        if (!bytes || !reader.outcome()) return unexpected(reader.outcome().error());
        total += bytes->size();
        if (total > visitor_bytes_max)
            return unexpected(input_error("the files have more than 8 MB together",
                                          "use smaller files, or name them on the command line"));
        files.emplace(std::move(name), Bytes{bytes->begin(), bytes->end()});
    }
    return files;
}

}  // namespace

Result<Choice> choice_from_json(std::string_view text) {
    const auto value = json_from_text(text);
    if (!value) return unexpected(value.error());
    JsonReader reader{*value, "the choice"};
    Choice choice{.scenario = reader.text("scenario"), .is_from_page = true};
    for (const auto& setting : reader.list("settings")) {
        if (!setting.is_string()) reader.fail("settings", "give a list of texts KEY=VALUE");
        if (!reader.outcome()) break;
        choice.settings.emplace_back(setting.get_string());
    }
    if (choice.settings.size() > settings_max) reader.fail("settings", "give at most 1,000");
    if (reader.has("control"))
        choice.control =
            Height{static_cast<std::uint32_t>(reader.whole_number("control", UINT32_MAX))};
    if (reader.has("seeds"))
        choice.seeds = static_cast<std::uint32_t>(reader.whole_number("seeds", seeds_max));
    const auto& actions = reader.list("actions");
    if (actions.size() > actions_max) reader.fail("actions", "give at most 1,000");
    const auto& listed_files = reader.list("files");
    if (listed_files.size() > visitor_files_max) reader.fail("files", "give at most 8");
    if (!reader.outcome()) return unexpected(reader.outcome().error());
    auto files = read_files(listed_files);
    if (!files) return unexpected(files.error());
    choice.files = *std::move(files);
    for (const auto& action : actions)
        if (auto done = read_action(action, choice); !done) return unexpected(done.error());
    return choice;
}

}  // namespace bezant::web
