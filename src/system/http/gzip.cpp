// SPDX-License-Identifier: Apache-2.0
#include "system/http/gzip.hpp"

#include <boost/beast/core/string.hpp>
#include <boost/beast/http/rfc7230.hpp>
#include <boost/beast/zlib/inflate_stream.hpp>
#include <optional>

#include "core/base/check.hpp"
#include "core/ledger/codec.hpp"

namespace bezant::system {

namespace {

/// Returns nothing if the header does not name this coding.
std::optional<bool> wants_coding(std::string_view accepted, std::string_view sought) {
    using boost::beast::iequals;
    // Without the comma, Boost 1.81 gives a bare last coding the parameters of the one before it.
    const std::string list = std::string{accepted} + ',';
    for (const auto& [coding, parameters] : boost::beast::http::ext_list{list}) {
        if (!iequals(coding, sought)) continue;
        for (const auto& [name, value] : parameters)
            if (iequals(name, "q")) return value.find_first_not_of("0.") != value.npos;
        return true;
    }
    return std::nullopt;
}

}  // namespace

bool accepts_gzip(std::string_view accepted) {
    return wants_coding(accepted, "gzip").value_or(wants_coding(accepted, "*").value_or(false));
}

bool asks_for_brotli(std::string_view accepted) {
    return wants_coding(accepted, "br").value_or(false);
}

// RFC 1952: ten bytes of header, and the length in the last four.
std::string unpacked(std::string_view file) {
    constexpr std::size_t head_bytes = 10;
    constexpr std::size_t length_bytes = 4;
    CHECK(file.size() > head_bytes + length_bytes, "our files are whole");
    Decoder length{as_bytes(file.substr(file.size() - length_bytes))};
    std::string text(length.u32("length"), '\0');
    boost::beast::zlib::z_params buffers;
    buffers.next_in = file.data() + head_bytes;
    buffers.avail_in = file.size() - head_bytes;
    buffers.next_out = text.data();
    buffers.avail_out = text.size();
    boost::beast::error_code ended;
    boost::beast::zlib::inflate_stream{}.write(buffers, boost::beast::zlib::Flush::sync, ended);
    CHECK(buffers.avail_out == 0, "our files are whole");
    return text;
}

}  // namespace bezant::system
