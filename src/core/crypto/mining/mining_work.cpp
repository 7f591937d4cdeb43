// SPDX-License-Identifier: Apache-2.0

#include "core/crypto/hash.hpp"
#include "core/crypto/mining/scalar_lane.hpp"
#include "core/crypto/mining_kernel.hpp"

namespace bezant {

namespace {

using mining::big_endian_word;
using ScalarHashers = mining::LaneHashers<mining::ScalarLane>;

constexpr std::size_t nonce_offset = 76;

mining::State hash_first_block(const HeaderBytes& header) {
    ScalarHashers hashers{};
    auto& hasher = hashers.each[0];
    hasher.set_state<0>(mining::initial_state);
    for (std::size_t i = 0; i < 16; ++i) hasher.schedule[i] = big_endian_word(&header[4 * i]);
    hashers.do_early_rounds<0, 16, mining::WordSet{}>({});
    for (const unsigned first : {16U, 32U, 48U}) hashers.do_16_rounds(first);
    mining::State state;
    for (unsigned i = 0; i < 8; ++i) state[i] = hasher.state[i] + mining::initial_state[i];
    return state;
}

mining::KnownParts known_parts_of(const HeaderBytes& header) {
    mining::Block message{};
    for (std::size_t i = 0; i < 3; ++i) message[i] = big_endian_word(&header[64 + 4 * i]);
    message[4] = mining::padding_bit;
    message[15] = mining::header_length_bits;
    return mining::known_parts(message, mining::known_in_header);
}

mining::State hash_nonce_zero(const mining::State& midstate, const mining::KnownParts& parts) {
    ScalarHashers hashers{};
    auto& hasher = hashers.each[0];
    hasher.set_state<0>(midstate);
    hashers.do_early_rounds<0, 4, mining::known_in_header>(parts);
    mining::State state;
    for (unsigned i = 0; i < 8; ++i) state[i] = hasher.named<4>(i);
    return state;
}

}  // namespace

MiningWork::MiningWork(const HeaderBytes& header, const Uint256& target)
    : header_(header),
      target_(target),
      midstate_(hash_first_block(header)),
      known_parts_(known_parts_of(header)),
      state_after_nonce_(hash_nonce_zero(midstate_, known_parts_)) {}

std::uint32_t MiningWork::target_top() const {
    return static_cast<std::uint32_t>((target_ >> 224U).low64());
}

bool MiningWork::is_solved_by(std::uint32_t nonce) const {
    HeaderBytes header = header_;
    for (unsigned i = 0; i < 4; ++i)
        header[nonce_offset + i] = static_cast<Byte>(nonce >> (8U * i));
    return Uint256::from_little_endian(double_sha256(header).bytes) <= target_;
}

}  // namespace bezant
