// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/hex.hpp"
#include "sim/summary.hpp"
#include "web/api/failure_json.hpp"
#include "web/messages/events.hpp"

namespace bezant {

inline json::value in_json(const BlockHash& hash) {
    return json::value(to_hex_reversed(hash.view()));
}

namespace sim {
BOOST_DESCRIBE_STRUCT(Summary::Blocks, (), (mined, main_chain, stale))
BOOST_DESCRIBE_STRUCT(Summary::Transactions, (), (created, confirmed, rejected, pending))
}  // namespace sim

}  // namespace bezant

// What a page learns of a run.
namespace bezant::web::page {

/// A list that has an item for each participant.
template <class Item>
struct ByParticipant : std::vector<Item> {
    using std::vector<Item>::vector;
};

struct Participant {
    std::string name;
    double x = 0;  ///< its place in the picture, from 0 to 1 in both directions
    double y = 0;
    double hash_share = 0;  ///< from 0 to 1
    bool is_attacker = false;
};
BOOST_DESCRIBE_STRUCT(Participant, (), (name, x, y, hash_share, is_attacker))

struct World {
    std::string scenario{};
    std::string description{};
    std::uint64_t seed = 0;
    Omitted<std::uint64_t> edition{};  ///< only of a class, whose world changes
    /// About input that is not used, or may mean something else. Real nodes have none.
    Omitted<std::vector<std::string>> warnings{};
    ByParticipant<Participant> participants{};
    std::vector<std::pair<ParticipantNumber, ParticipantNumber>> links{};  ///< possible connections
    double hash_rate = 0;         ///< hashes a second, of all participants together
    double hashes_per_block = 0;  ///< the mean number of attempts for the first block
    bool is_searched = false;     ///< miners search nonces; otherwise their finds are drawn
    std::size_t signers = 0;      ///< they are the first participants; 0 on a mined network
    std::string attack{};         ///< empty if there is none
    Omitted<std::vector<std::string>> possible_attacks{};  ///< real nodes have none
    Omitted<ParticipantNumber> victim{};                   ///< only of an eclipse
};
BOOST_DESCRIBE_STRUCT(World, (),
                      (scenario, description, seed, edition, warnings, participants, links,
                       hash_rate, hashes_per_block, is_searched, signers, attack, possible_attacks,
                       victim))

struct Coin {
    std::variant<ParticipantNumber, std::string> owner;  ///< an address if no participant owns it
    Amount amount;
};
BOOST_DESCRIBE_STRUCT(Coin, (), (owner, amount))

/// The genesis block has number 0, and no `previous`, `miner` or `found`.
struct Block {
    BlockHash hash;
    std::optional<BlockNumber> previous{};
    Height height;
    std::optional<ParticipantNumber> miner{};  ///< empty if no participant has mined it
    std::optional<Duration> found{};
    std::vector<Coin> created{};  ///< by its coinbase
    std::uint64_t fees = 0;
    std::vector<PaymentNumber> payments{};
    std::size_t bytes = 0;
    std::uint32_t nonce = 0;
    std::string target;  ///< written like the hash, which must not be above it
    std::string merkle_root;
};
BOOST_DESCRIBE_STRUCT(Block, (),
                      (hash, previous, height, miner, found, created, fees, payments, bytes, nonce,
                       target, merkle_root))

struct Payment {
    std::string id;
    std::vector<Coin> inputs;
    std::vector<Coin> outputs;
    std::uint64_t fee = 0;
    std::size_t bytes = 0;
};
BOOST_DESCRIBE_STRUCT(Payment, (), (id, inputs, outputs, fee, bytes))

struct Journey {
    ParticipantNumber from;
    ParticipantNumber to;
    Duration leaves;
    Duration arrives;
};
BOOST_DESCRIBE_STRUCT(Journey, (), (from, to, leaves, arrives))
using SentBlock = Joined<Only<"what", OneOf<"block">>, Only<"number", BlockNumber>>;
using SentPayment = Joined<Only<"what", OneOf<"payment">>, Only<"number", PaymentNumber>>;
/// A block or payment on its way to a participant that did not have it.
using Transfer = Joined<Journey, std::variant<SentBlock, SentPayment>>;

using StepKind = WordOf<sim::step_kind_names>;
struct AttackStep {
    Duration at;
    StepKind kind;
    std::vector<ParticipantNumber> participants;
    std::string what;
};
BOOST_DESCRIBE_STRUCT(AttackStep, (), (at, kind, participants, what))

struct AttackFigure {
    std::string meaning;
    std::string value;
    std::string theory;
};
BOOST_DESCRIBE_STRUCT(AttackFigure, (), (meaning, value, theory))

/// A payment for which the victim handed over goods, and which the attacker took back.
struct Loss {
    ParticipantNumber victim;
    Amount amount;
};
BOOST_DESCRIBE_STRUCT(Loss, (), (victim, amount))

struct AttackResult {
    std::string name;
    bool succeeded = false;
    std::string detail;
    std::vector<AttackStep> story{};
    Omitted<double> odds{};  ///< the chance of success by theory, from 0 to 1
    Omitted<Loss> loss{};
    std::vector<AttackFigure> figures{};
};
BOOST_DESCRIBE_STRUCT(AttackResult, (), (name, succeeded, detail, story, odds, loss, figures))

/// GET api/figure?run=R&name=NAME&as=svg (or csv) gives the chart itself.
struct ChartTitle {
    std::string name;
    std::string title;
    std::string caption;
};
BOOST_DESCRIBE_STRUCT(ChartTitle, (), (name, title, caption))

/// Once a run has it, GET api/report?run=R, api/ledger?run=R and api/scenario?run=R give these
/// files. Before, they give the status 409.
struct Result {
    std::string digest{};
    std::string command{};                ///< that repeats this run
    bool needs_scenario_file = false;     ///< the command reads the file that api/scenario gives
    std::vector<std::string> warnings{};  ///< where the run was not as asked
    sim::Summary::Blocks blocks{};
    sim::Summary::Transactions payments{};
    ByParticipant<Amount> balances{};
    bool is_balanced = false;  ///< all balances add up to the money that was issued
    std::uint32_t tips = 0;    ///< different best chains; 1 means that all participants agree
    Height height{};
    Omitted<AttackResult> attack{};
    std::vector<ChartTitle> figures{};
};
BOOST_DESCRIBE_STRUCT(Result, (),
                      (digest, command, needs_scenario_file, warnings, blocks, payments, balances,
                       is_balanced, tips, height, attack, figures))

/// GET api/run?run=R&events=N&blocks=N&payments=N&transfers=N gives what is new since the page had
/// these numbers of items.
struct Part {
    Omitted<Written<World>> world{};  ///< only in the first part
    Written<std::vector<Event>> events{};
    Written<std::vector<Block>> blocks{};
    Written<std::vector<Payment>> payments{};
    Written<std::vector<Transfer>> transfers{};
    Duration now{};  ///< everything up to this moment is known
    bool is_over = false;
    Omitted<Written<Result>> result{};    ///< only in the last part of a run that went well
    Omitted<Written<Failure>> failure{};  ///< only in the last part of another run
};
BOOST_DESCRIBE_STRUCT(Part, (),
                      (world, events, blocks, payments, transfers, now, is_over, result, failure))

/// A mean over seeds. From two seeds on it has an interval of 95 % confidence.
struct Estimate {
    double mean = 0;
    Omitted<std::pair<double, double>> interval{};
};
BOOST_DESCRIBE_STRUCT(Estimate, (), (mean, interval))

/// A value of the unit "chance" is 0 or 1 in each run, and a "share" is from 0 to 1.
using Unit = OneOf<"chance", "share", "seconds", "number">;

struct Measure {
    std::string name;  ///< "success", "stale_share", "block_seconds", or a figure of the attack
    std::string meaning;
    Unit unit;
    Estimate shown;
    Omitted<Estimate> control{};
    Omitted<double> theory{};
};
BOOST_DESCRIBE_STRUCT(Measure, (), (name, meaning, unit, shown, control, theory))

/// What a choice with `seeds` has given so far. GET api/run?run=R gives it in place of a Part.
struct Sweep {
    std::uint32_t seeds = 0;  ///< that gave a result
    std::uint32_t failed = 0;
    bool is_over = false;
    std::vector<std::string> warnings;  ///< where runs were not as asked, or have no theory
    std::vector<Measure> measures;
};
BOOST_DESCRIBE_STRUCT(Sweep, (), (seeds, failed, is_over, warnings, measures))

}  // namespace bezant::web::page
