// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <gtest/gtest.h>

#include <boost/asio/write.hpp>
#include <boost/beast/core/flat_buffer.hpp>
#include <boost/beast/http.hpp>
#include <list>

#include "node/node.hpp"
#include "node/serving/wallet_server.hpp"
#include "system/http/endpoint.hpp"
#include "tests/support/block_builder.hpp"
#include "tests/support/temporary_folder.hpp"
#include "tests/unit/node/loop.hpp"
#include "wallet/light/link.hpp"

namespace bezant::test {

/// One request to a server of wallets, on a connection of its own. It must outlive the loop's run.
class WalletCall {
public:
    WalletCall(boost::asio::io_context& loop, const NetworkAddress& server, ByteView body)
        : socket_(loop),
          request_(
              "POST /light HTTP/1.1\r\nHost: a\r\nContent-Length: " + std::to_string(body.size()) +
              "\r\n\r\n" + std::string{body.begin(), body.end()}) {
        socket_.connect(system::endpoint_of(server));
        boost::asio::async_write(socket_, boost::asio::buffer(request_), [](auto, auto) {});
        boost::beast::http::async_read(socket_, buffer_, response_, [this](auto, auto) {
            is_done_ = true;
            hang_up();
        });
    }

    void hang_up() { socket_.close(); }
    [[nodiscard]] bool is_done() const { return is_done_; }
    [[nodiscard]] ByteView body() const { return as_bytes(response_.body()); }
    [[nodiscard]] light::Reply reply() const { return light::reply_from_bytes(body()).value(); }

private:
    boost::asio::ip::tcp::socket socket_;
    std::string request_;
    boost::beast::flat_buffer buffer_;
    boost::beast::http::response<boost::beast::http::string_body> response_;
    bool is_done_ = false;
};

/// A whole node that serves wallets. Ada has 1,000 coins of 1 BZT in its genesis block.
class ServedNode : public testing::Test {
public:
    ServedNode() {
        options.parameters =
            built_in_parameters("local", std::vector(1'000, Output{bezants(1), ada.owner})).value();
        options.folder = folder.path() / "node";
        options.index = true;
    }

    void start() {
        server.reset();
        node.reset();
        options.participant = node::default_participant_options(options.parameters);
        node = node::Node::start(loop.get_executor(), options, *log, [] {}).value();
        if (!options.index) return;
        const serving::WalletServerOptions chosen{
            .address = {.host = ipv4_host(127, 0, 0, 1), .port = 0},
            .urls = [](const NetworkAddress&) { return std::vector<std::string>{"http://a"}; }};
        server = serving::WalletServer::start(loop, *node, chosen).value();
    }

    WalletCall& send(ByteView body) { return calls.emplace_back(loop, server->address(), body); }
    WalletCall& send(light::Question question) {
        return send(encoded(light::Request{options.parameters.genesis_hash, std::move(question)}));
    }
    light::Reply reply_of(const WalletCall& call) {
        EXPECT_TRUE(run_until(loop, [&] { return call.is_done(); }));
        return call.reply();
    }
    template <class Reply>
    Reply ask(light::Question question) {
        return std::get<Reply>(reply_of(send(std::move(question))));
    }

    /// Mines the payments of the mempool.
    void mine_block(const PublicKeyHash& paid = {}) const {
        Block block = node->participant().next_block(node->now(), {.paid = paid});
        mine(block.header);
        node->handle(BlockSubmitted{Boxed{std::move(block)}});
    }
    void hand_in(const Transaction& payment) const {
        node->handle(PaymentSubmitted{node->add_transaction(payment)});
        EXPECT_TRUE(pool().find(transaction_id(payment)));
    }
    /// Returns a payment of Ada's next coin. The rest is hers, less a fee.
    Transaction payment_to(const PublicKeyHash& payee, Amount amount = Amount{1'000'000}) {
        return spending(coin_of(options.parameters.genesis.transactions.front(), spent++, ada),
                        payee, amount);
    }
    [[nodiscard]] Transaction spending(const Spend& coin, const PublicKeyHash& payee,
                                       Amount amount) const {
        const Amount rest{coin.coin.amount.value - amount.value - 1'000};
        return make_payment(std::span{&coin, 1}, {{amount, payee}, {rest, coin.coin.owner}},
                            options.parameters);
    }

    [[nodiscard]] const Mempool& pool() const { return node->participant().mempool(); }
    [[nodiscard]] const LocalChain& chain() const { return node->participant().chain(); }
    [[nodiscard]] light::BlockName block_at(std::uint32_t height) const {
        return {Height{height}, node->archive().blocks()[chain().block_at(Height{height})].hash};
    }
    [[nodiscard]] light::BlockName tip() const { return block_at(chain().height().value); }

    const Person ada{"ada"};
    const Person ben{"ben"};
    const Person cy{"cy"};
    std::uint32_t spent = 0;
    TemporaryFolder folder;
    boost::asio::io_context loop;
    std::unique_ptr<node::Log> log = node::Log::open(node::LogLevel::off, {}).value();
    node::NodeOptions options;
    std::unique_ptr<node::Node> node;
    std::unique_ptr<serving::WalletServer> server;
    std::list<WalletCall> calls;
};

}  // namespace bezant::test
