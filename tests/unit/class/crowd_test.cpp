// SPDX-License-Identifier: Apache-2.0
// Whole lessons of thirty students who act at once, lock their screens, leave and come late, while
// the program is restarted. BEZANT_SEEDS=2000 plays 200 of them.
#include "sim/attacks/support/crafted_payment.hpp"
#include "tests/seeds.hpp"
#include "tests/unit/class/test_class.hpp"

namespace bezant::web {
namespace {

class CrowdedLesson {
public:
    explicit CrowdedLesson(std::uint64_t seed) : random_(seed), room_(seed) {}

    /// Returns whether a team has overtaken the class.
    bool play() {
        room_.step_time = milliseconds(200);
        room_.alter = [this](std::size_t to, json::object& item) {
            if (item.at("kind") == "verdict") unanswered_[to].erase(index_in(item, "number"));
        };
        room_.begin(students - random_.index_below(5), 2);
        room_.command({{"kind", "pace"}, {"seconds", 4}});
        pay_and_mine();
        cheat();
        cut_and_heal();
        const bool has_overtaken = race();
        finish();
        return has_overtaken;
    }

private:
    static constexpr std::size_t students = 30;

    /// A phone may refuse: it is away, or has no money.
    bool attempt(std::size_t who, const json::value& action) {
        return !room_.device(who).is_frozen && room_.try_to(who, action).has_value();
    }
    std::size_t anybody() { return random_.index_below(room_.size()); }
    bool pay(std::size_t who) {
        return attempt(who,
                       {{"kind", "pay"}, {"to", anybody()}, {"amount", "0.5"}, {"fee", "0.01"}});
    }
    const BlockTree& blocks() { return room_.chronicle().archive().blocks(); }
    std::vector<BlockHash> shown_blocks() {
        std::vector<BlockHash> hashes;
        for (const BlockIndex block : room_.chronicle().blocks())
            hashes.push_back(blocks()[block].hash);
        return hashes;
    }

    /// A page that is loaded again has forgotten its cheats.
    void reload(std::size_t who, bool keeps_blocks) {
        if (room_.device(who).is_frozen || room_.phone(who).ledger() == nullptr) return;
        if (!keeps_blocks) room_.device(who).kept.blocks.clear();
        room_.reload(who);
        forgotten_ += unanswered_[who].size();
        unanswered_[who].clear();
        numbers_[who] = 0;
    }

    void restart(bool keeps_blocks) {
        const auto shown = shown_blocks();
        const std::string saved = room_.saved_ledger();
        std::map<std::size_t, std::uint32_t> heights;
        for (std::size_t who = 0; who < room_.size(); ++who)
            if (const auto seat = room_.state().seat_of(room_.phone(who).public_key()))
                heights[who] = blocks().height_of(room_.chronicle().tip_of(*seat)).value;
        room_.restart();
        EXPECT_TRUE(shown_blocks() == shown);
        EXPECT_TRUE(room_.saved_ledger() == saved);
        for (std::size_t who = 0; who < room_.size() && !keeps_blocks; ++who) reload(who, false);
        room_.run(seconds(1));
        for (const auto& [who, height] : heights) {
            if (room_.device(who).is_frozen) continue;
            EXPECT_GE(room_.height(who), height) << who << " has lost blocks";
        }
    }

    /// Lets seconds pass, in which screens lock, students leave and come, and the program ends.
    void live(int span, bool may_restart = true) {
        for (; span > 0; --span, ++second_) {
            if (random_.chance(1, 2)) wakes_at_[anybody()] = second_ + 1 + random_.below(20);
            if (const std::size_t who = anybody(); random_.chance(1, 20) && who != leader_)
                gone_.insert(who);
            for (std::size_t who = 0; who < room_.size(); ++who)
                room_.device(who).is_frozen = second_ < wakes_at_[who] || gone_.contains(who);
            if (random_.chance(1, 6)) {
                const std::size_t who = anybody();  // compilers differ in the order of arguments
                reload(who, random_.chance(1, 2));
            }
            if (room_.size() < students && random_.chance(1, 8))
                room_.join("Late " + std::to_string(room_.size()));
            room_.run(seconds(1));
            if (may_restart && random_.chance(1, 30)) restart(random_.chance(2, 3));
        }
    }

    void pay_and_mine() {
        for (std::size_t who = 0; who < room_.size(); ++who)
            if (random_.chance(1, 3)) pay(who);
        live(3);
        room_.command({{"kind", "task"}, {"task", 3}});
        for (std::size_t who = 0; who < room_.size(); ++who)
            attempt(who, {{"kind", "mine"}, {"isOn", true}});
        live(10);
    }

    void cheat() {
        room_.command({{"kind", "task"}, {"task", 4}});
        constexpr std::array kinds{"twice", "forge", "inflate", "tamper"};
        const std::size_t first = random_.index_below(kinds.size());
        for (std::size_t round = 0; round < 2; ++round) {
            for (std::size_t who = 0; who < room_.size(); ++who) {
                if (!attempt(who, {{"kind", kinds.at((first + who + round) % kinds.size())},
                                   {"to", anybody()},
                                   {"also", anybody()}}))
                    continue;
                unanswered_[who].insert(numbers_[who]++);
                ++cheats_;
            }
            live(3);
        }
    }

    void cut_and_heal() {
        room_.command({{"kind", "task"}, {"task", 5}});
        room_.command({{"kind", "split"}});
        live(10);
        room_.command({{"kind", "heal"}});
        live(6);
    }

