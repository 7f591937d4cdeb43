// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include <map>
#include <numeric>
#include "core/base/amount.hpp"
#include "core/base/time.hpp"
#include "core/ledger/parameters.hpp"
#include "core/participant/participant.hpp"
#include "sim/deviations/deviation.hpp"
#include "sim/links/latency_law.hpp"
#include "sim/mining/hash_rate_law.hpp"
#include "sim/own_behaviour.hpp"
#include "sim/topology/adjacency_list.hpp"

namespace bezant::sim {

/// Shares and chances are whole numbers of millionths, so that they are exact.
using PartsPerMillion = std::uint32_t;
inline constexpr PartsPerMillion one_million = 1'000'000;

/// What the participants of a simulation can do.
enum class Model : std::uint8_t {
    ledger,  ///< everything: keys, wallet, ledger, pool, mining, peers
    relay,   ///< they only find and relay blocks, for networks of any size
};

/// The rules of the network. Key prefix: network.
struct NetworkSettings {
    /// The built-in network whose parameters apply, except those below.
    std::string rules = "classroom";
    ProofOfWork proof_of_work = ProofOfWork::searched;
    /// Expected number of hashes for a block; sets the first target to 2^256 / this.
    std::optional<std::uint64_t> hashes_per_block;
    std::optional<std::uint32_t> block_interval_seconds;
    std::optional<std::uint32_t> coinbase_maturity;
    std::optional<std::uint32_t> block_bytes_max;
    std::optional<TargetSchedule> schedule;
    Amount allocation = bezants(10);     ///< to each participant, in the genesis block
    std::uint32_t allocation_coins = 1;  ///< number of equal coins of which that consists
    std::optional<std::uint32_t> half_life_seconds{};  ///< of the schedule `asert`
    std::uint32_t retarget_blocks = 2'016;             ///< in a period of the schedule `retarget`
    std::optional<Amount> subsidy{};                   ///< of the first block
    std::optional<std::uint32_t> halving_blocks{};
    std::uint32_t signers = 0;  ///< so many of the first participants sign blocks; 0: all mine
    bool currency = false;      ///< the signed network has the rules of a club's own money
    /// The leading zeros that the key `difficulty` has asked for. That key sets `hashes_per_block`.
    std::optional<std::uint32_t> difficulty{};
    /// What the genesis block gives to single participants, in place of `allocation`.
    std::map<std::uint32_t, Amount> balances{};
};

/// Who is connected to whom. Key prefix: topology.
struct TopologySettings {
    std::string generator;  ///< "ring", "regular:8", …; empty if a file is named
    std::string file;       ///< a network, relative to the scenario's folder
    /// The attributes of the file's links that have their latency and bandwidth, if they are not
    /// called so (LinkAttributes).
    std::string latency_attribute{};
    std::string bandwidth_attribute{};
    /// The attribute of the file's nodes that has their hash rates, in any one unit.
    std::string hash_rate_attribute{};
    bool largest_part = false;  ///< of a file's network that is not connected, keep only that
    std::string regions = "internet_2019.toml";  ///< a RegionModel; its path is like that of `file`
    std::vector<AdjacencyRow> neighbours{};  ///< the network itself, in place of a rule or a file
};

/// Whether participants find their peers themselves. Key prefix: discovery.
struct DiscoverySettings {
    /// If true, participants choose their peers from their address books, and the topology only
    /// says which addresses each knows at first. `participant` has the slots and the sizes of the
    /// books.
    bool on = false;
    std::size_t anchors = anchors_max;  ///< peers that are dialled first after a restart
};

/// The properties of all links, unless the topology file gives others. Key prefix: link.
struct LinkSettings {
    Duration latency_min = milliseconds(20);  ///< each link's latency is drawn once, uniformly
    Duration latency_max = milliseconds(80);
    Duration jitter{};  ///< added to each message, uniform in [0, jitter]
    /// Bits a second in each direction; messages queue; 0: unlimited.
    std::uint64_t bandwidth_bps = 0;
    PartsPerMillion loss = 0;                       ///< chance that a message must be sent again
    Duration retransmit_after = milliseconds(200);  ///< how much each loss delays the message
    /// How the latency of each message varies around the link's.
    LatencyKind latency_law = LatencyKind::fixed;
    bool shared_upload = false;        ///< all messages of a sender queue for one upload
    std::uint32_t overhead_bytes = 0;  ///< added to each message, for the headers of TCP and TLS
};

/// Who sends a new tip to its peers unasked, in place of an announcement.
enum class RelayPush : std::uint8_t { none, miner, all };

/// How blocks travel with Model::relay. Key prefix: relay.
struct RelaySettings {
    std::uint32_t block_bytes = 1'000'000;  ///< of the first block
    /// Size of the last block, if it differs from the first. Sizes grow evenly in between.
    std::optional<std::uint32_t> block_bytes_last;
    std::optional<Duration> block_interval_last;  ///< the same for the mean time between blocks
    /// How long an announcement or a request takes in addition to the latency.
    Duration message_time{};
    /// Size of an announcement or a request. It takes the time that the link needs for so much, but
    /// waits for no block that is uploaded.
    std::uint32_t message_bytes = 0;
    Duration send_time{};  ///< how long the sender of a block needs before it sends
    /// A sender begins with the next block when the last one has arrived.
    bool one_at_a_time = false;

