// SPDX-License-Identifier: Apache-2.0
#include "system/http/access.hpp"

#include <gtest/gtest.h>

#include <vector>

#include "core/crypto/base64.hpp"

namespace bezant::system {
namespace {

TEST(Access, AddressesAndLocalhostAreTrusted) {
    for (const char* host : {"localhost", "LocalHost", "localhost:27332", "127.0.0.1",
                             "127.0.0.1:27332", "192.0.2.7:1", "[::1]", "[::1]:27332"})
        EXPECT_TRUE(is_trusted_host(host, {})) << host;
}

TEST(Access, OnlyListedNamesAreTrusted) {
    const std::vector<std::string> names{"node.example"};
    for (const char* host :
         {"", ":27332", "evil.example", "evil.example:27332", "localhost.evil.example",
          "127.0.0.1.evil.example", "localhost:evil", "localhost:123456", "[::1", "[::1]x", "::1",
          "127.0.0.1:1:2", "127.1", "0x7f.0.0.1", "node.example.", "localhost@evil.example"}) {
        EXPECT_FALSE(is_trusted_host(host, names)) << host;
    }
    EXPECT_TRUE(is_trusted_host("Node.example:80", names));
    EXPECT_FALSE(is_trusted_host("node.example", {}));
}

TEST(Access, OnlyTheServersOwnPagesMaySendRequests) {
    EXPECT_TRUE(is_own_origin("http://localhost:27332", "localhost:27332"));
    EXPECT_TRUE(is_own_origin("https://node.example", "node.example")) << "behind a proxy with TLS";
    for (const char* origin :
         {"null", "", "http://", "http://localhost", "http://localhost:1", "http://evil.example",
          "ftp://localhost:27332", "localhost:27332", "http://localhost:27332.evil.example"})
        EXPECT_FALSE(is_own_origin(origin, "localhost:27332")) << origin;
}

TEST(Access, ComparesSecrets) {
    EXPECT_TRUE(equal_in_constant_time("", ""));
    EXPECT_TRUE(equal_in_constant_time("secret", "secret"));
    EXPECT_FALSE(equal_in_constant_time("secret", "secre"));
    EXPECT_FALSE(equal_in_constant_time("secret", "Secret"));
    EXPECT_FALSE(equal_in_constant_time("secret", "secreT"));
    EXPECT_FALSE(equal_in_constant_time("secret", ""));
}

// RFC 4648, section 10, and RFC 7617, section 2.
TEST(Access, Base64) {
    EXPECT_EQ(base64(""), "");
    EXPECT_EQ(base64("f"), "Zg==");
    EXPECT_EQ(base64("fo"), "Zm8=");
    EXPECT_EQ(base64("foo"), "Zm9v");
    EXPECT_EQ(base64("foob"), "Zm9vYg==");
    EXPECT_EQ(base64("fooba"), "Zm9vYmE=");
    EXPECT_EQ(base64("foobar"), "Zm9vYmFy");
    EXPECT_EQ(base64("\xff\xfe\xfb"), "//77");
    EXPECT_EQ(basic_authorization("Aladdin:open sesame"), "Basic QWxhZGRpbjpvcGVuIHNlc2FtZQ==");
}

TEST(Access, Base64IsReadAsItIsWritten) {
    for (const char* bytes : {"", "f", "fo", "foo", "foob", "fooba", "foobar", "\xff\xfe\xfb"})
        EXPECT_EQ(bytes_of_base64(base64(bytes)), bytes);
    for (const char* text : {"Z", "Zg", "Zg=", "Zg=a", "Z===", "Zm9v\n", "Zm 9", "===="})
        EXPECT_FALSE(bytes_of_base64(text)) << text;
}

TEST(Access, ReadsUserAndPassword) {
    EXPECT_EQ(user_and_password_in("Basic QWxhZGRpbjpvcGVuIHNlc2FtZQ=="), "Aladdin:open sesame");
    EXPECT_EQ(user_and_password_in("basic QWxhZGRpbjpvcGVuIHNlc2FtZQ=="), "Aladdin:open sesame");
    for (const char* other :
         {"", "Basic", "Bearer QWxh", "Basic QWxh!", "QWxhZGRpbjpvcGVuIHNlc2FtZQ=="})
        EXPECT_FALSE(user_and_password_in(other)) << other;
}

}  // namespace
}  // namespace bezant::system
