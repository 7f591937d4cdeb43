// SPDX-License-Identifier: Apache-2.0
#include "cli/up/fleet/rounds.hpp"

#include <algorithm>
#include <array>
#include <functional>
#include <numeric>
#include <optional>
#include <span>
#include <string>

#include "cli/up/fleet/fleet.hpp"
#include "cli/up/fleet/fleet_summary.hpp"
#include "cli/up/fleet/timed_faults.hpp"
#include "cli/up/fleet/wallet_calls.hpp"
#include "core/base/hex.hpp"
#include "core/participant/signing/signed_chain.hpp"
#include "sim/deviations/order_census.hpp"
#include "sim/mining/hash_rate.hpp"
#include "sim/workload/allocation.hpp"
#include "sim/workload/round_payments.hpp"

namespace bezant::fleet {

namespace {

using sim::ParticipantId;

/// How long a tie may last after mining was stopped; then mining resumes.
constexpr Duration quiet_wait_max = seconds(2);

/// Returns whether all nodes have the same tip, by their events and by their own answers. No node
/// may be mining.
Result<bool> is_quiet(Fleet& fleet) {
    const ObservedFleet& world = fleet.world();
    if (world.agreement().tips() != 1) return false;
    const BlockNode& tip = world.archive().blocks()[world.common_tip()];
    const std::string expected = to_hex_reversed(tip.hash.view());
    for (ParticipantId who = 0; who < world.size(); ++who) {
        if (!fleet.is_running(who)) continue;
        const auto best = fleet.call(who, "getbestblockhash");
        if (!best) return unexpected{best.error()};
        if (*best != expected) return false;
    }
    return true;
}

/// Waits until all nodes are on the same block. Returns false if they are in a tie, which only
/// another block can end.
Result<bool> wait_for_quiet(Fleet& fleet) {
    std::optional<Error> failure;
    const auto quiet = fleet.wait_until(
        [&] {
            const auto so = is_quiet(fleet);
            if (!so) failure = so.error();
            return !so || *so;
        },
        "all are on one block", quiet_wait_max);
    if (failure) return unexpected{*failure};
    if (quiet) return true;
    if (quiet.error().kind != ErrorKind::check || fleet.world().agreement().tips() == 1)
        return unexpected{quiet.error()};
    return false;
}

/// Lets all nodes mine until they agree on a block above this height and `is_enough` returns true.
/// `is_enough` is called often, and may call nodes. No node mines when this returns. `wait` takes
/// the place of Fleet::wait_until while they mine.
Result<void> mine_above(
    Fleet& fleet, Height height, const std::function<bool()>& is_enough,
    const std::function<Result<void>(const std::function<bool()>&)>& wait = {}) {
    const auto agree = [&] { return is_enough() && fleet.world().all_agree_above(height); };
    if (fleet.world().archive().parameters().is_signed())
        return fleet.wait_until(agree, "all agree", std::nullopt);
    while (true) {
        if (auto begun = fleet.switch_mining(true); !begun) return begun;
        if (auto agreed = wait ? wait(agree) : fleet.wait_until(agree, "all agree", std::nullopt);
            !agreed)
            return agreed;
        if (auto ended = fleet.switch_mining(false); !ended) return ended;
        const auto quiet = wait_for_quiet(fleet);
        if (!quiet) return unexpected{quiet.error()};
        if (*quiet) return {};
    }
}

/// Pause between rounds, for those who watch.
constexpr Duration pause_between = milliseconds(500);
constexpr Duration catching_up_max = seconds(5);
constexpr Duration spread_wait_max = seconds(60);
/// With faults, rounds keep the pace of a simulation, so that each fault meets the same round.
constexpr Duration simulated_pause = seconds(1);
/// Signers whose chain has not grown for so long after the last fault are taken to wait for ever.
constexpr Duration signers_patience = seconds(20);

/// Counts the results of the user's orders.
struct OrderCounter final : sim::Observer {
    sim::OrderCensus census;

    void order_result(const sim::ObservedWorld& /*world*/,
                      const sim::OrderResult& result) override {
        census.add(result);
    }
};

class Rounds {
public:
    Rounds(Fleet& fleet, const sim::Graph& graph, const std::vector<sim::Observer*>& observers,
           const OtherPayments& pay_others)
        : fleet_(fleet),
          world_(fleet.world()),
          observers_(observers),
          pay_others_(pay_others),
          planner_(graph, world_.scenario().workload,
                   Random{world_.scenario().seed}.stream("payments")),
          faults_(fleet, graph, observers) {}

