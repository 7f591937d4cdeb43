// SPDX-License-Identifier: Apache-2.0
#include "sim/attacks/signers/censorship.hpp"

#include <algorithm>
#include <array>

#include "sim/attacks/support/figure.hpp"
#include "sim/results/wording.hpp"
#include "sim/world.hpp"

namespace bezant::sim {

namespace {

/// By then everyone has connected.
constexpr Duration victim_pays_at = seconds(1);

bool is_paid_by(const PublicKey& key, const Transaction& payment) {
    return !payment.is_coinbase() &&
           std::ranges::count(payment.inputs, key, &Input::public_key) > 0;
}

/// An honest participant that never sees a payment of the victim, unless it is in a certified
/// block.
class Censor final : public Actor {
public:
    Censor(const Seat& seat, const PublicKey& victim)
        : archive_(seat.archive),
          victim_(victim),
          participant_(seat.archive, seat.signer(), seat.options, seat.random, seat.stored) {}

    void handle(const Event& event, Time now, Effects& effects) override {
        const auto* arrived = std::get_if<MessageArrived>(&event);
        auto cleaned = arrived != nullptr ? without_victim(arrived->message) : std::nullopt;
        if (!cleaned) return participant_.handle(event, now, effects);
        participant_.handle(MessageArrived{arrived->peer, *std::move(cleaned)}, now, effects);
    }
    [[nodiscard]] const Participant* participant() const override { return &participant_; }
    [[nodiscard]] bool is_honest() const override { return false; }

private:
    /// Returns what the participant gets in place of a message, if that has a payment of the
    /// victim.
    [[nodiscard]] std::optional<Message> without_victim(const Message& message) const {
        const auto is_censored = [&](const Transaction& each) { return is_paid_by(victim_, each); };
        if (const auto* paid = std::get_if<PaymentMessage>(&message)) {
            if (!is_censored(archive_.transactions()[paid->payment].transaction)) return {};
            return NotFound{.payments = {paid->payment}, .blocks = {}};
        }
        const auto* signing = std::get_if<SigningMessage>(&message);
        const auto* votes =
            signing != nullptr ? std::get_if<RoundVotes>(&*signing->content) : nullptr;
        if (votes == nullptr || !votes->block ||
            std::ranges::none_of(votes->block->block.transactions, is_censored))
            return {};
        return SigningMessage{RoundVotes{votes->ballots}};
    }

    const Archive& archive_;
    PublicKey victim_;
    Participant participant_;
};

/// The times to finality of some payments.
struct FinalPayments {
    std::uint64_t count = 0;
    double seconds = 0;  ///< their sum
};

/// Returns the final payments of the victim, and those of all others.
std::array<FinalPayments, 2> final_payments(const World& world, ParticipantId victim) {
    const Archive& archive = world.archive();
    const Time start = world.now() - world.elapsed();
    std::array<FinalPayments, 2> both;
    for (BlockIndex block = world.common_tip(); block != genesis_index;
         block = archive.blocks()[block].parent) {
        const Duration final_at = world.history(block)->confirmed_at(archive.parameters()) - start;
        for (const TransactionIndex payment : archive.body(block).subspan(1)) {
            const Input& input = archive.transactions()[payment].transaction.inputs.front();
            FinalPayments& of_payer =
                both.at(world.owner_of(public_key_hash(input.public_key)) == victim ? 0 : 1);
            const Duration wait = final_at - world.made_at(payment).value_or(final_at);
            ++of_payer.count;
            of_payer.seconds += static_cast<double>(wait.microseconds) / 1e6;
        }
    }
    return both;
}

}  // namespace

void Censorship::prepare(Scenario& scenario, Graph& /*graph*/) {
    std::vector<ParticipantId> honest;
    for (ParticipantId who = 0; who < scenario.participants; ++who)
        if (std::ranges::count(dishonest_, who) == 0) honest.push_back(who);
    victim_ = scenario.attack.victim.value_or(honest.back());
    payee_ = victim_ == honest.front() ? honest.back() : honest.front();
}

std::unique_ptr<Actor> Censorship::take(Seat& seat, AttackControl& control) {
    if (std::ranges::count(dishonest_, seat.id) == 0) return nullptr;
    return std::make_unique<Censor>(seat, control.key_of(victim_).public_key());
}

void Censorship::begun(AttackControl& control) {
    const WorkloadSettings& workload = control.world().scenario().workload;
    control.order(victim_, public_key_hash(control.key_of(payee_).public_key()),
                  workload.amount_min, workload.fee_max, victim_pays_at);
}

void Censorship::noticed(AttackControl& control, ParticipantId who, const Notice& notice) {
    const auto* accepted = std::get_if<PaymentAccepted>(&notice);
    if (accepted == nullptr || accepted->from || who != victim_ || ++payments_ > 1) return;
    story_.tell(
        StepKind::move, control.world().elapsed(),
        sentence("{} pays. The dishonest signers, {}, ignore the payment and each proposal with it",
                 named(victim_), named(dishonest_)));
}

AttackOutcome Censorship::outcome(const World& world) const {
    const auto [victims, others] = final_payments(world, victim_);
    const std::size_t all = world.scenario().network.signers;
    const std::size_t honest = all - dishonest_.size();
    AttackOutcome outcome{
        .name = "censor",
        .succeeded = payments_ > 0 && victims.count == 0,
        .detail = sentence("{} made {}, and {} became final. A quorum is {} of {}, and {} of them "
                           "were honest. ",
                           named(victim_), counted(payments_, "payment"), victims.count,
                           quorum_of(all), counted(all, "signer"), honest),
        .story = story_.steps(),
        .theory_odds = {}};
    if (payments_ == 0) {
        outcome.detail += "Without a payment of the victim, the run shows nothing.";
        outcome.deviations.push_back(
            {.kind = DeviationKind::load,
             .asked = 1,
             .happened = 0,
             .warning =
                 sentence("{} made no payment that could be censored: it was off, or had no coin",
                          named(victim_))});
    } else if (honest < quorum_of(all)) {
        outcome.detail += "So no block is final without a dishonest signer's vote.";
    } else if (outcome.succeeded) {
        outcome.detail +=
            "But the payments or the votes did not reach them: each path had a dishonest signer or "
            "a fault.";
    } else {
        outcome.detail += "So a payment only waits for the turn of an honest proposer.";
    }

    outcome.figures = {figure_named("victim_payments", payments_),
                       figure_named("victim_final", victims.count)};
    for (const auto& [name, waits] :
         {std::pair{"victim_seconds", victims}, {"others_seconds", others}}) {
        if (waits.count == 0) continue;
        outcome.figures.push_back(
            figure_named(name, waits.seconds / static_cast<double>(waits.count)));
    }
    return outcome;
}

}  // namespace bezant::sim
