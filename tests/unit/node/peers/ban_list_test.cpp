// SPDX-License-Identifier: Apache-2.0
// Which hosts are banned, for what, and for how long.
#include "node/peers/ban_list.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/support/temporary_folder.hpp"

namespace bezant::node {
namespace {

using testing::ElementsAre;
using testing::IsEmpty;

constexpr Time start = from_unix_seconds(1'767'225'600);
const Host first = ipv4_host(1, 2, 3, 4);
const Host second = ipv4_host(1, 2, 3, 5);

class BanListTest : public testing::Test {
protected:
    /// Reads the list again, as after a restart.
    void open_again() { bans_.emplace(database_); }
    /// Host, start and end of each ban, in seconds after the start of the test.
    std::vector<std::tuple<Host, std::int64_t, std::int64_t>> bans(Time now) {
        std::vector<std::tuple<Host, std::int64_t, std::int64_t>> found;
        for (const BanReport& ban : bans_->all(now))
            found.emplace_back(ban.host, unix_seconds(ban.since) - unix_seconds(start),
                               unix_seconds(ban.until) - unix_seconds(start));
        return found;
    }

    test::TemporaryFolder folder_;
    store::Database database_ = store::Database::open(folder_.file("store")).value();
    std::optional<BanList> bans_{database_};
};

TEST_F(BanListTest, ABanLastsForItsTimeAndSurvivesRestarts) {
    bans_->ban(first, start, seconds(100));
    for (int round = 0; round < 2; ++round, open_again()) {
        EXPECT_TRUE(bans_->contains(first, start + seconds(99)));
        EXPECT_FALSE(bans_->contains(first, start + seconds(100)));
        EXPECT_FALSE(bans_->contains(second, start));
        EXPECT_THAT(bans(start), ElementsAre(std::tuple{first, 0, 100}));
        EXPECT_THAT(bans(start + seconds(100)), IsEmpty());
    }
}

TEST_F(BanListTest, ALaterBanReplacesAnEarlierOne) {
    bans_->ban(first, start, seconds(100));
    bans_->ban(first, start + seconds(10), seconds(20));
    open_again();
    EXPECT_THAT(bans(start), ElementsAre(std::tuple{first, 10, 30}));
}

TEST_F(BanListTest, LiftedAndExpiredBansAreRemovedFromTheDisk) {
    bans_->ban(first, start, seconds(100));
    bans_->ban(second, start, seconds(5));
    EXPECT_TRUE(bans_->lift(first));
    EXPECT_FALSE(bans_->lift(first));
    bans_->ban(ipv4_host(9, 9, 9, 9), start + seconds(5), seconds(1));
    open_again();
    EXPECT_THAT(bans(start), ElementsAre(std::tuple{ipv4_host(9, 9, 9, 9), 5, 6}));
}

TEST_F(BanListTest, TheEndOfABanIsLimited) {
    bans_->ban(first, start, seconds(1'000'000'000'000));
    EXPECT_TRUE(bans_->contains(first, from_unix_seconds(253'402'300'798)));
    EXPECT_EQ(unix_seconds(bans_->all(start).at(0).until), 253'402'300'799);
}

TEST(DeservesBan, OnlyDeliberateMisconduct) {
    for (const Misconduct why :
         {Misconduct::malformed_message, Misconduct::too_large_message, Misconduct::invalid_header,
          Misconduct::invalid_block, Misconduct::invalid_payment, Misconduct::flooding,
          Misconduct::unrequested_data}) {
        EXPECT_TRUE(deserves_ban(first, why)) << to_text(why);
        EXPECT_FALSE(deserves_ban(ipv4_host(127, 0, 0, 1), why))
            << "other peers may share this host";
        EXPECT_FALSE(deserves_ban(ipv4_host(192, 168, 0, 1), why));
    }
    for (const Misconduct why :
         {Misconduct::unexpected_message, Misconduct::unconnected_headers,
          Misconduct::withheld_data, Misconduct::silent, Misconduct::wrong_network,
          Misconduct::self, Misconduct::no_longer_needed, Misconduct::no_room,
          Misconduct::old_protocol})
        EXPECT_FALSE(deserves_ban(first, why)) << to_text(why);
}

// A database that is open for reading only cannot be written.
TEST(ABan, ThatCannotBeWrittenEndsTheProgram) {
    struct Stopped {};
    const test::TemporaryFolder folder;
    const Time moment = from_unix_seconds(1'800'000'000);
    const Host banned = ipv4_host(192, 0, 2, 1);
    {
        auto database = store::Database::open(folder.file("store")).value();
        BanList{database}.ban(banned, moment, seconds(100));
    }
    auto database = store::Database::open(folder.file("store"),
                                          {.access = store::Access::read,
                                           .failed = [](const std::string&) { throw Stopped{}; }})
                        .value();
    BanList bans{database};
    EXPECT_THROW(bans.ban(ipv4_host(192, 0, 2, 2), moment, seconds(100)), Stopped);
    EXPECT_THROW(bans.lift(banned), Stopped);
}

TEST(ABan, WhoseRecordIsDamagedEndsTheProgram) {
    struct Stopped {};
    const test::TemporaryFolder folder;
    auto database = store::Database::open(folder.file("store"),
                                          {.failed = [](const std::string&) { throw Stopped{}; }})
                        .value();
    store::Database::Batch batch{database};
    batch.put(store::Family::bans, first.view(), Bytes(15));
    ASSERT_TRUE(database.write(std::move(batch)));
    EXPECT_THROW(BanList{database}, Stopped);
}

}  // namespace
}  // namespace bezant::node
