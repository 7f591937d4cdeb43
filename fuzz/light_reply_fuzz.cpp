// SPDX-License-Identifier: Apache-2.0
// Checks that any bytes are either refused, with an offset inside them, or are the one encoding of
// a reply to a light wallet. The rules must be able to work with any network and checkpoint in it.
#include "core/base/check.hpp"

#include <tuple>
#include "wallet/light/header_chain.hpp"
#include "wallet/light/link.hpp"

namespace bezant {

// NOLINTNEXTLINE(readability-identifier-naming): libFuzzer's name
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    const ByteView bytes{data, size};
    const auto reply = light::reply_from_bytes(bytes);
    if (!reply) {
        CHECK(reply.error().offset <= size, "the offset of an error is inside the input");
        return 0;
    }
    CHECK(std::ranges::equal(encoded(*reply), bytes), "a reply has one encoding");
    std::ignore = light::network_in_reply({.server = "http://ada"}, bytes);
    const auto* network = std::get_if<light::Network>(&*reply);
    if (network == nullptr) return 0;
    Parameters rules = network->parameters;
    rules.proof_of_work = ProofOfWork::sampled;
    light::HeaderChain chain{rules, network->checkpoint};
    for (const std::uint32_t gap : {1U, 100U, 100'000U, 1U}) {
        const ParentContext parent = chain.tip().recent.context();
        BlockHeader header{1, chain.tip().hash, {}, parent.time + gap, {}, 0};
        header.target = easiest_target(parent, header.time, rules);
        std::ignore = chain.add(header, from_unix_seconds(header.time), rules);
    }
    return 0;
}

}  // namespace bezant
