// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "node/condition_table.hpp"
#include "tests/unit/core/participant/signing/twins.hpp"

namespace bezant::test {

/// Five members with a node and a key each, and what docs/signed.md lets them do. Their machines
/// are admitted at first. A sixth machine is a visitor's, which is off at first. Nobody names a
/// peer or gives a flag. It knows what they cannot: which blocks are gone for good, and which
/// running node had a final block when a key voted for its rival.
class Club {
public:
    using Machine = Twins::Machine;
    using Kind = SigningInput::Kind;
    static constexpr std::size_t size = 5;
    static constexpr std::size_t visitor = size;

    /// How earlier releases behaved, so that tests can show that they would notice.
    struct Faults {
        bool signs_at_once = false;
        bool trusts_backups = false;
        bool forgets_left_proposals = false;
        bool counts_strangers = false;
        bool ignores_links = false;
    };

    struct Member {
        Twins::Disk backup;
        std::uint64_t identity_in_backup = 0;
        bool is_gone = false;  ///< with her key
        /// The heights up to which the chains of others were within her node's reach in time.
        std::array<std::uint32_t, size> in_reach{};
        /// A machine that she knew as the club's had the announced one, at her node's start.
        bool has_force_in_reach = false;
    };

    Club(std::uint64_t seed, const std::vector<std::size_t>& signers, Faults behaviour,
         bool has_rounds = false, const std::vector<Output>& treasury = {})
        : world(seed, signers, {0, 1, 2, 3, 4, visitor}, has_rounds, treasury), faults(behaviour) {
        world.names_peers = false;
        world.before_keeping = [this](const Machine& machine, SigningInput& file) {
            inspect(machine, file);
        };
        for (std::size_t i = 0; i < size; ++i) {
            world.stop(world.machines[i]);
            world.machines[i].identity = ++identities_;
            back_up(i);
            start(i);
        }
        world.stop(world.machines[visitor]);
        for (std::size_t i = 0; i < size; ++i)
            if (std::ranges::count(signers, i) == 0) admit(signers.front(), i);
    }

    /// Lets a member admit or drop a machine, if she is a signer.
    void admit(std::size_t i, std::size_t other, bool is_admitted = true) {
        if (!is_admitted && other != visitor) leave_reach(other);
        world.give(
            world.machines[i],
            SigningInput::of_machine(Kind::admit, world.machines[other].identity, is_admitted));
    }

    /// Starts the visitor's node anew, with an empty folder.
    void visit(Duration clock_ahead = {}) {
        Machine& machine = world.machines[visitor];
        world.stop(machine);
        machine.disk = {{},
                        {{Kind::record, file_with(VoteRecord{club_member(visitor).public_key})}}};
        machine.identity = *visitors.insert(++identities_).first;
        machine.clock_ahead = clock_ahead;
        world.start(machine, true);
        for (std::size_t i = 0; i < size && faults.counts_strangers; ++i)
            if (is_up(i)) admit(i, visitor);
    }

    void set_port(std::size_t i, bool is_closed) {
        world.machines[i].has_closed_port = is_closed;
        leave_reach(i);
        members[i].in_reach = {};
    }

    [[nodiscard]] Machine& operator[](std::size_t i) { return world.machines[i]; }
    [[nodiscard]] bool is_up(std::size_t i) const {
        return world.machines[i].participant && !world.machines[i].is_asleep;
    }
    [[nodiscard]] Time time_at(std::size_t i) const {
        return world.now + world.machines[i].clock_ahead;
    }
    /// Returns the first stall, or `none`.
    [[nodiscard]] ConditionKind stall(std::size_t i) const {
        const auto all = world.machines[i].signing().stalls(time_at(i));
        return all.empty() ? ConditionKind::none : all.front();
    }

    /// Starts a node, or wakes it.
    void start(std::size_t i) {
        Machine& machine = world.machines[i];
        machine.is_asleep = false;
        if (machine.participant || members[i].is_gone) return;
        world.start(machine, !faults.signs_at_once);
        members[i].has_force_in_reach = false;
        for (std::size_t other = 0; other < size; ++other) {
            if (other == i) continue;
            members[other].in_reach.at(i) = 0;
            const bool is_near =
                is_up(other) && !(machine.has_closed_port && world.machines[other].has_closed_port);
            members[i].in_reach.at(other) = is_near ? world.machines[other].height() : 0;
            if (is_near && has_announced(other) && knows_as_clubs(machine, world.machines[other]))
                members[i].has_force_in_reach = true;
        }
    }

    void stop(std::size_t i) {
        world.stop(world.machines[i]);
        leave_reach(i);
    }

