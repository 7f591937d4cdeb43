// SPDX-License-Identifier: Apache-2.0
// Which addresses a participant sends, accepts and passes on.
#include "core/participant/addresses/address_exchange.hpp"

#include <gtest/gtest.h>

#include <set>

#include "core/participant/limits.hpp"
#include "tests/support/network_addresses.hpp"
#include "tests/support/test_network.hpp"

namespace bezant::test {
namespace {

class Exchange : public testing::Test {
protected:
    std::shared_ptr<Stranger> inbound_peer(std::uint32_t group) {
        return network.stranger(0, true, {}, address_in(group, 1, 50'000));
    }
    [[nodiscard]] HeardAddress heard(std::uint32_t group, std::uint32_t number = 1,
                                     Duration ago = {}) const {
        return {.address = address_in(group, number), .heard_at = seconds_of(network.now() - ago)};
    }
    /// Addresses, each in a group of its own.
    [[nodiscard]] std::vector<HeardAddress> many(std::size_t count) const {
        std::vector<HeardAddress> all;
        while (all.size() < count)
            all.push_back(heard(static_cast<std::uint32_t>(100 + all.size()), 1, seconds(3'600)));
        return all;
    }
    void give(std::size_t count) {
        std::vector<NetworkAddress> all;
        for (const HeardAddress& each : many(count)) all.push_back(each.address);
        network.happen(0, AddressesGiven{all});
    }
    [[nodiscard]] const AddressBook& book() { return network[0].addresses(); }
    static std::size_t told(const Stranger& stranger) {
        std::size_t count = 0;
        for (const Addresses& message : stranger.heard<Addresses>())
            count += message.addresses.size();
        return count;
    }
    std::string dropped_for() {
        const auto dropped = network.effects(0).of_kind("peer_dropped");
        return dropped.empty() ? "" : dropped.back().detail;
    }

    TestNetwork network{1};
};

TEST(SmallNetwork, NoMemberOfOneCampusIsLostToACollisionOrARestart) {
    TestNetwork network{1, {.options = {.address_realm = AddressRealm::private_network}}};
    for (std::uint32_t member = 1; member <= 60; ++member) {
        const auto peer = network.stranger(0, true, {}, address_in(7, member, 50'000));
        network.says(*peer, Addresses{{{.address = {Host{}, 7'433}}}});
    }
    network.crash(0);
    network.start(0);
    for (std::uint32_t member = 1; member <= 60; ++member)
        EXPECT_NE(network[0].addresses().find(address_in(7, member, 7'433)), nullptr) << member;
}

TEST_F(Exchange, AnswersWithAShareOfAllAddresses) {
    give(400);
    const std::size_t known = book().size();
    const auto stranger = inbound_peer(1);
    network.says(*stranger, GetAddresses{});
    ASSERT_EQ(stranger->heard<Addresses>().size(), 1U);
    EXPECT_EQ(told(*stranger), (known * 23 + 99) / 100);
}

TEST_F(Exchange, AnAnswerFitsInOneMessage) {
    for (std::uint32_t i = 0; i < 6'000; ++i)
        network.happen(0, AddressesGiven{{address_in(i, i % 250)}});
    ASSERT_GT(book().size(), 4'500U);
    const auto stranger = inbound_peer(1);
    network.says(*stranger, GetAddresses{});
    EXPECT_EQ(told(*stranger), addresses_per_message_max);
}

TEST_F(Exchange, TheAnswerStaysTheSameForADay) {
    give(300);
    const auto first = inbound_peer(1);
    network.says(*first, GetAddresses{});
    network.happen(0, AddressesGiven{{address_in(5'000, 1)}});
    network.run_for(seconds(80'000));
    const auto second = inbound_peer(2);
    network.says(*second, GetAddresses{});
    EXPECT_EQ(second->heard<Addresses>(), first->heard<Addresses>());
    network.run_for(seconds(10'000));
    const auto third = inbound_peer(3);
    network.says(*third, GetAddresses{});
    EXPECT_NE(third->heard<Addresses>(), first->heard<Addresses>());
}

TEST_F(Exchange, DrawsANewAnswerWhenManyMoreAddressesAreKnown) {
    const auto first = inbound_peer(1);
    network.says(*first, GetAddresses{});
    EXPECT_EQ(first->heard<Addresses>(), (std::vector<Addresses>{{}}))
        << "there is always an answer";
    give(10);
    const auto second = inbound_peer(2);
    network.says(*second, GetAddresses{});
    EXPECT_EQ(told(*second), (book().size() * 23 + 99) / 100);
}

TEST_F(Exchange, AnswersEachPeerOnce) {
    const auto stranger = inbound_peer(1);
    network.says(*stranger, GetAddresses{});
    for (int i = 0; i < 5; ++i) {
        EXPECT_TRUE(stranger->connected) << i;
        network.says(*stranger, GetAddresses{});
    }
    EXPECT_EQ(stranger->heard<Addresses>().size(), 1U);
    EXPECT_FALSE(stranger->connected);
    EXPECT_EQ(dropped_for(), "unexpected_message");
}

TEST_F(Exchange, DoesNotAnswerAPeerThatWeDialled) {
    TestNetwork dialling{1, {.options = {.outbound_slots = 1}}};
    const auto listener = dialling.listener(address_in(1, 1));
    dialling.happen(0, AddressesGiven{{address_in(1, 1)}});
    dialling.run_for(seconds(1));
    dialling.says(*listener, dialling.hello());
    dialling.says(*listener, GetAddresses{});
    EXPECT_TRUE(listener->heard<Addresses>().empty());
}

TEST_F(Exchange, RefusesAMessageWithTooManyAddresses) {
    const auto stranger = inbound_peer(1);
    network.says(*stranger, Addresses{.addresses = many(addresses_per_message_max + 1)});
    EXPECT_EQ(dropped_for(), "too_large_message");
    EXPECT_EQ(book().size(), 0U);
}

TEST_F(Exchange, LimitsTheRateOfUnrequestedAddresses) {
    const auto stranger = inbound_peer(1);
    network.says(*stranger, Addresses{.addresses = many(1'000)});
    EXPECT_EQ(book().size(), 1U) << "the first comes on credit";
    network.run_for(seconds(100));
    network.says(*stranger, Addresses{.addresses = many(1'000)});
    EXPECT_LE(book().size(), 11U);
    EXPECT_GE(book().size(), 6U);
    EXPECT_TRUE(stranger->connected);
}

TEST_F(Exchange, AcceptsALongAnswerToARequest) {
    TestNetwork dialling{1, {.options = {.outbound_slots = 1}}};
    const auto listener = dialling.listener(address_in(1, 1));
    dialling.happen(0, AddressesGiven{{address_in(1, 1)}});
    dialling.run_for(seconds(1));
    dialling.says(*listener, dialling.hello());
    dialling.says(*listener, Addresses{.addresses = many(1'000)});
    EXPECT_GT(dialling[0].addresses().size(), 700U) << "all except those that share a slot";
    EXPECT_LE(dialling[0].addresses().new_table().size(), 1'001U);
}

TEST_F(Exchange, PassesFreshAddressesOnToTheSameTwoPeersAllDay) {
    std::vector<std::shared_ptr<Stranger>> strangers;
    for (std::uint32_t i = 0; i < 10; ++i) strangers.push_back(inbound_peer(i));
    network.says(*strangers[0], Addresses{.addresses = {heard(50)}});
    network.run_for(seconds(600));
    std::size_t knowing = 0;
    for (const auto& stranger : strangers) knowing += told(*stranger);
    EXPECT_EQ(knowing, 2U);
    EXPECT_EQ(told(*strangers[0]), 0U) << "not back to the sender";
    network.says(*strangers[1], Addresses{.addresses = {heard(50)}});
    network.run_for(seconds(600));
    knowing = 0;
    for (const auto& stranger : strangers) knowing += told(*stranger);
    EXPECT_EQ(knowing, 2U) << "once a day";
}

TEST_F(Exchange, DoesNotPassOnStaleManyOrUnroutableAddresses) {
    const auto stranger = inbound_peer(1);
    const auto other = inbound_peer(2);
    network.run_for(seconds(300));
    network.says(*stranger, Addresses{.addresses = {heard(50, 1, seconds(700))}});
    std::vector<HeardAddress> eleven;
    for (std::uint32_t i = 0; i < 11; ++i) eleven.push_back(heard(60 + i));
    network.says(*stranger, Addresses{.addresses = eleven});
    network.says(*stranger,
                 Addresses{.addresses = {{.address = {.host = ipv4_host(10, 0, 0, 1), .port = 1},
                                          .heard_at = seconds_of(network.now())}}});
    network.run_for(seconds(600));
    EXPECT_EQ(told(*other), 0U);
}

TEST_F(Exchange, TreatsImpossibleTimesAsOld) {
    const auto stranger = inbound_peer(1);
    HeardAddress future = heard(50);
    future.heard_at += 10'000;
    network.says(*stranger, Addresses{.addresses = {future}});
    EXPECT_LT(book().find(future.address)->heard_at,
              seconds_of(network.now() - seconds(4 * 86'400)));
}

TEST_F(Exchange, IgnoresAddressesFromAPeerWithoutAKnownAddress) {
    const auto stranger = network.stranger(0);
    network.says(*stranger, Addresses{.addresses = {heard(50)}});
    EXPECT_EQ(book().size(), 0U);
    EXPECT_TRUE(stranger->connected);
}

TEST_F(Exchange, AnnouncesItsOwnAddress) {
    TestNetwork open{1, {.options = {.advertised_address = address_in(9, 1)}}};
    const auto stranger = open.stranger(0, true, {}, address_in(1, 1));
    open.run_for(seconds(600));
    ASSERT_EQ(stranger->heard<Addresses>().size(), 1U);
    EXPECT_EQ(stranger->heard<Addresses>()[0].addresses.at(0).address, address_in(9, 1));
    open.run_for(seconds(5 * 86'400));
    EXPECT_GE(stranger->heard<Addresses>().size(), 3U) << "once a day, on average";
    EXPECT_LE(stranger->heard<Addresses>().size(), 14U);
    open.says(*stranger, Addresses{.addresses = {heard(9)}});
    EXPECT_EQ(open[0].addresses().size(), 0U) << "one's own address is not kept";
}

TEST_F(Exchange, SendsNothingWhereNoPeerHasAnAddress) {
    TestNetwork fixed{3};
    fixed.line();
    fixed.run_for(seconds(10'000));
    for (std::size_t i = 0; i < 3; ++i) EXPECT_EQ(fixed[i].addresses().memory_bytes(), 0U);
    EXPECT_EQ(fixed.effects(0).transcript.find("send 1 0f"), std::string::npos);
}

TEST_F(Exchange, PassesOnTheMostNewsInOneMessage) {
    const auto source = inbound_peer(1);
    const auto listener = inbound_peer(2);
    network.says(*source, Addresses{{heard(3, 1, address_fresh)}});
    network.run_for(seconds(1'000));
    std::vector<HeardAddress> news;
    for (std::uint32_t i = 0; i < addresses_passed_on_max; ++i) news.push_back(heard(10 + i));
    network.says(*source, Addresses{news});
    network.run_for(seconds(1'000));
    EXPECT_EQ(listener->heard<Addresses>().size(), 1U);
    EXPECT_EQ(told(*listener), addresses_passed_on_max);
}

TEST_F(Exchange, PassesAnAddressOnAgainAfterADayAndPerhapsToOthers) {
    const auto source = inbound_peer(1);
    std::vector<std::shared_ptr<Stranger>> listeners;
    for (std::uint32_t i = 0; i < 4; ++i) listeners.push_back(inbound_peer(10 + i));
    constexpr std::size_t days = 4;
    for (std::size_t day = 0; day < days; ++day) {
        network.says(*source, Addresses{{heard(3)}});
        network.run_for(seconds(86'400));
    }
    std::size_t all = 0;
    for (const auto& listener : listeners) all += told(*listener);
    EXPECT_EQ(all, days * address_relay_fanout);
    EXPECT_GT(std::ranges::count_if(listeners, [](const auto& each) { return told(*each) != 0; }),
              2);
}

TEST_F(Exchange, TakesRandomOnesOfMoreAddressesThanThePeerMaySend) {
    const auto all = many(500);
    network.says(*inbound_peer(1), Addresses{all});
    EXPECT_EQ(book().size(), 1U);
    EXPECT_EQ(book().find(all.front().address), nullptr);
}

TEST_F(Exchange, BelievesATimeThatIsAtMostTenMinutesAhead) {
    network.says(*inbound_peer(1), Addresses{{heard(3, 1, Duration{} - address_fresh)}});
    EXPECT_GT(book().find(address_in(3, 1))->heard_at, seconds_of(network.now() - seconds(86'400)));
}

TEST(ExchangeSecret, DiffersBetweenParticipants) {
    TestNetwork network{2};
    EXPECT_NE(network[0].addresses().secret(), network[1].addresses().secret());
}

TEST_F(Exchange, BelievesNoTimeFromBeforeMarch1973) {
    for (const std::uint32_t more : {0U, 1U}) {
        const HeardAddress early{.address = address_in(50 + more, 1),
                                 .heard_at = 100'000'000 + more};
        network.says(*inbound_peer(more), Addresses{{early}});
        const std::uint32_t believed =
            more == 1 ? early.heard_at : seconds_of(network.now() - seconds(5 * 86'400));
        EXPECT_EQ(book().find(early.address)->heard_at, believed - 7'200);
    }
}

TEST_F(Exchange, DrawsANewAnswerWhenExactlyTwiceAsManyAddressesAreKnown) {
    const auto told_of = [&](std::size_t known) {
        give(known);
        EXPECT_EQ(book().size(), known);
        const auto stranger = inbound_peer(1);
        network.says(*stranger, GetAddresses{});
        return told(*stranger);
    };
    EXPECT_EQ(told_of(4), 1U);
    EXPECT_EQ(told_of(7), 1U);
    EXPECT_EQ(told_of(8), 2U);
}

/// With a dialled peer that was asked for addresses.
class ExchangeAfterADial : public Exchange {
protected:
    ExchangeAfterADial() {
        dialling.happen(0, AddressesGiven{{address_in(1, 1)}});
        dialling.run_for(seconds(1));
        dialling.says(*asked, dialling.hello());
    }

    TestNetwork dialling{1, {.options = {.outbound_slots = 1}}};
    const std::shared_ptr<Stranger> asked = dialling.listener(address_in(1, 1));
};

TEST_F(ExchangeAfterADial, DoesNotPassOnTheAnswerButLaterNews) {
    const auto other = dialling.stranger(0, true, {}, address_in(2, 1));
    for (const std::uint32_t group : {50U, 51U}) dialling.says(*asked, Addresses{{heard(group)}});
    dialling.run_for(seconds(600));
    EXPECT_EQ(other->heard<Addresses>(), std::vector{Addresses{{heard(51)}}});
}

TEST_F(ExchangeAfterADial, AddsAFullMessageToTheCreditOfANewPeer) {
    dialling.says(*asked, Addresses{});
    dialling.says(*asked, Addresses{std::vector(addresses_per_message_max, heard(50))});
    for (const std::uint32_t group : {51U, 52U}) dialling.says(*asked, Addresses{{heard(group)}});
    EXPECT_NE(dialling[0].addresses().find(address_in(51, 1)), nullptr);
    EXPECT_EQ(dialling[0].addresses().find(address_in(52, 1)), nullptr);
}

/// News from one peer is gathered for another, whose timer fires only when the test says so.
class GatheredAddresses : public testing::Test {
protected:
    /// The source sends the addresses with these numbers, as fast as its credit allows.
    void tell(std::size_t first, std::size_t count) {
        for (auto number = static_cast<std::uint32_t>(first); number < first + count; ++number) {
            network.run_for(address_credit_each);
            network.says(*source, Addresses{{{.address = address_in(50, number),
                                              .heard_at = seconds_of(network.now())}}});
        }
    }
    std::size_t passed_on() {
        network.happen(0, TimerFired{{TimerKind::send_addresses, listener->seen_as}});
        return std::get<Addresses>(listener->inbox.back()).addresses.size();
    }

    TestNetwork network{1, {.options = {.address_interval = seconds(1'000'000'000)}}};
    const std::shared_ptr<Stranger> source = network.stranger(0, true, {}, address_in(1, 1));
    const std::shared_ptr<Stranger> listener = network.stranger(0, true, {}, address_in(2, 1));
};

TEST_F(GatheredAddresses, FitInOneMessageAndAreRememberedUpToALimit) {
    tell(0, passed_on_addresses_max - 1);
    EXPECT_EQ(passed_on(), addresses_per_message_max);
    tell(0, 1);
    EXPECT_EQ(passed_on(), 0U);
    tell(passed_on_addresses_max, 1);
    tell(0, 1);
    EXPECT_EQ(passed_on(), 2U) << "all were forgotten";
}

}  // namespace
}  // namespace bezant::test
