// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <gtest/gtest.h>

#include <deque>
#include <list>

#include "core/ledger/parameters_codec.hpp"
#include "core/participant/messages/message_codec.hpp"
#include "core/participant/participant.hpp"
#include "core/participant/signing/signed_chain.hpp"
#include "tests/support/keys.hpp"
#include "tests/unit/core/participant/signing/invariants.hpp"

namespace bezant::test {

inline const Person& club_member(std::size_t number) {
    static const std::array all{Person{"ada"}, Person{"ben"}, Person{"cy"},
                                Person{"dee"}, Person{"eli"}, Person{"visitor"}};
    return all.at(number);
}

inline Signers keys_of_members(const std::vector<std::size_t>& numbers) {
    Signers keys;
    for (const std::size_t each : numbers) keys.push_back(club_member(each).public_key);
    return keys;
}

/// Unmodified participants of which several may have one key (Bano et al., "Twins"). Each has its
/// own archive, and messages are bytes. A seed chooses the order of messages and timers. It checks
/// that no machine sends its key's new vote before its disk has it, or votes twice, and asserts the
/// SigningInvariants after each event.
class Twins {
public:
    /// Unlike a node's store, it keeps no undone blocks, so a restart is harder here.
    struct Disk {
        std::vector<BlockIndex> chain;
        std::map<SigningInput::Kind, Bytes> files;
    };

    struct Machine {
        Machine(std::size_t member, const Parameters& rules)
            : key(member), archive(rules, verifier) {
            disk.files[SigningInput::Kind::record] =
                file_with(VoteRecord{club_member(key).public_key});
        }

        [[nodiscard]] const SignedChain& signing() const { return *participant->signed_chain(); }
        [[nodiscard]] std::uint32_t height() const { return participant->chain().height().value; }
        [[nodiscard]] BlockHash tip() const {
            return archive.blocks()[participant->chain().tip()].hash;
        }

        std::size_t key;
        DirectVerifier verifier;
        Archive archive;
        std::unique_ptr<Participant> participant;
        Disk disk;
        std::vector<Timer> timers;
        /// Those of rounds, which outlast all messages unless the world `is_hasty`.
        std::multimap<Time, Timer> slow_timers;
        bool cheats = false;   ///< it signs on although it has seen the votes of its twin
        bool censors = false;  ///< it hears of no payment of others
        std::size_t side = 0;
        std::uint64_t identity = 0;  ///< unless it is 0, the machine makes reports
        Duration clock_ahead;
        bool has_closed_port = false;  ///< it only dials
        bool is_asleep = false;        ///< its connections stay, but nothing happens to it
        std::optional<std::size_t>
            steps_to_crash;  ///< each write has a step before and one after it
    };

    /// `keys` has the member of each machine. With further coins of a `treasury`, the network has a
    /// currency.
    Twins(std::uint64_t seed, const std::vector<std::size_t>& signers,
          const std::vector<std::size_t>& keys, bool has_rounds = false,
          const std::vector<Output>& treasury = {})
        : random(seed), rules(built_in_parameters("local").value()) {
        std::vector<Output> coins;
        for (std::size_t each = 0; each < 5; ++each)
            coins.insert(coins.end(), 2, {bezants(10), club_member(each).owner});
        set_signers(rules, keys_of_members(signers));
        if (has_rounds) set_rounds(rules);
        if (!treasury.empty()) rules.currency = {"Chess Club", "Pawn"};
        coins.insert(coins.end(), treasury.begin(), treasury.end());
        set_genesis(rules, 0, rules.first_target(), coins);
        for (const std::size_t key : keys) start(machines.emplace_back(key, rules));
    }

    /// The same for any signed network of the members.
    Twins(Parameters network, std::uint64_t seed, const std::vector<std::size_t>& keys)
        : random(seed), rules(std::move(network)) {
        for (const std::size_t key : keys) start(machines.emplace_back(key, rules));
    }

    void give(Machine& machine, const Event& event) {
        if (!machine.participant) return;
        Carrier effects{*this, machine};
        try {
            const Bytes& record = machine.disk.files.at(SigningInput::Kind::record);
            const SigningInvariants::Before before{*machine.participant, record};
            machine.participant->handle(event, now + machine.clock_ahead, effects);
            invariants_.check(before, event, *machine.participant, record,
                              keys_of_members({trusted_keys.begin(), trusted_keys.end()}));
            const std::vector<BlockIndex>& stored = machine.disk.chain;
            if (machine.participant->chain().tip() !=
                (stored.empty() ? genesis_index : stored.back()))
                effects.write([&] { store(machine); });
            if (machine.cheats && machine.signing().voter().is_suspended())
                machine.participant->handle(SigningInput{SigningInput::Kind::resume}, now, effects);
        } catch (const Crash&) {
            stop(machine);
        }
    }