    void sleep(std::size_t i) {
        world.machines[i].is_asleep = is_up(i) || world.machines[i].is_asleep;
        leave_reach(i);
    }

    /// Lets nine seconds pass, in which all nodes connect and say all that they have to say.
    void pass_time() {
        for (int turn = 0; turn < 3; ++turn) {
            world.rewire();
            if (!world.run()) breach = "the network does not come to rest";
            world.now = world.now + listening_time;
            for (std::size_t i = 0; i < world.machines.size(); ++i) {
                Machine& machine = world.machines[i];
                if (!is_up(i)) continue;
                if (turn < 2 && world.listening.erase(&machine) > 0)
                    world.give(machine, TimerFired{{.kind = TimerKind::listen, .peer = {}}});
                world.give(machine, TimerFired{{.kind = TimerKind::watch_peers, .peer = {}}});
            }
        }
        world.run();
        for (std::size_t i = 0; i < size; ++i) {
            for (std::size_t other = 0; other < size; ++other)
                if (is_up(i) && is_up(other) &&
                    world.are_neighbours(world.machines[i], world.machines[other]))
                    members[i].in_reach.at(other) = world.machines[other].height();
        }
    }

    void back_up(std::size_t i) {
        members[i].backup = world.machines[i].disk;
        members[i].identity_in_backup = world.machines[i].identity;
    }

    /// Puts the files of the backup back, which the node notices. A new machine may have a new
    /// address, which no peer finds until people tell it.
    void restore(std::size_t i, bool has_new_address) {
        put_back(i, noticed_as_copy(members[i].backup), has_new_address);
    }

    /// Does the same with an image of the disk, which no node can notice.
    void restore_image(std::size_t i, bool has_new_address) {
        put_back(i, members[i].backup, has_new_address);
    }

    /// Starts a copy of a member's folder on a further machine, which must fetch the blocks.
    Machine& start_copy(std::size_t i) {
        Machine& copy = world.machines.emplace_back(i, world.rules);
        copy.disk = noticed_as_copy({.chain = {}, .files = world.machines[i].disk.files});
        copy.identity = ++identities_;
        copy.side = world.machines[i].side;
        copy.has_closed_port = world.machines[i].has_closed_port;
        world.start(copy, !faults.signs_at_once);
        return copy;
    }

    /// Moves files out of the data folder, and the store with them.
    void clear_folder(std::size_t i, std::initializer_list<Kind> files) {
        Twins::Disk rest{.chain = {}, .files = world.machines[i].disk.files};
        for (const Kind kind : files) rest.files.erase(kind);
        replace_disk(i, rest);
    }

    void lose_data_folder(std::size_t i) {
        clear_folder(i, {Kind::consent, Kind::conflict});
        world.machines[i].identity = ++identities_;
    }

    /// Puts back a store from just before its last block. All other files stay.
    void lose_last_block(std::size_t i) {
        Twins::Disk rest = world.machines[i].disk;
        if (!rest.chain.empty()) rest.chain.pop_back();
        replace_disk(i, rest);
        start(i);
    }

    void lose_key(std::size_t i) {
        replace_disk(i, {});
        members[i].is_gone = true;
    }

    /// Gives an order, during which the node may crash. Returns once it runs again.
    void order(std::size_t i, const SigningInput& input,
               std::optional<std::size_t> steps_to_crash) {
        Machine& machine = world.machines[i];
        leave_reach(i);
        machine.steps_to_crash = steps_to_crash;
        world.give(machine, input);
        machine.steps_to_crash.reset();
        start(i);
    }

    /// Returns the new epoch's name, or nothing if the node has crashed before it began.
    std::string force(std::size_t i, const std::vector<std::size_t>& list,
                      std::optional<std::size_t> steps_to_crash = {}) {
        const std::string before = consent_of(i);
        const std::optional<BlockName> held = final_child_in_files(i);
        const Height announced_height =
            world.machines[i].signing().recovery().last_kept_by_force().height;
        order(i, {Kind::force, encoded(keys_of_members(list))}, steps_to_crash);
        std::string name = consent_of(i);
        if (name == before) return {};
        if (world.machines[i].signing().epochs().named(name) == nullptr)
            breach = "a crash has left a force half done";
        else if (held && !has_block(world.machines[i], *held))
            breach = "a force has undone a final block that the key's files held";
        else if (world.machines[i].signing().epochs().named(name)->first !=
                 next(next(announced_height)))
            breach = "a force has kept other blocks than it announced";
        return name;
    }

