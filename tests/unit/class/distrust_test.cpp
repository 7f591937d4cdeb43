// SPDX-License-Identifier: Apache-2.0
// Phones do not trust the teacher's program, and it lets in only who may join.
#include <gmock/gmock.h>

#include "class/room/wiring.hpp"
#include "core/ledger/codec.hpp"
#include "core/participant/messages/message_codec.hpp"
#include "sim/attacks/support/altered_block.hpp"
#include "tests/unit/class/test_class.hpp"

namespace bezant::web {
namespace {

Bytes carried(const json::object& item, MessageKind kind) {
    const Bytes bytes = item.at("kind") == "bytes" ? bytes_in(item.at("hex")) : Bytes{};
    return !bytes.empty() && bytes[0] == std::to_underlying(kind) ? bytes : Bytes{};
}

TEST(ClassCables, PhonesRefuseEachAlteredBitOfAPaymentOrBlock) {
    Random random{1};
    TestClass room;
    room.begin(3, 3);
    std::size_t altered = 0;
    room.alter = [&](std::size_t /*to*/, json::object& item) {
        for (const MessageKind kind : {MessageKind::payment, MessageKind::block}) {
            Bytes bytes = carried(item, kind);
            if (bytes.empty()) continue;
            bytes[1 + random.index_below(bytes.size() - 1)] ^=
                static_cast<Byte>(1U << random.below(8));
            item["hex"] = to_hex(bytes);
            ++altered;
        }
    };
    room.pay(0, 1);
    room.act(0, {{"kind", "mine"}, {"isOn", true}});
    ASSERT_TRUE(room.run_until([&] { return altered > 200; }));
    for (const std::size_t who : {1U, 2U}) {
        EXPECT_EQ(room.height(who), 0U);
        EXPECT_EQ(room.shown(who, "/ledger/waiting"), 0);
    }
    room.alter = {};
    room.reload(0);
    room.run(seconds(1));
    EXPECT_TRUE(room.settle());
}

TEST(ClassCables, ProgramCannotRedirectAPaymentThoughItAnnouncesAndMinesIt) {
    TestClass room;
    room.begin(3, 3);
    room.device(1).is_frozen = true;
    room.pay(0, 1);
    const OwnLedger& payer = *room.phone(0).ledger();
    Block block = payer.face().participant().next_block(payer.now());
    const SigningKey teacher = SigningKey::from_seed({});
    Transaction& payment = block.transactions.at(1);
    payment.outputs[0].owner = public_key_hash(teacher.public_key());
    sim::sign_as_miner(block, bezants(10), teacher, payer.archive().parameters());
    block.header.merkle_root = merkle_root(block);
    sim::redo_work(block.header, payer.archive().parameters());
    room.alter = [&](std::size_t /*to*/, json::object& item) {
        if (!carried(item, MessageKind::inventory).empty())
            item["hex"] = "0a" + to_hex(encoded(block));
    };
    room.run(seconds(2));
    EXPECT_EQ(room.shown(2, "/ledger/refused/0/rule"), "bad_signature");
    EXPECT_EQ(room.height(2), 0U);
}

TEST(ClassCables, PhoneRefusesAnotherFirstBlockKeyOrClass) {
    const std::vector<std::tuple<const char*, const char*, json::value>> lies{
        {"ledger", "owners", 2},
        {"student", "key", std::string(64, '1').c_str()},
        {"challenge", "class", "other"}};
    for (const auto& lie : lies) {
        TestClass room;
        room.begin(3, 2);
        room.alter = [&](std::size_t /*to*/, json::object& item) {
            if (item.at("kind") == std::get<0>(lie)) item[std::get<1>(lie)] = std::get<2>(lie);
        };
        room.reload(0);
        room.run(seconds(1));
        EXPECT_TRUE(room.phone(0).is_denied()) << std::get<0>(lie);
    }
}

TEST(ClassCables, SecretKeyIsInNoFrameAndNoFile) {
    TestClass room;
    std::string all;
    room.alter = [&](std::size_t /*to*/, json::object& item) { all += json_text(item); };
    room.begin(2, 3);
    room.pay(0, 1);
    ASSERT_TRUE(room.settle());
    all += room.journal + room.state_file;
    EXPECT_THAT(all, testing::HasSubstr(room.key(0)));
    EXPECT_THAT(all, testing::Not(testing::HasSubstr(to_hex(sha256(as_bytes("0")).view()))));
}

TEST(ClassDoor, CopiedJoinDoesNotPassForItsStudent) {
    TestClass room;
    room.begin(2, 2);
    Phone copied{SecretSeed{sha256(as_bytes("0")).bytes}, Random{0}, {}};
    copied.introduce(room.state().code, "", true);
    copied.receive(R"([{"kind":"challenge","class":"any","challenge":"an earlier one"}])");
    const ConnectionId thief = room.room().open();
    room.room().receive(thief, copied.take_frames().at(0));
    EXPECT_FALSE(room.room().is_seated(thief));
    room.run(seconds(1));
    EXPECT_EQ(room.shown(0, "/isConnected"), true);
}

TEST(ClassDoor, WrongCodeClosedDoorAndRemovalAreExplained) {
    TestClass room;
    for (const char* name : {"Ann", "Ben", "Cy"}) room.join(name);
    room.command({{"kind", "remove"}, {"student", room.key(0)}});
    room.command({{"kind", "door"}, {"isOpen", false}});
    room.join("Dee");
    EXPECT_EQ(room.shown(3, "/denial/what"), "The class takes nobody new");
    room.phone(3).introduce("WRONG", "Dee", true);
    room.reload(0);
    room.begin(4, 2);
    EXPECT_EQ(room.shown(3, "/denial/what"), "This is not the code of the class");
    EXPECT_EQ(room.shown(0, "/denial/what"), "The teacher has removed you from the class");
    EXPECT_EQ(room.shown(2, "/ledger/neighbours"), json::array{0});
    EXPECT_EQ(room.shown(2, "/ledger/supply"), bezants(20).value);
}

TEST(ClassDoor, RemovedStudentComesBackUnderAnotherNameWhileTheDoorIsOpen) {
    for (const bool has_started : {false, true}) {
        TestClass room;
        for (const char* name : {"Rude", "Ben", "Cy"}) room.join(name);
        if (has_started) room.begin(3, 2);
        room.command({{"kind", "remove"}, {"student", room.key(0)}});
        for (const bool is_open : {false, true}) {
            room.command({{"kind", "door"}, {"isOpen", is_open}});
            room.run(seconds(1));
            room.phone(0).introduce(room.state().code, "Ann", true);
            room.run(seconds(1));
            EXPECT_EQ(room.shown(0, "/isConnected"), is_open);
        }
        room.begin(3, 2);
        room.restart();
        room.run(seconds(1));
        const Seat seat = room.state().seat_of(room.phone(0).public_key()).value();
        EXPECT_EQ(room.shown(1, "/students/" + std::to_string(seat) + "/name"), "Ann");
        EXPECT_EQ(room.shown(0, "/isConnected"), true);
        EXPECT_EQ(room.balance(0), bezants(10));
    }
}

TEST(ClassDoor, StudentWhoHasLostTheKeyGetsTheNameBack) {
    TestClass room;
    room.begin(2, 2);
    room.command({{"kind", "remove"}, {"student", room.key(0)}});
    room.join("Student 0");
    EXPECT_EQ(room.shown(2, "/isConnected"), true);
}

TEST(ClassDoor, WelshFlagIsNotInvisible) {
    const std::string tags = "\U000E0067\U000E0062\U000E0077\U000E006C\U000E0073\U000E007F";
    const std::string black = "\U0001F3F4";
    const std::string name = "Gwenllian Morgans " + black + tags;
    EXPECT_EQ(checked_name(name, new_class({})).value_or(""), name);
    const std::array bad{"Gwen" + tags, black + tags + tags, black + tags.substr(4)};
    for (const std::string& hidden : bad) EXPECT_FALSE(checked_name(hidden, new_class({})));
}

TEST(ClassDoor, FullClassRefusesClearly) {
    ClassState state = new_class({});
    for (Seat seat = 0; seat < seats_max; ++seat)
        state.students.push_back({.name = std::to_string(seat), .key = PublicKey{{1}}});
    TestClass room;
    room.state_file = state_file_of(state);
    room.restart();
    room.join("One more");
    EXPECT_EQ(room.shown(0, "/denial/what"), "The class is full: it has 250 seats");
}

TEST(ClassDoor, NamesAreTextAndCannotBeCopied) {
    ClassState state = new_class({});
    state.students.push_back({.name = "Mary Ann", .key = {}});
    for (const char* name : {"<b>&\"'</b>", "李雷", "Zoë", "🙂", "علی\u200cرضا"})
        EXPECT_EQ(checked_name(name, state).value_or(""), name);
    EXPECT_EQ(checked_name(" Jo \u00a0 B\t", state).value_or(""), "Jo B");
    for (const char* name : {"", " ", "maryann", "You", "Mary\u200d Ann", "a\nb", "\u3164", "\xff",
                             "\x1b[2J", "a name that is longer than allowed"})
        EXPECT_FALSE(checked_name(name, state)) << name;
    EXPECT_TRUE(checked_name("MARY ANN", state, 0));
}

TEST(ClassWiring, EachSideIsConnectedWhoeverIsAway) {
    Random random{3};
    for (int round = 0; round < 200; ++round) {
        const auto first = static_cast<Seat>(random.between(2, 14));
        const auto all = first + static_cast<Seat>(random.below(30));
        std::vector<std::optional<bool>> sides(all);
        for (auto& side : sides)
            if (random.chance(2, 3)) side = random.chance(1, 3);
        const auto links = live_links(class_graph(first, all), sides);
        std::vector<Seat> lowest(all);
        for (Seat seat = 0; seat < all; ++seat) lowest[seat] = seat;
        for (Seat pass = 0; pass < all; ++pass)
            for (const sim::Edge link : links)
                lowest[link.low] = lowest[link.high] =
                    std::min(lowest[link.low], lowest[link.high]);
        for (Seat seat = 0; seat < all; ++seat) {
            const auto leader =
                sides[seat] ? std::ranges::find(sides, sides[seat]) - sides.begin() : seat;
            ASSERT_EQ(lowest[seat], static_cast<Seat>(leader));
        }
    }
}

}  // namespace
}  // namespace bezant::web
