// SPDX-License-Identifier: Apache-2.0
#include "core/participant/signing/machines/member_servers.hpp"

#include <algorithm>

#include "core/ledger/list_codec.hpp"
#include "core/participant/participant_state.hpp"

namespace bezant {

namespace {

std::optional<ServerAnswer> answer_in(const ServerAnswers& answers, ServerId id) {
    const auto found = answers.find(id);
    return found == answers.end() ? std::nullopt : std::optional{found->second};
}

}  // namespace

void encode(Encoder& out, const ServerTrials& trials) {
    out.text(trials.page);
    write_flag(out, trials.page_machine.has_value());
    if (trials.page_machine) out.u64(*trials.page_machine);
    out.size(trials.failures.size());
    for (const auto& [id, failure] : trials.failures) {
        out.u64(id);
        out.text(failure);
    }
}

ServerTrials decode_server_trials(Decoder& in) {
    ServerTrials trials{in.text(ServerNotice::url_bytes_max, "page")};
    if (read_flag(in, "has machine")) trials.page_machine = in.u64("id");
    trials.failures = read_map(in, "server count", MachineReport::links_max, [](Decoder& each) {
        const ServerId id = each.u64("server id");
        return std::pair{id, each.text(ServerTrials::failure_bytes_max, "failure")};
    });
    return trials;
}

std::vector<MemberServer> MemberServers::listed() const {
    std::vector<MemberServer> all;
    if (!machines_.own()) return all;
    for (ServerNotice& notice : presence_.servers()) {
        const bool is_own = notice.key == self_.wallet.key().public_key();
        const bool is_signers = position_in(chain_.signers(), notice.key).has_value();
        std::optional<MachineId> machine;
        if (is_own || is_signers)
            machine = is_own ? machines_.own().value().id : links_.machine_of(notice.key);
        for (const auto& [peer, view] : peers_.all())
            if (!machine && view.servers.own == notice && machines_.has(view.id)) machine = view.id;
        if (machine && !notice.url.empty() && all.size() < MachineReport::links_max)
            all.push_back({std::move(notice), *machine, is_own, is_signers});
    }
    return all;
}

bool MemberServers::is_linked_at_its_url(const MemberServer& server) const {
    return std::ranges::any_of(peers_.all(), [&](const auto& each) {
        const PeerView& view = each.second;
        return view.id == server.machine && view.host &&
               host_of_url(to_text(NetworkAddress{*view.host, 0})) ==
                   host_of_url(server.notice.url);
    });
}

ServerAnswers MemberServers::own_answers() const {
    ServerAnswers answers;
    if (trials_.failures.empty()) return answers;
    for (const MemberServer& server : listed()) {
        const auto tried = trials_.failures.find(server.notice.id());
        if (server.is_own || tried == trials_.failures.end()) continue;
        const bool can_tell =
            reach_of_url(server.notice.url) == UrlReach::internet || is_linked_at_its_url(server);
        answers[tried->first] = tried->second.empty() ? ServerAnswer::answered
                                : can_tell            ? ServerAnswer::silent
                                                      : ServerAnswer::elsewhere;
    }
    return answers;
}

/// Returns null if the page is on this machine, or on one whose report is unknown. The last report
/// of a signer's machine that is off still says what its network can reach.
const ServerAnswers* MemberServers::answers_of_page_machine() const {
    if (!trials_.page_machine) return nullptr;
    for (const auto& [peer, view] : peers_.all())
        if (view.id == trials_.page_machine && view.report) return &view.report->servers;
    const auto key = machines_.signer_at(*trials_.page_machine);
    const MachineReport* const report = key ? machines_.report_of(*key) : nullptr;
    return report != nullptr ? &report->servers : nullptr;
}

std::vector<MemberServer> MemberServers::judged() const {
    using enum MemberServer::State;
    std::vector<MemberServer> all = listed();
    if (all.empty()) return all;
    const ServerAnswers own = own_answers();
    std::vector<const ServerAnswers*> witnesses{&own};
    for (const MachineReport* const report : links_.reached_reports())
        witnesses.push_back(&report->servers);
    const ServerAnswers* const at_page = answers_of_page_machine();
    for (MemberServer& server : all) {
        const ServerId id = server.notice.id();
        const std::string& url = server.notice.url;
        const auto is_said = [&](ServerAnswer answer) {
            return std::ranges::any_of(
                witnesses, [&](const auto* each) { return answer_in(*each, id) == answer; });
        };
        if (trials_.failures.contains(id)) server.failure = trials_.failures.at(id);
        const bool fails_here = server.is_own && server.failure && !server.has_answered_here();
        server.is_confirmed = is_said(ServerAnswer::answered);
        if (!server.is_confirmed && (is_said(ServerAnswer::silent) || fails_here))
            server.state = silent;
        // Only the nodes of signers are known while they are off.
        if (server.is_signers && !server.is_own &&
            !presence_.absent_of({server.notice.key}).empty())
            server.state = off;
        server.has_page =
            url == trials_.page && trials_.page_machine.value_or(server.machine) == server.machine;
        server.is_usable = server.has_page || (may_ask_from(trials_.page, url) &&
                                               answer_in(at_page != nullptr ? *at_page : own, id) !=
                                                   ServerAnswer::elsewhere);
    }
    return all;
}

std::optional<std::vector<MachineId>> MemberServers::serving_machines() const {
    if (trials_.page.empty()) return std::nullopt;
    std::vector<MachineId> ids;
    for (const MemberServer& server : judged()) {
        if (server.state == MemberServer::State::works && server.is_usable &&
            (server.is_signers || server.has_page))
            ids.push_back(server.machine);
    }
    return ids;
}

}  // namespace bezant
