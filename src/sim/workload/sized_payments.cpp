// SPDX-License-Identifier: Apache-2.0
#include "sim/workload/sized_payments.hpp"

#include <algorithm>
#include <utility>
#include <vector>

#include "sim/workload/allocation.hpp"

namespace bezant::sim {

namespace {

std::uint32_t change_outputs_of(const Scenario& scenario) {
    return 1 + (scenario.workload.payment_bytes - payment_bytes_min) / payment_bytes_step;
}

class SizedPayer final : public Actor {
public:
    SizedPayer(Seat seat, const Scenario& scenario)
        : archive_(seat.archive),
          key_(seat.key),
          change_outputs_(change_outputs_of(scenario)),
          change_min_(change_min_of(scenario)),
          honest_(std::move(seat)) {}

    void handle(const Event& event, Time now, Effects& effects) override {
        const auto* ordered = std::get_if<PaymentOrdered>(&event);
        auto payment = ordered != nullptr ? payment_for(ordered->order) : std::nullopt;
        if (!payment) return honest_.handle(event, now, effects);
        const TransactionIndex index = archive_.add_transaction(*std::move(payment));
        archive_.vouch_for(index);
        honest_.handle(PaymentSubmitted{index}, now, effects);
        const std::uint64_t order = ordered->order.order;
        if (participant()->mempool().contains(index))
            return effects.notice(OrderPaid{.order = order, .payment = index});
        effects.notice(OrderFailed{.order = order, .error = PayError::refused_by_pool});
    }
    [[nodiscard]] const Participant* participant() const override { return honest_.participant(); }
    [[nodiscard]] bool is_honest() const override { return true; }

private:
    /// Lets the wallet choose the coin, with the least change set aside like a fee. Returns nothing
    /// if no single coin is enough.
    [[nodiscard]] std::optional<Transaction> payment_for(PayOrder order) const {
        const Participant& self = *participant();
        order.fee = checked_add(order.fee, change_min_).value_or(Amount{UINT64_MAX});
        auto payment = self.wallet().pay(order, self.chain(), self.mempool(), archive_);
        if (!payment || payment->inputs.size() > 1) return std::nullopt;
        Input& input = payment->inputs.front();
        const Output spent = *archive_.coins().output(*archive_.coins().find(input.previous));
        std::vector<Output>& outputs = payment->outputs;
        const Amount rest = outputs.size() > 1 ? outputs[1].amount : Amount{};
        outputs.resize(1);
        outputs.resize(1 + change_outputs_,
                       {Amount{change_min_.value / change_outputs_}, spent.owner});
        outputs[1].amount.value += rest.value;
        input.signature = key_.sign(
            signature_message(*payment, {&spent, 1}, archive_.parameters().genesis_hash).view());
        return *std::move(payment);
    }

    Archive& archive_;
    SigningKey key_;
    std::uint32_t change_outputs_;
    Amount change_min_;
    HonestActor honest_;
};

}  // namespace

std::uint32_t payment_bytes_max(const Parameters& parameters) {
    constexpr std::uint32_t outputs_max = 252;          // more need a longer count
    constexpr std::uint32_t header_and_coinbase = 267;  // see make_block_template
    const std::uint32_t room = std::min({payment_bytes_min + (outputs_max - 2) * payment_bytes_step,
                                         parameters.transaction_bytes_max,
                                         parameters.block_bytes_max - header_and_coinbase});
    return room - (room - payment_bytes_min) % payment_bytes_step;
}

bool has_sized_payments(const Scenario& scenario) {
    return scenario.workload.payment_bytes > 0 && runs_as_stream(scenario);
}

Amount change_min_of(const Scenario& scenario) {
    if (!has_sized_payments(scenario)) return {};
    return Amount{change_outputs_of(scenario) * (scenario.network.currency ? hundredth.value : 1)};
}

std::unique_ptr<Actor> make_sized_payer(Seat seat, const Scenario& scenario) {
    return std::make_unique<SizedPayer>(std::move(seat), scenario);
}

}  // namespace bezant::sim
