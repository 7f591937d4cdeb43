// SPDX-License-Identifier: Apache-2.0
#include "core/participant/signing/vote_record.hpp"

#include "core/ledger/list_codec.hpp"

namespace bezant {

bool VoteRecord::allows(const Decision& decision) const {
    if (doubt != Doubt::none) return false;
    const auto last = votes.find(decision.epoch);
    if (last == votes.end()) return true;
    return !last->second.is_closed && (decision.block.height > last->second.height ||
                                       last->second.message == vote_message(decision));
}

bool VoteRecord::covers(const Decision& decision) const {
    const auto last = votes.find(decision.epoch);
    return last != votes.end() && (decision.block.height < last->second.height ||
                                   last->second.message == vote_message(decision));
}

void VoteRecord::note(const Decision& decision) {
    LastVote& last = votes[decision.epoch];
    last.height = decision.block.height;
    last.message = vote_message(decision);
}

void VoteRecord::encode(Encoder& out) const {
    out.fields(key, static_cast<std::uint8_t>(doubt));
    out.size(votes.size());
    for (const auto& [epoch, last] : votes) {
        out.fields(epoch, last.height.value, last.message);
        write_flag(out, last.is_closed);
    }
    write_optional(out, proposal);
}

VoteRecord VoteRecord::decode(Decoder& in) {
    VoteRecord record{in.fixed<PublicKey>("signer"), static_cast<Doubt>(in.number("doubt", 2))};
    for (std::size_t left = in.size("epoch count", EpochId::size_bytes); left > 0; --left) {
        const auto epoch = in.fixed<EpochId>("epoch");
        if (record.votes.lower_bound(epoch) != record.votes.end())
            in.fail(DecodeReason::bad_value, "epoch");
        record.votes[epoch] = {Height{in.u32("height")}, in.fixed<Hash256>("message"),
                               read_flag(in, "closed")};
    }
    record.proposal = read_optional(in, "has proposal", decode_signed_block);
    return record;
}

}  // namespace bezant
