// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <string>

#include "core/base/bytes.hpp"
#include "core/base/error.hpp"

namespace bezant::web {

/// The exit code of a process or WebAssembly module that needs more memory than is allowed.
inline constexpr int host_out_of_memory = 100;

/// The answer to a request of a page.
struct Reply {
    enum class Form : std::uint8_t { json, svg, csv, report, ledger, scenario };

    unsigned status = 200;  ///< as in HTTP
    Form form = Form::json;
    std::string body{};
    /// A WebAssembly module may answer with these bytes instead of `body`, which saves a copy.
    Bytes file{};
};

/// The content type of a reply, as in HTTP.
[[nodiscard]] const char* content_type_of(Reply::Form form);

/// A reply with a `Failure`.
[[nodiscard]] Reply failure_reply(unsigned status, const Error& problem);

}  // namespace bezant::web
