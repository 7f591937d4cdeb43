// SPDX-License-Identifier: Apache-2.0
#include "node/rpc/argument_order.hpp"

#include <algorithm>

#include "core/base/check.hpp"

namespace bezant::rpc {

namespace {

const Parameter& parameter_named(std::span<const Parameter> parameters, std::string_view name) {
    const auto found = std::ranges::find(parameters, name, &Parameter::name);
    CHECK(found != parameters.end(), "bitcoind's order names parameters of the method");
    return *found;
}

bool is_in_bitcoind_order(std::span<const Parameter> parameters,
                          std::span<const std::string_view> order, const json::array& given,
                          bool is_version_1) {
    if (given.size() > order.size()) return false;
    for (std::size_t i = 0; i < given.size(); ++i) {
        const bool fits_own = has_type(given[i], parameters[i].type);
        const bool fits_other = has_type(given[i], parameter_named(parameters, order[i]).type);
        if (fits_own != fits_other) return fits_other;
    }
    // bitcoind's first parameters are often left out, as the label of listtransactions.
    return is_version_1 && !given.empty() && given.front().is_null();
}

}  // namespace

std::optional<json::value> named_in_bitcoind_order(std::span<const Parameter> parameters,
                                                   std::span<const std::string_view> bitcoind_order,
                                                   const json::value& given, bool is_version_1) {
    const auto* array = array_in(given);
    if (array == nullptr || !is_in_bitcoind_order(parameters, bitcoind_order, *array, is_version_1))
        return std::nullopt;
    json::object named;
    for (std::size_t i = 0; i < array->size(); ++i) named[bitcoind_order[i]] = (*array)[i];
    return named;
}

}  // namespace bezant::rpc
