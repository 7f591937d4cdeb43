// SPDX-License-Identifier: Apache-2.0
#pragma once

// A generator of operators: members do what the manual describes, in any order, and then only what
// their nodes advise.

#include <fmt/format.h>
#include <functional>
#include "core/ledger/list_codec.hpp"
#include "tests/unit/core/participant/signing/status_check.hpp"

namespace bezant::test {

using node::WayOut;

inline std::vector<std::size_t> first_members(std::size_t count) {
    std::vector<std::size_t> numbers{0, 1, 2, 3};
    numbers.resize(count);
    return numbers;
}

/// Follows the advice of running nodes until the club pays again. It takes a last resort only when
/// no milder step changes anything.
class AdvisedOperator {
public:
    using Kind = SigningInput::Kind;

    explicit AdvisedOperator(Club& club) : club_(club) {}

    void recover() {
        for (int round = 0; round < 40 && club_.breach.empty(); ++round) {
            // The release with that fault had no `signers return`.
            for (std::size_t i = 0; i < Club::size; ++i)
                club_.faults.forgets_left_proposals ? withdraw_by_hand(i) : withdraw_mistake(i);
            if (running().empty()) connect_all();
            if (pays()) return;
            bool has_acted = false;
            for (const std::size_t i : running()) has_acted = follow_advice(i) || has_acted;
            has_acted = has_acted || connect_to_accept();
            if (!has_acted && club_.is_patient) return;
            if (!has_acted && !give_up_lost_epoch() && !resume_at_last() && !force_at_last()) break;
        }
        if (club_.breach.empty()) club_.breach = "the advice does not lead to a payment";
    }

    /// Returns whether that has changed anything.
    bool follow_advice(std::size_t i) {
        if (club_.accept(i, club_.announced)) return true;
        switch (node::row_of(club_.stall(i)).way_out) {
            case WayOut::connect:
                return connect_all();
            case WayOut::resume:
                return resume(i);
            case WayOut::accept:
                return connect_all();
            case WayOut::refetch:
                return accept_present_invitation(i);
            case WayOut::none:
            case WayOut::wait:
            case WayOut::force:
                break;
        }
        return false;
    }

    /// One command leaves one forced handover.
    void withdraw_mistake(std::size_t i, std::optional<std::size_t> steps_to_crash = {}) {
        for (std::size_t left = handovers_max;
             left > 0 && club_.mistakes.contains(club_.consent_of(i)); --left) {
            club_.start(i);
            club_.go_back(i, std::exchange(steps_to_crash, std::nullopt));
        }
    }

    /// Does what the manual of release 0.3.0 has asked for.
    void withdraw_by_hand(std::size_t i) {
        if (!club_.mistakes.contains(club_.consent_of(i))) return;
        club_.clear_folder(i, {Kind::consent});
        club_.start(i);
    }

    [[nodiscard]] std::vector<std::size_t> running() const {
        std::vector<std::size_t> all;
        for (std::size_t i = 0; i < Club::size; ++i)
            if (club_.is_up(i)) all.push_back(i);
        return all;
    }

    bool connect_all() {
        bool has_changed = false;
        for (std::size_t i = 0; i < Club::size; ++i) {
            if (club_.members.at(i).is_gone) continue;
            has_changed = std::exchange(club_[i].side, 0) != 0 || !club_.is_up(i) || has_changed;
            has_changed = std::exchange(club_[i].has_closed_port, false) || has_changed;
            club_.start(i);
        }
        return has_changed;
    }

    void announce(const std::string& epoch) {
        if (epoch.empty()) return;
        earlier_.push_back(std::exchange(club_.announced, epoch));
        for (Club::Member& member : club_.members) member.has_force_in_reach = false;
    }

    std::size_t forces = 0;

private:
    /// Whether a new payment at each running node becomes final on one chain.
    bool pays() {
        club_.pass_time();
        const std::vector<std::size_t> all = running();
        const std::uint32_t before = club_[all.front()].height();
        for (const std::size_t i : all)
            if (club_[i].participant->mempool().size() == 0) club_.world.pay(club_[i]);
        club_.pass_time();
        return club_[all.front()].height() > before && std::ranges::all_of(all, [&](std::size_t i) {
                   return club_[i].tip() == club_[all.front()].tip() &&
                          club_[i].participant->mempool().size() == 0 &&
                          club_.stall(i) == ConditionKind::none;
               });
    }

    bool accept_present_invitation(std::size_t i) {
        return std::ranges::any_of(running(), [&](std::size_t other) {
            const SignedChain& chain = club_[other].signing();
            return chain.certified().mode() == CertifiedChain::Mode::following &&
                   !club_.mistakes.contains(club_.consent_of(other)) &&
                   club_.accept(i, epoch_name(chain.epochs().current().id));
        });
    }

