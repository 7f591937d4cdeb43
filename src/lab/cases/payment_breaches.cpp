// SPDX-License-Identifier: Apache-2.0
// The ways in which payments break the rules of the handout.
#include "lab/cases/breach.hpp"

namespace bezant::lab {

Transaction Scene::spending(std::vector<OutPoint> own, const Script::PaymentChange& change) const {
    const OutPoint& one = coins.at(index() == 0 ? 1 : 0);
    const OutPoint& other = coins.at(index() == 2 ? 1 : 2);
    return script.payment(
        placed(std::move(own), position, one, other), Person::third, [&](Transaction& t) {
            // So little is paid out that a node which skips an input still finds enough.
            const auto cents = [&](std::uint64_t count, Person payee) {
                return Output{Amount{count * units_per_bezant / 100}, script.owner(payee)};
            };
            t.outputs = placed({cents(30 + script.random().below(40), Person::third)}, position,
                               cents(10, Person::second), cents(20, Person::third));
            if (change) change(t);
        });
}

void Scene::confirm(const Payments& payments, const Script::BlockChange& change) {
    pending.insert(pending.end(), payments.begin(), payments.end());
    chain.push_back(script.block(parent(), std::exchange(pending, {}), change));
}

namespace {

using enum Person;
using PaymentPair = Pair<Payments>;

/// Returns a breach by a change before the payment is signed.
auto by_change(std::function<void(const Scene&, Transaction&)> change) {
    return [change = std::move(change)](Scene& at) -> PaymentPair {
        const Transaction valid = at.payment();
        Transaction invalid = valid;
        change(at, invalid);
        at.script.sign(invalid);
        return {{invalid}, {valid}};
    };
}

/// Returns a coin that is none of the scene's, and whose owner has none of them.
OutPoint spare_coin(const Scene& at, std::uint32_t which = 0) { return at.script.coin(you, which); }

PaymentPair forged_copy(Scene& at) {
    const Transaction valid = at.payment();
    Transaction forged = valid;
    forged.inputs[at.index()].signature = at.script.forged_signature();
    return {{forged}, {valid}};
}

PaymentPair changed_after_signing(Scene& at) {
    const Transaction valid = at.payment();
    Transaction altered = valid;
    altered.outputs[at.index()].owner = at.script.owner(miner);
    return {{altered}, {valid}};
}

PaymentPair signature_of_an_earlier_payment(Scene& at) {
    const Transaction earlier = at.script.payment({spare_coin(at)}, second);
    const Transaction valid = at.spending({spare_coin(at, 1)});
    Transaction forged = valid;
    forged.inputs[at.index()].signature = earlier.inputs[0].signature;
    return {{earlier, forged}, {earlier, valid}};
}

// Among three inputs the thief has one of the others.
void use_a_foreign_key(const Scene& at, Transaction& payment) {
    payment.inputs[at.index()].public_key =
        at.script.key(at.index() == 1 ? first : second).public_key();
}

PaymentPair one_unit_too_much(Scene& at) {
    const Transaction valid = at.payment([&](Transaction& t) {
        std::uint64_t fee = 0;
        for (const Output& spent : at.script.spent_by(t)) fee += spent.amount.value;
        for (const Output& made : t.outputs) fee -= made.amount.value;
        t.outputs[at.index()].amount.value += fee;
    });
    Transaction invalid = valid;
    ++invalid.outputs[at.index()].amount.value;
    at.script.sign(invalid);
    return {{invalid}, {valid}};
}

void overflow(const Scene&, Transaction& payment) {
    payment.outputs.insert(payment.outputs.end(), 4,
                           {Amount{std::uint64_t{1} << 62U}, payment.outputs[0].owner});
}

Transaction first_spender(const Scene& at) {
    return at.script.payment(
        placed({at.coin()}, at.position, at.script.coin(miner), at.script.coin(second, 1)), second);
}

PaymentPair spent_by_a_payment_before(Scene& at) {
    const Transaction earlier = first_spender(at);
    return {{earlier, at.payment()}, {earlier, at.spending({spare_coin(at)})}};
}

PaymentPair spent_in_a_block_before(Scene& at) {
    at.confirm({first_spender(at)});
    return {{at.payment()}, {at.spending({spare_coin(at)})}};
}

PaymentPair same_payment_twice(Scene& at) {
    const Transaction payment = at.payment();
    return {{payment, payment}, {payment}};
}

PaymentPair confirmed_before(Scene& at) {
    const Transaction payment = at.payment();
    at.confirm({payment});
    at.confirm();
    return {{payment}, {at.script.payment({coin_of(payment)}, first)}};
}

PaymentPair index_after_the_last(Scene& at) {
    const Transaction valid = at.spending({spare_coin(at, 1)});
    Transaction invalid = valid;
    ++invalid.inputs[at.index()].previous.index;
    at.script.sign(invalid);
    return {{invalid}, {valid}};
}

PaymentPair without_its_parent(Scene& at) {
    const Transaction parent = at.script.payment({spare_coin(at)}, second);
    const Transaction child = at.spending({coin_of(parent)});
    return {{child}, {parent, child}};
}

PaymentPair before_its_parent(Scene& at) {
    PaymentPair pair = without_its_parent(at);
    pair.invalid.push_back(pair.valid.front());
    return pair;
}

PaymentPair coinbase_as_payment(Scene& at) {
    Script& s = at.script;
    return {{s.rival(at.parent()).transactions.front()}, {at.payment()}};
}

PaymentPair coin_named_twice(Scene& at) {
    return {{at.spending({spare_coin(at), spare_coin(at)})},
            {at.spending({spare_coin(at), spare_coin(at, 1)})}};
}

PaymentPair output_of_nothing(Scene& at) {
    const auto with = [&](std::uint64_t units) {
        return at.payment([&](Transaction& t) { t.outputs[at.index()].amount = Amount{units}; });
    };
    return {{with(0)}, {with(1)}};
}

Transaction locked_until(const Scene& at, Height height) {
    return at.payment([&](Transaction& t) { t.lock_height = height; });
}

PaymentPair locked_for_one_block(Scene& at) {
    const Height height = at.script.height_after(at.parent());
    return {{locked_until(at, next(height))}, {locked_until(at, height)}};
}

PaymentPair locked_beyond_31_bits(Scene& at) {
    return {{locked_until(at, Height{UINT32_MAX})}, {locked_until(at, Height{1})}};
}

PaymentPair reward_one_block_too_young(Scene& at) {
    std::vector<OutPoint> rewards;
    while (rewards.size() < at.script.parameters().coinbase_maturity) {
        at.confirm({}, [&](Block& b) {
            if (at.position != Position::alone)
                b.transactions[0].outputs.assign(3, {bezants(3), at.script.owner(second)});
        });
        rewards.push_back(
            coin_of(at.parent().transactions[0], static_cast<std::uint32_t>(at.index())));
    }
    return {{at.spending({rewards[1]})}, {at.spending({rewards[0]})}};
}

// The payments take 20,004 and 20,000 bytes. No payment has a size between these.
PaymentPair four_bytes_too_large(Scene& at) {
    const Transaction source = at.script.split(at.coin(), std::vector(9, first));
    const auto with = [&](std::uint32_t inputs, std::size_t outputs) {
        std::vector<OutPoint> coins;
        while (inputs > 0) coins.push_back(coin_of(source, --inputs));
        return at.script.payment(coins, second, [&](Transaction& t) {
            t.outputs.assign(outputs, {Amount{10'000}, at.script.owner(second)});
        });
    };
    return {{source, with(6, 480)}, {source, with(9, 470)}};
}

}  // namespace

std::vector<Breach> payment_breaches() {
    const auto version = [](std::uint32_t number) {
        return by_change([number](const Scene&, Transaction& t) { t.version = number; });
    };
    return {
        {"bad_signature", forged_copy},
        {.rule = "bad_signature", .payments = changed_after_signing, .has_positions = false},
        {.rule = "bad_signature",
         .payments = signature_of_an_earlier_payment,
         .has_positions = false},
        {"wrong_owner", by_change(use_a_foreign_key)},
        {"outputs_exceed_inputs", one_unit_too_much},
        {.rule = "outputs_exceed_inputs", .payments = by_change(overflow), .has_positions = false},
        {"coin_already_spent", spent_by_a_payment_before},
        {.rule = "coin_already_spent", .payments = same_payment_twice, .has_positions = false},
        {.rule = "coin_already_spent", .payments = spent_in_a_block_before, .needs_blocks = true},
        {.rule = "coin_already_spent",
         .payments = confirmed_before,
         .has_positions = false,
         .needs_blocks = true},
        {"unknown_coin", index_after_the_last},
        {"unknown_coin", without_its_parent},
        {.rule = "unknown_coin", .payments = before_its_parent, .has_positions = false},
        {"duplicate_input", coin_named_twice},
        {"zero_output", output_of_nothing},
        {.rule = "locked", .payments = locked_for_one_block, .is_valid_next_block = true},
        {.rule = "locked", .payments = locked_beyond_31_bits, .has_positions = false},
        {"unknown_transaction_version", version(2)},
        {.rule = "unknown_transaction_version", .payments = version(0), .has_positions = false},
        {"no_inputs", by_change([](const Scene&, Transaction& t) { t.inputs.clear(); })},
        {"no_outputs", by_change([](const Scene&, Transaction& t) { t.outputs.clear(); })},
        {.rule = "unknown_coin",
         .payments = coinbase_as_payment,
         .has_positions = false,
         .fits_a_block = false},
        {.rule = "extra_coinbase", .payments = coinbase_as_payment, .needs_blocks = true},
        {.rule = "oversized_transaction",
         .payments = four_bytes_too_large,
         .has_positions = false,
         .fits_a_block = false},
        {.rule = "immature_coinbase",
         .payments = reward_one_block_too_young,
         .needs_blocks = true,
         .is_valid_next_block = true},
    };
}

}  // namespace bezant::lab
