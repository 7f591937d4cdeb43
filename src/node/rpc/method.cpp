// SPDX-License-Identifier: Apache-2.0
#include "node/rpc/method.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>

#include "core/base/suggestion.hpp"
#include "node/rpc/methods/groups.hpp"

namespace bezant::rpc {

namespace {

std::vector<Method> all_groups() {
    std::vector<Method> all;
    for (auto file : method_files) std::ranges::move(file(), std::back_inserter(all));
    std::ranges::sort(all, {}, &Method::name);
    return all;
}

}  // namespace

const std::vector<Method>& methods() {
    static const std::vector<Method> all = all_groups();
    return all;
}

const Method* find_method(std::string_view name) {
    const auto found = std::ranges::lower_bound(methods(), name, {}, &Method::name);
    return found != methods().end() && found->name == name ? &*found : nullptr;
}

RpcError no_such_method(std::string_view name) {
    std::vector<std::string_view> names;
    for (const Method& method : methods()) names.push_back(method.name);
    const auto near = nearest(name, names);
    return {ErrorCode::method_not_found,
            near ? fmt::format("there is no such method, did you mean '{}'?", *near)
                 : "there is no such method; 'help' lists them"};
}

std::string usage_of(const Method& method) {
    std::string text{method.name};
    for (const Parameter& parameter : method.parameters) {
        text += parameter.default_value ? " (" : " ";
        text += parameter.name;
        if (parameter.default_value) text += ')';
    }
    return text;
}

}  // namespace bezant::rpc
