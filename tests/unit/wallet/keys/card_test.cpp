// SPDX-License-Identifier: Apache-2.0
#include "wallet/keys/card.hpp"

#include <gtest/gtest.h>

#include "core/base/hex.hpp"

namespace bezant::keys {
namespace {

// The example of docs/spec/formats.md, "Cards". Argon2's reference library has computed it.
const CardSecret card_secret = *fixed_from_hex<CardSecret>("000102030405060708090a0b0c0d0e0f");
const CardPin card_pin = *fixed_from_hex<CardPin>("00421fa53f");
const LockedCard printed_card =
    *fixed_from_hex<LockedCard>("807ee2f785077e3a15faabbe2dd1667a64459e97c7869197");

TEST(Card, IsLockedAsThoseThatArePrinted) {
    EXPECT_EQ(pin_text(card_pin), "0111-Z99Z");
    EXPECT_EQ(to_hex(lock_card(card_secret, card_pin).value().view()), to_hex(printed_card.view()));
    EXPECT_EQ(card_id(printed_card), card_id(card_secret));
}

TEST(Card, APinMayBeTypedAsItLooks) {
    EXPECT_EQ(unlock_card(printed_card, " oIl1 z9-9z ").value(), card_secret);
}

TEST(Card, AWrongPinOpensNoOtherWallet) {
    EXPECT_EQ(unlock_card(printed_card, "0111-Z99Y").error().what, "the PIN is wrong");
    EXPECT_EQ(unlock_card(printed_card, "0111-Z99U").error().what, "the PIN is wrong");
    for (const char* typed : {"", "0111-Z99", "0111-Z99Z0", "0111-Z99!", "0111-Z99ä"})
        EXPECT_EQ(unlock_card(printed_card, typed).error().what,
                  "a PIN has eight letters and digits");
}

TEST(Card, AnAlteredOneOpensNoOtherWallet) {
    for (const std::size_t place : {std::size_t{0}, LockedCard::size() - 1}) {
        LockedCard altered = printed_card;
        altered.bytes.at(place) ^= 1U;
        EXPECT_FALSE(unlock_card(altered, pin_text(card_pin)));
    }
}

}  // namespace
}  // namespace bezant::keys
