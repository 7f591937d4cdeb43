// SPDX-License-Identifier: Apache-2.0
// What programs use to find a node, call it and follow its events. The test plays the node.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <boost/asio.hpp>
#include <boost/beast/core.hpp>
#include <boost/beast/websocket.hpp>
#include <chrono>
#include <filesystem>
#include <memory>
#include <string>
#include <thread>
#include <vector>

#include "node/rpc/client/address_file.hpp"
#include "node/rpc/client/event_client.hpp"
#include "node/rpc/client/http_client.hpp"
#include "tests/support/line.hpp"
#include "tests/support/temporary_folder.hpp"

namespace bezant::test {
namespace {

class ClientOfANode : public testing::Test {
protected:
    void subscribe() {
        const std::jthread accepting{[this] {
            acceptor.accept(feed.next_layer());
            feed.accept();
        }};
        subscriber = rpc::EventClient::connect(loop.get_executor(), target, hooks()).value();
    }
    rpc::EventClient::Hooks hooks() {
        return {.told = [this](std::string_view event) { events.emplace_back(event); },
                .ended = [this](const std::string& why) { endings.push_back(why); }};
    }
    /// A client first tries whether the node listens.
    tcp::socket accept_calls() {
        acceptor.accept().close();
        return acceptor.accept();
    }
    /// Runs the loop until the client waits for nothing. Returns false if it keeps waiting.
    bool comes_to_rest() {
        while (goes_on(loop)) continue;
        return loop.stopped();
    }

    asio::io_context loop;
    tcp::acceptor acceptor{loop, {asio::ip::address_v4::loopback(), 0}};
    const rpc::CallTarget target{"127.0.0.1", acceptor.local_endpoint().port(), "a:b"};
    const std::string node_name = rpc::host_and_port(target);
    boost::beast::websocket::stream<tcp::socket> feed{loop};
    std::vector<std::string> events;
    std::vector<std::string> endings;
    std::unique_ptr<rpc::EventClient> subscriber;
};

TEST_F(ClientOfANode, ReportsEachEventOnceAndThenTheEnd) {
    subscribe();
    const std::vector<std::string> sent{"first", "second", "third"};
    for (const std::string& event : sent) feed.write(asio::buffer(event));
    feed.next_layer().close();
    ASSERT_TRUE(comes_to_rest());
    EXPECT_EQ(events, sent);
    EXPECT_THAT(endings, testing::ElementsAre(testing::HasSubstr(node_name + " has ended")));
}

TEST_F(ClientOfANode, TakesNoEventOfMoreThan64KiB) {
    subscribe();
    const std::jthread sending{[this] {
        boost::system::error_code ignored;
        for (const std::size_t size : {65'536U, 65'537U})
            feed.write(asio::buffer(std::string(size, 'x')), ignored);
        feed.next_layer().shutdown(tcp::socket::shutdown_send, ignored);
    }};
    ASSERT_TRUE(comes_to_rest());
    EXPECT_EQ(events.size(), 1U);
    EXPECT_EQ(endings.size(), 1U);
}

TEST_F(ClientOfANode, HangsUpAndCallsNoHookWhenItIsDestroyed) {
    subscribe();
    subscriber.reset();
    EXPECT_TRUE(comes_to_rest());
    EXPECT_THAT(endings, testing::IsEmpty());
}

TEST_F(ClientOfANode, NamesANodeThatDoesNotListen) {
    tcp::socket deaf{loop, tcp::endpoint{asio::ip::address_v4::loopback(), 0}};
    const rpc::CallTarget absent{"127.0.0.1", deaf.local_endpoint().port(), "a:b"};
    const auto listening = rpc::EventClient::connect(loop.get_executor(), absent, hooks());
    ASSERT_FALSE(listening);
    EXPECT_THAT(listening.error().what, testing::HasSubstr(rpc::host_and_port(absent)));
    const auto calling = rpc::HttpClient::connect(absent, seconds(60));
    ASSERT_FALSE(calling);
    EXPECT_THAT(calling.error().what, testing::HasSubstr(rpc::host_and_port(absent)));
}

TEST_F(ClientOfANode, PostsJsonAndReceivesAnAnswerOfManyMegabytes) {
    constexpr std::size_t size = 9'000'000;
    std::string request;
    std::jthread answering{[&] {
        tcp::socket socket = accept_calls();
        boost::system::error_code ignored;
        asio::read_until(socket, asio::dynamic_buffer(request), "{}", ignored);
        const std::string answer = "HTTP/1.1 200 OK\r\nContent-Length: " + std::to_string(size) +
                                   "\r\n\r\n" + std::string(size, 'x');
        asio::write(socket, asio::buffer(answer), ignored);
    }};
    const auto reply = rpc::HttpClient::connect(target, seconds(60)).value().post("{}");
    answering.join();
    ASSERT_TRUE(reply);
    EXPECT_EQ(reply->body.size(), size);
    for (const std::string& header :
         std::vector<std::string>{"Host: " + node_name, "Authorization: Basic YTpi",
                                  "Content-Type: application/json", "Content-Length: 2"})
        EXPECT_THAT(request, testing::HasSubstr("\r\n" + header + "\r\n"));
}

TEST_F(ClientOfANode, NeverRepeatsACallWhoseKeptConnectionBreaks) {
    std::string repeated;
    std::jthread answering{[&] {
        tcp::socket socket = accept_calls();
        std::string requests;
        asio::read_until(socket, asio::dynamic_buffer(requests), "first");
        asio::write(socket,
                    asio::buffer(std::string{"HTTP/1.1 200 OK\r\nContent-Length: 0\r\n\r\n"}));
        asio::read_until(socket, asio::dynamic_buffer(requests), "pay");
        socket.close();
        boost::system::error_code ignored;
        socket = acceptor.accept();
        asio::read_until(socket, asio::dynamic_buffer(repeated), "pay", ignored);
    }};
    {
        auto client = rpc::HttpClient::connect(target, seconds(60)).value();
        EXPECT_TRUE(client.post("first"));
        EXPECT_FALSE(client.post("pay"));
    }
    tcp::socket{loop}.connect(acceptor.local_endpoint());  // in case the client has not come back
    answering.join();
    EXPECT_EQ(repeated, "");
}

TEST_F(ClientOfANode, GivesUpOnANodeThatStaysSilent) {
    // On a busy machine, connecting can take longer than this, too.
    for (std::int64_t wait = 20; wait < 60'000; wait *= 2) {
        auto client = rpc::HttpClient::connect(target, milliseconds(wait));
        if (!client) continue;
        const auto reply = client->post("{}");
        ASSERT_FALSE(reply);
        EXPECT_THAT(reply.error().what, testing::HasSubstr(node_name + " does not answer"));
        return;
    }
    FAIL() << "the client cannot connect";
}

TEST(RpcAddressFile, HasTheAddressAsLongAsItsObjectExists) {
    const TemporaryFolder folder;
    const NetworkAddress address{.host = ipv4_host(127, 0, 0, 1), .port = 7'332};
    {
        const auto file = rpc::AddressFile::write(folder.path(), address);
        EXPECT_EQ(rpc::AddressFile::read(folder.path()), address);
    }
    EXPECT_TRUE(std::filesystem::is_empty(folder.path()));
    EXPECT_EQ(rpc::AddressFile::read(folder.path()), std::nullopt);
    std::filesystem::create_directories(folder.path() / "rpc.address/in the way");
    EXPECT_FALSE(rpc::AddressFile::write(folder.path(), address));
}

}  // namespace
}  // namespace bezant::test
