// SPDX-License-Identifier: Apache-2.0
#include "core/chain/ledger_verification.hpp"

#include <utility>

#include "core/rules/reading.hpp"

namespace bezant {

namespace {

LedgerViolation frame_violation(const DecodeError& error) {
    return {{}, {}, {}, std::string{to_text(error.reason)}, to_text(error)};
}

LedgerViolation unread_block(const DecodeError& error, Height height) {
    return {height, {}, {}, std::string{to_text(error.reason)}, to_text(malformed_block(error))};
}

}  // namespace

Result<LedgerAccount, LedgerViolation> verify_ledger(
    ByteSource file, SignatureVerifier& signatures,
    const std::function<void(Height, std::uint32_t block_count)>& progress) {
    auto reader = LedgerReader::open(std::move(file));
    if (!reader) return unexpected(frame_violation(reader.error()));
    ChainVerification chain{reader->parameters(), signatures};
    for (Height height{1}; reader->blocks_left() > 0; height = next(height)) {
        const auto entry = reader->next_block();
        if (!entry) return unexpected(unread_block(entry.error(), height));
        if (auto added = chain.add(entry->block, entry->certificate); !added)
            return unexpected(added.error());
        if (progress) progress(height, reader->block_count());
    }
    if (auto checked = reader->check_trailer(); !checked)
        return unexpected(frame_violation(checked.error()));
    return chain.close();
}

}  // namespace bezant
