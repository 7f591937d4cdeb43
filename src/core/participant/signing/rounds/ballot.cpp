// SPDX-License-Identifier: Apache-2.0
#include "core/participant/signing/rounds/ballot.hpp"

#include <algorithm>
#include <utility>

#include "core/ledger/list_codec.hpp"

namespace bezant {

namespace {

Ballot decode_ballot(Decoder& in) {
    const auto phase =
        static_cast<VotePhase>(in.number("phase", std::to_underlying(VotePhase::seal)));
    const auto round =
        static_cast<RoundNumber>(in.number("round", phase == VotePhase::seal ? 0 : round_max));
    auto [decision, votes] = decode_certificate(in);
    const bool names_block = !decision.block.hash.is_zero() || decision.is_handover();
    if (votes.empty() || decision.is_forced() || names_block == (phase == VotePhase::wish))
        in.fail(DecodeReason::bad_value, "ballot");
    return {phase, round, std::move(decision), std::move(votes)};
}

}  // namespace

Hash256 BallotTopic::message() const {
    if (phase == VotePhase::seal) return subject;
    Bytes bytes;
    Encoder{bytes}.fields(subject, std::to_underlying(phase), round);
    return tagged_hash("bezant/round", bytes);
}

bool has_valid_signatures(const Ballot& ballot, const Signers& signers,
                          SignatureVerifier& verifier) {
    const Hash256 message = ballot.topic().message();
    return std::ranges::all_of(ballot.votes, [&](const auto& vote) {
        return vote.first < signers.size() &&
               verifier.is_valid(signers[vote.first], message, vote.second);
    });
}

void encode(Encoder& out, const Ballot& ballot) {
    out.size(std::to_underlying(ballot.phase));
    out.size(ballot.round);
    encode(out, Certificate{ballot.decision, ballot.votes});
}

std::vector<Ballot> decode_ballots(Decoder& in) {
    return read_list(in, "ballot count", ballots_max, decode_ballot);
}

}  // namespace bezant