    Result<sim::Summary> run() {
        if (auto unlocked = unlock_wallets(fleet_); !unlocked) return unexpected{unlocked.error()};
        const Duration begun = fleet_.elapsed();
        if (auto paused = pause(has_faults() ? simulated_pause : Duration{}); !paused)
            return unexpected{paused.error()};
        const std::uint32_t rounds = world_.scenario().workload.rounds;
        for (std::uint32_t round = 1; round <= rounds; ++round) {
            if (auto done = run_round(round); !done) return unexpected{done.error()};
        }
        world_.set_load(begun, fleet_.elapsed());
        if (has_faults()) {
            auto done = wait_until([&] { return !faults_.any_to_come(); });
            if (done) done = is_signed() ? await_signers() : converge();
            if (!done) return unexpected{done.error()};
            world_.notify(observers_);
            world_.set_elapsed(fleet_.elapsed());
        }
        for (sim::Observer* const observer : observers_) observer->finished(world_);
        return summarise(fleet_, payments_);
    }

private:
    Result<void> run_round(std::uint32_t round) {
        world_.set_elapsed(fleet_.elapsed());
        for (sim::Observer* const observer : observers_) observer->round_started(world_, round);
        const Height before = world_.archive().blocks()[world_.common_tip()].height;
        const Duration begun = fleet_.elapsed();
        const std::vector<sim::Round>& tables = world_.scenario().rounds;
        const sim::Round table = round <= tables.size() ? tables[round - 1] : sim::Round{};
        if (auto paid =
                table.payments ? pay_listed(sim::payments_of_round(table, round - 1)) : pay_drawn();
            !paid)
            return paid;
        const Duration rest = begun + world_.scenario().workload.spread_time - fleet_.elapsed();
        if (auto paused = pause(has_faults() ? rest : Duration{}); !paused) return paused;
        const auto is_mined =
            table.miner ? mine_alone(sim::mining_of_round(table, round - 1), before) : false;
        if (!is_mined) return unexpected{is_mined.error()};
        if (!*is_mined) {
            if (auto agreed = is_signed() ? await_signers() : mine(before); !agreed) return agreed;
        }
        world_.notify(observers_);
        world_.set_elapsed(fleet_.elapsed());
        for (sim::Observer* const observer : observers_) observer->round_ended(world_, round);
        return pause(has_faults() ? simulated_pause : pause_between);
    }

    [[nodiscard]] bool is_signed() const { return world_.archive().parameters().is_signed(); }
    [[nodiscard]] bool has_faults() const { return !world_.scenario().faults.empty(); }

    /// Waits for a condition, and inflicts the faults that become due meanwhile.
    Result<void> wait_until(const std::function<bool()>& is_so) {
        Result<void> struck;
        const auto waited = fleet_.wait_until(
            [&] {
                struck = faults_.strike_due();
                return !struck || is_so();
            },
            "the round goes on", std::nullopt);
        return struck ? waited : struck;
    }

    Result<void> pause(Duration length) {
        return wait_until([&, end = fleet_.elapsed() + length] { return fleet_.elapsed() >= end; });
    }

    /// Mines until all running nodes agree above this height, and inflicts the faults meanwhile.
    Result<void> mine(Height above) {
        if (!has_faults()) return mine_above(fleet_, above, [&] { return is_all_confirmed(); });
        Duration faults_ended = fleet_.elapsed();
        const Duration patience = seconds(60) + sim::stall_min_of(world_.scenario()) * 10;
        const auto wait = [&](const std::function<bool()>& agree) -> Result<void> {
            const auto waited = wait_until([&] {
                if (faults_.any_to_come()) faults_ended = fleet_.elapsed();
                return agree() || fleet_.elapsed() - faults_ended > patience;
            });
            if (!waited || fleet_.elapsed() - faults_ended <= patience) return waited;
            return unexpected{
                check_error("the nodes do not come to agree on a new block after the last fault")};
        };
        return mine_above(fleet_, above, [] { return true; }, wait);
    }

    /// Lets the named miner find one block. Returns whether all nodes agree on it.
    Result<bool> mine_alone(const sim::Order& order, Height above) {
        const ParticipantId who = std::get<sim::Action>(order.what).participant;
        using enum sim::OrderRefusal;
        if (is_signed()) return refuse(order, signed_network);
        if (sim::hash_rates(world_.scenario())[who].per_million_seconds == 0)
            return refuse(order, no_hash_rate);
        for (bool is_found = false; !is_found;) {
            if (auto waited = pause({}); !waited) return unexpected{waited.error()};
            if (!fleet_.is_running(who)) return refuse(order, offline);
            const auto tried = try_to_mine(fleet_, who);
            if (!tried) return tried;
            is_found = *tried;
        }
        report({.order = order});
        Duration end = fleet_.elapsed() + spread_wait_max;
        const auto waited = wait_until([&] {
            if (faults_.any_to_come()) end = fleet_.elapsed() + spread_wait_max;
            return world_.all_agree_above(above) || fleet_.elapsed() > end;
        });
        if (!waited) return unexpected{waited.error()};
        return world_.all_agree_above(above) && (has_faults() || is_all_confirmed());
    }

    void report(const sim::OrderResult& result) {
        for (sim::Observer* const observer : observers_) observer->order_result(world_, result);
    }

    bool refuse(const sim::Order& order, sim::OrderRefusal why) {
        report({.order = order, .refusal = why});
        return false;
    }

