// SPDX-License-Identifier: Apache-2.0
// The one list of conditions, from which status, log, explorer and metrics take theirs.
#include <algorithm>

#include "core/participant/participant_state.hpp"
#include "core/participant/signing/signed_chain.hpp"

namespace bezant {

bool SignedChain::lacks_blocks() const {
    if (chain_.mode() == CertifiedChain::Mode::halted) return false;
    if (!peers_.has_heard_any() && !voter_.signs_alone() && !self_.peers.greeted().empty())
        return true;
    if (chain_.is_rejoining() || recovery_.is_behind_record() || voter_.has_closed_epoch())
        return true;
    const std::optional<Certificate>& ahead = chain_.ahead();
    return ahead &&
           (!block_gossip_.is_fetching() ||
            ahead->decision.block.height.value > chain_.tip().height.value + blocks_behind_max);
}

std::vector<ConditionKind> SignedChain::stalls(Time now) const {
    using enum ConditionKind;
    if (chain_.mode() == CertifiedChain::Mode::halted)
        return {peers_.have_settled(chain_.proof().value().conflict) ? settled_conflict : conflict};
    const bool is_asking =
        block_gossip_.is_fetching() || (!peers_.has_heard_any() && !self_.peers.greeted().empty());
    // Without a peer of that epoch the operator cannot accept it, so she must be able to resume.
    const auto lost = recovery_.lost_epoch();
    const bool can_choose = recovery_.check_resume() || (lost && peers_.follow(*lost)) ||
                            !disputes_.followers_of_other_signers().empty();
    const bool has_named_peer_left = std::ranges::any_of(peers_.all(), [this](const auto& each) {
        return peers_.is_named(each.first) && disputes_.other_epoch_of(each.second);
    });
    const Suspension suspension = voter_.position() ? voter_.suspension() : Suspension::none;

    std::vector<ConditionKind> all;
    const auto add = [&](ConditionKind kind, bool applies) {
        if (applies) all.push_back(kind);
    };
    add(fetching, lacks_blocks() && is_asking);
    add(listening, recovery_.is_returning() && voter_.wait() == StartWait::listens);
    add(lost_consent, !chain_.is_rejoining() && voter_.has_closed_epoch() && can_choose);
    add(held_start, recovery_.awaits_operator() && can_choose);
    add(lost_blocks, lacks_blocks() && !is_asking);
    add(no_peer, !voter_.signs_alone() && !peers_.has_heard_any());
    add(no_known_peer, recovery_.start() == StartWait::awaits_peer);
    add(listening, recovery_.start() == StartWait::listens);
    add(no_record, suspension == Suspension::no_record);
    add(unknown_vote, suspension == Suspension::unknown_vote);
    add(restored, suspension == Suspension::restored);
    add(split, is_late(now) && consensus_.is_split());
    if (is_late(now)) all.push_back(lacks_running_signers() ? awaits_absent : awaits_running);
    add(superseded, recovery_.awaits_operator() || (has_named_peer_left && lacks_quorum()));
    return all;
}

/// Returns the worst that can be said of the quorum and of its links.
std::optional<Condition> SignedChain::condition_of_quorum() const {
    using enum ConditionKind;
    const Signers& all = chain_.signers();
    const Signers keys = reachable();
    const auto of_signers = [this](ConditionKind kind, const Signers& signers) {
        Condition condition{kind};
        for (const PublicKey& key : signers) condition.machines.push_back(links_.machine_of(key));
        return condition;
    };
    Signers absent = all;
    std::erase_if(absent, [&](const PublicKey& key) { return position_in(keys, key); });
    const int spare = spare_among(keys);
    if (spare < 0) return of_signers(no_quorum, absent);
    const LinkGraph::Tolerance tolerance =
        machines_.own() ? links_.tolerance(keys) : LinkGraph::Tolerance{spare};
    const bool lacks_links = tolerance.failures < std::min(spare, 1);
    const Signers apart = lacks_links ? links_.unlinked_of(keys) : Signers{};
    if (!apart.empty()) return of_signers(unlinked, apart);
    if (all.size() > 1 && (!chain_.has_rounds() || quorum_of(all.size()) == all.size()))
        return Condition{few_signers};
    if (lacks_links && all.size() > 1) return Condition{single_point, tolerance.indispensable};
    if (all.size() == 1) return of_signers(lone_signer, all);
    if (absent.empty()) return std::nullopt;
    return of_signers(spare == 0 ? no_spare : absent_signers, absent);
}

std::vector<Condition> SignedChain::conditions_of_servers() const {
    using enum ConditionKind;
    const auto serving = servers_.serving_machines();
    if (!serving) return {};
    const ServerTrials& trials = servers_.trials();
    std::vector<Condition> all;
    std::vector<MachineId> silent;
    bool has_page = !trials.page_machine;
    for (const MemberServer& server : servers_.judged()) {
        const bool works = server.state == MemberServer::State::works;
        if (server.has_page)
            has_page = has_page || works;
        else if (server.state == MemberServer::State::silent && server.is_usable)
            silent.push_back(server.machine);
        if (!works || !server.is_own || !server.failure) continue;
        if (!server.has_answered_here())
            all.push_back({own_address, {server.machine}});
        else if (!server.is_confirmed && reach_of_url(server.notice.url) == UrlReach::internet)
            all.push_back({untried, {server.machine}});
    }
    if (!silent.empty()) all.push_back({silent_server, silent});
    if (serving->empty()) {
        all.push_back({no_server});
        return all;
    }
    if (!has_page) all.push_back({no_page, {trials.page_machine.value()}});
    const Signers keys = reachable();
    if (spare_among(keys) > 0 && links_.tolerance(keys).failures > 0) {
        LinkGraph::Tolerance tolerance = links_.tolerance(keys, *serving);
        if (tolerance.failures < 1)
            all.push_back({single_server, std::move(tolerance.indispensable)});
    }
    return all;
}

// A stall hides the conditions of the quorum and of the servers, because the operator must mend the
// stall first. But a stall that only follows from a missing quorum is reported as `no_quorum`.
std::vector<Condition> SignedChain::conditions(Time now) const {
    using enum ConditionKind;
    std::vector<Condition> all;
    const auto add = [&](ConditionKind kind, std::vector<MachineId> ids) {
        if (!ids.empty()) all.push_back({kind, std::move(ids)});
    };
    const std::vector<ConditionKind> found = stalls(now);
    const ConditionKind stall = found.empty() ? none : found.front();
    const bool only_lacks_quorum = stall >= awaits_absent && lacks_quorum();
    if (stall != none && !only_lacks_quorum)
        all.push_back({stall});
    else if (auto of_quorum = condition_of_quorum())
        all.push_back(*std::move(of_quorum));
    if (stall == none && !lacks_quorum())
        std::ranges::move(conditions_of_servers(), std::back_inserter(all));
    if (stall == none && recovery_.has_only_copy())
        all.push_back({only_copy, recovery_.awaited_machines()});
    if (stall != held_start) add(other_signers, disputes_.followers_of_other_signers());
    const Disputes::Witnesses witnesses = disputes_.witnesses();
    add(old_signers, witnesses.of_old_signers);
    if (witnesses.of_old_signers.empty()) add(undone_blocks, witnesses.of_undone_blocks);
    if (floods_.held() > 0) all.push_back({flood});
    if (const auto& own = machines_.own()) {
        std::vector<MachineId> copies = report_gossip_.copies();
        std::vector<MachineId> full(own->is_disk_low ? 1 : 0, own->id);
        for (const MachineReport* const report : links_.reached_reports()) {
            for (const MachineId id : report->copies)
                if (std::ranges::count(copies, id) == 0) copies.push_back(id);
            if (report->is_disk_low) full.push_back(report->id);
        }
        add(copied_key, std::move(copies));
        add(disk, std::move(full));
        for (const auto& [id, ahead] : links_.wrong_clocks(now))
            all.push_back({clock, {id}, ahead});
    }
    std::ranges::stable_sort(all, {}, &Condition::kind);
    return all;
}

}  // namespace bezant
