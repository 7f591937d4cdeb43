// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/amount.hpp"
#include "core/base/check.hpp"
#include "core/base/hex.hpp"
#include "core/base/result.hpp"
#include "core/text/json.hpp"
#include "node/rpc/rpc_error.hpp"

namespace bezant::rpc {

inline constexpr std::size_t hash_digits = 64;

/// The type of an argument.
enum class ParameterType : std::uint8_t {
    text,    ///< any string
    secret,  ///< any string, such as a password; errors of a method that has one quote no argument
    hash,    ///< a string of 64 hexadecimal digits
    number,  ///< an integer from 0 to 4294967295
    amount,  ///< a number of BZT above 0 with at most eight decimals, or a string of one
    amount_or_all,  ///< an amount, or the string "all"
    amount_or_zero,
    boolean,    ///< true or false
    verbosity,  ///< a number, or false for 0 and true for 1
    texts,      ///< an array of strings
    object,     ///< an object
    block,      ///< the height of a block, or its hash
    objects,    ///< an array of objects, or one object
    rate,       ///< a number that may have a fraction, which is rounded up
};
/// A description for people, such as "a string of 64 hexadecimal digits".
[[nodiscard]] std::string_view to_text(ParameterType type);

/// A parameter of a method.
struct Parameter {
    std::string_view name;
    ParameterType type{};
    std::string_view meaning;
    /// The default in JSON; "null" if the method treats a missing argument as a case of its own.
    /// Nothing if the parameter is required.
    std::optional<std::string_view> default_value{};
    bool has_effect = true;
};

/// Returns a parameter that only programs written for bitcoind need. A call that gives it another
/// value than this default gets a warning.
[[nodiscard]] inline Parameter without_effect(std::string_view name, ParameterType type,
                                              std::string_view default_value) {
    return {name, type, "has no effect; bitcoind has it", default_value, false};
}

/// Whether an argument of this type may have this value.
[[nodiscard]] bool has_type(const json::value& value, ParameterType type);

/// Reads an amount above 0: a number of BZT with at most eight decimals, or a string of one.
[[nodiscard]] std::optional<Amount> payable_amount(const json::value& value);

/// The arguments of one call, in the order of the parameters. Each has the type of its parameter,
/// or is null if it was left out and the default is null.
class Arguments {
public:
    /// The parameters must outlive the arguments.
    Arguments(std::span<const Parameter> parameters, std::vector<json::value> values)
        : parameters_(parameters), values_(std::move(values)) {}

    /// The position of the argument with this name; nothing if it is null, or no parameter.
    [[nodiscard]] std::optional<std::size_t> find(std::string_view name) const;
    /// The warning for arguments that have no effect; empty if none was given.
    [[nodiscard]] std::string warning() const;

    [[nodiscard]] bool has(std::size_t i) const { return !values_.at(i).is_null(); }
    [[nodiscard]] std::string text(std::size_t i) const;
    [[nodiscard]] std::uint32_t number(std::size_t i) const;
    [[nodiscard]] std::uint32_t rate(std::size_t i) const;
    [[nodiscard]] std::vector<const json::object*> objects(std::size_t i) const;
    /// The amount, if the argument is not "all".
    [[nodiscard]] Amount amount(std::size_t i) const;
    /// Whether an amount is "all".
    [[nodiscard]] bool is_all(std::size_t i) const;
    [[nodiscard]] bool flag(std::size_t i) const { return values_.at(i).as_bool(); }
    [[nodiscard]] std::vector<std::string> texts(std::size_t i) const;
    [[nodiscard]] const json::object& object(std::size_t i) const {
        return values_.at(i).as_object();
    }
    /// Whether a block is given by its hash, not by its height.
    [[nodiscard]] bool is_hash(std::size_t i) const { return values_.at(i).is_string(); }
    template <class Hash>
    [[nodiscard]] Hash hash(std::size_t i) const {
        const auto value = fixed_from_hex_reversed<Hash>(text(i));
        CHECK(value, "an argument has the type of its parameter");
        return *value;
    }

private:
    std::span<const Parameter> parameters_;
    std::vector<json::value> values_;
};

/// Assigns the arguments of a call to the parameters. `given` is an array (by position), an object
/// (by name) or null (no arguments). An argument that is unknown, missing or of the wrong type
/// gives an error, which says what was found and what was expected.
[[nodiscard]] Result<Arguments, RpcError> bind_arguments(std::span<const Parameter> parameters,
                                                         const json::value& given);

}  // namespace bezant::rpc
