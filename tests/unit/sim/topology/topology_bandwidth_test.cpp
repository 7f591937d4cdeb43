// SPDX-License-Identifier: Apache-2.0
// Region models in which the bandwidths of participants differ, and those with mining pools.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <string>

#include "sim/scenario_file.hpp"
#include "sim/topology/generators/geographic.hpp"

namespace bezant::sim {
namespace {

using testing::HasSubstr;

/// A model with two regions. In the first one uploads differ.
std::string model_text(const std::string& upload, const std::string& more = "") {
    return R"(regions = ["uneven", "even"]
region_share = [0.5, 0.5]
latency_ms = [[1, 2], [2, 1]]
download_bps = [9_000, 8_000]
outbound_degree_cdf = [0, 0, 1]
upload_bps = [)" +
           upload + ", 5_000]\n" + more;
}

std::string error_of(const std::string& text) {
    const auto model = regions_from_toml(text);
    return model ? "no error" : model.error().what;
}

TEST(RegionModel, ReadsQuantilesOfBandwidths) {
    const auto model = regions_from_toml(model_text("[100, 300, 1_000]"));
    ASSERT_TRUE(model) << model.error().what;
    EXPECT_EQ(model->regions[0].upload_quantiles_bps,
              (std::vector<std::uint64_t>{100, 300, 1'000}));
    EXPECT_EQ(model->regions[0].upload_bps, 300U) << "the median";
    EXPECT_TRUE(model->regions[1].upload_quantiles_bps.empty());
    EXPECT_THAT(error_of(model_text("[300, 100]")), HasSubstr("never fall"));
    EXPECT_THAT(error_of(model_text("[300]")), HasSubstr("at least two"));
    EXPECT_THAT(error_of(model_text("[0, 100]")), HasSubstr("'upload_bps' is 0"));
    EXPECT_THAT(error_of(model_text("\"fast\"")), HasSubstr("not a number"));
}

TEST(DrawBandwidths, FollowTheQuantilesOfTheRegion) {
    const auto model = regions_from_toml(model_text("[100, 300, 100_000]"));
    std::vector<std::uint32_t> regions(20'000);
    regions.back() = 1;
    auto bandwidths = draw_bandwidths(*model, regions, Random{1});
    EXPECT_EQ(bandwidths.back(), (ParticipantBandwidth{5'000, 8'000}));
    bandwidths.pop_back();
    std::vector<double> uploads;
    for (const ParticipantBandwidth& bandwidth : bandwidths) {
        uploads.push_back(static_cast<double>(bandwidth.upload_bps));
        ASSERT_EQ(bandwidth.download_bps, 9'000U);
    }
    std::ranges::sort(uploads);
    EXPECT_GE(uploads.front(), 100);
    EXPECT_NEAR(uploads[5'000], 200, 10);
    EXPECT_NEAR(uploads[15'000], 50'150, 2'000);
    EXPECT_LE(uploads.back(), 100'000);
}

// Whoever repeats a run with another compiler must get the same network.
TEST(DrawBandwidths, AreTheSameEverywhere) {
    const auto model = regions_from_toml(model_text("[100, 300, 100_000]"));
    const std::vector<std::uint32_t> regions(3);
    std::vector<std::uint64_t> uploads;
    for (const auto& bandwidth : draw_bandwidths(*model, regions, Random{7}))
        uploads.push_back(bandwidth.upload_bps);
    EXPECT_EQ(uploads, (std::vector<std::uint64_t>{40'294, 211, 68'021}));
}

TEST(DrawBandwidths, AreNotNeededWhereRegionsHaveOne) {
    const auto model = regions_from_toml(model_text("700"));
    EXPECT_TRUE(draw_bandwidths(*model, std::vector<std::uint32_t>(5), Random{1}).empty());
}

TEST(Geographic, LimitsLinksByTheBandwidthsOfTheirEnds) {
    const auto model = regions_from_toml(model_text("[100, 20_000]"));
    Random random{5};
    const auto topology = geographic(200, *model, random);
    ASSERT_TRUE(topology);
    const Graph& graph = topology->graph;
    for (std::size_t i = 0; i < graph.edges().size(); ++i) {
        const ParticipantBandwidth& low = topology->bandwidths[graph.edges()[i].low];
        const ParticipantBandwidth& high = topology->bandwidths[graph.edges()[i].high];
        const LinkBandwidth link = graph.traits(i).bandwidth.value();
        ASSERT_EQ(link.from_low_bps, std::min(low.upload_bps, high.download_bps));
        ASSERT_EQ(link.from_high_bps, std::min(high.upload_bps, low.download_bps));
    }
}

TEST(Geographic, PutsPoolsFirstAndLinksThemWell) {
    const std::string pools =
        "pool_regions = [\"even\", \"uneven\", \"even\"]\npool_bps = 1_000_000\npool_links = 50\n";
    const auto model = regions_from_toml(model_text("700", pools));
    ASSERT_TRUE(model) << model.error().what;
    Random random{6};
    const auto topology = geographic(300, *model, random);
    ASSERT_TRUE(topology);
    EXPECT_EQ(
        (std::vector<std::uint32_t>{1, 0, 1}),
        (std::vector<std::uint32_t>{topology->regions.begin(), topology->regions.begin() + 3}));
    for (NodeIndex pool = 0; pool < 3; ++pool) {
        EXPECT_GE(topology->graph.degree(pool), 50U);
        EXPECT_TRUE(topology->graph.has_edge(pool, (pool + 1) % 3));
        EXPECT_EQ(topology->bandwidths[pool], (ParticipantBandwidth{1'000'000, 1'000'000}));
    }
    EXPECT_EQ(topology->bandwidths[3].upload_bps, topology->regions[3] == 0 ? 700U : 5'000U);
    EXPECT_THAT(error_of(model_text("700", "pool_regions = [\"moon\"]")), HasSubstr("no region"));
    EXPECT_THAT(error_of(model_text("700", "pool_regions = [\"even\"]")), HasSubstr("'pool_bps'"));
}

TEST(RegionModel, DoesNotIgnoreAnUnknownKeyInSilence) {
    const auto model =
        regions_from_toml(model_text("700", "pool_region = ['even']\n\"z\\u001b\" = 1"), "r.toml");
    ASSERT_TRUE(model) << model.error().what;
    EXPECT_THAT(model->warnings,
                testing::ElementsAre(
                    "r.toml:7: unknown key 'pool_region' is ignored; did you mean 'pool_regions'?",
                    HasSubstr("r.toml:8: unknown key 'z?' is ignored; docs/networks.md")));
}

TEST(RegionModel, ReadsAllBuiltInModels) {
    int models = 0;
    for (const BuiltInFile& file : built_in_files()) {
        if (file.text.find("region_share") == std::string_view::npos) continue;
        const auto model = regions_from_toml(file.text);
        ASSERT_TRUE(model) << file.name << ": " << model.error().what;
        EXPECT_THAT(model->warnings, testing::IsEmpty()) << file.name;
        ++models;
    }
    EXPECT_GE(models, 3);
}

}  // namespace
}  // namespace bezant::sim
