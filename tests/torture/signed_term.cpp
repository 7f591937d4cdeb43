// SPDX-License-Identifier: Apache-2.0
// A term of a club with signers. Its members do only what docs/signed.md tells them.
#include <fmt/format.h>

#include <numeric>

#include "core/base/hex.hpp"
#include "core/participant/signing/vote_record.hpp"
#include "core/rules/signer_files.hpp"
#include "tests/torture/term.hpp"
#include "tests/torture/world.hpp"

namespace bezant::torture {

namespace {

using DiskFiles = std::map<std::string, std::string>;

DiskFiles files_in(const Disk& disk, const std::string& folder) {
    DiskFiles files;
    for (const auto& [name, inode] : disk.find(folder)->versions.back())
        files[fmt::format("{}/{}", folder, name)] = inode->content();
    return files;
}

void put_files(Disk& disk, const DiskFiles& files) {
    for (const auto& [path, content] : files) disk.put(path, content);
}

class SignedTerm {
public:
    explicit SignedTerm(World& world)
        : world_(world),
          keys_(world.nodes.size()),
          list_(world.plan.parameters.signers.size()),
          coin_(world.plan.coin_of_customer.value()) {
        std::iota(list_.begin(), list_.end(), 0);
        for (std::size_t i = 0; i < keys_.size(); ++i) make_key(i);
    }

