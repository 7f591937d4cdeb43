// SPDX-License-Identifier: Apache-2.0
// The keys of tables that a scenario may have many of.
#include "sim/scenario/key_fields.hpp"
#include "sim/scenario/scenario_keys.hpp"
#include "sim/scenario/scenario_words.hpp"

namespace bezant::sim {

namespace {

template <class Item, class Field, class Kind>
TableKeyEntry<Item> table_entry(std::string_view path, const Kind& kind, Field Item::* field,
                                std::string_view meaning) {
    const auto field_of = [field](Item& item) -> Field& { return item.*field; };
    return {path, kind.type, meaning, reader<Item>(with_names(kind), field_of),
            writer<Item>(with_names(kind), field_of)};
}

template <class Item>
TableKeyEntry<Item> needed(TableKeyEntry<Item> entry) {
    entry.is_needed = true;
    return entry;
}

template <class Item>
TableKeyEntry<Item> moment_entry() {
    return needed(table_entry("at", duration(no_time, ten_years), &Item::at,
                              "When, since the start of the run."));
}

}  // namespace

const std::vector<TableKeyEntry<Round>>& round_key_entries() {
    static const std::vector<TableKeyEntry<Round>> entries = {
        table_entry("payments", payment_list(), &Round::payments,
                    "Who pays whom how much, in this order; left out: they are drawn."),
        table_entry("miner", participant_in_round(), &Round::miner,
                    "Who mines the round's block; left out: all try."),
    };
    return entries;
}

const std::vector<TableKeyEntry<Fault>>& fault_key_entries() {
    static const std::vector<TableKeyEntry<Fault>> entries = {
        needed(table_entry("kind",
                           one_of<FaultKind>({{"partition", FaultKind::partition},
                                              {"heal", FaultKind::heal},
                                              {"crash", FaultKind::crash},
                                              {"restart", FaultKind::restart},
                                              {"disconnect", FaultKind::disconnect},
                                              {"reconnect", FaultKind::reconnect},
                                              {"clock_skew", FaultKind::clock_skew},
                                              {"leave", FaultKind::leave},
                                              {"reconnect_all", FaultKind::reconnect_all}}),
                           &Fault::kind, "What happens.")),
        moment_entry<Fault>(),
        table_entry("duration", duration(no_time, ten_years), &Fault::duration,
                    "How long the fault lasts; left out: until a repair."),
        table_entry("participants", participant_list(), &Fault::participants, "Who is affected."),
        table_entry("neighbour", participant(), &Fault::neighbour, "The other end of a link."),
        table_entry("skew", duration(no_time, seconds(86'400)), &Fault::skew,
                    "How far the clock is ahead from then on."),
    };
    return entries;
}

const std::vector<TableKeyEntry<Action>>& action_key_entries() {
    static const std::vector<TableKeyEntry<Action>> entries = {
        needed(table_entry(
            "kind",
            one_of<ActionKind>(
                {{"pay", ActionKind::pay}, {"mine", ActionKind::mine}, {"hand", ActionKind::hand}}),
            &Action::kind, "What the user does.")),
        moment_entry<Action>(),
        table_entry("participant", participant(), &Action::participant, "Whose user does it."),
        table_entry("payee", participant(), &Action::payee, "Who gets the money."),
        table_entry("amount", amount(), &Action::amount, "How much."),
        table_entry("fee", amount(), &Action::fee, "The fee for the miner."),
        table_entry("owner", participant(), &Action::owner,
                    "Whose coin `hand` spends; left out: the participant's own."),
    };
    return entries;
}

const std::vector<TableKeyEntry<HashRateChange>>& hash_rate_key_entries() {
    static const std::vector<TableKeyEntry<HashRateChange>> entries = {
        moment_entry<HashRateChange>(),
        table_entry("participants", participant_list(), &HashRateChange::participants,
                    "Whose hash rate changes; left out: everyone's."),
        needed(table_entry("factor", factor(), &HashRateChange::factor,
                           "The hash rate from then on, as a multiple of that at the start.")),
    };
    return entries;
}

const std::vector<TableKeyEntry<FurtherAttacker>>& attacker_key_entries() {
    static const std::vector<TableKeyEntry<FurtherAttacker>> entries = {
        needed(table_entry("participant", participant(), &FurtherAttacker::participant,
                           "The attacker.")),
        table_entry("kind", attacks(), &FurtherAttacker::kind,
                    "Its strategy; left out: `attack.kind`."),
        table_entry("hash_share", share(), &FurtherAttacker::hash_share,
                    "Its share of the hash rate; left out: that of the first attacker."),
        table_entry("trail", whole_number(0, 100), &FurtherAttacker::trail,
                    "As `attack.trail`; left out: a number that suits its strategy."),
    };
    return entries;
}

}  // namespace bezant::sim
