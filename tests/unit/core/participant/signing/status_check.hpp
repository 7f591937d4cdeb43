// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <fmt/format.h>

#include "tests/unit/core/participant/signing/club.hpp"

namespace bezant::test {

/// Compares what the members' nodes say with what then happens (docs/design/machines.md). It notes
/// the first difference as the club's breach.
class StatusCheck {
public:
    explicit StatusCheck(Club& club) : club_(club) {}

    /// Asks one member's node, as `bezant status` does. Returns what it has said, for the story.
    std::string run() {
        club_.pass_time();
        for (std::size_t i = 0; i < Club::size; ++i)
            if (club_.is_up(i)) check_visitor(i);
        const std::size_t i = club_.world.random.index_below(Club::size);
        if (!club_.is_up(i) || !club_.breach.empty()) return {};
        const int may_fail = may_fail_at(i);
        std::string said = fmt::format("status at {}: signers {}, reachable {}, {} may fail;", i,
                                       short_keys(club_[i].signing().certified().signers()),
                                       short_keys(club_[i].signing().reachable()), may_fail);
        for (const Condition& each : conditions_at(i))
            said += fmt::format(" {}", std::to_underlying(each.kind));
        if (promises_payment(i))
            check_payment(i);
        else if (conditions_at(i).front().kind == ConditionKind::no_quorum && pays(i))
            club_.breach = "a payment has become final without a quorum";
        if (promises_payment(i) && may_fail > 0) check_each_failure(i);
        check_alarms();
        for (std::size_t each = 0; each < Club::size; ++each)
            if (club_.is_up(each))
                said += fmt::format(" {}@{}/{}", each, club_[each].height(),
                                    std::to_underlying(club_.stall(each)));
        return said + '\n';
    }

private:
    [[nodiscard]] std::vector<Condition> conditions_at(std::size_t i) const {
        std::vector<Condition> all = club_[i].signing().conditions(club_.time_at(i));
        if (club_.faults.ignores_links)
            std::erase_if(all, [](const Condition& each) {
                return each.kind == ConditionKind::single_point;
            });
        return all;
    }

    [[nodiscard]] int may_fail_at(std::size_t i) const {
        const SignedChain& chain = club_[i].signing();
        if (!club_.faults.ignores_links || !chain.certified().has_rounds())
            return chain.failures_tolerated();
        return static_cast<int>(chain.reachable().size()) -
               static_cast<int>(quorum_of(chain.certified().signers().size()));
    }

    /// Whether it says that all is well, or names only dangers under which payments go on.
    [[nodiscard]] bool promises_payment(std::size_t i) const {
        return club_.breach.empty() &&
               std::ranges::none_of(conditions_at(i), [](const Condition& each) {
                   return each.kind <= ConditionKind::no_quorum ||
                          each.kind == ConditionKind::unlinked;
               });
    }

    /// If all nodes can connect, have one tip and no stall, each reaches all signers that run.
    void check_alarms() {
        std::vector<std::size_t> up;
        for (std::size_t i = 0; i < Club::size; ++i)
            if (club_.is_up(i)) up.push_back(i);
        const auto is_calm = [&](std::size_t i) {
            return club_[i].side == 0 && !club_[i].has_closed_port &&
                   club_[i].tip() == club_[up.front()].tip() &&
                   club_.stall(i) == ConditionKind::none;
        };
        if (!club_.breach.empty() || !std::ranges::all_of(up, is_calm)) return;
        for (const std::size_t i : up) {
            const SignedChain& chain = club_[i].signing();
            for (const std::size_t other : up) {
                const PublicKey& key = club_member(other).public_key;
                if (!position_in(chain.certified().signers(), key)) continue;
                if (!position_in(chain.reachable(), key) ||
                    !chain.links().unlinked_of({key}).empty())
                    club_.breach = "a node misses a signer that runs";
            }
        }
    }

