// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "core/text/json.hpp"
#include "node/rpc/template_source.hpp"

namespace bezant::rpc {

/// The name by which a program says that it knows Bezant's rule for merkle trees: a last node
/// without a partner moves up unchanged.
inline constexpr std::string_view promotion_rule = "merkle-promotion";

/// The rule of BIP 145. A program that names it takes `txid` for the leaf of the merkle tree, and
/// changes the coinbase if `hash` differs from it.
inline constexpr std::string_view witness_rule = "segwit";

/// What `txid` of a transaction in a template is.
enum class TemplateId : std::uint8_t {
    transaction,  ///< its id, by which payments refer to it
    leaf,         ///< its leaf in the merkle tree, as `hash` always is
};

/// The template in the format of BIP 22, 23 and 145, with this extranonce in its coinbase.
[[nodiscard]] json::object template_in_json(const TemplateSource::Template& block,
                                            const stratum::Extranonce& extranonce, TemplateId txid,
                                            const Parameters& parameters);

}  // namespace bezant::rpc
