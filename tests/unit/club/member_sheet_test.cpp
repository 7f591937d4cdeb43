// SPDX-License-Identifier: Apache-2.0
#include "club/orders/member_sheet.hpp"

#include <fmt/format.h>
#include <gtest/gtest.h>

#include "tests/seeds.hpp"
#include "tests/unit/club/club_audit.hpp"

namespace bezant::test {
namespace {

/// Returns each row as "name balance rate|", or else the error.
std::string understood(std::string_view text) {
    const auto sheet = MemberSheet::of(text, "Pawn");
    const auto people = sheet ? sheet->people() : unexpected{sheet.error()};
    if (!people) return people.error().what;
    std::string all;
    for (const Newcomer& each : *people)
        all += fmt::format("{} {} {}|", each.name, each.balance,
                           each.rate ? to_text(*each.rate) : "-");
    return all;
}

TEST(MemberSheet, GivesTheSameMembersHoweverASpreadsheetCopiesThem) {
    for (const char* text :
         {"Name\tBalance\tRate\nMia Berg\t12.50\t20\nCy Funk\t-8.30\t0\n",
          "\ufeffName;Saldo (€);Beitrag\r\nMia  Berg;12,50 €;20,-\r\n\r\nCy Funk;-8,30 "
          "€;0,00\r\n;;\r\n",
          "name,balance,dues\n\"Mia Berg\",\"12,50\",20\nCy Funk,(8.30),-",
          "Members 2027\nNr.\tName\tVorname\tE-Mail\tGuthaben\tSchulden\tBeitrag\n"
          "1\tBerg\tMia\tm1@x.example\t12,5\t\t20 "
          "Pawn\n2\tFunk\tCy\t\t\t8,30\t0\n\tSumme\t\t\t12,5\t8,3\t20",
          "Name\tBalance 31.12.\tRate\nMia Berg\t€ 12.50\t+20\nCy Funk\t−€8.30\t0\n\t4.20\t20\t"})
        EXPECT_EQ(understood(text), "Mia Berg 1250 20.00|Cy Funk -830 0.00|") << text;
    EXPECT_EQ(understood("Name\tSaldo in CHF\nMia\tCHF 20.--\nCy\tFr. -5.––\nSumme Guthaben\t20"),
              "Mia 2000 -|Cy -500 -|");
    EXPECT_EQ(understood("Berg, Mia\nFunk, Cy"), "Berg, Mia 0 -|Funk, Cy 0 -|");
}

TEST(MemberSheet, GuessesNoAmount) {
    for (const auto& [text, cause] :
         {std::pair{"Mia\t5\nBen\t7", "not clear"},
          {"Name\tBetrag\nMia\t5", "not clear"},
          {"Name\tSaldo\tBalance\nMia\t5\t6", "not clear"},
          {"Name\tDeckel\nMia\t- €\nBen\t- €\nCy\t5 €", "not clear"},
          {"Name\tCredit\tDebit\tDues\nMia\t1\t2\t3", "not clear"},
          {"Name\tDues in arrears\nMia\t5", "not clear"},
          {"Wer\tStatus\tSaldo\nMia\tMitglied\t5\nBen\tGast\t5", "not clear"},
          {"Name\tSaldo\tSchulden\nMia\t-5\t5", "two columns"},
          {"Name\tSaldo\nMia\t5\nBen\t7\nKassenstand\t12", "sum of all"},
          {"Name\tNote\nMia\t\"\nBen\t\"\nCy\tx", "quotation mark"},
          {"Name\tSaldo\nMia\t1.000", "two ways"},
          {"Name\tSaldo\nMia\t12.4999", "two decimals"},
          {"Name\tSaldo\nMia\t--5", "two decimals"},
          {"Name\tDebt\nMia\t-5", "below 0"},
          {"Name,Balance\nMia,12,50", "comma"},
          {"Name\tSaldo\n\t5\nMia\t5", "no member's name"},
          {"Name\tSaldo\n\"Mia\t5\nBen\t7", "quotation mark"},
          {"Name\tSaldo\n", "not clear"},
          {" \n", "empty"}})
        EXPECT_TRUE(understood(text).contains(cause)) << text << ": " << understood(text);
}

TEST(MemberSheet, AnyTextGivesMembersOrARefusal) {
    const std::vector<std::string> pieces{"Name", "Saldo", "Rate", "Mia",  "\t", "\t",
                                          ";",    ",",     "\n",   "\n",   "\"", "-",
                                          "5",    "(",     ")",    "\xff", "€",  " "};
    for (std::uint64_t seed = 0; seed < seeds_to_try(5'000); ++seed) {
        Random random{seed};
        std::string text;
        for (std::uint64_t left = random.below(16); left > 0; --left) text += random.pick(pieces);
        ASSERT_NE(understood(text), "") << text;
    }
}

/// 300 members need several entries. She pastes her sheet again after each payment.
TEST(MovingIn, CountsEachBalanceOnceHoweverOftenItIsInterrupted) {
    PlainClub chain;
    ClubOrder order{.kind = ClubOrder::Kind::move_in};
    for (Cents i = 0; i < 300; ++i)
        order.people.push_back({fmt::format("Member {}", i), i % 3 == 0 ? -100 : 250, bezants(5)});
    for (std::uint32_t attempt = 0;; ++attempt) {
        ASSERT_LT(attempt, 9U);
        ClubDevice browser;
        ClubSitting at{chain, browser};
        const auto arrivals = arrivals_of(order.people, *at.treasury).value();
        for (std::size_t i = 0; i < arrivals.size(); ++i)
            order.people[i].card.bytes =
                arrivals[i].needs_card ? sha256(as_bytes(fmt::format("{} {}", attempt, i))).bytes
                                       : Hash256{}.bytes;
        const OrderStep step = at.step_of(order).value();
        if (step.kind != OrderStep::Kind::done) {
            ASSERT_TRUE(chain.confirm(at.sign(step.payouts).value()));
            continue;
        }
        auto report = figures_of(*at.treasury, {});
        EXPECT_GT(attempt, 2U);
        EXPECT_EQ(at.treasury->rates().size(), 300U);
        EXPECT_EQ((std::array{report["in_wallets"], report["dues_owed"], report["cash_box"],
                              report["result"]}),
                  (std::array<Cents, 4>{50'000, 10'000, 0, 0}));
        EXPECT_EQ(report["owed"], 50'000);
        return;
    }
}

}  // namespace
}  // namespace bezant::test
