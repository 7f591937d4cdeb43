// SPDX-License-Identifier: Apache-2.0
#include "core/chain/chain_verification.hpp"

#include <vector>

#include "core/base/hex.hpp"
#include "core/rules/block_rules.hpp"

namespace bezant {

ChainVerification::ChainVerification(const Parameters& parameters, SignatureVerifier& signatures)
    : signatures_(signatures), recent_(parameters) {
    coins_.connect(genesis_effect(parameters.genesis));
    account_.parameters = parameters;
    account_.tip = parameters.genesis_hash;
    account_.transactions = parameters.genesis.transactions.size();
    add_work(parameters.genesis.header);
}

Result<BlockEffect, LedgerViolation> ChainVerification::add(const Block& block) {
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
