// SPDX-License-Identifier: Apache-2.0
#include "sim/topology/node_hash_rates.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>

#include "core/text/number_text.hpp"
#include "sim/topology/foreign_text.hpp"

namespace bezant::sim {

Result<std::optional<double>, TopologyError> node_hash_rate_from_text(std::string_view text,
                                                                      std::size_t line) {
    if (text.empty() || text == "NaN" || text == "nan") return std::optional<double>{};
    const auto number = leading_number(text);
    const bool is_number = number && number->rest.empty();
    if (is_number && std::isfinite(number->value) && number->value >= 0)
        return std::optional{number->value};
    return refuse(is_number ? TopologyErrorKind::out_of_range : TopologyErrorKind::not_a_number,
                  line,
                  fmt::format("{} is not a hash rate; write a number of at least 0, without a unit",
                              in_quotes(text)));
}

std::vector<std::uint64_t> hash_weights_of(std::span<const double> rates) {
    constexpr auto limit = static_cast<double>(hash_weight_max);
    const double largest = std::ranges::max(rates);
    const bool are_weights = largest <= limit && std::ranges::none_of(rates, [](double rate) {
                                 return std::floor(rate) < rate;
                             });
    std::vector<std::uint64_t> weights;
    for (const double rate : rates) {
        const double scaled = are_weights ? rate : std::round(rate / largest * limit);
        weights.push_back(rate > 0 ? static_cast<std::uint64_t>(std::max(scaled, 1.0)) : 0);
    }
    return weights;
}

}  // namespace bezant::sim
