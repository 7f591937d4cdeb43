// SPDX-License-Identifier: Apache-2.0
#include "core/participant/signing/vote_record.hpp"

#include "core/ledger/list_codec.hpp"

namespace bezant {

bool VoteRecord::has_sealed_rival(const Decision& decision) const {
    const auto last = seals.find(decision.epoch);
    return last != seals.end() && decision.block.height <= last->second.height &&
           last->second.message != vote_message(decision);
}

bool VoteRecord::has_passed(const Decision& decision) const {
    const auto is_later_in = [&](const auto& lasts) {
        const auto last = lasts.find(decision.epoch);
        return last != lasts.end() && last->second.height > decision.block.height;
    };
    return is_later_in(seals) || is_later_in(rounds);
}

bool VoteRecord::is_closed(const EpochId& epoch) const {
    return seals.contains(epoch) && seals.at(epoch).is_closed;
}

void VoteRecord::note_unknown_vote() {
    if (suspension != Suspension::no_record) suspension = Suspension::unknown_vote;
}

void VoteRecord::note_restore() {
    if (suspension == Suspension::none) suspension = Suspension::restored;
}

bool VoteRecord::covers(const Decision& decision) const {
    const auto last = seals.find(decision.epoch);
    return last != seals.end() && (decision.block.height < last->second.height ||
                                   last->second.message == vote_message(decision));
}

void VoteRecord::note_seal(const Decision& decision) {
    LastSeal& last = seals[decision.epoch];
    last.height = decision.block.height;
    last.message = vote_message(decision);
}

void VoteRecord::encode(Encoder& out) const {
    out.fields(key, static_cast<std::uint8_t>(suspension));
    out.size(seals.size());
    for (const auto& [epoch, last] : seals) {
        out.fields(epoch, last.height.value, last.message);
        write_flag(out, last.is_closed);
    }
    write_optional(out, proposal);
    if (rounds.empty()) return;
    out.size(rounds.size());
    for (const auto& [epoch, last] : rounds) {
        out.fields(epoch, last.height.value);
        write_list(out, last.ballots);
    }
}

VoteRecord VoteRecord::decode(Decoder& in, std::uint32_t version) {
    VoteRecord record{in.fixed<PublicKey>("signer"),
                      static_cast<Suspension>(in.number("suspension", 3))};
    for (std::size_t left = in.size("epoch count", EpochId::size_bytes); left > 0; --left) {
        const auto epoch = in.fixed<EpochId>("epoch");
        if (record.seals.lower_bound(epoch) != record.seals.end())
            in.fail(DecodeReason::bad_value, "epoch");
        record.seals[epoch] = {Height{in.u32("height")}, in.fixed<Hash256>("message"),
                               read_flag(in, "closed")};
    }
    record.proposal = read_optional(in, "has proposal", decode_signed_block);
    if (version == 1) return record;
    for (std::size_t left = in.size("epoch count", EpochId::size_bytes); left > 0; --left) {
        const auto epoch = in.fixed<EpochId>("epoch");
        if (record.rounds.lower_bound(epoch) != record.rounds.end())
            in.fail(DecodeReason::bad_value, "epoch");
        record.rounds[epoch] = {Height{in.u32("height")}, decode_ballots(in)};
    }
    if (record.rounds.empty()) in.fail(DecodeReason::bad_value, "epoch count");
    return record;
}

}  // namespace bezant
