// SPDX-License-Identifier: Apache-2.0
// Checks that any bytes are either refused, with an offset inside them, or are a light wallet file
// with which a wallet starts, asks a server, pays, and writes a file that can be read.
#include "fuzz/light_example.hpp"

namespace bezant {

namespace {

void run_wallet(light::StoredState memory) {
    const Time now = from_unix_seconds(memory.parameters.genesis.header.time);
    light::PlainNode node{memory.parameters};
    light::LightWallet wallet{std::move(memory), light::example_keys()};
    for (int round = 0; round < 3; ++round) {
        for (const light::Outgoing& each : wallet.source().requests(now)) {
            const light::Reply reply = node.answer(light::request_from_bytes(each.body).value());
            wallet.source().answered(each.number, encoded(reply), now);
        }
        light::look_and_pay(wallet, now, round == 2);
    }
    CHECK(light::stored_state_from_bytes(encoded(wallet.stored())),
          "a wallet reads what it writes");
}

}  // namespace

// NOLINTNEXTLINE(readability-identifier-naming): libFuzzer's name
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    // Few inputs have the right checksum by chance, so each is also tried with it appended.
    for (const bool mend : {false, true}) {
        Bytes bytes{data, data + size};
        if (mend) {
            const Hash256 checksum = sha256(bytes);
            bytes.insert(bytes.end(), checksum.bytes.begin(), checksum.bytes.end());
        }
        auto memory = light::stored_state_from_bytes(bytes);
        if (memory) {
            run_wallet(*std::move(memory));
        } else {
            CHECK(memory.error().offset <= bytes.size(), "an error is inside the input");
        }
    }
    return 0;
}

}  // namespace bezant
