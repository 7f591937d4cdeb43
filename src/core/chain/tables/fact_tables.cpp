// SPDX-License-Identifier: Apache-2.0
#include "core/chain/tables/fact_tables.hpp"

#include <span>

namespace bezant {

void FactTables::add_body(BlockIndex block, std::vector<TransactionIndex> body) {
    std::size_t bytes = 0;
    for (const TransactionIndex index : body) bytes += transactions[index].bytes;
    bodies.add(block, std::move(body), bytes);
}

Block FactTables::assemble(BlockIndex block) const {
    Block result{.header = blocks[block].header, .transactions = {}};
    const std::span<const TransactionIndex> indices = bodies[block];
    result.transactions.reserve(indices.size());
    for (const TransactionIndex index : indices)
        result.transactions.push_back(transactions[index].transaction);
    return result;
}

}  // namespace bezant
