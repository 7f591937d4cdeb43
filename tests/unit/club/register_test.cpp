// SPDX-License-Identifier: Apache-2.0
// Names, and the entries of a club's register.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "core/base/text_encoding.hpp"
#include "core/text/table.hpp"
#include "tests/seeds.hpp"
#include "tests/unit/club/plain_club.hpp"

namespace bezant::test {
namespace {

TEST(MemberName, IsTheSameInEachFormThatPeopleTakeForIt) {
    for (const auto& [one, other] : {std::pair{"Jürgen", "Ju\u0308rgen"},
                                     {"Май", "май"},
                                     {"ΟΔΥΣΣΕΥΣ", "οδυσσευς"},
                                     {"Strauß", "STRAUSS"},
                                     {"\u200eMia\u00a0 Berg ", "mia berg"},
                                     {"ＡＢ", "ab"},
                                     {"Müller/Meier #1", "müller/meier #1"}})
        EXPECT_EQ(MemberName::of(one).value().key(), MemberName::of(other).value().key()) << one;
    EXPECT_NE(MemberName::of("Müller").value().key(), MemberName::of("Möller").value().key());
    EXPECT_EQ(MemberName::of("\u200fJu\u0308rgen  X").value().text(), "Jürgen X");
}

TEST(MemberName, RefusesWhatIsNoNameAndEscapesIt) {
    for (const std::string& text : std::vector<std::string>{
             "", " \u200b", "#used voucher", "a\nb", "\x1b[2Jx", "\xff", "http://ada", "ada/#to=x",
             std::string(101, 'a'), "tbzt1" + std::string(50, 'q')}) {
        const auto name = MemberName::of(text);
        ASSERT_FALSE(name) << text;
        EXPECT_TRUE(is_one_line(name.error().what)) << text;
    }
}

TEST(RunNames, KeepTheirReleasedIdsUnlessThoseWereWrong) {
    for (const char* run : {"May", "June 2027", "März", " Q1/27 "})
        EXPECT_EQ(likeness_of(run_spelling(run)), likeness_of(run));
    EXPECT_NE(likeness_of(run_spelling("1 12")), likeness_of(run_spelling("11 2")));
    EXPECT_EQ(run_spelling("Май"), run_spelling("май"));
}

/// Returns the founder's payment of these rows. Its coin does not matter to a reader.
ChainPayment entry_paying(const PlainClub& chain, std::span<const Reference> rows,
                          std::uint32_t height) {
    Transaction payment{.inputs = {{{}, lasting_key_of(club_keys(0).keyring), {}}},
                        .outputs = {},
                        .lock_height = {}};
    for (const Reference& row : rows) {
        payment.outputs.push_back({entry_row_amount, board_of(chain.parameters().genesis_hash)});
        payment.outputs.push_back(output_of(row));
    }
    return chain_payment(payment, Height{height}, 1, 1);
}

std::vector<RegisterRecord> records_of_each_kind() {
    const MemberId mia{{1}};
    const PaymentTopic dues = topic_of(TopicKind::request, "dues");
    return {NameRecord{mia, Bytes(64, 7)},
            PayeeRecord{mia, {{2}}},
            LeaveRecord{mia},
            ChargeRecord{"Dues", "May", {{mia, bezants(5), dues}}},
            CashRecord{{{3}}, false, bezants(1), dues, {}},
            WithdrawalRecord{{{}, dues}},
            BarRecord{{{4}}, "Bar"},
            SignRecord{{{4}}, bezants(2), "Beer"},
            ZoneRecord{"Europe/Berlin"},
            PurposeRecord{{{6}}, Bytes(64, 2)},
            CashOutRecord{{{2}}, {{7}}, bezants(1)},
            BookingRecord{{{8}}, RowKind::dues_by_bank, false, 20'000, bezants(1), mia, dues},
            BookingRecord{{{9}}, RowKind::other_charge, false, 0, bezants(1), mia},
            RateRecord{mia, bezants(5)},
            HandoverRecord{{{5}}, Bytes(90, 1)}};
}

TEST(Register, AnEntryThatComesBackBeforeItsPredecessorBlocksNothing) {
    const PlainClub chain;
    const std::vector<RegisterRecord> records = records_of_each_kind();
    const ChainPayment first = entry_paying(
        chain,
        entry_after({chain.parameters().genesis_hash.bytes}, std::span{records}.first(1)).rows, 2);
    const ChainPayment second =
        entry_paying(chain, entry_after({first.id.bytes}, std::span{records}.subspan(1)).rows, 1);
    EXPECT_TRUE(Register::of(chain.identity(club_keys(0)), std::vector{second}).entries.empty());
    const Register book = Register::of(chain.identity(club_keys(0)), std::vector{second, first});
    EXPECT_EQ(book.entries, (std::vector{first.id, second.id}));
    EXPECT_EQ(book.skipped, 0U);
    EXPECT_EQ(book.treasurer(), PublicKeyHash{{5}});
}

TEST(Register, AnAddressServesOnePartyForEver) {
    const PlainClub chain;
    const MemberId mia{{1}};
    const MemberId ben{{2}};
    const PublicKeyHash old{{3}};
    const std::vector<RegisterRecord> records{
        NameRecord{mia, {}},     NameRecord{ben, {}},
        PayeeRecord{mia, old},   PayeeRecord{mia, {{4}}},
        PayeeRecord{ben, old},   BarRecord{old, ""},
        HandoverRecord{old, {}}, PayeeRecord{ben, club_keys(0).owner}};
    const Register book = Register::of(
        chain.identity(club_keys(0)),
        std::vector{entry_paying(
            chain, entry_after({chain.parameters().genesis_hash.bytes}, records).rows, 1)});
    EXPECT_EQ(book.skipped, 4U);
    EXPECT_FALSE(book.members.at(ben).address);
    EXPECT_EQ(book.treasurer(), club_keys(0).owner);
}

TEST(Register, ManyRecordsTakeSeveralEntriesWhoseIdsAllDiffer) {
    const std::vector<RegisterRecord> records(1'000, NameRecord{{}, Bytes(64, 0)});
    const EntryRows entry = entry_after({}, records);
    EXPECT_EQ(entry.records, 206U);
    std::set<OrderId> ids;
    for (const Reference& row : entry.rows) ids.insert(row.id);
    EXPECT_EQ(ids.size(), entry.rows.size());
    EXPECT_LE(ids.size(), 500U);
}

TEST(Register, ADamagedEntryCountsAndHarmsNoReader) {
    const PlainClub chain;
    const ClubIdentity club = chain.identity(club_keys(0));
    const std::vector<Reference> whole =
        entry_after({club.genesis.bytes}, records_of_each_kind()).rows;
    bool has_essential_kind = false;
    for (std::uint64_t seed = 0; seed < std::max<std::uint64_t>(seeds_to_try(1'000), 200); ++seed) {
        Random random{seed};
        std::vector<Reference> rows = whole;
        if (seed == 0) {
            // The entry lacks its handover, and its first record gets a kind from 128 on.
            rows.resize(4);
            rows[1].topic.bytes.at(1) ^= 0x80U;
        }
        for (auto left = seed == 0 ? 0 : 1 + random.below(4); left > 0; --left) {
            Reference& row = rows[1 + random.index_below(rows.size() - 1)];
            (random.chance(1, 2) ? row.id.bytes : row.topic.bytes).at(random.index_below(16)) ^=
                static_cast<Byte>(random.next());
        }
        const ClubChain followed{.payments = {entry_paying(chain, rows, 1)}};
        const ClubBooks books{club, followed};
        const Treasury treasury{books, RegisterKeys::of(club_keys(0).seed, club, books.book), {}};
        ASSERT_EQ(treasury.club_register().entries.size(), 1U) << seed;
        for (const KnownMember& each : treasury.members().all())
            ASSERT_LE(treasury.account_of(each).debts.size(),
                      treasury.club_register().charges.size())
                << seed;
        if (!treasury.club_register().needs_later_version || !treasury.is_treasurer()) continue;
        has_essential_kind = true;
        ASSERT_THAT(treasury.check({}).error().what, testing::HasSubstr("later version"));
    }
    EXPECT_TRUE(has_essential_kind);
}

/// The founder pays, and her payment is confirmed.
Transaction pay_in_club(PlainClub& chain, Amount amount, Amount requested = {}) {
    ClubDevice device;
    SendOrder order{.outputs = {}, .fee = {}, .requested = requested};
    order.add_payee({club_keys(1).owner, topic_of(TopicKind::request, "dues")}, amount);
    const Transaction payment = ClubSitting{chain, device}.sign(order).value();
    EXPECT_TRUE(chain.confirm(payment));
    return payment;
}

TEST(Register, AnUndonePaymentOfTheTreasurerCameBackAfterANewerEntry) {
    PlainClub chain;
    const auto enter = [&] {
        ClubDevice device;
        ClubSitting at{chain, device};
        std::vector<RegisterRecord> records{NameRecord{}};
        EXPECT_TRUE(chain.confirm(at.sign(at.treasury->entry_of(records)).value()));
    };
    enter();
    for (int i = 0; i < 3; ++i) pay_in_club(chain, bezants(1));
    const std::vector<Transaction> undone = chain.undo(3);
    enter();
    for (const Transaction& each : undone) EXPECT_FALSE(chain.confirm(each));
}

TEST(Instalments, AnUndoneSecondOneCameBackBesideTheWholeSum) {
    PlainClub chain;
    pay_in_club(chain, bezants(2), bezants(5));
    const Transaction second = pay_in_club(chain, bezants(3), bezants(5));
    chain.undo(2);
    pay_in_club(chain, bezants(5), bezants(5));
    EXPECT_FALSE(chain.confirm(second));
}

TEST(Register, ACodeWithATypoOrOfAnotherClubIsRefused) {
    const ClubIdentity club = PlainClub{}.identity(club_keys(1));
    const std::string code = successor_code(club_keys(1).seed, club);
    EXPECT_EQ(public_key_hash(key_in_code(code, club.genesis).value()), club_keys(1).owner);
    EXPECT_FALSE(key_in_code(code, {}));
    for (std::size_t at = 0; at < code.size(); ++at) {
        std::string typed = code;
        typed[at] = typed[at] == '0' ? '1' : '0';
        EXPECT_FALSE(key_in_code(typed, club.genesis) ||
                     key_in_code(code.substr(0, at), club.genesis));
    }
}

TEST(Register, ADamagedCacheIsReadAnew) {
    const PlainClub chain;
    ClubDevice device;
    const ClubIdentity club = chain.identity(ClubSitting{chain, device}.keys);
    EXPECT_FALSE(BooksCache::from_bytes(device.books_file, club).keys.keys.empty());
    EXPECT_TRUE(
        BooksCache::from_bytes(device.books_file, chain.identity(club_keys(1))).keys.keys.empty());
    device.books_file[40] ^= 1U;
    EXPECT_TRUE(BooksCache::from_bytes(device.books_file, club).keys.keys.empty());
}

}  // namespace
}  // namespace bezant::test
