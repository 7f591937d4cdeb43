// SPDX-License-Identifier: Apache-2.0
#include "cli/show/indexed_ledger.hpp"

#include <utility>

namespace bezant::show {

IndexedLedger::IndexedLedger(cli::CheckedLedger checked) : checked_(std::move(checked)) {
    for (Height height; height.value < blocks().size(); height = next(height)) add_block(height);
}

void IndexedLedger::add_block(Height height) {
    const Block& block = blocks()[height.value];
    Amount claimed;
    Amount fees;
    for (Place place{height, 0}; place.position < block.transactions.size(); ++place.position) {
        const TransactionId id = transaction_id(transaction(place));
        transactions_.push_back({place, id});
        places_.emplace(id, place);
        const std::vector<SpentCoin> spent = spent_by(place);
        for (const SpentCoin& coin : spent) {
            spent_.insert(coin.outpoint);
            fees.value += coin.coin.output.amount.value;
        }
        Amount given;
        for (const Output& output : transaction(place).outputs) given.value += output.amount.value;
        if (spent.empty()) {
            claimed.value += given.value;
        } else {
            fees.value -= given.value;
        }
    }
    const Amount before = sums_.empty() ? Amount{} : sums_.back().supply;
    sums_.push_back({.fees = fees,
                     .issued = checked_subtract(claimed, fees).value_or(Amount{}),
                     .destroyed = checked_subtract(fees, claimed).value_or(Amount{}),
                     .supply = Amount{before.value + claimed.value - fees.value}});
    const auto target = target_from_compact(block.header.target);
    const Uint256 own = target ? work_of_target(*target) : Uint256{};
    work_.push_back(work_.empty() ? own : work_.back() + own);
}

std::vector<SpentCoin> IndexedLedger::spent_by(Place place) const {
    std::vector<SpentCoin> spent;
    if (place.height == Height{} || place.position == 0) return spent;
    for (const Input& input : transaction(place).inputs) {
        const Place origin = places_.at(input.previous.transaction);
        spent.push_back({.outpoint = input.previous,
                         .coin = {.output = transaction(origin).outputs[input.previous.index],
                                  .height = origin.height,
                                  .coinbase = origin.position == 0 && origin.height != Height{}}});
    }
    return spent;
}

report::SpendingTransaction IndexedLedger::spending(Place place) const {
    report::SpendingTransaction result{transaction(place), {}};
    for (const SpentCoin& coin : spent_by(place)) result.spent.push_back(coin.coin.output);
    return result;
}

report::ShownBlock IndexedLedger::shown_block(Height height) const {
    const Block& block = blocks()[height.value];
    report::ShownBlock shown{height, block.header, {}, sums(height), voters(height)};
    for (Place place{height, 0}; place.position < block.transactions.size(); ++place.position)
        shown.transactions.push_back(spending(place));
    return shown;
}

report::ShownPath IndexedLedger::shown_path(Place place) const {
    std::vector<FullTransactionId> leaves;
    for (const Transaction& each : blocks()[place.height.value].transactions)
        leaves.push_back(full_transaction_id(each));
    return report::shown_path(leaves, place.position);
}

}  // namespace bezant::show
