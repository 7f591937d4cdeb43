// SPDX-License-Identifier: Apache-2.0
#include "cli/up/live/nodes_site.hpp"

#include <fmt/format.h>
#include <gtest/gtest.h>

#include <boost/json.hpp>
#include <string>
#include <vector>

#include "tests/support/awaited.hpp"

namespace bezant::live {
namespace {

namespace json = boost::json;

class NodesSiteTest : public testing::Test {
protected:
    system::HttpResponse ask(std::string_view method, std::string_view target,
                             std::string_view body = {}) {
        const system::RequestHead head{
            .method = method, .target = target, .host = "127.0.0.1:7390"};
        if (auto refused = site.refuse(head)) return *std::move(refused);
        return test::awaited(site.answer(head, body));
    }
    system::HttpResponse act(std::string_view actions) {
        return ask("POST", "/secret/api/run",
                   fmt::format(R"({{"scenario":"ten","settings":[],"actions":[{}]}})", actions));
    }

    web::Recording recording;
    std::vector<sim::Action> paid;
    NodesSite site{{.scenario = "ten",
                    .participants = 10,
                    .recording = &recording,
                    .pay = [this](const sim::Action& action) { paid.push_back(action); },
                    .secret_path = "secret/"}};
};

TEST_F(NodesSiteTest, TellsThePageThatNodesAreReal) {
    const json::value start = json::parse(ask("GET", "/api/start").body);
    EXPECT_EQ(start.at("kind"), "nodes");
    EXPECT_EQ(start.at("choice").at("scenario"), "ten");
}

TEST_F(NodesSiteTest, CarriesOutEachActionOnce) {
    EXPECT_EQ(act("").body, R"({"run":1})");
    EXPECT_TRUE(paid.empty());
    EXPECT_EQ(act(R"({"kind":"pay","at":3,"participant":2,"payee":9,"amount":150000000})").body,
              R"({"run":1})");
    ASSERT_EQ(paid.size(), 1U);
    EXPECT_EQ(paid.front().participant, 2U);
    EXPECT_EQ(paid.front().payee, 9U);
    EXPECT_EQ(paid.front().amount, Amount{150'000'000});
}

TEST_F(NodesSiteTest, PaysOnlyAtItsSecretAddress) {
    constexpr std::string_view body =
        R"({"scenario":"ten","settings":[],"actions":[)"
        R"({"kind":"pay","at":3,"participant":2,"payee":9,"amount":1}]})";
    for (const char* target : {"/api/run", "/secre/api/run", "/secrets/api/run"})
        EXPECT_EQ(ask("POST", target, body).status, 403U) << target;
    EXPECT_TRUE(paid.empty());
}

TEST_F(NodesSiteTest, RefusesWhatNodesCannotDo) {
    constexpr std::string_view valid =
        R"({"kind":"pay","at":3,"participant":2,"payee":9,"amount":1},)";
    for (const std::string_view wrong :
         {R"({"kind":"pay","at":3,"participant":2,"payee":10,"amount":1})",
          R"({"kind":"pay","at":3,"participant":10,"payee":2,"amount":1})",
          R"({"kind":"pay","at":3,"participant":2,"payee":9,"amount":0})",
          R"({"kind":"pay","at":3,"participant":2,"payee":9,"amount":-1})",
          R"({"kind":"mine","at":3,"participant":2})", R"({"kind":"crash","at":3,"participant":2})",
          R"({"kind":"dance","at":3})"}) {
        const auto answer = act(std::string{valid} + std::string{wrong});
        EXPECT_EQ(answer.status, 400U) << wrong;
        EXPECT_FALSE(json::parse(answer.body).at("what").as_string().empty());
    }
    EXPECT_EQ(ask("POST", "/secret/api/run", "{").status, 400U);
    EXPECT_EQ(ask("POST", "/secret/api/alter", "{}").status, 404U);
    EXPECT_TRUE(paid.empty()) << "a request with a wrong action has no effect";
}

TEST_F(NodesSiteTest, ShowsTheOnlyRun) {
    recording.set_world({});
    recording.add_event(seconds(1), {page_json(web::page::RoundsOverEvent{})});
    recording.advance(seconds(3));
    const json::value part = json::parse(ask("GET", "/api/run?run=1").body);
    EXPECT_EQ(part.at("events").as_array().size(), 1U);
    EXPECT_EQ(part.at("now").to_number<double>(), 3);
    EXPECT_FALSE(part.at("isOver").as_bool());
    EXPECT_EQ(ask("GET", "/api/run?run=2").status, 404U);
    EXPECT_EQ(ask("GET", "/api/report?run=1").status, 404U);
}

}  // namespace
}  // namespace bezant::live