    /// Returns false if the node has the epoch, or no peer has.
    bool accept(std::size_t i, const std::string& name,
                std::optional<std::size_t> steps_to_crash = {}) {
        const SignedChain& chain = world.machines[i].signing();
        const auto target = chain.peers().epochs_up_to(name);
        if (!target || chain.epochs().named(name) != nullptr || consent_of(i) == name) return false;
        order(i, {Kind::consent, file_with(Consent{target->handovers()})}, steps_to_crash);
        return true;
    }

    /// Gives `signers return`, if the node follows a forced handover.
    void go_back(std::size_t i, std::optional<std::size_t> steps_to_crash = {}) {
        if (const auto consent = world.machines[i].signing().recovery().withdrawal())
            order(i, {Kind::consent, file_with(*consent)}, steps_to_crash);
    }

    [[nodiscard]] std::string consent_of(std::size_t i) const {
        const auto& files = world.machines[i].disk.files;
        if (!files.contains(Kind::consent)) return {};
        const auto handovers = content_in<Consent>(files.at(Kind::consent))->handovers;
        return handovers.empty() ? "" : epoch_name(epoch_after(handovers.back().decision));
    }

    [[nodiscard]] bool has_announced(std::size_t i) const {
        return !announced.empty() &&
               world.machines[i].signing().epochs().named(announced) != nullptr;
    }

    Twins world;
    Faults faults;
    std::array<Member, size> members;
    std::set<MachineId> visitors;
    std::string announced;           ///< the forced epoch on which the club has agreed last
    std::set<std::string> mistakes;  ///< forced epochs on which it has not
    bool has_lost_block = false;     ///< that was signed; since the last announced handover
    /// Nobody resumes, forces or restores an image, so no key may seal the rival of a final block.
    bool is_patient = false;
    std::string breach;  ///< of an invariant

private:
    /// Returns the files as the driver gives them to a node whose KeyMark is false.
    [[nodiscard]] Twins::Disk noticed_as_copy(Twins::Disk disk) const {
        VoteRecord record = content_in<VoteRecord>(disk.files.at(Kind::record)).value();
        if (!faults.trusts_backups) record.note_restore();
        disk.files[Kind::record] = file_with(record);
        return disk;
    }

    void put_back(std::size_t i, const Twins::Disk& disk, bool has_new_address) {
        Machine& machine = world.machines[i];
        replace_disk(i, disk);
        machine.identity = members[i].identity_in_backup;
        start(i);
        if (has_new_address && machine.participant && !faults.signs_at_once &&
            !world.listening.contains(&machine))
            machine.side = 1 + i;
    }

    void note_final_blocks() {
        if (!is_patient) return;
        for (const Machine& machine : world.machines) {
            for (const BlockIndex block : machine.disk.chain) {
                const Decision decision = machine.archive.certificate(block).value().decision;
                if (!decision.is_forced())
                    final_.try_emplace({decision.epoch, decision.block.height}, decision);
            }
        }
    }

    void leave_reach(std::size_t i) {
        for (Member& member : members) {
            member.in_reach.at(i) = 0;
            member.has_force_in_reach = false;
        }
    }

    /// Whether the other machine is a signer's, or admitted by the notes on this one's disk.
    [[nodiscard]] static bool knows_as_clubs(const Machine& machine, const Machine& other) {
        const auto& files = machine.disk.files;
        return position_in(machine.signing().certified().signers(),
                           club_member(other.key).public_key) ||
               (files.contains(Kind::notes) && content_in<SignerNotes>(files.at(Kind::notes))
                                                   ->machines.roster.admits(other.identity));
    }

    /// Whether so many other signers of this epoch have gone on that each quorum has one of them.
    [[nodiscard]] bool has_running_quorum(const Machine& voter) const {
        const Epoch& epoch = voter.signing().epochs().current();
        const auto others = std::ranges::count_if(world.machines, [&](const Machine& each) {
            return &each != &voter && each.participant && each.signing().voter().is_ready() &&
                   each.signing().epochs().find(epoch.id) != nullptr;
        });
        return std::cmp_greater(others, epoch.signers.size() - quorum_of(epoch.signers.size()));
    }

    [[nodiscard]] static bool has_block(const Machine& machine, const BlockName& block) {
        return block.height.value <= machine.height() &&
               machine.archive.blocks()[machine.participant->chain().block_at(block.height)].hash ==
                   block.hash;
    }

