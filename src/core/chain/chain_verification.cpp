// SPDX-License-Identifier: Apache-2.0
#include "core/chain/chain_verification.hpp"

#include <vector>

#include "core/base/hex.hpp"
#include "core/ledger/stated_rules.hpp"
#include "core/rules/block_rules.hpp"

namespace bezant {

ChainVerification::ChainVerification(const Parameters& parameters, SignatureVerifier& signatures,
                                     std::vector<Certificate> accepted)
    : signatures_(signatures), recent_(parameters), accepted_(std::move(accepted)) {
    if (parameters.is_signed()) account_.epochs.emplace(parameters);
    coins_.connect(genesis_effect(parameters.genesis));
    account_.parameters = parameters;
    account_.tip = parameters.genesis_hash;
    account_.transactions = parameters.genesis.transactions.size();
    add_work(parameters.genesis.header);
}

/// Says what is wrong with the next block's certificate, if anything is.
std::string_view ChainVerification::fault_of(const Block& block,
                                             const std::optional<Certificate>& certificate) const {
    if (!account_.epochs) return {};
    if (!certificate) return "it is missing";
    const Decision& decision = certificate->decision;
    if (!is_bound(block, decision) || decision.block.height != next(account_.height) ||
        !account_.epochs->may_decide(decision))
        return "it is for another block or epoch";
    if (!account_.epochs->certifies(*certificate)) return "its votes are false, or too few";
    if (decision.is_forced() &&
        std::ranges::count(accepted_, decision, &Certificate::decision) == 0)
        return "it is a forced handover, which counts only in the data folder of a node that has "
               "accepted it";
    return {};
}

Result<BlockEffect, LedgerViolation> ChainVerification::add(
    const Block& block, const std::optional<Certificate>& certificate) {
    const Height height = next(account_.height);
    if (block.header.previous != account_.tip) {
        return unexpected(violation(block, height,
                                    {Reason::unknown_parent,
                                     to_hex_reversed(block.header.previous.view()),
                                     to_hex_reversed(account_.tip.view()),
                                     {},
                                     {}}));
    }
    auto effect = check_block(block, recent_.context(), coins_, account_.parameters, signatures_);
    if (!effect) return unexpected(violation(block, height, effect.error()));
    if (const std::string_view fault = fault_of(block, certificate); !fault.empty())
        return unexpected{LedgerViolation{
            height, block_hash(block.header), {}, "certificate", std::string{fault}}};
    if (account_.epochs && certificate) account_.epochs->add(*certificate);
    coins_.connect_for_good(*effect);
    account_.height = height;
    account_.tip = block_hash(block.header);
    account_.transactions += block.transactions.size();
    account_.fees.value += effect->fees.value;
    recent_.add(block.header, account_.parameters);
    add_work(block.header);
    return *std::move(effect);
}

Result<LedgerAccount, LedgerViolation> ChainVerification::close() {
    if (contradicts_genesis(account_.parameters)) {
        return unexpected(LedgerViolation{
            Height{0},
            account_.parameters.genesis_hash,
            {},
            "genesis",
            "the ledger states other rules or signers than those of its genesis block"});
    }
    account_.coins = coins_.unspent_count();
    account_.supply = coins_.unspent_sum();
    const Amount scheduled = scheduled_supply(account_.height, account_.parameters);
    if (account_.supply > scheduled) {
        return unexpected(LedgerViolation{
            account_.height,
            account_.tip,
            {},
            "supply",
            "got " + to_text(account_.supply) + " BZT, expected at most " + to_text(scheduled)});
    }
    return account_;
}

LedgerViolation ChainVerification::violation(const Block& block, Height height,
                                             const Rejection& rejection) {
    return {height, block_hash(block.header), rejection.transaction,
            std::string{to_text(rejection.reason)}, to_text(rejection)};
}

void ChainVerification::add_work(const BlockHeader& header) {
    if (const auto target = target_from_compact(header.target))
        account_.work = account_.work + work_of_target(*target);
}

}  // namespace bezant
