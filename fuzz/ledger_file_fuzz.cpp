// SPDX-License-Identifier: Apache-2.0
// Checks that any bytes are either refused, with an offset inside them, or are what the writer
// makes of their content. The checksum is compared only where it is right, because a fuzzer cannot
// guess it.
#include <vector>

#include "core/base/check.hpp"
#include "core/ledger/ledger_file.hpp"

namespace {

using bezant::Bytes;
using bezant::ByteView;

Bytes written(const bezant::Parameters& parameters,
              const std::vector<bezant::LedgerBlock>& blocks) {
    Bytes file;
    bezant::LedgerWriter writer{
        parameters, static_cast<std::uint32_t>(blocks.size()),
        [&](ByteView piece) { file.insert(file.end(), piece.begin(), piece.end()); }};
    for (const bezant::LedgerBlock& block : blocks) writer.add(block.block, block.certificate);
    writer.finish();
    return file;
}

void expect_within(const bezant::DecodeError& error, std::size_t size) {
    CHECK(error.offset <= size, "the offset of an error is inside the input");
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    const ByteView file{data, size};
    auto reader = bezant::LedgerReader::open(file);
    if (!reader) {
        expect_within(reader.error(), size);
        return 0;
    }
    std::vector<bezant::LedgerBlock> blocks;
    while (reader->blocks_left() > 0) {
        auto next = reader->next_block();
        if (!next) {
            expect_within(next.error(), size);
            return 0;
        }
        blocks.push_back(*std::move(next));
    }
    const Bytes again = written(reader->parameters(), blocks);
    const bool is_whole = reader->check_trailer().has_value();
    const std::size_t compared = again.size() - (is_whole ? 0 : bezant::Hash256::size());
    CHECK(size >= compared, "nothing outside the input was read");
    CHECK(std::ranges::equal(ByteView{again}.first(compared), file.first(compared)),
          "a ledger has one encoding");
    CHECK(!is_whole || size == again.size(), "nothing follows the checksum");
    return 0;
}
