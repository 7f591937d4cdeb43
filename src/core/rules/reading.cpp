// SPDX-License-Identifier: Apache-2.0
#include "core/rules/reading.hpp"

#include <utility>

#include "core/rules/refusal.hpp"

namespace bezant {

Rejection malformed_block(const DecodeError& error) {
    return refuse(Reason::malformed_block, to_text(error), "a block's bytes").error();
}

Rejection malformed_transaction(const DecodeError& error) {
    return refuse(Reason::malformed_transaction, to_text(error), "a transaction's bytes").error();
}

Result<Block, Rejection> read_block(ByteView bytes) {
    auto block = block_from_bytes(bytes);
    if (!block) return unexpected{malformed_block(block.error())};
    return std::move(*block);
}

Result<Transaction, Rejection> read_transaction(ByteView bytes) {
    auto transaction = transaction_from_bytes(bytes);
    if (!transaction) return unexpected{malformed_transaction(transaction.error())};
    return std::move(*transaction);
}

}  // namespace bezant
