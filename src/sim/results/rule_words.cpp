// SPDX-License-Identifier: Apache-2.0
#include "sim/results/rule_words.hpp"

#include <map>

#include "core/base/check.hpp"
#include "core/text/json.hpp"
#include "sim/scenario_file.hpp"

namespace bezant::sim {

namespace {

using RuleTable = std::map<std::string, RuleWords, std::less<>>;

RuleTable read_rule_table() {
    const json::value file = json_or_null(built_in_file("rules.json").value_or(""));
    RuleTable table;
    const auto add = [&](const json::value& rules) {
        for (const json::value& rule : items_of(rules)) {
            table[std::string{text_in(rule, "name")}] = {std::string{text_in(rule, "title")},
                                                         std::string{text_in(rule, "meaning")}};
        }
    };
    for (const json::value& step : items_of(member_of(file, "steps")))
        add(member_of(step, "rules"));
    add(member_of(file, "others"));
    return table;
}

}  // namespace

std::optional<RuleWords> rule_words(std::string_view name) {
    static const RuleTable table = read_rule_table();
    const auto found = table.find(name);
    return found == table.end() ? std::nullopt : std::optional{found->second};
}

std::string rule_text(std::string_view name) {
    auto words = rule_words(name);
    if (!words) return std::string{name};
    words->title.front() = static_cast<char>(words->title.front() - 'A' + 'a');
    return std::move(words->title);
}

std::string_view misconduct_text(Misconduct misconduct) {
    using enum Misconduct;
    switch (misconduct) {
        case malformed_message:
            return "a faulty message";
        case unexpected_message:
            return "an unexpected message";
        case too_large_message:
            return "a message that is too large";
        case invalid_header:
        case invalid_block:
            return "an invalid block";
        case invalid_payment:
            return "an invalid payment";
        case unrequested_data:
            return "data that nobody asked for";
        case unconnected_headers:
            return "blocks that fit no chain";
        case withheld_data:
            return "withholding what it had announced";
        case flooding:
            return "too many useless messages";
        case silent:
            return "its silence";
        case wrong_network:
            return "being on another network";
        case old_protocol:
            return "an old version of the protocol";
        case self:
            return "a connection to itself";
        case no_longer_needed:
        case no_room:
            return "another peer's sake";
    }
    CHECK(false, "all kinds of misconduct are listed above");
}

std::optional<std::string_view> broken_rule(const Notice& notice) {
    if (const auto* block = std::get_if<BlockRefused>(&notice))
        return to_text(block->rejection.reason);
    if (const auto* payment = std::get_if<PaymentRefused>(&notice);
        payment != nullptr && std::holds_alternative<Invalid>(payment->refusal))
        return to_text(payment->refusal);
    if (const auto* data = std::get_if<DataRefused>(&notice);
        data != nullptr && !data->is_routine && std::holds_alternative<Invalid>(data->refusal))
        return to_text(data->refusal);
    return std::nullopt;
}

}  // namespace bezant::sim
