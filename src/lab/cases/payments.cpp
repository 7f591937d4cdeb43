// SPDX-License-Identifier: Apache-2.0
// Stage 2: payments and coins.
#include <fmt/format.h>

#include "core/ledger/codec.hpp"
#include "lab/cases/cases.hpp"

namespace bezant::lab {

namespace {

using enum Person;
using Payments = std::vector<Transaction>;

/// Returns the case of one payment of one coin, with a change before it is signed.
PaymentCase changed(std::string lesson, std::function<void(Script&, Transaction&)> change) {
    return {std::move(lesson), [change = std::move(change)](Script& s) -> Payments {
                return {s.payment({s.coin(first)}, second, [&](Transaction& t) { change(s, t); })};
            }};
}

/// Lets the outputs add up to the inputs and this much more.
void pay_out(const Script& s, Transaction& payment, std::uint64_t excess) {
    payment.outputs[1].amount.value =
        s.spent_by(payment).front().amount.value - payment.outputs[0].amount.value + excess;
}

std::vector<PaymentCase> allowed_payments() {
    return {
        changed("A payment is valid if the owner of its coin has signed it, and it gives away no "
                "more than that coin.",
                [](Script&, Transaction&) {}),
        changed("A payment may give away all that it spends: the fee may be 0.",
                [](Script& s, Transaction& t) { pay_out(s, t, 0); }),
        changed("A payment is valid from its lock height on, at that very height, too. The mempool "
                "is checked for the block after the tip.",
                [](Script&, Transaction& t) { t.lock_height = Height{1}; }),
        {"A payment may spend several coins, also of several owners. Their amounts add up.",
         [](Script& s) -> Payments {
             return {s.payment({s.coin(first), s.coin(second, 1), s.coin(first, 1)}, third,
                               [](Transaction& t) {
                                   t.outputs[0].amount.value += t.outputs[1].amount.value;
                                   t.outputs.pop_back();
                               })};
         }},
        {"A coin is named by a transaction and an index. Each output is spent by itself.",
         [](Script& s) -> Payments {
             return {s.payment({s.coin(first)}, second), s.payment({s.coin(first, 1)}, third)};
         }},
        {"A payment may spend the outputs of those before it, in the mempool or in the same block.",
         [](Script& s) -> Payments {
             const Transaction parent = s.payment({s.coin(first)}, second);
             return {parent, s.payment({coin_of(parent, 1)}, third)};
         }},
    };
}

std::vector<PaymentCase> malformed_payments() {
    return {
        changed({}, [](Script&, Transaction& t) { t.version = 2; }),
        changed({}, [](Script&, Transaction& t) { t.version = 0; }),
        changed({}, [](Script&, Transaction& t) { t.inputs.clear(); }),
        changed({}, [](Script&, Transaction& t) { t.outputs.clear(); }),
        changed({}, [](Script&, Transaction& t) { t.outputs[1].amount = {}; }),
        changed({}, [](Script&, Transaction& t) { t.outputs[0].amount = {}; }),
        changed("A payment may name each coin only once, or the coin would count twice.",
                [](Script&, Transaction& t) { t.inputs.push_back(t.inputs.front()); }),
        changed("A payment must wait for its lock height.",
                [](Script&, Transaction& t) { t.lock_height = Height{2}; }),
        changed("A payment may not give away more than it spends, not even one unit.",
                [](Script& s, Transaction& t) { pay_out(s, t, 1); }),
        changed("A payment may not give away more than it spends. A sum of 64 bits wraps around "
                "to a small number, so check it after each addition.",
                [](Script&, Transaction& t) {
                    t.outputs.resize(6, {Amount{std::uint64_t{1} << 62U}, t.outputs[0].owner});
                }),
    };
}

/// Returns the case of a payment of two coins, with a change after it is signed.
PaymentCase altered(std::string lesson, std::function<void(Script&, Transaction&)> change) {
    return {std::move(lesson), [change = std::move(change)](Script& s) -> Payments {
                Transaction payment = s.payment({s.coin(first), s.coin(second)}, third);
                change(s, payment);
                return {payment};
            }};
}

std::vector<PaymentCase> fraudulent_payments() {
    const std::string every = "Every input needs a valid signature of the payment as it is.";
    const std::string owned =
        "A signature proves nothing unless its key is that of the coin's "
        "owner, in every input.";
    return {
        {"A coin can be spent once: in the chain, within one block, and in the mempool.",
         [](Script& s) -> Payments {
             return {s.payment({s.coin(first)}, second), s.payment({s.coin(first)}, third)};
         }},
        {"A coin can be spent once, whichever input names it.",
         [](Script& s) -> Payments {
             return {s.payment({s.coin(second), s.coin(first)}, third),
                     s.payment({s.coin(third), s.coin(first)}, second)};
         }},
        {"An output of a payment can be spent once, even before that payment is confirmed.",
         [](Script& s) -> Payments {
             const Transaction parent = s.payment({s.coin(first)}, second);
             return {parent, s.payment({coin_of(parent)}, third),
                     s.payment({coin_of(parent)}, first)};
         }},
        altered({},
                [](Script& s, Transaction& t) {
                    t.inputs[1] = {{s.any<TransactionId>(), 0}, t.inputs[0].public_key, {}};
                    t.outputs = {{bezants(1), s.owner(third)}};
                    s.sign(t);
                }),
        altered({},
                [](Script& s, Transaction& t) {
                    t.inputs[1] = {s.coin(you, 2), t.inputs[0].public_key, {}};
                    t.outputs = {{bezants(1), s.owner(third)}};
                    s.sign(t);
                }),
        changed(owned, [](Script& s,
                          Transaction& t) { t.inputs[0].public_key = s.key(second).public_key(); }),
        altered(owned,
                [](Script& s, Transaction& t) {
                    t.inputs[1].public_key = t.inputs[0].public_key;
                    s.sign(t);
                }),
        altered(every, [](Script& s, Transaction& t) { t.outputs[0].owner = s.owner(miner); }),
        altered(every,
                [](Script&, Transaction& t) { t.inputs[0].signature = t.inputs[1].signature; }),
        altered(every,
                [](Script&, Transaction& t) { t.inputs[1].signature = t.inputs[0].signature; }),
    };
}

void give_payment_of_size(Script& s, std::size_t inputs, std::size_t outputs) {
    std::vector<OutPoint> coins;
    for (std::uint32_t i = 0; i < inputs; ++i) coins.push_back(s.coin(first, i));
    const Transaction payment = s.payment(coins, second, [&](Transaction& t) {
        t.outputs.assign(outputs, {Amount{100'000}, s.owner(second)});
    });
    s.give(payment,
           fmt::format(
               "A payment may take up to 20,000 bytes, signatures included. This one takes {}.",
               encoded_size(payment)));
}

void give_forged_copy_first(Script& s) {
    const Transaction payment = s.payment({s.coin(first)}, second);
    Transaction forged = payment;
    forged.inputs[0].signature = s.any<Signature>();
    s.give(forged);
    s.give(payment,
           "A forged copy has the id of the true payment, and changes nothing. Do not remember it "
           "as seen, and spend its coins only after all checks.");
    s.give(payment);
}

void give_after_a_refusal(Script& s) {
    s.give(s.payment({s.coin(first), s.coin(second)}, third,
                     [&](Transaction& t) { t.inputs[1].public_key = t.inputs[0].public_key; }));
    s.give(s.payment({s.coin(first)}, third),
           "A payment that is refused changes nothing. Its coins stay unspent.");
}

void order_payments(Script& s) {
    const Amount fee{100'000 * (1 + s.random().below(9))};
    s.order(first, bezants(1 + s.random().below(3)), fee);
    s.order(second, Amount{25'000'000}, {});
    s.order(third, Amount{1'234'567 + s.random().below(1'000)}, fee);
}

/// Orders all that the node has, or a little more or less.
Case order_all(std::int64_t excess) {
    return [excess](Script& s) {
        const Amount fee{1'000'000};
        const Transaction gift = s.payment({s.coin(first)}, you);
        s.give(gift);
        const std::uint64_t all = s.output(s.coin(you)).amount.value +
                                  s.output(s.coin(you, 1)).amount.value +
                                  gift.outputs[0].amount.value;
        s.order(second, Amount{all - fee.value + static_cast<std::uint64_t>(excess)}, fee);
        s.order(third, Amount{50'000'000}, fee);
    };
}

}  // namespace

std::vector<PaymentCase> payment_cases() {
    std::vector<PaymentCase> cases = allowed_payments();
    for (auto& each : fraudulent_payments()) cases.push_back(std::move(each));
    for (auto& each : malformed_payments()) cases.push_back(std::move(each));
    return cases;
}

std::vector<Case> cases_of_payments() {
    std::vector<Case> cases;
    for (PaymentCase& each : payment_cases()) {
        cases.emplace_back([one = std::move(each)](Script& s) {
            const Payments payments = one.payments(s);
            for (const Transaction& payment : payments)
                s.give(payment, &payment == &payments.back() ? one.lesson : std::string{});
        });
    }
    cases.insert(cases.end(), {[](Script& s) { give_payment_of_size(s, 9, 470); },  // 20,000 bytes
                               [](Script& s) { give_payment_of_size(s, 6, 480); },  // 20,004
                               [](Script& s) { s.give(s.block(s.genesis()).transactions.front()); },
                               give_forged_copy_first, give_after_a_refusal, order_payments,
                               order_all(-100'000'000), order_all(0), order_all(1)});
    return cases;
}

}  // namespace bezant::lab
