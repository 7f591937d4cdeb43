// SPDX-License-Identifier: Apache-2.0
// Checks that any bytes from a peer are either a message or refused, both for an archive that has
// only the genesis block and for one that has decoded the same bytes before. A complete message
// encodes to the same bytes.
#include "core/base/check.hpp"
#include "core/participant/messages/message_codec.hpp"

namespace {

using namespace bezant;

/// The network of the examples in docs/spec/formats.md, which are the seed inputs.
Parameters example_network() {
    std::array<Byte, 32> alice{};
    alice.fill(1);
    const SigningKey key = SigningKey::from_seed(SecretSeed{alice});
    const Output coin{.amount = bezants(10), .owner = public_key_hash(key.public_key())};
    return *built_in_parameters("local", std::span{&coin, 1});
}

bool is_complete(const Message& message, std::size_t size, const Archive& archive) {
    return !std::holds_alternative<Malformed>(message) && encoded_size(message, archive) == size;
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    const ByteView bytes{data, size};
    static const Parameters network = example_network();
    DirectVerifier verifier;
    Archive archive{network, verifier};
    const Message first = decode_message(bytes, archive);
    const std::size_t transactions = archive.transactions().size();
    const std::size_t blocks = archive.blocks().size();
    const Message again = decode_message(bytes, archive);
    CHECK(first.index() == again.index(), "the same bytes are the same kind of message");
    CHECK(archive.transactions().size() == transactions && archive.blocks().size() == blocks,
          "the same facts are added once");
    CHECK(transactions <= 1 + size / BlockHash::size_bytes, "nothing but names is stored");
    CHECK(blocks == 1, "no unrequested block is stored");
    if (is_complete(first, size, archive))
        CHECK(std::ranges::equal(encode_message(first, archive), bytes),
              "a message has one encoding");
    return 0;
}
