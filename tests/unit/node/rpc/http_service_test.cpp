// SPDX-License-Identifier: Apache-2.0
// Access rules, REST and metrics.
#include "node/rpc/http/http_service.hpp"

#include <gtest/gtest.h>

#include <boost/json.hpp>

#include "core/ledger/address.hpp"
#include "core/ledger/codec.hpp"
#include "node/rpc/http/metrics.hpp"
#include "node/rpc/json/ledger_json.hpp"
#include "system/http/access.hpp"
#include "system/http/page_file.hpp"
#include "tests/support/awaited.hpp"
#include "tests/support/fake_node.hpp"

namespace bezant::test {
namespace {

namespace json = boost::json;
using rpc::RequestHead;
using rpc::shown_hash;

class Service : public testing::Test {
protected:
    [[nodiscard]] RequestHead call() const {
        return {.method = "POST",
                .target = "/",
                .host = "127.0.0.1:27332",
                .authorization = authorization};
    }
    /// The status of the refusal, or 0 if the head is accepted.
    unsigned refused(const RequestHead& head) {
        const auto response = service.refuse(head);
        return response ? response->status : 0;
    }
    rpc::HttpResponse get(std::string_view target) {
        const RequestHead head{.method = "GET", .target = target, .host = "localhost"};
        return service.refuse(head).value_or(answer(head, ""));
    }
    rpc::HttpResponse answer(const RequestHead& head, std::string_view body) {
        return awaited(service.answer(head, body));
    }
    json::value read(std::string_view target) { return json::parse(get(target).body); }
    [[nodiscard]] std::string hash_of(BlockIndex block) {
        return shown_hash(node.archive().blocks()[block].hash);
    }

