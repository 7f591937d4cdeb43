// SPDX-License-Identifier: Apache-2.0
#include "web/alteration.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "core/chain/indexed_coins.hpp"
#include "core/ledger/stated_rules.hpp"
#include "core/rules/block_rules.hpp"
#include "core/text/json.hpp"
#include "sim/attacks/support/altered_block.hpp"
#include "sim/scenario_file.hpp"
#include "sim/workload/keys.hpp"
#include "web/finding.hpp"

namespace bezant::web {

namespace {

/// Says why the network does not check the proof of work. It is empty if the network does.
std::string_view why_no_work(const Parameters& parameters) {
    if (parameters.is_signed()) return "This network has signers instead of miners.";
    return is_sampled(parameters) ? "This run samples the work: nobody searches for a hash." : "";
}

bool has_rule(const json::value& step, Reason reason) {
    return std::ranges::any_of(items_of(member_of(step, "rules")), [&](const json::value& rule) {
        return text_in(rule, "name") == to_text(reason);
    });
}

std::vector<page::BlockCheck> checks_of(const Result<BlockEffect, Rejection>& verdict,
                                        const Parameters& parameters) {
    std::vector<page::BlockCheck> checks;
    static const json::value table = json_or_null(sim::built_in_file("rules.json").value());
    for (const json::value& step : items_of(member_of(table, "steps"))) {
        const bool passed = verdict || !has_rule(step, verdict.error().reason);
        const std::string_view omitted =
            passed && has_rule(step, Reason::insufficient_work) ? why_no_work(parameters) : "";
        checks.push_back({.what = member_of(step, "what").get_string(),
                          .is_made = omitted.empty(),
                          .passed = passed,
                          .detail = passed ? std::string{omitted} : finding_of(verdict.error())});
        if (!passed) break;
    }
    return checks;
}

Block altered_block(const Archive& archive, const Alteration& wanted) {
    Block block = archive.assemble(wanted.block);
    block.transactions[wanted.transaction].outputs[wanted.output].amount = wanted.amount;
    if (wanted.effort == Effort::payment) return block;
    if (wanted.effort == Effort::miner)
        sim::sign_as_miner(block,
                           subsidy_at(archive.blocks()[wanted.block].height, archive.parameters()),
                           sim::Keys{0}.of_stranger(0), archive.parameters());
    block.header.merkle_root = merkle_root(block);
    if (wanted.effort >= Effort::work && !archive.parameters().is_signed())
        sim::redo_work(block.header, archive.parameters());
    return block;
}

Result<BlockEffect, Rejection> verdict_on(const Archive& archive, BlockIndex parent,
                                          const Block& block) {
    DirectVerifier signatures;
    const CoinsAtTip coins = archive.coins_at(parent);
    return check_block(block, archive.context_of(parent), CoinTableView{archive.coins(), coins},
                       archive.parameters(), signatures);
}

std::vector<page::AlteredBlock> links_of(const Archive& archive, BlockIndex tip,
                                         const Alteration& wanted, const Block& altered,
                                         bool is_valid, std::span<const BlockIndex> numbered) {
    const auto number_of = [&](BlockIndex block) {
        return static_cast<std::uint32_t>(std::ranges::find(numbered, block) - numbered.begin());
    };
    const BlockTree& blocks = archive.blocks();
    const BlockHash hash = block_hash(altered.header);
    const bool fits = hash == blocks[wanted.block].hash;
    std::vector<page::AlteredBlock> links{{.block = number_of(wanted.block),
                                           .hash = hash,
                                           .previous = altered.header.previous,
                                           .is_valid = is_valid,
                                           .why = is_valid ? "" : "It breaks a rule."}};
    const std::uint32_t height = blocks[wanted.block].height.value;
    for (std::uint32_t above = height + 1; above <= blocks[tip].height.value; ++above) {
        const BlockIndex block = blocks.ancestor(tip, Height{above});
        const bool is_next = above == height + 1;
        links.push_back({.block = number_of(block),
                         .hash = blocks[block].hash,
                         .previous = blocks[block].header.previous,
                         .is_valid = is_valid && fits,
                         .why = is_valid && fits   ? ""
                                : is_next && !fits ? "It names the old hash of the block before it."
                                                   : "It builds on a block that is not valid."});
    }
    return links;
}

std::string_view obstacle_of(Reason reason) {
    switch (reason) {
        case Reason::merkle_root_mismatch:
            return "The header does not fit the payment any more, so every participant refuses the "
                   "block at once.";
        case Reason::insufficient_work:
            return "Now the header fits, but its hash is another one and proves no work.";
        case Reason::coinbase_bad_signature:
            return "The header passes, but the miner has signed other payments, and nobody else "
                   "can sign for it.";
        case Reason::bad_signature:
            return "The block is the forger's own now, but the payer has signed another amount, "
                   "and nobody else can sign for it. No amount of mining helps.";
        default:
            return "Every participant refuses the block.";
    }
}

/// A signed network has no mining to repeat. The signers' votes are for the block's old hash.
std::string signed_conclusion_of(Reason reason) {
    if (reason == Reason::coinbase_bad_signature)
        return "The header fits, but the proposer has signed other payments, and nobody else can "
               "sign for it. And the signers have voted for the old hash, not for the new one.";
    if (reason == Reason::bad_signature)
        return "The payer has signed another amount, and nobody else can sign for it, not even "
               "all signers together.";
    return std::string{obstacle_of(reason)};
}

std::string conclusion_of(const page::Altered& chain, const Result<BlockEffect, Rejection>& verdict,
                          Effort effort, const Parameters& parameters) {
    if (verdict) return "The block obeys all rules: nothing that they protect was changed.";
    const Reason reason = verdict.error().reason;
    if (parameters.is_signed()) return signed_conclusion_of(reason);
    const std::size_t after = chain.blocks.size() - 1;
    const bool is_miners_signature = reason == Reason::coinbase_bad_signature;
    std::string text;
    if (is_sampled(parameters) && effort == Effort::root)
        text =
            "With real work the block would already fail at its new hash, which proves no work. "
            "This run does not check that. ";
    text += obstacle_of(reason);
    // A forger can get past these two by mining a block of its own.
    if (after > 0 && (reason == Reason::insufficient_work || is_miners_signature)) {
        text += fmt::format(
            " {} after it would have to be mined again, faster than all others mine new ones.",
            after == 1 ? "The block" : fmt::format("All {} blocks", after));
    }
    if (is_miners_signature) text += " Unlike Bezant's, Bitcoin's miners do not sign their blocks.";
    return text;
}

}  // namespace

page::Altered altered_chain(const Archive& archive, BlockIndex tip, const Alteration& wanted,
                            std::span<const BlockIndex> numbered) {
    const Block altered = altered_block(archive, wanted);
    const auto verdict = verdict_on(archive, archive.blocks()[wanted.block].parent, altered);
    page::Altered chain{
        .checks = checks_of(verdict, archive.parameters()),
        .blocks = links_of(archive, tip, wanted, altered, verdict.has_value(), numbered),
        .conclusion = {}};
    chain.conclusion = conclusion_of(chain, verdict, wanted.effort, archive.parameters());
    return chain;
}

}  // namespace bezant::web
