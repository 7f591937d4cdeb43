// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <array>
#include <cstdint>
#include <deque>
#include <map>
#include <optional>

#include "node/stratum/work_source.hpp"

namespace bezant::stratum {

/// A header in the format of getwork (docs/spec/formats.md, "Work for mining programs"): padded to
/// the two blocks that SHA-256 reads, with each group of four bytes reversed.
using GetworkData = std::array<Byte, 128>;

/// Converts a header to this format.
[[nodiscard]] GetworkData getwork_data(const BlockHeader& header);
/// Reads the header in data of this format. The padding is ignored. Returns nothing if the length
/// is wrong.
[[nodiscard]] std::optional<BlockHeader> header_in_getwork_data(ByteView data);

/// Gives out headers to mine, each with its own extranonce, and recognizes the latest ones by their
/// merkle roots.
class GetworkSource {
public:
    /// The node must outlive this object.
    explicit GetworkSource(node::RunningNode& node) : works_(node) {}

    struct Issued {
        BlockHeader header;
        Uint256 target;
    };
    /// A new header on the current tip.
    [[nodiscard]] Issued issue();

    /// The block that belongs to a mined header, with the header's time and nonce. Returns nothing
    /// if the header was not given out here, if newer ones have replaced it, or if the tip has
    /// changed.
    [[nodiscard]] std::optional<Block> find(const BlockHeader& header);

private:
    struct Source {
        std::uint64_t work = 0;
        Extranonce extranonce{};
    };

    WorkSource works_;
    std::uint64_t issued_count_ = 0;
    std::map<MerkleRoot, Source> sources_;
    std::deque<MerkleRoot> order_;  ///< the keys of `sources_`, oldest first
};

}  // namespace bezant::stratum
