// SPDX-License-Identifier: Apache-2.0
#include "node/rpc/http/rpc_user.hpp"

#include <gtest/gtest.h>

#include "core/base/hex.hpp"

namespace bezant::rpc {
namespace {

// Made by Python: hmac.new(salt.encode(), b"open sesame", "SHA256").hexdigest(), which is how
// bitcoind's share/rpcauth makes its values.
constexpr std::string_view aladdin =
    "aladdin:00112233445566778899aabbccddeeff$"
    "62788cfc5a90de6e6af3c00388c7287650bf99cf850c70347a6f94cfa1db85d5";

TEST(RpcUsers, HaveTheFormOfBitcoindsRpcauth) {
    const Bytes salt = from_hex("00112233445566778899aabbccddeeff").value();
    const RpcUser user = make_rpc_user("aladdin", "open sesame", salt);
    EXPECT_EQ(to_text(user), aladdin);
    EXPECT_EQ(rpc_user_from_text(aladdin), user);
}

TEST(RpcUsers, AreNamedByTheirPasswords) {
    const RpcUser user = rpc_user_from_text(aladdin).value();
    EXPECT_TRUE(is_named_by(user, "aladdin:open sesame"));
    for (const char* other :
         {"", ":", "aladdin", "aladdin:", "aladdin:open sesam", "ali:open sesame",
          "Aladdin:open sesame", "aladdin:open sesame:", ":open sesame"})
        EXPECT_FALSE(is_named_by(user, other)) << other;
    const RpcUser colons = make_rpc_user("a", "b:c", Bytes{1});
    EXPECT_TRUE(is_named_by(colons, "a:b:c"));
}

TEST(RpcUsers, OtherTextsAreRefused) {
    const std::string hash(64, '0');
    for (const std::string& text :
         {std::string{}, std::string{"aladdin:open sesame"}, "aladdin:$" + hash, ":salt$" + hash,
          "aladdin$" + hash, "aladdin:salt$" + hash.substr(1), "aladdin:salt$x" + hash.substr(1)})
        EXPECT_FALSE(rpc_user_from_text(text)) << text;
}

}  // namespace
}  // namespace bezant::rpc
