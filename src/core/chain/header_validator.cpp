// SPDX-License-Identifier: Apache-2.0
#include "core/chain/header_validator.hpp"

#include <cstddef>
#include <cstdint>
#include "core/chain/recent_headers.hpp"

namespace bezant {

const Rejection* HeaderValidator::violation(BlockIndex block) {
    return violations_.violation(block, blocks_, [this](BlockIndex next) {
        return check(blocks_[next].header, blocks_[next].parent);
    });
}

Result<void, Rejection> HeaderValidator::check(const BlockHeader& header, BlockIndex parent) const {
    return check_header(header, context_of(parent), parameters_);
}

ParentContext HeaderValidator::context_of(BlockIndex parent) const {
    return RecentHeaders{parent, blocks_, parameters_}.context();
}

}  // namespace bezant