    /// A member who is told of a forced handover connects her node, as the manual says. A node that
    /// has never had a peer cannot advise that.
    bool connect_to_accept() {
        return !club_.announced.empty() && !std::ranges::all_of(running(), [&](std::size_t i) {
            return club_.has_announced(i);
        }) && connect_all();
    }

    /// If no node has the handover that the club has announced last, the one before it counts.
    bool give_up_lost_epoch() {
        if (club_.announced.empty() ||
            std::ranges::any_of(running(), [&](std::size_t i) { return club_.has_announced(i); }))
            return false;
        club_.mistakes.insert(std::exchange(club_.announced, earlier_.back()));
        earlier_.pop_back();
        return true;
    }

    bool resume(std::size_t i) {
        if (club_.is_patient || !club_[i].signing().recovery().check_resume()) return false;
        club_.world.give(club_[i], SigningInput{Kind::resume});
        return true;
    }

    bool resume_at_last() {
        return std::ranges::any_of(running(), [&](std::size_t i) {
            return node::row_of(club_.stall(i)).last_resort == WayOut::resume && resume(i);
        });
    }

    [[nodiscard]] bool lacks_signers(std::size_t i) {
        const Signers& list = club_[i].signing().epochs().current().signers;
        std::size_t left = list.size();
        for (std::size_t each = 0; each < Club::size; ++each) {
            const auto position = position_in(list, club_member(each).public_key);
            if (!position || !club_.members.at(each).is_gone) continue;
            if (*position == 0 && !club_[i].signing().certified().has_rounds()) return true;
            --left;
        }
        return left < quorum_of(list.size());
    }

    /// Whether a lone signer has all her blocks of an epoch that she has left, and no other node is
    /// left to show that the club is still in that epoch (invariant 8).
    [[nodiscard]] bool lacks_witness(std::size_t i) {
        const SignedChain& chain = club_[i].signing();
        const EpochId& epoch = chain.epochs().current().id;
        return std::ranges::count(club_.members, false, &Club::Member::is_gone) == 1 &&
               chain.voter().signs_alone() && chain.recovery().lost_epoch() &&
               chain.voter().last_seal(epoch).value_or(LastSeal{}).height.value <=
                   club_[i].height();
    }

    /// The member with the longest chain forces, as the manual says.
    bool force_at_last() {
        std::vector<std::size_t> all = running();
        const auto advises = [&](std::size_t i) {
            return node::row_of(club_.stall(i)).way_out == WayOut::force ||
                   node::row_of(club_.stall(i)).last_resort == WayOut::force;
        };
        const auto has_reason = [&](std::size_t i) {
            return lacks_signers(i) || lacks_witness(i) ||
                   club_.stall(i) == ConditionKind::conflict;
        };
        if (std::ranges::none_of(all, advises)) return false;
        if (!club_.has_lost_block && std::ranges::none_of(all, has_reason)) {
            club_.breach = "only force is left, although nothing was lost";
            return true;
        }
        std::ranges::stable_sort(all, std::greater{},
                                 [&](std::size_t i) { return club_[i].height(); });
        all.resize(1 + club_.world.random.index_below(all.size()));
        announce(club_.force(all.front(), all));
        club_.has_lost_block = false;
        ++forces;
        return true;
    }

    Club& club_;
    std::vector<std::string> earlier_;  ///< the epochs that were announced before the last one
};

/// One seed's life of a club.
class History {
public:
    using Kind = SigningInput::Kind;

    History(std::uint64_t seed, Club::Faults faults, const std::vector<Output>& treasury = {})
        : club_(seed, first_members(std::max<std::size_t>(1, seed % 5)), faults, seed / 5 % 3 != 0,
                treasury),
          random_(club_.world.random) {
        // Small clubs have accidents that a further node would hide.
        const std::size_t members = std::max<std::size_t>(2, seed % 5) + random_.index_below(3);
        for (std::size_t i = members; i < Club::size; ++i) club_.lose_key(i);
    }

    /// Returns the first breach of an invariant, or nothing.
    std::string live() {
        operator_.recover();
        for (int left = 24; left > 0 && club_.breach.empty(); --left) {
            act();
            if (after_action) after_action();
            if (random_.chance(1, 2)) club_.world.run(random_.index_below(60));
            if (random_.chance(1, 2)) club_.pass_time();
            if (random_.chance(1, 8)) recover();
            if (checks_status && random_.chance(1, 3)) story += StatusCheck{club_}.run();
        }
        operator_.connect_all();
        recover();
        return club_.breach;
    }

