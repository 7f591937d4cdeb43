// SPDX-License-Identifier: Apache-2.0
// Stage 1: hashes and signatures.
#include <fmt/format.h>

#include "core/base/hex.hpp"
#include "core/ledger/codec.hpp"
#include "lab/cases/cases.hpp"
#include "sim/results/wording.hpp"

namespace bezant::lab {

namespace {

using enum Person;

template <class Fixed>
json::value hex_value(const Fixed& bytes) {
    return json::value(to_hex(bytes.view()));
}

Bytes unsigned_bytes(const Transaction& transaction) {
    Bytes bytes;
    Encoder out{bytes};
    encode_without_signatures(out, transaction);
    return bytes;
}

std::string shape_of(const Transaction& payment) {
    return fmt::format("a payment with {} and {}", sim::counted(payment.inputs.size(), "input"),
                       sim::counted(payment.outputs.size(), "output"));
}

/// Shows the bytes that are hashed, unless they are too many to compare by eye.
std::string with_bytes(std::string_view rule, ByteView bytes) {
    constexpr std::size_t bytes_max = 250;
    if (bytes.size() > bytes_max) return std::string{rule};
    return fmt::format("{} Here these are the {} bytes {}", rule, bytes.size(), to_hex(bytes));
}

void ask_block_hash(Script& s, const BlockHeader& header) {
    s.add(Compute{
        .what = "block_hash",
        .arguments = {{"header", object_of(header)}},
        .expected = hex_value(block_hash(header)),
        .subject = "the hash of a header",
        .rule = with_bytes("A block's hash is SHA-256, applied twice, of its header's encoding.",
                           encoded(header)),
        .slips = {{hex_value(sha256(encoded(header))), "That is SHA-256 applied only once."}}});
}

// The second has numbers that do not fit 31 bits, and a hash that begins with a zero byte.
void ask_block_hashes(Script& s) {
    BlockHeader header = s.block(s.genesis()).header;
    ask_block_hash(s, header);
    header.version = 2;
    header.nonce = header.time = 4'000'000'000;
    while (block_hash(header).bytes.front() != 0) ++header.nonce;
    ask_block_hash(s, header);
}

/// Returns a payment whose first and last input have the same owner.
Transaction of_three_coins(Script& s) {
    return s.payment({s.coin(first, 1), s.coin(second), s.coin(first)}, third);
}

void ask_owner(Script& s) {
    const PublicKey key = s.key(first).public_key();
    s.add(Compute{.what = "owner",
                  .arguments = {{"public_key", hex_value(key)}},
                  .expected = hex_value(public_key_hash(key)),
                  .subject = "the owner of the public key " + to_hex(key.view()),
                  .rule = "An owner is the tagged hash of the key's 32 bytes: SHA-256 of the tag's "
                          "hash, the tag's hash again, and the bytes."});
}

void ask_id(Script& s, const Transaction& payment) {
    const std::string_view rule =
        payment.outputs.size() < 253
            ? "An id is the tagged hash of the transaction's encoding without signatures."
            : "A list of 253 items or more begins with the byte fd and its length in two bytes.";
    s.add(Compute{.what = "id",
                  .arguments = {{"transaction", object_of(payment)}},
                  .expected = hex_value(transaction_id(payment)),
                  .subject = "the id of " + shape_of(payment),
                  .rule = with_bytes(rule, unsigned_bytes(payment)),
                  .slips = {{hex_value(tagged_hash("bezant/transaction-id", encoded(payment))),
                             "That hash covers the signatures."}}});
}

void ask_ids(Script& s) {
    ask_id(s, s.payment({s.coin(first)}, second, [](Transaction& t) { t.outputs.pop_back(); }));
    ask_id(s, s.payment({s.coin(first, 1), s.coin(second)}, third,
                        [](Transaction& t) { t.lock_height = Height{300}; }));
    ask_id(s, s.block(s.genesis()).transactions.front());
    ask_id(s, s.payment({s.coin(first)}, second,
                        [](Transaction& t) { t.outputs[0].amount = bezants(1'000); }));
    for (const std::size_t count : {252U, 253U, 300U}) {
        ask_id(s, s.payment({s.coin(first)}, second,
                            [&](Transaction& t) { t.outputs.resize(count, t.outputs.front()); }));
    }
}

void ask_merkle_roots(Script& s) {
    std::vector<Transaction> payments;
    std::vector<FullTransactionId> leaves;
    std::vector<FullTransactionId> ids;
    for (std::size_t count = 0; count <= 13; ++count) {
        Compute question{
            .what = "merkle_root",
            .arguments = {{"transactions", list_of(payments)}},
            .expected = hex_value(merkle_root(leaves)),
            .subject = "the Merkle root of " + sim::counted(count, "transaction"),
            .rule =
                "A leaf is the double hash of a whole transaction, and a parent that of its "
                "two children. A node without a partner moves up unchanged. No leaves give "
                "32 zero bytes.",
            .slips = {{hex_value(merkle_root(ids)), "That tree has the ids as its leaves."}}};
        if (count % 2 == 1) {
            auto doubled = leaves;
            doubled.push_back(leaves.back());
            question.slips.push_back(
                {hex_value(merkle_root(doubled)),
                 "That tree pairs the last node with itself, as Bitcoin does."});
        }
        s.add(std::move(question));
        payments.push_back(s.payment({s.coin(first)}, second, [&](Transaction& t) {
            t.lock_height = Height{static_cast<std::uint32_t>(count)};
        }));
        leaves.push_back(full_transaction_id(payments.back()));
        ids.push_back(FullTransactionId{transaction_id(payments.back()).bytes});
    }
}

json::object arguments_of(const Script& s, const Transaction& payment) {
    return {{"transaction", object_of(payment)}, {"spent", list_of(s.spent_by(payment))}};
}

Hash256 payment_hash(const Script& s, const Transaction& payment) {
    return signature_message(payment, s.spent_by(payment), s.parameters().genesis_hash);
}

void ask_payment_hashes(Script& s) {
    for (const Transaction& payment : {s.payment({s.coin(first)}, second), of_three_coins(s)}) {
        s.add(Compute{
            .what = "payment_hash",
            .arguments = arguments_of(s, payment),
            .expected = hex_value(payment_hash(s, payment)),
            .subject = "the payment hash of " + shape_of(payment),
            .rule = with_bytes("It is the tagged hash of the genesis block's hash, the "
                               "payment without signatures, and each output that it spends.",
                               s.signed_bytes(payment))});
    }
}

void ask_coinbase_hashes(Script& s) {
    std::vector<Transaction> payments;
    for (const Person payer : {first, second, third, miner}) {
        const Block block = s.block(s.block(s.genesis()), payments);
        s.add(Compute{
            .what = "coinbase_hash",
            .arguments = {{"block", object_of(block)}},
            .expected = hex_value(coinbase_signature_message(
                block.transactions.front(), block.header.previous, payments_merkle_root(block),
                s.parameters().genesis_hash)),
            .subject =
                "the coinbase hash of a block with " + sim::counted(payments.size(), "payment"),
            .rule = "It is the tagged hash of four parts: the genesis block's hash; the header's "
                    "`previous`; the coinbase without its signature, and with 32 zero bytes as its "
                    "input's `transaction`; and the Merkle root of the other transactions."});
        payments.push_back(s.payment({s.coin(payer)}, you));
    }
}

void ask_signature(Script& s, Transaction payment) {
    const Signature signature = std::exchange(payment.inputs.front().signature, {});
    s.add(Compute{.what = "sign",
                  .arguments = arguments_of(s, payment),
                  .expected = hex_value(signature),
                  .subject = "your signature of " + shape_of(payment),
                  .rule = with_bytes("Sign the payment hash with Ed25519 and the `private_key` of "
                                     "`start`. The message is the hash's bytes, not their digits.",
                                     payment_hash(s, payment).view())});
}

void ask_signatures(Script& s) {
    ask_signature(s, s.payment({s.coin(you)}, first));
    ask_signature(s, s.payment({s.coin(you, 1), s.coin(you)}, first));
}

void ask_verdicts(Script& s) {
    const Transaction honest = of_three_coins(s);
    std::vector<std::pair<std::string, Transaction>> payments{
        {"a payment that its owner has signed", s.payment({s.coin(third)}, first)},
        {"a payment that all owners have signed", honest},
        {"a payment that somebody other than the owner has signed with their own key",
         s.payment({s.coin(third)}, first,
                   [&](Transaction& t) { t.inputs[0].public_key = s.key(first).public_key(); })},
        {"a payment whose amount was changed after it was signed", honest}};
    ++payments.back().second.outputs[0].amount.value;
    for (std::size_t i = 0; i < honest.inputs.size(); ++i) {
        const std::string input = fmt::format("a payment whose input with index {} has ", i);
        payments.emplace_back(input + "the signature of another owner", honest)
            .second.inputs[i]
            .signature = honest.inputs[(i + 1) % 2].signature;
        payments.emplace_back(input + "random bytes as its signature", honest)
            .second.inputs[i]
            .signature = s.forged_signature();
    }
    payments.push_back(payments[1]);
    for (const auto& [subject, payment] : payments) {
        const Hash256 hash = payment_hash(s, payment);
        s.add(Compute{.what = "verify",
                      .arguments = arguments_of(s, payment),
                      .expected = std::ranges::all_of(
                          payment.inputs,
                          [&](const Input& input) {
                              return verify(input.public_key, hash.view(), input.signature);
                          }),
                      .subject = "the signatures of " + subject,
                      .rule = "Every input must have a signature of the payment hash by its own "
                              "`public_key`. The answer is the JSON value true or false."});
    }
}

}  // namespace

void add_hashes(Cases& cases, Stage stage) {
    if (stage != Stage::hashes) return;
    cases.insert(cases.end(), {{"block_hash", ask_block_hashes},
                               {"owner", ask_owner},
                               {"id", ask_ids},
                               {"merkle_root", ask_merkle_roots},
                               {"payment_hash", ask_payment_hashes},
                               {"coinbase_hash", ask_coinbase_hashes},
                               {"sign", ask_signatures},
                               {"verify", ask_verdicts}});
}

}  // namespace bezant::lab
