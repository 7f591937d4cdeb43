// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/hex.hpp"
#include "core/text/message.hpp"
#include "wallet/books/user_wallet.hpp"
#include "wallet/light/link.hpp"

// How the values of a wallet appear in messages, to RPC clients and to the page.
namespace bezant {

// A message spells an enum by its `to_text`. `last_of` names the last enumerator, so that
// core/text/message_reader.hpp can try each value when it parses one.
template <>
inline constexpr auto last_of<PaymentStatus> = PaymentStatus::abandoned;
template <>
inline constexpr auto last_of<RequestState> = RequestState::withdrawn;
template <>
inline constexpr auto last_of<WalletState> = WalletState::scanning;
template <>
inline constexpr auto last_of<AddressMark> = AddressMark::redeems;
template <>
inline constexpr auto last_of<light::Link::Kind> = light::Link::Kind::card;

// These overloads write and parse ids and links, which are strings in a message.
inline json::value in_json(const TransactionId& id) {
    return json::value(to_hex_reversed(id.view()));
}
inline auto from_text(std::string_view text, std::type_identity<TransactionId> /*type*/) {
    return fixed_from_hex_reversed<TransactionId>(text);
}

namespace light {
inline json::value in_json(const Link& link) { return json::value(to_text(link)); }
inline auto from_text(std::string_view text, std::type_identity<Link> /*type*/) {
    return link_from_text(text);
}
}  // namespace light

}  // namespace bezant
