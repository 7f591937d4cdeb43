// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "class/room/class_state.hpp"
#include "web/messages/run.hpp"

namespace bezant {

inline json::value in_json(const PublicKey& key) { return json::value(to_hex(key.view())); }

namespace sim {
BOOST_DESCRIBE_STRUCT(Edge, (), (low, high))
}  // namespace sim

// The wall sees these members. Their names are also part of the format of `class.json`.
namespace web {
BOOST_DESCRIBE_STRUCT(Student, (),
                      (name, key, is_simulated, is_removed, weight, is_beyond_split, at_bank,
                       is_frozen))
BOOST_DESCRIBE_STRUCT(BankPayment, (), (from, to, amount))
BOOST_DESCRIBE_STRUCT(ClassState, (),
                      (id, code, students, simulated, is_door_open, start_time, owners, task,
                       pace_seconds, is_paused, cuts, bank_payments))
}  // namespace web

}  // namespace bezant

// What the pages of a class ask and get. Shares are in thousandths.
namespace bezant::web::page {

struct Team {
    Seat leader = 0;
    std::size_t size = 0;
    std::uint64_t share = 0;  ///< of the hash rate of all who mine
    Height height;            ///< of the tip of the secret chain
    Height fork_height;       ///< of the last block that it shares with the class
    std::vector<Seat> members;
    std::uint32_t payment = 0;  ///< the one to take back, by its number in the wall's run
};
BOOST_DESCRIBE_STRUCT(Team, (), (leader, size, share, height, fork_height, members, payment))

/// The last team, if it has ended without publishing its chain.
struct EndedTeam {
    Seat leader = 0;
    bool is_by_restart = false;
};
BOOST_DESCRIBE_STRUCT(EndedTeam, (), (leader, is_by_restart))

/// The answer to GET api/class, and to POST api/class with a Command. Once the class has started,
/// GET api/run gives a Part, which has the world unless the parameter `run` is its edition.
/// GET api/report, api/results and api/ledger give those files.
struct Wall {
    ClassState state;
    std::vector<bool> present{};
    std::uint64_t visits = 0;  ///< the WebSockets that phones have opened since the program started
    std::optional<Team> team;
    std::optional<EndedTeam> ended_team;
    std::vector<std::string> addresses{};  ///< that students may open, the most likely first
};
BOOST_DESCRIBE_STRUCT(Wall, (), (state, present, visits, team, ended_team, addresses))

/// What the teacher orders. The comments name the kinds that need a member.
struct Command {
    OneOf<"start", "simulate", "empty", "split", "heal", "undo", "pause", "door", "task", "pace",
          "cut", "weight", "rename", "remove", "freeze", "balance">
        kind;
    Omitted<bool> is_on;             ///< pause, cut, freeze
    Omitted<bool> is_open;           ///< door
    Omitted<std::uint32_t> task;     ///< task
    Omitted<std::uint32_t> seconds;  ///< pace
    Omitted<Seat> one;               ///< cut
    Omitted<Seat> other;             ///< cut
    Omitted<std::string> student;    ///< her key: weight, rename, remove, freeze, balance
    Omitted<std::uint32_t> weight;   ///< weight
    Omitted<std::string> name;       ///< rename
    Omitted<std::uint64_t> amount;   ///< balance
};
BOOST_DESCRIBE_STRUCT(Command, (),
                      (kind, is_on, is_open, task, seconds, one, other, student, weight, name,
                       amount))

/// What the bank tells one customer.
struct Bank {
    Amount balance;
    bool is_frozen = false;
    std::vector<BankPayment> payments{};
};
BOOST_DESCRIBE_STRUCT(Bank, (), (balance, is_frozen, payments))

/// What the teacher's program tells a phone, each second.
struct Status {
    OneOf<"status"> kind{};
    std::int64_t now = 0;  ///< the milliseconds since the class started
    std::uint32_t task = 0;
    bool is_paused = false;
    std::size_t present = 0;
    std::optional<Team> team{};
    std::optional<EndedTeam> ended_team{};
    std::string stake{};  ///< the id of the payment that the last team set out to take back
    /// In which of the two largest parts of a cut network the phone is: 0 has the lowest seat.
    std::optional<std::size_t> side{};
    std::uint64_t rate = 0;   ///< the attempts in 1,000 seconds that it has, or would have
    std::uint64_t share = 0;  ///< the same as a share of all
    std::size_t heard = 0;    ///< in how many mempools its last payment is
    Omitted<Bank> bank{};
};
BOOST_DESCRIBE_STRUCT(Status, (),
                      (kind, now, task, is_paused, present, team, ended_team, stake, side, rate,
                       share, heard, bank))

/// What a student does. The comments name the kinds that need a member.
struct PhoneAction {
    OneOf<"bank", "pay", "mine", "attempt", "twice", "forge", "inflate", "tamper", "lead", "follow",
          "publish", "leave">
        kind;
    Omitted<Seat> to{};             ///< bank, pay, twice, forge
    Omitted<Seat> also{};           ///< twice
    Omitted<std::string> amount{};  ///< as she has typed it: bank, pay
    Omitted<std::string> fee{};     ///< pay
    Omitted<bool> is_on{};          ///< mine
};
BOOST_DESCRIBE_STRUCT(PhoneAction, (), (kind, to, also, amount, fee, is_on))

struct TriedNonce {
    std::uint32_t nonce = 0;
    BlockHash hash;
};
BOOST_DESCRIBE_STRUCT(TriedNonce, (), (nonce, hash))

struct Search {
    Height height;
    BlockHash previous;
    std::size_t payments = 0;
    std::uint64_t reward = 0;  ///< subsidy and fees
    std::uint64_t fees = 0;
    std::string target;
    std::uint32_t count = 0;
    std::vector<TriedNonce> latest;
    std::optional<TriedNonce> best;
};
BOOST_DESCRIBE_STRUCT(Search, (),
                      (height, previous, payments, reward, fees, target, count, latest, best))

struct OwnPayment {
    std::string id;
    bool is_out = false;
    std::optional<Seat> other;
    std::uint64_t amount = 0;
    std::uint32_t confirmations = 0;
    bool waits = false;
};
BOOST_DESCRIBE_STRUCT(OwnPayment, (), (id, is_out, other, amount, confirmations, waits))

struct Refused {
    std::optional<Seat> from;
    bool is_block = false;
    std::string rule;
    std::string detail{};  ///< says in English what was found and expected; empty for a payment
};
BOOST_DESCRIBE_STRUCT(Refused, (), (from, is_block, rule, detail))

struct PlacedBlock {
    BlockHash hash;
    Height height;
};
BOOST_DESCRIBE_STRUCT(PlacedBlock, (), (hash, height))
using FoundBlock = Joined<PlacedBlock, Only<"is_secret", bool>>;

struct ListedBlock : PlacedBlock {
    std::optional<Seat> miner;
    std::size_t payments = 0;
    bool is_stale = false;
};
BOOST_DESCRIBE_STRUCT(ListedBlock, (PlacedBlock), (miner, payments, is_stale))

/// A student's blocks and payments in the phone's best chain, and her blocks that it lacks.
struct Deeds {
    std::uint32_t mined = 0;
    std::vector<PlacedBlock> stale;
    std::uint32_t paid = 0;
    std::uint32_t received = 0;
};
BOOST_DESCRIBE_STRUCT(Deeds, (), (mined, stale, paid, received))

/// What the phone's own participant says. Lists have the newest first.
struct Ledger {
    Height height;
    BlockHash tip;
    Amount supply;
    std::vector<Seat> neighbours;
    Amount balance;                   ///< all its coins on the chain
    Amount immature;                  ///< the rewards among them that it cannot spend yet
    Amount payable;                   ///< amount and fee of the next payment, at most
    Amount coming;                    ///< what others pay to it in the mempool
    std::optional<FoundBlock> found;  ///< its last one since the page was loaded
    Deeds deeds;
    std::size_t waiting = 0;  ///< the payments in the mempool
    std::vector<OwnPayment> payments;
    Search search;
    std::vector<ListedBlock> chain;
    std::uint64_t signatures = 0;
    std::uint64_t refusals = 0;
    std::vector<Refused> refused;
};
BOOST_DESCRIBE_STRUCT(Ledger, (),
                      (height, tip, supply, neighbours, balance, immature, payable, coming, found,
                       deeds, waiting, payments, search, chain, signatures, refusals, refused))

struct Cheat {
    OneOf<"twice", "forge", "inflate", "tamper", "team"> name;
    std::size_t neighbours = 0;
    std::uint32_t height = 0;             ///< of the block that was sent
    std::vector<std::string> verdicts{};  ///< the rule that each of the `refusers` has named
    std::vector<Seat> refusers{};  ///< students further away are asked if no neighbour answers
    /// Of two payments of one coin. For a team, the first is the one to take back.
    std::vector<std::uint32_t> confirmations{};
    bool waits = false;  ///< one of these two is in the phone's mempool
};
BOOST_DESCRIBE_STRUCT(Cheat, (),
                      (name, neighbours, height, verdicts, refusers, confirmations, waits))

struct Classmate {
    std::string name;
    PublicKey key;
    bool is_removed = false;
};
BOOST_DESCRIBE_STRUCT(Classmate, (), (name, key, is_removed))

struct PhoneView {
    PublicKey key;
    bool is_connected = false;
    Omitted<Failure> denial;
    std::vector<Classmate> students;
    std::optional<Status> status;
    std::string bank_refusal;  ///< why the bank refused the last payment; empty if it did not
    std::vector<Written<Phrase>> bank_refusal_phrases;
    bool is_mining = false;
    Omitted<Ledger> ledger{};               ///< once the class has started
    Omitted<std::optional<Cheat>> cheat{};  ///< the last one
    Omitted<Height> secret_height{};        ///< of the team's chain, while the phone is in the team
};
BOOST_DESCRIBE_STRUCT(PhoneView, (),
                      (key, is_connected, denial, students, status, bank_refusal,
                       bank_refusal_phrases, is_mining, ledger, cheat, secret_height))

/// A web::KeptClass in hexadecimal. Parents come before their blocks.
struct KeptClass {
    std::string id{};
    std::string genesis{};
    std::vector<std::string> blocks{};
    bool is_mining = false;
};
BOOST_DESCRIBE_STRUCT(KeptClass, (), (id, genesis, blocks, is_mining))

/// These are the requests /open, /introduce and /advance of the phone's module.
struct Opening {
    std::string seed;
    std::uint64_t random = 0;
    KeptClass kept;
};
BOOST_DESCRIBE_STRUCT(Opening, (), (seed, random, kept))
struct Introduction {
    std::string code;
    std::string name;
    bool is_typed = false;
};
BOOST_DESCRIBE_STRUCT(Introduction, (), (code, name, is_typed))
using Advance = Only<"milliseconds", std::uint32_t>;

/// The module's answer to each request but /view.
struct Output {
    std::vector<std::string> frames;
    bool is_denied = false;
    KeptClass kept;  ///< with only the blocks that are new
};
BOOST_DESCRIBE_STRUCT(Output, (), (frames, is_denied, kept))

}  // namespace bezant::web::page
