// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <variant>

#include "sim/attack.hpp"

namespace bezant::sim {

/// Lets an attack give up if what it waits for does not happen, as when its victim is gone for
/// good. Otherwise the run would never end.
class Patience {
public:
    /// The patience lasts for this many blocks.
    explicit Patience(std::uint64_t blocks = 100) : blocks_max_(blocks) {}

    /// Patience for `blocks` blocks of miners with this share of the hash rate. Bad luck ends it
    /// less than once in 10^12 runs.
    static Patience for_blocks(std::uint32_t blocks, PartsPerMillion share) {
        const std::uint64_t expected = 40 + std::uint64_t{5} * blocks;
        return share == 0 ? Patience{} : Patience{expected * one_million / share};
    }

    /// To be called with each notice. Returns true if too many blocks were found since the last
    /// fault, and since the last call of `renew`.
    [[nodiscard]] bool is_over(const AttackControl& control, const Notice& notice) {
        if (!std::holds_alternative<BlockMined>(notice)) return false;
        blocks_ = control.faults_to_come() ? 0 : blocks_ + 1;
        return blocks_ > blocks_max_;
    }
    /// Tells that the attack has made progress.
    void renew() { blocks_ = 0; }

private:
    std::uint64_t blocks_max_;
    std::uint64_t blocks_ = 0;
};

}  // namespace bezant::sim
