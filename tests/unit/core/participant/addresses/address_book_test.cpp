// SPDX-License-Identifier: Apache-2.0
// The address book: compared with a naive twin, and within the bounds that stop an attacker.
#include "core/participant/addresses/address_book.hpp"

#include <gtest/gtest.h>

#include <set>

#include "core/participant/addresses/address_book_codec.hpp"
#include "tests/seeds.hpp"
#include "tests/support/network_addresses.hpp"
#include "tests/unit/core/participant/addresses/naive_address_book.hpp"

namespace bezant::test {
namespace {

constexpr std::int64_t start_seconds = 1'767'225'600;
constexpr AddressBookLimits small{.new_buckets = 8,
                                  .tried_buckets = 4,
                                  .bucket_places = 4,
                                  .new_buckets_per_source_group = 4,
                                  .tried_buckets_per_group = 2,
                                  .collisions_max = 3};

/// The book and its naive twin, with the same calls.
class Twins {
public:
    explicit Twins(std::uint64_t seed)
        : random(seed),
          book{secret_of(seed), small, AddressRealm::internet},
          naive{secret_of(seed), small} {}

    NetworkAddress any() {
        return address_in(static_cast<std::uint32_t>(random.below(12)),
                          static_cast<std::uint32_t>(random.below(12)));
    }
    std::uint32_t seconds() const { return seconds_of(now); }

