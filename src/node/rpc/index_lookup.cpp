// SPDX-License-Identifier: Apache-2.0
#include "node/rpc/index_lookup.hpp"

#include <fmt/format.h>

#include <charconv>

#include "core/base/hex.hpp"
#include "core/ledger/address.hpp"

namespace bezant::rpc {

Result<store::IndexReader, RpcError> index_of(node::RunningNode& node) {
    const store::LedgerIndex* const index = node.index();
    if (index == nullptr) {
        return unexpected{RpcError{
            .code = ErrorCode::miscellaneous,
            .message =
                "this node keeps no index of transactions and addresses: start it with --index",
            .needs_index = true}};
    }
    if (index->is_complete()) return index->reader();
    const auto height = index->height();
    return fail(ErrorCode::miscellaneous,
                fmt::format("the index is not complete yet, it has {} of {} blocks: try again "
                            "later; getindexinfo shows the progress",
                            height ? height->value : 0, node.participant().chain().height().value));
}

Result<BlockIndex, RpcError> find_confirmed(node::RunningNode& node, const TransactionId& id) {
    const auto index = index_of(node);
    if (!index) return unexpected{index.error()};
    if (const auto location = index->find(id))
        return node.participant().chain().block_at(location->height);
    return fail(ErrorCode::invalid_address_or_key,
                "neither the mempool nor the best chain has a transaction with this id");
}

Result<Address, RpcError> address_named(node::RunningNode& node, std::string_view text) {
    const auto address = address_on(node.archive().parameters(), text);
    if (address) return *address;
    return fail(ErrorCode::invalid_address_or_key, address.error().text);
}

Result<PublicKeyHash, RpcError> owner_named(node::RunningNode& node, std::string_view text) {
    const auto address = address_named(node, text);
    if (!address) return unexpected{address.error()};
    return address->owner;
}

Result<OutPoint, RpcError> outpoint_from_text(std::string_view text, char separator) {
    const std::size_t colon = text.find(separator);
    const auto id = fixed_from_hex_reversed<TransactionId>(text.substr(0, colon));
    const std::string_view digits = colon == text.npos ? "" : text.substr(colon + 1);
    std::uint32_t index = 0;
    const char* const end = digits.data() + digits.size();
    const auto [stopped, error] = std::from_chars(digits.data(), end, index);
    if (id && error == std::errc{} && stopped == end) return OutPoint{*id, index};
    return fail(ErrorCode::invalid_parameter,
                fmt::format("expected a coin in the form TXID{0}N: 64 hexadecimal digits, '{0}' "
                            "and a number",
                            separator));
}

}  // namespace bezant::rpc
