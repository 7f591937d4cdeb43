// SPDX-License-Identifier: Apache-2.0
#pragma once

// What every node needs, and what teaches little: the data and its JSON, the encodings, SHA-256
// and Ed25519, and the loop over lines. You need not change this file.

#include <sodium.h>

#include <array>
#include <cstddef>
#include <cstdint>
#include <fstream>
#include <iostream>
#include <nlohmann/json.hpp>
#include <optional>
#include <stdexcept>
#include <string>
#include <string_view>
#include <vector>

/// `event.at("block").get<Block>()` reads a value, and `Json{{"block", block}}` makes an object.
using Json = nlohmann::json;

// ---- Bytes

using Bytes = std::vector<std::uint8_t>;

/// A fixed number of bytes, at first all zero. It can be compared, printed, and be the key of a
/// std::map. In JSON it is hexadecimal text.
template <std::size_t size>
struct FixedBytes : std::array<std::uint8_t, size> {
    FixedBytes() : std::array<std::uint8_t, size>{} {}
};

using Hash = FixedBytes<32>;
using PublicKey = FixedBytes<32>;
using PrivateKey = FixedBytes<32>;
using Signature = FixedBytes<64>;

/// Returns the bytes of all parts, one after the other. A part is Bytes, FixedBytes or a string.
template <class... Parts>
Bytes join(const Parts&... parts) {
    Bytes joined;
    (joined.insert(joined.end(), parts.begin(), parts.end()), ...);
    return joined;
}

template <class AnyBytes>
std::string to_hex(const AnyBytes& bytes) {
    std::string text;
    for (const std::uint8_t byte : bytes) {
        text += "0123456789abcdef"[byte / 16];
        text += "0123456789abcdef"[byte % 16];
    }
    return text;
}

template <std::size_t size>
FixedBytes<size> from_hex(std::string_view text) {
    FixedBytes<size> bytes;
    if (text.size() != 2 * size ||
        sodium_hex2bin(bytes.data(), size, text.data(), text.size(), nullptr, nullptr, nullptr)) {
        throw std::invalid_argument(std::string(text) + " is not hexadecimal text of " +
                                    std::to_string(size) + " bytes");
    }
    return bytes;
}

template <std::size_t size>
void to_json(Json& json, const FixedBytes<size>& bytes) {
    json = to_hex(bytes);
}

template <std::size_t size>
void from_json(const Json& json, FixedBytes<size>& bytes) {
    bytes = from_hex<size>(json.get<std::string>());
}

template <std::size_t size>
std::ostream& operator<<(std::ostream& stream, const FixedBytes<size>& bytes) {
    return stream << to_hex(bytes);
}

// ---- The data

struct Output {
    std::uint64_t amount = 0;
    Hash owner;
    bool operator==(const Output&) const = default;
};

struct Input {
    Hash transaction;         ///< the id of the transaction that has made the coin
    std::uint32_t index = 0;  ///< the coin's position among the outputs of that transaction
    PublicKey public_key;
    Signature signature;
    bool operator==(const Input&) const = default;
};

struct Transaction {
    std::uint32_t version = 1;
    std::vector<Input> inputs;
    std::vector<Output> outputs;
    std::uint32_t lock_height = 0;
    bool operator==(const Transaction&) const = default;
};

struct Header {
    std::uint32_t version = 1;
    Hash previous;
    Hash merkle_root;
    std::uint32_t time = 0;
    std::uint32_t target = 0;
    std::uint32_t nonce = 0;
    bool operator==(const Header&) const = default;
};

struct Block {
    Header header;
    std::vector<Transaction> transactions;
    bool operator==(const Block&) const = default;
};

NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Output, amount, owner)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Input, transaction, index, public_key, signature)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Transaction, version, inputs, outputs, lock_height)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Header, version, previous, merkle_root, time, target, nonce)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Block, header, transactions)

// ---- The encodings

/// Returns a number in so many bytes, the lowest first.
inline Bytes encode_number(std::uint64_t number, std::size_t size) {
    Bytes bytes(size);
    for (std::size_t i = 0; i < size; ++i) bytes[i] = static_cast<std::uint8_t>(number >> (8 * i));
    return bytes;
}

template <class Item, class Encoder>
Bytes encode_list(const std::vector<Item>& items, Encoder encode_item) {
    Bytes bytes = items.size() < 253 ? encode_number(items.size(), 1)
                                     : join(Bytes{0xfd}, encode_number(items.size(), 2));
    for (const Item& item : items) {
        const Bytes encoded = encode_item(item);
        bytes.insert(bytes.end(), encoded.begin(), encoded.end());
    }
    return bytes;
}

inline Bytes encode_header(const Header& header) {
    return join(encode_number(header.version, 4), header.previous, header.merkle_root,
                encode_number(header.time, 4), encode_number(header.target, 4),
                encode_number(header.nonce, 4));
}

