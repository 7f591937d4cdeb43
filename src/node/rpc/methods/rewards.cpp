// SPDX-License-Identifier: Apache-2.0
// Pays out the coins of the key that signs a node's blocks, which gets their rewards if no other is
// named.
#include <fmt/format.h>

#include <boost/json.hpp>

#include "core/ledger/address.hpp"
#include "core/ledger/codec.hpp"
#include "node/rpc/fee_estimate.hpp"
#include "node/rpc/json/ledger_json.hpp"
#include "node/rpc/methods/groups.hpp"
#include "node/rpc/payment_verdict.hpp"

namespace bezant::rpc {

namespace {

/// Limits on the work of one call. 750 coins nearly fill a payment on the built-in networks.
constexpr std::size_t coins_per_collection_max = 750;
constexpr std::size_t collections_per_call_max = 10;

/// Returns the order that spends the largest mature coins, as many as fit into a payment, without
/// change. Coins that are worth no more than their fee stay. Nothing if there is no other coin.
std::optional<PayOrder> next_collection(const node::RunningNode& node, const PublicKeyHash& to,
                                        std::uint64_t units_per_byte) {
    const Participant& participant = node.participant();
    const std::size_t bytes_max = node.archive().parameters().transaction_bytes_max;
    Amount sum;
    Amount fee;
    for (std::size_t coins = 1; coins <= coins_per_collection_max; ++coins) {
        const std::size_t bytes = encoded_size_of_transaction(coins, 1);
        // Asked for one unit more, the participant adds its next coin.
        const Amount with_next = participant.spendable(Amount{sum.value + 1});
        if (bytes > bytes_max || with_next.value - sum.value <= units_per_byte * input_bytes) break;
        sum = with_next;
        fee = Amount{units_per_byte * bytes};
    }
    if (sum <= fee) return std::nullopt;
    return PayOrder{.order = 0, .to = to, .amount = Amount{sum.value - fee.value}, .fee = fee};
}

/// Listens to the node while it carries out an order, and records the outcome.
class OrderOutcome final : public node::NodeListener {
public:
    explicit OrderOutcome(node::RunningNode& node) : node_(node) { node_.add_listener(*this); }
    ~OrderOutcome() override { node_.remove_listener(*this); }

    void noticed(const Notice& notice, Time /*now*/) override {
        if (const auto* paid = std::get_if<OrderPaid>(&notice))
            payment_ = node_.archive().transactions()[paid->payment].id;
        if (const auto* refused = std::get_if<PaymentRefused>(&notice))
            error_ = error_for(node_.archive(), refused->refusal);
    }
    void peer_connected(const node::PeerReport& /*peer*/) override {}
    void peer_gone(const node::PeerReport& /*peer*/) override {}

    [[nodiscard]] Result<TransactionId, RpcError> payment() const {
        if (payment_) return *payment_;
        return unexpected{error_};
    }

private:
    node::RunningNode& node_;
    std::optional<TransactionId> payment_;
    RpcError error_{ErrorCode::verify_rejected, "the mempool has refused the payment"};
};

Result<TransactionId, RpcError> pay_collection(const Call& call, const PayOrder& order) {
    const Amount fee_max = call.arguments.amount(2);
    if (order.fee > fee_max) {
        return fail(ErrorCode::wallet_error,
                    fmt::format("the fee of {} BZT is above max_fee, {} BZT", to_text(order.fee),
                                to_text(fee_max)));
    }
    OrderOutcome outcome{call.node};  // NOLINT(misc-const-correctness): the node changes it
    call.node.handle(PaymentOrdered{order});
    return outcome.payment();
}

RpcError nothing_to_collect(const Balance& balance) {
    if (balance.spendable != Amount{}) {
        return {ErrorCode::wallet_insufficient_funds,
                fmt::format("the {} BZT of miner.key do not cover their fee: lower fee_rate",
                            to_text(balance.spendable))};
    }
    return {ErrorCode::wallet_insufficient_funds,
            fmt::format("miner.key has no coins that can be spent now; {} BZT are not mature yet",
                        to_text(balance.immature))};
}

Answer collect_rewards(const Call& call) {
    const auto to =
        owner_of_address(call.arguments.text(0), call.node.archive().parameters().address_prefix);
    if (!to)
        return fail(ErrorCode::invalid_address_or_key, "parameter 'address': " + to.error().text);
    const std::uint64_t rate =
        call.arguments.has(1) ? call.arguments.rate(1) : least_fee_rate(call.node);
    json::array ids;
    // No sum of one key's coins exceeds the supply, which fits in 64 bits.
    Amount amount;
    Amount fee;
    while (ids.size() < collections_per_call_max) {
        const auto order = next_collection(call.node, *to, rate);
        if (!order) break;
        const auto paid = pay_collection(call, *order);
        if (!paid && ids.empty()) return unexpected{paid.error()};
        if (!paid) break;
        ids.emplace_back(shown_hash(*paid));
        amount.value += order->amount.value;
        fee.value += order->fee.value;
    }
    const Balance left = call.node.participant().balance();
    if (ids.empty()) return unexpected{nothing_to_collect(left)};
    return json::object{{"txids", std::move(ids)},
                        {"amount", in_json(amount)},
                        {"fee", in_json(fee)},
                        {"remaining", in_json(left.spendable)},
                        {"immature", in_json(left.immature)}};
}

}  // namespace

std::vector<Method> reward_methods() {
    using enum ParameterType;
    return {
        {"collectrewards",
         "Mining",
         "Pays the mature coins of the node's `miner.key` to an address. That key gets the rewards "
         "if the node mines without `--wallet` and `--payout`",
         {{"address", text, "the address to pay"},
          {"fee_rate", rate,
           "fee for each byte of a payment, in units of 0.00000001 BZT; without it 2, or what the "
           "mempool demands",
           "null"},
          {"max_fee", amount, "highest fee allowed for each payment, in BZT", "0.1"}},
         "An object: `txids` (of at most 10 payments, each with at most 750 coins), `amount` (what "
         "they pay), `fee`, `remaining` (mature coins that were not paid: call again) and "
         "`immature` (rewards that can be collected later). Amounts are in BZT. The payments are "
         "only in memory: if the node stops before they are in a block, call again. If the call "
         "returns an error, nothing is paid.",
         {{ErrorCode::invalid_address_or_key, "`address` is not an address of this network"},
          {ErrorCode::wallet_insufficient_funds,
           "the key has no mature coin that is worth its fee"},
          {ErrorCode::wallet_error, "the fee is above `max_fee`"},
          {ErrorCode::verify_rejected, "the mempool asks for a higher fee"}},
         "ADDRESS",
         collect_rewards},
    };
}

}  // namespace bezant::rpc
