// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <boost/mp11/algorithm.hpp>
#include <variant>

namespace bezant {

/// Does what std::visit does for one variant, which must have a value, but with a `switch` whose
/// cases can be inlined. GCC's library calls through a table if there are more than eleven
/// alternatives. For code that runs with every event.
template <class Function, class Variant>
decltype(auto) visit_inline(Function&& function, Variant& variant) {
    return boost::mp11::mp_with_index<std::variant_size_v<Variant>>(
        variant.index(), [&](auto index) -> decltype(auto) {
            return function(*std::get_if<decltype(index)::value>(&variant));
        });
}

}  // namespace bezant