    /// Share of participants that send and accept compact blocks.
    PartsPerMillion compact_share = 0;
    std::uint32_t compact_bytes = 18'000;
    PartsPerMillion churning_share = 0;  ///< share of participants that leave and come back
    /// Chance that a participant that stays lacks payments of a compact block.
    PartsPerMillion failure_staying = 0;
    PartsPerMillion failure_churning = 0;  ///< the same for one that leaves and comes back
    /// The share of a block that is then missing: evenly spaced quantiles of its distribution, in
    /// ascending order.
    std::vector<PartsPerMillion> missing_staying{one_million};
    std::vector<PartsPerMillion> missing_churning{one_million};
    RelayPush push = RelayPush::none;
};

/// The hash rates. Key prefix: mining.
struct MiningSettings {
    std::uint64_t hash_rate = 1'000;      ///< hashes a second, all participants together
    std::vector<PartsPerMillion> shares;  ///< of the first participants; empty: as `law` says
    /// Only this many participants mine, those with the lowest numbers.
    std::optional<std::uint32_t> miners;
    /// The hash rates of all participants in proportion to each other, from the nodes of the
    /// network's file; not all are 0. It is no key. Empty: as `shares` and `law` say.
    std::vector<std::uint64_t> weights{};
    HashRateLaw law;  ///< how the hash rate is distributed without `shares`
    /// Miners that mine only while it pays: they stop when the difficulty is above the first limit,
    /// and start again when it is below the second. Both are multiples of the first difficulty.
    std::vector<std::uint32_t> switchers{};
    PartsPerMillion switch_off_above = 1'200'000;
    PartsPerMillion switch_on_below = one_million;
    /// If `miners` is set, these are the miners, in place of those with the lowest numbers.
    std::vector<std::uint32_t> named_miners{};
    bool is_rate_automatic = false;  ///< `hash_rate` follows the first target (follow_target)
};

/// A change of hash rates at a given moment. One [[hash_rate]] table each.
struct HashRateChange {
    Duration at{};                              ///< since the start
    std::vector<std::uint32_t> participants{};  ///< empty: all
    PartsPerMillion factor = one_million;       ///< of the rate that each had at the start
};

enum class WorkloadKind : std::uint8_t {
    rounds,  ///< all pay, then mine until they agree on a longer chain, in turn
    stream,  ///< all mine all the time, and pay at random moments
};

/// Payments, and when the run ends. Key prefix: workload.
struct WorkloadSettings {
    WorkloadKind kind = WorkloadKind::rounds;
    std::uint32_t rounds = 5;
    std::uint32_t payments_per_round = 4;
    std::uint32_t payments_per_1000_seconds = 0;  ///< stream: mean rate of payments
    std::uint32_t payments_max = 0;               ///< stream: total number of payments; 0: no limit
    std::uint32_t hops_max = 2;  ///< largest distance between payer and payee; 0: no limit
    Amount amount_min{10'000'000};
    Amount amount_max{300'000'000};
    Amount fee_min{10'000};
    Amount fee_max{1'000'000};
    Duration spread_time = seconds(3);  ///< rounds: time between paying and mining
    /// Stream: number of blocks or duration after which mining and paying stop, whichever comes
    /// first. Then the run ends when all agree. 0: no limit.
    std::uint32_t blocks = 0;
    Duration duration{};
    /// Participants that neither pay nor are paid. It is no key: a world puts its attackers here.
    std::vector<std::uint32_t> excluded{};
    Duration duration_min{};  ///< stream: `blocks` does not end it before this time
    Amount amount_unit{1};    ///< all amounts are multiples of it. It is no key; see suit_currency
    /// Time from the start that counts neither for throughput nor for the times of payments. It
    /// changes no run.
    Duration warm_up{};
    /// Stream: size of each payment. 0: as many inputs as it needs, and at most two outputs.
    std::uint32_t payment_bytes = 0;
};

enum class FaultKind : std::uint8_t {
    partition,
    heal,
    crash,
    restart,
    disconnect,
    reconnect,
    clock_skew,
    leave,
    reconnect_all  ///< ends all partitions, and all cuts of links
};

/// A fault or a repair at a given moment. One [[fault]] table each.
struct Fault {
    FaultKind kind{};
    Duration at{};                            ///< since the start
    std::vector<std::uint32_t> participants;  ///< who is affected; for a partition, one side
    std::optional<std::uint32_t> neighbour;   ///< disconnect, reconnect: the other end of the link
    /// For clock_skew: how far the clock is ahead from then on.
    Duration skew{};
    /// If not 0, a partition, crash, departure or cut ends by itself after so long.
    Duration duration{};
    /// A `heal` ends only the partition that has cut off `participants`. It is no key.
    bool is_for_one_partition = false;

