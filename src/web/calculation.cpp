// SPDX-License-Identifier: Apache-2.0
#include "web/calculation.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cstdint>
#include <utility>

#include "core/base/hex.hpp"
#include "core/crypto/hash.hpp"
#include "core/ledger/codec.hpp"
#include "core/text/message_reader.hpp"
#include "sim/workload/keys.hpp"
#include "web/alteration.hpp"
#include "web/simulated_run.hpp"

namespace bezant::web {

namespace {

constexpr std::size_t text_bytes_max = 100'000;
constexpr std::uint64_t attempts_max = 100;

/// A payment without its signature.
struct Unsigned {
    PublicKey payer;
    Hash256 message;  ///< what the payer signs
};

unexpected<Error> invalid(std::string_view member, std::string_view expected) {
    return invalid_member("the request", member, expected);
}

unexpected<Error> out_of_range(std::string_view member, std::size_t count) {
    return invalid(member, fmt::format("a whole number from 0 to {}", count - 1));
}

unexpected<Error> refused(std::string what, std::string advice) {
    return unexpected(input_error(std::move(what), std::move(advice)));
}

Result<Unsigned> payment_of(const page::HandPayment& wanted, const sim::ObservedWorld& world) {
    if (wanted.payer.value >= world.size()) return out_of_range("payer", world.size());
    if (wanted.payee.value >= world.size()) return out_of_range("payee", world.size());
    const sim::Keys keys{world.scenario().seed};
    const PublicKey payer = keys.of_participant(wanted.payer.value).public_key();
    const PublicKey payee = keys.of_participant(wanted.payee.value).public_key();
    const Amount amount = wanted.amount;
    const Archive& archive = world.archive();
    const TransactionFact& first = archive.transactions()[archive.body(genesis_index).front()];
    const std::vector<Output>& coins = first.transaction.outputs;
    const auto coin = std::ranges::find(coins, public_key_hash(payer), &Output::owner);
    if (coin == coins.end())
        return refused("the payer has no coin at the start of this run",
                       "set network.allocation to more than 0");
    const OutPoint name{.transaction = first.id,
                        .index = static_cast<std::uint32_t>(coin - coins.begin())};
    Transaction payment;
    payment.inputs = {Input{.previous = name, .public_key = payer, .signature = {}}};
    payment.outputs = {{.amount = amount, .owner = public_key_hash(payee)}};
    if (amount < coin->amount)
        payment.outputs.push_back(
            {.amount = Amount{coin->amount.value - amount.value}, .owner = coin->owner});
    return Unsigned{
        .payer = payer,
        .message = signature_message(payment, {&*coin, 1}, archive.parameters().genesis_hash)};
}

page::Signed checked(const Unsigned& payment, const Signature& signature) {
    return {.public_key = to_hex(payment.payer.view()),
            .message = to_hex(payment.message.view()),
            .signature = to_hex(signature.view()),
            .fits = verify(payment.payer, payment.message.view(), signature)};
}

std::optional<BlockHeader> header_of(std::string_view text) {
    const auto bytes = from_hex(text);
    if (!bytes) return std::nullopt;
    const auto header = header_from_bytes(*bytes);
    if (!header || !target_from_compact(header->target)) return std::nullopt;
    return *header;
}

/// Returns the position of a payment in its block, which must be one of the run's.
Result<std::uint32_t> position_of(const SimulatedRun& run, const page::PaymentInBlock& place) {
    const auto& payments = run.recorder().payments();
    const auto body = run.world().archive().body(run.recorder().blocks()[place.block.value]);
    const auto found = place.payment.value < payments.size()
                           ? std::ranges::find(body, payments[place.payment.value])
                           : body.end();
    if (found == body.end())
        return refused("the block has no such payment", "choose one of its payments");
    return static_cast<std::uint32_t>(found - body.begin());
}

}  // namespace

Result<Only<"hash">> Calculations::hash(const Run& /*run*/, const Only<"text">& text) {
    if (text.value.size() > text_bytes_max) return invalid("text", "at most 100,000 bytes");
    return Only<"hash">{to_hex(sha256(as_bytes(text.value)).view())};
}

Result<page::Attempts> Calculations::attempts(const Run& /*run*/, const page::Nonces& nonces) {
    auto header = header_of(nonces.header);
    if (!header) return invalid("header", "the 80 bytes of a header in hexadecimal digits");
    if (nonces.count > attempts_max) return out_of_range("count", attempts_max + 1);
    const Uint256 target = target_from_compact(header->target).value_or(Uint256{});
    page::Attempts made{.merkle_root = to_hex_reversed(header->merkle_root.view()),
                        .time = header->time,
                        .target = target_text(header->target),
                        .hashes_per_block = hashes_per_block(header->target)};
    const std::uint64_t end = std::uint64_t{nonces.first} + nonces.count;
    for (std::uint64_t nonce = nonces.first; nonce < end && nonce <= UINT32_MAX; ++nonce) {
        header->nonce = static_cast<std::uint32_t>(nonce);
        const BlockHash found = block_hash(*header);
        made.attempts.push_back({header->nonce, found, meets_target(found, target)});
    }
    return made;
}

Result<page::Signed> Calculations::sign(const Run& run, const page::PaymentToSign& request) {
    const sim::ParticipantId signer = request.second.value.value;
    if (signer >= run.world().size()) return out_of_range("signer", run.world().size());
    const auto payment = payment_of(request.first, run.world());
    if (!payment) return unexpected(payment.error());
    const SigningKey key = sim::Keys{run.world().scenario().seed}.of_participant(signer);
    return checked(*payment, key.sign(payment->message.view()));
}

Result<page::Signed> Calculations::verify(const Run& run, const page::PaymentToVerify& request) {
    const auto signature = fixed_from_hex<Signature>(request.second.value);
    if (!signature) return invalid("signature", "128 hexadecimal digits");
    const auto payment = payment_of(request.first, run.world());
    if (!payment) return unexpected(payment.error());
    return checked(*payment, *signature);
}

Result<report::ShownPath> Calculations::path(const Run& run, const page::PaymentInBlock& request) {
    const Archive& archive = run.world().archive();
    const auto& blocks = run.recorder().blocks();
    if (request.block.value >= blocks.size()) return out_of_range("block", blocks.size());
    const BlockIndex block = blocks[request.block.value];
    if (!archive.has_body(block) || !archive.is_loaded(block))
        return refused("the run has not kept this block", "choose a later one");
    const auto position = position_of(run, request);
    if (!position) return unexpected(position.error());
    std::vector<FullTransactionId> leaves;
    for (const TransactionIndex each : archive.body(block))
        leaves.push_back(archive.transactions()[each].full_id);
    return report::shown_path(leaves, *position);
}

Result<page::Altered> Calculations::alter(const Run& run, const page::Alteration& request) {
    const Archive& archive = run.world().archive();
    const auto& blocks = run.recorder().blocks();
    if (request.block.value == 0 || request.block.value >= blocks.size())
        return refused("there is no such block to alter", "choose a block that was mined");
    const BlockIndex block = blocks[request.block.value];
    if (request.tip && (request.tip->value >= blocks.size() ||
                        !run.recorder().was_followed(blocks[request.tip->value])))
        return refused("nobody's best chain ended with this tip", "choose a participant's tip");
    const BlockIndex tip = request.tip ? blocks[request.tip->value] : run.world().common_tip();
    if (!archive.blocks().is_ancestor(block, tip))
        return refused("this block is not on the best chain", "choose one that is");
    const auto position = position_of(run, request);
    if (!position) return unexpected(position.error());
    const TransactionIndex payment = archive.body(block)[*position];
    if (request.output >= archive.transactions()[payment].transaction.outputs.size())
        return refused("the payment has no such output", "choose one of its outputs");
    const Alteration wanted{block, *position, request.output, request.amount,
                            request.effort.as<Effort>()};
    return altered_chain(archive, tip, wanted, blocks);
}

std::string target_text(CompactTarget target) {
    const auto number = target_from_compact(target);
    return number ? to_hex_reversed(number->to_little_endian()) : std::string{};
}

double hashes_per_block(CompactTarget target) {
    const auto number = target_from_compact(target);
    CHECK(number, "the target is well-formed");
    return work_of_target(*number).to_double();
}

}  // namespace bezant::web
