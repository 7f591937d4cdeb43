// SPDX-License-Identifier: Apache-2.0
// What a student can send from the developer tools.
#include "core/ledger/codec.hpp"
#include "core/participant/messages/message_codec.hpp"
#include "sim/attacks/support/altered_block.hpp"
#include "sim/attacks/support/crafted_payment.hpp"
#include "tests/unit/class/test_class.hpp"

namespace bezant::web {
namespace {

/// A class of four, in which student 3 has opened the developer tools. Its only neighbour is 1.
class ClassHostile : public testing::Test {
protected:
    ClassHostile() {
        room.alter = [this](std::size_t to, json::object& item) {
            if (to == 3 && item.at("kind") == "plugged") cable = item.at("cable");
        };
        room.begin(4, 6);
    }

    void send(const json::value& item) {
        room.room().receive(room.device(3).connection.value_or(0), "[" + json_text(item) + "]");
    }
    void send_message(const Message& message) {
        send({{"kind", "bytes"},
              {"cable", cable},
              {"hex", to_hex(encode_message(message, ledger().archive()))}});
    }
    void report(const Block& block) { send({{"kind", "block"}, {"hex", to_hex(encoded(block))}}); }
    [[nodiscard]] const OwnLedger& ledger() { return *room.phone(3).ledger(); }
    [[nodiscard]] const Parameters& rules() { return ledger().archive().parameters(); }

