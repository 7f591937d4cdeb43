// SPDX-License-Identifier: Apache-2.0
#include "node/machine_names.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace bezant::node {

namespace {

/// Returns the host and port at which a key has said that it serves wallets, or nothing.
std::string server_of(const SignedChain& chain, const PublicKey& key) {
    for (const ServerNotice& notice : chain.presence().servers()) {
        const std::size_t scheme_end = notice.url.find("://");
        if (notice.key != key || scheme_end == std::string::npos) continue;
        const std::string rest = notice.url.substr(scheme_end + 3);
        return rest.substr(0, rest.find('/'));
    }
    return {};
}

}  // namespace

MachineFacts facts_of_machine(const SignedChain& chain, MachineId id) {
    const ClubMachines& machines = chain.machines();
    MachineFacts facts{.id = id,
                       .is_own = machines.own() && machines.own()->id == id,
                       .is_admitted = machines.known().roster.admits(id)};
    if (facts.is_own) facts.key = chain.voter().key();
    if (const auto& hosts = machines.known().hosts; hosts.contains(id))
        facts.address = to_text(hosts.at(id));
    for (const auto& [peer, view] : chain.peers().all()) {
        if (view.id != id) continue;
        facts.is_connected = !view.is_quiet();
        if (view.report) facts.key = view.report->key;
        if (view.host) facts.address = to_text(*view.host);
    }
    for (const PublicKey& key : chain.certified().signers()) {
        if (chain.links().machine_of(key) != id) continue;
        facts.key = key;
        facts.is_signers = true;
        if (facts.address.empty()) facts.address = server_of(chain, key);
    }
    return facts;
}

std::vector<MachineFacts> all_machines(const SignedChain& chain) {
    std::vector<MachineFacts> all;
    const auto add = [&](MachineId id) {
        if (std::ranges::count(all, id, &MachineFacts::id) == 0)
            all.push_back(facts_of_machine(chain, id));
    };
    if (const auto& own = chain.machines().own()) add(own->id);
    for (const PublicKey& key : chain.certified().signers()) add(chain.links().machine_of(key));
    for (const auto& [id, entry] : chain.machines().known().roster.entries)
        if (entry.is_admitted) add(id);
    for (const auto& [peer, view] : chain.peers().all()) add(view.id);
    return all;
}

std::string name_of(const MachineFacts& machine) {
    if (machine.is_own) return "this machine";
    const std::string name = machine.is_signers ? "signer " + short_keys({machine.key.value()})
                                                : "machine " + machine_id_text(machine.id);
    return machine.address.empty() ? name : fmt::format("{} ({})", machine.address, name);
}

std::string names_of(const SignedChain& chain, std::span<const MachineId> ids) {
    constexpr std::size_t named_max = signers_max;
    std::string text;
    for (std::size_t i = 0; i < ids.size(); ++i) {
        if (i == named_max) return fmt::format("{} and {} more", text, ids.size() - i);
        if (i > 0) text += i + 1 == ids.size() ? " and " : ", ";
        text += name_of(facts_of_machine(chain, ids[i]));
    }
    return text;
}

std::string names_of_signers(const SignedChain& chain, const Signers& keys) {
    std::vector<MachineId> ids;
    for (const PublicKey& key : keys) ids.push_back(chain.links().machine_of(key));
    return names_of(chain, ids);
}

}  // namespace bezant::node
