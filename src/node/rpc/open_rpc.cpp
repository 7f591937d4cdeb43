// SPDX-License-Identifier: Apache-2.0

#include <boost/json.hpp>

#include "core/base/check.hpp"
#include "node/rpc/method_text.hpp"

namespace bezant::rpc {

namespace {

/// The JSON Schema of a type.
json::object schema_of(ParameterType type) {
    json::object number{{"type", "integer"}, {"minimum", 0}, {"maximum", UINT32_MAX}};
    switch (type) {
        case ParameterType::text:
        case ParameterType::secret:
            return {{"type", "string"}};
        case ParameterType::hash:
            return {{"type", "string"}, {"pattern", "^[0-9a-fA-F]{64}$"}};
        case ParameterType::number:
            return number;
        case ParameterType::amount:
        case ParameterType::amount_or_all:
            return {{"oneOf", json::array{json::object{{"type", "number"}, {"exclusiveMinimum", 0}},
                                          json::object{{"type", "string"}}}}};
        case ParameterType::amount_or_zero:
            return {{"type", json::array{"number", "string"}}, {"minimum", 0}};
        case ParameterType::boolean:
            return {{"type", "boolean"}};
        case ParameterType::verbosity:
            return {{"oneOf", json::array{number, json::object{{"type", "boolean"}}}}};
        case ParameterType::texts:
            return {{"type", "array"}, {"items", {{"type", "string"}}}};
        case ParameterType::object:
            return {{"type", "object"}};
        case ParameterType::objects:
            return {{"type", json::array{"array", "object"}}, {"items", {{"type", "object"}}}};
        case ParameterType::rate:
            number["type"] = "number";
            return number;
        case ParameterType::block:
            return {{"oneOf", json::array{number, schema_of(ParameterType::hash)}}};
    }
    CHECK(false, "all types are listed above");
}

json::object parameter_in_json(const Parameter& parameter) {
    json::object schema = schema_of(parameter.type);
    if (parameter.default_value && *parameter.default_value != "null")
        schema["default"] = json_or_null(*parameter.default_value);
    return {{"name", parameter.name},
            {"description", parameter.meaning},
            {"required", !parameter.default_value},
            {"schema", std::move(schema)}};
}

json::object method_in_json(const Method& method) {
    json::array parameters;
    for (const Parameter& parameter : method.parameters)
        parameters.emplace_back(parameter_in_json(parameter));
    json::array errors;
    for (const ErrorCase& error : method.errors) {
        errors.emplace_back(
            json::object{{"code", static_cast<int>(error.code)}, {"message", error.when}});
    }
    return {{"name", method.name},
            {"summary", method.summary},
            {"tags", json::array{json::object{{"name", method.group}}}},
            {"paramStructure", "either"},
            {"params", std::move(parameters)},
            {"result",
             {{"name", "result"}, {"description", method.result}, {"schema", json::object{}}}},
            {"errors", std::move(errors)}};
}

}  // namespace

json::object open_rpc_document(std::string_view version) {
    json::array list;
    for (const Method& method : methods()) list.emplace_back(method_in_json(method));
    return {{"openrpc", "1.3.2"},
            {"info",
             {{"title", "Bezant"}, {"version", version}, {"license", {{"name", "Apache-2.0"}}}}},
            {"methods", std::move(list)}};
}

}  // namespace bezant::rpc
