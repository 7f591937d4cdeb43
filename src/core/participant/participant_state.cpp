// SPDX-License-Identifier: Apache-2.0
#include "core/participant/participant_state.hpp"

#include "core/ledger/codec.hpp"
#include "core/participant/secret_choice.hpp"

namespace bezant {

AddressBook ParticipantState::empty_book(const ParticipantOptions& options, const Random& random) {
    Random source = random.stream("address secret");
    AddressSecret secret;
    for (Byte& byte : secret.bytes) byte = static_cast<Byte>(source.next());
    return AddressBook{secret, options.address_book, options.address_realm};
}

/// Differs in each run, and is as hard to predict as the secret.
Random ParticipantState::random_for_addresses(const AddressSecret& secret, const Random& random) {
    Bytes life;
    Encoder{life}.u64(random.stream("addresses").next());
    return Random{secret_choice(secret, SecretPurpose::random_choices, life)};
}

std::uint64_t ParticipantState::draw_public_nonce() {
    Bytes drawn;
    Encoder{drawn}.u64(random.next());
    return secret_choice(addresses.secret(), SecretPurpose::shown_numbers, drawn);
}

}  // namespace bezant