    [[nodiscard]] bool is_for_whole_network() const {
        return kind == FaultKind::heal || kind == FaultKind::reconnect_all;
    }
    [[nodiscard]] Duration end() const { return at + duration; }
    [[nodiscard]] bool stops() const {
        return kind == FaultKind::crash || kind == FaultKind::leave;
    }
    /// Whether it starts its participants, at once or at its end.
    [[nodiscard]] bool restarts() const {
        return kind == FaultKind::restart || (stops() && duration > Duration{});
    }
};

/// Returns the repair that ends one partition, and leaves all others.
[[nodiscard]] inline Fault healing_of(std::vector<std::uint32_t> side, Duration at = {}) {
    return {.kind = FaultKind::heal,
            .at = at,
            .participants = std::move(side),
            .neighbour = {},
            .is_for_one_partition = true};
}

enum class ActionKind : std::uint8_t {
    pay,
    mine,  ///< the participant mines until it has found a block
    hand,  ///< it signs a payment without its wallet, and gives it only to the payee
};

/// What the user of a participant does at a given moment, in addition to the workload. One
/// [[action]] table each.
struct Action {
    ActionKind kind{};
    Duration at{};  ///< since the start
    std::uint32_t participant = 0;
    std::uint32_t payee = 0;  ///< pay, hand: who gets the money
    Amount amount = bezants(1);
    Amount fee{100'000};
    /// hand: whose coin is spent, if not the participant's own.
    std::optional<std::uint32_t> owner{};
};

/// A payment that a scenario lists for one of its rounds.
struct ListedPayment {
    std::uint32_t payer = 0;
    std::uint32_t payee = 0;
    Amount amount{};
    Amount fee{};
};

/// Who pays and who mines in a round. One [[round]] table each. What is not set is drawn.
struct Round {
    std::optional<std::vector<ListedPayment>> payments{};
    std::optional<std::uint32_t> miner{};
};

/// Random faults until some moment, at which all are repaired. Key prefix: chaos.
struct ChaosSettings {
    Duration until{};  ///< 0: none
    Duration mean_gap = seconds(20);
    bool partitions = true;
    bool crashes = true;
    bool link_cuts = true;
    bool clock_skew = false;
};

/// Participants leave and come back until some moment, at which all are back. Key prefix: churn.
struct ChurnSettings {
    Duration until{};                     ///< 0: none leaves
    PartsPerMillion share = one_million;  ///< share of participants that leave and come back
    Duration online_mean = seconds(3'600);
    Duration offline_mean = seconds(3'600);
};

/// The virtual time that checks and writes take. Key prefix: cost.
struct CostSettings {
    Duration per_signature = microseconds(40);
    Duration per_kilobyte = microseconds(5);
    /// The time to write a block to the disk is drawn uniformly from this …
    Duration disk_sync_min = microseconds(200);
    Duration disk_sync_max = milliseconds(2);  ///< … to this
};

enum class AttackKind : std::uint8_t {
    none,
    double_spend,
    race,
    finney,
    vector76,
    forge,
    tamper,
    inflate,
    majority,
    selfish,
    lead_stubborn,
    fork_stubborn,
    stubborn,
    trail_stubborn,
    optimal_selfish,
    withholding,
    empty_blocks,
    flood,
    partition,
    time_warp,
    eclipse,
    double_sign,
    censor,
};

/// Whether an attack is one of dishonest signers. All others need a mined network.
[[nodiscard]] constexpr bool is_attack_of_signers(AttackKind kind) {
    return kind == AttackKind::double_sign || kind == AttackKind::censor;
}

/// Whether an attack is a strategy for publishing blocks: selfish mining or one of its variants.
[[nodiscard]] constexpr bool is_mining_strategy(AttackKind kind) {
    return kind >= AttackKind::selfish && kind <= AttackKind::optimal_selfish;
}

/// A further miner with a strategy. One [[attacker]] table each. What is empty is as for the first.
struct FurtherAttacker {
    std::uint32_t participant = 0;
    std::optional<AttackKind> kind{};
    std::optional<PartsPerMillion> hash_share{};
    std::optional<std::uint32_t> trail{};
};

/// The attack. Key prefix: attack.
struct AttackSettings {
    AttackKind kind = AttackKind::none;
    std::uint32_t attacker = 0;  ///< number of the attacker
    /// Empty: the participant farthest from the attacker.
    std::optional<std::uint32_t> victim;
    /// The attacker's share of the hash rate; empty: a value that suits the kind.
    std::optional<PartsPerMillion> hash_share;
    /// Share of the others' hash rate on the attacker's side in a tie.
    std::optional<PartsPerMillion> gamma;
    /// How many blocks a selfish miner may be behind before it gives up its branch; empty: a number
    /// that suits the kind.
    std::optional<std::uint32_t> trail;
    /// Share of the other participants to which the attacker is linked; empty: as the network has
    /// it.
    std::optional<PartsPerMillion> connections;
    std::uint32_t confirmations = 3;  ///< how many the victim waits for
    std::uint32_t groups = 16;        ///< network groups of the attacker's addresses
    /// A miner with a strategy publishes its whole branch when that leads and is this long.
    std::optional<std::uint32_t> branch_max{};
    std::vector<FurtherAttacker> further{};
    bool has_its_links = false;  ///< the network has those of `connections` already. It is no key
    std::uint32_t signers = 1;   ///< dishonest ones: `attacker` and those that follow it
};

/// Returns the numbers of all attackers, the first one first; none without an attack.
[[nodiscard]] inline std::vector<std::uint32_t> attackers_of(const AttackSettings& attack) {
    if (attack.kind == AttackKind::none) return {};
    if (is_attack_of_signers(attack.kind)) {
        std::vector<std::uint32_t> all(attack.signers);
        std::iota(all.begin(), all.end(), attack.attacker);
        return all;
    }
    std::vector<std::uint32_t> all{attack.attacker};
    for (const FurtherAttacker& further : attack.further) all.push_back(further.participant);
    return all;
}

/// How finality and stalls are measured. It changes no run. Key prefix: finality.
struct FinalitySettings {
    std::uint32_t confirmations = 6;  ///< that make a mined block final; the block is the first
    /// A shorter time without progress is no stall. Empty: a time that suits the network.
    std::optional<Duration> stall_min{};
};

/// The participants' names for people: a list, or a file with one name a line, relative to the
/// scenario's folder.
struct ParticipantNames {
    std::vector<std::string> list{};
    std::string file{};
};

/// A complete experiment. With its seed it determines every event. Read from TOML
/// (docs/scenarios.md).
struct Scenario {
    std::string name;
    std::string description;
    std::uint64_t seed = 1;
    std::uint32_t participants = 10;
    ParticipantNames names{};
    NetworkSettings network;
    TopologySettings topology;
    DiscoverySettings discovery;
    LinkSettings link;
    MiningSettings mining;
    WorkloadSettings workload;
    ParticipantOptions participant;
    CostSettings cost;
    std::vector<Fault> faults;
    std::vector<Action> actions;
    std::vector<HashRateChange> hash_rate_changes{};
    ChaosSettings chaos;
    ChurnSettings churn;
    AttackSettings attack;
    bool encode_messages = false;  ///< encode and decode every message, as a real network does
    bool checkers = true;
    Model model = Model::ledger;
    RelaySettings relay;
    /// A run that takes longer has failed to converge.
    Duration virtual_time_max = seconds(std::int64_t{86'400} * 365);

    /// The keys that a file or a flag has set, in that order, perhaps to their defaults. is_key_set
    /// also knows the fields that a program has changed.
    std::vector<std::string_view> keys_given;

    OwnBehaviour own{};                              ///< has no keys
    std::vector<DeviationKind> accept_deviations{};  ///< the kinds that give no warning
    FinalitySettings finality{};
    std::vector<Round> rounds{};  ///< the first rounds of the workload
    std::string payments_file{};  ///< a table of payments, which the loader moves into `rounds`
    /// Texts by their file names. The keys of `topology` find these before any other file.
    std::map<std::string, std::string> files{};
};

/// Whether a scenario lists its neighbours, balances or rounds, as a student's own exercise does.
[[nodiscard]] inline bool is_exercise(const sim::Scenario& scenario) {
    return !scenario.topology.neighbours.empty() || !scenario.rounds.empty() ||
           !scenario.network.balances.empty();
}

}  // namespace bezant::sim
