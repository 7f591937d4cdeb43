// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "web/messages/run.hpp"

// The requests and answers of web/calculation.hpp.
namespace bezant::web::page {

struct Nonces {
    std::string header;  ///< of a SearchEvent
    std::uint32_t first = 0;
    std::uint32_t count = 0;
};
BOOST_DESCRIBE_STRUCT(Nonces, (), (header, first, count))

struct Attempt {
    std::uint32_t nonce = 0;
    BlockHash hash;
    bool meets_target = false;
};
BOOST_DESCRIBE_STRUCT(Attempt, (), (nonce, hash, meets_target))

struct Attempts {
    std::string merkle_root;
    std::uint32_t time = 0;
    std::string target;
    double hashes_per_block = 0;
    std::vector<Attempt> attempts{};
};
BOOST_DESCRIBE_STRUCT(Attempts, (), (merkle_root, time, target, hashes_per_block, attempts))

/// A payment of the coin that the payer has in the genesis block.
struct HandPayment {
    ParticipantNumber payer;
    ParticipantNumber payee;
    Amount amount;
};
BOOST_DESCRIBE_STRUCT(HandPayment, (), (payer, payee, amount))
using PaymentToSign = Joined<HandPayment, Only<"signer", ParticipantNumber>>;
using PaymentToVerify = Joined<HandPayment, Only<"signature">>;

struct Signed {
    std::string public_key;  ///< the payer's
    std::string message;     ///< the hash that is signed
    std::string signature;
    bool fits = false;
};
BOOST_DESCRIBE_STRUCT(Signed, (), (public_key, message, signature, fits))

struct PaymentInBlock {
    BlockNumber block;
    PaymentNumber payment;
};
BOOST_DESCRIBE_STRUCT(PaymentInBlock, (), (block, payment))

/// Another amount for one output of a payment.
struct Alteration : PaymentInBlock {
    std::uint32_t output = 0;
    Amount amount;
    OneOf<"payment", "root", "work", "miner"> effort;  ///< as web::Effort
    Omitted<BlockNumber> tip;  ///< the last block of the chain; by default that of the whole run
};
BOOST_DESCRIBE_STRUCT(Alteration, (PaymentInBlock), (output, amount, effort, tip))

struct BlockCheck {
    std::string_view what;
    bool is_made = true;  ///< false for the proof of work, if it is sampled or blocks are signed
    bool passed = true;   ///< false only for a check that was made and failed
    std::string detail;   ///< why it failed, or was not made
};
BOOST_DESCRIBE_STRUCT(BlockCheck, (), (what, is_made, passed, detail))

struct AlteredBlock {
    BlockNumber block;
    BlockHash hash;      ///< the new one
    BlockHash previous;  ///< that its header names
    bool is_valid = false;
    std::string why;
};
BOOST_DESCRIBE_STRUCT(AlteredBlock, (), (block, hash, previous, is_valid, why))

/// What the rules say of an altered block, and what becomes of the blocks after it.
struct Altered {
    std::vector<BlockCheck> checks;    ///< up to the first that fails
    std::vector<AlteredBlock> blocks;  ///< the altered block, then those up to the tip
    std::string conclusion;            ///< what the forger has reached, and what is in the way
};
BOOST_DESCRIBE_STRUCT(Altered, (), (checks, blocks, conclusion))

}  // namespace bezant::web::page
