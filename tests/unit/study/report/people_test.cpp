// SPDX-License-Identifier: Apache-2.0
#include "study/report/people.hpp"

#include <gtest/gtest.h>

#include <array>

#include "sim/results/wording.hpp"
#include "sim/world.hpp"

namespace bezant::report {
namespace {

/// A ring of participants in which nothing has happened yet.
class SmallWorld {
public:
    explicit SmallWorld(std::uint32_t participants)
        : world_(scenario_of(participants), ring_of(participants)) {}
    [[nodiscard]] const sim::World& operator*() const { return world_; }

private:
    static sim::Scenario scenario_of(std::uint32_t participants) {
        sim::Scenario scenario;
        scenario.participants = participants;
        return scenario;
    }
    static sim::Graph ring_of(std::uint32_t participants) {
        std::vector<sim::Edge> edges;
        for (std::uint32_t who = 0; who < participants; ++who)
            edges.push_back(sim::edge_of(who, (who + 1) % participants));
        return sim::Graph{participants, std::move(edges)};
    }

    sim::World world_;
};

TEST(People, GoByFirstNamesInSmallWorlds) {
    const SmallWorld world{10};
    const People people{*world, {}};
    EXPECT_EQ(people.name(0), "Alice");
    EXPECT_EQ(people.numbered(9), "9 Judy");
}

TEST(People, GoByNumbersInLargeOnes) {
    const SmallWorld world{27};
    const People people{*world, {}};
    EXPECT_EQ(people.name(17), "#17");
    EXPECT_EQ(people.numbered(17), "#17");
}

TEST(People, GoByTheLabelsOfTheirNetwork) {
    const SmallWorld world{3};
    const std::array<std::string, 3> labels{"Köln", "Bonn", "Aachen"};
    const People people{*world, labels};
    EXPECT_EQ(people.name(1), "Bonn");
    EXPECT_EQ(people.numbered(0), "0 Köln");
    EXPECT_EQ(
        people.named(sim::sentence("{} and {}", sim::named(std::array{0U, 1U, 2U}), sim::named(1))),
        "Köln, Bonn and Aachen and Bonn");
}

TEST(People, AreNamedWhereASentenceMentionsThemAndNowhereElse) {
    const Roster people{10, {}};
    const sim::Sentence inner = sim::sentence("{}, {} blocks", sim::named(std::array{1U, 6U}), 4);
    sim::Sentence whole = sim::sentence("{1}: {0:.1f} for participant 3, {1}", 0.25, inner);
    whole.add(sim::sentence("; {}", sim::named(9)));
    EXPECT_EQ(people.named(whole),
              "Bob and Grace, 4 blocks: 0.2 for participant 3, Bob and Grace, 4 blocks; Judy");
    EXPECT_EQ(whole.participants(), (std::vector{1U, 6U, 9U}));
    whole.insert(0, "Then ");
    EXPECT_EQ(people.named(whole), whole) << "a change as a string garbles nothing";
    whole = std::string_view{"plain"};
    EXPECT_TRUE(whole.participants().empty());
    EXPECT_EQ(inner, "participants 1 and 6, 4 blocks");
    EXPECT_TRUE(people.named(sim::named(std::vector(11, 0U))).ends_with("Alice, Alice and 3 more"));
}

}  // namespace
}  // namespace bezant::report