    void step() {
        now = now + bezant::seconds(random.between(0, 1) != 0 ? random.between(0, 90)
                                                              : random.between(0, 20'000));
        const NetworkAddress address = any();
        switch (random.below(6)) {
            case 0:
            case 1:
                return add(address, any());
            case 2: {
                const bool counts = random.chance(2, 3);
                book.called(address, counts, now);
                return naive.called(address, counts, seconds());
            }
            case 3:
            case 4:
                book.succeeded(address, now);
                return naive.succeeded(address, seconds());
            default:
                book.resolve_collisions(now);
                return naive.resolve_collisions(seconds());
        }
    }

    void add(const NetworkAddress& address, const NetworkAddress& source) {
        const std::int64_t age = random.between(-1'000, 40 * 86'400);
        const HeardAddress heard{.address = address,
                                 .heard_at = seconds_of(now - bezant::seconds(age))};
        Random same = random;
        const bool added = book.add(heard, source, bezant::seconds(7'200), now, random);
        ASSERT_EQ(naive.add(heard, source, 7'200, seconds(), same), added);
    }

    void expect_same() const {
        ASSERT_NO_FATAL_FAILURE(book.check_invariants());
        ASSERT_EQ(book.size(), naive.entries.size());
        for (const auto& [address, entry] : naive.entries) {
            const KnownAddress* known = book.find(address);
            ASSERT_NE(known, nullptr) << to_text(address);
            const auto slots = known->places();
            ASSERT_EQ((std::set<std::uint32_t>{slots.begin(), slots.end()}), entry.slots);
            ASSERT_EQ(known->tried, entry.tried);
            ASSERT_EQ(known->source, entry.known.source);
            ASSERT_EQ(known->heard_at, entry.known.heard_at);
            ASSERT_EQ(known->tried_at, entry.known.tried_at);
            ASSERT_EQ(known->failures, entry.known.failures);
            ASSERT_EQ(known->succeeded_at, entry.known.succeeded_at);
        }
    }

    Random random;
    Time now = from_unix_seconds(start_seconds);
    AddressBook book;
    NaiveAddressBook naive;
};

TEST(AddressBook, AgreesWithItsNaiveTwin) {
    std::size_t waited = 0;
    std::size_t tried = 0;
    for (std::uint64_t seed = 1; seed <= seeds_to_try(40); ++seed) {
        SCOPED_TRACE(seed);
        Twins twins{seed};
        for (int i = 0; i < 600; ++i) {
            twins.step();
            ASSERT_NO_FATAL_FAILURE(twins.expect_same());
            waited += twins.naive.waiting.size();
        }
        tried += twins.book.tried_count();
    }
    EXPECT_GT(waited, 0U) << "the test must include collisions";
    EXPECT_GT(tried, 0U);
}

class Book : public testing::Test {
protected:
    bool add(const NetworkAddress& address, const NetworkAddress& source) {
        return book.add({.address = address, .heard_at = seconds_of(now)}, source, Duration{}, now,
                        random);
    }
    void make_tried(const NetworkAddress& address) {
        add(address, address);
        book.succeeded(address, now);
    }
    /// Counts the buckets that contain any address.
    [[nodiscard]] static std::size_t used(const BucketTable& table) {
        std::size_t count = 0;
        for (std::uint32_t bucket = 0; bucket < table.buckets(); ++bucket)
            count += table.taken_in(bucket) != 0 ? 1U : 0U;
        return count;
    }

    Time now = from_unix_seconds(start_seconds);
    Random random{5};
    AddressBook book{secret_of(5), {}, AddressRealm::internet};
};

TEST_F(Book, UsesNoMemoryWhileEmpty) {
    EXPECT_EQ(book.memory_bytes(), 0U);
    EXPECT_EQ(book.draw(AddressBook::Among::all, now, random), std::nullopt);
    EXPECT_EQ(book.draw_contested(random), std::nullopt);
    EXPECT_TRUE(book.sample(10, now, random).empty());
}

// Heilman et al. 2015: an attacker floods the victim with addresses.
TEST_F(Book, OneSourceGroupFillsNoMoreThanItsBuckets) {
    std::size_t kept = 0;
    for (std::uint32_t group = 0; group < 600; ++group) {
        for (std::uint32_t number = 0; number < 100; ++number)
            kept += add(address_in(group, number), address_in(3'000, number)) ? 1U : 0U;
    }
    EXPECT_LE(used(book.new_table()), 64U);
    EXPECT_LE(book.new_count(), std::size_t{64} * 64);
    EXPECT_GT(kept, 3'000U) << "the buckets are full";
    book.check_invariants();
}

TEST_F(Book, AddressesOfOneGroupFromOneSourceGroupShareABucket) {
    for (std::uint32_t number = 0; number < 5'000; ++number)
        add(address_in(7, number), address_in(3'000, number % 200));
    EXPECT_EQ(used(book.new_table()), 1U);
    EXPECT_LE(book.new_count(), 64U);
}

TEST_F(Book, OneGroupFillsNoMoreThanItsTriedBuckets) {
    for (std::uint32_t number = 0; number < 20'000; ++number) {
        add(address_in(9, number), address_in(100 + number % 3'000, 1));
        book.succeeded(address_in(9, number), now);
    }
    EXPECT_LE(used(book.tried_table()), 8U);
    EXPECT_LE(book.tried_count(), std::size_t{8} * 64);
    EXPECT_GT(book.tried_count(), 400U);
    book.check_invariants();
}

TEST_F(Book, AnAddressHasFewSlotsHoweverManySourcesItHas) {
    const NetworkAddress address = address_in(1, 1);
    for (std::uint32_t group = 2; group < 4'000; ++group) {
        now = now + seconds(10'000);
        book.add({.address = address, .heard_at = seconds_of(now)}, address_in(group, 1),
                 seconds(7'200), now, random);
    }
    EXPECT_EQ(book.find(address)->places().size(), new_slots_max);
    EXPECT_EQ(book.size(), 1U);
}

TEST_F(Book, SlotsDependOnTheSecret) {
    std::size_t same = 0;
    const AddressBuckets ours{secret_of(1), {}};
    const AddressBuckets others{secret_of(2), {}};
    for (std::uint32_t i = 0; i < 200; ++i) {
        const NetworkAddress address = address_in(i, i);
        same += ours.new_slot(address, address) == others.new_slot(address, address) ? 1U : 0U;
        same += ours.tried_slot(address) == others.tried_slot(address) ? 1U : 0U;
    }
    EXPECT_LE(same, 5U);
}

TEST_F(Book, PrivateAddressesAreIgnoredOnTheInternet) {
    EXPECT_FALSE(add(network_address_from_text("192.168.0.1:7333").value(), address_in(1, 1)));
    EXPECT_EQ(book.size(), 0U);
}

TEST_F(Book, ATriedAddressKeepsItsSlotUntilADialFails) {
    AddressBook tiny{secret_of(5),
                     {.new_buckets = 64,
                      .tried_buckets = 1,
                      .bucket_places = 1,
                      .new_buckets_per_source_group = 64,
                      .tried_buckets_per_group = 1},
                     AddressRealm::internet};
    const NetworkAddress old = address_in(1, 1);
    const NetworkAddress rival = address_in(2, 1);
    for (const auto& address : {old, rival}) {
        tiny.add({.address = address, .heard_at = seconds_of(now)}, address, Duration{}, now,
                 random);
        tiny.succeeded(address, now);
    }
    EXPECT_EQ(tiny.draw_contested(random), old);
    tiny.resolve_collisions(now + seconds(3'600));
    EXPECT_EQ(tiny.draw_contested(random), std::nullopt) << "it answered an hour ago";

    now = now + seconds(5 * 3'600);
    tiny.succeeded(rival, now);
    tiny.called(old, true, now);
    tiny.resolve_collisions(now + seconds(30));
    EXPECT_TRUE(tiny.find(old)->tried) << "the dial may still succeed";
    tiny.resolve_collisions(now + seconds(61));
    EXPECT_TRUE(tiny.find(rival)->tried);
    EXPECT_FALSE(tiny.find(old)->tried);
    EXPECT_EQ(tiny.find(old)->places().size(), 1U) << "it returns to the new table";
    tiny.check_invariants();
}

TEST_F(Book, RecognisesTerribleAddresses) {
    KnownAddress known;
    known.heard_at = seconds_of(now);
    EXPECT_FALSE(is_terrible(known, seconds_of(now)));
    EXPECT_TRUE(is_terrible(known, seconds_of(now + seconds(31 * 86'400))));
    known.failures = 3;
    EXPECT_TRUE(is_terrible(known, seconds_of(now)));
    known.tried_at = seconds_of(now);
    EXPECT_FALSE(is_terrible(known, seconds_of(now + seconds(60)))) << "it was just dialled";
    known.tried_at = 0;
    known.succeeded_at = seconds_of(now - seconds(86'400));
    known.failures = 10;
    EXPECT_FALSE(is_terrible(known, seconds_of(now)));
    known.succeeded_at = seconds_of(now - seconds(8 * 86'400));
    EXPECT_TRUE(is_terrible(known, seconds_of(now)));
    known = {};
    known.heard_at = seconds_of(now + seconds(700));
    EXPECT_TRUE(is_terrible(known, seconds_of(now))) << "from the future";
}

TEST_F(Book, CountsOneFailureWhileNoAddressAnswers) {
    add(address_in(1, 1), address_in(1, 1));
    for (int i = 0; i < 5; ++i) book.called(address_in(1, 1), true, now = now + seconds(600));
    EXPECT_EQ(book.find(address_in(1, 1))->failures, 1U) << "we may be cut off";
    book.succeeded(address_in(2, 2), now = now + seconds(1));
    book.called(address_in(1, 1), true, now = now + seconds(600));
    EXPECT_EQ(book.find(address_in(1, 1))->failures, 2U);
    book.called(address_in(1, 1), false, now = now + seconds(600));
    EXPECT_EQ(book.find(address_in(1, 1))->failures, 2U);
}

TEST_F(Book, DrawsFromBothTablesAndSeldomAFailingAddress) {
    make_tried(address_in(1, 1));
    for (std::uint32_t group = 2; group < 40; ++group)
        add(address_in(group, 1), address_in(group, 1));
    now = now + seconds(3'600);
    std::size_t tried = 0;
    std::map<NetworkAddress, std::size_t> counts;
    const NetworkAddress failing = address_in(2, 1);
    for (int i = 0; i < 8; ++i) {
        book.succeeded(address_in(999, 1), now = now + seconds(1));
        book.called(failing, true, now = now + seconds(1));
    }
    now = now + seconds(3'600);
    for (int i = 0; i < 4'000; ++i) {
        const NetworkAddress drawn = *book.draw(AddressBook::Among::all, now, random);
        tried += book.find(drawn)->tried ? 1U : 0U;
        ++counts[drawn];
        const NetworkAddress fresh = *book.draw(AddressBook::Among::only_new, now, random);
        EXPECT_FALSE(book.find(fresh)->tried);
    }
    EXPECT_NEAR(static_cast<double>(tried), 2'000, 150);
    EXPECT_LT(counts[failing] * 5, counts[address_in(3, 1)]) << "0.66 to the eighth is 0.036";
}

TEST_F(Book, SamplesExcludeTerribleAddresses) {
    for (std::uint32_t group = 0; group < 100; ++group)
        add(address_in(group, 1), address_in(group, 1));
    book.succeeded(address_in(1, 1), now);
    const auto sample = book.sample(23, now, random);
    EXPECT_EQ(sample.size(), 23U);
    std::set<NetworkAddress> different;
    for (const HeardAddress& heard : sample) different.insert(heard.address);
    EXPECT_EQ(different.size(), 23U);
    EXPECT_TRUE(book.sample(1'000, now + seconds(40 * 86'400), random).empty());
}

TEST(KnownAddress, BecomesTerribleAndLikelyAgainAtTheSecond) {
    constexpr auto now = static_cast<std::uint32_t>(start_seconds);
    constexpr std::uint32_t day = 86'400;
    for (const std::uint32_t more : {0U, 1U}) {
        KnownAddress known;
        known.heard_at = now + 600 + more;
        EXPECT_EQ(is_terrible(known, now), more == 1);
        known.heard_at = now - 30 * day - more;
        EXPECT_EQ(is_terrible(known, now), more == 1);
        known.heard_at = now;
        known.failures = 10;
        known.succeeded_at = now - 7 * day - more;
        EXPECT_EQ(is_terrible(known, now), more == 1);
        known.failures = 0;
        known.tried_at = now - 599 - more;
        EXPECT_EQ(chance_of(known, now) == std::uint64_t{1} << chance_bits, more == 1);
    }
}

TEST(AddressRecords, ThatClaimATakenSlotAreRefused) {
    AddressBookLimits one_slot = small;
    one_slot.tried_buckets = one_slot.tried_buckets_per_group = one_slot.bucket_places = 1;
    AddressBook book{secret_of(1), one_slot, AddressRealm::internet};
    std::uint32_t group = 0;
    for (const auto& buckets : {std::vector<std::uint32_t>{}, {0, 1, 2, 3, 4, 5, 6, 7}}) {
        EXPECT_TRUE(book.restore({address_in(++group, 1), address_in(9, 1), 1, 0, 0, buckets}));
        EXPECT_FALSE(book.restore({address_in(++group, 1), address_in(9, 1), 1, 0, 0, buckets}));
    }
    const auto again =
        decode_address_book(encode_address_book(book, {}), one_slot, AddressRealm::internet);
    EXPECT_EQ(again.value().book.records(), book.records());
}

TEST_F(Book, UpdatesATimeByMoreThanAnHourOrIfTheNewsIsADayOldByMoreThanADay) {
    std::uint32_t group = 0;
    const auto updates = [&](std::uint32_t age, std::uint32_t newer_by) {
        const NetworkAddress address = address_in(++group, 1);
        const std::uint32_t news = seconds_of(now) - age;
        for (const std::uint32_t heard_at : {news - newer_by, news})
            book.add({.address = address, .heard_at = heard_at}, address, {}, now, random);
        return book.find(address)->heard_at == news;
    };
    EXPECT_FALSE(updates(86'399, 3'600));
    EXPECT_TRUE(updates(86'399, 3'601));
    EXPECT_FALSE(updates(86'400, 86'400));
    EXPECT_TRUE(updates(86'400, 86'401));
}

TEST_F(Book, GivesNoFurtherSlotForATimeThatItKnows) {
    for (std::uint32_t group = 2; group < 50; ++group) add(address_in(1, 1), address_in(group, 1));
    EXPECT_EQ(book.new_table().size(), 1U);
}

TEST_F(Book, IgnoresDialsAndConnectionsToUnknownAddresses) {
    book.called(address_in(1, 1), true, now);
    book.seen(address_in(1, 1), now);
    EXPECT_EQ(book.size(), 0U);
}

TEST_F(Book, CountsOneFailureInTheSecondOfASuccess) {
    add(address_in(1, 1), address_in(1, 1));
    make_tried(address_in(2, 1));
    for (int i = 0; i < 2; ++i) book.called(address_in(1, 1), true, now);
    EXPECT_EQ(book.find(address_in(1, 1))->failures, 1U);
}

TEST_F(Book, UpdatesTheTimeOfAConnectedPeerAfterTwentyMinutes) {
    const NetworkAddress address = address_in(1, 1);
    add(address, address);
    book.seen(address, now + seconds(1'200));
    EXPECT_EQ(book.find(address)->heard_at, seconds_of(now));
    book.seen(address, now + seconds(1'201));
    EXPECT_EQ(book.find(address)->heard_at, seconds_of(now) + 1'201);
}

TEST_F(Book, SamplesDiffer) {
    for (std::uint32_t group = 0; group < 100; ++group)
        add(address_in(group, 1), address_in(group, 1));
    const auto first = book.sample(10, now, random);
    EXPECT_NE(book.sample(10, now, random), first);
}

// The least chance is 0.66^8 / 100. It grows by a fifth in each round, and is 1 after 44 rounds.
TEST_F(Book, ADrawEndsSoonEvenIfAllAddressesAreUnlikely) {
    const NetworkAddress address = address_in(1, 1);
    ASSERT_TRUE(book.restore({address, address, seconds_of(now), 1, 8, {}}));
    book.called(address, false, now);
    for (int i = 0; i < 10; ++i) {
        Random before = random;
        ASSERT_EQ(book.draw(AddressBook::Among::all, now, random), address);
        const std::uint64_t next = random.next();
        int numbers_used = 0;
        while (before.next() != next) ++numbers_used;
        EXPECT_LT(numbers_used, 500);
    }
}

/// Each table has one slot. `old` is tried, and `rival` is new.
class ContestedSlot : public Book {
protected:
    ContestedSlot() {
        book = AddressBook{secret_of(5), {1, 1, 1, 1, 1}, AddressRealm::internet};
        make_tried(old);
        add(rival, rival);
    }
    /// Whether the rival has the slot, if these things happened so many seconds ago.
    [[nodiscard]] bool rival_wins(int old_answered, int old_dialled, int rival_answered) const {
        AddressBook copy = book;
        const Time end = now + seconds(86'400);
        copy.succeeded(old, end - seconds(old_answered));
        copy.called(old, true, end - seconds(old_dialled));
        copy.succeeded(rival, end - seconds(rival_answered));
        copy.resolve_collisions(end);
        copy.check_invariants();
        return copy.find(rival)->tried;
    }

    const NetworkAddress old = address_in(1, 1);
    const NetworkAddress rival = address_in(2, 1);
};

TEST_F(ContestedSlot, IsDecidedAtTheSecond) {
    EXPECT_FALSE(rival_wins(14'399, 100, 0)) << "an answer protects for four hours";
    EXPECT_TRUE(rival_wins(14'400, 100, 0));
    EXPECT_FALSE(rival_wins(20'000, 60, 0)) << "a dial may take a minute";
    EXPECT_TRUE(rival_wins(20'000, 61, 0));
    EXPECT_TRUE(rival_wins(20'000, 14'399, 0)) << "a failed dial counts for four hours";
    EXPECT_FALSE(rival_wins(20'000, 14'400, 0));
    EXPECT_FALSE(rival_wins(20'000, 20'000, 2'400)) << "a test is awaited for 40 minutes";
    EXPECT_TRUE(rival_wins(20'000, 20'000, 2'401));
}

TEST_F(ContestedSlot, IsNoLongerContestedWhenTheRivalIsForgotten) {
    book.succeeded(rival, now);
    now = now + seconds(31 * 86'400);
    ASSERT_TRUE(add(address_in(3, 1), address_in(3, 1)));
    ASSERT_EQ(book.find(rival), nullptr);
    book.resolve_collisions(now);
    EXPECT_EQ(book.draw_contested(random), std::nullopt);
    EXPECT_TRUE(book.find(old)->tried);
}

TEST(AddressRecords, OfTheSameAddressAreRefusedAsOutOfOrder) {
    AddressBook book{secret_of(1), {}, AddressRealm::internet};
    for (const std::uint32_t group : {1U, 2U})
        ASSERT_TRUE(book.restore({address_in(group, 1), address_in(9, 1), 1, 0, 0, {}}));
    Bytes file = encode_address_book(book, {});
    constexpr std::size_t second_record = (8 + 4 + 32 + 1) + (18 + 18 + 12 + 1);
    file[second_record + 13] = 1;  // 11.2.0.1 becomes 11.1.0.1
    const auto read = decode_address_book(file, {}, AddressRealm::internet);
    ASSERT_FALSE(read);
    EXPECT_EQ(read.error().field, "port");
}

}  // namespace
}  // namespace bezant::test
