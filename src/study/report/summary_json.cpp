// SPDX-License-Identifier: Apache-2.0
#include "study/report/summary_json.hpp"

#include "core/base/hex.hpp"
#include "core/text/json.hpp"
#include "study/report/blocks/order_json.hpp"
#include "study/report/plain_numbers.hpp"
#include "study/report/summary_object.hpp"

namespace bezant::report {

namespace {

json::array counts(const std::vector<sim::Count>& list, std::string_view name_key) {
    json::array array;
    for (const sim::Count& entry : list) {
        array.push_back(json::object{{name_key, entry.name}, {"count", entry.count}});
    }
    return array;
}

/// Returns a mean, a share or a quantile, or null if it has no samples.
json::value if_any(std::uint64_t samples, double value) {
    return samples > 0 ? json::value(value) : json::value();
}

json::object ledger_of(const sim::Summary::Ledger& ledger) {
    json::array by_participant;
    for (const Amount amount : ledger.by_participant) by_participant.push_back(amount.value);
    return {{"allocated", ledger.allocated.value}, {"issued", ledger.issued.value},
            {"balances", ledger.balances.value},   {"coins", ledger.coins.value},
            {"coin_count", ledger.coin_count},     {"fees", ledger.fees.value},
            {"balanced", ledger.balanced},         {"by_participant", by_participant}};
}

json::value attack_of(const std::optional<sim::AttackOutcome>& attack) {
    if (!attack) return nullptr;
    json::object object{{"name", attack->name},
                        {"succeeded", attack->succeeded},
                        {"detail", attack->detail},
                        {"theory_odds", nullptr}};
    object["no_theory"] = nullptr;
    if (!attack->no_theory.empty()) object["no_theory"] = attack->no_theory;
    if (attack->theory_odds) object["theory_odds"] = *attack->theory_odds;
    json::object figures;
    json::object theory;
    for (const auto& figure : attack->figures) {
        figures[figure.name] = figure.value;
        if (figure.theory) theory[figure.name] = *figure.theory;
    }
    object["figures"] = std::move(figures);
    object["theory"] = std::move(theory);
    return object;
}

json::object confirmation_of(const sim::Summary::Confirmation& confirmation) {
    json::object object{{"samples", confirmation.samples}};
    json::object more_than;
    const auto time = [&](std::string_view name, Duration value, double share) {
        object[name] = if_any(confirmation.samples + confirmation.censored, seconds_of(value));
        more_than[name] = confirmation.is_bound(share);
    };
    time("mean_seconds", confirmation.mean, 1);
    time("p50_seconds", confirmation.p50, 0.5);
    time("p90_seconds", confirmation.p90, 0.9);
    time("p99_seconds", confirmation.p99, 0.99);
    object["more_than"] = std::move(more_than);
    object["censored"] = confirmation.censored;
    object["left_out"] = json::object{{"refused", confirmation.refused}};
    return object;
}

json::object finality_of(const sim::Summary::Finality& finality) {
    json::object object = confirmation_of(finality.times);
    object["confirmations"] = nullptr;
    if (finality.confirmations) object["confirmations"] = *finality.confirmations;
    object["undone"] = finality.undone;
    object["lost"] = finality.lost;
    return object;
}

json::object stalls_of(const sim::Summary::Stalls& stalls) {
    json::object object{
        {"count", nullptr}, {"total_seconds", nullptr}, {"longest_seconds", nullptr}};
    if (!stalls.longest) return object;
    object["count"] = stalls.count;
    object["total_seconds"] = seconds_of(stalls.total);
    object["longest_seconds"] = seconds_of(*stalls.longest);
    return object;
}

json::object revenue_of(const sim::ChainFigures& chain) {
    constexpr std::size_t listed_max = 20;
    json::object object;
    for (std::size_t who = 0; who < chain.revenues.size(); ++who) {
        const sim::Revenue& revenue = chain.revenues[who];
        if (who >= listed_max && !revenue.is_attacker) continue;
        object[std::to_string(who)] = {{"hash_share", revenue.hash_share},
                                       {"blocks", revenue.blocks},
                                       {"share", if_any(chain.blocks, chain.share_of(revenue))},
                                       {"per_hour", chain.per_hour(revenue)}};
    }
    return object;
}

json::object compact_blocks_of(const sim::CompactBlocks& compact) {
    return {{"arrived", compact.arrived},
            {"first", compact.first},
            {"incomplete", compact.incomplete},
            {"failure_share", if_any(compact.first, compact.failure_share())},
            {"fetched_whole", compact.fetched_whole},
            {"missing", compact.missing},
            {"missing_mean", if_any(compact.incomplete, compact.missing_mean())},
            {"missing_share", if_any(compact.incomplete, compact.missing_share())},
            {"bytes", compact.bytes},
            {"bytes_mean", if_any(compact.first, compact.bytes_mean())},
            {"whole_bytes_mean", if_any(compact.first, compact.whole_bytes_mean())},
            {"missing_bytes", compact.missing_bytes}};
}

json::object whole(const sim::RunFailure& failure, const sim::World& world,
                   std::string_view version, double wall_seconds) {
    json::array parts;
    for (const auto& part : failure.parts) parts.push_back(json::array(part.begin(), part.end()));
    return {{"scenario", world.scenario().name},
            {"seed", failure.seed},
            {"version", version},
            {"participants", world.size()},
            {"virtual_seconds", seconds_of(world.elapsed())},
            {"wall_seconds", wall_seconds},
            {"events", world.events()},
            {"attack", attack_of(failure.attack)},
            {"failure",
             {{"check", failure.check}, {"detail", failure.detail}, {"parts", std::move(parts)}}}};
}

}  // namespace

json::object propagation_object(const sim::Summary::Propagation& propagation) {
    return {
        {"samples", propagation.samples},
        {"p50_ms", if_any(propagation.samples, milliseconds_of(propagation.p50))},
        {"p90_ms", if_any(propagation.samples, milliseconds_of(propagation.p90))},
        {"p99_ms", if_any(propagation.samples, milliseconds_of(propagation.p99))},
        {"left_out", {{"offline", propagation.offline}, {"unobserved", propagation.unobserved}}}};
}

void add_common_members(json::object& summary, const sim::Summary::Blocks& blocks,
                        const sim::ChainFigures& chain,
                        const std::optional<sim::AttackOutcome>& attack) {
    summary["blocks"] = {{"mined", blocks.mined},
                         {"main_chain", blocks.main_chain},
                         {"stale", blocks.stale},
                         {"invalid", blocks.invalid}};
    summary["stale_share"] = if_any(blocks.mined, blocks.stale_share());
    summary["block_interval_seconds"] = if_any(chain.blocks, chain.block_interval_seconds());
    summary["reorganisations"] = nullptr;
    if (const auto& undone = chain.reorganisations) {
        summary["reorganisations"] = {{"count", undone->count},
                                      {"depth_mean", if_any(undone->count, undone->depth_mean())},
                                      {"depth_max", undone->depth_max}};
    }
    summary["revenue"] = revenue_of(chain);
    summary["attack"] = attack_of(attack);
}

void add_warnings(json::object& summary, std::span<const std::string> of_settings,
                  std::span<const sim::Deviation> deviations) {
    json::array warnings(of_settings.begin(), of_settings.end());
    json::array objects;
    for (const sim::Deviation& each : deviations) {
        warnings.emplace_back(std::string_view{each.warning});
        objects.push_back(json::object{{"kind", to_text(each.kind)},
                                       {"asked", each.asked},
                                       {"happened", each.happened},
                                       {"warning", each.warning}});
    }
    summary["deviations"] = std::move(objects);
    summary["warnings"] = std::move(warnings);
}

json::object summary_object(const sim::Summary& summary, std::string_view version,
                            double wall_seconds) {
    const auto& [created, confirmed, rejected, pending] = summary.transactions;
    json::object object{{"scenario", summary.scenario},
                        {"seed", summary.seed},
                        {"version", version},
                        {"digest", summary.digest},
                        {"participants", summary.participants},
                        {"virtual_seconds", seconds_of(summary.virtual_time)},
                        {"wall_seconds", wall_seconds},
                        {"events", summary.events},
                        {"transactions",
                         {{"created", created},
                          {"confirmed", confirmed},
                          {"rejected", rejected},
                          {"pending", pending}}},
                        {"agreement",
                         {{"tips", summary.agreement.tips},
                          {"height", summary.agreement.height.value},
                          {"tip", to_hex_reversed(summary.agreement.tip.view())}}},
                        {"ledger", ledger_of(summary.ledger)},
                        {"propagation", propagation_object(summary.propagation)},
                        {"confirmation", confirmation_of(summary.confirmation)},
                        {"finality", finality_of(summary.finality)},
                        {"stalls", stalls_of(summary.stalls)},
                        {"rejections", counts(summary.rejections, "reason")},
                        {"dropped_peers", counts(summary.dropped_peers, "misconduct")},
                        {"messages", counts(summary.messages, "kind")},
                        {"message_bytes", summary.message_bytes},
                        {"bytes_by_kind", counts(summary.bytes_by_kind, "kind")},
                        {"votes", counts(summary.votes, "kind")},
                        {"checker_steps", summary.checker_steps}};
    add_common_members(object, summary.blocks, summary.chain, summary.attack);
    object["failure"] = nullptr;
    if (summary.compact_blocks)
        object["compact_blocks"] = compact_blocks_of(*summary.compact_blocks);
    return object;
}

std::string summary_json(const sim::Summary& summary, std::string_view version, double wall_seconds,
                         std::span<const std::string> warnings) {
    json::object object = summary_object(summary, version, wall_seconds);
    json::array refused;
    for (const sim::OrderResult& each : summary.refused_orders)
        refused.push_back(order_object(each));
    object["refused_orders"] = std::move(refused);
    add_warnings(object, warnings, summary.deviations);
    return json_text(object);
}

std::string failure_json(const sim::RunFailure& failure, const sim::World& world,
                         std::string_view version, double wall_seconds) {
    return json_text(whole(failure, world, version, wall_seconds));
}

}  // namespace bezant::report
