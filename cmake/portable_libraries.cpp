// SPDX-License-Identifier: Apache-2.0
// The compiled parts of Boost.JSON, fmt and toml++, from their headers. The shared libraries need a
// newer libstdc++ than a wheel may ask of the system.
#define TOML_IMPLEMENTATION
#include <fmt/format-inl.h>
#include <toml++/toml.h>

#include <boost/json/src.hpp>

namespace fmt::detail {

template decltype(decimal_point_impl<char>) decimal_point_impl<char>;
template decltype(thousands_sep_impl<char>) thousands_sep_impl<char>;
template decltype(dragonbox::to_decimal<float>) dragonbox::to_decimal<float>;
template decltype(dragonbox::to_decimal<double>) dragonbox::to_decimal<double>;

}  // namespace fmt::detail

template std::locale fmt::locale_ref::get<std::locale>() const;
