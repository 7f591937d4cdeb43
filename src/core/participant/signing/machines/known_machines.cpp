// SPDX-License-Identifier: Apache-2.0
#include "core/participant/signing/machines/known_machines.hpp"

#include "core/ledger/list_codec.hpp"

namespace bezant {

void encode(Encoder& out, const KnownMachines& known) {
    encode(out, known.roster);
    out.size(known.reports.size());
    for (const auto& [key, report] : known.reports) encode(out, report);
    out.size(known.hosts.size());
    for (const auto& [id, host] : known.hosts) out.fields(id, host);
}

KnownMachines decode_known_machines(Decoder& in) {
    const auto read_report = [](Decoder& each) {
        MachineReport report = decode_machine_report(each);
        const PublicKey key = report.key;
        return std::pair{key, std::move(report)};
    };
    const auto read_host = [](Decoder& each) {
        return std::pair<MachineId, Host>{each.u64("id"), each.fixed<Host>("host")};
    };
    return {decode_roster(in),
            read_map(in, "report count", KnownMachines::reports_max, read_report),
            read_map(in, "host count", KnownMachines::hosts_max, read_host)};
}

}  // namespace bezant
