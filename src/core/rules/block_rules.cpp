// SPDX-License-Identifier: Apache-2.0
#include "core/rules/block_rules.hpp"

#include <utility>

#include "core/base/check.hpp"
#include "core/rules/money.hpp"
#include "core/rules/refusal.hpp"
#include "core/rules/transaction_format.hpp"
#include "core/rules/transaction_rules.hpp"

namespace bezant {

namespace {

/// By position, the fees of the payments that are known to be sound.
using SoundFees = std::vector<std::optional<Amount>>;

Result<void, Rejection> check_size(const BlockView& block, const Parameters& parameters) {
    const std::size_t size = block.bytes();
    if (size > parameters.block_bytes_max) {
        return refuse(Reason::oversized_block, shown(size) + " bytes",
                      "at most " + shown(parameters.block_bytes_max));
    }
    return {};
}

Result<void, Rejection> check_coinbase_position(const BlockView& block) {
    if (block.transaction_count() == 0)
        return refuse(Reason::missing_coinbase, "no transactions", "a coinbase");
    if (!block.transaction(0).is_coinbase())
        return refuse_in(0, Reason::missing_coinbase, "a payment", "a coinbase");
    for (std::size_t i = 1; i < block.transaction_count(); ++i) {
        if (block.transaction(i).is_coinbase())
            return refuse_in(i, Reason::extra_coinbase, "a coinbase", "a payment");
    }
    return {};
}

/// Checks the coinbase's height and its miner's signature, which covers the parent and the
/// payments.
Result<void, Rejection> check_coinbase(const BlockView& block, Height height,
                                       const BlockRules& rules) {
    const Transaction& coinbase = block.transaction(0);
    if (coinbase.lock_height != height) {
        return refuse_in(0, Reason::coinbase_wrong_height, shown(coinbase.lock_height),
                         shown(height));
    }
    const Input& input = coinbase.inputs.front();
    const Hash256 message = coinbase_signature_message(
        coinbase, block.header().previous, block.payments_root(), rules.parameters.genesis_hash);
    if (!rules.signatures.is_valid(input.public_key, message, input.signature)) {
        return refuse_in(0, Reason::coinbase_bad_signature, "an invalid signature",
                         shown_signature(input.public_key, message));
    }
    return {};
}

/// Checks the rules that come before those of the single transactions.
Result<void, Rejection> check_frame(const BlockView& block, const ParentContext& parent,
                                    const BlockRules& rules) {
    if (auto size = check_size(block, rules.parameters); !size) return size;
    if (auto header = check_header(block.header(), parent, rules.parameters); !header)
        return header;
    if (auto root = check_merkle_root(block.header(), block.root()); !root) return root;
    if (auto position = check_coinbase_position(block); !position) return position;
    return check_coinbase(block, next(parent.height), rules);
}

Result<void, Rejection> check_formats(const BlockView& block, const SoundFees& sound,
                                      const BlockRules& rules) {
    auto coinbase = check_coinbase_format(block.transaction(0), rules.parameters, rules.supply_max);
    if (!coinbase) return in_transaction(0, std::move(coinbase).error());
    for (std::size_t i = 1; i < sound.size(); ++i) {
        if (sound[i]) continue;
        auto format =
            check_payment_format(block.transaction(i), rules.parameters, rules.supply_max);
        if (!format) return in_transaction(i, std::move(format).error());
    }
    return {};
}

/// Checks the payments in order, each on the coins that those before it leave. Returns their fees.
Result<Amount, Rejection> check_payments(BlockView& block, Height height, const SoundFees& sound,
                                         const BlockRules& rules) {
    block.connect(0, {});
    Amount fees;
    std::vector<CoinLookup> coins;
    for (std::size_t i = 1; i < sound.size(); ++i) {
        if (rules.parameters.currency) {
            auto unused = check_ids_unused(block.transaction(i), [&](std::uint32_t output) {
                return block.exists(i, output);
            });
            if (!unused) return in_transaction(i, std::move(unused).error());
        }
        coins.clear();
        block.find_coins(i, coins);
        auto fee = check_payment(block.transaction(i), coins, height, sound[i], rules.parameters,
                                 rules.signatures);
        if (!fee) return in_transaction(i, std::move(fee).error());
        fees = sum_of_checked(fees, *fee);
        block.connect(i, coins);
    }
    return fees;
}

Result<BlockMoney, Rejection> check_claim(const Transaction& coinbase, Amount subsidy,
                                          Amount fees) {
    const Amount claimed = sum_of_checked(coinbase.outputs, &Output::amount);
    const Amount allowed = sum_of_checked(subsidy, fees);
    if (claimed > allowed) {
        return refuse_in(0, Reason::coinbase_overclaims, shown(claimed),
                         "at most " + shown(allowed));
    }
    return BlockMoney{.fees = fees,
                      .issued = checked_subtract(claimed, fees).value_or(Amount{}),
                      .destroyed = checked_subtract(fees, claimed).value_or(Amount{})};
}

}  // namespace

Result<void, Rejection> check_merkle_root(const BlockHeader& header, const MerkleRoot& root) {
    if (root == header.merkle_root) return {};
    return refuse(Reason::merkle_root_mismatch, shown(header.merkle_root), shown(root));
}

Result<BlockMoney, Rejection> check_block(BlockView& block, const ParentContext& parent,
                                          const BlockRules& rules) {
    if (auto frame = check_frame(block, parent, rules); !frame)
        return unexpected{std::move(frame).error()};
    const SoundFees sound = block.sound_fees();
    CHECK(sound.size() == block.transaction_count(), "there is one fee entry for each transaction");
    if (auto formats = check_formats(block, sound, rules); !formats)
        return unexpected{std::move(formats).error()};
    const Height height = next(parent.height);
    auto fees = check_payments(block, height, sound, rules);
    if (!fees) return unexpected{std::move(fees).error()};
    return check_claim(block.transaction(0), subsidy_at(height, rules.parameters), *fees);
}

}  // namespace bezant
