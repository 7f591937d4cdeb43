// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/ledger/codec.hpp"
#include "core/ledger/parameters.hpp"

namespace bezant {

// A ledger states its rules beside its genesis block, and people know a network by that block's
// hash. These functions say how far the block backs the statement. They take valid parameters. See
// docs/spec/formats.md, "Genesis block".

/// Whether blocks need not prove their work. Encoded parameters say so by a mark in the schedule.
[[nodiscard]] inline bool is_sampled(const Parameters& parameters) {
    return parameters.proof_of_work == ProofOfWork::sampled;
}

/// Like decode_parameters, but it accepts the mark of sampled work, which switches a rule off. So
/// parameters with the mark fail with bad_value unless their genesis block commits to them, mark
/// included: nobody can add it to a real network. Only the reader of ledger files may call this.
[[nodiscard]] Parameters decode_marked_parameters(Decoder& in);

/// Whether the genesis block commits to these rules with sampled work, whether or not the
/// parameters still have the mark.
[[nodiscard]] bool has_sampled_genesis(Parameters parameters);

/// Whether the genesis block shows that the stated rules are not those of its network.
///
/// Classes, and simulations of early releases, have genesis blocks that do not commit to their
/// rules. These networks are mined and have a built-in name. So a missing commitment is tolerated
/// for such parameters, unless the block is that of `main`, or the mark of
/// sampled work was removed. Anybody can change tolerated rules: a caller that accepts them must
/// tell its user if commits_to_rules is false.
[[nodiscard]] bool contradicts_genesis(const Parameters& parameters);

}  // namespace bezant
