// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/bytes.hpp"
#include "core/base/result.hpp"
#include "core/ledger/block.hpp"
#include "core/ledger/codec.hpp"
#include "core/rules/reason.hpp"

namespace bezant {

/// Returns the rejection malformed_block or malformed_transaction for an error of the decoder.
[[nodiscard]] Rejection malformed_block(const DecodeError& error);
[[nodiscard]] Rejection malformed_transaction(const DecodeError& error);

/// Decodes a block. The rejection malformed_block names the field and the offset that are wrong.
[[nodiscard]] Result<Block, Rejection> read_block(ByteView bytes);

/// Decodes a transaction. The rejection malformed_transaction names the field and the offset at
/// violation.
[[nodiscard]] Result<Transaction, Rejection> read_transaction(ByteView bytes);

}  // namespace bezant