    const std::string authorization = system::basic_authorization("__cookie__:5ec7e7");
    FakeNode node;
    rpc::HttpService service{node,
                             {.cookie = "__cookie__:5ec7e7",
                              .hosts = {"node.example"},
                              .users = {rpc::make_rpc_user("alice", "open sesame", Bytes{1, 2})}}};
};

TEST_F(Service, AUserMayCallWithAPassword) {
    RequestHead head = call();
    for (const auto& [named, status] : {std::pair{"alice:open sesame", 0U},
                                        {"alice:open sesam", 401U},
                                        {"bob:open sesame", 401U},
                                        {"alice", 401U}}) {
        const std::string given = system::basic_authorization(named);
        head.authorization = given;
        EXPECT_EQ(refused(head), status) << named;
    }
}

TEST_F(Service, OnlyHttp10NeedsNoHost) {
    RequestHead head{.method = "GET", .target = "/health", .is_http_1_0 = true};
    EXPECT_EQ(refused(head), 0U);
    head.host = "evil.example";
    EXPECT_EQ(refused(head), 403U);
    head.host.reset();
    head.origin = "http://evil.example";
    EXPECT_EQ(refused(head), 403U);
    head = {.method = "POST", .target = "/", .is_http_1_0 = true};
    EXPECT_EQ(refused(head), 401U) << "a call needs the cookie";
}

TEST_F(Service, MonitoringMayAddAQuery) {
    EXPECT_EQ(get("/health?now=1").body, get("/health").body);
    EXPECT_EQ(get("/metrics?name[]=bezant_height").body, get("/metrics").body);
    EXPECT_EQ(get("/metricsx?").status, 404U);
}

TEST_F(Service, RestTellsWhichCoinsAreUnspent) {
    const Transaction payment = node.payment(node.coin(0), node.miner);
    node.handle(PaymentSubmitted{node.add_transaction(payment)});
    const std::string genesis =
        shown_hash(transaction_id(node.archive().parameters().genesis.transactions.front()));
    const std::string coins =
        genesis + "-0/" + genesis + "-1/" + shown_hash(transaction_id(payment)) + "-0.json";
    const json::value confirmed = read("/rest/getutxos/" + coins);
    EXPECT_EQ(confirmed.at("bitmap"), "110");
    EXPECT_EQ(confirmed.at("chainHeight"), 0);
    EXPECT_EQ(confirmed.at("chaintipHash").as_string(), hash_of(genesis_index));
    EXPECT_EQ(confirmed.at("utxos").as_array().size(), 2U);
    EXPECT_EQ(confirmed.at("utxos").at(1).at("height"), 0);
    EXPECT_DOUBLE_EQ(confirmed.at("utxos").at(1).at("value").as_double(), 1);
    const json::value all = read("/rest/getutxos/checkmempool/" + coins);
    EXPECT_EQ(all.at("bitmap"), "011");
    EXPECT_EQ(all.at("utxos").at(1).at("height"), 0x7fff'ffff);
    std::string many = "/rest/getutxos";
    for (int i = 0; i < 16; ++i) many += "/" + genesis + "-0";
    for (const std::string& path : {std::string{"/rest/getutxos/checkmempool"}, many,
                                    std::string{"/rest/getutxos/x-0"}, "/rest/getutxos/" + genesis})
        EXPECT_EQ(get(path + ".json").status, 400U) << path;
}

TEST_F(Service, ACallNeedsTheCookie) {
    RequestHead head = call();
    EXPECT_EQ(refused(head), 0U);
    for (const std::string& wrong :
         {std::string{}, std::string{"Basic"}, authorization + "A", authorization.substr(1),
          system::basic_authorization("__cookie__:5ec7e8"),
          system::basic_authorization("__cookie__:"), system::basic_authorization("other:5ec7e7"),
          std::string{"Bearer 5ec7e7"}}) {
        head.authorization = wrong;
        EXPECT_EQ(refused(head), 401U) << wrong;
    }
    head.authorization.reset();
    EXPECT_EQ(refused(head), 401U);
    EXPECT_TRUE(service.refuse(head)->asks_for_authorization);
    EXPECT_EQ(service.refuse(head)->body.find("5ec7e7"), std::string::npos);
}

TEST_F(Service, RefusesOtherHostsEvenWithTheCookie) {
    for (const char* target : {"/", "/rest/chaininfo.json", "/metrics", "/health"}) {
        RequestHead head = call();
        head.target = target;
        if (head.target != "/") head.method = "GET";
        EXPECT_EQ(refused(head), 0U) << target;
        head.host = "evil.example:27332";
        EXPECT_EQ(refused(head), 403U) << target;
        head.host = "node.example";
        EXPECT_EQ(refused(head), 0U) << target;
        head.host.reset();
        EXPECT_EQ(refused(head), 400U) << target;
    }
}

TEST_F(Service, RefusesOtherOriginsEvenWithTheCookie) {
    for (const char* target : {"/", "/rest/chaininfo.json", "/metrics", "/health"}) {
        RequestHead head = call();
        head.target = target;
        if (head.target != "/") head.method = "GET";
        for (const char* origin : {"http://evil.example", "null", "http://127.0.0.1:1"}) {
            head.origin = origin;
            EXPECT_EQ(refused(head), 403U) << target << " " << origin;
        }
        head.origin = "http://127.0.0.1:27332";
        EXPECT_EQ(refused(head), 0U) << target;
    }
}

TEST_F(Service, RefusesOtherPathsAndMethods) {
    RequestHead head = call();
    for (const char* target : {"", "/x", "//", "/x?", "/rest", "http://127.0.0.1/", "/main.js/",
                               "/index.html", "/api/", "/api/run", "/api/run?x=1"}) {
        head.target = target;
        EXPECT_EQ(refused(head), 404U) << target;
    }
    head.target = "/?x=1";
    EXPECT_EQ(refused(head), 0U) << "a query changes nothing";
    head = call();
    for (const char* method : {"PUT", "OPTIONS", "post", "DELETE", ""}) {
        head.method = method;
        EXPECT_EQ(refused(head), 405U) << method;
        EXPECT_EQ(service.refuse(head)->allow, "GET, POST");
    }
    for (const char* target :
         {"/rest/chaininfo.json", "/metrics", "/health", "/main.js", "/main.css", "/api/start"}) {
        head = call();
        head.target = target;
        EXPECT_EQ(refused(head), 405U);
        EXPECT_EQ(service.refuse(head)->allow, "GET");
    }
}

TEST_F(Service, ACallIsAnswered) {
    const auto response = answer(call(), R"({"jsonrpc":"2.0","id":1,"method":"getblockcount"})");
    EXPECT_EQ(response.status, 200U);
    EXPECT_EQ(response.content_type, "application/json");
    EXPECT_EQ(response.body, "{\"jsonrpc\":\"2.0\",\"result\":0,\"id\":1}\n");
    EXPECT_EQ(answer(call(), R"({"jsonrpc":"2.0","method":"getblockcount"})").status, 204U);
    EXPECT_FALSE(response.afterwards);
    EXPECT_TRUE(answer(call(), R"({"jsonrpc":"2.0","method":"stop"})").afterwards);
    EXPECT_EQ(answer(call(), "no JSON").status, 200U);
}

TEST_F(Service, GetworkNamesThePathForLongPolling) {
    const auto response = answer(call(), R"({"id":1,"method":"getwork"})");
    ASSERT_EQ(response.more_headers.size(), 1U);
    EXPECT_EQ(response.more_headers.front().first, "X-Long-Polling");
    RequestHead head = call();
    head.target = response.more_headers.front().second;
    for (const char* method : {"GET", "POST"}) {
        head.method = method;
        EXPECT_EQ(refused(head), 0U);
    }
    head.authorization.reset();
    EXPECT_EQ(refused(head), 401U);
    head.method = "PUT";
    EXPECT_EQ(service.refuse(head)->allow, "GET, POST");
}

TEST_F(Service, ALongPollWaitsForTheTipUnlessItBringsASolution) {
    RequestHead head = call();
    head.target = rpc::long_poll_path;
    boost::asio::io_context loop;
    const auto ask = [&](std::string_view body) {
        std::optional<rpc::HttpResponse> heard;
        boost::asio::co_spawn(loop, service.answer(head, body),
                              [&](const std::exception_ptr&, auto got) { heard = std::move(got); });
        loop.restart();
        loop.poll();
        const bool had_to_wait = !heard;
        node.extend();
        loop.restart();
        loop.poll();
        EXPECT_EQ(heard.value().status, 200U);
        return had_to_wait;
    };
    EXPECT_TRUE(ask(""));
    EXPECT_TRUE(ask(R"({"id":1,"method":"getwork","params":[]})"));
    EXPECT_TRUE(ask(R"({"id":1,"method":"getwork"})"));
    EXPECT_FALSE(ask(R"({"id":1,"method":"getwork","params":["00"]})"));
    EXPECT_FALSE(ask(R"({"id":1,"method":"getblocktemplate","params":[]})"));
    EXPECT_FALSE(ask("no JSON"));
}

TEST_F(Service, Health) {
    EXPECT_TRUE(get("/health").body.starts_with(R"({"status":"ok","state":"alone","advice":")"));
}

TEST_F(Service, ServesThePageWithoutTheCookie) {
    for (const char* path : {"/", "/main.js", "/main.css"}) {
        const rpc::HttpResponse response = get(path);
        EXPECT_EQ(response.status, 200U) << path;
        const auto served = system::page_file(path);
        EXPECT_EQ(response.body, served->body) << path;
        EXPECT_EQ(response.more_headers, served->more_headers) << path;
    }
    EXPECT_EQ(read("/api/start"),
              (json::object{{"kind", "node"}, {"version", "1.2.3"}, {"network", "local"}}));
}

TEST_F(Service, ThePageIsForNoOtherHostAndOrigin) {
    for (const char* path : {"/", "/main.js", "/main.css", "/api/start"}) {
        RequestHead head{.method = "GET", .target = path, .host = "evil.example"};
        EXPECT_EQ(refused(head), 403U) << path;
        head.host = "localhost";
        EXPECT_EQ(refused(head), 0U) << path;
        head.origin = "http://evil.example";
        EXPECT_EQ(refused(head), 403U) << path;
    }
}

TEST_F(Service, RestGivesBlocks) {
    const BlockIndex block = node.extend();
    const std::string path = "/rest/block/" + hash_of(block);
    const Bytes bytes = encoded(node.archive().assemble(block));
    EXPECT_EQ(read(path + ".json").at("height"), json::value(1));
    EXPECT_EQ(get(path + ".hex").body, to_hex(bytes) + "\n");
    EXPECT_EQ(get(path + ".bin").body, std::string(bytes.begin(), bytes.end()));
    EXPECT_EQ(get(path + ".bin").content_type, "application/octet-stream");
    EXPECT_EQ(get("/rest/block/" + std::string(64, '0') + ".json").status, 404U);
    EXPECT_EQ(get("/rest/block/12.json").status, 400U);
    EXPECT_EQ(get("/rest/block/" + hash_of(node.announce(block)) + ".json").status, 404U);
}

TEST_F(Service, RestGivesBlocksWithIdsAlone) {
    const Transaction payment = node.payment(node.coin(0), node.miner);
    const BlockIndex block = node.extend({payment}, Amount{1'000});
    const json::value found = read("/rest/block/notxdetails/" + hash_of(block) + ".json");
    EXPECT_EQ(found.at("tx").at(1).as_string(), shown_hash(transaction_id(payment)));
    EXPECT_EQ(found.at("nTx"), json::value(2));
    EXPECT_EQ(get("/rest/block/notxdetails/x.json").status, 400U);
    EXPECT_EQ(get("/rest/block/notxdetails/" + std::string(64, '0') + ".json").status, 404U);
    EXPECT_EQ(get("/rest/block/notxdetails/" + hash_of(block) + ".hex").status, 404U);
}

/// Checks a payment of 1 BZT with a fee of `fee` units, whose coin belonged to the node's owner.
void expect_spent(const json::value& payment, const FakeNode& node, double fee) {
    EXPECT_DOUBLE_EQ(payment.at("fee").as_double(), fee / 1e8);
    const json::value& coin = payment.at("vin").at(0).at("prevout");
    EXPECT_DOUBLE_EQ(coin.at("value").as_double(), 1);
    EXPECT_EQ(coin.at("address").as_string(),
              address_of(node.owner.owner, node.archive().parameters().address_prefix));
}

TEST_F(Service, RestGivesTheCoinsThatPaymentsSpend) {
    const Transaction first = node.payment(node.coin(0), node.miner, Amount{1'000});
    const Transaction second = node.payment(node.coin(1), node.miner, Amount{2'500});
    node.handle(PaymentSubmitted{node.add_transaction(second)});
    expect_spent(read("/rest/tx/" + shown_hash(transaction_id(second)) + ".json"), node, 2'500);
    const BlockIndex block = node.extend({first, second}, Amount{3'500});
    const json::value found = read("/rest/block/" + hash_of(block) + ".json");
    EXPECT_FALSE(found.at("tx").at(0).as_object().contains("fee")) << "a coinbase spends no coins";
    expect_spent(found.at("tx").at(1), node, 1'000);
    expect_spent(found.at("tx").at(2), node, 2'500);
    node.extend(node.extend(genesis_index));
    const json::value stale = read("/rest/block/" + hash_of(block) + ".json");
    EXPECT_FALSE(stale.at("tx").at(1).as_object().contains("fee"));
    EXPECT_EQ(get("/rest/block/" + hash_of(genesis_index) + ".json").status, 200U);
}

TEST_F(Service, RestGivesHeaders) {
    const BlockIndex first = node.extend();
    const BlockIndex second = node.extend();
    const BlockIndex stale = node.extend(first);
    const json::array list = read("/rest/headers/5/" + hash_of(first) + ".json").as_array();
    ASSERT_EQ(list.size(), 2U);
    EXPECT_EQ(list.at(1).at("hash").as_string(), hash_of(second));
    EXPECT_EQ(read("/rest/headers/1/" + hash_of(first) + ".json").as_array().size(), 1U);
    EXPECT_TRUE(read("/rest/headers/5/" + hash_of(stale) + ".json").as_array().empty());
    for (const char* count : {"0", "2001", "-1", "", "x", "4294967296"})
        EXPECT_EQ(
            get("/rest/headers/" + std::string{count} + "/" + hash_of(first) + ".json").status,
            400U);
    EXPECT_EQ(get("/rest/headers/1/x.json").status, 400U);
    EXPECT_EQ(get("/rest/headers/1/" + std::string(64, '0') + ".json").status, 404U);
}

TEST_F(Service, RestGivesChainAndPool) {
    const Transaction payment = node.payment(node.coin(0), node.miner);
    node.handle(PaymentSubmitted{node.add_transaction(payment)});
    const std::string id = shown_hash(transaction_id(payment));
    EXPECT_EQ(read("/rest/chaininfo.json").at("chain"), json::value("local"));
    EXPECT_EQ(read("/rest/blockhashbyheight/0.json").at("blockhash").as_string(),
              hash_of(genesis_index));
    EXPECT_EQ(get("/rest/blockhashbyheight/1.json").status, 404U);
    EXPECT_EQ(get("/rest/blockhashbyheight/x.json").status, 400U);
    EXPECT_EQ(read("/rest/tx/" + id + ".json").at("txid").as_string(), id);
    EXPECT_EQ(get("/rest/tx/" + std::string(64, '0') + ".json").status, 404U);
    EXPECT_EQ(get("/rest/tx/0.json").status, 400U);
    EXPECT_EQ(read("/rest/mempool/info.json").at("size"), json::value(1));
    EXPECT_TRUE(read("/rest/mempool/contents.json").as_object().contains(id));
}

TEST_F(Service, RestHasNoOtherPaths) {
    for (const char* path :
         {"/rest/", "/rest/chaininfo", "/rest/chaininfo.hex", "/rest/chaininfo.json/",
          "/rest/x.json", "/rest/block.json", "/rest/block/a/b.json", "/rest/mempool/x.json",
          "/rest//.json", "/rest/../rest/chaininfo.json", "/rest/chaininfo.json?x=1",
          "/rest/.json"})
        EXPECT_EQ(get(path).status, 404U) << path;
}

TEST_F(Service, MetricsHaveTheFormatOfPrometheus) {
    node::PeerReport& peer = node.neighbour(1, {.host = ipv4_host(192, 0, 2, 1), .port = 1});
    peer.outbound = true;
    peer.bytes_sent = 5;
    node.extend();
    (void)answer(call(), R"({"jsonrpc":"2.0","id":1,"method":"getblockhash"})");
    const std::string text = get("/metrics").body;
    for (const char* line :
         {"# TYPE bezant_height gauge\nbezant_height 1\n", "bezant_headers 1\n",
          "bezant_peers{direction=\"in\"} 0\n", "bezant_peers{direction=\"out\"} 1\n",
          "bezant_peers_sent_bytes 5\n", "bezant_mempool_payments 0\n", "bezant_uptime_seconds 0\n",
          "# TYPE bezant_rpc_requests_total counter\n"
          "bezant_rpc_requests_total{method=\"getblockhash\",outcome=\"good\"} 0\n"
          "bezant_rpc_requests_total{method=\"getblockhash\",outcome=\"refused\"} 1\n"}) {
        EXPECT_NE(text.find(line), std::string::npos) << line << text;
    }
    EXPECT_EQ(get("/metrics").content_type, "text/plain; version=0.0.4; charset=utf-8");
}

TEST_F(Service, RestTakesTheCountOfHeadersInThePathOrAfterIt) {
    for (int i = 0; i < 7; ++i) node.extend();
    const std::string file = hash_of(genesis_index) + ".json";
    EXPECT_EQ(read("/rest/headers/" + file).as_array().size(), 5U);
    EXPECT_EQ(read("/rest/headers/" + file + "?count=2").as_array().size(), 2U);
    EXPECT_EQ(read("/rest/headers/2000/" + file).as_array().size(), 8U);
    EXPECT_EQ(get("/rest/headers/2/" + file + "?count=2").status, 400U);
    EXPECT_EQ(get("/rest/addresshistory/2/wrong.json").status, 400U);
}

TEST_F(Service, MetricsShowTheWorkOfTheNodeAndCountMalformedCalls) {
    node.neighbour(1, {}).bytes_received = 7;
    node.mine(2);
    node.handle(PaymentSubmitted{node.add_transaction(node.payment(node.coin(0), node.miner))});
    for (const char* wrong : {"[]", "[1]", R"({"jsonrpc":2,"id":1})", R"({"id":1})"})
        (void)answer(call(), wrong);
    const std::string text = get("/metrics").body;
    for (const char* line : {"\nbezant_peers_received_bytes 7\n", "\nbezant_mempool_bytes 182\n",
                             "\nbezant_mining_threads 2\n", "\nbezant_hashes_per_second 2000\n",
                             "\nbezant_difficulty 4.65", ",outcome=\"refused\"} 4\n"})
        EXPECT_TRUE(text.contains(line)) << line << text;
}

TEST_F(Service, MetricsShowMiningProgramsAndTheirRates) {
    stratum::WorkerBook book;
    book.clients = 3;
    // 75 times 2^32 hashes, averaged over 300 seconds, are 2^30 a second.
    for (int i = 0; i < 75; ++i) book.count_accepted("ada", {}, node.now());
    const std::string text = rpc::metrics_text(node, rpc::Statistics{}, &book);
    EXPECT_TRUE(text.contains("\nbezant_stratum_clients 3\n")) << text;
    const std::string rate = "gauge\nbezant_stratum_hashes_per_second{worker=\"ada\"} ";
    ASSERT_TRUE(text.contains(rate)) << text;
    EXPECT_NEAR(std::stod(text.substr(text.find(rate) + rate.size())), 0x1p30, 1);
}

TEST_F(Service, RestTellsOfAsManyCoinsAsTheLimit) {
    std::string path = "/rest/getutxos";
    for (std::size_t i = 0; i < rpc::asked_coins_max; ++i)
        path += "/" + std::string(64, '0') + "-0";
    EXPECT_EQ(get(path + ".json").status, 200U);
}

TEST_F(Service, AWaitingLongPollIsRefusedWhenTheNodeStops) {
    RequestHead head = call();
    head.target = rpc::long_poll_path;
    boost::asio::io_context loop;
    std::optional<rpc::HttpResponse> heard;
    const std::string_view body = R"({"id":1,"method":"getwork","params":{}})";
    boost::asio::co_spawn(loop, service.answer(head, body),
                          [&](const std::exception_ptr&, auto got) { heard = std::move(got); });
    loop.poll();
    EXPECT_FALSE(heard);
    service.close();
    loop.poll();
    EXPECT_EQ(heard.value().status, 503U);
}

}  // namespace
}  // namespace bezant::test
