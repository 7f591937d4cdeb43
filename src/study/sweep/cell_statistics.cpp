// SPDX-License-Identifier: Apache-2.0
#include "study/sweep/cell_statistics.hpp"

#include <map>
#include <optional>

#include "study/report/deviation_words.hpp"
#include "study/report/measure_law.hpp"
#include "study/sweep/estimate.hpp"
#include "study/sweep/results/measure_words.hpp"

namespace bezant::sweep {

namespace {

/// A measure and what decides its interval.
struct JudgedMeasure {
    std::string name;
    std::string whole;
    report::MeasureLaw::Kind law{};
    bool is_count = false;
    bool may_stop_early = false;
};

std::vector<JudgedMeasure> judged(const std::vector<KnownMeasure>& measures, const Plan& plan) {
    std::vector<JudgedMeasure> judged;
    for (const auto& [name, kind] : measures) {
        const report::MeasureLaw law = report::law_of(name, kind);
        judged.push_back({name, std::string{law.whole}, law.kind,
                          kind == report::MeasureKind::count, plan.stop.has_value()});
    }
    return judged;
}

/// The stored runs of one cell.
class StoredCell {
public:
    explicit StoredCell(bool has_counts) : has_counts_(has_counts) {}

    void add_run(std::int64_t run) { good_runs_.push_back(run); }
    void add_value(const std::string& measure, std::int64_t run, double value) {
        values_[measure][run] = value;
    }

    /// The runs that ended well, in the order of their seeds.
    [[nodiscard]] const std::vector<std::int64_t>& runs() const { return good_runs_; }

    /// What this run measured. A count that is missing is 0.
    [[nodiscard]] std::optional<MeasuredValue> value(const JudgedMeasure& measure,
                                                     std::int64_t run) const {
        const auto found = stored(measure.name, run);
        if (!found && !(measure.is_count && has_counts_)) return std::nullopt;
        return MeasuredValue{found.value_or(0), stored(measure.whole, run)};
    }

private:
    [[nodiscard]] std::optional<double> stored(const std::string& measure, std::int64_t run) const {
        const auto by_run = values_.find(measure);
        if (by_run == values_.end()) return std::nullopt;
        const auto found = by_run->second.find(run);
        return found == by_run->second.end() ? std::nullopt : std::optional{found->second};
    }

    bool has_counts_;
    std::vector<std::int64_t> good_runs_;
    std::map<std::string, std::map<std::int64_t, double>> values_;
};

/// Removes the numbers from the estimate of a theory that held in too few of these runs.
Estimate if_unbiased(const Estimate& estimate, const JudgedMeasure& measure, std::uint64_t runs) {
    if (!is_theory(measure.name) || report::did_theory_hold(estimate.runs, runs)) return estimate;
    return {estimate.runs, std::nullopt};
}

Estimate estimate_of(const StoredCell& cell, const JudgedMeasure& measure) {
    Estimator estimator{measure.law, measure.may_stop_early};
    for (const std::int64_t run : cell.runs()) {
        if (const auto value = cell.value(measure, run)) estimator.add(*value);
    }
    return if_unbiased(estimator.estimate(), measure, cell.runs().size());
}

/// Compares the runs that both cells have; a failed run has no partner.
Estimate difference_of(const StoredCell& cell, const StoredCell& baseline,
                       const JudgedMeasure& measure) {
    PairedValues pairs;
    std::uint64_t common = 0;
    auto partner = baseline.runs().begin();
    for (const std::int64_t run : cell.runs()) {
        while (partner != baseline.runs().end() && *partner < run) ++partner;
        if (partner == baseline.runs().end() || *partner != run) continue;
        ++common;
        const auto value = cell.value(measure, run);
        const auto other = baseline.value(measure, run);
        if (!value || !other) continue;
        pairs.cell.push_back(*value);
        pairs.baseline.push_back(*other);
    }
    return if_unbiased(difference_of(measure.law, pairs, measure.may_stop_early), measure, common);
}

/// Whether the cell sets the model "relay", whose runs have no lists of counts.
bool only_relays(const Plan& plan, std::uint32_t cell) {
    for (std::size_t key = 0; key < plan.keys.size(); ++key) {
        if (plan.keys[key] == "model") return value_text(plan.cells[cell][key]) == "relay";
    }
    return false;
}

void bind_or_null(sqlite::Statement& statement, const std::optional<double>& value) {
    if (value) {
        statement.bind(*value);
    } else {
        statement.bind_null();
    }
}

class StatisticsTables {
public:
    StatisticsTables(sqlite::Database& database, const Plan& plan,
                     const std::vector<KnownMeasure>& measures)
        : plan_(plan),
          measures_(judged(measures, plan)),
          runs_(database.prepare(
              "SELECT number FROM runs WHERE cell = ? AND error IS NULL ORDER BY number")),
          values_(database.prepare("SELECT number, measure, value FROM measures WHERE cell = ?")),
          add_mean_(database.prepare("INSERT INTO statistics VALUES (?, ?, ?, ?, ?, ?)")),
          add_difference_(
              database.prepare("INSERT INTO differences VALUES (?, ?, ?, ?, ?, ?, ?)")) {}

    void fill() {
        std::uint32_t last = 0;
        StoredCell baseline = load(last);
        for (std::uint32_t cell = 0; cell < plan_.cells.size(); ++cell) {
            const StoredCell values = load(cell);
            for (const JudgedMeasure& measure : measures_) {
                add_mean_.bind(std::int64_t{cell});
                add(add_mean_, measure, estimate_of(values, measure));
            }
            const std::uint32_t other = plan_.baseline_of(cell);
            if (other == cell) continue;
            if (other != last) baseline = load(other);
            last = other;
            for (const JudgedMeasure& measure : measures_) {
                add_difference_.bind(std::int64_t{cell}).bind(std::int64_t{other});
                add(add_difference_, measure, difference_of(values, baseline, measure));
            }
        }
    }

private:
    StoredCell load(std::uint32_t cell) {
        StoredCell stored{!only_relays(plan_, cell)};
        runs_.bind(std::int64_t{cell});
        while (runs_.step()) stored.add_run(runs_.integer(0));
        runs_.run();
        values_.bind(std::int64_t{cell});
        while (values_.step())
            stored.add_value(values_.text(1), values_.integer(0), values_.number(2));
        values_.run();
        return stored;
    }

    /// Binds the last five columns, which both tables have, and adds the row.
    static void add(sqlite::Statement& row, const JudgedMeasure& measure,
                    const Estimate& estimate) {
        const auto& interval = estimate.interval;
        row.bind(std::string_view{measure.name}).bind(static_cast<std::int64_t>(estimate.runs));
        bind_or_null(row, estimate.mean);
        bind_or_null(row, interval ? std::optional{interval->low} : std::nullopt);
        bind_or_null(row, interval ? std::optional{interval->high} : std::nullopt);
        row.run();
    }

    const Plan& plan_;
    std::vector<JudgedMeasure> measures_;
    sqlite::Statement runs_;
    sqlite::Statement values_;
    sqlite::Statement add_mean_;
    sqlite::Statement add_difference_;
};

}  // namespace

void make_statistics(sqlite::Database& database, const Plan& plan,
                     const std::vector<KnownMeasure>& measures) {
    StatisticsTables{database, plan, measures}.fill();
}

}  // namespace bezant::sweep
