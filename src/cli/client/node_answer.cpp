// SPDX-License-Identifier: Apache-2.0
#include "cli/client/node_answer.hpp"

#include <fmt/format.h>

namespace bezant::cli {

std::optional<Amount> amount_in(const json::value& object, std::string_view name) {
    return amount_from_json(member_of(object, name));
}

std::int64_t count_in(const json::value& object, std::string_view name) {
    const auto* count = member_of(object, name).if_int64();
    return count != nullptr ? *count : 0;
}

unexpected<Error> not_understood(std::string_view method) {
    return unexpected{environment_error(fmt::format("cannot understand the answer to {}", method),
                                        "check that node and program have the same version")};
}

}  // namespace bezant::cli
