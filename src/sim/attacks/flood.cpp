// SPDX-License-Identifier: Apache-2.0
#include "sim/attacks/flood.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "sim/attacks/support/crafted_payment.hpp"
#include "sim/attacks/support/figure.hpp"
#include "sim/attacks/support/payments_of_others.hpp"
#include "sim/attacks/support/roles.hpp"
#include "sim/world.hpp"

namespace bezant::sim {

namespace {

enum Moment : std::uint64_t { act, look };

constexpr std::uint32_t spam_count = 400;
/// The fee of each payment, which is the smallest possible.
constexpr Amount spam_fee{1};
constexpr Amount split_fee{1'000'000};
/// Less than the size of all these payments, so that not all fit into a pool.
constexpr std::uint64_t pool_bytes = 40'000;
constexpr std::uint32_t flood_blocks_default = 40;
/// By then the payments have reached everyone, and no block has confirmed any.
constexpr Duration high_water = milliseconds(500);
constexpr Duration between_looks = seconds(2);
/// The attack looks into the pools this many times, and the run goes on as long.
constexpr std::uint32_t looks = 100;

}  // namespace

void Flood::prepare(Scenario& scenario, Graph& /*graph*/) {
    looks_left_ = looks;
    pool_bytes_max_ = std::min(scenario.participant.mempool.bytes_max, pool_bytes);
    scenario.participant.mempool.bytes_max = pool_bytes_max_;
    make_stream(scenario.workload, flood_blocks_default);
}

std::unique_ptr<Actor> Flood::take(Seat& seat, AttackControl& /*control*/) {
    if (seat.id != settings_.attacker) return nullptr;
    return std::make_unique<Deceiver>(seat, no_lie_);
}

void Flood::begun(AttackControl& control) { control.wake(act, between_looks); }

void Flood::woken(AttackControl& control, std::uint64_t tag) {
    const World& world = control.world();
    look_into_pools(world);
    if (tag == look) return;
    if (split_ == no_transaction) {
        split_coin(control);
    } else if (spam_.empty() && is_confirmed(world.archive(), split_, world.common_tip())) {
        flood(control);
    }
    if (--looks_left_ > 0) control.wake(act, between_looks);
}

void Flood::split_coin(AttackControl& control) {
    const World& world = control.world();
    const SigningKey key = control.key_of(settings_.attacker);
    const PublicKeyHash self = public_key_hash(key.public_key());
    const auto coin = largest_coin(world.archive(), world.common_tip(), self);
    if (!coin || coin->output.amount <= split_fee) return;
    const Amount each{(coin->output.amount.value - split_fee.value) / spam_count};
    const std::vector<Output> outputs(spam_count, Output{.amount = each, .owner = self});
    split_ = control.archive().add_transaction(
        craft_payment(*coin, outputs, {.public_key = key.public_key(), .key = key},
                      control.archive().parameters().genesis_hash));
    control.submit(settings_.attacker, split_, {});
    story_.tell(StepKind::move, world.elapsed(),
                sentence("{} splits a coin into {}", named(settings_.attacker),
                         counted(spam_count, "small one")));
}

void Flood::flood(AttackControl& control) {
    Archive& archive = control.archive();
    const SigningKey key = control.key_of(settings_.attacker);
    const PaymentSigner signer{.public_key = key.public_key(), .key = key};
    const TransactionId id = archive.transactions()[split_].id;
    const Output small = archive.transactions()[split_].transaction.outputs.front();
    for (std::uint32_t index = 0; index < spam_count; ++index) {
        const NamedCoin coin{.name = {.transaction = id, .index = index}, .output = small};
        const Output to_self{.amount = Amount{small.amount.value - spam_fee.value},
                             .owner = small.owner};
        const TransactionIndex payment = archive.add_transaction(
            craft_payment(coin, {to_self}, signer, archive.parameters().genesis_hash));
        spam_.insert(payment);
        spam_bytes_ += archive.transactions()[payment].bytes;
        control.submit(settings_.attacker, payment, {});
    }
    control.wake(look, high_water);
    story_.tell(
        StepKind::move, control.world().elapsed(),
        sentence("{} pays each of them to itself, for a fee of {} BZT. These payments have {} "
                 "bytes, and a mempool has room for {}",
                 named(settings_.attacker), to_text(spam_fee), spam_bytes_, pool_bytes_max_));
}

void Flood::look_into_pools(const World& world) {
    for (ParticipantId who = 0; who < world.size(); ++who) {
        const Participant* participant = world.participant(who);
        if (participant != nullptr) fullest_ = std::max(fullest_, participant->mempool().bytes());
    }
}

AttackOutcome Flood::outcome(const World& world) const {
    const Archive& archive = world.archive();
    const auto confirmed = [&](TransactionIndex payment) {
        return is_confirmed(archive, payment, world.common_tip());
    };
    const auto spam_confirmed = static_cast<std::uint64_t>(std::ranges::count_if(spam_, confirmed));
    std::set<TransactionIndex> own = spam_;
    own.insert(split_);
    const PaymentsMade honest = payments_of_others(world, own);
    const bool is_bounded = fullest_ <= pool_bytes_max_;
    AttackOutcome outcome{.name = "flood",
                          .succeeded = !is_bounded || honest.is_one_kept_out,
                          .detail = {},
                          .story = story_.steps(),
                          .theory_odds = {},
                          .figures = {}};
    outcome.figures = {
        figure_named("spam", spam_.size()), figure_named("spam_confirmed", spam_confirmed),
        figure_named("fullest_pool_bytes", fullest_, static_cast<double>(pool_bytes_max_)),
        figure_named("honest_payments", honest.made),
        figure_named("honest_confirmed", honest.confirmed, static_cast<double>(honest.made))};
    const Sentence attacker = named(settings_.attacker);
    if (spam_.empty()) {
        outcome.detail = sentence("{} never had a coin to split.", attacker);
        return outcome;
    }
    outcome.detail = sentence(
        "A full mempool drops the payments with the lowest fees. No mempool ever had more than {} "
        "of the {} bytes allowed, and {} of {} payments of the others were confirmed. {}",
        fullest_, pool_bytes_max_, honest.confirmed, honest.made,
        honest.is_one_kept_out ? Sentence{"At least one was still unconfirmed after six blocks."}
                               : sentence("{} gained nothing.", attacker));
    return outcome;
}

}  // namespace bezant::sim
