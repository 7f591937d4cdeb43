// SPDX-License-Identifier: Apache-2.0
#include "study/report/final_report.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "core/base/hex.hpp"
#include "core/base/text_encoding.hpp"
#include "sim/attacks/make_attack.hpp"
#include "sim/results/wording.hpp"
#include "study/report/amount_column.hpp"
#include "study/report/blocks/fields.hpp"
#include "study/report/population.hpp"
#include "study/report/wrapped_text.hpp"

namespace bezant::report {

namespace {

constexpr std::size_t chain_rows_max = 12;    ///< longer chains show both ends
constexpr std::size_t balance_rows_max = 26;  ///< larger worlds show the richest
constexpr std::size_t miner_width_min = 10;
constexpr std::size_t chain_row_width = 41;  ///< without the miner and the fees
constexpr std::size_t name_width_max = 50;   ///< in balances and stale blocks
constexpr std::size_t stale_rows_max = 8;
constexpr std::size_t count_rows_max = 12;

std::string short_hash(const BlockHash& hash) { return to_hex_reversed(hash.view()).substr(0, 16); }

using sim::seconds_text;

std::string miner_of(const sim::ObservedWorld& world, const People& people, BlockIndex block) {
    return people.name_of(public_key_hash(world.archive().outline(block).miner));
}

/// Returns the heights of the rows: all, or both ends of a long chain.
std::vector<std::uint32_t> shown_heights(std::uint32_t height) {
    std::vector<std::uint32_t> shown;
    for (std::uint32_t at = 0; at <= height; ++at) {
        if (height >= chain_rows_max && at == chain_rows_max / 2)
            at += static_cast<std::uint32_t>(height + 1 - chain_rows_max);
        shown.push_back(at);
    }
    return shown;
}

std::string payments_text(std::size_t payments) {
    return payments == 0 ? "no payments" : counted(payments, "payment", "payments");
}

std::string fees_text(const sim::ObservedWorld& world, BlockIndex block) {
    const Amount fees = world.archive().sums(block).fees;
    return fees == Amount{} ? "" : fmt::format("   fees {} BZT", to_text(fees));
}

void print_chain_row(std::ostream& out, const TextStyle& style, const People& people,
                     BlockIndex block, std::size_t name_width) {
    const sim::ObservedWorld& world = people.world();
    const BlockNode& node = world.archive().blocks()[block];
    const std::string begin =
        fmt::format("  {:>6}  {}  ", node.height.value, short_hash(node.hash));
    if (node.height == Height{}) {
        out << begin << "genesis\n";
        return;
    }
    const std::uint32_t payments = world.archive().outline(block).transactions - 1;
    const std::string miner = clipped(style, miner_of(world, people, block), name_width);
    out << begin
        << fmt::format("{} {:>12}{}\n", padded(miner, name_width), payments_text(payments),
                       fees_text(world, block));
}

void print_chain(std::ostream& out, const TextStyle& style, const sim::ObservedWorld& world,
                 const People& people) {
    const BlockTree& blocks = world.archive().blocks();
    const BlockIndex tip = world.common_tip();
    const auto heights = shown_heights(blocks[tip].height.value);
    std::size_t name_width = 0;
    std::size_t other_width = 0;
    for (const std::uint32_t at : heights) {
        if (at == 0) continue;
        const BlockIndex block = blocks.ancestor(tip, Height{at});
        name_width = std::max(name_width, display_width(miner_of(world, people, block)));
        other_width = std::max(other_width, chain_row_width + fees_text(world, block).size());
    }
    name_width = std::min(name_width, style.columns - std::min(style.columns, other_width));
    name_width = std::max(name_width, miner_width_min);
    out << '\n' << heading(style, "The main chain");
    std::uint32_t next_height = 0;
    for (const std::uint32_t at : heights) {
        if (at != next_height)
            out << fmt::format("          {}\n",
                               counted(at - next_height, "more block", "more blocks"));
        next_height = at + 1;
        print_chain_row(out, style, people, blocks.ancestor(tip, Height{at}), name_width);
    }
}

std::vector<sim::ParticipantId> richest_first(const std::vector<Amount>& balances) {
    std::vector<sim::ParticipantId> order(balances.size());
    for (sim::ParticipantId id = 0; id < order.size(); ++id) order[id] = id;
    if (order.size() <= balance_rows_max) return order;
    std::ranges::stable_sort(order, std::ranges::greater{}, [&](auto id) { return balances[id]; });
    order.resize(balance_rows_max);
    return order;
}

void print_balances(std::ostream& out, const TextStyle& style, const People& people,
                    const sim::Summary& summary) {
    const auto& balances = summary.ledger.by_participant;
    const auto shown = richest_first(balances);
    AmountColumn amounts;
    std::size_t names = 0;
    for (const sim::ParticipantId id : shown) {
        amounts.make_room(balances[id]);
        names = std::max(names, display_width(people.numbered(id)));
    }
    names = std::min(names, name_width_max);
    const bool is_all = shown.size() == balances.size();
    out << '\n'
        << heading(style,
                   is_all ? "Balances" : fmt::format("Balances, the {} largest", shown.size()));
    for (const sim::ParticipantId id : shown)
        out << fmt::format("  {}  {} BZT\n",
                           padded(clipped(style, people.numbered(id), names), names),
                           amounts.text(balances[id]));
    if (!is_all) out << fmt::format("  and {} more\n", grouped(balances.size() - shown.size()));
}

struct AuditRow {
    std::string label;
    Amount amount;
};

void print_audit(std::ostream& out, const TextStyle& style, const sim::Summary& summary,
                 bool is_signed) {
    const auto& ledger = summary.ledger;
    const std::array<AuditRow, 5> rows{{
        {"given out by the genesis block", ledger.allocated},
        {fmt::format("{} since, in {}", is_signed ? "issued" : "mined",
                     counted(summary.blocks.main_chain, "block", "blocks")),
         checked_subtract(ledger.issued, ledger.allocated).value_or(Amount{})},
        {"all the money there should be", ledger.issued},
        {fmt::format("sum of {}", counted(ledger.coin_count, "unspent coin", "unspent coins")),
         ledger.coins},
        {"sum of all balances", ledger.balances},
    }};
    AmountColumn amounts;
    for (const AuditRow& row : rows) amounts.make_room(row.amount);
    out << '\n' << heading(style, "Supply audit");
    for (const AuditRow& row : rows)
        out << fmt::format("  {:<34}{} BZT\n", row.label, amounts.text(row.amount));
    out << (ledger.balanced
                ? toned(style, Tone::good, "  balanced, to the last unit\n")
                : toned(style, Tone::bad, "  NOT BALANCED: the last three sums differ\n"));
}

/// Says why a block that was found is not on the main chain.
std::string reason_for_loss(const TextStyle& style, const People& people,
                            const sim::BlockHistory& lost) {
    if (lost.violation) return fmt::format("it is invalid: {}", to_text(*lost.violation));
    const sim::ObservedWorld& world = people.world();
    const BlockTree& blocks = world.archive().blocks();
    const BlockIndex tip = world.common_tip();
    if (tip == genesis_index) return "no running participant has it";
    const auto rival_height = std::min(blocks[lost.block].height, blocks[tip].height);
    return fmt::format("the chain with the block of {} has more work",
                       clipped(style, miner_of(world, people, blocks.ancestor(tip, rival_height)),
                               name_width_max));
}

void print_lost(std::ostream& out, const TextStyle& style, const sim::ObservedWorld& world,
                const People& people, const sim::Summary& summary) {
    const std::uint64_t lost = summary.blocks.stale + summary.blocks.invalid;
    if (lost == 0) return;
    out << '\n'
        << heading(style, summary.blocks.invalid == 0 ? "Stale blocks"
                          : summary.blocks.stale == 0 ? "Invalid blocks"
                                                      : "Stale and invalid blocks");
    const BlockTree& blocks = world.archive().blocks();
    std::size_t rows = 0;
    for (std::uint32_t index = 1; index < blocks.size() && rows < stale_rows_max; ++index) {
        const BlockIndex block{index};
        const sim::BlockHistory* history = world.history(block);
        if (history == nullptr || blocks.is_ancestor(block, world.common_tip())) continue;
        out << wrapped(style,
                       fmt::format("  {:>6}  {}  ", blocks[block].height.value,
                                   short_hash(blocks[block].hash)),
                       fmt::format("by {}: {}",
                                   history->miner ? clipped(style, people.name(*history->miner),
                                                            name_width_max)
                                                  : "an unknown miner",
                                   reason_for_loss(style, people, *history)));
        ++rows;
    }
    if (lost > rows) out << fmt::format("  and {} more\n", grouped(lost - rows));
}

void print_counts(std::ostream& out, const TextStyle& style, const sim::Summary& summary) {
    if (summary.rejections.empty() && summary.dropped_peers.empty()) return;
    out << '\n' << heading(style, "Refused");
    const auto row = [&](std::string_view what, const sim::Count& entry) {
        out << fmt::format("  {:<32}{:>10}\n", fmt::format("{}{}", what, entry.name),
                           grouped(entry.count));
    };
    std::size_t rows = 0;
    for (const sim::Count& entry : summary.rejections)
        if (rows++ < count_rows_max) row("", entry);
    for (const sim::Count& entry : summary.dropped_peers) row("peers with ", entry);
}

void print_refused_orders(std::ostream& out, const TextStyle& style, const People& people,
                          const sim::Summary& summary) {
    if (!summary.refused_orders.empty()) out << '\n' << heading(style, "Refused orders");
    for (const sim::OrderResult& each : summary.refused_orders)
        out << wrapped(style, fmt::format("  {}  ", place_of(each.order)),
                       people.named(refusal_text(each)) + '.', Tone::bad);
}

std::string quantiles_text(const sim::Summary::Confirmation& times) {
    const auto text = [&](Duration time, double share) {
        return (times.is_bound(share) ? "more than " : "") + sim::span_text(time);
    };
    return fmt::format("median {}, 90th percentile {}", text(times.p50, 0.5), text(times.p90, 0.9));
}

/// A short mined run ends before most of its payments have their confirmations.
bool has_time_to_show(const sim::Summary::Finality& finality) {
    const sim::Summary::Confirmation& times = finality.times;
    return times.samples + times.censored > 0 &&
           (!finality.confirmations || times.samples > times.censored);
}

std::string finality_words(const sim::Summary::Finality& finality) {
    if (!finality.confirmations) return "time to finality";
    return "time to " + counted(*finality.confirmations, "confirmation", "confirmations");
}

std::string undone_text(const sim::Summary::Finality& finality) {
    return fmt::format("{} final and then undone; {} of them {} lost",
                       counted(finality.undone, "payment was", "payments were"),
                       grouped(finality.lost), finality.lost == 1 ? "is" : "are");
}

std::string stalls_text(const sim::Summary::Stalls& stalls) {
    const std::string longest = sim::span_text(stalls.longest.value_or(Duration{}));
    if (stalls.count == 1) return fmt::format("1 stall without a confirmed payment: {}", longest);
    return fmt::format("{} stalls without a confirmed payment: {} in all, the longest {}",
                       grouped(stalls.count), sim::span_text(stalls.total), longest);
}

void print_throughput(std::ostream& out, const TextStyle& style,
                      const sim::Summary::Throughput& load) {
    if (load.offered == 0 || load.window <= Duration{}) return;
    out << wrapped(
        style, "  ",
        fmt::format("throughput over {}: {} of {} offered payments a second",
                    sim::span_text(load.window), value_text(*load.confirmed_per_second(), ""),
                    value_text(*load.offered_per_second(), "")));
}

void print_times(std::ostream& out, const TextStyle& style, const sim::Summary& summary) {
    const sim::Summary::Propagation& spread = summary.propagation;
    if (spread.samples > 0) {
        out << fmt::format("  block propagation time: median {}, 90th percentile {}\n",
                           sim::span_text(spread.p50), sim::span_text(spread.p90));
    }
    if (spread.offline + spread.unobserved > 0)
        out << wrapped(style, "    ", population_text(spread));
    const sim::Summary::Finality& finality = summary.finality;
    const bool do_some_wait = summary.confirmation.censored > 0 && summary.transactions.pending > 0;
    if (do_some_wait && finality.confirmations) {
        out << wrapped(style, "  ", "time to confirmation: " + quantiles_text(summary.confirmation))
            << wrapped(style, "    ", population_text(summary.confirmation));
    }
    if (has_time_to_show(finality))
        out << wrapped(style, "  ",
                       finality_words(finality) + ": " + quantiles_text(finality.times));
    if (do_some_wait && !finality.confirmations)
        out << wrapped(style, "    ", population_text(finality.times));
    if (summary.stalls.count > 0) out << wrapped(style, "  ", stalls_text(summary.stalls));
    if (finality.undone > 0) out << wrapped(style, "  ", undone_text(finality), Tone::bad);
}

std::string agreement_text(const sim::ObservedWorld& world, const sim::Summary::Agreement& end) {
    if (end.tips != 1) {
        return fmt::format("  No agreement: {} different tips{}\n", end.tips,
                           end.is_halted ? ", and the chain has stopped" : "");
    }
    std::size_t off = 0;
    for (sim::ParticipantId who = 0; who < world.size(); ++who) off += world.tip_of(who) ? 0U : 1U;
    return fmt::format("  {} agree on block {}, {}{}\n",
                       off == 0 ? fmt::format("All {}", world.size())
                                : fmt::format("{} of {}", world.size() - off, world.size()),
                       end.height.value, short_hash(end.tip),
                       off == 0 ? "" : fmt::format("; {} off", counted(off, "is", "are")));
}

void print_conclusion(std::ostream& out, const TextStyle& style, const sim::ObservedWorld& world,
                      const sim::Summary& summary) {
    const auto& payments = summary.transactions;
    const bool is_signed = world.archive().parameters().is_signed();
    out << '\n' << heading(style, "Outcome");
    out << toned(style, summary.agreement.tips == 1 ? Tone::good : Tone::bad,
                 agreement_text(world, summary.agreement));
    out << fmt::format("  {}: {} confirmed, {} pending, {} rejected\n",
                       counted(payments.created, "payment", "payments"), payments.confirmed,
                       payments.pending, payments.rejected);
    out << fmt::format(
        "  {} {}: {} in the main chain, {} {}{}\n",
        counted(summary.blocks.mined, "block", "blocks"), is_signed ? "proposed" : "mined",
        summary.blocks.main_chain, summary.blocks.stale,
        is_signed && !summary.agreement.is_halted ? "without a quorum" : "stale",
        summary.blocks.invalid == 0 ? std::string{}
                                    : fmt::format(", {} invalid", summary.blocks.invalid));
    if (world.scenario().workload.kind == sim::WorkloadKind::stream)
        print_throughput(out, style, summary.throughput);
    print_times(out, style, summary);
    if (summary.digest.empty()) {  // real nodes: the run cannot be repeated
        out << fmt::format("  seed {}, {} of real nodes\n", summary.seed,
                           seconds_text(summary.virtual_time));
        return;
    }
    out << fmt::format("  seed {}, {} in {} of virtual time\n", summary.seed,
                       counted(summary.events, "event", "events"),
                       seconds_text(summary.virtual_time));
    out << fmt::format("  digest {}\n", summary.digest);
}

/// Writes what the attacker tries; nothing for an attack that is not built in.
void print_goal(std::ostream& out, const TextStyle& style, const std::string& attacker,
                const sim::AttackOutcome& attack) {
    const auto help = std::ranges::find(sim::attack_help(), attack.name, &sim::AttackHelp::name);
    if (help == sim::attack_help().end()) return;
    out << wrapped(style, "  ", fmt::format("{} tries to {}.", attacker, help->meaning)) << '\n';
}

}  // namespace

void print_final_report(std::ostream& out, const TextStyle& style, const People& people,
                        const sim::ObservedWorld& world, const sim::Summary& summary,
                        Detail detail) {
    const bool is_signed = world.archive().parameters().is_signed();
    const bool has_tables =
        detail == Detail::full || world.scenario().workload.kind != sim::WorkloadKind::rounds;
    if (has_tables) print_chain(out, style, world, people);
    print_balances(out, style, people, summary);
    print_audit(out, style, summary, is_signed);
    if (has_tables && !is_signed) print_lost(out, style, world, people, summary);
    if (has_tables) print_counts(out, style, summary);
    if (has_tables) print_refused_orders(out, style, people, summary);
    if (summary.compact_blocks) {
        auto rows = key_figures(measures_of(summary));
        std::erase_if(rows, [](const FigureRow& row) { return !row.name.starts_with("compact_"); });
        out << '\n' << heading(style, "Compact blocks") << figure_lines(rows);
    }
    print_conclusion(out, style, world, summary);
}

std::string figure_lines(std::span<const FigureRow> rows) {
    std::size_t width = 0;
    for (const FigureRow& row : rows)
        width = std::max(width, display_width(row.words) + 2 + row.value.size());
    std::string lines;
    for (const FigureRow& row : rows) {
        lines +=
            fmt::format("  {}{}{}\n", padded(in_lower_case(row.words), width - row.value.size()),
                        row.value, row.theory.empty() ? "" : "   by theory " + row.theory);
    }
    return lines;
}

void print_attack(std::ostream& out, const TextStyle& style, const Roster& people,
                  sim::ParticipantId attacker, const sim::AttackOutcome& attack) {
    out << '\n' << heading(style, fmt::format("Attack: {}", attack.name));
    print_goal(out, style, people.name(attacker), attack);
    for (const auto& [at, what, kind] : attack.story)
        out << wrapped(style, fmt::format("  {:>9}  ", seconds_text(at)), people.named(what) + '.');
    if (!attack.story.empty()) out << '\n';
    out << toned(style, attack.succeeded ? Tone::bad : Tone::good,
                 wrapped(style, "  ",
                         fmt::format("The attack {}. {}", attack.succeeded ? "SUCCEEDED" : "failed",
                                     people.named(attack.detail))));
    if (!attack.figures.empty()) out << '\n' << figure_lines(attack_figures(attack));
}

}  // namespace bezant::report
