// SPDX-License-Identifier: Apache-2.0
#include "node/peers/peer_name.hpp"

#include <gtest/gtest.h>

namespace bezant::node {
namespace {

TEST(PeerName, HasOneTextForEachPeer) {
    EXPECT_EQ(PeerName::from_text("Ada.Example:07333"), PeerName::from_text("ada.example:7333"));
    const PeerName name = PeerName::from_text("ada_1.example.:80").value();
    EXPECT_EQ(name.host(), "ada_1.example.");
    EXPECT_EQ(name.port(), 80);
    EXPECT_FALSE(name.address());
    EXPECT_TRUE(PeerName::from_text("[2001:db8::1]:80").value().address());
}

TEST(PeerName, TakesNoMistypedAddressForAName) {
    for (const char* text : {"", ":1", "ada", "ada:", "ada:0", "ada:65536", "ada:1x", "a b:1",
                             "10.0.1:1", "192.0.2.256:1", "::1:1", "http://ada:1", "ada\n:1"})
        EXPECT_FALSE(PeerName::from_text(text)) << text;
    EXPECT_FALSE(PeerName::from_text(std::string(254, 'a') + ":1"));
}

TEST(PeerName, MayHaveTheLongestHostNameInAnyCase) {
    EXPECT_EQ(PeerName::from_text("AZ:1").value().host(), "az");
    EXPECT_TRUE(PeerName::from_text(std::string(253, 'a') + ":1"));
    EXPECT_FALSE(PeerName::from_text(std::string(254, 'a') + ":1"));
}

}  // namespace
}  // namespace bezant::node
