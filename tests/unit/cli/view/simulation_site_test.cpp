// SPDX-License-Identifier: Apache-2.0
// Whole runs, as the page asks for them.
#include "cli/view/simulation_site.hpp"

#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <boost/json.hpp>
#include <chrono>
#include <map>
#include <numeric>
#include <set>
#include <thread>
#include <vector>

#include "sim/scenario_file.hpp"
#include "tests/support/awaited.hpp"
#include "tests/unit/cli/view/test_worker.hpp"
#include "tests/unit/sim/scenarios.hpp"

namespace bezant::cli {
namespace {

namespace json = boost::json;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::StartsWith;

class Site : public testing::Test {
protected:
    system::HttpResponse ask(system::RequestHead head, std::string_view body = {}) {
        if (!head.host) head.host = "127.0.0.1:7390";
        if (auto refused = site_.refuse(head)) return *std::move(refused);
        return test::awaited(site_.answer(head, body));
    }
    system::HttpResponse get(const std::string& target) {
        return ask({.method = "GET", .target = target});
    }
    system::HttpResponse post(const std::string& target, const json::value& body) {
        return ask({.method = "POST", .target = target}, json::serialize(body));
    }

    /// Starts a run and waits for its end.
    std::uint64_t run(const json::array& settings = {}, const json::array& actions = {}) {
        const auto started = post(
            "/api/run",
            json::object{{"scenario", "classroom"}, {"settings", settings}, {"actions", actions}});
        EXPECT_EQ(started.status, 200U) << started.body;
        const auto number = json::parse(started.body).at("run").to_number<std::uint64_t>();
        while (!part(number).at("isOver").as_bool())
            std::this_thread::sleep_for(std::chrono::milliseconds{5});
        return number;
    }
    json::object part(std::uint64_t number) {
        return json::parse(get(fmt::format("/api/run?run={}", number)).body).as_object();
    }

private:
    SimulationSite site_{{.scenario = "classroom"}, test_worker("classroom")};
};

std::size_t index(const json::value& value) { return value.to_number<std::size_t>(); }

/// The last block of each participant's chain after all events.
std::vector<std::size_t> last_tips(const json::object& part) {
    std::vector<std::size_t> tips(10);
    for (const json::value& event : part.at("events").as_array())
        if (event.at("kind") == "tip") tips[index(event.at("who"))] = index(event.at("block"));
    return tips;
}

/// What each participant has on the chain that ends with this block, as the page works it out.
std::vector<std::int64_t> balances(const json::object& part, std::size_t tip) {
    std::vector<std::int64_t> sums(10);
    const auto add = [&](const json::value& coins, std::int64_t sign) {
        for (const json::value& coin : coins.as_array())
            if (coin.at("owner").is_number())
                sums[index(coin.at("owner"))] += sign * coin.at("amount").to_number<std::int64_t>();
    };
    for (const json::value* block = &part.at("blocks").at(tip);;
         block = &part.at("blocks").at(index(block->at("previous")))) {
        add(block->at("created"), 1);
        for (const json::value& payment : block->at("payments").as_array()) {
            add(part.at("payments").at(index(payment)).at("inputs"), -1);
            add(part.at("payments").at(index(payment)).at("outputs"), 1);
        }
        if (block->at("previous").is_null()) return sums;
    }
}

TEST_F(Site, ShowsWhatTheSimulationCameTo) {
    for (const char* const seed : {"seed=1", "seed=4"}) {  // the second has a fork
        const json::object part = this->part(run({seed}));
        const json::object& result = part.at("result").as_object();
        const std::vector<std::size_t> tips = last_tips(part);
        EXPECT_EQ(std::set(tips.begin(), tips.end()).size(), 1U);
        EXPECT_EQ(part.at("blocks").at(tips.front()).at("height"), result.at("height"));
        std::vector<std::int64_t> shown;
        for (const json::value& amount : result.at("balances").as_array())
            shown.push_back(amount.to_number<std::int64_t>());
        EXPECT_EQ(balances(part, tips.front()), shown);
        EXPECT_EQ(part.at("blocks").as_array().size(), 1 + index(result.at("blocks").at("mined")));
    }
}

TEST_F(Site, RepeatsARunWithTheSameChoiceOnly) {
    const json::array pay{
        {{"kind", "pay"}, {"at", 2}, {"participant", 0}, {"payee", 5}, {"amount", 100}}};
    const auto digest = [&](const json::array& actions) {
        return part(run({"seed=3"}, actions)).at("result").at("digest");
    };
    EXPECT_EQ(digest({}), digest({}));
    EXPECT_EQ(digest(pay), digest(pay));
    EXPECT_NE(digest({}), digest(pay));
}

// Until the action, everything is as it was.
TEST_F(Site, BranchesOffWhereTheVisitorActs) {
    const json::object before = part(run());
    const json::object after =
        part(run({}, {{{"kind", "crash"}, {"at", 20.5}, {"participant", 3}},
                      {{"kind", "restart"}, {"at", 30}, {"participant", 3}}}));
    const auto& old_events = before.at("events").as_array();
    const auto& new_events = after.at("events").as_array();
    const auto changed = std::ranges::mismatch(old_events, new_events);
    ASSERT_NE(changed.in2, new_events.end());
    EXPECT_EQ(changed.in2->at("at").to_number<double>(), 20.5);
    EXPECT_EQ(after.at("result").at("tips"), 1);
}

TEST_F(Site, ShowsTransfersThatTakeTheirTimeOverLinks) {
    const json::object part = this->part(run());
    std::set<std::pair<std::size_t, std::size_t>> links;
    for (const json::value& link : part.at("world").at("links").as_array())
        links.emplace(index(link.at(0)), index(link.at(1)));
    const auto& transfers = part.at("transfers").as_array();
    EXPECT_GE(transfers.size(), 9 * index(part.at("result").at("height")));
    for (const json::value& transfer : transfers) {
        const std::size_t from = index(transfer.at("from"));
        const std::size_t to = index(transfer.at("to"));
        EXPECT_TRUE(links.contains({std::min(from, to), std::max(from, to)}));
        EXPECT_LT(transfer.at("leaves").to_number<double>(),
                  transfer.at("arrives").to_number<double>());
    }
}

TEST_F(Site, GivesFiguresAndAReport) {
    const std::uint64_t run = this->run();
    const auto figure = [&](const std::string& rest) {
        return get(fmt::format("/api/figure?run={}&name={}", run, rest));
    };
    EXPECT_THAT(figure("propagation&as=svg").body, StartsWith("<svg"));
    EXPECT_THAT(figure("propagation&as=csv").body, StartsWith("series,x,y,low,high\n"));
    EXPECT_EQ(figure("nothing&as=svg").status, 404U);
    const auto report = get(fmt::format("/api/report?run={}", run));
    EXPECT_THAT(report.body, StartsWith("<!DOCTYPE html>"));
}

TEST_F(Site, AltersHistoryAndSaysWhyItFails) {
    const std::uint64_t run = this->run();
    const json::object part = this->part(run);
    const auto& payments = part.at("blocks").at(1).at("payments").as_array();
    ASSERT_FALSE(payments.empty());
    const auto altered = [&](const char* effort, std::int64_t more) {
        const auto amount = part.at("payments")
                                .at(index(payments[0]))
                                .at("outputs")
                                .at(0)
                                .at("amount")
                                .to_number<std::int64_t>();
        const auto response = post("/api/alter", json::object{{"run", run},
                                                              {"block", 1},
                                                              {"payment", payments[0]},
                                                              {"output", 0},
                                                              {"amount", amount + more},
                                                              {"effort", effort}});
        EXPECT_EQ(response.status, 200U) << response.body;
        return json::parse(response.body).as_object();
    };
    const auto first_fault = [&](const char* effort) {
        const json::object answer = altered(effort, 1);
        const json::value& last = answer.at("checks").as_array().back();
        EXPECT_FALSE(last.at("passed").as_bool());
        for (const json::value& block : answer.at("blocks").as_array())
            EXPECT_FALSE(block.at("isValid").as_bool());
        return fmt::format("{}: {}", std::string_view{last.at("what").as_string()},
                           std::string_view{last.at("detail").as_string()});
    };
    EXPECT_THAT(first_fault("payment"),
                StartsWith("The header names exactly these payments: Found "));
    EXPECT_THAT(first_fault("root"), StartsWith("The hash proves the work: Found hash "));
    EXPECT_THAT(first_fault("work"),
                StartsWith("The miner has signed the block: Found an invalid signature"));
    EXPECT_THAT(
        first_fault("miner"),
        StartsWith(
            "The owners of the coins have signed: In payment 1: found an invalid signature"));
    const json::object same = altered("payment", 0);
    for (const json::value& block : same.at("blocks").as_array())
        EXPECT_TRUE(block.at("isValid").as_bool());
}

TEST_F(Site, ServesThePageWithStrictRules) {
    const auto page = get("/");
    EXPECT_EQ(page.status, 200U);
    EXPECT_THAT(page.body, StartsWith("\x1f\x8b"));
    bool has_policy = false;
    for (const auto& [name, value] : page.more_headers)
        if (name == "Content-Security-Policy") has_policy = value.starts_with("default-src 'none'");
    EXPECT_TRUE(has_policy);
    EXPECT_EQ(get("/main.js").status, 200U);
    EXPECT_EQ(get("/main.css").status, 200U);
    EXPECT_EQ(get("/other").status, 404U);
    const json::value start = json::parse(get("/api/start").body);
    EXPECT_EQ(start.at("kind"), "simulation");
    EXPECT_GE(start.at("attacks").as_array().size(), 19U);
}

TEST_F(Site, LeavesNoAttackWithoutAGroupOrItsChoiceOfHashShare) {
    const json::value start = json::parse(get("/api/start").body);
    json::object by_name;
    for (const json::value& attack : start.at("attacks").as_array()) {
        EXPECT_FALSE(attack.at("group").as_string().empty());
        by_name[attack.at("name").as_string()] = attack;
    }
    EXPECT_FALSE(by_name.at("forge").at("usesHashShare").as_bool());
    EXPECT_TRUE(by_name.at("majority").at("usesHashShare").as_bool());
    EXPECT_FALSE(by_name.at("majority").at("isStrategy").as_bool());
    EXPECT_TRUE(by_name.at("selfish").at("isStrategy").as_bool());
}

TEST_F(Site, RefusesPagesOfOthers) {
    const auto status = [&](std::string_view host, std::optional<std::string_view> origin) {
        return ask({.method = "POST", .target = "/api/run", .host = host, .origin = origin}, "{}")
            .status;
    };
    EXPECT_EQ(status("127.0.0.1:7390", "http://127.0.0.1:7390"), 400U);  // heard, and not valid
    EXPECT_EQ(status("127.0.0.1:7390", "http://page.example"), 403U);
    EXPECT_EQ(status("page.example", "http://page.example"), 403U);
    EXPECT_EQ(ask({.method = "PUT", .target = "/"}).status, 405U);
}

TEST_F(Site, GivesUpRunsThatNobodyCanSeeAnyMore) {
    // Each would take hours.
    const json::object endless{{"scenario", "classroom"},
                               {"settings", {"workload.rounds=1000000"}},
                               {"actions", json::array{}}};
    for (int i = 0; i < 10; ++i) EXPECT_EQ(post("/api/run", endless).status, 200U);
    EXPECT_EQ(get("/api/run?run=1").status, 404U);
    EXPECT_EQ(get("/api/run?run=10").status, 200U);
    EXPECT_EQ(get("/api/report?run=10").status, 409U);
}

TEST_F(Site, KeepsTheRunThatAPageStillAsksAbout) {
    const std::uint64_t shown = run();
    for (int i = 0; i < 10; ++i) {
        run({"workload.rounds=1"});
        EXPECT_EQ(get(fmt::format("/api/report?run={}", shown)).status, 200U);
    }
}

TEST_F(Site, SaysWhatIsWrongWithAChoice) {
    const auto response = post("/api/run", json::object{{"scenario", "clasroom"}});
    EXPECT_EQ(response.status, 400U);
    EXPECT_EQ(json::parse(response.body).at("what"), "there is no such scenario");
}

}  // namespace
}  // namespace bezant::cli
