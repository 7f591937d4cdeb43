// SPDX-License-Identifier: Apache-2.0
#include "study/report/measure_table.hpp"

#include <array>

#include "study/report/plain_numbers.hpp"

namespace bezant::report {

namespace {
namespace measure_rows {

template <class Value>
json::value as_json(const Value& value, std::string_view unit) {
    if constexpr (std::is_same_v<Value, Duration>) {
        return unit == "ms" ? milliseconds_of(value) : seconds_of(value);
    } else if constexpr (requires { value.has_value(); }) {
        return value ? as_json(*value, unit) : json::value();
    } else {
        return json::value(value);
    }
}

/// Returns a mean, a share or a quantile, or nothing if it has no samples.
template <class Value>
std::optional<Value> if_any(std::uint64_t samples, Value value) {
    return samples > 0 ? std::optional{value} : std::nullopt;
}
std::optional<Duration> if_any(const sim::Summary::Confirmation& waits, Duration value) {
    return if_any(waits.samples + waits.censored, value);
}

json::array counts(const std::vector<sim::Count>& list, std::string_view name_key) {
    json::array array;
    for (const sim::Count& entry : list)
        array.push_back(json::object{{name_key, entry.name}, {"count", entry.count}});
    return array;
}

/// Returns a value for each of the first 20 participants, and for each attacker.
json::object by_miner(const sim::ChainFigures& chain, auto value_of) {
    json::object object;
    for (std::size_t who = 0; who < chain.revenues.size(); ++who) {
        if (who >= 20 && !chain.revenues[who].is_attacker) continue;
        object[std::to_string(who)] = as_json(value_of(chain.revenues[who]), {});
    }
    return object;
}

json::object by_figure(const sim::AttackOutcome& attack, bool by_theory) {
    json::object object;
    for (const auto& [name, meaning, value, theory] : attack.figures)
        if (!by_theory || theory) object[name] = by_theory ? *theory : value;
    return object;
}

// These say which runs have a measure, and how it is read from `run` or `relay`.
#define READ_IF(condition, what)                                                                  \
    []([[maybe_unused]] const sim::Summary& run, [[maybe_unused]] const sim::RelaySummary* relay, \
       std::string_view unit) -> std::optional<json::value> {                                     \
        if (!(condition)) return std::nullopt;                                                    \
        return as_json(what, unit);                                                               \
    }
#define BOTH(what) READ_IF(true, what)
#define LEDGER(what) READ_IF(relay == nullptr, what)
#define RELAY(what) READ_IF(relay != nullptr, what)
#define MINERS(what) BOTH(by_miner(run.chain, [&](const sim::Revenue& miner) { return what; }))
#define UNDONE(what) READ_IF(run.chain.reorganisations, what)
#define COMPACT(what) READ_IF(run.compact_blocks, what)
#define ATTACK(what) READ_IF(run.attack, what)

constexpr MeasureLaw number{};
constexpr MeasureLaw exact{MeasureLaw::Kind::exact};
constexpr MeasureLaw truth{MeasureLaw::Kind::truth};
constexpr MeasureLaw share{MeasureLaw::Kind::share};
constexpr MeasureLaw events{MeasureLaw::Kind::events};
constexpr MeasureLaw tally{MeasureLaw::Kind::tally};
constexpr MeasureLaw share_of(std::string_view whole) { return {share.kind, whole}; }

constexpr KeyFigure key = KeyFigure::yes;
constexpr KeyFigure key_if_any = KeyFigure::unless_zero;
constexpr std::string_view money = "10⁻⁸ BZT";

// The notes that several rows share.
constexpr std::string_view only_relay = "Only the relay model has it.";
constexpr std::string_view by_kind = "The JSON is a list of `kind` and `count`.";
constexpr std::string_view too_censored = "It is true if too many payments are censored.";
constexpr std::string_view of_strategies = "Mining strategies have it.";
constexpr std::string_view of_withholding = "Only `withholding` has it.";
constexpr std::string_view of_empty_blocks = "Only `empty-blocks` has it.";
constexpr std::string_view of_flood = "Only `flood` has it.";
constexpr std::string_view of_time_warp = "Only `time-warp` has it.";
constexpr std::string_view of_eclipse = "Only `eclipse` has it.";
constexpr std::string_view of_address_book =
    "Only `eclipse` has it. It describes the victim's address book.";
constexpr std::string_view before_eclipse =
    "Only `eclipse` has it. It is a share of the victim's connections before the attack.";
constexpr std::string_view after_eclipse =
    "Only `eclipse` has it. It is a share of the victim's connections after its restart.";
constexpr std::string_view of_censor = "Only `censor` has it.";
constexpr std::string_view of_censor_times =
    "Only `censor` has it. Only payments that became final count.";

// clang-format off
// The rows that all statistics of propagation times have.
#define ARRIVAL_ROWS(name, item, why_unobserved, READ, times)                                      \
    {name ".p50_ms", "ms", "Median propagation time of a " item, "",                               \
        READ(if_any((times).samples, (times).p50)), number, key},                                  \
    {name ".p90_ms", "ms", "Propagation time of a " item ", 90th percentile", "",                  \
        READ(if_any((times).samples, (times).p90)), number, key},                                  \
    {name ".p99_ms", "ms", "Propagation time of a " item ", 99th percentile", "",                  \
        READ(if_any((times).samples, (times).p99)), number, key},                                  \
    {name ".samples", "", "Arrivals of " item "s", "", READ((times).samples), number, key_if_any}, \
    {name ".left_out.offline", "", "Arrivals that an absence delayed",                             \
        "The participant was offline meanwhile.",                                                  \
        READ((times).offline), number, key_if_any},                                                \
    {name ".left_out.unobserved", "", "Arrivals that were not observed", why_unobserved,           \
        READ((times).unobserved), number, key_if_any}
// The rows that all statistics of payments' waits have.
#define WAIT_ROWS(name, state, waits)                                                              \
    {name ".mean_seconds", "s", "Mean time to " name, "", LEDGER(if_any(waits, (waits).mean))},    \
    {name ".p50_seconds", "s", "Median time to " name, "",                                         \
        LEDGER(if_any(waits, (waits).p50)), number, key},                                          \
    {name ".p90_seconds", "s", "Time to " name ", 90th percentile", "",                            \
        LEDGER(if_any(waits, (waits).p90)), number, key},                                          \
    {name ".p99_seconds", "s", "Time to " name ", 99th percentile", "",                            \
        LEDGER(if_any(waits, (waits).p99))},                                                       \
    {name ".more_than.mean_seconds", "%", "Runs whose mean wait is a lower bound", too_censored,   \
        LEDGER((waits).is_bound(1)), truth},                                                       \
    {name ".more_than.p50_seconds", "%", "Runs whose median wait is a lower bound", too_censored,  \
        LEDGER((waits).is_bound(0.5)), truth},                                                     \
    {name ".more_than.p90_seconds", "%", "Runs whose 90th percentile is a lower bound",            \
        too_censored,                                                                              \
        LEDGER((waits).is_bound(0.9)), truth},                                                     \
    {name ".more_than.p99_seconds", "%", "Runs whose 99th percentile is a lower bound",            \
        too_censored,                                                                              \
        LEDGER((waits).is_bound(0.99)), truth},                                                    \
    {name ".samples", "", "Payments with a time to " name, "",                                     \
        LEDGER((waits).samples), number, key_if_any},                                              \
    {name ".censored", "", "Payments that are " state " at the end",                               \
        "They are still valid, so only a lower bound of their wait is known.",                     \
        LEDGER((waits).censored), number, key_if_any},                                             \
    {name ".left_out.refused", "", "Payments that were invalid or kept secret",                    \
        "They are invalid on the main chain, or no mempool accepted them.",                        \
        LEDGER((waits).refused), number, key_if_any},                                              \
    {name ".left_out.warm_up", "", "Payments of the warm-up", "",                                  \
        LEDGER((waits).warm_up), number, key_if_any}

constexpr auto rows = std::to_array<MeasureRow>({
    {"participants", "", "Participants", "", BOTH(run.participants), exact},
    {"links", "", "Links", only_relay, RELAY(relay->links), exact},

    {"blocks.mined", "", "Blocks found", "Secret blocks count, but the genesis block does not.",
        BOTH(run.blocks.mined), number, key},
    {"blocks.main_chain", "", "Blocks on the main chain", "This is its height.",
        BOTH(run.blocks.main_chain), number, key},
    {"blocks.stale", "", "Stale blocks",
        "They are valid, but not on the main chain. With signers they are proposals without a "
        "quorum, and no forks.", BOTH(run.blocks.stale), events, key},
    {"blocks.invalid", "", "Invalid blocks", "They break a rule, or build on a block that does.",
        BOTH(run.blocks.invalid), number, key_if_any},
    {"stale_share", "%", "Share of stale blocks",
        "It has a large sampling error when few blocks are stale.",
        BOTH(if_any(run.blocks.mined, run.blocks.stale_share())),
        share_of("blocks.mined"), key, "stale_share_expected"},
    {"stale_share_expected", "%", "Share of stale blocks by theory",
        "Only the relay model has it, and only without an attack.",
        RELAY(run.attack ? std::nullopt : std::optional{relay->stale_share_expected})},
    {"block_interval_seconds", "s", "Mean time between blocks of the main chain",
        "It is the time of mining, divided by the height. That time ends with the last block, or "
        "with `workload.duration`.",
        BOTH(if_any(run.chain.blocks, run.chain.block_interval_seconds())), number, key},
    {"reorganisations.count", "", "Reorganisations",
        "It counts each time that an honest participant undid blocks.",
        UNDONE(run.chain.reorganisations->count), events},
    {"reorganisations.depth_mean", "blocks", "Mean depth of reorganisations", "",
        UNDONE(if_any(run.chain.reorganisations->count, run.chain.reorganisations->depth_mean()))},
    {"reorganisations.depth_max", "blocks", "Depth of the deepest reorganisation", "",
        UNDONE(run.chain.reorganisations->depth_max)},
    {"agreement.tips", "", "Different tips at the end",
        "Only running honest participants count; 1 is agreement.", BOTH(run.agreement.tips), exact},
    {"agreement.height", "blocks", "Height of the common tip", "",
        BOTH(run.agreement.height.value)},
    {"revenue.*.hash_share", "%", "Miner {}'s share of the hash rate",
        "It is the share at the start, and 0 with signers. `revenue` has the participants 0 to 19 "
        "and each attacker; participants.csv has all.", MINERS(miner.hash_share), exact},
    {"revenue.*.blocks", "", "Miner {}'s blocks on the main chain", "", MINERS(miner.blocks)},
    {"revenue.*.share", "%", "Miner {}'s share of the revenue",
        "Revenue is the main chain's subsidies and fees, or its blocks if there are none.",
        MINERS(if_any(run.chain.blocks, run.chain.share_of(miner))), share_of("blocks.main_chain")},
    {"revenue.*.per_hour", "BZT an hour", "Miner {}'s revenue",
        "It is subsidies and fees, divided by the hours of mining.",
        MINERS(run.chain.per_hour(miner))},

    ARRIVAL_ROWS("propagation", "block",
        "An attacker never took the block, or it was secret for over 100 blocks.",
        BOTH, run.propagation),
    {"propagation.mean_ms", "ms", "Mean propagation time of a block", only_relay,
        RELAY(if_any(run.propagation.samples, relay->propagation_mean))},
    {"propagation.half_ms", "ms", "Median time to reach 50 % of the participants", only_relay,
        RELAY(if_any(run.propagation.samples, relay->half))},
    {"propagation.nine_tenths_ms", "ms", "Median time to reach 90 % of the participants",
        only_relay, RELAY(if_any(run.propagation.samples, relay->nine_tenths))},

    {"transactions.created", "", "Payments made",
        "Coinbases do not count. The next three measures add up to this.",
        LEDGER(run.transactions.created)},
    {"transactions.confirmed", "", "Payments confirmed", "They are on the main chain.",
        LEDGER(run.transactions.confirmed)},
    {"transactions.rejected", "", "Payments refused", "They will never be confirmed.",
        LEDGER(run.transactions.rejected), events},
    {"transactions.pending", "", "Payments that wait at the end", "",
        LEDGER(run.transactions.pending)},
    {"throughput.offered_per_second", "payments a second", "Offered load",
        "It counts the payments made in the window, and is null without a window.",
        LEDGER(run.throughput.offered_per_second()), number, key_if_any},
    {"throughput.confirmed_per_second", "payments a second", "Throughput",
        "It counts the payments that entered the main chain in the window, whenever they were "
        "made.", LEDGER(run.throughput.confirmed_per_second()), number, key_if_any},
    {"throughput.window_seconds", "s", "Time over which throughput is measured",
        "This window lasts from the end of `workload.warm_up` to the end of the load.",
        LEDGER(run.throughput.window)},
    ARRIVAL_ROWS("payment_propagation", "payment", "They never happened.",
        LEDGER, run.payment_propagation),
    {"payment_propagation.left_out.warm_up", "", "Arrivals of the warm-up's payments", "",
        LEDGER(run.payment_propagation.warm_up), number, key_if_any},
    WAIT_ROWS("confirmation", "unconfirmed", run.confirmation),
    {"finality.confirmations", "", "Confirmations that make a block final",
        "It is null with signers.", LEDGER(run.finality.confirmations), exact, key},
    WAIT_ROWS("finality", "not final", run.finality.times),
    {"finality.undone", "", "Payments that were final and undone", "",
        LEDGER(run.finality.undone), events, key_if_any},
    {"finality.lost", "", "Payments that were final and are lost",
        "They were undone, and are not on the main chain at the end.",
        LEDGER(run.finality.lost), events, key_if_any},
    {"stalls.count", "", "Stalls",
        "A stall lasts at least `finality.stall_min`, while payments wait and none is confirmed. "
        "Without payments, all of `stalls` is null.",
        LEDGER(if_any(run.stalls.longest ? 1 : 0, run.stalls.count)), events, key_if_any},
    {"stalls.total_seconds", "s", "Time of all stalls", "",
        LEDGER(if_any(run.stalls.longest ? 1 : 0, run.stalls.total)), number, key_if_any},
    {"stalls.longest_seconds", "s", "Longest time without progress",
        "It may be shorter than `finality.stall_min`.", LEDGER(run.stalls.longest), number, key},

    {"ledger.allocated", money, "Money of the genesis block", "",
        LEDGER(run.ledger.allocated.value)},
    {"ledger.issued", money, "Money issued",
        "It is all the money that should exist: allocated or mined.",
        LEDGER(run.ledger.issued.value)},
    {"ledger.balances", money, "Sum of all balances",
        "It adds up the participants' wallets, and the coins that belong to no participant.",
        LEDGER(run.ledger.balances.value)},
    {"ledger.coins", money, "Sum of all unspent coins", "They are counted one by one at the end.",
        LEDGER(run.ledger.coins.value)},
    {"ledger.coin_count", "", "Unspent coins", "", LEDGER(run.ledger.coin_count)},
    {"ledger.fees", money, "Fees paid", "", LEDGER(run.ledger.fees.value)},
    {"ledger.balanced", "%", "Runs whose balances add up",
        "It is true if `issued`, `balances` and `coins` are equal.",
        LEDGER(run.ledger.balanced), truth},

    {"rejections.*", "", "Refusals for the reason “{}”",
        "The JSON is a list of `reason` and `count`, for blocks and payments. docs/spec/rules.md "
        "has the reasons.", LEDGER(counts(run.rejections, "reason")), events},
    {"dropped_peers.*", "", "Peers disconnected for “{}”",
        "The JSON is a list of `misconduct` and `count`.",
        LEDGER(counts(run.dropped_peers, "misconduct")), events},
    {"messages.*", "", "Messages of the kind “{}”",
        "The JSON is a list of `kind` and `count`, for delivered messages.",
        LEDGER(counts(run.messages, "kind")), tally},
    {"message_bytes", "bytes", "Size of all messages", "", LEDGER(run.message_bytes)},
    {"bytes_by_kind.*", "bytes", "Size of the messages of the kind “{}”", by_kind,
        LEDGER(counts(run.bytes_by_kind, "kind")), tally},
    {"votes.*", "", "Votes of the kind “{}”", by_kind, LEDGER(counts(run.votes, "kind")), tally},

    {"compact_blocks.arrived", "", "Compact blocks that arrived",
        "It includes blocks that their receiver already had.",
        COMPACT(run.compact_blocks->arrived), number, key},
    {"compact_blocks.bytes", "bytes", "Size of all compact blocks", "It covers those of `arrived`.",
        COMPACT(run.compact_blocks->bytes), number, key},
    {"compact_blocks.first", "", "Compact blocks that were the first copy", "",
        COMPACT(run.compact_blocks->first), number, key},
    {"compact_blocks.bytes_mean", "bytes", "Mean size of a compact block",
        "It covers those of `first`.",
        COMPACT(if_any(run.compact_blocks->first, run.compact_blocks->bytes_mean())), number, key},
    {"compact_blocks.whole_bytes_mean", "bytes", "Mean size of a whole block",
        "It covers those of `first`, had they been sent whole.",
        COMPACT(if_any(run.compact_blocks->first, run.compact_blocks->whole_bytes_mean())),
        number, key},
    {"compact_blocks.incomplete", "", "Compact blocks that lacked payments",
        "These are the first copies whose receiver had to request payments.",
        COMPACT(run.compact_blocks->incomplete), events, key},
    {"compact_blocks.failure_share", "%", "Share of compact blocks that lacked payments", "",
        COMPACT(if_any(run.compact_blocks->first, run.compact_blocks->failure_share())),
        share_of("compact_blocks.first"), key},
    {"compact_blocks.missing", "", "Payments that compact blocks lacked", "",
        COMPACT(run.compact_blocks->missing), number, key},
    {"compact_blocks.missing_bytes", "bytes", "Size of all missing payments",
        "It is the size of the messages that brought them.",
        COMPACT(run.compact_blocks->missing_bytes)},
    {"compact_blocks.missing_mean", "", "Payments that an incomplete block lacked",
        "This is the mean.",
        COMPACT(if_any(run.compact_blocks->incomplete, run.compact_blocks->missing_mean())),
        number, key},
    {"compact_blocks.missing_share", "%", "Missing share of an incomplete block",
        "It is `missing_bytes` as a share of the full blocks.",
        COMPACT(if_any(run.compact_blocks->incomplete, run.compact_blocks->missing_share())),
        share, key},
    {"compact_blocks.fetched_whole", "", "Blocks fetched whole after a compact copy", "",
        COMPACT(run.compact_blocks->fetched_whole), events, key},

    {"virtual_seconds", "s", "Length of the run", "This is simulated time.",
        BOTH(run.virtual_time), number, key},
    {"events", "", "Simulated events", "", BOTH(run.events), number, key},
    {"checker_steps", "", "Checks made",
        "There is one for each move of an honest participant's tip, each payment that it accepts, "
        "and its final state.", LEDGER(run.checker_steps)},

    {"attack.succeeded", "%", "Chance that the attack succeeds",
        "In a single run, it says whether the attack succeeded.",
        ATTACK(run.attack->succeeded), truth, KeyFigure::no, "attack.theory_odds"},
    {"attack.theory_odds", "%", "Chance that the attack succeeds, by theory",
        "It is null if no theory applies.", ATTACK(run.attack->theory_odds), exact},
    {"attack.figures.hash_share", "%", "Attacker's share of the hash rate", of_strategies,
        {}, exact},
    {"attack.figures.revenue_share", "%", "Attacker's share of the main chain",
        "Mining strategies and `time-warp` have it. The theory of `time-warp` is an honest "
        "miner's share at the same stale rate.", {}, share_of("blocks.main_chain")},
    {"attack.figures.honest_share", "%", "Attacker's share if everyone is honest", of_strategies,
        {}, share},
    {"attack.figures.luck", "%", "Share that luck adds in 1 of 100 runs",
        "Mining strategies have it. It adds to `honest_share`."},
    {"attack.figures.tie_share", "%", "Share of others on the attacker's block in a tie",
        "Mining strategies have it. It is the mean share of the others' hash rate.", {}, exact},
    {"attack.figures.ties", "", "Ties that another miner ended", of_strategies, {}, events},
    {"attack.figures.threshold", "%", "Hash rate from which selfish mining pays",
        "Mining strategies have it, except with several attackers or `attack.branch_max`."},
    {"attack.figures.blocks", "", "Blocks on the main chain",
        "Mining strategies and `time-warp` have it."},
    {"attack.figures.stale_his", "", "Blocks that the attacker lost", of_strategies, {}, events},
    {"attack.figures.stale_others", "", "Blocks that the others lost", of_strategies, {}, events},
    {"attack.figures.withheld_seconds", "s", "Mean time for which a block was secret",
        "Mining strategies have it. Only published blocks count."},
    {"attack.figures.connections", "%", "Share of the others linked to the attacker",
        "Mining strategies have it, except with `attack.gamma`."},
    {"attack.figures.revenue_missed", "%", "Share that a better strategy could add",
        "Only `optimal-selfish` has it. It is an upper bound, above the theory of "
        "`revenue_share`."},
    {"attack.figures.blocks_withheld", "", "Blocks withheld", of_withholding},
    {"attack.figures.blocks_taken", "", "Withheld blocks on the main chain", of_withholding},
    {"attack.figures.blocks_of_others", "", "Others' blocks on the main chain", of_withholding},
    {"attack.figures.drops", "", "Disconnections of the attacker", of_withholding, {}, events},
    {"attack.figures.waited_seconds", "s", "Time until the attacker was disconnected",
        "Only `withholding` has it. The first peer to disconnect counts."},
    {"attack.figures.empty_share", "%", "Share of empty blocks", of_empty_blocks,
        {}, share_of("blocks.main_chain")},
    {"attack.figures.waited_blocks", "blocks", "Mean wait for a confirmation", of_empty_blocks},
    {"attack.figures.spam", "", "Payments of the attacker", of_flood},
    {"attack.figures.spam_confirmed", "", "Confirmed payments of the attacker", of_flood},
    {"attack.figures.fullest_pool_bytes", "bytes", "Size of the fullest mempool", of_flood},
    {"attack.figures.honest_payments", "", "Payments of the others", of_flood},
    {"attack.figures.honest_confirmed", "", "Confirmed payments of the others", of_flood},
    {"attack.figures.blocks_ahead", "blocks", "Lead over a chain with honest clocks", of_time_warp},
    {"attack.figures.blocks_ahead_max", "blocks", "Largest possible lead over honest clocks",
        of_time_warp},
    {"attack.figures.found_share", "%", "Attacker's share of all blocks found",
        "Only `time-warp` has it. Stale blocks count.", {}, share},
    {"attack.figures.new_buckets", "", "New buckets with the attacker's addresses",
        of_address_book},
    {"attack.figures.relayed_buckets", "", "New buckets reached only through others",
        of_address_book},
    {"attack.figures.tried", "", "Tried addresses of the attacker", of_address_book},
    {"attack.figures.tried_of_others", "", "Tried addresses of the others", of_address_book},
    {"attack.figures.share", "%", "Chance that the victim dials the attacker", of_address_book,
        {}, share},
    {"attack.figures.anchors_of_others", "", "Anchors that are honest peers", of_eclipse},
    {"attack.figures.outbound_before", "%", "Outbound connections to the attacker, before",
        before_eclipse, {}, share},
    {"attack.figures.outbound_after", "%", "Outbound connections to the attacker, after",
        after_eclipse, {}, share},
    {"attack.figures.inbound_before", "%", "Inbound connections from the attacker, before",
        before_eclipse, {}, share},
    {"attack.figures.inbound_after", "%", "Inbound connections from the attacker, after",
        after_eclipse, {}, share},
    {"attack.figures.blocks_missed", "", "Blocks that the victim missed in an hour", of_eclipse,
        {}, events},
    {"attack.figures.signers_needed", "", "Dishonest signers that a fork needs",
        "Only `double-sign` has it.", {}, exact},
    {"attack.figures.victim_payments", "", "Payments of the victim", of_censor},
    {"attack.figures.victim_final", "", "Final payments of the victim", of_censor},
    {"attack.figures.victim_seconds", "s", "Victim's mean time to finality", of_censor_times},
    {"attack.figures.others_seconds", "s", "Others' mean time to finality", of_censor_times},
    // These two have the words of the figure.
    {"attack.figures.*", "", "", "", ATTACK(by_figure(*run.attack, false))},
    {"attack.theory.*", "", "", "", ATTACK(by_figure(*run.attack, true)), exact},
});
// clang-format on

#undef READ_IF
#undef BOTH
#undef LEDGER
#undef RELAY
#undef MINERS
#undef UNDONE
#undef COMPACT
#undef ATTACK
#undef ARRIVAL_ROWS
#undef WAIT_ROWS

}  // namespace measure_rows

/// Returns the member at a path such as "blocks.stale". It makes the objects that are missing.
json::value& member_at(json::value& root, std::string_view path) {
    if (!root.is_object()) root.emplace_object();
    const std::size_t dot = path.find('.');
    json::value& member = root.get_object()[path.substr(0, dot)];
    return dot == path.npos ? member : member_at(member, path.substr(dot + 1));
}

}  // namespace

std::span<const MeasureRow> measure_table() { return measure_rows::rows; }

const MeasureRow* find_measure_row(std::string_view name) {
    for (const MeasureRow& row : measure_table()) {
        const std::size_t star = row.name.find('*');
        const bool fits = star == row.name.npos ? name == row.name
                                                : name.size() >= row.name.size() &&
                                                      name.starts_with(row.name.substr(0, star)) &&
                                                      name.ends_with(row.name.substr(star + 1));
        if (fits) return &row;
    }
    return nullptr;
}

sim::Summary common_summary(const sim::RelaySummary& relay) {
    sim::Summary run;
    run.scenario = relay.scenario;
    run.seed = relay.seed;
    run.digest = relay.digest;
    run.participants = relay.participants;
    run.virtual_time = relay.virtual_time;
    run.events = relay.events;
    run.blocks = relay.blocks;
    run.agreement.tips = 1;
    run.agreement.height = Height{static_cast<std::uint32_t>(relay.blocks.main_chain)};
    run.propagation = relay.propagation;
    run.chain = relay.chain;
    run.attack = relay.attack;
    run.deviations = relay.deviations;
    return run;
}

void add_measures(json::value& summary, const sim::Summary& run, const sim::RelaySummary* relay) {
    for (const MeasureRow& row : measure_table()) {
        const auto value = row.read == nullptr ? std::nullopt : row.read(run, relay, row.unit);
        if (!value) continue;
        json::value& member = member_at(summary, row.name.substr(0, row.name.find(".*")));
        const std::size_t inner_star = row.name.find(".*.");
        if (inner_star == row.name.npos) {
            member = *value;
            continue;
        }
        for (const auto& [part, each] : value->as_object())
            member_at(member_at(member, part), row.name.substr(inner_star + 3)) = each;
    }
}

}  // namespace bezant::report
