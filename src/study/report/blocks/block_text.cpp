// SPDX-License-Identifier: Apache-2.0
#include "study/report/blocks/block_text.hpp"

#include <fmt/format.h>

#include "core/base/check.hpp"
#include "core/base/hex.hpp"
#include "core/rules/epochs.hpp"

namespace bezant::report {

namespace {

void print_target(const Fields& fields, const ShownBlock& block, const Parameters& parameters) {
    if (block.height == Height{})
        return fields.text("target", "does not count: nobody mined the genesis block");
    if (parameters.proof_of_work == ProofOfWork::sampled)
        return fields.text("target", "does not count: the proof of work is sampled");
    fields.digits("target", target_digits(block.header));
}

/// Returns the fees that the miner has taken.
Amount fees_of(const ShownBlock& block) {
    return Amount{block.sums.fees.value - block.sums.destroyed.value};
}

const PublicKey& miner_key_of(const ShownBlock& block) {
    return block.transactions.front().transaction.inputs.front().public_key;
}

void print_reward(const Fields& fields, const ShownBlock& block) {
    const Archive::Sums& sums = block.sums;
    const Amount fees = fees_of(block);
    const std::string parts = fees == Amount{} ? "all new money"
                                               : fmt::format("{} new money, {} fees",
                                                             to_text(sums.issued), to_text(fees));
    fields.text("reward",
                fmt::format("{} BZT: {}", to_text(Amount{sums.issued.value + fees.value}), parts));
}

}  // namespace

ShownBlock shown_block(const Archive& archive, BlockIndex block) {
    const BlockNode& node = archive.blocks()[block];
    ShownBlock shown{node.height, node.header, {}, archive.sums(block)};
    for (const TransactionIndex index : archive.body(block)) {
        const TransactionFact& fact = archive.transactions()[index];
        std::vector<Output> spent;
        for (const CoinIndex coin : fact.spends) {
            const Output* output = archive.coins().output(coin);
            CHECK(output != nullptr, "the coins that a valid block spends are known");
            spent.push_back(*output);
        }
        shown.transactions.push_back({fact.transaction, std::move(spent)});
    }
    // A simulation has no handover.
    if (const auto certificate = archive.certificate(block))
        shown.signed_by = Epochs{archive.parameters()}.voters_of(*certificate);
    return shown;
}

std::string target_digits(const BlockHeader& header) {
    const auto target = target_from_compact(header.target);
    CHECK(target, "a valid block has a well-formed target");
    return to_hex_reversed(target->to_little_endian());
}

std::string hash_digits(BlockHeader header, std::uint32_t nonce) {
    header.nonce = nonce;
    return to_hex_reversed(block_hash(header).view());
}

void print_brief_head(const Fields& fields, std::string_view title, const ShownBlock& block,
                      const NameOf& name_of, std::string_view reward) {
    const TextStyle& style = fields.style();
    const BlockHeader& header = block.header;
    const PublicKey& key = miner_key_of(block);
    fields.title(fmt::format("{} {}", title, block.height.value), Tone::good,
                 fmt::format("hash {}, hash pointer {}, nonce {}",
                             short_digits(style, hash_digits(header, header.nonce)),
                             short_digits(style, to_hex_reversed(header.previous.view())),
                             grouped(header.nonce)));
    fields.text("miner",
                fmt::format("{}, with the public key {}, earns {}", name_of(public_key_hash(key)),
                            short_digits(style, to_hex(key.view())), reward));
}

void print_brief_block(const Fields& fields, const ShownBlock& block, const NameOf& name_of) {
    const Amount reward{block.sums.issued.value + fees_of(block).value};
    print_brief_head(fields, "Block", block, name_of, to_text(reward) + " BZT");
    print_payment_rows(fields, block.payments(), name_of, {});
}

void print_block_header(const Fields& fields, const ShownBlock& block, const Parameters& parameters,
                        Detail detail) {
    const BlockHeader& header = block.header;
    fields.digits("hash", to_hex_reversed(block_hash(header).view()), Tone::strong);
    if (!parameters.is_signed()) print_target(fields, block, parameters);
    fields.digits("previous", to_hex_reversed(header.previous.view()));
    if (detail == Detail::full) {
        fields.digits("merkle", to_hex_reversed(header.merkle_root.view()));
        fields.text("time", fmt::format("{} seconds since 1970", grouped(header.time)));
    }
    if (parameters.is_signed()) return;
    const bool is_searched =
        block.height != Height{} && parameters.proof_of_work == ProofOfWork::searched;
    fields.text("nonce", grouped(header.nonce) + (is_searched ? "" : ", not searched for"));
}

void print_block_body(const Fields& fields, const ShownBlock& block, const NameOf& name_of,
                      Detail detail, const std::optional<Currency>& currency) {
    const PublicKey& key = miner_key_of(block);
    const std::string digits = to_hex(key.view());
    fields.text(
        block.signed_by.empty() ? "miner" : "proposer",
        fmt::format("{}, with the public key {}", name_of(public_key_hash(key)),
                    detail == Detail::full ? digits : short_digits(fields.style(), digits)));
    for (const PublicKey& voter : block.signed_by)
        fields.text(voter == block.signed_by.front() ? "signed by" : "",
                    fmt::format("{}  {}", short_digits(fields.style(), to_hex(voter.view())),
                                name_of(public_key_hash(voter))));
    if (block.signed_by.empty())
        if (!currency) print_reward(fields, block);
    print_payment_rows(fields, block.payments(), name_of, currency);
}

}  // namespace bezant::report
