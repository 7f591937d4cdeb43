// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "web/messages/events.hpp"

// How a page chooses and starts a run. docs/view.md states the limits of its requests.
namespace bezant::web::page {

struct PaymentAction {
    OneOf<"pay"> kind;
    ParticipantNumber participant;
    ParticipantNumber payee;
    Amount amount;
};
BOOST_DESCRIBE_STRUCT(PaymentAction, (), (kind, participant, payee, amount))

/// The participant signs a payment of the owner's largest coin, and gives it only to the payee.
struct HandAction {
    OneOf<"hand"> kind;
    ParticipantNumber participant;
    ParticipantNumber payee;
    Amount amount;
    ParticipantNumber owner;
};
BOOST_DESCRIBE_STRUCT(HandAction, (), (kind, participant, payee, amount, owner))

/// After "mine", the participant mines until it has found a block.
struct ParticipantAction {
    OneOf<"mine", "crash", "restart"> kind;
    ParticipantNumber participant;
};
BOOST_DESCRIBE_STRUCT(ParticipantAction, (), (kind, participant))

struct LinkAction {
    OneOf<"disconnect", "reconnect"> kind;
    ParticipantNumber participant;
    ParticipantNumber neighbour;
};
BOOST_DESCRIBE_STRUCT(LinkAction, (), (kind, participant, neighbour))

/// Cuts these participants off from the others.
struct PartitionAction {
    OneOf<"partition"> kind;
    std::vector<ParticipantNumber> participants;
};
BOOST_DESCRIBE_STRUCT(PartitionAction, (), (kind, participants))

/// The first kind ends all partitions, and the second all cuts of links, too.
using HealingAction = Only<"kind", OneOf<"heal", "reconnect_all">>;

struct Timing {
    Duration at;
    Omitted<Duration> duration;  ///< after which a fault ends, unless a repair comes first
};
BOOST_DESCRIBE_STRUCT(Timing, (), (at, duration))

using Action = Joined<std::variant<PaymentAction, HandAction, ParticipantAction, LinkAction,
                                   PartitionAction, HealingAction>,
                      Timing>;

struct SentFile {
    std::string name;  ///< without a folder
    std::string base64;
};
BOOST_DESCRIBE_STRUCT(SentFile, (), (name, base64))

/// The body of POST api/run. The same choice gives the same run, event for event. Real nodes only
/// carry out its payments, once and at once.
struct Choice {
    std::string scenario{};  ///< a built-in one, one of `files`, or that of the command line
    std::vector<std::string> settings{};     ///< KEY=VALUE, as for `--set`, applied in order
    std::vector<Action> actions{};           ///< in addition to the scenario's
    Omitted<std::vector<SentFile>> files{};  ///< they hide other files of the same name
    /// Makes the run the control of an attacked one, whose chain reached this height. It has the
    /// same hash rates, links and workload, an honest attacker, and at least that height.
    Omitted<Height> control{};
    Omitted<std::uint32_t> seeds{};  ///< makes the run a Sweep over the seeds from 1 to this one
};
BOOST_DESCRIBE_STRUCT(Choice, (), (scenario, settings, actions, files, control, seeds))

/// The answer to POST api/run; real nodes have only run 1. POST api/cancel?run=R ends a simulated
/// run and forgets it. POST api/cancel?page=P does so with all runs of POST api/run?page=P.
using Started = Only<"run", std::uint64_t>;

struct Named {
    std::string_view name;
    std::string meaning;
};
BOOST_DESCRIBE_STRUCT(Named, (), (name, meaning))

struct AttackRow : Named {
    std::string_view group;        ///< its heading in the list of attacks
    bool uses_hash_share = false;  ///< it reads the key attack.hash_share
    bool is_strategy = false;      ///< it is selfish mining or a variant, which needs no majority
};
BOOST_DESCRIBE_STRUCT(AttackRow, (Named), (group, uses_hash_share, is_strategy))

/// The answer to GET api/start.
struct Start {
    OneOf<"simulation", "nodes"> kind;
    std::string version;
    Choice choice;
    std::vector<Named> scenarios;
    std::vector<AttackRow> attacks;
};
BOOST_DESCRIBE_STRUCT(Start, (), (kind, version, choice, scenarios, attacks))

/// A key of the scenario, such as "mining.hash_rate".
struct Setting : Named {
    std::string type;
    std::string value;  ///< as it was chosen
    std::string used;   ///< as the run has it, since an attack or a workload may need another
};
BOOST_DESCRIBE_STRUCT(Setting, (Named), (type, value, used))
/// The answer to GET api/settings?run=R.
using Settings = Only<"keys", std::vector<Setting>>;

}  // namespace bezant::web::page
