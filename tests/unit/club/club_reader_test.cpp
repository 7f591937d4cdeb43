// SPDX-License-Identifier: Apache-2.0
// What a server can do to a phone that reads the register, and what the till then shows.
#include <gtest/gtest.h>

#include "club/club_payment.hpp"
#include "club/orders/order.hpp"
#include "tests/unit/club/club_server.hpp"

namespace bezant::test {
namespace {

/// Wallet 1 is the bar's, and wallet 2 is Mia's, with 20.00.
class ClubWithBar : public testing::Test {
public:
    using enum ClubOrder::Kind;

    ClubWithBar() {
        order({.kind = bar, .text = "The bar", .card = club_keys(1).owner});
        order({.kind = add, .text = "Mia", .card = club_keys(2).owner});
        order({.kind = top_up,
               .members = {entered().member_at.begin()->second},
               .amount = 2'000,
               .key = "random-1"});
        order({.kind = price, .text = "Beer", .amount = 200});
    }

    void order(const ClubOrder& given) {
        ClubSitting at{club, treasurer};
        ASSERT_TRUE(club.confirm(at.sign(at.step_of(given).value().payouts).value()));
    }
    Register entered() { return ClubSitting{club, treasurer}.treasury->club_register(); }
    static Address beer(Cents cents) {
        return {club_keys(1).owner, standing_topic(amount_of(cents), "Beer")};
    }

