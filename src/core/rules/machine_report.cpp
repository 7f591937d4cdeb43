// SPDX-License-Identifier: Apache-2.0
#include "core/rules/machine_report.hpp"

#include "core/ledger/list_codec.hpp"

namespace bezant {

namespace {

void encode_unsigned(Encoder& out, const MachineReport& report) {
    out.fields(report.key, report.id, report.number, report.run, report.outbid_run, report.epoch);
    for (const bool flag : {report.is_signing, report.is_in_quorum, report.is_disk_low})
        write_flag(out, flag);
    out.size(report.copies.size());
    for (const MachineId id : report.copies) out.u64(id);
    out.size(report.links.size());
    for (const auto& [id, ahead] : report.links) out.fields(id, static_cast<std::uint64_t>(ahead));
    out.size(report.servers.size());
    for (const auto& [id, answer] : report.servers)
        out.fields(id, static_cast<std::uint8_t>(answer));
    encode(out, report.roster);
}

Hash256 message_of_report(const MachineReport& report, const BlockHash& genesis) {
    Bytes bytes;
    Encoder out{bytes};
    out.fields(genesis);
    encode_unsigned(out, report);
    return tagged_hash("bezant/machine", bytes);
}

std::pair<MachineId, std::int64_t> decode_link(Decoder& in) {
    const MachineId id = in.u64("linked id");
    const auto ahead = static_cast<std::int64_t>(in.u64("clock"));
    if (ahead > MachineReport::clock_seconds_max || ahead < -MachineReport::clock_seconds_max)
        in.fail(DecodeReason::bad_value, "clock");
    return {id, ahead};
}

std::pair<ServerId, ServerAnswer> decode_answer(Decoder& in) {
    const ServerId id = in.u64("server id");
    return {id, static_cast<ServerAnswer>(
                    in.number("answer", static_cast<std::uint64_t>(ServerAnswer::elsewhere)))};
}

}  // namespace

MachineReport MachineReport::signed_by(const Signer& signer, const BlockHash& genesis) const {
    MachineReport report = *this;
    report.signature = signer.sign(message_of_report(*this, genesis).view());
    return report;
}

bool MachineReport::is_valid(const BlockHash& genesis) const {
    return verify(key, message_of_report(*this, genesis).view(), signature);
}

void encode(Encoder& out, const MachineReport& report) {
    encode_unsigned(out, report);
    out.fields(report.signature);
}

MachineReport decode_machine_report(Decoder& in) {
    return {.key = in.fixed<PublicKey>("key"),
            .id = in.u64("id"),
            .number = in.u64("number"),
            .run = in.u64("run"),
            .outbid_run = in.u64("outbid run"),
            .epoch = in.fixed<EpochId>("epoch"),
            .is_signing = read_flag(in, "is signing"),
            .is_in_quorum = read_flag(in, "is in quorum"),
            .is_disk_low = read_flag(in, "is disk low"),
            .copies = read_list(in, "copy count", MachineReport::copies_max,
                                [](Decoder& each) { return each.u64("copied id"); }),
            .links = read_map(in, "link count", MachineReport::links_max, decode_link),
            .servers = read_map(in, "server count", MachineReport::links_max, decode_answer),
            .roster = decode_roster(in),
            .signature = in.fixed<Signature>("signature")};
}

}  // namespace bezant