    [[nodiscard]] std::size_t forces() const { return operator_.forces; }

    [[nodiscard]] Club& club() { return club_; }

    std::string story;
    std::function<void()> after_action;
    bool checks_status = false;
    std::set<std::string_view>
        only;  ///< the actions beside paying; if empty, the seed chooses them

private:
    struct Action {
        std::string_view name;
        void (History::*run)(std::size_t);
        bool needs_node;
    };

    void recover() {
        if (!club_.breach.empty()) return;
        operator_.recover();
        story += "recover:";
        for (const std::size_t i : operator_.running())
            story +=
                fmt::format(" {}@{}/{}", i, club_[i].height(), std::to_underlying(club_.stall(i)));
        story += '\n';
    }

    void act() {
        static constexpr auto actions = std::to_array<Action>({
            {"stop", &History::stop, true},
            {"sleep", &History::sleep, true},
            {"start", &History::start, false},
            {"start", &History::start, false},
            {"back up", &History::back_up, false},
            {"restore", &History::restore, false},
            {"run a copy", &History::run_copy, true},
            {"lose the data folder", &History::lose_data_folder, false},
            {"lose the last block", &History::lose_last_block, false},
            {"lose the key", &History::lose_key, false},
            {"change the signers", &History::change, true},
            {"approve at the nodes", &History::approve, true},
            {"force", &History::force, true},
            {"force by mistake", &History::force_by_mistake, true},
            {"accept", &History::accept, true},
            {"withdraw", &History::withdraw, false},
            {"withdraw by hand", &History::withdraw_by_hand, false},
            {"follow the advice", &History::follow_advice, true},
            {"use or restore a wallet", &History::use_wallet, true},
            {"admit or drop", &History::admit, true},
            {"visit", &History::visit, false},
            {"the visitor forces", &History::force_as_visitor, false},
            {"close or open the port", &History::switch_port, false},
            {"close all ports but one", &History::close_other_ports, false},
            {"set the clock", &History::set_clock, false},
            {"pay", &History::pay, true},
            {"pay", &History::pay, true},
            {"pay", &History::pay, true},
        });
        // A seed leaves out about half of the actions, so that rare ones meet more often.
        const auto is_left_out = [&](std::size_t i) {
            return only.empty() ? (left_out_ >> i & 1U) != 0 : !only.contains(actions.at(i).name);
        };
        std::size_t drawn = 0;
        do {
            drawn = random_.index_below(actions.size());
        } while (is_left_out(drawn) && actions.at(drawn).run != &History::pay);
        const Action& action = actions.at(drawn);
        const std::size_t member = random_.chance(1, 3) ? 0 : random_.index_below(Club::size);
        if (club_.members.at(member).is_gone || (action.needs_node && !club_.is_up(member))) return;
        story += fmt::format("{}: {}\n", member, action.name);
        (this->*action.run)(member);
    }

    std::optional<std::size_t> crash() {
        return random_.chance(1, 2) ? std::optional{random_.index_below(10)} : std::nullopt;
    }

    /// Returns members who are still there, and `first` before them.
    std::vector<std::size_t> list_of(std::size_t first) {
        std::vector<std::size_t> list{first};
        const bool is_alone = random_.chance(1, 3);
        for (std::size_t i = 0; i < Club::size && !is_alone; ++i)
            if (i != first && !club_.members.at(i).is_gone && random_.chance(1, 2))
                list.push_back(i);
        return list;
    }

    void stop(std::size_t i) { club_.stop(i); }
    void sleep(std::size_t i) { club_.sleep(i); }
    void start(std::size_t i) { club_.start(i); }
    void back_up(std::size_t i) { club_.back_up(i); }
    void follow_advice(std::size_t i) { operator_.follow_advice(i); }

    void admit(std::size_t i) {
        club_.admit(i, random_.index_below(Club::size), random_.chance(1, 2));
    }
    void switch_port(std::size_t i) { club_.set_port(i, !club_[i].has_closed_port); }

    void withdraw(std::size_t i) { operator_.withdraw_mistake(i, crash()); }
    void withdraw_by_hand(std::size_t i) { operator_.withdraw_by_hand(i); }

    void close_other_ports(std::size_t open) {
        for (std::size_t i = 0; i < Club::size; ++i) club_.set_port(i, i != open);
    }

