// SPDX-License-Identifier: Apache-2.0
#include "node/stratum/stratum_message.hpp"

namespace bezant::stratum {

namespace {

/// Requests have at most a list in the object, with a list or an object in it, with lists in that.
constexpr std::size_t depth_max = 6;

std::string stratum_line(const json::value& message) {
    return json_text(message, Doubles::shortest) + "\n";
}

}  // namespace

std::optional<StratumRequest> stratum_request(std::string_view line) {
    const auto value = json_from_text(line, depth_max);
    const auto* object = value ? value->if_object() : nullptr;
    if (object == nullptr) return std::nullopt;
    const json::value* id = object->if_contains("id");
    const json::value* method = object->if_contains("method");
    const json::value* params = object->if_contains("params");
    if (method == nullptr || !method->is_string()) return std::nullopt;
    if (id != nullptr && !is_call_id(*id)) return std::nullopt;
    if (params != nullptr && array_in(*params) == nullptr) return std::nullopt;
    return StratumRequest{.id = id != nullptr ? *id : json::value(nullptr),
                          .method = std::string{method->get_string()},
                          .params = params != nullptr ? params->get_array() : json::array{}};
}

std::string stratum_result(const json::value& id, const json::value& result) {
    return stratum_line({{"id", id}, {"result", result}, {"error", nullptr}});
}

std::string stratum_refusal(const json::value& id, StratumError error, std::string_view why) {
    const json::array details{static_cast<int>(error), why, nullptr};
    return stratum_line({{"id", id}, {"result", nullptr}, {"error", details}});
}

std::string stratum_notice(std::string_view method, const json::array& params) {
    return stratum_line({{"id", nullptr}, {"method", method}, {"params", params}});
}

}  // namespace bezant::stratum
