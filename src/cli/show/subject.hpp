// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string_view>
#include <variant>

#include "cli/show/indexed_ledger.hpp"
#include "cli/show/names.hpp"

namespace bezant::show {

struct WholeChain {};
struct AllBlocks {};

/// What is to be shown: an overview of the chain, all its blocks, a block, a transaction, or a
/// balance.
using Subject = std::variant<WholeChain, AllBlocks, Height, Place, Holder>;

/// Finds what a word of the user means. The first of these that fits counts: a height, a name, "#"
/// and a participant's number, an address or its beginning, and the beginning of a hash or of a
/// public key. Dots at the end mark a beginning. If nothing or several things fit, the error is one
/// of usage, and has no `where`.
[[nodiscard]] Result<Subject> find_subject(std::string_view word, const IndexedLedger& ledger,
                                           const Names& names);

}  // namespace bezant::show