    PlainClub club;
    ClubDevice treasurer{0};
    ClubDevice mia{2};
    light::ClubReader reader{club.identity(club_keys(2)), {}};
};

TEST(ClubWithoutBar, ASignOfTheTreasurerNeverReachedTheTillOfTheFirstCard) {
    PlainClub club;
    ClubDevice treasurer{0};
    const auto sign_of = [](std::uint8_t wallet) {
        return Address{club_keys(wallet).owner, standing_topic(amount_of(150), "Beer")};
    };
    {
        ClubSitting at{club, treasurer};
        const PublicKeyHash own = club_keys(0).owner;
        auto listed = at.treasury->name_bar({own, {}}, SignRecord{own, amount_of(150), "Beer"});
        ASSERT_TRUE(club.confirm(at.sign(at.treasury->entry_of(listed.value().records)).value()));
    }
    ClubSitting at{club, treasurer};
    const OrderStep step =
        at.step_of({.kind = ClubOrder::Kind::bar, .text = "Bar", .card = club_keys(1).owner})
            .value();
    EXPECT_EQ(step.warnings.size(), 1U);
    ASSERT_TRUE(club.confirm(at.sign(step.payouts).value()));
    const Register book = ClubSitting{club, treasurer}.treasury->club_register();
    EXPECT_TRUE(book.signs.at(sign_of(0)).is_withdrawn);
    EXPECT_FALSE(book.signs.at(sign_of(1)).is_withdrawn);
}

TEST_F(ClubWithBar, AnEntryThatOneServerHidesComesFromAnother) {
    order({.kind = price, .text = "Beer", .amount = 300});
    ClubServer server{club};
    server.node.page_size = 100;
    const auto hide = [](light::Reply& reply) {
        if (auto* const page = std::get_if<light::Payments>(&reply))
            std::erase_if(page->payments, [](const auto& each) { return each.height.value == 5; });
    };
    server.serve(reader, {"liar", "honest"}, hide);
    EXPECT_FALSE(reader.treasury().club_register().signs.at(beer(200)).is_withdrawn);
    order({.kind = price, .text = "Cola", .amount = 100});
    server.follow(club);
    server.serve(reader, {"liar", "honest"}, hide);
    EXPECT_EQ(reader.treasury().club_register().head, entered().head);
    EXPECT_TRUE(reader.treasury().club_register().signs.at(beer(200)).is_withdrawn);
}

TEST_F(ClubWithBar, AnEntryOfAnotherChainIsRefused) {
    ClubServer server{club};
    ClubServer other = server;
    server.serve(reader);
    order({.kind = price, .text = "Beer", .amount = 900});
    other.follow(club);
    server.node.mine_to(7);
    const auto graft = [&](light::Reply& reply) {
        if (auto* const page = std::get_if<light::Payments>(&reply))
            page->payments = {other.node.proof_of(5, 1)};
    };
    for (const bool is_new : {false, true}) {
        light::ClubReader phone{reader.club(), is_new ? ClubChain{} : reader.chain()};
        server.serve(phone, {"liar"}, graft);
        EXPECT_TRUE(phone.failure() && !phone.has_register());
        EXPECT_FALSE(phone.treasury().club_register().signs.contains(beer(900)));
        server.serve(phone, {"liar", "honest"}, graft);
        EXPECT_TRUE(phone.is_at(server.node.tip().name()) && !phone.failure());
    }
}

TEST_F(ClubWithBar, ARegisterThatIsBehindDoesNotCountAsRead) {
    ClubServer server{club};
    server.serve(reader);
    order({.kind = price, .text = "Beer", .amount = 300});
    server.follow(club);
    server.serve(reader, {"liar"}, [](light::Reply& reply) { reply = light::Accepted{}; });
    EXPECT_FALSE(reader.has_register_at(server.node.tip().name()));
}

/// Returns how many requests a new reader needs for the tip. `change` may spoil each reply, and
/// gets its number. The time moves on whenever the reader rests.
std::size_t requests_to_open(ClubServer server, const ClubIdentity& club,
                             const std::function<void(std::size_t, Bytes&)>& change,
                             const std::vector<std::string>& servers = {"one", "other"}) {
    light::ClubReader reader{club, {}};
    const BlockName tip = server.node.tip().name();
    std::size_t count = 0;
    for (int turn = 0; turn < 1'000 && !reader.is_at(tip); ++turn) {
        const auto request = reader.request(tip, servers, server.now);
        if (!request) {
            server.now = server.now + seconds(10);
            continue;
        }
        Bytes reply = encoded(server.node.answer(light::request_from_bytes(request->body).value()));
        change(++count, reply);
        reader.answered(request->number, reply, server.now);
    }
    EXPECT_TRUE(reader.is_at(tip) && !reader.failure());
    EXPECT_EQ(reader.treasury().club_register().signs.size(), 1U);
    return count;
}

TEST_F(ClubWithBar, ALostReplyCostsOnlyThatReply) {
    ClubServer server{club};
    server.node.page_size = 1;
    const ClubIdentity desk = club.identity(club_keys(0));
    const std::size_t needed = requests_to_open(server, desk, [](std::size_t, Bytes&) {});
    const auto lose_every_other = [](std::size_t number, Bytes& reply) {
        if (number % 2 == 1) reply.clear();
    };
    EXPECT_EQ(requests_to_open(server, desk, lose_every_other), 2 * needed);
    for (const Bytes& instead :
         {Bytes{}, encoded(light::Reply{light::Refusal{light::Refusal::Why::busy}})}) {
        const auto outage = [&](std::size_t number, Bytes& reply) {
            if (number >= 3 && number < 10) reply = instead;
        };
        EXPECT_EQ(requests_to_open(server, desk, outage, {"one"}), needed + 7);
    }
}

TEST_F(ClubWithBar, AServerThatFallsSilentLeavesNoFalsePageToAnother) {
    ClubServer server{club};
    server.node.page_size = 1;
    bool has_lied = false;
    const std::vector<std::string> servers{"liar", "honest"};
    const BlockName tip = server.node.tip().name();
    while (const auto request = reader.request(tip, servers, server.now)) {
        light::Reply reply = server.node.answer(light::request_from_bytes(request->body).value());
        const bool is_liar = request->server == "liar";
        if (is_liar) ++std::get<light::Payments>(reply).payments.at(0).header.time;
        const bool is_silent = is_liar && std::exchange(has_lied, true);
        reader.answered(request->number, is_silent ? Bytes{} : encoded(reply), server.now);
    }
    EXPECT_TRUE(reader.is_at(tip) && !reader.failure());
}

TEST_F(ClubWithBar, AServerThatHangsIsNotWaitedForTwice) {
    const BlockName tip = ClubServer{club}.node.tip().name();
    const std::vector<std::string> servers{"hangs", "honest"};
    const Time later = Time{} + seconds(30);
    reader.answered(reader.request(tip, servers, Time{}).value().number, {}, later);
    EXPECT_EQ(reader.request(tip, servers, later).value().server, "honest");
}

/// Returns the chain of a wallet that has just checked all headers of a server.
light::HeaderChain headers_of(const ClubServer& server) {
    const light::PlainNode& node = server.node;
    light::HeaderChain chain{node.parameters};
    for (const auto& each : std::span{node.chain}.subspan(1)) {
        const BlockHeader& header = each->block.header;
        EXPECT_TRUE(chain.add(header, from_unix_seconds(header.time), node.parameters));
    }
    return chain;
}

/// Answers a reader whose wallet has a chain, and returns how often it has asked for headers.
/// `change` may spoil each reply.
std::size_t serve_beside(const light::HeaderChain& checked, ClubServer& server,
                         light::ClubReader& reader,
                         const std::function<void(light::Reply&)>& change = {}) {
    const std::vector<std::string> servers{"one"};
    std::size_t count = 0;
    while (const auto request = reader.request(server.node.tip().name(), servers, server.now)) {
        const light::Request asked = light::request_from_bytes(request->body).value();
        if (std::holds_alternative<light::GetHeaders>(asked.question)) ++count;
        light::Reply reply = server.node.answer(asked);
        if (change) change(reply);
        reader.answered(request->number, encoded(reply), server.now, &checked);
    }
    return count;
}

/// Whether a reader has the books of a new one that fetches all headers.
bool has_books_of(ClubServer& server, const light::ClubReader& reader) {
    light::ClubReader plain{reader.club(), {}};
    server.serve(plain);
    return reader.is_at(server.node.tip().name()) &&
           encoded_books(reader.chain(), {}, reader.club()) ==
               encoded_books(plain.chain(), {}, plain.club());
}

TEST_F(ClubWithBar, HeadersThatTheWalletHasCheckedAreNotFetchedAgain) {
    ClubServer server{club};
    light::ClubReader desk{club.identity(club_keys(0)), {}};
    for (const char* drink : {"Cola", "Tea"}) {
        order({.kind = price, .text = drink, .amount = 100});
        server.follow(club);
        EXPECT_EQ(serve_beside(headers_of(server), server, desk), 0U);
        EXPECT_TRUE(has_books_of(server, desk));
    }
}

TEST_F(ClubWithBar, CheckedHeadersProveNoPaymentInAnotherBlock) {
    ClubServer server{club};
    ClubServer other = server;
    server.serve(reader);
    order({.kind = price, .text = "Beer", .amount = 900});
    other.follow(club);
    server.node.mine_to(7);
    const auto graft = [&](light::Reply& reply) {
        if (auto* const page = std::get_if<light::Payments>(&reply))
            *page = {{other.node.proof_of(5, 1)}, true};
    };
    for (const bool is_new : {false, true}) {
        light::ClubReader phone{reader.club(), is_new ? ClubChain{} : reader.chain()};
        serve_beside(headers_of(server), server, phone, graft);
        EXPECT_TRUE(phone.failure() && !phone.has_register());
        EXPECT_FALSE(phone.treasury().club_register().signs.contains(beer(900)));
    }
}

TEST_F(ClubWithBar, CheckedHeadersDoNotHideThatBlocksWereUndone) {
    ClubServer server{club};
    light::ClubReader desk{club.identity(club_keys(0)), {}};
    serve_beside(headers_of(server), server, desk);
    server.node.cut(2);
    server.node.mine_to(7);
    serve_beside(headers_of(server), server, desk);
    EXPECT_TRUE(desk.is_at(server.node.tip().name()));
    EXPECT_TRUE(desk.treasury().club_register().signs.empty());
    EXPECT_EQ(std::ranges::count(desk.treasury().books().undone, 2'000, &JournalRow::amount), 1);
}

TEST_F(ClubWithBar, PagesOfTwoBranchesAreNotJoined) {
    ClubServer server{club};
    ClubServer other = server;
    server.serve(reader);
    order({.kind = price, .text = "Beer", .amount = 900});
    other.follow(club);
    server.node.mine_to(7);
    // The wallet is on the other branch during the first page, or from then on.
    for (const bool returns : {false, true}) {
        light::ClubReader phone{reader.club(), reader.chain()};
        light::HeaderChain checked = headers_of(server);
        bool is_first = true;
        const auto graft = [&](light::Reply& reply) {
            checked = headers_of(is_first == returns ? other : server);
            if (std::exchange(is_first, false))
                reply = light::Payments{{other.node.proof_of(5, 1)}, false};
        };
        EXPECT_EQ(serve_beside(checked, server, phone, graft), 1U);
        EXPECT_TRUE(phone.failure());
        EXPECT_FALSE(phone.treasury().club_register().signs.contains(beer(900)));
    }
}

TEST_F(ClubWithBar, AWalletThatWasStoredFetchesTheHeadersAgain) {
    ClubServer server{club};
    Bytes stored;
    Encoder out{stored};
    headers_of(server).encode(out, {});
    Decoder in{stored};
    const auto checked = light::HeaderChain::decode(in, server.node.parameters);
    EXPECT_GT(serve_beside(checked, server, reader), 0U);
    EXPECT_TRUE(has_books_of(server, reader));
}

TEST_F(ClubWithBar, OneWaivedChargeDoesNotRefuseItsRunForANewMember) {
    const MemberId first = entered().member_at.at(club_keys(2).owner);
    order({.kind = charge, .members = {first}, .text = "2027", .amount = 500});
    order({.kind = withdraw, .members = {first}, .text = "2027"});
    order({.kind = add, .text = "Ben", .card = club_keys(3).owner});
    const MemberId second = entered().member_at.at(club_keys(3).owner);
    order({.kind = charge, .members = {first, second}, .text = "2027", .amount = 500});
    const ClubSitting at{club, mia};
    EXPECT_TRUE(at.treasury->account_of(first).debts.empty());
    const Address link = at.treasury->account_of(second).debts.at(0).request.address();
    EXPECT_TRUE(club_payment(*at.treasury, link, bezants(5), 1, [&] { return at.statement; })
                    .value()
                    .is_for_other);
}

TEST_F(ClubWithBar, TheBarCannotBuyFromItself) {
    ClubDevice phone{1};
    const ClubSitting at{club, phone};
    EXPECT_FALSE(club_payment(*at.treasury, beer(200), {}, 1, {}));
}

TEST_F(ClubWithBar, TheTillMarksOnlySalesAfterANewPrice) {
    const auto buy = [&](const std::string& key) {
        SendOrder sale{.outputs = {}, .fee = {}, .idempotency_key = key};
        sale.add_payee(beer(200), amount_of(200));
        ASSERT_TRUE(club.confirm(ClubSitting{club, mia}.sign(sale).value()));
    };
    buy("random-1");
    order({.kind = price, .text = "Beer", .amount = 300});
    buy("random-2");
    ClubDevice phone{1};
    const ClubSitting at{club, phone};
    const Till till = at.till();
    ASSERT_EQ(till.newest.size(), 2U);
    EXPECT_TRUE(till.newest[0].is_outdated);
    EXPECT_FALSE(till.newest[1].is_outdated || till.newest[1].is_foreign);
    EXPECT_EQ(till.newest[1].note, "Beer");
}

}  // namespace
}  // namespace bezant::test