inline Bytes encode_output(const Output& output) {
    return join(encode_number(output.amount, 8), output.owner);
}

inline Bytes encode_unsigned_input(const Input& input) {
    return join(input.transaction, encode_number(input.index, 4), input.public_key);
}

inline Bytes encode_input(const Input& input) {
    return join(encode_unsigned_input(input), input.signature);
}

/// Returns the encoding with signatures.
inline Bytes encode_transaction(const Transaction& transaction) {
    return join(
        encode_number(transaction.version, 4), encode_list(transaction.inputs, encode_input),
        encode_list(transaction.outputs, encode_output), encode_number(transaction.lock_height, 4));
}

/// Returns the encoding without signatures, which the handout calls unsigned(t).
inline Bytes encode_unsigned(const Transaction& transaction) {
    return join(encode_number(transaction.version, 4),
                encode_list(transaction.inputs, encode_unsigned_input),
                encode_list(transaction.outputs, encode_output),
                encode_number(transaction.lock_height, 4));
}

inline Bytes encode_block(const Block& block) {
    return join(encode_header(block.header), encode_list(block.transactions, encode_transaction));
}

// ---- SHA-256 and Ed25519

/// Returns the SHA-256 of Bytes, FixedBytes or a string.
template <class AnyBytes>
Hash sha256(const AnyBytes& message) {
    const Bytes bytes = join(message);
    Hash hash;
    crypto_hash_sha256(hash.data(), bytes.data(), bytes.size());
    return hash;
}

namespace ed25519 {

inline PublicKey public_key(const PrivateKey& private_key) {
    PublicKey key;
    FixedBytes<crypto_sign_SECRETKEYBYTES> both_keys;
    crypto_sign_seed_keypair(key.data(), both_keys.data(), private_key.data());
    return key;
}

inline Signature sign(const PrivateKey& private_key, const Hash& message) {
    const Bytes both_keys = join(private_key, public_key(private_key));
    Signature signature;
    crypto_sign_detached(signature.data(), nullptr, message.data(), message.size(),
                         both_keys.data());
    return signature;
}

/// Returns whether the holder of this key has signed the message. All arguments may be any bytes.
inline bool verify(const PublicKey& key, const Hash& message, const Signature& signature) {
    return crypto_sign_verify_detached(signature.data(), message.data(), message.size(),
                                       key.data()) == 0;
}

}  // namespace ed25519

// ---- The lines

/// Prints a line to your log. Use it in place of std::cout, which is only for answers.
template <class First, class... Others>
void log_line(const First& first, const Others&... others) {
    std::cerr << first;
    ((std::cerr << ' ' << others), ...);
    std::cerr << '\n';
}

/// A function of the starter throws this, with its name, until you have written it.
struct NotWritten : std::logic_error {
    using std::logic_error::logic_error;
};

/// Calls the node's method for the event, and returns the members of the answer.
template <class Node>
Json answer_event(Node& node, const Json& event) {
    const auto type = event.at("type").get<std::string>();
    try {
        if (type == "compute") return node.on_compute(event);
        if (type == "status") return node.on_status(event);
        if (type == "payment") return node.on_payment(event);
        if (type == "pay") return node.on_pay(event);
        if (type == "block") return node.on_block(event);
        if (type == "mine") return node.on_mine(event);
        if (type == "connected") return node.on_connected(event);
        if (type == "get_block") return node.on_get_block(event);
    } catch (const NotWritten& missing) {
        log_line(missing.what(), "is not written yet");
        return type == "compute" ? Json{{"value", nullptr}} : Json::object();
    }
    throw std::invalid_argument("the event has the unknown type " + type);
}

/// Answers events until the input ends. Each `start` makes a new Node from private key and genesis
/// block.
template <class Node>
void run(std::istream& events = std::cin) {
    if (sodium_init() < 0) throw std::runtime_error("libsodium cannot start");
    std::optional<Node> node;
    for (std::string line; std::getline(events, line);) {
        const Json event = Json::parse(line);
        Json answer;
        if (event.at("type") == "start") {
            node.emplace(event.at("private_key").get<PrivateKey>(),
                         event.at("genesis").get<Block>());
        } else {
            answer = answer_event(node.value(), event);
        }
        answer["number"] = event.at("number");
        std::cout << answer << '\n' << std::flush;
    }
}

/// Answers the events of standard input, or those of the file that the program's first argument
/// names. Returns the exit code.
template <class Node>
int run(int argc, char** argv) {
    std::ifstream file;
    if (argc > 1) file.open(argv[1]);
    run<Node>(argc > 1 ? file : std::cin);
    if (argc <= 1 || file.eof()) return 0;
    std::cerr << "cannot read the events in " << argv[1]
              << "; `bezant lab test --events FILE` saves such a file\n";
    return 1;
}
