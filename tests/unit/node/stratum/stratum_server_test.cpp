// SPDX-License-Identifier: Apache-2.0
// The Stratum server over sockets on loopback: one event loop runs it and its programs.
#include "node/stratum/stratum_server.hpp"

#include <gtest/gtest.h>
#include <netinet/tcp.h>
#include <sys/socket.h>

#include <algorithm>
#include <boost/json.hpp>

#include "node/stratum/stratum_client.hpp"
#include "tests/support/fake_node.hpp"
#include "tests/support/line.hpp"

namespace bezant::test {
namespace {

namespace json = boost::json;
using stratum::StratumServer;
using stratum::StratumServerOptions;

const std::string subscribe = R"({"id":1,"method":"mining.subscribe","params":[]})"
                              "\n";
const std::string authorize = R"({"id":2,"method":"mining.authorize","params":["a","b"]})"
                              "\n";
const std::string ping = R"({"id":9,"method":"mining.ping","params":[]})"
                         "\n";

class Stratum : public testing::Test {
protected:
    void start(StratumServerOptions options = {}) {
        options.addresses = {free_port};
        server = StratumServer::start(loop, node, options).value();
    }
    Line line() { return Line{loop, server->addresses().front().port}; }
    static json::object next(Line& program) {
        return json::parse(program.hear_until("\n")).as_object();
    }
    /// Subscribes, names a worker, and reads everything up to the first job.
    static void introduce(Line& program) {
        program.say(subscribe + authorize);
        EXPECT_EQ(next(program).at("id"), 1);
        EXPECT_EQ(next(program).at("result"), true);
        EXPECT_EQ(next(program).at("method"), "mining.set_difficulty");
        EXPECT_EQ(next(program).at("method"), "mining.notify");
    }