    void scanner() {
        constexpr std::array accidents{&SignedTerm::put_backup_back, &SignedTerm::double_key,
                                       &SignedTerm::lose_record,     &SignedTerm::set_clock,
                                       &SignedTerm::lose_disk,       &SignedTerm::crash_at_writes};
        for (auto left = luck().between(2, 4); left > 0; --left) {
            world_.next_meeting = now() + seconds(draw_size(luck(), 3'600, 1'400'000));
            for (Node& node : world_.nodes) node.switch_off();
            world_.await_meeting();
            for (Node& node : world_.nodes) node.switch_on();
            settle();
            (this->*luck().pick(accidents))(luck().chance(1, 3) ? list_.front()
                                                                : luck().pick(list_));
            settle();
        }
    }

private:
    Node& note(std::size_t number, Counted fault) {
        say(world_.nodes[number].name,
            fmt::format("FAULT {}", counted_names.at(static_cast<std::size_t>(fault))));
        world_.count(fault);
        has_restored_ = has_restored_ || fault != Counted::wrong_clock;
        may_lose_proposal_ = number == list_.front() && fault != Counted::wrong_clock;
        return world_.nodes[number];
    }

    void make_key(std::size_t number) {
        keys_[number] = keys_made_++;
        const Bytes record = file_with(VoteRecord{signing_key(keys_[number]).public_key()});
        put_files(world_.nodes[number].disk,
                  {{"key/own.key", to_hex(Bytes(32, static_cast<Byte>(keys_[number]))) + "\n"},
                   {"key/own.key.votes", {record.begin(), record.end()}}});
    }

    [[nodiscard]] Signers signers() const {
        Signers all;
        for (const std::size_t each : list_) all.push_back(signing_key(keys_[each]).public_key());
        return all;
    }

    static void restart(Node& node, std::function<void()> meanwhile) {
        node.before_start = std::move(meanwhile);
        node.switch_off();
        node.switch_on();
    }

    /// A lone signer loses nothing only if another node has all its blocks.
    void let_others_catch_up() {
        if (list_.size() > 1) return;
        world_.next_meeting = now() + seconds(300);
        sleep_for(seconds(280));
    }

    void put_backup_back(std::size_t number) {
        Node& node = world_.nodes[number];
        DiskFiles backup;
        restart(node, [&] {
            backup = files_in(node.disk, "key");
            backup.merge(files_in(node.disk, "data/store"));
        });
        settle();
        let_others_catch_up();
        note(number, Counted::signer_backup).next_loss = Loss::store;
        restart(node, [&] { put_files(node.disk, backup); });
    }

    /// The last node is never a signer. Both owners overrule each stop.
    void double_key(std::size_t number) {
        Node& signer = note(number, Counted::doubled_key);
        Node& twin = world_.nodes.back();
        may_fork_ = list_.size() == 1;
        restart(twin, [&] { put_files(twin.disk, files_in(signer.disk, "key")); });
        sleep_for(seconds(5));
        twin.call("resumesigning");
        if (luck().chance(2, 3)) twin.host.stalled_until = now() + seconds(200);
        for (int left = 30; left > 0; --left) {
            for (Node* const each : {&signer, &twin}) each->call("resumesigning");
            sleep_for(seconds(20));
        }
        restart(twin, [&] { make_key(keys_.size() - 1); });
    }

    void lose_record(std::size_t number) {
        Node& node = note(number, Counted::lost_record);
        restart(node, [&] { node.disk.put("key/own.key.votes", std::nullopt); });
    }

    void set_clock(std::size_t number) {
        Node& node = note(number, Counted::wrong_clock);
        node.host.clock_ahead = seconds(3'600 * luck().between(-48, 48));
        sleep_for(seconds(200));
        settle();
        node.host.clock_ahead = {};
    }

    void lose_disk(std::size_t number) {
        let_others_catch_up();
        Node& node = note(number, Counted::dead_disk);
        Node& proposer = world_.nodes[list_.front()];
        const Answer before = proposer.call("getsigninginfo");
        const bool has_rounds = before["rounds"] == true;
        SignerChange change{fixed_from_hex<EpochId>(text_in(before.value, "epoch_id")).value(),
                            signers(),
                            {},
                            {},
                            has_rounds || luck().chance(1, 2)};
        node.next_loss = Loss::store;
        restart(node, [&] {
            node.disk.put("data/consent", std::nullopt);
            make_key(number);
        });
        await("a new disk gets the chain", [&] { return has_final_block(node); });
        if ((&node == &proposer && !has_rounds) || list_.size() < 4) return force();
        change.next = signers();
        for (const std::size_t each : list_) change.approve(signing_key(keys_[each]));
        await("the signers hand over", [&] {
            proposer.call("changesigners", json::array{to_hex(file_with(change))});
            return text_in(proposer.call("getsigninginfo").value, "epoch") !=
                   epoch_name(change.epoch);
        });
        world_.count(Counted::handover);
    }

    void crash_at_writes(std::size_t number) {
        Node& node = world_.nodes[number];
        for (int left = 4; left > 0; --left) {
            node.host.least_counted = Step::of_disk;
            node.host.steps_to_crash = luck().below(25);
            settle();
        }
        node.host.steps_to_crash.reset();
    }

    void force() {
        luck().shuffle(list_);
        json::array keys;
        for (const PublicKey& key : signers()) keys.emplace_back(to_hex(key.view()));
        const Answer forced =
            world_.nodes[list_.front()].call("forcehandover", json::object{{"signers", keys}});
        if (!forced) broken(Promise::state, "a handover cannot be forced");
        world_.forced_epoch = text_in(forced.value, "epoch");
        world_.count(Counted::forced_handover);
        may_lose_proposal_ = false;
    }

    void follow_manual(Node& node) {
        if (!world_.forced_epoch.empty()) {
            const Answer terms = node.call("acceptepoch", json::array{world_.forced_epoch});
            if (terms["known"] == false)
                node.call("acceptepoch", json::array{world_.forced_epoch, terms["tip"]});
            if (terms["known"] != true) return;
        }
        const std::string stop = text_in(node.call("getsigninginfo").value, "stop");
        if (stop == "restored" && !has_restored_)
            broken(Promise::state, node.name + " takes its own files for a backup");
        if (stop == "no_record" || stop == "unknown_vote" || stop == "restored")
            node.call("resumesigning");
        if (stop == "conflict" && !may_fork_) broken(Promise::loss, node.name + " has seen a fork");
        // These may still end by a vote or a proposal that is on its way.
        const bool is_stalled =
            (stop == "split" || stop == "missing_blocks") && now() > began_ + seconds(600);
        if (stop == "conflict" || (is_stalled && may_lose_proposal_)) force();
    }

    void await(std::string_view what, const std::function<bool()>& is_so) {
        for (began_ = now(); !is_so(); sleep_for(seconds(5))) {
            std::string stops;
            for (Node& node : world_.nodes) follow_manual(node);
            if (now() < began_ + seconds(1'200)) continue;
            for (Node& node : world_.nodes)
                stops += " " + text_in(node.call("getsigninginfo").value, "stop");
            broken(Promise::members,
                   fmt::format("it never happens that {}; the stops:{}", what, stops));
        }
    }

    bool has_final_block(Node& node) {
        const Answer header = node.call("getblockheader", json::array{final_});
        return header && integer_of(header["confirmations"]) > 0;
    }

    /// Waits until a new payment is final everywhere, on the chain that all had the last time.
    void settle() {
        const Transaction payment = test::make_payment(
            {&coin_, 1}, {{Amount{coin_.coin.amount.value - 10'000}, outsider().owner}},
            world_.plan.parameters);
        coin_ = test::coin_of(payment, 0, outsider());
        Node& entry = world_.any_node();
        Answer chain;
        await("all go on with their final blocks", [&] {
            entry.call("sendrawtransaction", json::array{to_hex(encoded(payment))});
            chain = entry.call("getblockchaininfo");
            return chain && std::ranges::all_of(world_.nodes, [&](Node& node) {
                       const Answer own = node.call("getblockchaininfo");
                       const Answer coin = node.call(
                           "gettxout", json::array{hash_text(transaction_id(payment)), 0, false});
                       return own["bestblockhash"] == chain["bestblockhash"] &&
                              own["state"] == "up_to_date" && coin && !coin.value.is_null() &&
                              has_final_block(node);
                   });
        });
        final_ = text_in(chain.value, "bestblockhash");
        may_fork_ = may_lose_proposal_ = false;
    }

    World& world_;
    std::vector<std::size_t> keys_;  ///< of each node
    std::vector<std::size_t> list_;  ///< the nodes that sign
    std::size_t keys_made_ = 0;
    test::Spend coin_;
    std::string final_ =
        hash_text(world_.plan.parameters.genesis_hash);  ///< the tip when all last agreed
    Time began_;                                         ///< of the wait
    bool has_restored_ = false;                          ///< or replaced the files of any key
    bool may_fork_ = false;
    bool may_lose_proposal_ = false;
};

}  // namespace

void live_signed_term(World& world) { SignedTerm{world}.scanner(); }

}  // namespace bezant::torture
