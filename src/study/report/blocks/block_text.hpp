// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <span>
#include <vector>

#include "core/chain/archive.hpp"
#include "study/report/blocks/payment_text.hpp"

namespace bezant::report {

/// How much a report shows.
enum class Detail : std::uint8_t {
    brief,  ///< a mined block takes two lines and its payments
    usual,  ///< keys are shortened, and some fields are left out
    full,
};

/// A valid block, with all that its text needs. It refers to the header and the transactions.
struct ShownBlock {
    Height height;
    const BlockHeader& header;
    std::vector<SpendingTransaction> transactions;  ///< the coinbase first
    Archive::Sums sums;
    Signers signed_by{};

    [[nodiscard]] std::span<const SpendingTransaction> payments() const {
        return std::span{transactions}.subspan(1);
    }
};

/// The block must have been found valid, and its body must be in memory.
[[nodiscard]] ShownBlock shown_block(const Archive& archive, BlockIndex block);

/// These return hexadecimal digits: of a valid header's target, and of its hash with this nonce.
[[nodiscard]] std::string target_digits(const BlockHeader& header);
[[nodiscard]] std::string hash_digits(BlockHeader header, std::uint32_t nonce);

/// Prints two lines of a mined block: the beginnings of its hash, of its hash pointer and of the
/// miner's key, its nonce, and what the miner earns.
void print_brief_head(const Fields& fields, std::string_view title, const ShownBlock& block,
                      const NameOf& name_of, std::string_view reward);

/// Prints these for a block of the main chain, and a line for each payment.
void print_brief_block(const Fields& fields, const ShownBlock& block, const NameOf& name_of);

/// Prints the hash, the target and the other fields of the header. Where the hash need not meet a
/// target, it says why.
void print_block_header(const Fields& fields, const ShownBlock& block, const Parameters& parameters,
                        Detail detail);

/// Prints the miner with its public key, the reward, and a line for each payment.
void print_block_body(const Fields& fields, const ShownBlock& block, const NameOf& name_of,
                      Detail detail, const std::optional<Currency>& currency = {});

}  // namespace bezant::report
