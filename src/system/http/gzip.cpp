// SPDX-License-Identifier: Apache-2.0
#include "system/http/gzip.hpp"

#include <boost/beast/core/string.hpp>
#include <boost/beast/http/rfc7230.hpp>
#include <boost/beast/zlib/inflate_stream.hpp>

#include "core/base/check.hpp"
#include "core/ledger/codec.hpp"

namespace bezant::system {

bool accepts_gzip(std::string_view accepted) {
    using boost::beast::iequals;
    bool accepts_any = false;
    for (const auto& [coding, parameters] : boost::beast::http::ext_list{accepted}) {
        bool is_wanted = true;
        for (const auto& [name, value] : parameters)
            if (iequals(name, "q")) is_wanted = value.find_first_not_of("0.") != value.npos;
        if (iequals(coding, "gzip")) return is_wanted;
        if (coding == "*") accepts_any = is_wanted;
    }
    return accepts_any;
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
