// SPDX-License-Identifier: Apache-2.0
#include "web/choice.hpp"

#include <array>
#include <cstdint>

#include "core/crypto/base64.hpp"
#include "core/text/message_reader.hpp"
#include "study/report/text_style.hpp"
#include "web/messages/choice.hpp"

namespace bezant::web {

namespace {

/// These are checked before any item is read.
constexpr auto list_limits = std::to_array<std::pair<std::string_view, std::size_t>>(
    {{"settings", 1'000}, {"actions", 1'000}, {"files", visitor_files_max}});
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

/// Turns a page's action into an order for the simulation.
struct OrderOf {
    using Order = std::variant<sim::Action, sim::Fault>;
    const page::Timing& timing;

    Order operator()(const page::PaymentAction& sent) const {
        return sim::Action{.kind = sim::ActionKind::pay,
                           .at = timing.at,
                           .participant = sent.participant.value,
                           .payee = sent.payee.value,
                           .amount = sent.amount};
    }
    Order operator()(const page::HandAction& sent) const {
        return sim::Action{.kind = sim::ActionKind::hand,
                           .at = timing.at,
                           .participant = sent.participant.value,
                           .payee = sent.payee.value,
                           .amount = sent.amount,
                           .owner = sent.owner.value};
    }
    Order operator()(const page::ParticipantAction& sent) const {
        if (sent.kind != "mine") return fault(sent.kind, {sent.participant.value});
        return sim::Action{
            .kind = sim::ActionKind::mine, .at = timing.at, .participant = sent.participant.value};
    }
    Order operator()(const page::LinkAction& sent) const {
        return fault(sent.kind, {sent.participant.value}, sent.neighbour.value);
    }
    Order operator()(const page::PartitionAction& sent) const {
        std::vector<std::uint32_t> side;
        for (const page::ParticipantNumber who : sent.participants) side.push_back(who.value);
        return fault(sent.kind, std::move(side));
    }
    Order operator()(const page::HealingAction& sent) const { return fault(sent.value, {}); }

    [[nodiscard]] sim::Fault fault(std::string_view name, std::vector<std::uint32_t> participants,
                                   std::optional<std::uint32_t> neighbour = {}) const {
        const auto kind =
            std::ranges::find(fault_kinds, name, &decltype(fault_kinds)::value_type::first);
        return {.kind = kind->second,
                .at = timing.at,
                .participants = std::move(participants),
                .neighbour = neighbour,
                .duration = timing.duration.or_empty()};
    }
};

Result<VisitorFiles> decoded_files(const std::vector<page::SentFile>& list) {
    VisitorFiles files;
    std::size_t total = 0;
    for (const auto& [name, text] : list) {
        if (name.empty() || name.contains('/') || files.contains(name))
            return invalid_member("a file", "name",
                                  "each file a name of its own, without a folder");
        const auto bytes = bytes_of_base64(text);
        if (!bytes) return invalid_member("a file", "base64", "the file's bytes in Base64");
        total += bytes->size();
        if (total > visitor_bytes_max)
            return unexpected(input_error("the files have more than 8 MB together",
                                          "use smaller files, or name them on the command line"));
        files.emplace(name, Bytes{bytes->begin(), bytes->end()});
    }
    return files;
}

}  // namespace

Result<Choice> choice_from_json(std::string_view text) {
    constexpr std::string_view name = "the choice";
    auto value = json_from_text(text);
    for (const auto& [list, max] : list_limits)
        if (value && items_of(member_of(*value, list)).size() > max)
            return invalid_member(name, list, "at most " + report::grouped(max));
    const auto sent = checked_message<page::Choice>(std::move(value), name);
    if (!sent) return unexpected(sent.error());
    if (sent->seeds.or_empty() > seeds_max) return invalid_member(name, "seeds", "at most 1,000");
    auto files = decoded_files(sent->files.or_empty());
    if (!files) return unexpected(files.error());
    Choice choice{.scenario = sent->scenario,
                  .settings = sent->settings,
                  .files = *std::move(files),
                  .control = sent->control,
                  .seeds = sent->seeds.or_empty(),
                  .is_from_page = true};
    for (const auto& [action, timing] : sent->actions)
        choice.orders.push_back(std::visit(OrderOf{timing}, action));
    return choice;
}

}  // namespace bezant::web
