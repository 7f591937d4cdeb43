// SPDX-License-Identifier: Apache-2.0
#include "node/stratum/stratum_job.hpp"

#include <fmt/format.h>

#include "core/base/hex.hpp"

namespace bezant::stratum {

namespace {

/// The bytes in hexadecimal digits, with each group of four reversed.
std::string hex_of_words(ByteView bytes) {
    constexpr std::size_t bytes_per_word = 4;
    std::string text;
    for (; !bytes.empty(); bytes = bytes.subspan(bytes_per_word))
        text += to_hex_reversed(bytes.first(bytes_per_word));
    return text;
}

}  // namespace

json::array notify_params(const BlockWork& work, const std::string& job, bool clean,
                          std::size_t bytes_to_fill) {
    const BlockHeader& header = work.block().header;
    const std::string zeros(2 * (Extranonce{}.size() - bytes_to_fill), '0');
    json::array branch;
    for (const Hash256& partner : work.branch()) branch.emplace_back(to_hex(partner.view()));
    const auto word = [](std::uint32_t number) { return fmt::format("{:08x}", number); };
    return {job,
            hex_of_words(header.previous.view()),
            to_hex(work.before_extranonce()) + zeros,
            to_hex(work.after_extranonce()),
            branch,
            word(header.version),
            word(header.target.value),
            word(header.time),
            clean};
}

}  // namespace bezant::stratum
