// SPDX-License-Identifier: Apache-2.0
#include "core/participant/blocks/header_presync.hpp"

#include <algorithm>

#include "core/participant/message.hpp"

namespace bezant {

HeaderPresync::HeaderPresync(BlockIndex start, const Archive& archive)
    : start_(start),
      end_(archive.blocks()[start].hash),
      recent_(start, archive.blocks(), archive.context_of(start).realtime, archive.parameters()),
      work_(archive.blocks()[start].work),
      confirmed_end_(end_) {}

Result<void, Rejection> HeaderPresync::check(std::span<const BlockHeader> headers,
                                             const Parameters& parameters) {
    for (const BlockHeader& header : headers) {
        if (auto good = append(header, parameters); !good) return good;
    }
    if (headers.size() == headers_per_message_max && !is_full()) marks_.push_back(end_);
    return {};
}

Result<void, Rejection> HeaderPresync::append(const BlockHeader& header,
                                              const Parameters& parameters) {
    if (auto valid = check_header(header, recent_.context(), parameters); !valid) return valid;
    end_ = block_hash(header);
    recent_.add(header, parameters);
    work_ = checked_add(work_, claimed_work(header)).value_or(Uint256::max());
    ++seen_;
    return {};
}

bool HeaderPresync::confirms(std::span<const BlockHeader> headers) {
    if (confirmed_ == marks_.size() || headers.size() != headers_per_message_max ||
        headers.front().previous != confirmed_end_ ||
        block_hash(headers.back()) != marks_[confirmed_])
        return false;
    confirmed_end_ = marks_[confirmed_++];
    return true;
}

}  // namespace bezant