    /// Returns a final child of the tip that the key's files hold, unless the node is halted,
    /// knows of a rival, or is on its way to an accepted epoch.
    [[nodiscard]] std::optional<BlockName> final_child_in_files(std::size_t i) const {
        const Machine& machine = world.machines[i];
        const Epochs& epochs = machine.signing().epochs();
        const std::string accepted = consent_of(i);
        if ((!accepted.empty() && epochs.named(accepted) == nullptr) ||
            node::gravest_of(machine.signing().stalls(world.now)).stop ==
                node::SigningStop::conflict)
            return std::nullopt;
        const auto& files = machine.disk.files;
        std::vector<SignedBlock> blocks;
        if (const auto last = content_in<VoteRecord>(files.at(Kind::record))->proposal)
            blocks.push_back(*last);
        if (files.contains(Kind::notes))
            std::ranges::copy(content_in<SignerNotes>(files.at(Kind::notes))->blocks,
                              std::back_inserter(blocks));
        for (const SignedBlock& each : blocks) {
            const Decision& decision = each.certificate.decision;
            const auto is_rival = [&](const Certificate& other) {
                return contradict(other.decision, decision);
            };
            if (each.block.header.previous == machine.tip() && !decision.is_forced() &&
                epochs.has_quorum(each.certificate) &&
                std::ranges::none_of(machine.signing().consensus().evidence(), is_rival))
                return decision.block;
        }
        return std::nullopt;
    }

    /// Returns the blocks of a disk's store, without those of mistaken epochs.
    [[nodiscard]] std::set<BlockHash> stored_by(const Machine& machine) const {
        std::set<BlockHash> blocks;
        for (const BlockIndex block : machine.disk.chain) {
            const Decision decision = machine.archive.certificate(block).value().decision;
            if (decision.is_forced() && mistakes.contains(epoch_name(epoch_after(decision)))) break;
            blocks.insert(decision.block.hash);
        }
        return blocks;
    }

    void replace_disk(std::size_t i, const Twins::Disk& disk) {
        Machine& machine = world.machines[i];
        stop(i);
        if (members[i].is_gone) return;
        note_final_blocks();
        std::set<BlockHash> blocks = stored_by(machine);
        const Bytes record = machine.disk.files.at(Kind::record);
        const auto proposal = content_in<VoteRecord>(record)->proposal;
        if (proposal &&
            (!disk.files.contains(Kind::record) || disk.files.at(Kind::record) != record))
            blocks.insert(proposal->certificate.decision.block.hash);
        machine.disk = disk;
        for (std::size_t each = 0; each < size; ++each)
            for (const BlockHash& block : stored_by(world.machines[each])) blocks.erase(block);
        has_lost_block = has_lost_block || !blocks.empty();
    }

    void inspect(const Machine& machine, SigningInput& file) {
        if (machine.key == visitor) return;
        if (file.kind == Kind::notes && faults.forgets_left_proposals) {
            SignerNotes notes = content_in<SignerNotes>(file.bytes).value();
            std::erase_if(notes.blocks, [](const SignedBlock& each) {
                return !each.certificate.decision.is_forced();
            });
            file.bytes = file_with(notes);
        }
        if (file.kind != Kind::record) return;
        if (VoteRecord record = content_in<VoteRecord>(file.bytes).value();
            faults.forgets_left_proposals && record.proposal &&
            record.is_closed(record.proposal->certificate.decision.epoch)) {
            record.proposal.reset();
            file.bytes = file_with(record);
        }
        const auto proposal = content_in<VoteRecord>(file.bytes)->proposal;
        if (proposal &&
            proposal != content_in<VoteRecord>(machine.disk.files.at(Kind::record))->proposal)
            inspect_vote(machine, *proposal);
    }

    void inspect_vote(const Machine& voter, const SignedBlock& proposal) {
        const Decision& decision = proposal.certificate.decision;
        note_final_blocks();
        if (const auto found = final_.find({decision.epoch, decision.block.height});
            found != final_.end() && found->second != decision &&
            !proposal.certificate.votes.empty())
            breach = "a key has sealed the rival of a final block unasked";
        Member& member = members.at(voter.key);
        if (has_running_quorum(voter)) member.has_force_in_reach = false;
        if (member.has_force_in_reach && !has_announced(voter.key) &&
            !mistakes.contains(consent_of(voter.key)))
            breach = "a replaced key has signed after its start";
        for (std::size_t other = 0; other < size; ++other) {
            const Machine& witness = world.machines[other];
            if (other == voter.key || !is_up(other) ||
                std::min(member.in_reach.at(other), witness.height()) < decision.block.height.value)
                continue;
            const BlockIndex block = witness.participant->chain().block_at(decision.block.height);
            if (contradict(witness.archive.certificate(block).value().decision, decision) &&
                witness.archive.blocks()[block].header.previous == proposal.block.header.previous)
                breach = "a key has signed the rival of a block that a running node has";
        }
    }

    std::uint64_t identities_ = 0;
    std::map<std::pair<EpochId, Height>, Decision> final_;  ///< only if it `is_patient`
};

}  // namespace bezant::test
