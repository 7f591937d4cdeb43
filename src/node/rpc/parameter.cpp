// SPDX-License-Identifier: Apache-2.0
#include "node/rpc/parameter.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>

#include "core/base/suggestion.hpp"
#include "core/text/json.hpp"

namespace bezant::rpc {

namespace {

constexpr std::size_t shown_max = 80;

std::optional<std::uint32_t> as_number(const json::value& value) {
    const auto* integer = value.if_int64();  // the parser makes an int64 of every number that fits
    if (integer == nullptr || *integer < 0 || *integer > UINT32_MAX) return std::nullopt;
    return static_cast<std::uint32_t>(*integer);
}

std::optional<std::uint32_t> as_rate(const json::value& value) {
    const auto number = double_from_json(value);
    if (!number || *number < 0 || *number > UINT32_MAX) return std::nullopt;
    return static_cast<std::uint32_t>(std::ceil(*number));
}

bool is_array_of_objects(const json::value& value) {
    const auto* array = array_in(value);
    return array != nullptr &&
           std::ranges::all_of(*array, [](const json::value& item) { return item.is_object(); });
}

std::string_view kind_of_value(const json::value& value) {
    if (value.is_string()) return "a string";
    if (double_from_json(value)) return "another number";
    return value.is_bool() ? "true or false" : "null";
}

bool says_all(const json::value& value) {
    const auto* text = value.if_string();
    return text != nullptr && *text == "all";
}

bool is_hash(const json::value& value) {
    const auto* text = value.if_string();
    return text != nullptr && text->size() == hash_digits && from_hex(*text).has_value();
}

bool is_array_of_texts(const json::value& value) {
    const auto* array = array_in(value);
    return array != nullptr &&
           std::ranges::all_of(*array, [](const json::value& item) { return item.is_string(); });
}

/// Whether errors may quote arguments. If the method has a secret, a caller could have put it at
/// the position of another argument.
bool may_be_quoted(std::span<const Parameter> parameters) {
    return std::ranges::find(parameters, ParameterType::secret, &Parameter::type) ==
           parameters.end();
}

/// The argument as an error may quote it: short, and without secrets.
std::string shown_argument(std::span<const Parameter> parameters, const json::value& value) {
    if (array_in(value) != nullptr) return "an array";
    if (value.is_object()) return "an object";
    if (!may_be_quoted(parameters)) return std::string{kind_of_value(value)};
    std::string text = json_text(value);
    if (text.size() > shown_max) return fmt::format("{} characters", text.size());
    return text;
}

/// The error for an argument of the wrong type. As in bitcoind, a string that is not a hash has a
/// code of its own.
RpcError type_error(std::span<const Parameter> parameters, const Parameter& parameter,
                    const json::value& value) {
    const bool is_text = parameter.type == ParameterType::hash && value.is_string();
    // `bezant rpc` sends a word as a string if it is no JSON.
    if (const auto* word = value.if_string();
        word != nullptr && word->starts_with('{') && parameter.type == ParameterType::object) {
        if (const auto read = json_from_text(*word); !read) {
            return {ErrorCode::type_error,
                    fmt::format("parameter '{}': {}", parameter.name, to_text(read.error()))};
        }
    }
    return {is_text ? ErrorCode::invalid_parameter : ErrorCode::type_error,
            fmt::format("parameter '{}': got {}, expected {}", parameter.name,
                        shown_argument(parameters, value), to_text(parameter.type))};
}

Result<json::value, RpcError> checked(std::span<const Parameter> parameters,
                                      const Parameter& parameter, const json::value* value) {
    if (value == nullptr || (value->is_null() && parameter.default_value)) {
        if (!parameter.default_value) {
            return fail(ErrorCode::invalid_params,
                        fmt::format("parameter '{}' is missing: expected {} ({})", parameter.name,
                                    to_text(parameter.type), parameter.meaning));
        }
        return json_or_null(*parameter.default_value);
    }
    if (!has_type(*value, parameter.type))
        return unexpected{type_error(parameters, parameter, *value)};
    return *value;
}

std::vector<std::string_view> names_of(std::span<const Parameter> parameters) {
    std::vector<std::string_view> names;
    for (const Parameter& parameter : parameters) names.push_back(parameter.name);
    return names;
}

Result<void, RpcError> check_names(std::span<const Parameter> parameters,
                                   const json::object& given) {
    const auto names = names_of(parameters);
    for (const auto& [name, value] : given) {
        if (std::ranges::find(names, std::string_view{name}) != names.end()) continue;
        if (!may_be_quoted(parameters))
            return fail(ErrorCode::invalid_params, "there is no parameter with this name");
        const auto near = nearest(name, names);
        return fail(
            ErrorCode::invalid_params,
            fmt::format("there is no parameter '{}'{}", std::string_view{name}.substr(0, shown_max),
                        near ? fmt::format(", did you mean '{}'?", *near) : ""));
    }
    return {};
}

Result<void, RpcError> check_count(std::span<const Parameter> parameters,
                                   const json::array& given) {
    if (given.size() <= parameters.size()) return {};
    return fail(ErrorCode::invalid_params,
                fmt::format("too many arguments: got {}, expected at most {}", given.size(),
                            parameters.size()));
}

/// Checks that the arguments are an array, an object or null, and that none is too many or unknown.
Result<void, RpcError> check_given(std::span<const Parameter> parameters,
                                   const json::value& given) {
    if (const auto* array = array_in(given)) return check_count(parameters, *array);
    if (const auto* object = given.if_object()) return check_names(parameters, *object);
    if (given.is_null()) return {};
    return fail(ErrorCode::invalid_request,
                fmt::format("params: got {}, expected an array or an object",
                            shown_argument(parameters, given)));
}

const json::value* find_argument(const json::value& given, std::size_t position,
                                 std::string_view name) {
    if (const auto* array = array_in(given))
        return position < array->size() ? &(*array)[position] : nullptr;
    if (const auto* object = given.if_object()) return object->if_contains(name);
    return nullptr;
}

}  // namespace

std::optional<Amount> payable_amount(const json::value& value) {
    const auto amount = amount_from_json(value);
    return amount && *amount > Amount{} ? amount : std::nullopt;
}

bool has_type(const json::value& value, ParameterType type) {
    switch (type) {
        case ParameterType::text:
        case ParameterType::secret:
            return value.is_string();
        case ParameterType::hash:
            return is_hash(value);
        case ParameterType::number:
            return as_number(value).has_value();
        case ParameterType::amount:
            return payable_amount(value).has_value();
        case ParameterType::amount_or_all:
            return says_all(value) || payable_amount(value).has_value();
        case ParameterType::amount_or_zero:
            return amount_from_json(value).has_value();
        case ParameterType::boolean:
            return value.is_bool();
        case ParameterType::verbosity:
            return value.is_bool() || as_number(value).has_value();
        case ParameterType::texts:
            return is_array_of_texts(value);
        case ParameterType::object:
            return value.is_object();
        case ParameterType::block:
            return is_hash(value) || as_number(value).has_value();
        case ParameterType::objects:
            return value.is_object() || is_array_of_objects(value);
        case ParameterType::rate:
            return as_rate(value).has_value();
    }
    CHECK(false, "all types are listed above");
}

std::string_view to_text(ParameterType type) {
    switch (type) {
        case ParameterType::text:
        case ParameterType::secret:
            return "a string";
        case ParameterType::hash:
            return "a string of 64 hexadecimal digits";
        case ParameterType::number:
            return "an integer from 0 to 4294967295";
        case ParameterType::amount:
            return "a number of BZT above 0 with at most eight decimals";
        case ParameterType::amount_or_all:
            return "a number of BZT above 0 with at most eight decimals, or \"all\"";
        case ParameterType::amount_or_zero:
            return "a number of BZT with at most eight decimals";
        case ParameterType::boolean:
            return "true or false";
        case ParameterType::verbosity:
            return "an integer from 0, or true or false";
        case ParameterType::texts:
            return "an array of strings";
        case ParameterType::object:
            return "an object";
        case ParameterType::block:
            return "an integer from 0, or a string of 64 hexadecimal digits";
        case ParameterType::objects:
            return "an array of objects";
        case ParameterType::rate:
            return "a number from 0 to 4294967295, which is rounded up";
    }
    CHECK(false, "all types are listed above");
}

std::optional<std::size_t> Arguments::find(std::string_view name) const {
    for (std::size_t i = 0; i < parameters_.size(); ++i)
        if (parameters_[i].name == name && has(i)) return i;
    return std::nullopt;
}

std::string Arguments::warning() const {
    std::string names;
    for (std::size_t i = 0; i < parameters_.size(); ++i) {
        const Parameter& parameter = parameters_[i];
        if (!parameter.has_effect && values_[i] != json_or_null(*parameter.default_value))
            names += fmt::format("{}'{}'", names.empty() ? "" : ", ", parameter.name);
    }
    return names.empty() ? names : "this node takes no notice of " + names;
}

std::string Arguments::text(std::size_t i) const { return std::string{values_.at(i).as_string()}; }

std::uint32_t Arguments::number(std::size_t i) const {
    const json::value& value = values_.at(i);
    if (const bool* flag = value.if_bool()) return *flag ? 1 : 0;
    const auto number = as_number(value);
    CHECK(number, "an argument has the type of its parameter");
    return *number;
}

std::uint32_t Arguments::rate(std::size_t i) const {
    const auto rate = as_rate(values_.at(i));
    CHECK(rate, "an argument has the type of its parameter");
    return *rate;
}

std::vector<const json::object*> Arguments::objects(std::size_t i) const {
    if (values_.at(i).is_object()) return {&object(i)};
    std::vector<const json::object*> list;
    for (const json::value& item : values_.at(i).as_array()) list.push_back(&item.as_object());
    return list;
}

Amount Arguments::amount(std::size_t i) const {
    const auto amount = amount_from_json(values_.at(i));
    CHECK(amount, "an argument has the type of its parameter");
    return *amount;
}

bool Arguments::is_all(std::size_t i) const { return says_all(values_.at(i)); }

std::vector<std::string> Arguments::texts(std::size_t i) const {
    std::vector<std::string> list;
    for (const json::value& item : values_.at(i).as_array()) list.emplace_back(item.as_string());
    return list;
}

Result<Arguments, RpcError> bind_arguments(std::span<const Parameter> parameters,
                                           const json::value& given) {
    if (auto good = check_given(parameters, given); !good) return unexpected{good.error()};
    std::vector<json::value> values;
    values.reserve(parameters.size());
    for (std::size_t i = 0; i < parameters.size(); ++i) {
        auto value =
            checked(parameters, parameters[i], find_argument(given, i, parameters[i].name));
        if (!value) return unexpected{std::move(value).error()};
        values.push_back(*std::move(value));
    }
    return Arguments{parameters, std::move(values)};
}

}  // namespace bezant::rpc
