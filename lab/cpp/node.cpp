// SPDX-License-Identifier: Apache-2.0
// Your node. Read handout.md, and replace each `throw NotWritten`, from the top down. Test it with
//
//     make && bezant lab test -- ./node
//
// plumbing.hpp has the data, the encodings, sha256 and ed25519. Print with log_line, not std::cout.
#include <stdexcept>
#include <string>
#include <vector>

#include "plumbing.hpp"

/// Stage 1: double(m). Use sha256.
Hash double_hash(const Bytes& message) { throw NotWritten("double_hash"); }

/// Stage 1: tagged(tag, m). join(a, b, c) joins bytes.
Hash tagged_hash(const std::string& tag, const Bytes& message) { throw NotWritten("tagged_hash"); }

/// Stage 1: `block_hash`. Use encode_header.
Hash block_hash(const Header& header) { throw NotWritten("block_hash"); }

/// Stage 1: `owner`. join(public_key) gives the key as Bytes.
Hash owner_of(const PublicKey& public_key) { throw NotWritten("owner_of"); }

/// Stage 1: `id`. Use encode_unsigned.
Hash id_of(const Transaction& transaction) { throw NotWritten("id_of"); }

/// Stage 1: `merkle_root`. Use encode_transaction.
Hash merkle_root(const std::vector<Transaction>& transactions) { throw NotWritten("merkle_root"); }

/// Stage 1: `payment_hash`. Use encode_output for what is spent.
Hash payment_hash(const Hash& genesis_hash, const Transaction& payment,
                  const std::vector<Output>& spent) {
    throw NotWritten("payment_hash");
}

/// Stage 1: `coinbase_hash`. Hash{} is 32 zero bytes.
Hash coinbase_hash(const Hash& genesis_hash, const Block& block) {
    throw NotWritten("coinbase_hash");
}

/// Stage 1: `sign`. Use ed25519::sign.
Signature sign_payment(const PrivateKey& private_key, const Hash& genesis_hash,
                       const Transaction& payment, const std::vector<Output>& spent) {
    throw NotWritten("sign_payment");
}

/// Stage 1: `verify`. Use ed25519::verify.
bool verify_payment(const Hash& genesis_hash, const Transaction& payment,
                    const std::vector<Output>& spent) {
    throw NotWritten("verify_payment");
}

/// Each `start` makes a new Node, so keep all your state in it. Each method returns the members of
/// its answer.
class Node {
public:
    Node(const PrivateKey& private_key, const Block& genesis)
        : private_key_(private_key),
          public_key_(ed25519::public_key(private_key)),
          genesis_(genesis) {}

    /// Stage 1. This method is complete: it calls the functions above.
    Json on_compute(const Json& event) const { return {{"value", compute(event)}}; }

    /// Stage 2: returns {{"tip", hash}, {"balances", balances}, {"mempool", ids}}. The balances can
    /// be a std::map<std::string, std::uint64_t> with to_hex(owner) as key.
    Json on_status(const Json& event) const { throw NotWritten("on_status"); }

    /// Stage 2: adds event.at("payment").get<Transaction>() to the mempool if it is valid, and
    /// returns {}. Stage 6 returns {{"send", messages}}, with a std::vector<Json>. Put the rules of
    /// a payment into a function of their own, because blocks need them too.
    Json on_payment(const Json& event) { throw NotWritten("on_payment"); }

    /// Stage 2: returns {{"payment", transaction}} for the event's "owner", "amount" and "fee", or
    /// {{"payment", nullptr}}.
    Json on_pay(const Json& event) const { throw NotWritten("on_pay"); }

    /// Stage 3: adds event.at("block").get<Block>() if it is valid, and returns {}. Stage 5 adds
    /// branches and orphans, and stage 6 `send`.
    Json on_block(const Json& event) { throw NotWritten("on_block"); }

    /// Stage 4: returns {{"block", block}}.
    Json on_mine(const Json& event) const { throw NotWritten("on_mine"); }

    /// Stage 6: remembers the event's "peer", and returns {{"send", messages}}.
    Json on_connected(const Json& event) { throw NotWritten("on_connected"); }

    /// Stage 6: returns {{"send", messages}} with the block of the event's "hash" for its "from".
    Json on_get_block(const Json& event) const { throw NotWritten("on_get_block"); }

private:
    Json compute(const Json& event) const {
        const auto what = event.at("what").get<std::string>();
        if (what == "block_hash") return block_hash(event.at("header"));
        if (what == "owner") return owner_of(event.at("public_key").get<PublicKey>());
        if (what == "id") return id_of(event.at("transaction"));
        if (what == "merkle_root") return merkle_root(event.at("transactions"));
        const Hash genesis_hash = block_hash(genesis_.header);
        if (what == "coinbase_hash") return coinbase_hash(genesis_hash, event.at("block"));
        const auto payment = event.at("transaction").get<Transaction>();
        const auto spent = event.at("spent").get<std::vector<Output>>();
        if (what == "payment_hash") return payment_hash(genesis_hash, payment, spent);
        if (what == "sign") return sign_payment(private_key_, genesis_hash, payment, spent);
        if (what == "verify") return verify_payment(genesis_hash, payment, spent);
        throw std::invalid_argument("the event asks for the unknown value " + what);
    }

    PrivateKey private_key_;
    PublicKey public_key_;
    Block genesis_;
    // Stage 2 adds the coins and the mempool here, stage 3 the blocks, stage 5 the orphans, and
    // stage 6 the peers.
};

int main(int argc, char** argv) { return run<Node>(argc, argv); }
