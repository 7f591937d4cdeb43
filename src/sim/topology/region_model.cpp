// SPDX-License-Identifier: Apache-2.0
#include "sim/topology/region_model.hpp"

#include <fmt/format.h>
#include <toml++/toml.h>

#include <algorithm>
#include <utility>

#include "core/text/toml_reader.hpp"
#include "sim/topology/foreign_text.hpp"
#include "sim/topology/link_value.hpp"

namespace bezant::sim {

namespace {

constexpr std::uint32_t whole_share = 1'000'000;
/// Published shares are rounded, so their sum may differ from 1 by this much.
constexpr std::uint32_t share_sum_tolerance_ppm = 1'000;

/// Returns the array of this key. It must have `size` entries, or at least one if that is 0.
Result<const toml::array*> read_array(const toml::table& table, std::string_view key,
                                      std::size_t size) {
    const toml::node* node = table.get(key);
    if (node == nullptr) {
        return unexpected(input_error(fmt::format("there is no key '{}'; add it", key)));
    }
    const toml::array* array = node->as_array();
    if (array == nullptr) {
        return error_at(*node, fmt::format("'{}' is not an array; write [ ... ]", key));
    }
    if (size == 0 ? array->empty() : array->size() != size) {
        return error_at(*array, fmt::format("'{}' has {} entries; it needs {}", key, array->size(),
                                            size == 0 ? "at least one"
                                                      : fmt::format("{}, one a region", size)));
    }
    return array;
}

Result<double> read_number(const toml::node& node, std::string_view key, double min, double max) {
    const auto value = node.value<double>();
    if (!value) {
        return error_at(node, fmt::format("an entry of '{}' is not a number; write one", key));
    }
    if (!(*value >= min && *value <= max)) {
        return error_at(
            node, fmt::format("an entry of '{}' is {}; write {} to {}", key, *value, min, max));
    }
    return *value;
}

/// Returns the numbers of an array as multiples of 1 / scale, rounded to the nearest.
Result<std::vector<std::uint64_t>> read_numbers(const toml::array& array, std::string_view key,
                                                double min, double max, double scale) {
    std::vector<std::uint64_t> numbers;
    for (const toml::node& node : array) {
        const auto number = read_number(node, key, min, max);
        if (!number) return unexpected(number.error());
        numbers.push_back(static_cast<std::uint64_t>(*number * scale + 0.5));
    }
    return numbers;
}

Result<std::vector<std::uint64_t>> read_by_region(const toml::table& table, std::string_view key,
                                                  std::size_t regions, double min, double max,
                                                  double scale) {
    const auto array = read_array(table, key, regions);
    if (!array) return unexpected(array.error());
    return read_numbers(**array, key, min, max, scale);
}

Result<void> read_names(const toml::table& table, RegionModel& model) {
    const auto array = read_array(table, "regions", 0);
    if (!array) return unexpected(array.error());
    if ((*array)->size() > regions_max) {
        return error_at(**array, fmt::format("more than {} regions; use fewer", regions_max));
    }
    for (const toml::node& node : **array) {
        const auto name = node.value<std::string>();
        if (!name || name->empty() || has_control_character(*name)) {
            return error_at(node, "an entry of 'regions' is not a name; write a string");
        }
        model.regions.push_back({.name = *name});
    }
    return {};
}

/// Adds the rounding error to the share of the largest region, so that the shares add up to one
/// million.
Result<void> correct_rounding(const toml::node& at, std::vector<Region>& regions) {
    std::uint64_t sum = 0;
    for (const Region& region : regions) sum += region.share_ppm;
    if (sum + share_sum_tolerance_ppm < whole_share ||
        sum > whole_share + share_sum_tolerance_ppm) {
        return error_at(at, fmt::format("the entries of 'region_share' add up to {}; make it 1",
                                        static_cast<double>(sum) / whole_share));
    }
    auto& largest = std::ranges::max_element(regions, {}, &Region::share_ppm)->share_ppm;
    largest = static_cast<std::uint32_t>(largest + whole_share - sum);
    return {};
}

Result<void> read_shares(const toml::table& table, RegionModel& model) {
    const auto shares =
        read_by_region(table, "region_share", model.regions.size(), 0, 1, whole_share);
    if (!shares) return unexpected(shares.error());
    for (std::size_t i = 0; i < shares->size(); ++i) {
        model.regions[i].share_ppm = static_cast<std::uint32_t>((*shares)[i]);
    }
    return correct_rounding(*table.get("region_share"), model.regions);
}

/// A bandwidth of a region: the median, and quantiles if participants differ.
struct Bandwidth {
    std::uint64_t median_bps = 0;
    std::vector<std::uint64_t> quantiles_bps;
};

Result<Bandwidth> read_bandwidth(const toml::node& node, std::string_view key) {
    constexpr auto bandwidth_max = static_cast<double>(link_bandwidth_bps_max);
    const toml::array* list = node.as_array();
    if (list == nullptr) {
        const auto number = read_number(node, key, 1, bandwidth_max);
        if (!number) return unexpected(number.error());
        return Bandwidth{static_cast<std::uint64_t>(*number + 0.5), {}};
    }
    auto quantiles = read_numbers(*list, key, 1, bandwidth_max, 1);
    if (!quantiles) return unexpected(quantiles.error());
    if (quantiles->size() < 2 || !std::ranges::is_sorted(*quantiles)) {
        return error_at(node,
                        fmt::format("a list in '{}' does not hold quantiles; write at least two "
                                    "numbers that never fall",
                                    key));
    }
    return Bandwidth{(*quantiles)[quantiles->size() / 2], *std::move(quantiles)};
}

Result<std::vector<Bandwidth>> read_bandwidths(const toml::table& table, std::string_view key,
                                               std::size_t regions) {
    const auto array = read_array(table, key, regions);
    if (!array) return unexpected(array.error());
    std::vector<Bandwidth> bandwidths;
    for (const toml::node& node : **array) {
        auto bandwidth = read_bandwidth(node, key);
        if (!bandwidth) return unexpected(bandwidth.error());
        bandwidths.push_back(*std::move(bandwidth));
    }
    return bandwidths;
}

Result<void> read_both_bandwidths(const toml::table& table, RegionModel& model) {
    auto download = read_bandwidths(table, "download_bps", model.regions.size());
    if (!download) return unexpected(download.error());
    auto upload = read_bandwidths(table, "upload_bps", model.regions.size());
    if (!upload) return unexpected(upload.error());
    for (std::size_t i = 0; i < model.regions.size(); ++i) {
        Region& region = model.regions[i];
        region.download_bps = (*download)[i].median_bps;
        region.upload_bps = (*upload)[i].median_bps;
        region.download_quantiles_bps = std::move((*download)[i].quantiles_bps);
        region.upload_quantiles_bps = std::move((*upload)[i].quantiles_bps);
    }
    return {};
}

Result<void> read_latency_row(const toml::node& row, RegionModel& model) {
    constexpr auto latency_max_ms = static_cast<double>(link_latency_ms_max);
    const toml::array* array = row.as_array();
    if (array == nullptr || array->size() != model.regions.size()) {
        return error_at(row, fmt::format("a row of 'latency_ms' needs {} numbers, one a region",
                                         model.regions.size()));
    }
    const auto latencies = read_numbers(*array, "latency_ms", 0, latency_max_ms, 1000);
    if (!latencies) return unexpected(latencies.error());
    for (const std::uint64_t latency : *latencies) {
        model.mean_latency.push_back({static_cast<std::int64_t>(latency)});
    }
    return {};
}

Result<void> read_latencies(const toml::table& table, RegionModel& model) {
    const auto rows = read_array(table, "latency_ms", model.regions.size());
    if (!rows) return unexpected(rows.error());
    for (const toml::node& row : **rows) {
        if (auto read = read_latency_row(row, model); !read) return read;
    }
    for (std::uint32_t i = 0; i < model.regions.size(); ++i) {
        for (std::uint32_t j = 0; j < i; ++j) {
            if (model.latency(i, j) == model.latency(j, i)) continue;
            return error_at(
                *(**rows).get(i),
                fmt::format("the latency between {} and {} depends on the direction; "
                            "links go both ways, so give one value",
                            in_quotes(model.regions[i].name), in_quotes(model.regions[j].name)));
        }
    }
    return {};
}

Result<void> read_outbound_links(const toml::table& table, RegionModel& model) {
    constexpr std::string_view key = "outbound_degree_cdf";
    const auto array = read_array(table, key, 0);
    if (!array) return unexpected(array.error());
    const auto chances = read_numbers(**array, key, 0, 1, whole_share);
    if (!chances) return unexpected(chances.error());
    const bool rising = std::ranges::is_sorted(*chances) && chances->back() == whole_share;
    if (!rising || chances->size() > outbound_links_max) {
        return error_at(**array,
                        fmt::format("'{}' is not a cumulative distribution; write up to {} numbers "
                                    "that never fall and end with 1",
                                    key, outbound_links_max));
    }
    for (const std::uint64_t chance : *chances) {
        model.outbound_links_cdf_ppm.push_back(static_cast<std::uint32_t>(chance));
    }
    return {};
}

Result<std::uint64_t> read_pool_number(const toml::table& table, std::string_view key, double max) {
    const toml::node* node = table.get(key);
    if (node == nullptr) {
        return unexpected(
            input_error(fmt::format("there is no key '{}', which 'pool_regions' needs", key)));
    }
    const auto number = read_number(*node, key, 1, max);
    if (!number) return unexpected(number.error());
    return static_cast<std::uint64_t>(*number + 0.5);
}

Result<void> read_pools(const toml::table& table, RegionModel& model) {
    constexpr std::string_view key = "pool_regions";
    if (!table.contains(key)) return {};
    const auto names = read_array(table, key, 0);
    if (!names) return unexpected(names.error());
    for (const toml::node& node : **names) {
        const auto region =
            std::ranges::find(model.regions, node.value_or(std::string{}), &Region::name);
        if (region == model.regions.end()) {
            return error_at(node,
                            "an entry of 'pool_regions' is no region; write one of 'regions'");
        }
        model.pools.regions.push_back(static_cast<std::uint32_t>(region - model.regions.begin()));
    }
    const auto bps =
        read_pool_number(table, "pool_bps", static_cast<double>(link_bandwidth_bps_max));
    if (!bps) return unexpected(bps.error());
    const auto links = read_pool_number(table, "pool_links", pool_links_max);
    if (!links) return unexpected(links.error());
    model.pools.bandwidth_bps = *bps;
    model.pools.links = static_cast<std::uint32_t>(*links);
    return {};
}

Result<RegionModel> read_model(const toml::table& table) {
    RegionModel model;
    for (const auto read : {read_names, read_shares, read_latencies, read_both_bandwidths,
                            read_outbound_links, read_pools}) {
        if (auto done = read(table, model); !done) return unexpected(done.error());
    }
    return model;
}

/// Warns of unknown keys. They are not refused, because released programs ignored them.
std::vector<std::string> unknown_key_warnings(const toml::table& table, std::string_view source) {
    const std::vector<std::string> known{"regions",      "region_share", "latency_ms",
                                         "download_bps", "upload_bps",   "outbound_degree_cdf",
                                         "pool_regions", "pool_bps",     "pool_links"};
    // internet_2019.toml, and so every copy of it, records SimBlock's run with these keys.
    const std::vector<std::string_view> unused{"block_interval_s",
                                               "block_bytes",
                                               "compact_block_share",
                                               "compact_block_bytes",
                                               "compact_block_failure_stable",
                                               "compact_block_failure_churning",
                                               "churning_share",
                                               "hash_rate_mean",
                                               "hash_rate_stddev"};
    std::vector<std::string> warnings;
    for (const auto& [name, node] : table) {
        const std::string_view key = name.str();
        if (std::ranges::count(known, key) + std::ranges::count(unused, key) > 0) continue;
        warnings.push_back(fmt::format(
            "{}: unknown key {} is ignored; {}", toml_location(source, node.source().begin.line),
            in_quotes(key), suggest_key(key, known, "docs/networks.md lists all keys of regions")));
    }
    return warnings;
}

}  // namespace

Result<RegionModel> regions_from_toml(std::string_view text, std::string_view source) {
    return read_toml(text, source, [source](const toml::table& table) {
        auto model = read_model(table);
        if (model) model->warnings = unknown_key_warnings(table, source);
        return model;
    });
}

}  // namespace bezant::sim
