// SPDX-License-Identifier: Apache-2.0
// What the program uses of fmt, spdlog and toml++, which Debian has only as shared libraries. Their
// headers contain the definitions.
#define TOML_HEADER_ONLY 0
#define TOML_IMPLEMENTATION
#include <fmt/format-inl.h>
#include <spdlog/common-inl.h>
#include <spdlog/details/backtracer-inl.h>
#include <spdlog/details/log_msg-inl.h>
#include <spdlog/details/log_msg_buffer-inl.h>
#include <spdlog/details/os-inl.h>
#include <spdlog/logger-inl.h>
#include <spdlog/pattern_formatter-inl.h>
#include <spdlog/sinks/base_sink-inl.h>
#include <spdlog/sinks/sink-inl.h>
#include <toml++/toml.h>

#include <mutex>

template class spdlog::sinks::base_sink<std::mutex>;

namespace fmt::detail {

template decltype(decimal_point_impl<char>) decimal_point_impl<char>;
template decltype(thousands_sep_impl<char>) thousands_sep_impl<char>;
template decltype(vformat_to<char>) vformat_to<char>;
template decltype(dragonbox::to_decimal<float>) dragonbox::to_decimal<float>;
template decltype(dragonbox::to_decimal<double>) dragonbox::to_decimal<double>;
template locale_ref::locale_ref(const std::locale&);
template std::locale locale_ref::get<std::locale>() const;

}  // namespace fmt::detail