    /// Gives nodes that a late repair has brought back some time to catch up, and then breaks a
    /// tie.
    Result<void> converge() {
        const auto agree = [&] { return world_.agreement().tips() <= 1; };
        const auto waited = wait_until([&, end = fleet_.elapsed() + catching_up_max] {
            return agree() || fleet_.elapsed() >= end;
        });
        return !waited || agree() ? waited : mine(Height{0});
    }

    /// Waits until all running nodes have all payments in their chains, or the signers have
    /// stopped.
    Result<void> await_signers() {
        std::uint64_t changes = world_.agreement().changes();
        Duration changed_at = fleet_.elapsed();
        return wait_until([&] {
            const std::uint64_t now = world_.agreement().changes();
            if (std::exchange(changes, now) != now || faults_.any_to_come())
                changed_at = fleet_.elapsed();
            return (is_all_confirmed() && world_.agreement().tips() <= 1) ||
                   (has_faults() && fleet_.elapsed() - changed_at > signers_patience);
        });
    }

    /// Makes the listed payments of a round in their order, and waits until all nodes have them.
    Result<void> pay_listed(std::span<const sim::Order> orders) {
        std::vector<std::string> sent;
        for (const sim::Order& order : orders) {
            const auto& action = std::get<sim::Action>(order.what);
            const auto id = try_to_send(fleet_, action);
            if (!id) return unexpected{id.error()};
            sim::OrderResult result{.order = order};
            if (*id) {
                sent.push_back(note_payment(action.participant, **id));
            } else {
                result.refusal = id->error();
            }
            if (result.refusal == sim::OrderRefusal::insufficient_funds) {
                if (const auto funds = funds_of(fleet_, action.participant)) result.funds = *funds;
            }
            report(result);
        }
        return await_spreading(sent);
    }

    /// Makes the drawn payments of a round, each at its time, and waits until all nodes have them.
    Result<void> pay_drawn() {
        auto planned = plan();
        if (!planned) return unexpected{planned.error()};
        std::ranges::stable_sort(*planned, {}, &sim::RoundPayment::delay);
        std::vector<std::string> sent;
        const Duration begun = fleet_.elapsed();
        for (const sim::RoundPayment& payment : *planned) {
            const Duration left = payment.delay - (fleet_.elapsed() - begun);
            if (auto waited = pause(left); !waited) return waited;
            if (!fleet_.is_running(payment.payer)) continue;
            const auto id = send(fleet_, payment);
            if (!id) return unexpected{id.error()};
            sent.push_back(note_payment(payment.payer, *id));
        }
        return await_spreading(sent);
    }

    /// Counts a payment that was made, and returns its id.
    std::string note_payment(ParticipantId payer, std::string id) {
        // At the end, all nodes that have it may be off.
        if (has_faults()) fleet_.fetch_payment(payer, id);
        ++payments_;
        return id;
    }

    Result<void> await_spreading(std::span<const std::string> sent) {
        // Signers do not wait until a payment has spread, and a fault may keep it from spreading.
        if (is_signed() || has_faults()) return {};
        const auto have_spread = [&] {
            return std::ranges::all_of(sent, [&](const std::string& payment) {
                return world_.holders_of(payment) == world_.size();
            });
        };
        return fleet_.wait_until(have_spread, "every node has every payment", spread_wait_max);
    }

    Result<std::vector<sim::RoundPayment>> plan() {
        std::vector<ParticipantId> all;
        std::vector<Amount> spendable(world_.size());
        for (ParticipantId who = 0; who < world_.size(); ++who) {
            if (!fleet_.is_running(who)) continue;
            const auto balance = spendable_of(fleet_, who);
            if (!balance) return unexpected{balance.error()};
            all.push_back(who);
            spendable[who] = *balance;
        }
        return plan_round(planner_, world_.scenario().workload, all,
                          [&](ParticipantId who) { return spendable[who]; })
            .payments;
    }

    /// Payments of others may come at any time while the nodes mine.
    bool is_all_confirmed() {
        if (!pay_others_ && !is_signed()) return true;
        if (pay_others_) payments_ += pay_others_();
        return confirmed_payments(world_) >= payments_;
    }

    Fleet& fleet_;
    ObservedFleet& world_;
    const std::vector<sim::Observer*>& observers_;
    const OtherPayments& pay_others_;
    sim::PaymentPlanner planner_;
    TimedFaults faults_;
    std::uint64_t payments_ = 0;
};

}  // namespace

Result<sim::Summary> run_rounds(Fleet& fleet, const sim::Graph& graph,
                                const std::vector<sim::Observer*>& observers,
                                const OtherPayments& pay_others) {
    // A real signer listens to its peers before its first vote, which no payment should wait for.
    if (fleet.world().archive().parameters().is_signed()) {
        if (auto paused = fleet.pause(listening_time); !paused) return unexpected{paused.error()};
    }
    OrderCounter orders;
    std::vector<sim::Observer*> all = observers;
    all.push_back(&orders);
    auto summary = Rounds{fleet, graph, all, pay_others}.run();
    if (!summary) return summary;
    summary->refused_orders = orders.census.refused();
    summary->deviations = orders.census.deviations();
    return summary;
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