    /// Valid blocks on the genesis block, mined at full speed.
    std::vector<Block> chain_of(std::uint32_t length) {
        std::vector<Block> chain;
        Block block = ledger().face().participant().next_block(ledger().now());
        while (chain.size() < length) {
            sim::sign_as_miner(block, bezants(10), ledger().key(), rules());
            block.header.merkle_root = merkle_root(block);
            sim::redo_work(block.header, rules());
            chain.push_back(block);
            block.header.previous = block_hash(block.header);
            ++block.header.time;
            ++block.transactions.front().lock_height.value;
        }
        return chain;
    }
    /// A payment of this coin to student 3, signed by it under this key.
    Transaction payment_of(const sim::NamedCoin& coin, const PublicKey& owner, Amount amount) {
        return sim::craft_payment(
            coin, {{.amount = amount, .owner = public_key_hash(ledger().key().public_key())}},
            {.public_key = owner, .key = ledger().key()}, rules().genesis_hash);
    }
    sim::NamedCoin first_coin(std::uint32_t seat) {
        const Transaction& allocation = rules().genesis.transactions.front();
        return {.name = {transaction_id(allocation), seat}, .output = allocation.outputs[seat]};
    }

public:
    TestClass room;
    json::value cable;
};

TEST_F(ClassHostile, MinerAtFullSpeedGetsOneBlockASecondThrough) {
    for (const Block& block : chain_of(100))
        send({{"kind", "bytes"}, {"cable", cable}, {"hex", "0a" + to_hex(encoded(block))}});
    EXPECT_EQ(room.chronicle().blocks().size(), 41U);
    room.pay(1, 2);
    room.run(seconds(10));
    EXPECT_EQ(room.shown(2, "/ledger/payments/0/waits"), true);
}

TEST_F(ClassHostile, BlockFromTheFutureIsNotKept) {
    Block block = chain_of(1).front();
    block.header.time += 86'400;
    sim::redo_work(block.header, rules());
    report(block);
    EXPECT_EQ(room.chronicle().blocks().size(), 1U);
}

TEST_F(ClassHostile, RepeatedReportsOfAPaymentDoNotFillTheJournal) {
    const Transaction payment = payment_of(first_coin(3), ledger().key().public_key(), bezants(1));
    for (int count = 0; count < 90; ++count) {
        send({{"kind", "tip"},
              {"block", to_hex(rules().genesis_hash.view())},
              {"pool", json::array{}}});
        room.run(milliseconds(50));
        send({{"kind", "paid"}, {"hex", to_hex(encoded(payment))}});
    }
    EXPECT_GT(room.events("paid").size(), 1U);
    EXPECT_LT(room.events("paid").size(), 50U);
}

TEST_F(ClassHostile, BlocksInReverseOrderAreNotChargedToTheNeighbour) {
    const auto chain = chain_of(3);
    send_message(NewHeaders{.headers = {chain[0].header, chain[1].header, chain[2].header}});
    room.device(3).is_frozen = true;
    room.run(seconds(1));
    for (const std::size_t position : {2U, 1U, 0U})
        send({{"kind", "bytes"},
              {"cable", cable},
              {"hex", "0a" + to_hex(encoded(chain[position]))}});
    room.run(seconds(3));
    EXPECT_EQ(room.height(1), 0U);
}

TEST_F(ClassHostile, GreedyRequestsGetABoundedAnswer) {
    ASSERT_TRUE(room.settle());
    for (int count = 0; count < 9; ++count)
        send_message(GetData{.payments = {}, .blocks = std::vector(1'000, ledger().face().tip())});
    std::size_t queued = 0;
    room.device(1).is_frozen = true;
    for (int step = 0; step < 3; ++step)
        for (const auto& [id, frame] : room.host().advance(milliseconds(50)).frames)
            if (id == room.device(1).connection) room.phone(1).receive(frame);
    for (const std::string& frame : room.phone(1).take_frames()) queued += frame.size();
    EXPECT_GT(queued, 1'000'000U);
    EXPECT_LT(queued, 2'100'000U);
}

TEST_F(ClassHostile, InventedIdsDoNotFillTheNeighbour) {
    Random random{4};
    for (int round = 0; round < 20; ++round) {
        std::string hex = "0414";
        for (int id = 0; id < 20; ++id)
            hex += to_hex(sha256(as_bytes(std::to_string(random.next()))).view());
        send({{"kind", "bytes"}, {"cable", cable}, {"hex", hex}});
    }
    room.run(milliseconds(200));
    EXPECT_EQ(room.phone(1).ledger()->archive().transactions().unknown_count(), 40U);
}

TEST_F(ClassHostile, WallNamesNobodyWhoHasNotSigned) {
    const PublicKey victim = room.phone(1).public_key();
    Block block = chain_of(1).front();
    block.transactions[0].inputs[0].public_key = victim;
    block.header.merkle_root = merkle_root(block);
    sim::redo_work(block.header, rules());
    report(block);
    json::array ids;
    for (const std::uint64_t amount : {1U, 2U}) {
        const Transaction forged = payment_of(first_coin(1), victim, bezants(amount));
        send({{"kind", "bytes"}, {"cable", cable}, {"hex", "07" + to_hex(encoded(forged))}});
        ids.emplace_back(to_hex(full_transaction_id(forged).view()));
        send({{"kind", "held"}, {"payment", ids.back()}});
    }
    send({{"kind", "refused"}, {"payment", ids[0]}, {"held", ids[1]}});
    room.run(seconds(1));
    EXPECT_EQ(room.chronicle().blocks().size(), 2U);
    for (const char* kind : {"mined", "held", "doubleSpend"})
        EXPECT_FALSE(room.has_recorded(kind)) << kind;
}

TEST_F(ClassHostile, WallShowsNoPaymentWithoutItsCoins) {
    const PublicKey self = ledger().key().public_key();
    const Transaction parent = payment_of(first_coin(3), self, bezants(10));
    const Transaction child = payment_of(
        {.name = {transaction_id(parent), 0}, .output = parent.outputs[0]}, self, bezants(10));
    Block block = chain_of(1).front();
    block.transactions.push_back(child);
    block.header.merkle_root = merkle_root(block);
    report(block);
    for (const Transaction& each : {child, parent, child})
        send({{"kind", "paid"}, {"hex", to_hex(encoded(each))}});
    const json::value part = json_or_null(room.host().answer("/api/run").body);
    ASSERT_EQ(items_of(member_of(part, "payments")).size(), 2U);
    for (const json::value& payment : items_of(member_of(part, "payments")))
        EXPECT_EQ(items_of(member_of(payment, "inputs")).size(), 1U);
}

TEST_F(ClassHostile, LastStudentInTheRoomDoesNotChooseTheSavedLedger) {
    const auto chain = chain_of(3);
    for (const Block& block : chain) report(block);
    send({{"kind", "tip"}, {"block", to_hex(block_hash(chain.back().header).view())}});
    for (std::size_t who = 0; who < 3; ++who) room.device(who).is_frozen = true;
    room.run(seconds(12));
    EXPECT_TRUE(room.has_recorded(R"("kind":"tip","who":3)"));
    EXPECT_EQ(room.chronicle().common_tip(), genesis_index);
}

TEST_F(ClassHostile, FollowerCannotEndTheTeam) {
    room.pay(1, 2);
    room.act(1, {{"kind", "lead"}});
    room.run(seconds(1));
    for (const char* step : {"follow", "publish"}) send({{"kind", "team"}, {"step", step}});
    room.run(seconds(1));
    EXPECT_EQ(room.shown(2, "/status/team/size"), 2);
    room.command({{"kind", "task"}, {"task", 5}});
    room.run(seconds(1));
    EXPECT_EQ(room.shown(1, "/secretHeight"), nullptr);
}

TEST_F(ClassHostile, HonestDeedsCannotBePassedOffAsCheats) {
    room.pay(1, 2);
    const OwnLedger& payer = *room.phone(1).ledger();
    const std::string honest =
        to_hex(encoded(payer.archive().transactions()[payer.payments().front()].transaction));
    const std::string forged =
        to_hex(encoded(payment_of(first_coin(1), room.phone(1).public_key(), bezants(1))));
    for (const json::array& payments : {json::array{honest}, json::array{forged, honest}, {}})
        send({{"kind", "cheat"}, {"cheat", "twice"}, {"payments", payments}});
    send({{"kind", "cheat"}, {"cheat", "inflate"}, {"block", to_hex(encoded(chain_of(1)[0]))}});
    send({{"kind", "cheat"}, {"cheat", "forge"}, {"who", 1}, {"payments", json::array{forged}}});
    room.run(seconds(1));
    ASSERT_EQ(room.events("cheat").size(), 1U);
    EXPECT_EQ(room.events("cheat")[0].at("who"), 3);
}

TEST_F(ClassHostile, OnlyWhoWasHandedACheatCanAnswerIt) {
    room.act(2, {{"kind", "inflate"}});
    room.run(milliseconds(100));
    send({{"kind", "refused"}, {"cheater", 2}, {"number", 0}, {"rule", "conflict"}});
    room.run(seconds(1));
    EXPECT_EQ(room.shown(2, "/cheat/refusers"), json::array{0});
}

TEST_F(ClassHostile, MemberCannotGiveTheTeamAChainThatLeavesThePayment) {
    const auto chain = chain_of(3);
    room.command({{"kind", "weight"}, {"student", room.key(1)}, {"weight", 0}});
    room.pay(1, 2);
    room.act(1, {{"kind", "lead"}});
    room.run(seconds(1));
    send({{"kind", "team"}, {"step", "follow"}});
    for (const Block& block : chain)
        send({{"kind", "block"}, {"hex", to_hex(encoded(block))}, {"isSecret", true}});
    EXPECT_EQ(room.team().at("height"), 0);
}

/// Returns an honest item with one member or one byte changed.
json::value mutated(json::value item, Random& random) {
    const json::array others{nullptr, -1, 0,    1,    249,  4'294'967'295U,
                             1e300,   "", "00", "0a", true, json::array{1, "x"}};
    json::object& object = item.as_object();
    json::value& member = (object.begin() + random.index_below(object.size()))->value();
    Bytes bytes = bytes_in(member);
    if (bytes.empty() || random.chance(1, 5)) {
        member = others[random.index_below(others.size())];
    } else {
        random.pick(bytes) = static_cast<Byte>(random.next());
        member = to_hex(bytes);
    }
    return item;
}

TEST(ClassCables, ChangedItemsOfOneStudentStopNeitherProgramNorPhones) {
    Random random{2};
    TestClass room;
    room.begin(4, 6);
    for (int round = 0; round < 300; ++round) {
        if (room.phone(0).is_denied()) room.reload(0);
        const std::array kinds{"pay",  "inflate", "tamper", "forge", "twice",
                               "lead", "publish", "bank",   "mine"};
        std::ignore = room.try_to(0, {{"kind", kinds.at(random.below(9))},
                                      {"to", 1},
                                      {"also", 2},
                                      {"amount", ".1"},
                                      {"fee", "0"},
                                      {"isOn", true}});
        room.phone(0).advance(seconds(1));
        for (const std::string& frame : room.phone(0).take_frames()) {
            const json::value items = json_or_null(frame);
            json::array changed;
            for (const json::value& item : items_of(items))
                for (const auto& each : {mutated(item, random), item}) changed.push_back(each);
            if (const auto id = room.device(0).connection)
                room.room().receive(*id, json_text(changed));
        }
        room.run(milliseconds(250));
    }
    room.run(seconds(45));
    room.restart();
    room.reload(0);
    room.run(seconds(1));
    EXPECT_TRUE(room.settle(1));
}

}  // namespace
}  // namespace bezant::web
