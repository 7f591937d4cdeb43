// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <span>
#include <vector>

#include "core/chain/archive.hpp"
#include "core/crypto/short_hash.hpp"
#include "core/participant/message.hpp"

namespace bezant {

/// Computes the short ids of transactions within one compact block (BIP 152): 48 bits of the
/// SipHash-2-4 of the full id. The key depends on the header and the message's nonce, so nobody can
/// prepare payments with equal short ids.
class ShortIds {
public:
    ShortIds(const BlockHeader& header, std::uint64_t nonce);

    [[nodiscard]] ShortId of(const FullTransactionId& full_id) const;

private:
    ShortHashKey key_;
};

/// Returns the block in compact form, with the coinbase prefilled. The archive must hold its body.
/// Costs one short hash for each payment.
[[nodiscard]] CompactBlock make_compact_block(const Archive& archive, BlockIndex block,
                                              std::uint64_t nonce);

/// Whether the coinbase is prefilled, and every prefilled position is within the block and in
/// order. The decoder accepts no other compact blocks.
[[nodiscard]] bool is_well_formed(const CompactBlock& message);

/// A body that is being completed from a compact block, from payments that the receiver holds, and
/// from transactions sent later. Different payments may have equal short ids, so only the merkle
/// root tells whether the body is right (Archive::add_body).
class PartialBlock {
public:
    /// The message must be well formed. O(n log n) in its transactions.
    PartialBlock(const BlockHeader& header, const CompactBlock& message);

    [[nodiscard]] BlockIndex block() const { return block_; }
    [[nodiscard]] const ShortIds& short_ids() const { return short_ids_; }

    /// Puts a payment that the receiver holds in the slot with this short id, if there is one. If
    /// two payments fit the same slot, or two slots have the same id, the slot stays empty, and
    /// the transaction is requested. The result does not depend on the order of the offers. O(log
    /// n).
    void offer(TransactionIndex payment, ShortId id);

    /// Returns the empty positions, in order.
    [[nodiscard]] std::vector<std::uint32_t> missing() const;

    /// Fills the empty positions. Returns false, and fills nothing, unless there is one transaction
    /// for each of them, with the right short id.
    [[nodiscard]] bool fill(std::span<const Transaction> transactions);

    /// Whether any payment was chosen by its short id alone.
    [[nodiscard]] bool has_guesses() const { return guesses_ != 0; }

    /// All transactions in order, once none is missing.
    [[nodiscard]] std::span<const BodyPart> parts() const { return parts_; }

    [[nodiscard]] std::size_t memory_bytes() const;

private:
    enum class State : std::uint8_t { empty, guessed, ambiguous, sent };

    /// A position that is not prefilled.
    struct Slot {
        ShortId id = 0;
        std::uint32_t position = 0;
        State state = State::empty;

        [[nodiscard]] bool is_missing() const {
            return state == State::empty || state == State::ambiguous;
        }
    };

    void name_slots(const CompactBlock& message);
    void mark_equal_ids();
    void find_buckets();
    [[nodiscard]] std::size_t bucket_of(ShortId id) const;
    [[nodiscard]] std::vector<Slot*> missing_slots();

    BlockIndex block_;
    ShortIds short_ids_;
    std::vector<BodyPart> parts_;
    /// Ordered by id. Not a hash table, because a stranger chose the ids.
    std::vector<Slot> slots_;
    /// The range of ids is split into equal buckets, with about one slot each. This says where
    /// each begins in `slots_`, and where the last one ends.
    std::vector<std::uint32_t> bucket_starts_;
    std::size_t guesses_ = 0;
};

}  // namespace bezant
