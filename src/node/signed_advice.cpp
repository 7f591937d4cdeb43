// SPDX-License-Identifier: Apache-2.0
#include "node/signed_advice.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cstdlib>

#include "node/condition_table.hpp"
#include "node/machine_names.hpp"

namespace bezant::node {

namespace {

constexpr std::string_view way_to_accept =
    "only if your club has announced that handover, run 'bezant signers accept' with its "
    "invitation";

/// Returns a further sentence on the last resort, or nothing while the outage is young.
std::string last_resort(const SignedChain& chain, std::string_view when) {
    if (chain.outage() < outage_before_force) return {};
    return fmt::format(". {}, {}", when,
                       chain.epochs().handovers().size() < handovers_max
                           ? "run 'bezant signers force'"
                           : "create a new network, because this chain has had all its handovers");
}

std::string advice_on_conflict(const SignedChain& chain, bool is_settled) {
    const Equivocation& conflict = chain.certified().proof().value().conflict;
    return fmt::format(
        "{}, so no further block counts{}",
        conflict_text(chain.epochs().culprits_of(conflict), conflict),
        is_settled
            ? " here. The other nodes go on with later signers: ask one of their owners for the "
              "club's invitation, and run 'bezant signers accept' with it"
            : ". The proof is conflict.bzc in the data folder. Connect the other members' nodes, "
              "which may go on with later signers. If none does, the club must choose one history, "
              "as the manual's page \"Signers\" describes" +
                  last_resort(chain, "On a node that has this history"));
}

/// A key that has left the present epoch cannot tell whether the club has signed blocks elsewhere.
std::string advice_on_lost_blocks(const SignedChain& chain) {
    return (chain.recovery().lost_epoch() && !chain.recovery().has_proof_of_later_blocks()
                ? "this key has accepted a forced handover, so this node may lack signed blocks: "
                  "start and connect a node that has the club's chain"
                : "this node lacks signed blocks: start and connect a node that has them") +
           last_resort(chain, "Only if none is left");
}

/// Returns how the key can sign with the present signers again, as the end of a sentence.
std::string way_to_resume(const SignedChain& chain) {
    if (chain.recovery().check_resume()) return "run 'bezant signers resume'";
    if (chain.recovery().is_behind()) return "note that " + advice_on_lost_blocks(chain);
    return fmt::format(
        "let the owner of {} run 'bezant signers return', or let a signer drop that machine. Then "
        "run 'bezant signers resume'",
        names_of(chain, chain.disputes().followers_of_other_signers()));
}

std::string advice_on_lost_consent(const SignedChain& chain) {
    const auto epoch = chain.recovery().lost_epoch();
    if (chain.recovery().is_returning()) {
        return "this node has returned to the earlier signers, but its key does not sign yet: "
               "start "
               "and connect the club's other nodes. If that does not help, " +
               way_to_resume(chain);
    }
    if (!epoch) return "this key has once left these signers: " + way_to_resume(chain);
    return fmt::format(
        "this key has accepted a forced handover that the node has lost: connect a node that "
        "follows it, and run 'bezant signers accept {}'. If you have withdrawn it, {}{}",
        epoch_name(*epoch), way_to_resume(chain),
        chain.recovery().has_sealed_in_lost_epoch()
            ? ", which gives up the blocks that this key has signed since the handover"
            : "");
}

std::string advice_on_held_start(const SignedChain& chain) {
    const std::vector<MachineId> peers = chain.disputes().followers_of_other_signers();
    return fmt::format(
        "this key does not sign, because {}. The club may have replaced this key: {}. If the club "
        "has not, {}",
        peers.empty()
            ? "a peer has followed other signers, which has since left or returned"
            : "a peer follows signers that were not accepted here, at " + names_of(chain, peers),
        way_to_accept, way_to_resume(chain));
}

/// Returns the awaited signers. The own key only waits for the others, if there are any.
Signers awaited_others(const SignedChain& chain) {
    Signers keys = chain.awaited();
    if (keys.size() > 1) std::erase(keys, chain.voter().key());
    return keys;
}

std::string advice_without_peers(const SignedChain& chain) {
    const bool is_new = chain.voter().key() && !chain.voter().position() &&
                        chain.certified().tip().height == Height{0};
    return fmt::format(
        "no peer is connected, so payments wait for {}: {}check this machine's network. The log "
        "says why connections fail. Nodes need the port for peers (7433 by default), which no "
        "https tunnel carries, and --connect names a node to dial{}",
        names_of_signers(chain, awaited_others(chain)),
        is_new ? "if this machine has joined by a file, start another of the club's nodes with "
                 "--join and this machine's invitation. Otherwise "
               : "",
        chain.voter().key() ? last_resort(chain, "Only if those signers are lost for good")
                            : ". This node does not sign; if that key is yours, start it with "
                              "--sign and the key's file");
}

std::string advice_without_known_peer(const SignedChain& chain) {
    const std::vector<MachineId> awaited = chain.recovery().awaited_machines();
    const CopyWait copy = chain.recovery().copy_wait();
    if (copy == CopyWait::reading) return "this signer reads its copy of the blocks: wait";
    if (awaited.empty() && copy == CopyWait::missing)
        return "this signer has just started, and waits for its copy, which may have later blocks. "
               "If this node is not from a backup, or the copy is lost, run 'bezant signers "
               "resume'";
    return fmt::format(
        "this signer has just started, and waits for a node that may have later blocks{}: start or "
        "connect one. If this node is not from a backup, or no other is left, run 'bezant signers "
        "resume'",
        awaited.empty() ? "" : ", such as " + names_of(chain, awaited));
}

std::string advice_on_old_record(const SignedChain& chain, std::string_view why) {
    return fmt::format(
        "this key does not sign, because {}. This node has the blocks up to {}: connect any node, "
        "USB drive or synced drive that may have later ones. Stop and delete any other copy of the "
        "key. Then run 'bezant signers resume'",
        why, chain.certified().tip().height.value);
}

/// `names` are those of the `count` admitted machines.
std::string advice_on_only_copy(const std::string& names, std::size_t count) {
    if (count == 0)
        return "one disk has the only copy of all payments: keep a second copy on a USB drive with "
               "'bezant club FOLDER --copy DRIVE', or admit a second machine";
    return fmt::format(
        "one disk has the only copy of new payments, because {} {} off or behind: start and "
        "connect {}, or this signer will wait after its next start",
        names, count == 1 ? "is" : "are", count == 1 ? "it" : "one");
}

std::string advice_on_split(const SignedChain& chain) {
    return fmt::format(
        "{} for one height: start all signers, and follow the advice of each{}",
        chain.certified().has_rounds()
            ? "signers have voted for two blocks"
            : fmt::format("the proposer at {} has made two proposals",
                          names_of_signers(chain, {chain.epochs().current().signers.front()})),
        last_resort(chain, "Only if neither block gets a quorum then"));
}

/// Returns what helps if signers do not answer, or do not sign.
std::string way_to_signers(std::size_t count) {
    return fmt::format(
        "start and connect {}. If it runs already, 'bezant status' there says why it "
        "does not sign",
        count == 1 ? "that machine" : "each of these machines");
}

std::string advice_on_absent_signers(const SignedChain& chain, const std::string& names,
                                     std::size_t count) {
    const bool are_off = !chain.presence().absent_of(chain.certified().signers()).empty();
    return fmt::format("payments wait for the signature of {}: {}{}{}", names,
                       way_to_signers(count),
                       are_off ? last_resort(chain, "Only if too many keys are lost for good") : "",
                       chain.voter().key() ? "" : ". This node itself runs without --sign");
}

std::string main_advice_on(ConditionKind stall, const SignedChain& chain) {
    switch (stall) {
        case ConditionKind::conflict:
        case ConditionKind::settled_conflict:
            return advice_on_conflict(chain, stall == ConditionKind::settled_conflict);
        case ConditionKind::fetching:
            return "this node is fetching signed blocks: wait";
        case ConditionKind::lost_consent:
            return advice_on_lost_consent(chain);
        case ConditionKind::held_start:
            return advice_on_held_start(chain);
        case ConditionKind::lost_blocks:
            return advice_on_lost_blocks(chain);
        case ConditionKind::no_peer:
            return advice_without_peers(chain);
        case ConditionKind::no_known_peer:
            return advice_without_known_peer(chain);
        case ConditionKind::listening:
            return "this signer has just started, and gives other nodes a few seconds to show "
                   "later blocks: wait";
        case ConditionKind::no_record:
            return "this key does not sign, because its record of votes was missing, or one of its "
                   "files was damaged. Make sure that it runs nowhere else, connect to the other "
                   "nodes, and run 'bezant signers resume'";
        case ConditionKind::unknown_vote:
            return advice_on_old_record(
                chain,
                "it has signed something that its record lacked: it was restored or moved, or runs "
                "on two machines, or two machines have one identity.key");
        case ConditionKind::restored:
            return advice_on_old_record(chain, "its folder was restored or moved");
        case ConditionKind::split:
            return advice_on_split(chain);
        case ConditionKind::awaits_absent:
            return advice_on_absent_signers(chain, names_of_signers(chain, awaited_others(chain)),
                                            awaited_others(chain).size());
        case ConditionKind::awaits_running:
            return fmt::format(
                "payments wait for the signature of {}, although enough signers are connected: "
                "wake any that sleeps, and follow the advice of 'bezant status' on their machines",
                names_of_signers(chain, awaited_others(chain)));
        default:
            return {};
    }
}

std::string advice_on_few_signers(const SignedChain& chain) {
    const Signers& all = chain.certified().signers();
    if (quorum_of(all.size()) == all.size()) {
        return fmt::format(
            "payments wait whenever any one of the {} signers is off: have four with 'bezant "
            "signers add', or keep one, and admit the other machines",
            all.size());
    }
    return fmt::format(
        "payments wait whenever {} is off, because these signers do not take turns: run "
        "'bezant signers renew' at a quorum of their nodes",
        names_of_signers(chain, {all.front()}));
}

/// Returns the advice on a condition that is about forced handovers.
std::string advice_on_second_chain(ConditionKind kind, const std::string& names) {
    if (kind == ConditionKind::other_signers) {
        return fmt::format(
            "a peer follows signers that were not accepted here, at {}: {}. Otherwise its owner "
            "should run 'bezant signers return'",
            names, way_to_accept);
    }
    if (kind == ConditionKind::old_signers) {
        return fmt::format(
            "the club has two chains: the signers whom a forced handover has replaced here go on, "
            "as seen at {}. If the club stays with them, run 'bezant signers return'. If it has "
            "agreed on the handover, the owners of these machines must accept it; if one refuses, "
            "a signer runs 'bezant signers drop' with its id",
            names);
    }
    return fmt::format(
        "the forced handover has undone blocks that are still at {}. Its owner should accept the "
        "handover, unless the club stays with the old signers",
        names);
}

}  // namespace

// Whatever it is run for, `resume` ends a suspension, too.
std::string advice_on_stall(ConditionKind stall, const SignedChain& chain) {
    std::string advice = main_advice_on(stall, chain);
    if (!chain.recovery().is_record_in_doubt() || row_of(stall).last_resort != WayOut::resume)
        return advice;
    return fmt::format("{}. {}, so first make sure that it runs nowhere else", advice,
                       chain.voter().suspension() == Suspension::restored
                           ? "This key's folder was restored or moved"
                           : "This key's record was missing or old");
}

std::string advice_on(const Condition& condition, const SignedChain& chain) {
    if (is_stall(condition.kind)) return advice_on_stall(condition.kind, chain);
    const std::string names = names_of(chain, condition.machines);
    const std::size_t count = condition.machines.size();
    switch (condition.kind) {
        case ConditionKind::no_quorum:
            return advice_on_absent_signers(chain, names, count);
        case ConditionKind::other_signers:
        case ConditionKind::old_signers:
        case ConditionKind::undone_blocks:
            return advice_on_second_chain(condition.kind, names);
        case ConditionKind::copied_key:
            return fmt::format(
                "a key runs on two machines, and could sign two blocks for one height, as seen at "
                "{}: "
                "stop one of the two nodes, and delete its copy of the key or of the club's folder",
                names);
        case ConditionKind::no_spare:
            return fmt::format("without {}, payments wait if one more signer fails: {}", names,
                               way_to_signers(count));
        case ConditionKind::few_signers:
            return advice_on_few_signers(chain);
        case ConditionKind::single_point:
            return fmt::format(
                "payments would wait without {}{}, because links lead only through it: open the "
                "port for peers (7433 by default) on the other signers' machines",
                count > 1 ? "any one of " : "", names);
        case ConditionKind::unlinked:
            return fmt::format(
                "no link between the club's machines leads to {}: open its port for peers (7433 by "
                "default), "
                "or let a signer admit the machine through which it is connected",
                names);
        case ConditionKind::disk:
            return advice_on_disk(names);
        case ConditionKind::clock:
            return fmt::format(
                "the clock of {} is {} {} the signers' clocks: correct it, unless it is the right "
                "one",
                names, span_text(unix_seconds(Time{} + condition.clock_ahead)),
                condition.clock_ahead > Duration{} ? "ahead of" : "behind");
        case ConditionKind::flood:
            return fmt::format(
                "many free payments were made in a short time, so the rate limit holds some ({} "
                "now); they pass by themselves, and nobody should pay again",
                chain.floods().held());
        case ConditionKind::absent_signers:
            return fmt::format("payments go on without {}: {}", names, way_to_signers(count));
        case ConditionKind::only_copy:
            return advice_on_only_copy(names, count);
        case ConditionKind::lone_signer:
            return fmt::format("the only signer is {}, so payments wait while it is off", names);
        default:
            return advice_on_servers(condition, chain);
    }
}

std::string summary_of_signers(const SignedChain& chain) {
    const Epoch& epoch = chain.epochs().current();
    const Signers reachable = chain.reachable();
    Signers absent = epoch.signers;
    std::erase_if(absent, [&](const PublicKey& key) { return position_in(reachable, key); });
    std::string text =
        fmt::format("epoch {} has the signers {}; {}; {} more may fail", epoch_name(epoch.id),
                    short_keys(epoch.signers),
                    absent.empty() ? "all answer" : "not reachable: " + short_keys(absent),
                    std::max(chain.failures_tolerated(), 0));
    if (chain.voter().key() && !chain.voter().position()) text += "; this node is not among them";
    if (!chain.handovers().pending().entries().empty())
        text += "; a change is pending, see 'bezant signers show'";
    return text;
}

std::string advice_on_disk(std::string_view machines) {
    return fmt::format("the disk of {} is nearly full: make room, or the node will stop", machines);
}

std::string span_text(std::int64_t signed_seconds) {
    const std::int64_t count = std::abs(signed_seconds);
    const std::int64_t minutes = (count + 30) / 60;
    if (count < 120) return fmt::format("{} s", count);
    if (minutes < 60) return fmt::format("{} min", minutes);
    return minutes / 60 < 72 ? fmt::format("{} h {} min", minutes / 60, minutes % 60)
                             : fmt::format("{} days", (count + 43'200) / 86'400);
}

}  // namespace bezant::node
