// SPDX-License-Identifier: Apache-2.0
#include "study/report/run_ledger.hpp"

#include "core/ledger/ledger_file.hpp"

namespace bezant::report {

Bytes ledger_file_of(const Archive& archive, BlockIndex tip) {
    const std::uint32_t height = archive.blocks()[tip].height.value;
    Bytes bytes;
    LedgerWriter writer{archive.parameters(), height, [&](ByteView part) {
                            bytes.insert(bytes.end(), part.begin(), part.end());
                        }};
    for (Height at{1}; at.value <= height; at = next(at)) {
        const BlockIndex block = archive.blocks().ancestor(tip, at);
        writer.add(archive.assemble(block), archive.certificate(block));
    }
    writer.finish();
    return bytes;
}

Bytes ledger_file_of(const sim::World& world) {
    return ledger_file_of(world.archive(), world.common_tip());
}

}  // namespace bezant::report
