// SPDX-License-Identifier: Apache-2.0
#include "study/report/summary_json.hpp"

#include "core/base/hex.hpp"
#include "study/report/blocks/order_json.hpp"
#include "study/report/measure_table.hpp"
#include "study/report/plain_numbers.hpp"

namespace bezant::report {

namespace {

/// Returns the members of an attack that are no measures.
json::value attack_texts(const std::optional<sim::AttackOutcome>& attack) {
    if (!attack) return nullptr;
    json::object object{{"name", attack->name}, {"detail", attack->detail}, {"no_theory", nullptr}};
    if (!attack->no_theory.empty()) object["no_theory"] = attack->no_theory;
    return object;
}

/// Returns the measures, and the other members that both models have.
json::value common_json(const sim::Summary& run, const sim::RelaySummary* relay,
                        std::string_view version, double wall_seconds,
                        std::span<const std::string> of_settings) {
    json::array warnings(of_settings.begin(), of_settings.end());
    json::array deviations;
    for (const sim::Deviation& each : run.deviations) {
        warnings.emplace_back(std::string_view{each.warning});
        deviations.push_back(json::object{{"kind", to_text(each.kind)},
                                          {"asked", each.asked},
                                          {"happened", each.happened},
                                          {"warning", each.warning}});
    }
    json::value summary =
        json::object{{"scenario", run.scenario},
                     {"seed", run.seed},
                     {"version", version},
                     {"digest", run.digest},
                     {"wall_seconds", wall_seconds},
                     {"failure", nullptr},
                     {"warnings", std::move(warnings)},
                     {"deviations", std::move(deviations)},
                     {"attack", attack_texts(run.attack)},
                     {"reorganisations", nullptr},  // real nodes do not report them
                     {"revenue", json::object{}}};
    add_measures(summary, run, relay);
    return summary;
}

json::object failure_object(const sim::RunFailure& failure, const sim::Scenario& scenario,
                            Duration elapsed, std::uint64_t events, std::string_view version,
                            double wall_seconds) {
    json::array parts;
    for (const auto& part : failure.parts) parts.push_back(json::array(part.begin(), part.end()));
    return {{"scenario", scenario.name},
            {"seed", failure.seed},
            {"version", version},
            {"virtual_seconds", seconds_of(elapsed)},
            {"wall_seconds", wall_seconds},
            {"events", events},
            {"failure",
             {{"check", failure.check}, {"detail", failure.detail}, {"parts", std::move(parts)}}}};
}

}  // namespace

std::string summary_json(const sim::Summary& summary, std::string_view version, double wall_seconds,
                         std::span<const std::string> warnings) {
    json::value all = common_json(summary, nullptr, version, wall_seconds, warnings);
    all.at("agreement").as_object()["tip"] = to_hex_reversed(summary.agreement.tip.view());
    json::array& balances = all.at("ledger").as_object()["by_participant"].emplace_array();
    for (const Amount amount : summary.ledger.by_participant) balances.push_back(amount.value);
    json::array& refused = all.as_object()["refused_orders"].emplace_array();
    for (const sim::OrderResult& each : summary.refused_orders)
        refused.push_back(order_object(each));
    return json_text(all);
}

std::string summary_json(const sim::RelaySummary& summary, std::string_view version,
                         double wall_seconds, std::span<const std::string> warnings) {
    json::value all =
        common_json(common_summary(summary), &summary, version, wall_seconds, warnings);
    json::array& spread = all.at("propagation").as_object()["spread"].emplace_array();
    for (const auto& [share_ppm, within] : summary.spread)
        spread.push_back({{"share", share_ppm / 1e6}, {"within_ms", milliseconds_of(within)}});
    return json_text(all);
}

std::string failure_json(const sim::RunFailure& failure, const sim::World& world,
                         std::string_view version, double wall_seconds) {
    json::object object = failure_object(failure, world.scenario(), world.elapsed(), world.events(),
                                         version, wall_seconds);
    sim::Summary run;
    run.attack = failure.attack;
    object["participants"] = world.size();
    object["attack"] = common_json(run, nullptr, {}, 0, {}).at("attack");
    return json_text(object);
}

std::string failure_json(const sim::RunFailure& failure, const sim::RelayWorld& world,
                         std::string_view version, double wall_seconds) {
    const Duration elapsed{static_cast<std::int64_t>(world.engine().now_us())};
    json::object object = failure_object(failure, world.scenario(), elapsed,
                                         world.engine().events(), version, wall_seconds);
    object["participants"] = world.network().size();
    return json_text(object);
}

}  // namespace bezant::report