    Duration wrong_clock() {
        const std::int64_t hours = random_.chance(1, 2) ? 400 * 24 : 3;
        return seconds(3'600) * (random_.chance(1, 2) ? hours : -hours);
    }

    /// At most one member's clock is wrong.
    void set_clock(std::size_t i) {
        for (std::size_t each = 0; each < Club::size; ++each) club_[each].clock_ahead = {};
        if (random_.chance(3, 4)) club_[i].clock_ahead = wrong_clock();
    }

    /// The visitor comes, or leaves for good.
    void visit(std::size_t /*unused*/) {
        if (club_.is_up(Club::visitor)) return club_.world.stop(club_[Club::visitor]);
        club_.visit(random_.chance(1, 2) ? wrong_clock() : Duration{});
    }

    void force_as_visitor(std::size_t /*unused*/) {
        club_.visit();
        club_.pass_time();
        club_.world.give(club_[Club::visitor],
                         SigningInput{Kind::force, encoded(keys_of_members({Club::visitor}))});
    }

    void restore(std::size_t i) {
        const bool has_new_address = random_.chance(1, 3);
        if (!club_.is_patient && random_.chance(1, 2))
            club_.restore_image(i, has_new_address);
        else
            club_.restore(i, has_new_address);
        if (random_.chance(1, 2)) pay(i);
    }

    /// She pays at both machines, and then deletes the copy.
    void run_copy(std::size_t i) {
        Club::Machine& copy = club_.start_copy(i);
        club_.pass_time();
        club_.world.pay(copy);
        club_.world.pay(club_[i]);
        club_.pass_time();
        club_.world.stop(copy);
        club_.pass_time();
    }

    void lose_data_folder(std::size_t i) {
        club_.lose_data_folder(i);
        club_.start(i);
    }

    /// Sometimes she is impatient, and forces before any peer has connected.
    void lose_last_block(std::size_t i) {
        club_.lose_last_block(i);
        if (random_.chance(1, 3)) force(i);
    }

    void lose_key(std::size_t i) {
        if (random_.chance(1, 3) &&
            std::ranges::count(club_.members, true, &Club::Member::is_gone) < 4)
            club_.lose_key(i);
    }

    void change(std::size_t first) {
        std::vector<std::size_t> approving;
        for (std::size_t i = 0; i < Club::size; ++i)
            if (!club_.members.at(i).is_gone) approving.push_back(i);
        const std::vector<std::size_t> list = list_of(first);
        for (const std::size_t i : operator_.running())
            if (club_[i].signing().handovers().check_change(
                    Twins::change_at(club_[i], list, approving)))
                club_.world.change(club_[i], list, approving);
    }

    /// Each member whose node runs approves there, with a crash now and then.
    void approve(std::size_t first) {
        const Signers list = keys_of_members(list_of(first));
        for (const std::size_t i : operator_.running())
            if (random_.chance(5, 6)) club_.order(i, {Kind::approve, encoded(list)}, crash());
    }

    void force(std::size_t i) {
        if (club_.is_patient || club_.mistakes.contains(club_.consent_of(i))) return;
        operator_.announce(club_.force(i, list_of(i), crash()));
    }

    /// Mostly she is impatient, because her payment waits.
    void force_by_mistake(std::size_t i) {
        if (club_.is_patient) return;
        if (random_.chance(2, 3)) {
            pay(i);
            club_.pass_time();
        }
        if (const std::string epoch = club_.force(i, list_of(i), crash()); !epoch.empty())
            club_.mistakes.insert(epoch);
    }

    void accept(std::size_t i) {
        const bool errs = !club_.mistakes.empty() && random_.chance(1, 3);
        club_.accept(i, errs ? *club_.mistakes.begin() : club_.announced, crash());
    }

    /// A light wallet shows its newest certificate to a server. A restored one has none.
    void use_wallet(std::size_t i) {
        if (random_.chance(1, 3)) wallet_.clear();
        SigningInput shown{Kind::evidence};
        Encoder out{shown.bytes};
        write_list(out, wallet_);
        club_.world.give(club_[i], shown);
        const auto tip = club_[i].archive.certificate(club_[i].participant->chain().tip());
        if (tip &&
            (wallet_.empty() || wallet_.front().decision.block.height < tip->decision.block.height))
            wallet_ = {*tip};
    }

    void pay(std::size_t i) {
        for (int left = random_.chance(1, 6) ? 40 : 1; left > 0; --left) {
            club_.world.pay(club_[i]);
            club_.world.run(random_.index_below(8));
        }
    }

    Club club_;
    AdvisedOperator operator_{club_};
    Random& random_;
    std::uint64_t left_out_ = random_.next();  ///< one bit for each action
    std::vector<Certificate> wallet_;
};

}  // namespace bezant::test
