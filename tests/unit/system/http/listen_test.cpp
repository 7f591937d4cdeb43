// SPDX-License-Identifier: Apache-2.0
// Listening at `[::]`, which may or may not include all IPv4 addresses.
#include "system/http/listen.hpp"

#include <gtest/gtest.h>

#include <boost/asio/ip/v6_only.hpp>

namespace bezant::system {
namespace {

using boost::asio::ip::address_v4;
using boost::asio::ip::tcp;

class ListenTest : public testing::Test {
protected:
    void SetUp() override {
        const NetworkAddress loopback{.host = {{0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1}},
                                      .port = 0};
        if (!open_acceptor(loop_.get_executor(), loopback, DualStack::off))
            GTEST_SKIP() << "no IPv6 here";
    }

    boost::asio::io_context loop_;
};

TEST_F(ListenTest, ANodeUsesOnePortForIpv4AndIpv6) {
    const auto ipv4 = open_acceptor(loop_.get_executor(),
                                    {.host = ipv4_host(0, 0, 0, 0), .port = 0}, DualStack::off);
    ASSERT_TRUE(ipv4) << ipv4.error().what;
    const NetworkAddress any_ipv6{.host = Host{}, .port = ipv4->local_endpoint().port()};
    const auto ipv6 = open_acceptor(loop_.get_executor(), any_ipv6, DualStack::off);
    EXPECT_TRUE(ipv6) << ipv6.error().what;
}

TEST_F(ListenTest, AServiceAtAllIpv6AddressesAcceptsIpv4) {
    const auto acceptor = listen_in_clear(loop_, {.host = Host{}, .port = 0}, true);
    ASSERT_TRUE(acceptor) << acceptor.error().what;
    boost::asio::ip::v6_only v6_only;
    (*acceptor)->get_option(v6_only);
    if (v6_only.value()) GTEST_SKIP() << "net.ipv6.bindv6only is set";
    tcp::socket client{loop_};
    boost::system::error_code failure;
    client.connect({address_v4::loopback(), (*acceptor)->local_endpoint().port()}, failure);
    EXPECT_FALSE(failure) << failure.message();
}

}  // namespace
}  // namespace bezant::system