    void start(Machine& machine, bool awaits_peers = false) {
        if (machine.participant) return;
        const ParticipantOptions options{.announce_interval = announce_interval,
                                         .ping_interval = {},
                                         .mines = true,
                                         .inbound_slots = inbound_slots};
        machine.participant =
            std::make_unique<Participant>(machine.archive, club_member(machine.key).key, options,
                                          Random{random.next()}, machine.disk.chain);
        give(machine, Started{});
        if (awaits_peers) give(machine, SigningInput::awaiting(AwaitedPeer::known));
        using enum SigningInput::Kind;
        const auto files = machine.disk.files;
        for (const SigningInput::Kind kind : {conflict, notes, record, consent})
            if (files.contains(kind)) give(machine, SigningInput{kind, files.at(kind)});
        if (machine.identity != 0)
            give(machine, SigningInput::of_machine(own_machine, machine.identity, false));
    }

    /// What it has sent still arrives.
    void stop(Machine& machine) {
        machine.participant.reset();
        machine.timers.clear();
        machine.slow_timers.clear();
        listening.erase(&machine);
        machine.is_asleep = false;
        machine.steps_to_crash.reset();
        cables_.remove_if([&](const Cable& cable) { return cable.to == &machine; });
        for (Cable& cable : cables_)
            if (cable.from == &machine) close(cable);
    }

    /// Connects exactly the running machines of each side, or each of them to the `hub`.
    void rewire() {
        for (Cable& cable : cables_) {
            if (cable.from == nullptr || are_neighbours(*cable.from, *cable.to)) continue;
            if (is_hasty) cable.messages.clear();
            close(cable);
        }
        for (std::size_t one = 0; one < machines.size(); ++one)
            for (std::size_t other = 0; other < one; ++other)
                connect(machines[one], machines[other]);
    }

    /// Delivers at most so many messages and timers. Returns whether none is left.
    bool run(std::size_t steps = 100'000) {
        for (; steps > 0; --steps) {
            now = now + milliseconds(1);
            std::size_t choices = 0;
            for (const Cable& cable : cables_) choices += is_busy(cable) ? 1U : 0U;
            for (const Machine& machine : machines) choices += has_timers(machine) ? 1U : 0U;
            if ((choices == 0 || (is_hasty && random.chance(1, 8))) && fire_slow()) continue;
            if (choices == 0) return true;
            take_choice(random.index_below(choices));
        }
        return false;
    }

