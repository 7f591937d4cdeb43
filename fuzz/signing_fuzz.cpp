// SPDX-License-Identifier: Apache-2.0
// Checks that any bytes are either refused, or are the one encoding of a message or file of
// signers. The first byte says of which. What is read goes through the checks of epochs and
// signatures.
#include "core/base/check.hpp"
#include "core/participant/signing/signing_messages.hpp"
#include "core/participant/signing/vote_record.hpp"
#include "core/rules/signer_files.hpp"

namespace bezant {

namespace {

/// Leaves the frame out, since no mutation would pass its checksum.
template <class Content, std::uint32_t version = 1>
auto read_content(ByteView bytes) {
    auto content = whole(
        bytes, +[](Decoder& in) {
            if constexpr (HasVersions<Content>)
                return Content::decode(in, version);
            else
                return Content::decode(in);
        });
    if (!content) return content;
    Bytes again;
    Encoder out{again};
    content->encode(out);
    CHECK(std::ranges::equal(again, bytes), "a file has one encoding");
    CHECK(content_in<Content>(file_with(*content)), "a written file can be read");
    return content;
}

}  // namespace

// NOLINTNEXTLINE(readability-identifier-naming): libFuzzer's name
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    if (size == 0) return 0;
    const ByteView bytes{data + 1, size - 1};
    if (data[0] == 'V') {
        std::ignore = read_content<VoteRecord>(bytes);
    } else if (data[0] == 'W') {
        std::ignore = read_content<VoteRecord, 2>(bytes);
    } else if (data[0] == 'A') {
        std::ignore = read_content<Consent>(bytes);
    } else if (data[0] == 'H') {
        if (const auto change = read_content<SignerChange>(bytes))
            CHECK(!change->awaited().empty() ||
                      change->approvals.size() >= quorum_of(change->current.size()),
                  "a change needs a quorum");
    } else if (data[0] == 'C') {
        if (const auto proof = read_content<ConflictProof>(bytes))
            CHECK(proof->culprits().empty() ||
                      proof->conflict.one.decision != proof->conflict.other.decision,
                  "one decision blames nobody");
    } else if (const auto message = whole(bytes, decode_signing_content)) {
        CHECK(std::ranges::equal(encoded(*message), bytes), "a message has one encoding");
    }
    return 0;
}

}  // namespace bezant
