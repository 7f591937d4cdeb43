// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "study/report/blocks/report_choice.hpp"
#include "study/report/blocks/ways.hpp"

namespace bezant::report {

/// Returns the rules of docs/spec/rules.md that matter most, with the figures of this block.
[[nodiscard]] std::vector<std::string> checks_of(const ShownBlock& block,
                                                 const Parameters& parameters);

/// Prints what only a verbose report has: the search for a block's nonce, who told whom, what each
/// participant checked, and all transactions in full.
class BlockDetails {
public:
    /// The stream of the fields, the names and the ways must outlive the object.
    BlockDetails(Fields fields, const People& people, const Ways& ways, bool of_real_nodes)
        : fields_(fields), people_(people), ways_(ways), of_real_nodes_(of_real_nodes) {}

    /// Prints the hashes of the header with the first nonces, and with the one that was found.
    /// Prints nothing if the proof of work is sampled.
    void print_search(BlockIndex index, const ShownBlock& block) const;
    /// Prints the checks of a block, and from whom and when each participant accepted it.
    void print_checks(BlockIndex index, const ShownBlock& block) const;
    /// Prints each transaction of a block and the way that it took.
    void print_transactions(BlockIndex index, const ShownBlock& block) const;

private:
    void print_acceptance(BlockIndex index) const;
    [[nodiscard]] std::string origin_of(const sim::BlockHistory& history,
                                        sim::ParticipantId who) const;

    Fields fields_;
    const People& people_;
    const Ways& ways_;
    bool of_real_nodes_;
};

}  // namespace bezant::report
