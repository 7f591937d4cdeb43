// SPDX-License-Identifier: Apache-2.0
#include "class/room/bank.hpp"

#include <algorithm>

namespace bezant::web {

namespace {

constexpr std::size_t bank_payments_kept = 50;

}  // namespace

Result<void> pay_at_bank(ClassState& state, const BankPayment& payment) {
    if (state.task != bank_task) return unexpected(input_error(phrase("The bank has closed")));
    if (payment.to >= state.students.size())
        return unexpected(input_error(phrase("The bank knows no such customer")));
    if (payment.amount == Amount{}) return unexpected(input_error(phrase("The amount is zero")));
    Student& payer = state.students[payment.from];
    if (payer.is_frozen) return unexpected(input_error(phrase("The bank has frozen your account")));
    if (payment.amount > payer.at_bank)
        return unexpected(input_error(phrase("The bank says that you do not have that much")));
    payer.at_bank.value -= payment.amount.value;
    state.students[payment.to].at_bank.value += payment.amount.value;
    if (state.bank_payments.size() >= bank_payments_kept)
        state.bank_payments.erase(state.bank_payments.begin());
    state.bank_payments.push_back(payment);
    return {};
}

Result<void> undo_at_bank(ClassState& state) {
    if (state.bank_payments.empty())
        return unexpected(
            input_error(phrase("The bank has no payment to undo"), phrase("Wait for one")));
    const BankPayment payment = state.bank_payments.back();
    state.bank_payments.pop_back();
    const Amount back = std::min(payment.amount, state.students[payment.to].at_bank);
    state.students[payment.to].at_bank.value -= back.value;
    state.students[payment.from].at_bank.value += back.value;
    return {};
}

page::Bank statement_of(const ClassState& state, Seat customer) {
    page::Bank bank{state.students[customer].at_bank, state.students[customer].is_frozen};
    for (const BankPayment& paid : state.bank_payments)
        if (paid.from == customer || paid.to == customer) bank.payments.push_back(paid);
    return bank;
}

}  // namespace bezant::web
