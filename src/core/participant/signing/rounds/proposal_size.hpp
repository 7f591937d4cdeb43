// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <optional>

#include "core/base/time.hpp"

namespace bezant {

/// Learns how many bytes of payments a signer can propose, so that her block does not outlast its
/// round (docs/design/signed.md, "Overload"). It is a policy of each signer, and no rule.
///
/// It tells the delay that a block causes from the
/// delay that distance causes: a small block shows the *base time* of a height, and what a larger
/// one takes beyond that is its transfer. So far signers get large blocks, and narrow links small
/// ones.
class ProposalSize {
public:
    /// The limit never falls below this. A block of up to twice as much is small.
    static constexpr std::size_t least_bytes = 1'000;
    /// The limit once the base time is known.
    static constexpr std::size_t first_bytes = 16'000;

    explicit ProposalSize(Duration round_timeout) : round_timeout_(round_timeout) {}

    [[nodiscard]] std::size_t limit() const { return base_ ? limit_ : least_bytes; }
    /// Notes how long a height has lasted after the signer proposed so many bytes of payments, and
    /// whether it has ended with her block.
    void note_own(std::size_t bytes, Duration took, bool was_decided);
    /// Notes the same of another signer's block. That only gives a first base time, because signers
    /// differ in distance and links.
    void note_other(std::size_t bytes, Duration took);

private:
    Duration round_timeout_;
    std::size_t limit_ = first_bytes;
    std::optional<Duration> base_;
    std::optional<Duration> last_small_;  ///< what the last small block took
};

}  // namespace bezant
