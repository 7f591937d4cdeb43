// SPDX-License-Identifier: Apache-2.0
#include "cli/client/saved_text.hpp"

#include "core/base/text_encoding.hpp"

namespace bezant::cli {

bool ends_first_line(ByteView begin) {
    const Encoding encoding = encoding_of(begin);
    if (encoding == Encoding::utf8) return !begin.empty() && begin.back() == '\n';
    if (begin.size() % 2 != 0) return false;
    const ByteView last = begin.last(2);
    const bool is_big = encoding == Encoding::utf16_big;
    return last[is_big ? 1 : 0] == '\n' && last[is_big ? 0 : 1] == 0;
}

SecretBuffer in_utf8(ByteView text) {
    SecretBuffer result;
    convert_to_utf8(text, [&result](ByteView bytes) {
        result.insert(result.end(), bytes.begin(), bytes.end());
    });
    return result;
}

}  // namespace bezant::cli
