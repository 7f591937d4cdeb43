// SPDX-License-Identifier: Apache-2.0
#include "sim/scenario/scenario_keys.hpp"

#include <fmt/format.h>

#include "core/ledger/certificate.hpp"
#include "sim/scenario/key_fields.hpp"
#include "sim/scenario/scenario_values.hpp"
#include "sim/scenario/scenario_words.hpp"

namespace bezant::sim {

namespace {

constexpr std::uint64_t hashes_max = std::uint64_t{1} << 62U;
constexpr std::uint64_t payments_max = 100'000'000;
constexpr std::size_t quantiles_max = 1'000;
constexpr std::uint64_t slots_max = peers_max;
constexpr std::uint64_t buckets_max = 65'536;
constexpr Duration instant = microseconds(1);
constexpr Duration an_hour = seconds(3'600);

std::vector<KeyEntry> run_keys() {
    return {
        key_entry("name", text(), FIELD(name),
                  "The name of the scenario in results; left out: that of its file."),
        key_entry("description", text(), FIELD(description), "A sentence about the scenario."),
        key_entry("seed", whole_number(0, INT64_MAX), FIELD(seed),
                  "All random numbers of the run follow from this one."),
        key_entry(
            "participants", whole_number(2, participant_count_max), FIELD(participants),
            "How many participants there are; left out with a `topology.file`: as many as that "
            "has."),
        key_entry(
            "names", names_or_file(), FIELD(names),
            "The names of the participants, or a file with one name a line. There are as many "
            "participants as names, unless `participants` or a `topology.file` of your own says "
            "otherwise."),
        difficulty_entry(),
        key_entry("payments", text(), FIELD(payments_file),
                  "A CSV file with the payments of the rounds, in the columns round, payer, payee "
                  "and amount; its path is relative to the scenario's directory."),
        key_entry("model", models(), FIELD(model),
                  "\"ledger\": full nodes, with keys, payments and a ledger; \"relay\": "
                  "participants that only relay blocks, for networks of any size."),
        key_entry("encode_messages", yes_or_no(), FIELD(encode_messages),
                  "Encode and decode every message, as a real network does; changes no result."),
        key_entry("checkers", yes_or_no(), FIELD(checkers),
                  "Check invariants of the ledger and of honest participants, while the run goes "
                  "on and at its end."),
        key_entry("virtual_time_max", duration(seconds(1), ten_years), FIELD(virtual_time_max),
                  "A run that takes longer in virtual time fails with \"no_convergence\"."),
        key_entry(
            "accept_deviations", deviation_kinds(), FIELD(accept_deviations),
            "The kinds of deviation that you expect, such as [\"load\"]; they give no warning."),
    };
}

std::vector<KeyEntry> network_keys() {
    return {
        key_entry("network.rules", networks(), FIELD(network.rules),
                  "The built-in network whose rules apply; the keys below change some of them."),
        key_entry(
            "network.signers", whole_number(0, signers_max), FIELD(network.signers),
            "How many of the first participants sign the blocks, at most 16; 0: blocks are mined."),
        key_entry("network.currency", yes_or_no(), FIELD(network.currency),
                  "With signers: use the rules of a club's own money, which has two decimals, no "
                  "fees, and a rate limit on payments."),
        key_entry("network.proof_of_work", proofs(), FIELD(network.proof_of_work),
                  "\"real\": search nonces; \"sampled\": draw the time of the next block from the "
                  "exact distribution."),
        key_entry("network.hashes_per_block", whole_number(1, hashes_max),
                  FIELD(network.hashes_per_block),
                  "Expected number of hashes to find a block; sets the first target."),
        key_entry("network.schedule", schedules(), FIELD(network.schedule),
                  "\"fixed\": the target stays the same; \"asert\": it follows the time that "
                  "blocks take; \"retarget\": it changes after each period, as Bitcoin's does; "
                  "\"realtime\": as \"asert\", but it ignores past pauses, and the difficulty "
                  "falls while no block is found; \"bounded\": as \"asert\", but with a minimum "
                  "difficulty, and a pause lowers the difficulty only a little."),
        key_entry("network.block_interval_seconds", whole_seconds(1, 86'400),
                  FIELD(network.block_interval_seconds),
                  "The mean time between blocks. It sets the first target, and the difficulty "
                  "adjustment (`network.schedule`) aims at it; `network.hashes_per_block` applies "
                  "as well only with such an adjustment."),
        key_entry("network.half_life_seconds", whole_seconds(1, UINT32_MAX),
                  FIELD(network.half_life_seconds),
                  "ASERT doubles the target when blocks are this far behind schedule; left out: "
                  "the time of 288 blocks, or of 24 with \"realtime\" or \"bounded\"."),
        key_entry("network.retarget_blocks", whole_number(2, 40'000),
                  FIELD(network.retarget_blocks),
                  "The number of blocks in a period of the schedule \"retarget\"."),
        key_entry("network.subsidy", amount(), FIELD(network.subsidy),
                  "The new money in the first block."),
        key_entry("network.halving_blocks", whole_number(1, UINT32_MAX),
                  FIELD(network.halving_blocks),
                  "The number of blocks after which the subsidy is halved, again and again."),
        key_entry("network.coinbase_maturity", whole_number(0, 1'000'000),
                  FIELD(network.coinbase_maturity),
                  "How many blocks must pass before a miner can spend its reward."),
        key_entry("network.block_bytes_max", whole_number(1'000, 32'000'000),
                  FIELD(network.block_bytes_max), "The maximum size of a block."),
        key_entry("network.allocation", amount(), FIELD(network.allocation),
                  "How much the genesis block gives to each participant; left out: more if the "
                  "workload needs it."),
        key_entry(
            "network.allocation_coins", whole_number(1, 1'000), FIELD(network.allocation_coins),
            "The number of equal coins in which each participant gets it; left out: more if the "
            "workload needs them."),
    };
}

/// A key without a field of its own: it sets both ends of the range of latencies.
KeyEntry constant_latency_entry() {
    const ValueKind<Duration> kind = duration(no_time, an_hour);
    return {"link.latency",
            kind.type,
            "The latency of every link; it sets the next two keys.",
            std::string{unset_text},
            [kind](Scenario& scenario, const toml::node& node,
                   const ParticipantLookup&) -> Result<void> {
                const auto value = kind.read(node);
                if (!value) return unexpected(value.error());
                scenario.link.latency_min = scenario.link.latency_max = *value;
                return {};
            },
            [](Scenario&, const ParticipantLookup&) { return std::string{}; }};
}

std::vector<KeyEntry> link_keys() {
    return {
        key_entry("topology.generator", text(), FIELD(topology.generator),
                  "The graph generator: \"ring\", \"regular:8\", \"barabasi-albert:3\" …"),
        key_entry("topology.file", text(), FIELD(topology.file),
                  "A file with the network, as adjacency lists, an edge list or GraphML; its path "
                  "is relative to the scenario's directory."),
        key_entry(
            "topology.latency_attribute", text(), FIELD(topology.latency_attribute),
            "The attribute of links in that file that is their latency in milliseconds, such as "
            "\"weight\"; left out: \"latency_ms\" or \"latency\"."),
        key_entry("topology.bandwidth_attribute", text(), FIELD(topology.bandwidth_attribute),
                  "The same for their bandwidth in bits a second; left out: \"bandwidth_bps\" or "
                  "\"bandwidth\"."),
        key_entry(
            "topology.hash_rate_attribute", text(), FIELD(topology.hash_rate_attribute),
            "The attribute of nodes in that file that is their hash rate, in any one unit; it "
            "divides `mining.hash_rate` among them."),
        key_entry("topology.largest_part", yes_or_no(), FIELD(topology.largest_part),
                  "If the file's network is not connected, keep its largest connected component."),
        key_entry("topology.regions", text(), FIELD(topology.regions),
                  "A file with regions, their latencies and bandwidths, for the generator "
                  "\"geographic\" and the model \"relay\"."),
        key_entry(
            "discovery.on", yes_or_no(), FIELD(discovery.on),
            "Participants find and choose their peers themselves; the topology only says which "
            "addresses each knows at first."),
        key_entry("discovery.anchors", whole_number(0, anchors_max), FIELD(discovery.anchors),
                  "How many of its oldest peers a participant dials first after a restart."),
        constant_latency_entry(),
        key_entry("link.latency_min", duration(no_time, an_hour), FIELD(link.latency_min),
                  "The latency of each link is drawn once, uniformly, from this …"),
        key_entry("link.latency_max", duration(no_time, an_hour), FIELD(link.latency_max),
                  "… to this."),
        key_entry("link.jitter", duration(no_time, an_hour), FIELD(link.jitter),
                  "Maximum random delay that is added to each message."),
        key_entry("link.bandwidth_bps", bit_rate(1'000'000'000'000), FIELD(link.bandwidth_bps),
                  "Bits a second in each direction; messages queue. 0: unlimited."),
        key_entry("link.loss", share(), FIELD(link.loss),
                  "Chance that a message is lost and must be sent again."),
        key_entry("link.retransmit_after", duration(instant, an_hour), FIELD(link.retransmit_after),
                  "How much each loss delays the message."),
        key_entry(
            "link.latency_law", latency_kinds(), FIELD(link.latency_law),
            "\"fixed\": every message takes the latency of its link; \"pareto\": each draws its "
            "own from a Pareto distribution around it."),
        key_entry(
            "link.shared_upload", yes_or_no(), FIELD(link.shared_upload),
            "All messages of a participant queue for one upload, which is as fast as the link in "
            "use; otherwise each link has its own queue."),
        key_entry(
            "link.overhead_bytes", whole_number(0, 1'000'000), FIELD(link.overhead_bytes),
            "Bytes that a link sends with each message; 92 for a real node's frame, TLS, TCP, "
            "IPv4 and Ethernet."),
    };
}

std::vector<KeyEntry> relay_keys() {
    constexpr std::uint64_t bytes_max = 1'000'000'000;
    return {
        key_entry("relay.block_bytes", whole_number(1, bytes_max), FIELD(relay.block_bytes),
                  "Size of the first block (keys of `relay` count only with the model \"relay\")."),
        key_entry(
            "relay.block_bytes_last", whole_number(1, bytes_max), FIELD(relay.block_bytes_last),
            "Size of the last block; sizes grow evenly in between; left out: all blocks have the "
            "same size."),
        key_entry(
            "relay.block_interval_last", duration(instant, ten_years),
            FIELD(relay.block_interval_last),
            "Mean time before the last block; it changes evenly from the first one; left out: "
            "always the same."),
        key_entry(
            "relay.message_time", duration(no_time, an_hour), FIELD(relay.message_time),
            "How long an announcement or a request takes in addition to the latency of the link."),
        key_entry(
            "relay.message_bytes", whole_number(0, bytes_max), FIELD(relay.message_bytes),
            "Size of an announcement or a request, which takes longer over a slow link; 0: takes "
            "none of the bandwidth."),
        key_entry("relay.send_time", duration(no_time, an_hour), FIELD(relay.send_time),
                  "How long a participant needs before it sends a block."),
        key_entry("relay.one_at_a_time", yes_or_no(), FIELD(relay.one_at_a_time),
                  "A participant sends the next block only when the previous one has arrived; "
                  "otherwise as soon as that has been sent."),
        key_entry("relay.push", relay_pushes(), FIELD(relay.push),
                  "Who pushes a new tip to its peers, in place of an announcement: nobody, its "
                  "miner, or all."),
        key_entry("relay.compact_share", share(), FIELD(relay.compact_share),
                  "Share of participants that send and accept compact blocks."),
        key_entry("relay.compact_bytes", whole_number(1, bytes_max), FIELD(relay.compact_bytes),
                  "Size of a compact block."),
        key_entry("relay.churning_share", share(), FIELD(relay.churning_share),
                  "Share of participants that leave and come back, and so lack more payments."),
        key_entry(
            "relay.failure_staying", share(), FIELD(relay.failure_staying),
            "Chance that a participant that never leaves lacks payments of a compact block, and "
            "must ask for them."),
        key_entry("relay.failure_churning", share(), FIELD(relay.failure_churning),
                  "The same for a participant that leaves and comes back."),
        key_entry(
            "relay.missing_staying", share_list(quantiles_max), FIELD(relay.missing_staying),
            "What share of the block is then missing: evenly spaced quantiles in ascending order."),
        key_entry("relay.missing_churning", share_list(quantiles_max),
                  FIELD(relay.missing_churning),
                  "The same for a participant that leaves and comes back."),
    };
}

std::vector<KeyEntry> workload_keys() {
    const auto kinds =
        one_of<WorkloadKind>({{"rounds", WorkloadKind::rounds}, {"stream", WorkloadKind::stream}});
    return {
        key_entry(
            "workload.kind", kinds, FIELD(workload.kind),
            "\"rounds\": participants pay, then mine, in turn; \"stream\": they do both all the "
            "time."),
        key_entry(
            "workload.rounds", whole_number(0, rounds_max), FIELD(workload.rounds),
            "Number of rounds (kind \"rounds\"); left out with `[[round]]` tables or `payments`: "
            "as many as they have."),
        key_entry("workload.payments_per_round", whole_number(0, payments_max),
                  FIELD(workload.payments_per_round),
                  "Number of payments made at the start of each round."),
        key_entry("workload.spread_time", duration(no_time, an_hour), FIELD(workload.spread_time),
                  "How long payments propagate in a round before mining begins."),
        key_entry("workload.payments_per_1000_seconds", whole_number(0, payments_max),
                  FIELD(workload.payments_per_1000_seconds),
                  "Mean number of payments in 1,000 seconds, at random moments (kind \"stream\")."),
        key_entry("workload.payments_max", whole_number(0, payments_max),
                  FIELD(workload.payments_max),
                  "Total number of payments after which no more are made; 0: no limit."),
        key_entry("workload.blocks", whole_number(0, 10'000'000), FIELD(workload.blocks),
                  "Length of the main chain at which the run ends; 0: no limit (kind \"stream\")."),
        key_entry("workload.duration", duration(no_time, ten_years), FIELD(workload.duration),
                  "Virtual time after which the run ends; 0: no limit (kind \"stream\")."),
        key_entry("workload.duration_min", duration(no_time, ten_years),
                  FIELD(workload.duration_min),
                  "Virtual time before which `workload.blocks` does not end the run."),
        key_entry("workload.warm_up", duration(no_time, ten_years), FIELD(workload.warm_up),
                  "Initial period that is excluded from throughput and payment latency."),
        key_entry("workload.payment_bytes", whole_number(0, 1'000'000),
                  FIELD(workload.payment_bytes),
                  "Size of each payment: 222, 262, 302 and so on; 0: as large as its coins make it "
                  "(kind \"stream\")."),
        key_entry("workload.hops_max", whole_number(0, participant_count_max),
                  FIELD(workload.hops_max),
                  "Maximum distance between payer and payee, in links; 0: no limit."),
        key_entry("workload.amount_min", amount(), FIELD(workload.amount_min),
                  "Amounts are drawn uniformly from this …"),
        key_entry("workload.amount_max", amount(), FIELD(workload.amount_max), "… to this."),
        key_entry("workload.fee_min", amount(), FIELD(workload.fee_min),
                  "Fees are drawn uniformly from this …"),
        key_entry("workload.fee_max", amount(), FIELD(workload.fee_max), "… to this."),
    };
}

std::vector<KeyEntry> participant_keys() {
    return {
        key_entry(
            "participant.announce_interval", duration(no_time, an_hour),
            FIELD(participant.announce_interval),
            "Mean time for which payments are collected before they are announced to a peer."),
        key_entry("participant.request_timeout", duration(instant, an_hour),
                  FIELD(participant.request_timeout),
                  "How long a participant waits for a requested block or payment before it asks "
                  "another peer."),
        key_entry("participant.round_timeout", duration(milliseconds(10), an_hour),
                  FIELD(participant.round_timeout),
                  "How long a signer waits in the first round of a height before it asks for a "
                  "view change to the next proposer; each further round takes that much longer."),
        key_entry("participant.ping_interval", duration(no_time, ten_years),
                  FIELD(participant.ping_interval),
                  "How often a participant checks that a peer is still there; 0: never."),
        key_entry("participant.template_interval", duration(instant, an_hour),
                  FIELD(participant.template_interval),
                  "Maximum age of the block being mined; then it is updated with new payments."),
        key_entry("participant.mempool_bytes_max", whole_number(10'000, 10'000'000'000),
                  FIELD(participant.mempool.bytes_max),
                  "Maximum size of the mempool of unconfirmed payments."),
        key_entry("participant.fee_per_kilobyte_min", amount(),
                  FIELD(participant.mempool.fee_per_kilobyte_min),
                  "The lowest fee rate with which payments are relayed and mined."),
        key_entry(
            "participant.fee_floor_interval", duration(no_time, ten_years),
            FIELD(participant.fee_floor_interval),
            "Mean time until peers are told that the lowest accepted fee rate has changed; 0: "
            "never."),
        key_entry("participant.block_relay", block_relays(), FIELD(participant.block_relay),
                  "\"headers\": announce new blocks by their headers, and send them whole; "
                  "\"compact\": send the short ids of their payments."),
        key_entry("participant.outbound_slots", whole_number(0, slots_max),
                  FIELD(participant.outbound_slots),
                  "Number of outbound connections of a participant (this key and the six after "
                  "`participant.inbound_slots` count only with discovery)."),
        key_entry(
            "participant.inbound_slots", whole_number(1, slots_max),
            FIELD(participant.inbound_slots),
            "Maximum number of inbound connections; when it is exceeded, the least useful peer "
            "is evicted."),
        key_entry("participant.feeler_interval", duration(no_time, ten_years),
                  FIELD(participant.feeler_interval),
                  "Mean time between feeler connections, which only test an address; 0: none."),
    };
}

std::vector<KeyEntry> address_book_keys() {
    return {
        key_entry("participant.new_buckets", whole_number(1, buckets_max),
                  FIELD(participant.address_book.new_buckets),
                  "Number of buckets in the address book for addresses heard from others."),
        key_entry("participant.tried_buckets", whole_number(1, buckets_max),
                  FIELD(participant.address_book.tried_buckets),
                  "Number of buckets for addresses that have answered."),
        key_entry("participant.bucket_places", whole_number(1, 1'024),
                  FIELD(participant.address_book.bucket_places),
                  "Number of addresses in a bucket."),
        key_entry("participant.new_buckets_per_source_group", whole_number(1, buckets_max),
                  FIELD(participant.address_book.new_buckets_per_source_group),
                  "Number of new buckets that addresses heard from one network group can reach."),
        key_entry("participant.tried_buckets_per_group", whole_number(1, buckets_max),
                  FIELD(participant.address_book.tried_buckets_per_group),
                  "Number of tried buckets that addresses of one network group can reach."),
    };
}

std::vector<KeyEntry> cost_keys() {
    return {
        key_entry("cost.per_signature", duration(no_time, an_hour), FIELD(cost.per_signature),
                  "Virtual time to verify a signature."),
        key_entry("cost.per_kilobyte", duration(no_time, an_hour), FIELD(cost.per_kilobyte),
                  "Virtual time to read and check 1,000 bytes."),
        key_entry("cost.disk_sync_min", duration(no_time, an_hour), FIELD(cost.disk_sync_min),
                  "Virtual time to write a block to the disk, drawn uniformly from this …"),
        key_entry("cost.disk_sync_max", duration(no_time, an_hour), FIELD(cost.disk_sync_max),
                  "… to this."),
    };
}

std::vector<KeyEntry> finality_keys() {
    return {
        key_entry(
            "finality.confirmations", whole_number(1, 1'000), FIELD(finality.confirmations),
            "A mined payment is final with this many confirmations; its own block is the first. "
            "If you give only one of this and `attack.confirmations`, both have that value."),
        key_entry("finality.stall_min", duration(no_time, ten_years), FIELD(finality.stall_min),
                  "Minimum time with pending payments and no confirmation that counts as a stall; "
                  "left out: 10 s with signers, otherwise the time of ten blocks."),
    };
}

std::vector<KeyEntry> fault_keys() {
    return {
        key_entry("chaos.until", duration(no_time, ten_years), FIELD(chaos.until),
                  "Random faults happen until this moment, then all are repaired; 0: none."),
        key_entry("chaos.mean_gap", duration(instant, ten_years), FIELD(chaos.mean_gap),
                  "Mean time between random faults."),
        key_entry("chaos.partitions", yes_or_no(), FIELD(chaos.partitions),
                  "Whether the network may be partitioned."),
        key_entry("chaos.crashes", yes_or_no(), FIELD(chaos.crashes),
                  "Whether participants may crash."),
        key_entry("chaos.link_cuts", yes_or_no(), FIELD(chaos.link_cuts),
                  "Whether single links may be cut."),
        key_entry("chaos.clock_skew", yes_or_no(), FIELD(chaos.clock_skew),
                  "Whether clocks may be wrong."),
        key_entry("churn.until", duration(no_time, ten_years), FIELD(churn.until),
                  "Participants leave and come back until this moment, then all come back; 0: none "
                  "leaves."),
        key_entry(
            "churn.share", share(), FIELD(churn.share),
            "Chance that a participant leaves and comes back at all; an attacker never does."),
        key_entry("churn.online_mean", duration(instant, ten_years), FIELD(churn.online_mean),
                  "How long a participant stays: the mean of an exponential distribution."),
        key_entry("churn.offline_mean", duration(instant, ten_years), FIELD(churn.offline_mean),
                  "How long a participant is away: the mean of an exponential distribution."),
    };
}

std::vector<KeyEntry> attack_keys() {
    return {
        key_entry("attack.kind", attacks(), FIELD(attack.kind), "The attack."),
        key_entry("attack.attacker", participant(), FIELD(attack.attacker), "The attacker."),
        key_entry("attack.victim", participant(), FIELD(attack.victim),
                  "The victim; left out: the participant farthest from the attacker, or "
                  "for \"censor\" the honest one with the highest number."),
        key_entry(
            "attack.hash_share", share(), FIELD(attack.hash_share),
            "The attacker's share of the hash rate; left out: a value that suits the attack."),
        key_entry("attack.gamma", share(), FIELD(attack.gamma),
                  "The share of the others' hash rate that mines on the attacker's block in a tie "
                  "(selfish mining and its variants); left out: it follows from the links."),
        key_entry(
            "attack.trail", whole_number(0, 100), FIELD(attack.trail),
            "How many blocks the attacker may be behind before it gives up its branch (selfish "
            "mining and its stubborn variants); left out: 1 for \"trail-stubborn\", otherwise 0."),
        key_entry(
            "attack.branch_max", whole_number(1, 1'000'000), FIELD(attack.branch_max),
            "A selfish miner of any variant publishes its whole branch when that leads and has "
            "this many blocks; left out: no limit."),
        key_entry("attack.connections", share(), FIELD(attack.connections),
                  "To which share of the other participants the attacker is linked; left out: as "
                  "in the topology."),
        key_entry(
            "attack.confirmations", whole_number(1, 100), FIELD(attack.confirmations),
            "How many confirmations the victim waits for (kinds \"majority\" and \"partition\")."),
        key_entry("attack.groups", whole_number(1, 10'000), FIELD(attack.groups),
                  "In how many network groups the attacker has addresses (kind \"eclipse\")."),
        key_entry("attack.signers", whole_number(0, signers_max), FIELD(attack.signers),
                  "How many signers are Byzantine: the attacker and those that follow it (kinds "
                  "\"double-sign\" and \"censor\")."),
    };
}

}  // namespace

const std::vector<KeyEntry>& key_entries() {
    static const std::vector<KeyEntry> entries = [] {
        std::vector<KeyEntry> all;
        for (auto* part : {run_keys, network_keys, link_keys, mining_keys, relay_keys,
                           workload_keys, participant_keys, address_book_keys, cost_keys,
                           finality_keys, fault_keys, attack_keys}) {
            for (KeyEntry& key : part()) all.push_back(std::move(key));
        }
        return all;
    }();
    return entries;
}

}  // namespace bezant::sim
