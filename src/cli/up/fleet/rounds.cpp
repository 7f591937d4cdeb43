// SPDX-License-Identifier: Apache-2.0
#include "cli/up/fleet/rounds.hpp"

#include <algorithm>
#include <numeric>

#include "cli/up/fleet/common_mining.hpp"
#include "cli/up/fleet/fleet_summary.hpp"
#include "cli/up/fleet/wallet_calls.hpp"
#include "sim/workload/round_payments.hpp"

namespace bezant::fleet {

namespace {

using sim::ParticipantId;

/// Pause between rounds, for those who watch.
constexpr Duration pause_between = milliseconds(500);
constexpr Duration spread_wait_max = seconds(60);

class Rounds {
public:
    Rounds(Fleet& fleet, const sim::Graph& graph, const std::vector<sim::Observer*>& observers,
           const OtherPayments& pay_others)
        : fleet_(fleet),
          world_(fleet.world()),
          observers_(observers),
          pay_others_(pay_others),
          planner_(graph, world_.scenario().workload,
                   Random{world_.scenario().seed}.stream("payments")) {}

    Result<sim::Summary> run() {
        if (auto unlocked = unlock_wallets(fleet_); !unlocked) return unexpected{unlocked.error()};
        const std::uint32_t rounds = world_.scenario().workload.rounds;
        for (std::uint32_t round = 1; round <= rounds; ++round) {
            if (auto done = run_round(round); !done) return unexpected{done.error()};
        }
        return summarise(fleet_, payments_);
    }

private:
    Result<void> run_round(std::uint32_t round) {
        world_.set_elapsed(fleet_.elapsed());
        for (sim::Observer* const observer : observers_) observer->round_started(world_, round);
        const Height before = world_.archive().blocks()[world_.common_tip()].height;
        if (auto paid = pay(); !paid) return paid;
        if (auto agreed = mine_above(fleet_, before, [&] { return is_all_confirmed(); }); !agreed)
            return agreed;
        world_.notify(observers_);
        world_.set_elapsed(fleet_.elapsed());
        for (sim::Observer* const observer : observers_) observer->round_ended(world_, round);
        return fleet_.pause(pause_between);
    }

    /// Makes all payments of the round, each at its time, and waits until all nodes have them.
    Result<void> pay() {
        auto planned = plan();
        if (!planned) return unexpected{planned.error()};
        std::ranges::stable_sort(*planned, {}, &sim::RoundPayment::delay);
        std::vector<std::string> sent;
        const Duration begun = fleet_.elapsed();
        for (const sim::RoundPayment& payment : *planned) {
            const Duration left = payment.delay - (fleet_.elapsed() - begun);
            if (auto waited = fleet_.pause(std::max(left, Duration{})); !waited) return waited;
            auto id = send(fleet_, payment);
            if (!id) return unexpected{id.error()};
            sent.push_back(*std::move(id));
            ++payments_;
        }
        const auto have_spread = [&] {
            return std::ranges::all_of(sent, [&](const std::string& payment) {
                return world_.holders_of(payment) == world_.size();
            });
        };
        return fleet_.wait_until(have_spread, "every node has every payment", spread_wait_max);
    }

    Result<std::vector<sim::RoundPayment>> plan() {
        std::vector<ParticipantId> all(world_.size());
        std::iota(all.begin(), all.end(), ParticipantId{0});
        std::vector<Amount> spendable;
        for (const ParticipantId who : all) {
            const auto balance = spendable_of(fleet_, who);
            if (!balance) return unexpected{balance.error()};
            spendable.push_back(*balance);
        }
        return plan_round(planner_, world_.scenario().workload, all,
                          [&](ParticipantId who) { return spendable[who]; })
            .payments;
    }

    /// Payments of others may come at any time while the nodes mine.
    bool is_all_confirmed() {
        if (!pay_others_) return true;
        payments_ += pay_others_();
        return confirmed_payments(world_) >= payments_;
    }

    Fleet& fleet_;
    ObservedFleet& world_;
    const std::vector<sim::Observer*>& observers_;
    const OtherPayments& pay_others_;
    sim::PaymentPlanner planner_;
    std::uint64_t payments_ = 0;
};

}  // namespace

Result<sim::Summary> run_rounds(Fleet& fleet, const sim::Graph& graph,
                                const std::vector<sim::Observer*>& observers,
                                const OtherPayments& pay_others) {
    return Rounds{fleet, graph, observers, pay_others}.run();
}

Error mine_on_demand(Fleet& fleet, const OtherPayments& pay_others) {
    ObservedFleet& world = fleet.world();
    std::uint64_t payments = confirmed_payments(world);
    const auto is_all_confirmed = [&] {
        payments += pay_others();
        return confirmed_payments(world) >= payments;
    };
    while (true) {
        const auto paid = fleet.wait_until([&] { return !is_all_confirmed(); }, "a payment is made",
                                           std::nullopt);
        if (!paid) return paid.error();
        const Height before = world.archive().blocks()[world.common_tip()].height;
        if (auto agreed = mine_above(fleet, before, is_all_confirmed); !agreed)
            return agreed.error();
        world.notify({});
    }
}

}  // namespace bezant::fleet