    [[nodiscard]] std::int64_t lead_of_team() {
        std::uint32_t highest = 0;
        for (const BlockIndex block : room_.chronicle().blocks())
            highest = std::max(highest, blocks().height_of(block).value);
        return room_.team().at("height").to_number<std::int64_t>() - highest;
    }

    /// Returns the payment of a student who has founded a team to take it back.
    std::optional<FullTransactionId> found_team() {
        for (int tries = 0; tries < 60; ++tries, live(1)) {
            leader_ = anybody();
            if (!unanswered_[leader_].empty() || !pay(leader_)) continue;
            const OwnLedger& payer = *room_.phone(leader_).ledger();
            const TransactionIndex payment = payer.payments().back();
            const auto paid = payer.archive().transactions()[payment].full_id;
            room_.run(seconds(random_.between(0, 6)));
            // The payment may have been lost in a reorganisation.
            if (payer.confirmations(payment) == 0 &&
                !payer.face().participant().mempool().contains(payment))
                continue;
            if (!attempt(leader_, {{"kind", "lead"}})) continue;
            room_.run(room_.step_time);
            if (!room_.team().is_null()) return paid;
        }
        return std::nullopt;
    }

    bool race() {
        room_.command({{"kind", "task"}, {"task", 6}});
        std::optional<FullTransactionId> paid;
        for (int round = 0; round < 150; ++round) {
            if (room_.team().is_null()) paid = found_team();
            if (!paid) return false;
            for (std::size_t who = 0; who < room_.size(); ++who) {
                if (who != leader_ && random_.chance(1, 40)) attempt(who, {{"kind", "leave"}});
                if (who % 8 != 0 && random_.chance(1, 2)) attempt(who, {{"kind", "follow"}});
            }
            const json::value before = room_.team().at("height");
            const bool may_restart = round < 5;
            live(1, may_restart);
            if (may_restart && room_.team().is_null()) continue;
            EXPECT_GE(room_.team().at("height").to_number<int>(), before.to_number<int>());
            if (lead_of_team() < 2 || !attempt(leader_, {{"kind", "publish"}})) continue;
            room_.run(room_.step_time);
            if (!room_.team().is_null()) continue;
            taken_back_ = paid;
            return true;
        }
        return false;
    }

    /// Mining ends, and all who have not left look at their phones.
    void finish() {
        room_.command({{"kind", "task"}, {"task", 2}});
        for (std::size_t who = 0; who < room_.size(); ++who)
            room_.device(who).is_frozen = gone_.contains(who);
        room_.run(seconds(14));
        Height highest;
        for (const BlockIndex block : room_.chronicle().blocks())
            if (is_valid(block)) highest = std::max(highest, blocks().height_of(block));
        for (std::size_t who = 0; who < room_.size(); ++who) {
            if (gone_.contains(who)) {
                forgotten_ += unanswered_[who].size();
                continue;
            }
            EXPECT_TRUE(unanswered_[who].empty()) << "a cheat of " << who << " has no answer";
            EXPECT_EQ(room_.height(who), highest.value) << who << " lacks a block of the wall";
            const OwnLedger& ledger = *room_.phone(who).ledger();
            if (taken_back_) expect_taken_back(ledger, *taken_back_);
        }
        EXPECT_LE(room_.events("cheat").size(), cheats_);
        EXPECT_GE(room_.events("cheat").size() + forgotten_, cheats_);
    }

    /// The blocks that the wall shows are valid unless they are cheats.
    bool is_valid(BlockIndex block) {
        if (invalid_.empty())
            for (const json::value& event : room_.events("cheat"))
                invalid_.insert(index_in(event, "block"));
        const auto& all = room_.chronicle().blocks();
        return !invalid_.contains(
            static_cast<std::uint32_t>(std::ranges::find(all, block) - all.begin()));
    }

    /// The payment's coin is spent in the chain, and not by the payment.
    void expect_taken_back(const OwnLedger& ledger, const FullTransactionId& id) {
        const Archive& archive = room_.chronicle().archive();
        const auto payment = room_.chronicle().known(id);
        const auto tip =
            room_.chronicle().known(ledger.archive().blocks()[ledger.face().tip()].hash);
        ASSERT_TRUE(payment && tip);
        EXPECT_FALSE(sim::is_confirmed(archive, *payment, *tip)) << "the payment stays";
        const CoinIndex coin = archive.transactions()[*payment].spends.front();
        EXPECT_EQ(archive.coins().at(coin, *tip, blocks()).state, CoinState::spent)
            << "the payment can come back";
    }

    Random random_;
    TestClass room_;
    std::uint64_t second_ = 0;
    std::array<std::uint64_t, students> wakes_at_{};
    std::set<std::size_t> gone_;
    std::size_t leader_ = 0;
    std::optional<FullTransactionId> taken_back_;
    /// Each phone numbers its cheats.
    std::array<std::uint32_t, students> numbers_{};
    std::array<std::set<std::uint32_t>, students> unanswered_;
    std::size_t cheats_ = 0;
    std::size_t forgotten_ = 0;  ///< unanswered when their student reloaded or left
    std::set<std::uint32_t> invalid_;
};

TEST(ClassCrowd, CheatsAreAnsweredNoBlockIsLostAndTeamsTakePaymentsBack) {
    const std::uint64_t lessons = test::seeds_to_try(10);
    std::uint64_t overtaken = 0;
    for (std::uint64_t seed = 1; seed <= lessons && !HasFailure(); ++seed) {
        SCOPED_TRACE("seed " + std::to_string(seed));
        overtaken += CrowdedLesson{seed}.play() ? 1U : 0U;
    }
    EXPECT_GE(overtaken * 10, lessons * 9);
}

}  // namespace
}  // namespace bezant::web