    asio::io_context loop;
    FakeNode node;
    std::unique_ptr<StratumServer> server;
};

TEST_F(Stratum, SendsAJobWhenTheTipChanges) {
    start();
    Line program = line();
    introduce(program);
    EXPECT_EQ(server->workers().clients, 1U);
    for (int i = 0; i < 3; ++i) {
        node.extend();
        const json::object notice = next(program);
        EXPECT_EQ(notice.at("method"), "mining.notify");
        EXPECT_EQ(notice.at("params").as_array().back(), true);
    }
}

TEST_F(Stratum, SendsNoJobBeforeAWorkerIsNamed) {
    start();
    Line program = line();
    program.say(subscribe);
    EXPECT_EQ(next(program).at("id"), 1);
    node.extend();
    program.say(ping);
    EXPECT_EQ(next(program).at("id"), 9);
}

TEST_F(Stratum, SendsNewJobsRegularly) {
    start({.job_interval = milliseconds(20)});
    Line program = line();
    introduce(program);
    EXPECT_EQ(next(program).at("params").as_array().back(), false);
    EXPECT_EQ(next(program).at("params").as_array().back(), false);
}

TEST_F(Stratum, EveryProgramHasItsOwnExtranonce) {
    start();
    const auto name = [&] {
        Line program = line();
        program.say(subscribe);
        return next(program).at("result").as_array().at(1);
    };
    EXPECT_NE(name(), name());
}

TEST_F(Stratum, ReadsLinesThatArriveInPieces) {
    start();
    Line program = line();
    program.say(ping.substr(0, 10));
    program.say(ping.substr(10) + ping + ping.substr(0, 5));
    EXPECT_EQ(next(program).at("result"), "pong");
    EXPECT_EQ(next(program).at("result"), "pong");
    program.say(ping.substr(5));
    EXPECT_EQ(next(program).at("result"), "pong");
}

TEST_F(Stratum, DisconnectsAfterGarbage) {
    start();
    Line program = line();
    program.say("GET / HTTP/1.1\r\n" + ping);
    const std::string heard = program.hear_all();
    EXPECT_NE(heard.find("this is not a Stratum request"), std::string::npos);
    EXPECT_EQ(heard.find("pong"), std::string::npos) << "later lines are not read";
    Line other = line();
    other.say(ping);
    EXPECT_EQ(next(other).at("result"), "pong") << "other programs are still served";
}

TEST_F(Stratum, DisconnectsAfterALineThatIsTooLong) {
    start();
    Line program = line();
    program.say(std::string(stratum::line_bytes_max + 1, ' '));
    EXPECT_EQ(program.hear_all(), "");
}

TEST_F(Stratum, ReadsALineOfMaximumLength) {
    start();
    Line program = line();
    program.say(std::string(stratum::line_bytes_max - ping.size(), ' ') + ping);
    EXPECT_EQ(next(program).at("result"), "pong");
}

TEST_F(Stratum, DisconnectsSilentPrograms) {
    // On a busy machine, a short limit can pass before the server has answered.
    for (std::int64_t limit = 20; limit < 10'000; limit *= 2) {
        start({.setup_time_max = milliseconds(limit), .idle_time_max = milliseconds(2 * limit)});
        Line silent = line();
        ASSERT_EQ(silent.hear_all(), "");
        Line half = line();
        half.say(subscribe + "{");
        if (!half.hear_all().contains("\"id\":1")) continue;
        Line introduced = line();
        introduced.say(subscribe + authorize);
        if (!introduced.hear_all().contains("mining.notify")) continue;
        EXPECT_EQ(server->workers().clients, 0U);
        return;
    }
    FAIL() << "the server does not answer before it disconnects";
}

TEST_F(Stratum, DisconnectsProgramsAboveTheLimit) {
    start({.clients_max = 1});
    Line first = line();
    introduce(first);
    Line second = line();
    EXPECT_EQ(second.hear_all(), "");
    node.extend();
    EXPECT_EQ(next(first).at("method"), "mining.notify");
}

TEST_F(Stratum, AFloodOfLinesDelaysOnlyItsSender) {
    start();
    Line flooder = line();
    constexpr int lines = static_cast<int>(stratum::lines_at_once_max) + 30;
    std::string flood;
    for (int i = 0; i < lines; ++i) flood += ping;
    const auto begin = std::chrono::steady_clock::now();
    flooder.say(flood);
    for (int i = 0; i < stratum::lines_at_once_max; ++i) (void)next(flooder);
    Line other = line();
    introduce(other);
    for (int i = static_cast<int>(stratum::lines_at_once_max); i < lines; ++i) (void)next(flooder);
    const auto took = std::chrono::steady_clock::now() - begin;
    EXPECT_GE(took, std::chrono::milliseconds{1'000} * 25 / stratum::lines_per_second_max);
}

TEST_F(Stratum, SharesForOldJobsDelayNoOther) {
    start();
    Line program = line();
    introduce(program);
    node.extend();
    EXPECT_EQ(next(program).at("method"), "mining.notify");
    // At the rate of other lines, these would take half an hour. Their answers are longer than what
    // may be queued for a program.
    constexpr int stale = 180'000;
    const std::string share =
        R"({"id":4,"method":"mining.submit","params":["a","1","0000000000000000","0","0"]})"
        "\n";
    std::string shares;
    for (int i = 0; i < stale; ++i) shares += share;
    asio::steady_timer never{loop, std::chrono::minutes{15}};
    never.async_wait([&](const auto& cancelled) {
        if (!cancelled) server.reset();
    });
    program.say(shares + ping);
    while (loop.poll() > 0) continue;  // until the sockets are full: the program does not read yet
    Line other = line();
    introduce(other);
    const std::string answers = program.hear_until("pong");
    // A slow run also hears of new jobs.
    constexpr std::string_view answer = R"("id":4,)";
    int answered = 0;
    for (std::size_t at = answers.find(answer); at != answers.npos;
         at = answers.find(answer, at + 1))
        ++answered;
    EXPECT_EQ(answered, stale);
}

TEST_F(Stratum, AnswersEachOfSeveralOldSharesOfDifferentLengths) {
    start();
    Line program = line();
    introduce(program);
    node.extend();
    EXPECT_EQ(next(program).at("method"), "mining.notify");
    std::string shares;
    for (const int id : {4, 4'000'000, 40})
        shares += R"({"id":)" + std::to_string(id) +
                  R"(,"method":"mining.submit","params":["a","1","0000000000000000","0","0"]})"
                  "\n";
    program.say(shares);
    for (const int id : {4, 4'000'000, 40}) {
        json::object answer = next(program);
        while (answer.contains("method")) answer = next(program);  // a slow run hears of new jobs
        ASSERT_EQ(answer.at("id"), id);
    }
}

TEST_F(Stratum, EndsWithItsServer) {
    start();
    Line program = line();
    introduce(program);
    server.reset();
    EXPECT_TRUE(node.listeners.empty());
    EXPECT_EQ(program.hear_all(), "");
    node.extend();
}

TEST_F(Stratum, ListensOnlyOnLoopbackByDefault) {
    const NetworkAddress everywhere{.host = ipv4_host(0, 0, 0, 0), .port = 0};
    const auto refused = StratumServer::start(loop, node, {.addresses = {everywhere}});
    ASSERT_FALSE(refused);
    EXPECT_EQ(refused.error().what, "remote access is not enabled for 0.0.0.0:0");
    EXPECT_TRUE(
        StratumServer::start(loop, node, {.addresses = {everywhere}, .allow_remote = true}));
}

TEST_F(Stratum, ErrorsNameAnAddressInUse) {
    start();
    const auto taken = StratumServer::start(loop, node, {.addresses = server->addresses()});
    ASSERT_FALSE(taken);
    EXPECT_NE(taken.error().what.find("cannot listen at 127.0.0.1:"), std::string::npos);
    EXPECT_EQ(node.listeners.size(), 1U);
}

TEST_F(Stratum, SendsNoJobForAPayment) {
    start({.job_interval = seconds(3'600)});
    Line program = line();
    introduce(program);
    node.handle(PaymentSubmitted{node.add_transaction(node.payment(node.coin(0), node.miner))});
    for (int i = 0; i < 10; ++i) {
        program.say(ping);
        EXPECT_TRUE(next(program).contains("result"));
    }
}

TEST_F(Stratum, LeavesNothingInTheLoopWhenItEnds) {
    start({.job_interval = seconds(3'600)});
    Line program = line();
    introduce(program);
    server.reset();
    loop.run_for(std::chrono::seconds{20});
    EXPECT_TRUE(loop.stopped());
}

/// A server on a network whose blocks are harder than the easiest shares.
class HardStratum : public Stratum {
protected:
    void start_hard(StratumServerOptions options = {}) {
        options.addresses = {free_port};
        options.job_interval = seconds(3'600);
        server = StratumServer::start(loop, hard, options).value();
    }
    void TearDown() override { server.reset(); }

    FakeNode hard{1, "main"};
};

TEST_F(HardStratum, SendsTheDifficultyThatTheOperatorChose) {
    start_hard({.difficulty = stratum::ShareDifficulty::of_exponent(-2)});
    Line program = line();
    program.say(subscribe + authorize);
    for (int i = 0; i < 2; ++i) (void)next(program);
    EXPECT_EQ(next(program).at("params").at(0), 0.25);
}

TEST_F(HardStratum, RaisesTheDifficultyAtOnceInAFloodOfShares) {
    start_hard();
    Line program = line();
    program.say(subscribe);
    (void)next(program);
    hard.wait(seconds(100'000'000));  // so long without a share that every hash becomes one
    program.say(authorize);
    (void)next(program);
    const double easiest = next(program).at("params").at(0).as_double();
    const std::string time{next(program).at("params").at(7).as_string()};
    for (int nonce = 0; nonce < stratum::DifficultyControl::shares_enough; ++nonce) {
        program.say(R"({"id":4,"method":"mining.submit","params":["a","1","0000000000000000",")" +
                    time + R"(",")" + std::to_string(nonce) + "\"]}\n");
        ASSERT_EQ(next(program).at("result"), true);
    }
    program.say(ping);
    const json::object notice = next(program);
    ASSERT_EQ(notice.at("method"), "mining.set_difficulty");
    EXPECT_GT(notice.at("params").at(0).as_double(), easiest);
}

/// One connection without a server, whose socket takes little at a time.
class StratumConnection : public Stratum {
protected:
    StratumConnection() {
        tcp::socket socket = acceptor.accept();
        socket.set_option(tcp::socket::send_buffer_size{4'096});
        handle = socket.native_handle();
        client = std::make_shared<stratum::StratumClient>(
            std::move(socket), context, 1U,
            stratum::StratumClient::Timeouts{.setup = seconds(3'600), .idle = seconds(3'600)});
        asio::co_spawn(loop, client->run(), [this](const std::exception_ptr&) { is_over = true; });
        introduce(*program);
        client->send_job(context.works.current(), false);
        job_bytes = program->hear_until("\n").size();
    }
    /// Queues jobs of about this length, while the loop does not run.
    void queue_jobs(std::size_t bytes) {
        for (std::size_t i = 0; i < bytes / job_bytes; ++i)
            client->send_job(context.works.current(), false);
    }
    /// Brings the connection to where it reads no more until the program does.
    void clog() {
        for (int i = 0; i < 2; ++i) {
            queue_jobs(stratum::unsent_bytes_max * 9 / 10);
            loop.poll();
        }
        program->say(ping);
        loop.poll();
        EXPECT_FALSE(is_over);
    }
    bool ends() {
        while (!is_over && goes_on(loop)) continue;
        return is_over;
    }
    void TearDown() override {
        client->disconnect();
        loop.poll();
    }

    stratum::StratumContext context{node};
    tcp::acceptor acceptor{loop, {asio::ip::address_v4::loopback(), 0}};
    std::optional<Line> program{std::in_place, loop, acceptor.local_endpoint().port()};
    std::shared_ptr<stratum::StratumClient> client;
    int handle = -1;
    std::size_t job_bytes = 0;
    bool is_over = false;
};

TEST_F(StratumConnection, SendsWithoutDelayAndIsKeptAlive) {
    for (const auto& [level, option] :
         {std::pair<int, int>{IPPROTO_TCP, TCP_NODELAY}, {SOL_SOCKET, SO_KEEPALIVE}}) {
        int value = 0;
        socklen_t size = sizeof(value);
        ASSERT_EQ(::getsockopt(handle, level, option, &value, &size), 0);
        EXPECT_NE(value, 0) << option;
    }
}

TEST_F(StratumConnection, EndsWhenTooMuchIsQueued) {
    queue_jobs(2 * stratum::unsent_bytes_max);
    EXPECT_TRUE(ends());
}

TEST_F(StratumConnection, CanBeEndedWhileItWaitsForTheProgramToRead) {
    clog();
    client->disconnect();
    EXPECT_TRUE(ends());
}

TEST_F(StratumConnection, EndsWhenAProgramLeavesThatDidNotRead) {
    clog();
    program.reset();
    EXPECT_TRUE(ends());
}

}  // namespace
}  // namespace bezant::test