    /// Runs until the machine's chain has grown, or nothing is left to do.
    void run_until_block(const Machine& machine) {
        const std::uint32_t before = machine.height();
        for (int left = 100'000; left > 0 && machine.height() == before;)
            left = run(1) ? 0 : left - 1;
    }

    void heal() {
        is_hasty = false;
        for (Machine& machine : machines) {
            machine.side = 0;
            machine.steps_to_crash.reset();
            start(machine);
        }
        rewire();
        EXPECT_TRUE(run()) << "the network comes to rest";
    }

    void pay(Machine& payer) {
        if (rules.currency) return give(payer, PaymentOrdered{{0, {}, hundredth, {}}});
        give(payer,
             PaymentOrdered{{0, {}, Amount{1'000 + random.below(1'000'000)}, Amount{1'000}}});
    }

    /// Gives a machine a change with the approvals of these members.
    void change(Machine& proposer, const std::vector<std::size_t>& list,
                const std::vector<std::size_t>& approving) {
        if (!proposer.participant) return;
        give(proposer, SigningInput{SigningInput::Kind::change,
                                    file_with(change_at(proposer, list, approving))});
    }

    /// The next signers take turns if the present ones do, or if the first ones did.
    static SignerChange change_at(const Machine& proposer, const std::vector<std::size_t>& list,
                                  const std::vector<std::size_t>& approving) {
        const Epoch& epoch = proposer.signing().epochs().current();
        SignerChange wanted{epoch.id, epoch.signers, keys_of_members(list)};
        wanted.has_rounds = list.size() > 1 && (proposer.signing().certified().has_rounds() ||
                                                proposer.archive.parameters().begins_with_rounds());
        for (const std::size_t each : approving) wanted.approve(club_member(each).key);
        return wanted;
    }

    void accept(Machine& machine, const std::string& epoch) {
        give(machine,
             SigningInput{SigningInput::Kind::consent,
                          file_with(Consent{
                              machine.signing().peers().epochs_up_to(epoch).value().handovers()})});
    }

    [[nodiscard]] bool are_neighbours(const Machine& one, const Machine& other) const {
        return one.side == other.side && (hub == nullptr || hub == &one || hub == &other) &&
               !(one.has_closed_port && other.has_closed_port);
    }

    [[nodiscard]] bool do_all_agree() const {
        return std::ranges::all_of(
            machines, [&](const Machine& each) { return each.tip() == machines.front().tip(); });
    }

    Random random;
    Parameters rules;
    Time now = from_unix_seconds(1'800'000'000);
    std::deque<Machine> machines;
    bool has_forked = false;  ///< two blocks of one height have been on disks
    std::size_t blames = 0;
    /// Rounds may end at any moment, and a cut connection loses what is on its way.
    bool is_hasty = false;
    Duration announce_interval;             ///< for machines that start; its timers never fire
    Duration waited;                        ///< in all, for timers of rounds
    std::size_t inbound_slots = peers_max;  ///< for machines that start
    const Machine* hub = nullptr;
    TransactionIndex last_payment =
        no_transaction;  ///< that `pay` has made, in its payer's archive
    /// May change the bytes that a machine sends.
    std::function<void(const Machine&, Bytes&)> tamper;
    /// Sees each file before it is written, and may change it.
    std::function<void(const Machine&, SigningInput&)> before_keeping;
    /// Sees each vote that a machine has signed in rounds.
    std::function<void(const Machine&, const CastVote&)> after_voting;
    /// Machines whose timer `listen` runs. `run` does not fire it, as it outlasts all messages.
    std::set<const Machine*> listening;
    bool names_peers = true;  ///< one side of each connection was ordered by its operator
    std::set<std::size_t> trusted_keys;  ///< which have one machine, and no accident

private:
    /// Ends an event at once. The archive outlives a crash, and must not get a vote that the disk
    /// lacks.
    struct Crash : std::exception {};

    /// One direction of a connection. Empty bytes are its end.
    struct Cable {
        Machine* from;  ///< null once it is closed
        Machine* to;
        PeerId id;
        std::deque<Bytes> messages{};
    };

    class Carrier final : public Effects {
    public:
        Carrier(Twins& world, Machine& machine) : world_(world), machine_(machine) {}

        void write(const std::function<void()>& action) {
            step();
            action();
            step();
        }
        void keep(const SigningInput& file) override {
            write([&] {
                SigningInput kept = file;
                if (world_.before_keeping) world_.before_keeping(machine_, kept);
                machine_.disk.files[kept.kind] = kept.bytes;
            });
        }
        void send(PeerId peer, Message message) override {
            world_.check_vote(machine_, message);
            Bytes bytes = encode_message(message, machine_.archive);
            if (world_.tamper) world_.tamper(machine_, bytes);
            for (Cable& cable : world_.cables_)
                if (cable.id == peer && cable.from == &machine_) cable.messages.push_back(bytes);
        }
        void disconnect(PeerId peer, Misconduct /*why*/) override {
            ++world_.blames;
            for (Cable& cable : world_.cables_)
                if (cable.id == peer) close(cable);
        }
        void set_timer(Timer timer, Time at) override {
            at = at - machine_.clock_ahead;
            if (timer.kind == TimerKind::watch_peers) return;  // it never ends, so tests fire it
            if (timer.kind == TimerKind::listen)
                world_.listening.insert(&machine_);
            else if ((timer.kind >= TimerKind::end_round &&
                      timer.kind != TimerKind::tell_reports) ||
                     (timer.kind == TimerKind::sign && at - world_.now > milliseconds(20)))
                machine_.slow_timers.emplace(at, timer);
            else if (!timer.has_peer())
                machine_.timers.push_back(timer);
        }
        void store(BlockIndex /*block*/) override {}
        void mine(const MiningJob& /*job*/) override { ADD_FAILURE() << "nobody mines"; }
        void stop_mining() override {}
        void charge(Verification /*work*/) override {}
        void notice(const Notice& notice) override {
            if (const auto* paid = std::get_if<OrderPaid>(&notice))
                world_.last_payment = paid->payment;
        }
        void voted(const CastVote& vote) override {
            if (world_.after_voting) world_.after_voting(machine_, vote);
        }
        void dial(const NetworkAddress& /*address*/) override {}

    private:
        void step() {
            if (machine_.steps_to_crash && (*machine_.steps_to_crash)-- == 0) throw Crash{};
        }

        Twins& world_;
        Machine& machine_;
    };

    static void close(Cable& cable) {
        if (std::exchange(cable.from, nullptr) != nullptr) cable.messages.emplace_back();
    }

    static bool is_busy(const Cable& cable) {
        return !cable.messages.empty() && !cable.to->is_asleep;
    }
    static bool has_timers(const Machine& machine) {
        return !machine.timers.empty() && !machine.is_asleep;
    }

    void take_choice(std::size_t choice) {
        for (Cable& cable : cables_)
            if (is_busy(cable) && choice-- == 0) return deliver(cable);
        for (Machine& machine : machines)
            if (has_timers(machine) && choice-- == 0) return fire(machine);
    }

    /// Fires the first timer of rounds, if there is one, and lets the time pass until then.
    bool fire_slow() {
        Machine* first = nullptr;
        for (Machine& machine : machines) {
            if (machine.slow_timers.empty() || machine.is_asleep) continue;
            if (first == nullptr ||
                machine.slow_timers.begin()->first < first->slow_timers.begin()->first)
                first = &machine;
        }
        if (first == nullptr) return false;
        const auto [at, timer] = *first->slow_timers.begin();
        first->slow_timers.erase(first->slow_timers.begin());
        waited = waited + std::max(at - now, Duration{});
        now = std::max(now, at);
        give(*first, TimerFired{timer});
        return true;
    }

    void connect(Machine& one, Machine& other) {
        if (!one.participant || !other.participant || !are_neighbours(one, other) ||
            one.is_asleep || other.is_asleep ||
            std::ranges::any_of(
                cables_, [&](const Cable& each) { return each.from == &one && each.to == &other; }))
            return;
        const PeerId id{connections_++};
        cables_.insert(cables_.end(), {{&one, &other, id}, {&other, &one, id}});
        give(one, PeerConnected{id, names_peers, {}, other.identity});
        give(other, PeerConnected{id, false, {}, one.identity});
    }

    void deliver(Cable& cable) {
        const Bytes bytes = std::move(cable.messages.front());
        cable.messages.pop_front();
        if (bytes.empty()) return give(*cable.to, PeerDisconnected{cable.id});
        if (cable.to->censors && MessageKind{bytes[0]} == MessageKind::inventory) return;
        give(*cable.to, MessageArrived{cable.id, decode_message(bytes, cable.to->archive)});
    }

    void fire(Machine& machine) {
        random.shuffle(machine.timers);
        const Timer timer = machine.timers.back();
        machine.timers.pop_back();
        give(machine, TimerFired{timer});
    }

    void store(Machine& machine) {
        machine.disk.chain.clear();
        for (Height at{1}; at.value <= machine.height(); at = next(at)) {
            const BlockIndex block = machine.participant->chain().block_at(at);
            machine.disk.chain.push_back(block);
            const BlockNode& node = machine.archive.blocks()[block];
            if (final_.emplace(node.height, node.hash).first->second != node.hash)
                has_forked = true;
        }
    }

    void check_vote(const Machine& machine, const Message& message) {
        const auto* signing = std::get_if<SigningMessage>(&message);
        if (signing == nullptr || !trusted_keys.contains(machine.key)) return;
        if (const auto* status = std::get_if<SigningStatus>(&*signing->content)) {
            for (const auto& votes : {status->tip, status->open})
                if (votes) check_vote(machine, {VotePhase::seal, 0, votes->decision, votes->votes});
        } else if (const auto* votes = std::get_if<RoundVotes>(&*signing->content)) {
            for (const Ballot& ballot : votes->ballots) check_vote(machine, ballot);
        }
    }

    void check_vote(const Machine& machine, const Ballot& ballot) {
        const Decision& decision = ballot.decision;
        if (ballot.phase == VotePhase::wish || decision.is_forced() ||
            !position_in(machine.signing().epochs().voters_of({decision, ballot.votes}),
                         club_member(machine.key).public_key))
            return;
        const auto [first, is_new] = votes_.try_emplace(
            {machine.key, decision.epoch, decision.block.height, ballot.phase, ballot.round},
            decision);
        EXPECT_TRUE(first->second == decision) << "a key votes once";
        if (!is_new) return;
        VoteRecord record =
            content_in<VoteRecord>(machine.disk.files.at(SigningInput::Kind::record)).value();
        // A later vote of the same phase binds the key no less.
        const auto binds = [&](const Ballot& kept) {
            return kept.phase == ballot.phase &&
                   (kept.round > ballot.round || kept.topic() == ballot.topic());
        };
        EXPECT_TRUE(record.covers(decision) ||
                    (ballot.phase != VotePhase::seal &&
                     std::ranges::any_of(record.rounds[decision.epoch].ballots, binds)))
            << "a vote is stored first";
    }

    SigningInvariants invariants_;
    std::list<Cable> cables_;
    std::uint32_t connections_ = 0;
    std::map<Height, BlockHash> final_;
    std::map<std::tuple<std::size_t, EpochId, Height, VotePhase, RoundNumber>, Decision> votes_;
};

}  // namespace bezant::test
