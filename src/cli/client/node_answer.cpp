// SPDX-License-Identifier: Apache-2.0
#include "cli/client/node_answer.hpp"

#include <fmt/format.h>

#include <utility>

namespace bezant::cli {

std::optional<Amount> amount_in(const json::value& object, std::string_view name) {
    return amount_from_json(member_of(object, name));
}

std::int64_t count_in(const json::value& object, std::string_view name) {
    const json::value& count = member_of(object, name);
    // Boost.JSON reads a number as signed if it fits, but keeps the type of one that is assigned.
    if (count.is_uint64() && std::in_range<std::int64_t>(count.get_uint64()))
        return static_cast<std::int64_t>(count.get_uint64());
    return count.is_int64() ? count.get_int64() : 0;
}

unexpected<Error> not_understood(std::string_view method) {
    return unexpected{environment_error(fmt::format("cannot understand the answer to {}", method),
                                        "check that node and program have the same version")};
}

}  // namespace bezant::cli
