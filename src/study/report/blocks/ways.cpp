// SPDX-License-Identifier: Apache-2.0
#include "study/report/blocks/ways.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "study/report/blocks/report_choice.hpp"

namespace bezant::report {

std::vector<std::vector<sim::ParticipantId>> Way::by_hops() const {
    std::vector<std::vector<sim::ParticipantId>> hops;
    std::map<sim::ParticipantId, std::size_t> crossed;  // 0 for the first sender
    for (const sim::ParticipantId receiver : receivers) {
        const std::size_t before = crossed[senders.at(receiver)];
        crossed[receiver] = before + 1;
        if (before == hops.size()) hops.emplace_back();
        hops[before].push_back(receiver);
    }
    return hops;
}

std::string Way::text(std::span<const sim::ParticipantId> told, const Roster& people) const {
    const std::size_t shown = std::min(told.size(), participants_listed_max);
    std::vector<sim::ParticipantId> tellers;
    std::map<sim::ParticipantId, std::vector<std::string>> names;
    for (const sim::ParticipantId receiver : told.first(shown)) {
        const sim::ParticipantId sender = senders.at(receiver);
        if (!names.contains(sender)) tellers.push_back(sender);
        names[sender].push_back(people.name(receiver));
    }
    std::string text;
    for (const sim::ParticipantId sender : tellers) {
        text += fmt::format("{}{} told {}", text.empty() ? "" : "; ", people.name(sender),
                            listed(names[sender], shown));
    }
    if (shown < told.size())
        text += fmt::format("; {} told", counted(told.size() - shown, "more was", "more were"));
    return text;
}

void Ways::delivered(sim::ParticipantId from, sim::ParticipantId to, const Message& message) {
    Way* way = nullptr;
    if (const auto* whole = std::get_if<BlockMessage>(&message)) {
        way = &blocks[whole->block];
    } else if (const auto* compact = std::get_if<CompactBlock>(&message)) {
        way = &blocks[compact->block];
    } else if (const auto* payment = std::get_if<PaymentMessage>(&message)) {
        way = &payments[payment->payment];
    }
    if (way != nullptr && way->senders.emplace(to, from).second) way->receivers.push_back(to);
}

}  // namespace bezant::report
