// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <set>

#include "core/participant/signing/rounds/height_rounds.hpp"

namespace bezant {

/// What one peer has of a height's votes and blocks, so that each is sent to it once. Its size is
/// bounded by that of the tally. A node sends votes only for blocks that it holds.
class VoteRelay {
public:
    /// The votes that are due for the peer.
    struct Due {
        std::vector<Ballot> ballots;
        bool has_withheld = false;  ///< a `flush` would send more
    };

    /// Notes that the peer has sent this ballot, and so holds its block. Call it after the tally
    /// has taken the news.
    void note_received(const Ballot& ballot, const VoteTally& tally);

    /// Returns the votes that the peer lacks, and counts them as sent. It withholds those of the
    /// signers in `direct`, who send to the peer themselves, and those of other signers than `own`
    /// beyond the next round, of which a dishonest one can make any number.
    [[nodiscard]] Due take_due(const HeightRounds& rounds, std::optional<std::size_t> own,
                               SignerSet direct);
    /// Does that for heartbeats only.
    [[nodiscard]] std::vector<Ballot> take_heartbeats(const HeightRounds& rounds);
    /// Returns all that the peer lacks, and counts it as sent. That has each quorum once as a
    /// whole, because the peer may have dropped the second vote of a signer who has made two.
    /// Heartbeats are left out.
    [[nodiscard]] Due flush(const HeightRounds& rounds);

    /// Whether the peer has shown that it holds the block, and was not asked for it yet.
    [[nodiscard]] bool may_be_asked(const Hash256& subject) const;
    [[nodiscard]] bool was_asked(const Hash256& subject) const { return asked_.contains(subject); }
    void note_asked(const Hash256& subject) { asked_.insert(subject); }
    /// Whether the peer has shown that it holds the block.
    [[nodiscard]] bool holds(const Hash256& subject) const;
    /// Notes that the peer gets a block that it has asked for. Returns false the second time.
    bool note_served(const Hash256& subject) { return served_.insert(subject).second; }

private:
    struct Known {
        SignerSet voters;
        bool has_whole_quorum = false;
        bool was_received = false;
    };

    [[nodiscard]] Due take(const HeightRounds& rounds, const auto& is_due);

    std::map<BallotTopic, Known> known_;  ///< only of topics that the tally has
    std::set<Hash256> asked_;
    std::set<Hash256> served_;
};

}  // namespace bezant
