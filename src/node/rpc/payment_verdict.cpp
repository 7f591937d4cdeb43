// SPDX-License-Identifier: Apache-2.0
#include "node/rpc/payment_verdict.hpp"

#include <fmt/format.h>

#include "core/base/hex.hpp"

namespace bezant::rpc {

namespace {

/// The words for each kind of refusal.
class Explanation {
public:
    explicit Explanation(const Archive& archive) : archive_(archive) {}

    RpcError operator()(const AlreadyHeld&) const {
        return {ErrorCode::verify_rejected, "it waits for a block already"};
    }
    RpcError operator()(const AlreadyConfirmed&) const {
        return {ErrorCode::already_in_chain, "it is in a block of the best chain already"};
    }
    RpcError operator()(const Conflict& conflict) const {
        return {ErrorCode::verify_rejected,
                fmt::format("attempted double spend: payment {} was first to spend coin {}:{}",
                            shown(archive_.transactions()[conflict.held].id),
                            shown(archive_.coins().outpoint(conflict.coin).transaction),
                            archive_.coins().outpoint(conflict.coin).index)};
    }
    RpcError operator()(const MissingParents& missing) const {
        const OutPoint& first = archive_.coins().outpoint(missing.coins.front());
        return {ErrorCode::verify_error,
                fmt::format("unknown_coin: {} of the coins that it spends are not known here, the "
                            "first is {}:{}",
                            missing.coins.size(), shown(first.transaction), first.index)};
    }
    RpcError operator()(const FeeTooLow& fee) const {
        return {ErrorCode::verify_rejected,
                fmt::format("got {} BZT, expected at least {} BZT", to_text(fee.offered),
                            to_text(fee.required))};
    }
    RpcError operator()(const Dust& dust) const {
        return {ErrorCode::verify_rejected,
                fmt::format("an output has {} BZT, expected at least {} BZT", to_text(dust.output),
                            to_text(dust.limit))};
    }
    RpcError operator()(const TooLongChain&) const {
        return {ErrorCode::verify_rejected,
                "it rests on too many payments that wait for a block themselves"};
    }
    RpcError operator()(const PoolFull&) const {
        return {ErrorCode::verify_rejected,
                "the mempool is full of payments that pay more for their bytes"};
    }
    RpcError operator()(const Invalid& invalid) const {
        return {ErrorCode::verify_rejected, to_text(invalid.rejection)};
    }

private:
    static std::string shown(const TransactionId& id) { return to_hex_reversed(id.view()); }

    const Archive& archive_;
};

}  // namespace

RpcError error_for(const Archive& archive, const Refusal& refusal) {
    RpcError error = std::visit(Explanation{archive}, refusal);
    if (!std::holds_alternative<Invalid>(refusal))
        error.message = fmt::format("{}: {}", to_text(refusal), error.message);
    return error;
}

std::optional<RpcError> submit(node::RunningNode& node, Transaction payment,
                               const FeeCheck& check_fee) {
    const TransactionId id = transaction_id(payment);
    const TransactionIndex index = node.add_transaction(std::move(payment));
    const Participant& participant = node.participant();
    const auto fee = participant.mempool().consider(index, participant.chain().tip());
    if (auto too_high = fee && check_fee ? check_fee(*fee) : std::nullopt) return too_high;
    std::optional<RpcError> refused;
    if (!fee && !std::holds_alternative<AlreadyHeld>(fee.error()))
        refused = error_for(node.archive(), fee.error());
    // The pool would keep an orphan and accept it later, though its sender was told of a refusal.
    if (!fee && std::holds_alternative<MissingParents>(fee.error())) return refused;
    node.handle(PaymentSubmitted{index});
    if (refused || participant.mempool().find(id)) return refused;
    return error_for(node.archive(), PoolFull{});
}

}  // namespace bezant::rpc