    /// Only a certificate of the club's own signers may make a node speak of the visitor.
    void check_visitor(std::size_t i) {
        const SignedChain& chain = club_[i].signing();
        std::vector<MachineId> named = chain.recovery().awaited_machines();
        for (const Condition& each : conditions_at(i))
            if (each.kind != ConditionKind::old_signers &&
                each.kind != ConditionKind::undone_blocks)
                named.insert(named.end(), each.machines.begin(), each.machines.end());
        const bool has_forced = !club_.announced.empty() || !club_.mistakes.empty();
        const auto is_visitor = [&](MachineId id) { return club_.visitors.contains(id); };
        if (!has_forced &&
            (chain.disputes().has_second_chain() || chain.recovery().awaits_operator()))
            club_.breach = "a visitor has caused a warning or a stop";
        else if (std::ranges::any_of(named, is_visitor))
            club_.breach = "a node waits for a visitor, or warns of him";
    }

    /// Whether a new payment at this node becomes final.
    bool pays(std::size_t i) {
        const std::uint32_t before = club_[i].height();
        if (club_[i].participant->mempool().size() == 0) club_.world.pay(club_[i]);
        club_.pass_time();
        return club_[i].height() > before && club_[i].participant->mempool().size() == 0;
    }

    /// Whether a signer has a wrong clock, and links to fewer than two others. No clock is read
    /// through a stranger, so that signer has no median.
    [[nodiscard]] bool has_unlinked_wrong_clock() const {
        for (std::size_t i = 0; i < Club::size; ++i) {
            if (!club_.is_up(i) || club_[i].clock_ahead == Duration{}) continue;
            const SignedChain& chain = club_[i].signing();
            const Signers& signers = chain.certified().signers();
            if (position_in(signers, club_member(i).public_key))
                return signers.size() - chain.links().unlinked_of(signers).size() < 3;
        }
        return false;
    }

    void check_payment(std::size_t i) {
        const Time before = club_.world.now;
        const std::vector<Condition> said = conditions_at(i);
        const bool has_median =
            club_[i].signing().certified().signers().size() > 2 && !has_unlinked_wrong_clock();
        if (has_unreported_clock(i, said)) club_.breach = "a signer's wrong clock is not reported";
        if (!pays(i)) {
            club_.breach = "all is well, but a payment waits";
            return;
        }
        const Time date = from_unix_seconds(
            club_[i].archive.blocks()[club_[i].participant->chain().tip()].header.time);
        if (has_median &&
            (date < before - clock_tolerance || date > club_.world.now + clock_tolerance))
            club_.breach = "one wrong clock has misdated a block";
    }

    [[nodiscard]] bool has_unreported_clock(std::size_t i,
                                            const std::vector<Condition>& said) const {
        const Signers reachable = club_[i].signing().reachable();
        if (std::ranges::count(said, ConditionKind::clock, &Condition::kind) > 0 ||
            reachable.size() < 2)
            return false;
        return std::ranges::any_of(club_.world.machines, [&](const Club::Machine& each) {
            return each.clock_ahead != Duration{} && club_.world.are_neighbours(each, club_[i]) &&
                   position_in(reachable, club_member(each.key).public_key);
        });
    }

    /// Pulls the cable of each machine in turn, the visitor's too.
    void check_each_failure(std::size_t i) {
        for (std::size_t gone = 0; gone <= Club::visitor && may_fail_at(i) > 0; ++gone) {
            if (!club_.is_up(gone) || !club_.breach.empty()) continue;
            const std::size_t side = std::exchange(club_[gone].side, SIZE_MAX);
            club_.world.rewire();
            bool goes_on = false;
            for (std::size_t payer = 0; payer < Club::size && !goes_on; ++payer)
                if (gone == i ? payer != i && club_.is_up(payer) : payer == i)
                    goes_on = pays(payer);
            if (!goes_on) club_.breach = "one more may fail, but payments wait without one machine";
            club_[gone].side = side;
            club_.pass_time();
        }
    }

    Club& club_;
};

}  // namespace bezant::test
