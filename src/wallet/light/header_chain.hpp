// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <deque>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <vector>

#include "wallet/light/checkpoint.hpp"

namespace bezant::light {

/// One chain of checked headers, of which little is kept: the tip, a checkpoint every thousand
/// blocks, and the hashes of blocks with payments. So half a million blocks take 100 kB. A fork is
/// followed from the checkpoint before it, which has all that is needed to check later headers. An
/// old block is proved by the headers up to the next known hash. The hashes of headers that this
/// object has checked stay in memory.
class HeaderChain {
public:
    static constexpr std::uint32_t checkpoint_interval = 1'000;

    /// Starts at the genesis block, or at a checkpoint that is trusted.
    explicit HeaderChain(const Parameters& parameters, const std::optional<Checkpoint>& start = {});

    [[nodiscard]] const Checkpoint& tip() const { return tip_; }
    /// The height from which the headers were checked: that of the trusted checkpoint, or 0.
    [[nodiscard]] Height start() const { return start_; }
    /// The height of the last block that may confirm payments. With the difficulty rule `realtime`
    /// a late block may cost nearly no work, so it counts only once a usual block follows it.
    [[nodiscard]] Height firm_height() const { return firm_; }
    /// The recent average work of a block, in hashes, against which confirmations are weighed.
    [[nodiscard]] double usual_work() const { return usual_work_.back(); }
    /// Returns the work of the blocks from this height to the tip, in hashes. For a height below
    /// the newest thousand blocks, it may leave out the blocks up to the next checkpoint.
    [[nodiscard]] double work_from(Height height) const;

    /// Checks a child of the tip by all rules of headers, and makes it the tip.
    [[nodiscard]] Result<void, Rejection> add(const BlockHeader& header, Time now,
                                              const Parameters& parameters);

    /// Returns nothing above the tip, and for a block whose hash is not kept.
    [[nodiscard]] std::optional<BlockHash> hash_at(Height height) const;
    [[nodiscard]] bool has(const BlockName& block) const {
        return hash_at(block.height) == block.hash;
    }
    /// Returns the first height from `height` on whose hash is kept. `height` must not pass the
    /// tip.
    [[nodiscard]] Height next_known(Height height) const;
    /// Keeps the hashes of a block and of the headers after it, if these lead to a known hash.
    /// Returns whether they do.
    [[nodiscard]] bool link(const BlockName& block, std::span<const BlockHeader> headers);

    /// Keeps the hashes of an earlier state of this chain, which has only grown since then.
    void take_hashes_of(HeaderChain earlier) {
        older_.swap(earlier.older_);
        older_.merge(earlier.older_);
    }

    /// Returns the tip and then checkpoints at growing distances, down to genesis.
    [[nodiscard]] std::vector<BlockName> locator() const;
    /// Returns the chain up to its last checkpoint at or below this height.
    [[nodiscard]] HeaderChain cut_at(Height height) const;
    /// Returns the last checkpoint at least `depth` blocks below the tip, or else the start.
    [[nodiscard]] const Checkpoint& checkpoint_below(std::uint32_t depth) const;

    /// Writes the chain with the hashes of these heights, as far as it has them.
    void encode(Encoder& out, const std::set<Height>& kept) const;
    [[nodiscard]] static HeaderChain decode(Decoder& in, const Parameters& parameters);
    /// These write and read the *weights*: the usual work, and the work of each newest block. Files
    /// of version 1 lack them, so `decode` estimates them.
    void encode_weights(Encoder& out) const;
    void decode_weights(Decoder& in);

private:
    void estimate_weights();

    std::vector<Checkpoint> checkpoints_;  ///< by height, genesis first
    Checkpoint tip_;
    Height start_;
    Height firm_;
    std::map<Height, BlockHash> older_;  ///< single hashes from the file, and from `link`
    std::vector<BlockHash> newest_;      ///< of consecutive blocks up to the tip; never empty
    std::vector<double> usual_work_;     ///< at each checkpoint, and then at the tip
    std::deque<double> newest_work_;     ///< of up to 1,000 blocks, from the tip down
};

}  // namespace bezant::light
