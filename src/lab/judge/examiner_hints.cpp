// SPDX-License-Identifier: Apache-2.0
// Hints follow from the history alone, and not from the case that it was cut from. In the smallest
// failing history, whatever is still special about a payment or block is likely to be the cause.
#include <algorithm>
#include <set>

#include "core/ledger/codec.hpp"
#include "lab/judge/examiner.hpp"

namespace bezant::lab {

namespace {

/// Collects sentences, each once.
struct Hints {
    std::string text;
    std::set<std::string> added;

    void add(bool applies, std::string_view sentence) {
        if (applies && added.emplace(sentence).second) text.append(" ").append(sentence);
    }
};

constexpr std::string_view near_limit =
    "Up to 20,000 bytes are allowed, with all signatures and lengths.";

std::uint64_t sum_of(const std::vector<Output>& outputs) {
    std::uint64_t sum = 0;
    for (const Output& output : outputs) sum += output.amount.value;
    return sum;
}

/// Adds the limits that a valid payment touches, and returns its fee.
std::uint64_t add_limits(Hints& hints, const Transaction& payment, const Coins& coins,
                         Height height, const Parameters& parameters) {
    std::uint64_t spent = 0;
    for (const Input& input : payment.inputs) {
        const Coin coin = coins.find(input.previous).coin;
        spent += coin.output.amount.value;
        hints.add(coin.height == height,
                  "A payment may spend the outputs of those before it, in the mempool or in the "
                  "same block.");
        hints.add(coin.coinbase,
                  "A reward can be spent three blocks after its own. Its coins are named by the id "
                  "of the coinbase as it came: `coinbase_hash` must change only a copy.");
    }
    hints.add(payment.inputs.size() > 1,
              "The coins of all inputs add up, and each has its own owner and index.");
    hints.add(spent == sum_of(payment.outputs), "The fee may be 0.");
    hints.add(std::ranges::count(payment.outputs, Amount{1}, &Output::amount) > 0,
              "An output may be a single unit.");
    hints.add(payment.lock_height == height,
              "A payment is valid at its lock height. The mempool is checked for the block after "
              "the tip.");
    hints.add(encoded_size(payment) + 100 > parameters.transaction_bytes_max, near_limit);
    return spent - sum_of(payment.outputs);
}

void add_limits(Hints& hints, const KnownBlocks::Valid& valid, const Parameters& parameters) {
    const auto& transactions = valid.block.transactions;
    const bool takes_fees =
        sum_of(transactions[0].outputs) > subsidy_at(valid.height, parameters).value;
    hints.add(takes_fees && transactions.size() > 2, "The fees of all payments of a block add up.");
    hints.add(!takes_fees && transactions.size() > 2, "Do your Merkle roots pass stage 1?");
    std::uint64_t reward = subsidy_at(valid.height, parameters).value;
    for (const Transaction& payment : std::span{transactions}.subspan(1))
        reward += add_limits(hints, payment, valid.coins, valid.height, parameters);
    hints.add(takes_fees || sum_of(transactions[0].outputs) < reward,
              "A miner may take the subsidy and the fees, or less.");
    hints.add(transactions[0].outputs.size() != 1,
              "A coinbase may have no outputs, or several, to any owners.");
    hints.add(encoded_size(valid.block) + 100 > parameters.block_bytes_max, near_limit);
}

/// Counts the events of one type in a history that meet a condition.
template <class Arrival>
auto count_of(const History& history, const auto& condition) {
    return std::ranges::count_if(history.steps, [&](const Step& step) {
        const auto* arrival = std::get_if<Arrival>(&step.event);
        return arrival != nullptr && condition(*arrival);
    });
}

/// Counts the events that have brought a transaction with this one's id, by itself or in a block.
auto arrivals_of(const History& history, const Transaction& payment) {
    const TransactionId id = transaction_id(payment);
    return count_of<PaymentArrives>(
               history, [&](const auto& each) { return transaction_id(each.payment) == id; }) +
           count_of<BlockArrives>(history, [&](const auto& each) {
               return std::ranges::count(each.block.transactions, id, transaction_id) > 0;
           });
}

auto arrivals_of(const History& history, const BlockHeader& header) {
    return count_of<BlockArrives>(history,
                                  [&](const auto& each) { return each.block.header == header; });
}

constexpr std::string_view seen_before =
    "An id has come before. That says nothing about validity: a forged copy has the id of the true "
    "payment, and a payment can be valid in one place and not in another.";

}  // namespace

std::string Examiner::hints_on_valid(const Transaction& payment, const Coins& coins) const {
    Hints hints;
    const auto is_refused = [&](const PaymentArrives& each) {
        return each.payment != payment && std::ranges::count(mempool_, each.payment) == 0;
    };
    hints.add(arrivals_of(history_, payment) > 1, seen_before);
    hints.add(count_of<PaymentArrives>(history_, is_refused) > 0,
              "A payment that is refused or dropped spends no coin.");
    if (hints.text.empty()) add_limits(hints, payment, coins, next_height(), parameters());
    return hints.text;
}

std::string Examiner::hints_on_valid(const Valid& block) const {
    Hints history;
    Hints limits;
    // The node may have refused any block of the branch.
    for (const Valid* each : blocks_.chain_to(block)) {
        if (blocks_.is_on_chain(*each, *tip_)) continue;
        const BlockHeader& header = each->block.header;
        history.add(arrivals_of(history_, header) > 1,
                    "A header has come twice. Do not remember its hash as seen or invalid: it may "
                    "have come too early, or with other transactions.");
        for (const Transaction& payment : each->block.transactions)
            history.add(arrivals_of(history_, payment) > arrivals_of(history_, header),
                        seen_before);
        const ParentContext parent = blocks_.context_of(*blocks_.valid(header.previous));
        limits.add(
            header.time <= parent.time || header.time == parent.median_time_past + 1,
            "A time need only be above the median of its own chain, not above its parent's.");
        limits.add(header.time == time_ + parameters().future_seconds_max,
                   "A time may be up to 7,200 seconds after that of the event at which the block "
                   "is checked.");
        add_limits(limits, *each, parameters());
    }
    history.add(count_of<BlockArrives>(history_,
                                       [&](const auto& each) {
                                           return blocks_.refused(block_hash(each.block.header)) !=
                                                  nullptr;
                                       }) > 0,
                "A block that is refused changes nothing.");
    history.add(
        !mempool_.empty(),
        "A block need not agree with your mempool. Check it with the coins of its chain alone.");
    limits.add(
        history_.steps.size() == 1 && block.block.transactions.size() == 1,
        "Do you read its hash with the lowest byte first, and compare it with the whole target?");
    return history.text.empty() ? limits.text : history.text;
}

std::string Examiner::hints_on_invalid(const Transaction& payment,
                                       const Rejection& rejection) const {
    Hints hints;
    const bool is_output = rejection.reason == Reason::zero_output;
    hints.add(arrivals_of(history_, payment) > 1, seen_before);
    hints.add(rejection.reason == Reason::amount_overflow,
              "A sum of 64 bits wraps around to a small number, so check it after each addition.");
    hints.add(is_output && payment.outputs.size() > 1, "Check every output.");
    hints.add(!is_output && rejection.input && payment.inputs.size() > 1, "Check every input.");
    return hints.text;
}

std::string Examiner::hints_on_invalid(const KnownBlocks::Refused& refused) const {
    const auto& [block, rejection] = refused;
    Hints hints;
    if (const auto position = rejection.transaction;
        position && *position < block.transactions.size()) {
        hints.text = hints_on_invalid(block.transactions[*position], rejection);
        hints.add(*position > 0 && block.transactions.size() > 2,
                  "Check every payment of a block.");
    }
    hints.add(rejection.reason == Reason::insufficient_work,
              "Compare the whole numbers, without a sign. It does not suffice to count zeros.");
    hints.add(rejection.reason == Reason::time_too_early,
              "Genesis counts, and of two times in the middle the median is the later.");
    hints.add(rejection.reason == Reason::missing_coinbase,
              "A coinbase has exactly one input, whose index is 4294967295.");
    hints.add(block.header.previous != tip_->hash,
              "Take height, times and coins from the block's own parent, not from your tip.");
    return hints.text;
}

}  // namespace bezant::lab
