// SPDX-License-Identifier: Apache-2.0
#include "core/ledger/address.hpp"

#include <algorithm>

#include <iterator>
#include "core/base/text_encoding.hpp"
#include "core/crypto/bech32m.hpp"
#include "core/crypto/bit_groups.hpp"

namespace bezant {

namespace {

constexpr Byte plain_version = 0;
constexpr Byte topic_version = 1;

unexpected<AddressError> refusal(AddressReason reason, std::string text) {
    return unexpected{AddressError{reason, std::move(text)}};
}

std::string other_network(std::string_view prefix_got, std::string_view prefix_expected) {
    std::string text = "the address belongs to another network: it begins with \"";
    text.append(prefix_got).append("\", but addresses of this network begin with \"");
    return text.append(prefix_expected).append("\"");
}

Result<Address, AddressError> read_address(std::string_view text, std::string_view prefix,
                                           Byte version_max) {
    const auto parts = bech32m_decode_groups(text);
    if (!parts) {
        return refusal(AddressReason::not_bech32m,
                       "the address is invalid: " + std::string{to_text(parts.error())});
    }
    if (parts->prefix != prefix) {
        return refusal(AddressReason::other_network, other_network(parts->prefix, prefix));
    }
    if (parts->groups.empty() || parts->groups.front() > topic_version) {
        return refusal(AddressReason::unknown_version,
                       "the address has an unknown version; update Bezant, or ask for an address "
                       "of version 0");
    }
    if (parts->groups.front() > version_max) {
        return refusal(AddressReason::unknown_version,
                       "the address has version 1, which only a network with a unit of its own can "
                       "pay; ask for an address of version 0");
    }
    const bool has_topic = parts->groups.front() == topic_version;
    const auto bytes = from_five_bit_groups(ByteView{parts->groups}.subspan(1));
    if (!bytes || bytes->size() != PublicKeyHash::size() + (has_topic ? PaymentTopic::size() : 0)) {
        return refusal(AddressReason::wrong_length,
                       has_topic ? "the address does not contain a hash and a topic"
                                 : "the address does not contain a hash of 32 bytes");
    }
    const ByteView data{*bytes};
    Address address;
    std::ranges::copy(data.first(PublicKeyHash::size()), address.owner.bytes.begin());
    std::ranges::copy(data.subspan(PublicKeyHash::size()), address.topic.bytes.begin());
    if (address.has_topic() == has_topic) return address;
    return refusal(AddressReason::wrong_length, "the address has an empty topic");
}

}  // namespace

PublicKeyHash Address::key() const {
    PublicKeyHash key = owner;
    if (has_topic()) std::ranges::copy_backward(topic.bytes, key.bytes.end());
    return key;
}

Address address_paid_by(const Transaction& transaction, std::size_t output) {
    Address address{transaction.outputs[output].owner};
    if (output + 1 < transaction.outputs.size() && is_reference(transaction, output + 1))
        address.topic = reference_in(transaction.outputs[output + 1]).topic;
    return address;
}

std::string address_of(const PublicKeyHash& owner, std::string_view prefix) {
    return address_of(Address{owner}, prefix);
}

std::string address_of(const Address& address, std::string_view prefix) {
    Bytes data(address.owner.bytes.begin(), address.owner.bytes.end());
    if (address.has_topic()) std::ranges::copy(address.topic.bytes, std::back_inserter(data));
    Bytes groups = to_five_bit_groups(data);
    groups.insert(groups.begin(), address.has_topic() ? topic_version : plain_version);
    return bech32m_encode_groups(prefix, groups);
}

std::string prefix_of_address(std::string_view text) {
    return ascii_lower_case(text.substr(0, text.rfind('1')));
}

Result<Address, AddressError> address_from_text(std::string_view text, std::string_view prefix) {
    return read_address(text, prefix, topic_version);
}

Result<Address, AddressError> address_on(const Parameters& network, std::string_view text) {
    return read_address(text, network.address_prefix,
                        network.currency ? topic_version : plain_version);
}

Result<PublicKeyHash, AddressError> owner_of_address(std::string_view address,
                                                     std::string_view prefix) {
    const auto read = read_address(address, prefix, plain_version);
    if (!read) return unexpected{read.error()};
    return read->owner;
}

}  // namespace bezant
