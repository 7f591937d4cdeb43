// SPDX-License-Identifier: Apache-2.0
#include "study/report/document/run_document.hpp"

#include <fmt/format.h>

#include "sim/attacks/support/branch.hpp"
#include "sim/results/wording.hpp"
#include "study/report/blocks/block_text.hpp"
#include "study/report/document/page.hpp"
#include "study/report/document/rounded.hpp"
#include "study/report/measures.hpp"
#include "study/report/text_style.hpp"
#include "study/statistics/proportion.hpp"

#include <algorithm>
#include <ranges>
#include <sstream>

namespace bezant::report {

namespace {

constexpr std::size_t balances_shown_max = 50;

template <class AnySummary>
std::string title_of(const AnySummary& summary) {
    return fmt::format("{}: {} participants, seed {}", summary.scenario,
                       grouped(summary.participants), summary.seed);
}

/// Returns "4.0 % (95 % interval: 2.0 % to 7.7 %)": a share with the interval of the chance behind
/// it.
std::string share_text(std::uint64_t part, std::uint64_t whole) {
    const auto interval = statistics::interval_of_proportion(part, whole);
    const statistics::Interval percent{100 * interval.low, 100 * interval.high};
    return fmt::format("{} % (95 % interval: {} % to {} %)",
                       rounded_text(100 * sim::ratio(part, whole), percent),
                       rounded_text(percent.low, percent), rounded_text(percent.high, percent));
}

/// Adds a table of figures, with a column for theory if one of them has it.
void add_figures(Page& page, std::span<const FigureRow> rows) {
    Page::Table table;
    if (std::ranges::any_of(rows, [](const FigureRow& row) { return !row.theory.empty(); }))
        table.head = {"", "this run", "theory"};
    for (const FigureRow& row : rows) {
        table.rows.push_back({row.words, row.value});
        if (!table.head.empty()) table.rows.back().push_back(row.theory);
    }
    if (!rows.empty()) page.table(table);
}

std::string outcome_text(const sim::Summary& summary) {
    const auto& payments = summary.transactions;
    const std::string agreement =
        summary.agreement.tips == 1
            ? fmt::format("All participants agree on block {}.", summary.agreement.height.value)
            : fmt::format("Participants do not agree: they are on {} different blocks.",
                          summary.agreement.tips);
    return fmt::format(
        "{} Of {}, {} confirmed, {}, and {} refused. {}", agreement,
        counted(payments.created, "payment", "payments"), counted(payments.confirmed, "is", "are"),
        counted(payments.pending, "still waits", "still wait"),
        counted(payments.rejected, "was", "were"),
        summary.ledger.balanced ? "All balances add up to the money that was issued."
                                : "The balances do NOT add up to the money that was issued.");
}

void add_attack(Page& page, const sim::AttackOutcome& attack, const Roster& people) {
    page.heading(fmt::format("The attack: {}", attack.name));
    page.paragraph(fmt::format("The attack {}. {}", attack.succeeded ? "succeeded" : "failed",
                               people.named(attack.detail)));
    Page::Table story;
    for (const auto& [at, what, kind] : attack.story)
        story.rows.push_back({sim::seconds_text(at), people.named(what)});
    if (!story.rows.empty()) page.steps(story);
    std::vector<FigureRow> rows = attack_figures(attack);
    if (attack.theory_odds) {
        rows.push_back({{},
                        words_of_measure("attack.succeeded").text,
                        attack.succeeded ? "succeeded" : "failed",
                        value_text(*attack.theory_odds, "%")});
    }
    add_figures(page, rows);
}

void add_counts(Page& page, std::string_view title, std::string_view what,
                const std::vector<sim::Count>& counts) {
    if (counts.empty()) return;
    page.heading(title);
    Page::Table table{.head = {std::string{what}, "times"}, .rows = {}};
    for (const sim::Count& entry : counts) table.rows.push_back({entry.name, grouped(entry.count)});
    page.table(table);
}

void add_balances(Page& page, const sim::Summary& summary, const People& people) {
    const auto& balances = summary.ledger.by_participant;
    if (balances.size() > balances_shown_max) return;
    page.heading("Balances");
    Page::Table table{.head = {"participant", "BZT"}, .rows = {}};
    for (sim::ParticipantId id = 0; id < balances.size(); ++id)
        table.rows.push_back({people.numbered(id), to_text(balances[id])});
    page.table(table);
}

/// Adds the main chain of a run in rounds, which keeps all its blocks.
void add_chain(Page& page, const People& people) {
    constexpr std::uint32_t blocks_shown_max = 200;
    const sim::ObservedWorld& world = people.world();
    if (world.scenario().workload.kind != sim::WorkloadKind::rounds) return;
    const auto chain = sim::branch_to(world.common_tip(), genesis_index, world.archive().blocks());
    if (chain.empty()) return;
    std::ostringstream text;
    const Fields fields{text, TextStyle{}};
    for (const BlockIndex block : chain | std::views::take(blocks_shown_max)) {
        const ShownBlock shown = shown_block(world.archive(), block);
        fields.title(fmt::format("Block {}", shown.height.value), Tone::good);
        print_block_header(fields, shown, world.archive().parameters(), Detail::usual);
        print_block_body(fields, shown, people.names_of_owners(), Detail::usual);
    }
    page.heading("The main chain");
    page.literal(text.str());
    if (chain.size() > blocks_shown_max)
        page.paragraph("'bezant show --blocks' prints the further blocks of a ledger.");
}

void add_refused_orders(Page& page, const sim::Summary& summary, const Roster& people) {
    if (summary.refused_orders.empty()) return;
    page.heading("Refused orders");
    Page::Table table;
    for (const sim::OrderResult& each : summary.refused_orders)
        table.rows.push_back({place_of(each.order), people.named(refusal_text(each))});
    page.steps(table);
}

void add_source(Page& page, const RunSource& source, std::string_view digest) {
    page.heading("Repeat this run");
    page.paragraph("The same command gives the same run, event for event:");
    page.literal(source.command);
    page.table({.head = {},
                .rows = {{"Version of the program", source.version},
                         {"Digest that the run must have", std::string{digest}},
                         {"SHA-256 of the files that it was read from", source.sources}}});
    page.heading("Settings");
    page.paragraph("All settings that differ from the defaults, as a scenario file:");
    page.literal(source.scenario, "scenario.toml");
}

/// Adds what the reports of both models have: warnings, the attack, key figures and charts.
template <class AnySummary>
void add_results(Page& page, const AnySummary& summary, const Roster& people,
                 std::span<const Chart> charts) {
    for (const sim::Deviation& each : summary.deviations)
        page.paragraph(fmt::format("Warning: {}.", people.named(each.warning)));
    if (summary.attack) add_attack(page, *summary.attack, people);
    std::vector<FigureRow> rows = key_figures(measures_of(summary));
    for (FigureRow& row : rows)
        if (row.name == "stale_share")
            row.value = share_text(summary.blocks.stale, summary.blocks.mined);
    page.heading("Key figures");
    add_figures(page, rows);
    for (const Chart& chart : charts) page.chart(chart);
}

}  // namespace

std::string run_document(const sim::Summary& summary, const People& people,
                         std::span<const Chart> charts, const RunSource& source) {
    Page page{title_of(summary)};
    page.paragraph(outcome_text(summary));
    add_results(page, summary, people, charts);
    add_chain(page, people);
    add_balances(page, summary, people);
    add_refused_orders(page, summary, people);
    add_counts(page, "Refused blocks and payments", "reason", summary.rejections);
    add_counts(page, "Disconnected peers", "misconduct", summary.dropped_peers);
    add_source(page, source, summary.digest);
    return page.finish();
}

std::string run_document(const sim::RelaySummary& summary, const Roster& people,
                         std::span<const Chart> charts, const RunSource& source) {
    Page page{title_of(summary)};
    page.paragraph(fmt::format("{} found, and {} became stale.",
                               counted(summary.blocks.mined, "block was", "blocks were"),
                               grouped(summary.blocks.stale)));
    add_results(page, summary, people, charts);
    add_source(page, source, summary.digest);
    return page.finish();
}

}  // namespace bezant::report
